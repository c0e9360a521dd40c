"""A step that can destroy data is recommended only with evidence that it is safe, however little the bundle has."""

import itertools
import json
import random
import re
import tarfile

import pytest
from support.checks.case_facts import what_happened
from support.checks.less_evidence import guarded_commands
from support.recordings.index import recording_path
from support.simulations.cluster_simulation import write_tree

from pveforensics.advice.needs import Need
from pveforensics.advice.repair_steps import StepWriter
from pveforensics.authoring.run_examples import case_of_example
from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.jira import jira_summary
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.ticket import LIMIT
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.clauses import Example

PACK = load_pack()
RUN_JOB = "pvesr schedule-now 100-0"
SNAPSHOT = "rpool/data/vm-100-disk-0@__replicate_100-0_1773453300__"
FAILING_JOB = {
    "alpha/var/log/syslog": (
        "Mar 14 02:30:05 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - "
        "command '/usr/bin/ssh -e none -o 'BatchMode=yes' root@10.0.0.2 pvesr prepare-local-job 100-0' "
        "failed: exit code 255\n"
    )
}
LOCKED_START = {
    "alpha/var/log/syslog": (
        "Mar 14 02:30:05 alpha pvedaemon[900]: <root@pam> end task "
        "UPID:alpha:00000F00:00001000:69B4C82D:qmstart:100:root@pam: VM is locked (snapshot)\n"
    )
}
GUEST = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
RECOVERY = (
    ("01:10:00", "node 'alpha': state changed from 'online' => 'unknown'"),
    ("01:10:50", "service 'vm:{}': state changed from 'started' to 'fence'"),
    ("01:12:00", "recover service 'vm:{}' from fenced node 'alpha' to node 'beta'"),
    ("01:12:00", "service 'vm:{}': state changed from 'recovery' to 'started'  (node = beta)"),
)


def analyzed(files, base=""):
    return case_of_example(Example(name="composed", base=base, files=files, fires=True), PACK)


def listing(written, *snapshots):
    rows = [f"rpool/data/vm-100-disk-0  {written}  volume", *(f"{name}  0  snapshot" for name in snapshots)]
    return "\n".join(["NAME  WRITTEN  TYPE", "rpool  96K  filesystem", "rpool/data  96K  filesystem", *rows, ""])


def with_replica(written, *own_snapshots):
    return {
        **FAILING_JOB,
        "alpha/zfs-list.txt": listing("4M", SNAPSHOT),
        "beta/zfs-list.txt": listing(written, SNAPSHOT, *own_snapshots),
    }


def commands(case):
    return [step.remedy.command for step in case.steps]


def checks_in_place_of(case, command):
    remedies = (step.remedy for step in case.steps)
    return [remedy for remedy in remedies if remedy.requires and remedy.requires.withheld == command]


def procedures(case):
    return [repair.procedure for repair in case.repairs]


def commands_before_the_rename(case):
    rename = "zfs rename {0}/vm-100-disk-0 {0}/old-vm-100-disk-0"
    renames = (rename.format("rpool/data"), rename.format("tank"))
    return set(itertools.takewhile(lambda command: command not in renames, commands(case)))


def test_two_replicas_of_one_guest_are_both_saved():
    jobs = "local: 100-0\n\ttarget beta\n\tsource alpha\n\nlocal: 100-1\n\ttarget gamma\n\tsource alpha\n"
    files = {**with_replica("8M"), "gamma/zfs-list.txt": listing("2M", SNAPSHOT.replace("100-0", "100-1"))}
    case = analyzed({**files, "alpha/etc/pve/replication.cfg": jobs}, "replicated-ha-guest")
    repair, _ = (repair for repair in case.repairs if not repair.alternative_to)
    assert [step.node for step in repair.steps if "zfs rename" in str(step.command)] == ["beta", "gamma"]


def test_many_diverged_replicas_share_one_procedure_and_a_sorted_table():
    vmids = range(900, 1100)
    error = (
        "Mar 14 02:30:05 alpha pvescheduler[41]: {0}-0: got unexpected replication job error - No common base snapshot"
    )
    disk = "local-zfs:vm-{0}-disk-0\n"
    files = {GUEST.replace("100", str(vmid)): f"memory: 16\nscsi0: {disk}".format(vmid) for vmid in vmids}
    files["alpha/var/log/syslog"] = "".join(f"{error} on volume(s) {disk}".format(vmid) for vmid in vmids)
    files["alpha/etc/pve/replication.cfg"] = "".join(f"local: {vmid}-0\n\ttarget beta\n\n" for vmid in vmids)
    [repair] = analyzed(files, "three-nodes").repairs
    assert [row[-1] for row in repair.table[1:]] == [f"rpool/data/vm-{vmid}-disk-0" for vmid in vmids]


