"""A stored report does not repeat advice that was withdrawn after its release."""

from typing import Any

import msgspec
import pytest

from pveforensics.case import schema
from pveforensics.migration.loading import parse_document
from pveforensics.report.html import report_html
from pveforensics.version import __version__

NOTE = "Analyze the bundle again before you"


def stored(rule: str, remedy: dict[str, str], version: str = "0.2.0") -> dict[str, Any]:
    return {
        "schema": schema.SCHEMA,
        "generator": {"version": version},
        "findings": [{"id": "f-1", "rule": rule, "kind": "event", "title": "A failure", "remedies": [remedy]}],
        "steps": [{"haste": "off", "findings": ["f-1"], "remedy": remedy, "immediate": True}],
    }


@pytest.mark.parametrize(
    ("rule", "key", "advice"),
    [
        ("job-failed", "command", "pvesr schedule-now 100-0"),
        ("job-failed", "expect", "Then run pvesr enable 100-0"),
        ("guest-locked", "command", "pct unlock 200"),
        ("vanished", "text", "Check the console of beta, and power it on if it is off"),
        ("links-share-a-network", "text", "Change ring1_addr of every node"),
        ("shutdown-hung", "text", "Mount it with the soft option"),
        ("ssh-between-nodes-failed", "command", "pvecm updatecerts"),
    ],
)
def test_a_note_replaces_the_step(rule: str, key: str, advice: str) -> None:
    page = report_html(stored(rule, {"text": "Do it", key: advice}))
    assert NOTE in page
    assert advice not in page


@pytest.mark.parametrize(
    "report",
    [
        stored("certificate-expired", {"text": "Renew it", "command": "pvecm updatecerts"}),
        stored("job-failed", {"step": "hold", "text": "Do not run `pvesr schedule-now`"}),
        stored("even-number-of-votes", {"text": "Run `pvecm qdevice setup`"}),
        stored("guest-locked", {"text": "Unlock it", "command": "qm unlock 100"}, "0.10.0"),
        stored("guest-locked", {"text": "Unlock it", "command": "qm unlock 100"}) | {"repairs": []},
    ],
)
def test_other_advice_stays(report: dict[str, Any]) -> None:
    assert parse_document(report).steps[0].remedy == schema.Remedy(**report["steps"][0]["remedy"])


def test_an_insufficient_protection_stays_with_one_note() -> None:
    once = parse_document(stored("newer-data-on-old-node", {"text": "Disable it", "command": "pvesr disable 100-0"}))
    (step,) = parse_document(msgspec.to_builtins(once)).steps
    assert (step.remedy.command, step.remedy.caution.count(NOTE)) == ("pvesr disable 100-0", 1)


@pytest.mark.parametrize(
    ("procedure", "command", "beside"),
    [
        ("ha-error-state", "ha-manager set vm:100 --state started", "newer-data-undecided"),
        ("newer-data-undecided", "ha-manager set vm:100 --failback 0", "ha-error-state"),
        ("guest-running-twice", "pkill -F /run/qemu-server/100.pid", ""),
        ("pmxcfs-hung", "systemctl restart pve-cluster", "file-system-read-only"),
        ("root-without-space", "du -axh /run/root; umount /run/root", ""),
    ],
)
def test_a_harmful_repair_keeps_only_its_protection(procedure: str, command: str, beside: str) -> None:
    steps = [{"text": "Do it", "command": typed} for typed in ("pvesr disable 100-0", command)]
    repair = {"id": "r-1", "procedure": procedure, "goal": "Repair it.", "steps": steps}
    report = {
        "schema": schema.SCHEMA,
        "repairs": [repair, {"id": "r-2", "procedure": beside, "goal": "Repair more."}],
        "steps": [{"haste": "off", "remedy": step, "repair": "r-1"} for step in steps],
    }
    shown = repr(parse_document(report))
    assert (shown.count(command), shown.count(NOTE), shown.count("pvesr disable")) == (0, 2, 2)
    checked = [entry | {"requires": []} for entry in report["repairs"]]
    assert NOTE not in repr(parse_document(report | {"repairs": checked}))


