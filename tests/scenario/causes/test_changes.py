"""Which change is blamed for a failure, where its old value comes from, and how it is undone."""

import random
import re
import shlex
import subprocess

import pytest
from support.bundles.edited_node import DAY, INTERFACES, START, STORAGES, VMIDS, EditedNode, guest_file, stamp
from support.bundles.query_outputs import query_output
from support.checks.case_facts import leading_incident, listed_row, marked_rows, missing_from
from support.checks.invariants import find_contradictions
from support.command_line import run
from support.variations import seeds

from pveforensics.case.document import document_json, make_document
from pveforensics.compare.baselines import read_configuration
from pveforensics.errors import UsageError
from pveforensics.incidents.causes.prerequisites import Prerequisites
from pveforensics.model import Options
from pveforensics.model.changes import ChangeRole
from pveforensics.pipeline import analyze
from pveforensics.report.html import report_html
from pveforensics.rulepack import load_pack
from pveforensics.setup.versions.baselines import files_to_store
from pveforensics.unattended.nightly_analysis import MOST_BASELINES, store_baseline
from pveforensics.unattended.nightly_memory import CheckMemory
from pveforensics.unattended.nightly_news import find_news
from pveforensics.unattended.nightly_text import news_mail

NIC = "virtio=BC:24:11:00:00:01,bridge={}"
RESTORE = f"qm set 101 --net0 {NIC.format('vmbr0')}"
BRIDGE = "auto vmbr0\niface vmbr0 inet manual\n\tbridge-ports nic0\n"
BASELINES = "alpha/var/lib/pveforensics/check/baselines"

HARMS = (
    (lambda node: node.update(101, "net0", NIC.format("vmbr7")), ("guest:vm:101", "net0"), RESTORE),
    (lambda node: node.update(101, "net0", NIC.format("vmbr7"), None), ("guest:vm:101", "net0"), RESTORE),
    (
        lambda node: node.edit(STORAGES, "/ssd\n", "/ssd\n\tdisable\n"),
        ("storage:ssd", "disable"),
        "pvesm set ssd --delete disable",
    ),
)


@pytest.fixture(scope="module")
def pack():
    return load_pack((), examples=False)


@pytest.fixture
def node():
    node = EditedNode()
    node.now += DAY
    return node


@pytest.fixture
def examine(node, pack, tmp_path):
    return lambda baseline=None: analyze([node.collect(tmp_path / "new")], pack, Options(baseline=baseline, logs=False))


def blamed(case):
    return [(change.subject, change.key) for change in case.history.changes if change.incident]


def commands(case):
    return [step.command for repair in case.repairs for step in repair.steps if step.command]


def make_harmless_change(node, chance):
    number = chance.randrange(2, 999)
    user = chance.choice(["bo@pve", None])
    match chance.randrange(5):
        case 0:
            node.update(chance.choice(VMIDS), chance.choice(["memory", "cpuunits", "tags"]), number, user)
        case 1:
            node.update(101, "net1", f"virtio=BC:24:11:00:01:01,bridge=vmbr1,rate={number}", user)
        case 2:
            node.update(102, "net2", "virtio=BC:24:11:00:02:02,bridge=vmbr7", "bo@pve")
            node.now += 20
            node.update(102, "net2", "virtio=BC:24:11:00:02:02,bridge=vmbr1", "bo@pve")
        case 3:
            node.edit(STORAGES, "\tcontent", f"\tbwlimit default={number}\n\tcontent")
        case 4:
            log, _ = node.files.get("var/log/dpkg.log", ("", 0))
            package = chance.choice(["vim", "chrony", "qemu-server"])
            node.write(
                "var/log/dpkg.log",
                f"{log}{stamp(node.now)[:19].replace('T', ' ')} upgrade {package}:amd64 1 1.{number}\n",
            )


@pytest.mark.parametrize("reboots", [False, True])
@pytest.mark.parametrize("seed", seeds(6))
def test_one_harmful_change_among_fifty_is_found_and_undone(node, examine, tmp_path, seed, reboots):
    chance = random.Random(seed)
    harm, guilty, undo = HARMS[seed % len(HARMS)]
    baseline = node.collect(tmp_path / "old")
    position = chance.randrange(50)
    for number, moment in enumerate(sorted(chance.sample(range(node.now, node.now + 30 * DAY, 600), 51))):
        node.now = moment
        if number == position:
            harm(node)
        else:
            make_harmless_change(node, chance)
    if reboots:
        node.boot(failing=VMIDS if guilty[0] == "storage:ssd" else [101])
    else:
        node.start(101, fails=True)
    case = examine(baseline)
    assert blamed(case) == [guilty]
    assert commands(case).index(undo) < min(n for n, command in enumerate(commands(case)) if "start" in command)