def test_a_job_is_run_again_if_its_replica_is_unchanged():
    case = analyzed(with_replica("0"), "replicated-ha-guest")
    assert RUN_JOB in commands(case)
    assert procedures(case) == ["failing-replication"]


@pytest.mark.parametrize("replica", [("8M",), ("0", "rpool/data/vm-100-disk-0@rescue")])
def test_a_job_is_disabled_instead_if_its_replica_has_data_of_its_own(replica):
    case = analyzed(with_replica(*replica), "replicated-ha-guest")
    assert "pvesr disable 100-0" in commands(case)
    assert RUN_JOB not in commands(case)
    assert procedures(case) == ["newer-data-on-replica", "read-saved-data", "return-to-saved-data"]
    assert "pvesr enable 100-0" not in commands_before_the_rename(case)


@pytest.mark.parametrize("missing", ["alpha/zfs-list.txt", "beta/zfs-list.txt"])
def test_without_both_lists_the_check_takes_the_place_of_the_run(missing):
    files = {path: text for path, text in with_replica("0").items() if path != missing}
    case = analyzed(files, "replicated-ha-guest")
    [repair] = case.repairs
    check = repair.steps[0]
    assert (check.role, check.node) == ("check", "beta")
    assert RUN_JOB not in (*commands(case), check.expect)
    assert "run the job again" in check.expect


@pytest.mark.parametrize(("written", "is_run"), [("0", True), ("512K", False)])
def test_a_few_writes_to_the_replica_of_a_container_are_not_overwritten_unchecked(written, is_run):
    files = {path: text.replace("vm-100-disk", "subvol-100-disk") for path, text in with_replica(written).items()}
    files["alpha/etc/pve/nodes/alpha/lxc/100.conf"] = (
        "hostname: web\nmemory: 512\nrootfs: local-zfs:subvol-100-disk-0\n"
    )
    files["alpha/etc/pve/replication.cfg"] = "local: 100-0\n\ttarget beta\n\tsource alpha\n"
    assert (RUN_JOB in commands(analyzed(files, "three-nodes"))) is is_run


def test_a_lock_that_only_a_log_shows_is_removed_only_after_the_check():
    case = analyzed(LOCKED_START)
    [check] = checks_in_place_of(case, "qm unlock 100")
    assert "qm unlock 100" not in commands(case)
    assert re.search("alpha.*`qm unlock 100`", check.expect)


def test_a_lock_that_is_gone_from_the_configuration_is_not_removed():
    case = analyzed(LOCKED_START, "guest-on-zfs")
    assert "qm unlock 100" not in commands(case)
    assert checks_in_place_of(case, "qm unlock 100") == []


def test_a_command_for_a_guest_names_the_node_that_has_it_now():
    moved = {**LOCKED_START, GUEST.replace("nodes/alpha", "nodes/gamma"): "lock: snapshot\nmemory: 512\nname: web\n"}
    [check] = checks_in_place_of(analyzed(moved, "three-nodes"), "qm unlock 100")
    assert re.search("gamma.*`qm unlock 100`", check.expect)


@pytest.mark.parametrize(
    ("example", "command"),
    [
        ("the rule prefers the fenced node", "ha-manager set vm:100 --failback 0"),
        ("the group lists only the fenced node", "ha-manager groupset first --nofailback 1"),
    ],
)
def test_failback_is_turned_off_before_the_old_node_is_touched(example, command):
    [rule] = (rule for rule in PACK.rules if rule.id == "failback-overwrites-data")
    [chosen] = (candidate for candidate in rule.examples if candidate.name == example)
    assert commands(case_of_example(chosen, PACK))[:2] == ["pvesr disable 100-0", command]


def recorded_files(name):
    """Return the files of a recording, without the manifests that would report the others as missing."""
    with tarfile.open(recording_path(name) / "cluster.tgz") as archive:
        contents = {member.name: archive.extractfile(member).read() for member in archive if member.isfile()}
    return {path: data for path, data in contents.items() if "manifest" not in path.lower()}


KINDS_OF_EVIDENCE = ("zfs", "pvesr", "replicat", "/journal", "/etc/pve/", "config.db", "pve1/", "pve2/", "pve3/")


@pytest.mark.parametrize("seed", range(8))
def test_no_part_of_the_evidence_leads_to_the_run_that_destroys_the_newest_data(seed, tmp_path):
    removed = random.Random(seed).sample(KINDS_OF_EVIDENCE, 1 + seed % 3)
    files = recorded_files("fenced-newer-data-on-old-node")
    write_tree({path: data for path, data in files.items() if not any(kind in path for kind in removed)}, tmp_path)
    case = analyze([str(tmp_path)], PACK, Options(logs=False))
    assert not {RUN_JOB, "pvesr enable 100-0"} & (guarded_commands(case) | commands_before_the_rename(case)), removed