@pytest.mark.parametrize(
    ("procedure", "text", "command", "is_withdrawn"),
    [
        ("requirement-container-files", "Repair it.", "e2fsck -f -y -z /root/undo /dev/pve/a", True),
        ("blocked-services", "Start the services that are not running.", "systemctl start pve-cluster", True),
        ("blocked-services", "Start the services that are not running.", "systemctl start pveproxy", False),
        ("node-stays-down", "Restore it, unless you have a newer one, and start it.", "qmrestore a 101", True),
        ("undo-guest-option", "Restore the previous value of `net0`.", "qm set 100 --net0 virtio", True),
        (
            "undo-guest-option",
            "Restore the previous value of `net0`.",
            "qm set 100 --net0 virtio=02:00:00:00:00:01",
            False,
        ),
    ],
)
def test_a_repair_with_a_withdrawn_step_ends_at_once(
    procedure: str, text: str, command: str, *, is_withdrawn: bool
) -> None:
    step = {"role": "change", "text": text, "command": command}
    repair = {"id": "r-1", "goal": "Repair it.", "procedure": procedure, "requires": [], "steps": [step]}
    document = parse_document(stored("vanished", {"text": "Check it"}, "0.4.0") | {"repairs": [repair]})
    assert (NOTE in document.repairs[0].steps[0].text) == is_withdrawn


@pytest.mark.parametrize(
    ("procedure", "text", "command", "is_withdrawn"),
    [
        ("container-share-missing", "Restart CT 200, so that it sees the mounted file system.", "pct reboot 200", True),
        ("guest-network", "Reboot CT 200, which sets up the network again.", "pct reboot 200", True),
        ("failing-replication", "If CT 200 is running, restart it with `pct reboot 200` later.", None, True),
        ("guest-network", "Restart CT 200, which sets up the network again.", "pct reboot 200", False),
        ("guest-network", "Reboot VM 100, which sets up the network again.", "qm reboot 100", False),
    ],
)
def test_an_unchecked_restart_of_a_container_is_withdrawn(
    procedure: str, text: str, command: str | None, *, is_withdrawn: bool
) -> None:
    step = {"role": "change", "text": text, "command": command}
    repair = {"id": "r-1", "goal": "Repair it.", "procedure": procedure, "requires": [], "steps": [step]}
    document = parse_document(stored("vanished", {"text": "Check it"}, "0.9.0") | {"repairs": [repair]})
    assert (NOTE in document.repairs[0].steps[0].text) == is_withdrawn


def test_nesting_without_its_evidence_is_withdrawn() -> None:
    text = "Enable the nesting feature of CT 200 under Options, Features, and restart the container"
    assert NOTE in parse_document(stored("inside-service-failed", {"text": text}, "0.9.0")).steps[0].remedy.text


@pytest.mark.parametrize(
    ("rule", "advice", "is_withdrawn"),
    [
        ("volume-group-full", "Remove unused guest disks, or add a disk", True),
        ("volume-group-full", "Add a disk to the volume group", False),
        ("thin-pool-damaged", "Stop the guests on the pool, repair it with `lvconvert --repair`", True),
        ("thin-pool-damaged", "Copy the guest disks that can still be read. Then stop the guests", False),
    ],
)
def test_only_the_harmful_remedies_of_0_10_are_withdrawn(rule: str, advice: str, is_withdrawn: bool) -> None:
    (step,) = parse_document(stored(rule, {"text": advice}, "0.10.0")).steps
    assert (NOTE in step.remedy.text) is is_withdrawn