def test_an_earlier_request_gives_the_old_value_and_the_page_shows_the_difference(node, examine):
    node.update(101, "net0", NIC.format("vmbr0"), "bo@pve")
    node.start(101)
    node.now += DAY
    node.update(101, "net0", NIC.format("vmbr7"))
    node.start(101, fails=True)
    case = examine()
    (cause,) = (change for change in case.history.changes if change.role == "cause")
    assert (cause.actor, cause.key, cause.old, cause.new) == (
        "ada@pve",
        "net0",
        NIC.format("vmbr0"),
        NIC.format("vmbr7"),
    )
    assert (
        missing_from(f"{case.summary.headline} {leading_incident(case).cause.change}", "ada@pve", "vmbr0", "vmbr7")
        == []
    )
    assert [command for command in commands(case) if "qm set" in command] == [RESTORE]
    assert [bool(re.search("vmbr0.*vmbr7", row.text)) for row in marked_rows(case, "trigger")] == [True]
    assert f"<del><samp>- net0: {NIC.format('vmbr0')}" in report_html(make_document(case))
    assert find_contradictions(case) == []


@pytest.mark.parametrize(("bridge", "is_restored"), [("vmbr0", True), ("vmbr5", False)])
def test_the_value_of_a_snapshot_is_restored_only_if_it_is_still_valid(node, examine, bridge, is_restored):
    text, _ = node.files[guest_file(101)]
    snapshot = f"parent: before\n[before]\n{text.replace('vmbr0', bridge)}snaptime: {START + 500}\n"
    node.write(guest_file(101), text.replace("vmbr0", "vmbr7") + snapshot)
    node.start(101, fails=True)
    case = examine()
    assert [(change.old, change.old_source) for change in case.history.changes] == [(NIC.format(bridge), "snapshot")]
    assert ("undo-guest-option" in [repair.procedure for repair in case.repairs]) is is_restored


def fail_start_after_setting_kvm(node, value):
    """Set `kvm` on a node without /dev/kvm. No log line or file has the earlier value."""
    node.update(101, "kvm", value)
    node.task("qmshutdown", 101)
    node.running.remove(101)
    node.task("qmstart", 101, "KVM virtualisation configured, but not available.")
    device = {"path": "/dev/kvm", "state": "missing", "parent": "/dev"}
    node.write("commands/referenced-paths.txt", query_output("alpha", "referenced_paths", [device], stamp(node.now)))


def test_a_switch_that_broke_a_start_when_it_was_turned_on_is_turned_off(node, examine):
    fail_start_after_setting_kvm(node, "1")
    assert "qm set 101 --kvm 0" in commands(examine())


def test_a_switch_that_was_turned_off_is_not_undone_by_turning_it_off_again(node, examine, monkeypatch):
    # No check blames a switch for being off, but the undo must not rely on that.
    monkeypatch.setattr(Prerequisites, "is_explained_by", lambda _prerequisites, change: change.key == "kvm")
    fail_start_after_setting_kvm(node, "0")
    case = examine()
    assert [(change.new, change.role) for change in case.history.changes] == [("0", ChangeRole.CAUSE)]
    assert "undo-guest-option" not in [repair.procedure for repair in case.repairs]


def test_an_undo_keeps_a_later_edit_of_another_property(node, examine, tmp_path):
    baseline = node.collect(tmp_path / "old")
    node.update(101, "net0", NIC.format("vmbr7"))
    node.now += 600
    node.update(101, "net0", NIC.format("vmbr7") + ",rate=5", "bo@pve")
    node.start(101, fails=True)
    case = examine(baseline)
    assert [change.actor for change in case.history.changes if change.incident] == ["ada@pve"]
    assert "qm set 101 --net0 virtio=BC:24:11:00:00:01,rate=5,bridge=vmbr0" in commands(case)


