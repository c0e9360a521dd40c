"""Guests that should run and do not, in a healthy recording that each test breaks in one way."""

import functools
import random
import tarfile

import pytest
from support.bundles.pve import case
from support.bundles.query_outputs import query_output
from support.checks.invariants import SUMMARY_CHECKS
from support.recordings.index import recording_file, recording_path
from support.variations import seeds

from pveforensics.case.document import make_document
from pveforensics.case.restore import restore_case
from pveforensics.findings.requirements.task_errors import TaskError
from pveforensics.incidents.failures import is_failure
from pveforensics.model.dependencies import Resource, ResourceKind

SEEDS = seeds(4)
COLLECTED = "2026-12-21T19:07:34+0100"
VM_101 = "pve/etc/pve/nodes/pve/qemu-server/101.conf"
STORAGES = "pve/etc/pve/storage.cfg"
NETWORK = ("pve/commands/ip-address.txt", "pve/commands/ip-route.txt", "pve/etc/network/interfaces")
QEMU_EXITED = "start failed: QEMU exited with code 1"

RENAMES = (
    # Each has the files, the name in them, the resource that it stands for, and its users.
    (NETWORK, "vmbr0", "bridge:vmbr0", {"vm:100", "vm:101", "vm:103"}),
    (["pve/commands/lvs.txt"], "vm-101-disk-0", "volume:local-lvm:vm-101-disk-0", {"vm:101"}),
    ([STORAGES], "local-lvm", "storage:local-lvm", {"vm:100", "vm:101"}),
    (["pve/proc/self/mounts", "pve/commands/df-local.txt"], "/mnt/data", "mount:/mnt/data", {"vm:103"}),
    (["pve/commands/lvs.txt"], "data", "thinpool:pve/data", {"vm:100", "vm:101"}),
)


@functools.cache
def _recording():
    with tarfile.open(recording_path("healthy-node")) as archive:
        files = {member.name: archive.extractfile(member).read() for member in archive if member.isfile()}
    texts = {path: content.decode() for path, content in files.items() if b"\0" not in content}
    return {**texts, "pve/var/log/syslog": recording_file("healthy-node", ".journal.txt").read_text()}


@pytest.fixture
def files():
    """VM 100 runs and starts at boot. VM 101 and VM 103 are stopped."""
    return dict(_recording())


def add_task(files, task, vmid, status, log="", seconds=0):
    started = 0x6B296AC4 + seconds
    upid = f"UPID:pve:{vmid:08X}:{0x9000 + 100 * seconds:08X}:{started:08X}:{task}:{vmid}:root@pam:"
    files["pve/var/log/pve/tasks/index"] += f"{upid} {started + 1:08X} {status}\n"
    files[f"pve/var/log/pve/tasks/4/{upid}"] = "TASK OK\n" if status == "OK" else f"{log}TASK ERROR: {status}\n"


def add_container(files, *mounts):
    lines = (f"mp{number}: {path},mp=/mnt/{number}\n" for number, path in enumerate(mounts))
    files["pve/etc/pve/nodes/pve/lxc/200.conf"] = "hostname: media\nmemory: 512\nonboot: 1\n" + "".join(lines)


def fail_in_hook(files):
    log = 'run_buffer: 571 Script exited with status 2\nlxc_init: 845 Failed to run lxc.hook.pre-start for container "200"\n'
    add_task(files, "vzstart", 200, "startup for container '200' failed", log)


def list_path(files, **row):
    files["pve/commands/referenced-paths.txt"] = query_output("pve", "referenced_paths", [row], COLLECTED)


def analyze(files):
    result = case(files)
    assert [(check.__name__, fault) for check in SUMMARY_CHECKS for fault in check(result)] == []
    return result


def commands_of(result):
    return [step.command for repair in result.repairs for step in repair.steps if step.command]


def states_of(result):
    return {guest.guest: guest.state for guest in result.at_end.guests}


def cause_of(result):
    return min(result.summary.incidents, key=lambda incident: incident.rank).cause