@pytest.mark.parametrize(
    ("procedure", "text"),
    [
        ("services-down", "Check the states that HA will enforce once its services run again."),
        ("destroyed-storage", "Restore those guests to another storage."),
        ("newer-data-on-replica", "Copy the data that you need from the `old-` volumes on beta."),
    ],
)
def test_a_harmful_repair_of_0_10_keeps_only_the_step_that_disables_a_job(procedure: str, text: str) -> None:
    steps = [
        {"role": "protect", "text": "Disable.", "command": "pvesr disable 100-0"},
        {"role": "change", "text": text},
    ]
    repair = {"id": "r-1", "procedure": procedure, "goal": "Fix it.", "steps": steps, "requires": []}
    report = stored("job-failed", {"text": "Do it"}, "0.10.0") | {"repairs": [repair]}
    (withdrawn,) = parse_document(report).repairs
    assert [step.command for step in withdrawn.steps] == ["pvesr disable 100-0", None]
    assert NOTE in withdrawn.steps[-1].text


@pytest.mark.parametrize(
    ("rule", "text", "command", "is_withdrawn"),
    [
        ("snapshot-incomplete", "Delete the incomplete snapshot a of VM 100", "qm delsnapshot 100 a --force", True),
        ("snapshot-incomplete", "Delete the incomplete snapshot a of VM 100", "qm delsnapshot 100 a", False),
        ("pool-found-errors", "Restore any damaged files from a backup", "", True),
        ("pool-found-errors", "Restore any damaged files and disks that are in use on this node", "", False),
        ("thin-pool-metadata-full", "Stop the guests on the pool, deactivate it, save a copy", "", True),
        ("backup-task-failed", "Run the backup of VM 100 again", "vzdump 100", False),
    ],
)
def test_the_harmful_remedies_of_0_11_are_withdrawn(rule: str, text: str, command: str, is_withdrawn: bool) -> None:
    (step,) = parse_document(stored(rule, {"text": text, "command": command}, "0.11.0")).steps
    assert (NOTE in step.remedy.text) is is_withdrawn


def test_a_repeated_backup_is_withdrawn_next_to_a_failing_disk() -> None:
    report = stored("backup-task-failed", {"text": "Run the backup of VM 100 again"}, "0.11.0")
    report["findings"].append({"id": "f-2", "rule": "disk-errors", "kind": "event", "title": "Disk sda had errors"})
    assert NOTE in parse_document(report).steps[0].remedy.text


@pytest.mark.parametrize(
    ("procedure", "step", "cited", "is_withdrawn"),
    [
        ("service-down", "systemctl start ********", "", True),
        ("service-down", "systemctl start pvestatd", "", False),
        ("reconnect-guests", "qm reboot 100", "vmbr1: port 2(tap100i1) entered disabled state", True),
        ("reconnect-guests", "qm reboot 100", "2: tap100i0: <BROADCAST,UP> mtu 1500", False),
        ("guest-down", "qm start 100", "TASK ERROR: live-restore failed", True),
        ("stale-lock", "qm unlock 100", "VM is locked (import)", True),
        ("stale-lock", "qm unlock 100", "VM is locked (backup)", False),
        ("share-stale", "umount -f -l /mnt/pve/nas", "", True),
        ("share-stale", "umount /mnt/pve/nas", "", False),
        ("requirement-storage", "pvesm set tank --content vm-vol,images", "", True),
        ("requirement-storage", "pvesm set tank --content iso,images", "", False),
        ("pmxcfs-down", "Add the line `192.0.2.1 elm` to /etc/hosts.", "", True),
        ("pmxcfs-down", "systemctl start pve-cluster", "", False),
        ("thin-pool-damaged", "lvconvert --repair pve/data", "", True),
    ],
)
def test_only_the_harmful_repairs_of_0_12_are_withdrawn(
    procedure: str, step: str, cited: str, *, is_withdrawn: bool
) -> None:
    steps = [{"role": "change", "text": step}]
    repair = {"id": "r-1", "goal": "Repair it.", "procedure": procedure, "requires": [], "steps": steps}
    content = {"repairs": [repair], "evidence": {"e-1": {"path": "syslog", "line": 1, "text": cited}}}
    for version, expected in (("0.12.0", is_withdrawn), (__version__, False)):
        document = parse_document(stored("vanished", {"text": "Check it"}, version) | content)
        assert (NOTE in document.repairs[0].steps[0].text) == expected