@pytest.mark.parametrize("user", ["ada@pve", None])
def test_an_edit_with_which_the_guest_has_started_is_innocent(node, examine, tmp_path, user):
    baseline = node.collect(tmp_path / "old")
    node.update(101, "net0", NIC.format("vmbr1"), user)
    node.start(101)
    node.now += DAY
    node.edit(INTERFACES, BRIDGE.replace("0", "1"), "")
    node.now += DAY
    node.update(101, "memory", 512, None)  # A backup rewrites the file in this way.
    node.boot(failing=[101])
    assert blamed(examine(baseline)) == [("interface:vmbr1", "type")]


def test_no_undo_attaches_the_former_volume_of_a_disk(node, examine, tmp_path):
    baseline = node.collect(tmp_path / "old")
    node.update(101, "scsi0", "gone:101/vm-101-disk-0.raw")
    node.start(101, fails=True)
    case = examine(baseline)
    assert blamed(case) == [("guest:vm:101", "scsi0")]
    assert not [command for command in commands(case) if "--scsi0" in command]


@pytest.mark.parametrize(("old", "new", "failing"), [("ports nic0", "ports nic9", ()), (BRIDGE, "", VMIDS)])
def test_an_old_network_edit_is_found_at_the_reboot_and_its_undo_works(node, examine, tmp_path, old, new, failing):
    baseline = node.collect(tmp_path / "old")
    original, _ = node.files[INTERFACES]
    node.edit(INTERFACES, old, new)
    node.now += 600
    node.start(101)
    node.now += 21 * DAY
    node.boot(failing)
    case = examine(baseline)
    assert [subject for subject, _ in blamed(case)] == ["interface:vmbr0"]
    file = tmp_path / "new/alpha" / INTERFACES
    subprocess.run(["/bin/sh", "-c", commands(case)[0].replace(f"/{INTERFACES}", shlex.quote(str(file)))], check=True)
    assert sorted(file.read_text().split()) == sorted(original.split())


@pytest.mark.parametrize(
    ("path", "old", "new"),
    [
        (INTERFACES, "ports nic0", "ports nic9"),
        (INTERFACES, BRIDGE, ""),
        (guest_file(101), "vmbr0", "vmbr7"),
        (guest_file(101), ".raw\n", f".raw\n[PENDING]\nnet0: {NIC.format('vmbr7')}\n"),
    ],
)
def test_the_nightly_check_warns_once_of_an_edit_that_is_not_in_effect(node, examine, path, old, new):
    node.start(102, fails=True)
    node.start(102)
    memory = find_news(CheckMemory(), make_document(examine()), node.now * 10**6).memory
    node.edit(path, old, new)
    counts = []
    for _ in range(2):
        node.now += DAY
        case = examine()
        news = find_news(memory, make_document(case), node.now * 10**6)
        memory = news.memory
        counts.append(len(news.items))
    assert (counts, case.at_end.ongoing) == ([1, 0], ())
    assert [repair.procedure[:5] for repair in case.repairs] == ["undo-"]


def test_the_nightly_mail_has_one_entry_for_a_failed_start_and_the_state_behind_it(node, examine):
    memory = find_news(CheckMemory(), make_document(examine()), node.now * 10**6).memory
    node.now += DAY
    node.update(101, "net0", NIC.format("vmbr7"))
    node.start(101, fails=True)
    document = make_document(examine())
    now_us = node.now * 10**6
    mail = news_mail(find_news(memory, document, now_us), memory, document, {}, now_us)
    assert mail.subject.startswith("Check of alpha (1 new): VM 101")
    text = " ".join(mail.text.split())
    assert text.count("Change: ") == 1
    assert re.search(r"In the same incident: VM 101[^.]*vmbr7", text)


def test_an_all_clear_lists_the_last_change_but_no_secret(node, examine, tmp_path):
    baseline = node.collect(tmp_path / "old")
    node.update(101, "description", "tulip")
    node.update(101, "args", "-x tulip")
    node.now += 60
    node.update(101, "memory", 1024)
    node.update(101, "lock", "backup", None)
    node.edit(guest_file(101), "lock: backup\n", "")
    node.now += 60
    node.say("pvedaemon[700]: <bo@pve> update VM 102: -cores 999")
    case = examine(baseline)
    assert listed_row(case, "memory", "VM 101", "1024", "ada@pve").actor == "ada@pve"
    assert b"tulip" not in document_json(make_document(case))