@pytest.mark.parametrize("seed", range(len(RENAMES)))
def test_a_renamed_resource_is_named_with_exactly_its_users(files, seed):
    paths, name, resource, users = RENAMES[seed]
    chance = random.Random(seed)
    new_name = name[:-1] + chance.choice("3579")
    files |= {path: files[path].replace(name, new_name) for path in paths}
    started = chance.choice(sorted(users - {"vm:100"}))
    add_task(files, "qmstart", int(started[3:]), QEMU_EXITED)
    result = analyze(files)
    of_guests = {(row.user, row.needs) for row in result.requirements if row.user.startswith("vm:")}
    assert of_guests == {(user, f"{resource}@pve") for user in users}
    assert name in result.summary.headline
    assert name in cause_of(result).text
    assert states_of(result)[started] == "down"


@pytest.mark.parametrize("seed", SEEDS)
def test_missing_files_and_timeouts_cause_no_failure(files, seed):
    chance = random.Random(seed)
    for path in chance.sample(sorted(files), len(files) // 4):
        del files[path]
    for name in chance.sample(["ip-address", "lspci", "lvs", "pvs", "qm-list", "df-local", "ip-route"], 3):
        path = f"pve/commands/{name}.txt"
        first_lines = _recording()[path].splitlines(keepends=True)[:-1][: chance.randint(2, 5)]
        files[path] = "".join(first_lines) + f"# ended {COLLECTED}, timeout, exit 124\n"
    result = case(files)
    assert list(filter(is_failure, result.findings)) == []
    assert result.requirements == ()


@pytest.mark.parametrize("seed", seeds(2))
def test_more_evidence_never_lowers_the_confidence_of_a_cause(files, seed):
    add_container(files, "/srv/media/movies")
    fail_in_hook(files)
    list_path(files, path="/srv/media/movies", state="missing", parent="/srv/media", siblings="films")
    outputs = sorted(path for path in files if "/commands/" in path)
    random.Random(seed).shuffle(outputs)
    confidences = []
    for withheld in (outputs, outputs[::2], []):
        result = case({path: text for path, text in files.items() if path not in withheld})
        assert "/srv/media/movies" in result.summary.headline
        assert "/srv/media/movies" in cause_of(result).text
        confidences.append(cause_of(result).confidence)
    assert 0.75 <= confidences[0] < 0.95 <= confidences[-1]
    assert confidences == sorted(confidences)


def test_no_bind_mount_is_suspected_if_two_are_unchecked(files):
    add_container(files, "/srv/a", "/srv/b")
    fail_in_hook(files)
    result = analyze(files)
    assert result.requirements == ()
    assert "pct start 200 --debug" in commands_of(result)


@pytest.mark.parametrize(
    ("reason", "storages"),
    [
        ("volume 'local:101/vm-101-disk-0.qcow2' does not exist", ["local"]),
        ("volume 'old-local:101/vm-101-disk-0.qcow2' does not exist", ["old-local"]),
        ("Could not open '/var/lib/vz/images/101/vm-101-disk-0.qcow2': No such file", ["old-local", "local"]),
    ],
)
def test_an_error_with_a_volume_id_names_no_disk_on_another_storage(reason, storages):
    volumes = {
        name: Resource(ResourceKind.VOLUME, f"{name}:101/vm-101-disk-0.qcow2") for name in ("old-local", "local")
    }
    assert [name for name, volume in volumes.items() if TaskError(reason, ()).names(volume)] == storages


def test_a_specific_error_is_the_cause_and_a_missing_bridge_the_next_obstacle(files):
    files[VM_101] = files[VM_101].replace("vmbr0", "vmbr7") + "ide2: local:iso/a.iso,media=cdrom\n"
    add_task(files, "qmstart", 101, "volume 'local:iso/a.iso' does not exist")
    result = analyze(files)
    assert cause_of(result).brief == "The ISO image local:iso/a.iso does not exist."
    commands = commands_of(result)
    assert set(commands[: commands.index("qm start 101")]) == {
        "qm set 101 --ide2 none,media=cdrom",
        r"sed '/^\[/q' /etc/pve/qemu-server/101.conf | grep ^net0",
        "qm set 101 --net0 virtio=BC:24:11:00:01:01,bridge=vmbr0",
    }
    stored = restore_case(make_document(result)).requirements
    assert {(row.basis, row.incident, row.evidence[0].line) for row in stored} == {
        ("stated", result.summary.incident, 12),
        ("shown", result.summary.incident, 6),
    }


def test_failed_starts_are_grouped_by_what_they_lack(files):
    files[VM_101] = files[VM_101].replace("vmbr0", "vmbr7")
    files[VM_101.replace("101", "104")] = "memory: 512\ncores: 1\nnet0: virtio=BC:24:11:00:01:04,bridge=vmbr7\n"
    files[STORAGES] = files[STORAGES].replace("dir: data\n", "dir: data\n\tdisable\n")
    for vmid in (101, 103, 104):
        add_task(files, "qmstart", vmid, QEMU_EXITED)
    starts = [finding for finding in analyze(files).findings if finding.rule == "guest-start-failed"]
    assert sorted(sorted(start.guests) for start in starts) == [["vm:101", "vm:104"], ["vm:103"]]


def test_a_guest_needs_only_a_start_once_its_error_is_corrected(files):
    files[VM_101] = files[VM_101].replace("onboot: 0", "onboot: 1")
    add_task(files, "qmstart", 101, "bridge 'vmbr7' does not exist")
    result = analyze(files)
    assert "unknown" not in result.at_end.brief
    assert [step.command for repair in result.repairs for step in repair.steps] == ["qm start 101", "qm status 101"]


def test_a_guest_that_need_not_run_is_not_down_once_its_lock_is_gone(files):
    add_task(files, "qmstart", 101, "VM is locked (backup)")
    assert states_of(analyze(files))["vm:101"] == "stopped"


def test_a_guest_that_was_removed_after_its_failed_start_is_not_started(files):
    add_task(files, "qmstart", 150, QEMU_EXITED)
    add_task(files, "qmdestroy", 150, "OK", seconds=5)
    assert commands_of(analyze(files)) == []


def test_a_bind_mount_of_an_unmounted_share_is_reported_although_its_directory_exists(files):
    add_container(files, "/mnt/nas")
    files["pve/etc/fstab"] += "192.168.1.9:/media /mnt/nas nfs defaults 0 0\n"
    list_path(files, path="/mnt/nas", state="present", type="directory")
    result = analyze(files)
    assert "/mnt/nas is not mounted" in result.summary.headline


@pytest.mark.parametrize(("sent", "state"), [(1797876450, "hung"), (1797870000, None)])
def test_only_current_metrics_show_a_vm_as_paused(files, sent, state):
    files["pve/etc/pve/.rrd"] = f"pve2.3-vm/100:60:homeassistant:io-error:0:{sent}:1:0:1:1:1:0:1:1:1:1\n"
    result = analyze(files)
    assert states_of(result).get("vm:100") == state
    assert ("qm resume 100" in commands_of(result)) == bool(state)


def test_a_guest_is_down_from_the_shutdown_before_its_failed_start(files):
    upid = "UPID:pve:00000300:00008000:6B296ABE:qmshutdown:101:root@pam:"
    files["pve/var/log/daemon.log"] = f"2026-12-21T19:06:55+01:00 pve qm[768]: <root@pam> end task {upid} OK\n"
    add_task(files, "qmstart", 101, QEMU_EXITED)
    (row,) = analyze(files).impact
    assert (row.effect, row.ongoing, row.start.iso()) == ("down", True, "2026-12-21T18:06:55.000Z")


def test_an_error_of_a_typed_start_is_a_warning_if_the_guest_then_runs():
    session = "root@alpha:~# qm start 100\nkvm: vfio: Cannot reset device\nroot@alpha:~# qm status 100\nstatus: {}\n"
    for status, has_failed in (("running", False), ("stopped", True)):
        assert any(map(is_failure, case({"alpha/session.txt": session.format(status)}).findings)) == has_failed


def test_the_status_from_pvestatd_replaces_a_guest_list_that_timed_out(files):
    del files["pve/commands/qm-list.txt"]
    row = {"vmid": 101, "type": "vm", "node": "pve", "status": "stopped", "time": 1797876450}
    files["pve/commands/guest-states.txt"] = query_output("pve", "guest_states", [row], COLLECTED)
    add_task(files, "qmstart", 101, QEMU_EXITED)
    assert states_of(analyze(files))["vm:101"] == "down"


def test_a_paused_vm_belongs_to_the_outage_of_its_pool_even_without_its_configuration():
    full = "Mar 14 02:00:00 alpha kernel: device-mapper: thin: 252:4: switching pool to out-of-data-space (error IO) mode\n"
    result = case({"alpha/syslog": full, "alpha/session.txt": "root@alpha:~# qm status 100\nstatus: io-error\n"})
    assert "pool 252:4" in result.summary.headline
    assert "qm resume 100" in commands_of(result)