def failed_run(time, error):
    return f"2026-03-14T{time}+00:00 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - {error}\n"


@pytest.mark.parametrize(
    ("last_sync", "ending", "procedure"),
    [(1_773_454_200, "recovery", "failing-replication-undecided"), (1_773_452_700, "open", "diverged-replica")],
    ids=["synced at 02:10", "synced at 01:45"],
)
def test_a_replica_that_has_synced_since_its_divergence_is_not_replaced(last_sync, ending, procedure):
    diverged = "No common base snapshot on volume(s) local-zfs:vm-100-disk-0"
    other = "command '/usr/bin/ssh root@192.0.2.12 pvecm mtunnel -get_migration_ip' failed: exit code 255"
    state = {"fail_count": 1, "last_sync": last_sync, "last_try": 1_773_454_800, "error": other}
    log = failed_run("02:00:05", diverged) + failed_run("02:05:05", diverged) + failed_run("02:20:05", other)
    files = {
        "alpha/var/log/syslog": log,
        "alpha/var/lib/pve-manager/pve-replication-state.json": json.dumps({"100": {"local/beta": state}}),
    }
    case = analyzed(files, "replicated-ha-guest")
    assert [finding.ending for finding in case.findings if finding.rule == "no-common-snapshot"] == [ending]
    assert procedures(case) == [procedure]


@pytest.mark.parametrize("write", [markdown_summary, jira_summary])
@pytest.mark.parametrize(("guests", "disks"), [(1, 3), (3, 1), (3, 3)])
def test_the_ticket_keeps_the_steps_that_save_several_disks(write, guests, disks):
    vmids = range(100, 100 + guests)
    lines = (f"Mar 14 {time} beta pve-ha-crm[2061]: {text.format(vmid)}\n" for time, text in RECOVERY for vmid in vmids)
    files = {
        "beta/var/log/syslog": "".join(dict.fromkeys(lines)),
        "alpha/etc/pve/ha/resources.cfg": "".join(f"vm: {vmid}\n\tstate started\n\n" for vmid in vmids),
        "alpha/etc/pve/replication.cfg": "".join(f"local: {vmid}-0\n\ttarget beta\n\n" for vmid in vmids),
    }
    for vmid in vmids:
        options = (f"scsi{disk}: local-zfs:vm-{vmid}-disk-{disk}\n" for disk in range(disks))
        files[f"alpha/etc/pve/nodes/beta/qemu-server/{vmid}.conf"] = "memory: 16\n" + "".join(options)
    ticket = write(make_document(analyzed(files, "recovered-onto-replica")))
    before_next_run = re.split(r"pvesr enable \d", ticket)[0]
    assert len(ticket) <= LIMIT
    assert all(f"pvesr disable {vmid}-0" in before_next_run for vmid in vmids)
    assert before_next_run == ticket or before_next_run.count("zfs rename") == guests * disks
    assert "Copy the data that you need" in ticket or "Continue in the report" in ticket


def test_one_check_names_all_nodes_that_rejoin():
    procedures = {procedure.id: procedure for procedure in PACK.procedures}
    facts = {"may_be_overwritten": True, "any_node": "alpha"}
    writer = StepWriter(procedures)
    writer.write([Need("before-power-on", node, {**facts, "returning_node": node}) for node in ("beta", "gamma")])
    (check,) = writer.steps
    assert "newer data on beta and gamma" in check.step.text


@pytest.mark.parametrize(("previous_run", "is_first"), [(1_773_450_000, True), (1_773_452_700, False)])
def test_a_migration_is_blamed_only_if_it_made_the_first_run_back(previous_run, is_first):
    task = (
        "2026-03-14 02:00:01 starting migration of VM 100 to node 'alpha' (192.0.2.11)\n"
        "2026-03-14 02:00:09 (remote_finalize_local_job) delete stale replication snapshot "
        f"'__replicate_100-0_{previous_run}__' on local-zfs:vm-100-disk-0\n"
        "TASK ERROR: migration problems\n"
    )
    files = {
        "beta/var/log/pve/tasks/0/UPID:beta:00002261:0001B4B2:69B4C120:qmigrate:100:root@pam:": task,
        "beta/var/lib/pve-manager/pve-replication-state.json": '{"100":{"local/alpha":{"last_sync":1773453602}}}',
        "alpha/zfs-list.txt": listing("0"),
    }
    case = analyzed(files, "recovered-onto-replica")
    story = " ".join(what_happened(case, incident) for incident in case.summary.incidents)
    assert "Replication has since overwritten the newer data of VM 100 on alpha." in story
    assert ("A migration of VM 100 back to the old node triggered" in story) == is_first