def test_a_request_names_the_author_of_a_file_but_an_open_login_does_not(node, examine):
    node.write(
        "commands/last.txt",
        f"root pts/0 192.0.2.9 {stamp(node.now - 60)} - {stamp(node.now + 30)} (00:01)\n\nwtmp begins {stamp(START)}\n",
    )
    node.write("etc/hosts", "127.0.0.1 localhost\n")
    node.edit(STORAGES, "iso", "backup")
    request = '::1 - ada@pve [03/02/2026:02:40:30 +0000] "PUT /api2/extjs/storage/spare HTTP/1.1" 200 25\n'
    node.write("var/log/pveproxy/access.log", request)
    authors = {change.name: (change.actor, change.open_logins) for change in examine().history.changes}
    assert authors == {"/etc/hosts": (None, ("root",)), f"/{STORAGES}": ("ada@pve", ())}


def test_the_copy_of_a_package_upgrade_gives_an_old_value(node, examine):
    node.write("etc/default/pve-ha-manager.dpkg-old", "WATCHDOG_MODULE=ipmi_watchdog\n")
    node.now += DAY
    node.write("etc/default/pve-ha-manager", "#WATCHDOG_MODULE=ipmi_watchdog\n")
    assert [(change.old, change.new) for change in examine().history.changes] == [("ipmi_watchdog", "")]


def test_nightly_copies_need_no_option_and_a_damaged_one_is_named(node, examine, tmp_path):
    directory = tmp_path / "new" / BASELINES
    directory.mkdir(parents=True)
    for memory in (512, 512, 1024):
        node.update(102, "memory", memory, None)
        store_baseline(directory, files_to_store(read_configuration(node.collect(tmp_path / "old")).view), node.now)
        node.now += DAY
    first, second = sorted(directory.iterdir())
    assert first.stat().st_mode & 0o777 == 0o600
    second.write_bytes(second.read_bytes().replace(b"vmbr0", b"vmbr1"))
    node.edit(guest_file(101), "vmbr0", "vmbr7")
    node.start(101, fails=True)
    case = examine()
    assert RESTORE in commands(case)
    assert [entry.path.rpartition("/")[2] for entry in case.not_read if entry.damage] == [second.name]


def test_nightly_copies_are_limited_in_number_and_age(node, tmp_path):
    file, *_ = files_to_store(read_configuration(node.collect(tmp_path / "old")).view)
    for day in range(MOST_BASELINES + 2):
        store_baseline(tmp_path / "kept", [file._replace(node=str(day))], START + day * DAY)
    assert len(list((tmp_path / "kept").iterdir())) == MOST_BASELINES
    store_baseline(tmp_path / "kept", [file], START + 200 * DAY)
    assert len(list((tmp_path / "kept").iterdir())) == 1


def test_a_baseline_of_another_cluster_is_refused_and_a_damaged_one_is_named(node, examine, tmp_path):
    (tmp_path / "cut.tgz").write_bytes(b"\x1f\x8b\x08\0")
    assert [entry.path for entry in examine(str(tmp_path / "cut.tgz")).not_read] == ["baseline"]
    baseline = node.collect(tmp_path / "old")
    node.write("etc/machine-id", "fedcba9876543210" * 2 + "\n")
    with pytest.raises(UsageError, match="another cluster"):
        examine(baseline)


def test_compare_shows_old_values_and_redaction_hides_them(node, tmp_path):
    node.update(101, "name", "tulipserver", None)
    node.edit(STORAGES, "dir: spare\n\tpath /spare", "nfs: tulipnas\n\tserver 10.77.1.2\n\texport /tulipdata")
    node.collect(tmp_path / "old")
    node.update(101, "name", "web", None)
    node.write(STORAGES, "dir: ssd\n\tpath /ssd\n\tcontent images\n")
    node.collect(tmp_path / "new")
    assert "tulipserver" in run("compare", "old", "new", "--jobs=1", cwd=tmp_path).stdout
    run("analyze", "new", "--baseline=old", "--json=case.json", "--jobs=1", cwd=tmp_path)
    (tmp_path / "new" / BASELINES).mkdir(parents=True)
    store_baseline(tmp_path / "new" / BASELINES, files_to_store(read_configuration(str(tmp_path / "old")).view), START)
    for command in (["analyze", "new", "--jobs=1"], ["render", "case.json"]):
        report = run(*command, "--redact", "-o", "-", cwd=tmp_path).stdout
        assert "was removed" in report
        assert re.findall(r".{0,40}(?:tulip\w*|10\.77\.1\.2)", report) == []
