"""Ordinary administration is no failure, and the real failures next to it are reported once and by name."""

import re

import pytest
from support.checks.case_facts import missing_from
from support.growth.growing_clusters import link_flaps
from support.shared_cases import recording_case
from support.simulations.cluster_simulation import write_tree

from pveforensics.incidents.failures import is_failure, is_risk
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

PACK = load_pack(examples=False)
MANIFEST = "# pveforensics collect 0.2.0 on oak\n# began 2026-03-14T02:10:00+0000\noutcome\twhat\twhy\n"
COLLECTED_S = 1773454200


def findings_of(case, rule):
    return [finding for finding in case.findings if finding.rule == rule]


def analyze_node(folder, files):
    for name, text in files.items():
        path = folder / "oak" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
    return analyze([str(folder)], PACK)


def test_the_first_failure_of_a_lived_in_cluster_is_its_failed_backup():
    case = recording_case("hosts-entry-half-repaired")
    (backup,) = findings_of(case, "backup-task-failed")
    assert next(filter(is_failure, case.findings)) is backup
    assert missing_from(backup.headline.because, "nas-backup", "full") == []
    assert len(findings_of(case, "harmless-task-error")) == 4


def test_the_guests_without_a_backup_are_one_finding():
    (gap,) = findings_of(recording_case("hosts-entry-half-repaired"), "guest-without-backup")
    assert all(str(vmid) in gap.summary for vmid in range(100, 106))


@pytest.mark.parametrize("rule", ["device-in-the-way", "start-fails"])
def test_the_missing_bridge_is_named(rule):
    (finding,) = findings_of(recording_case("hosts-entry-half-repaired"), rule)
    assert "vmbr1" in finding.headline.because


def test_a_restriction_fits_the_version_and_names_every_node_with_the_bridge():
    (finding,) = findings_of(recording_case("hosts-entry-half-repaired"), "device-in-the-way")
    (remedy,) = finding.remedies
    assert re.search("vmbr1.*hv03.*VM 102.*hv01.*hv02.*HA group", remedy.text)


def test_the_lines_of_the_own_units_are_never_errors(tmp_path):
    log = (
        "Mar 14 02:00:00 oak pveforensics-boot[910]: Mailed to root: Unexpected reboot of oak\n"
        "Mar 14 02:05:00 oak pveforensics-check[990]: The mail to root was not sent: sendmail failed.\n"
    )
    case = analyze_node(tmp_path, {"var/log/syslog": log})
    assert not case.unexplained


@pytest.mark.parametrize(
    ("lock", "task", "result", "is_stale"),
    [
        ("backup", "vzdump:120", f"1 {COLLECTED_S + 9:X} OK", False),
        ("backup", "vzdump:120", f"1 {COLLECTED_S - 60:X} job errors", True),
        ("snapshot", "qmsnapshot:120", f"1 {COLLECTED_S + 9:X} VM is locked (snapshot)", True),
        ("clone", "qmclone:900", "0", False),
        ("clone", "qmclone:900", f"1 {COLLECTED_S - 60:X} clone failed", True),
    ],
)
def test_a_lock_is_stale_only_if_no_task_held_it_during_the_collection(tmp_path, lock, task, result, is_stale):
    files = {
        "collect/manifest.tsv": MANIFEST,
        "etc/pve/nodes/oak/qemu-server/120.conf": f"lock: {lock}\nmemory: 2048\nname: web\n",
        "var/log/pve/tasks/active": f"UPID:oak:00001A01:00011000:{COLLECTED_S - 300:X}:{task}:root@pam: {result}\n",
    }
    assert bool(findings_of(analyze_node(tmp_path, files), "lock-without-task")) is is_stale


@pytest.mark.parametrize(("own_lock", "is_stale"), [("", False), (None, False), ("lock: backup\n", True)])
def test_a_lock_that_only_a_later_peer_shows_is_not_stale(tmp_path, own_lock, is_stale):
    path = "etc/pve/nodes/oak/qemu-server/120.conf"
    earlier_task = f"UPID:oak:00001A01:00011000:{COLLECTED_S - 300:X}:qmstart:120:root@pam:"
    files = {
        "collect/manifest.tsv": MANIFEST,
        "var/log/pve/tasks/active": f"{earlier_task} 1 {COLLECTED_S - 290:X} OK\n",
        "../elm/collect/manifest.tsv": MANIFEST.replace("oak", "elm").replace("02:10", "02:12"),
        f"../elm/{path}": "lock: backup\nmemory: 2048\nname: web\n",
    }
    if own_lock is not None:
        files[path] = f"{own_lock}memory: 2048\nname: web\n"
    assert bool(findings_of(analyze_node(tmp_path, files), "lock-without-task")) is is_stale


def test_high_pressure_is_a_risk(tmp_path):
    case = analyze_node(tmp_path, {"proc/pressure/cpu": "some avg10=70.00 avg60=70.00 avg300=70.00 total=9000\n"})
    (pressure,) = findings_of(case, "pressure-high")
    assert is_risk(pressure)
    assert not is_failure(pressure)


def test_the_flaps_of_each_link_are_counted_and_its_nic_is_named(tmp_path):
    write_tree(link_flaps(5), tmp_path)
    first, second = findings_of(analyze([str(tmp_path)], PACK), "flapping-link")
    assert first.title.endswith("at least 5 times")
    assert "at least 5 times" in second.title
    assert "eno1" in second.title