@pytest.mark.parametrize(("nodes", "is_withdrawn"), [("unknown", True), ("pve2", False)])
def test_a_rename_on_an_invented_node_is_withdrawn(nodes: str, *, is_withdrawn: bool) -> None:
    text = f"Rename the leftover disks of VM 122 on {nodes} with the prefix `old-`"
    (step,) = parse_document(stored("foreign-copy-would-start", {"text": text}, "0.12.0")).steps
    assert (NOTE in step.remedy.text) == is_withdrawn


def stored_repair(procedure: str, goal: str, step: dict[str, str]) -> dict[str, Any]:
    steps = [{"role": "change", **step}]
    repair = {"id": "r-1", "goal": goal, "procedure": procedure, "requires": [], "steps": steps}
    return stored("vanished", {"text": "Check it"}, "0.13.0") | {"repairs": [repair]}


@pytest.mark.parametrize(
    ("procedure", "key", "words"),
    [
        ("corosync-down", "text", "Copy /etc/corosync/authkey from a working node or a backup to alpha, and make it"),
        ("corosync-setup", "text", "Copy /etc/corosync/authkey from beta. An existing file is kept as a numbered"),
        ("corosync-setup", "text", "Copy /etc/corosync/authkey to alpha from a node on which corosync works, or from"),
        ("stale-lock", "expect", "The failed rollback is listed, and no later start has ended with `OK`."),
        ("incomplete-guest", "expect", "and no later creation, restore, rollback or start has ended with `OK`."),
        ("restore-erased-guest", "expect", "No restore or start has ended with `OK` since the failed restore."),
        ("restore-lost-volume", "text", "If an older backup includes it, protect that backup and restore it under"),
    ],
)
def test_the_harmful_repairs_of_0_13_are_withdrawn_with_their_goals(procedure: str, key: str, words: str) -> None:
    goal = "Copy the corosync authkey from a working node to alpha, and then start corosync."
    (repair,) = parse_document(stored_repair(procedure, goal, {"text": "Check it.", key: words})).repairs
    assert [NOTE in step.text for step in repair.steps] == [True]
    assert repair.goal != goal


@pytest.mark.parametrize(
    ("procedure", "step"),
    [
        ("corosync-down", {"text": "Start corosync, unless it was stopped for work that is still in progress."}),
        ("stale-lock", {"text": "Check that the lock of VM 100 is unchanged.", "expect": "a `lock:` line."}),
        ("repeat-migration", {"text": "Verify the migration.", "expect": "each new migration task ends with `OK`."}),
    ],
)
def test_the_other_repairs_of_0_13_stay(procedure: str, step: dict[str, str]) -> None:
    (repair,) = parse_document(stored_repair(procedure, "Repair it.", step)).repairs
    assert (repair.goal, repair.steps[0].text) == ("Repair it.", step["text"])


@pytest.mark.parametrize(
    ("rule", "text"),
    [
        ("corosync-crashed", "Copy /etc/corosync/authkey from another node of the cluster to alpha, readable only by"),
        ("corosync-key-unusable", "Copy /etc/corosync/authkey from a working node to alpha, make it readable only by"),
        ("corosync-key-differs", "Copy /etc/corosync/authkey from a quorate node to alpha, and then restart corosync"),
        ("cluster-file-system-local", "Stop the local pmxcfs process (`killall pmxcfs`), then start pve-cluster"),
    ],
)
def test_the_unguarded_rejoins_of_0_13_are_withdrawn(rule: str, text: str) -> None:
    (step,) = parse_document(stored(rule, {"text": text}, "0.13.0")).steps
    assert NOTE in step.remedy.text


def test_a_withdrawn_repair_that_still_protects_data_keeps_its_goal() -> None:
    goal = "Disable replication job 100-0, and save the newer data."
    report = stored_repair("stale-lock", goal, {"text": "Check it.", "expect": "No start has ended with `OK`."})
    report["repairs"][0]["steps"].insert(
        0, {"role": "protect", "text": "Disable it.", "command": "pvesr disable 100-0"}
    )
    (repair,) = parse_document(report).repairs
    assert (repair.goal, [NOTE in step.text for step in repair.steps]) == (goal, [False, True])
