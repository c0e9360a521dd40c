"""What a report still asks for once the outage is over. The examples in rules/repairs cover each kind of leftover."""

import os
import re

import pytest
from support.bundles.edited_node import EditedNode
from support.bundles.query_outputs import query_output
from support.checks.invariants import find_contradictions
from support.recordings.index import recording_path
from support.recordings.repaired_recordings import recorded_case
from support.recordings.unpacking import unpack

from pveforensics.authoring.run_examples import case_of_example
from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.postmortem import postmortem_markdown
from pveforensics.report.terminal import terminal_answer
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.procedures import RepairExample
from pveforensics.summary.stored_incidents import lead_with_time


def outage_with_disabled_backups(folder, *, is_repaired=True, is_disabled_earlier=False):
    node = EditedNode()
    job = ("etc/pve/jobs.cfg", "vzdump: nightly\n\tschedule 21:00\n\tall 1\n\tenabled 0\n\tstorage ssd\n")
    node.write(*job)
    node.now += 600
    node.start(101, fails=True)
    node.now += 300
    if not is_disabled_earlier:
        node.write(*job)
    if is_repaired:
        node.start(101)
    return analyze([node.collect(folder)], load_pack(examples=False))


def test_a_job_that_was_disabled_during_the_outage_has_its_way_back(tmp_path):
    case = outage_with_disabled_backups(tmp_path)
    assert case.summary.status == "recovered"
    assert not list(find_contradictions(case))
    for output in (terminal_answer(make_document(case)), postmortem_markdown(make_document(case))):
        assert "Follow-up: Enable backup job nightly again." in output
        assert "pvesh set /cluster/backup/nightly --enabled 1" in output


@pytest.mark.parametrize("variant", [{"is_repaired": False}, {"is_disabled_earlier": True}], ids=str)
def test_nothing_is_left_over_before_the_recovery_or_from_before_the_failure(tmp_path, variant):
    assert "leftovers" not in [repair.stage for repair in outage_with_disabled_backups(tmp_path, **variant).repairs]


def test_a_stated_cause_is_neither_searched_for_nor_repaired_again():
    assert {step.purpose for step in recorded_case("config-db-duplicate").steps} <= {"prevent"}


def test_prevention_that_is_in_place_is_shown_as_done_and_other_incidents_wait():
    document = lead_with_time(make_document(recorded_case("network-edit")), "2026-12-29T01:24:00Z")
    items = postmortem_markdown(document).partition("## Action items")[2].partition("\n## ")[0]
    assert re.search("Done: .*CT 301 has the disks or a replica", items)
    assert "Add a redundant corosync link" in items
    assert [text for text in ("restrict CT 301", "VM 112", "earlier incident", "retry") if text in items] == []
    assert any("Check VM 112 for missing data" in step.remedy.text for step in document.steps)


def with_second_link(text):
    return re.sub(r"( +)ring0_addr: \S+\.(\d+)\n", r"\g<0>\1ring1_addr: 10.99.0.\2\n", text)


def with_link_file(_):
    row = {"path": "/etc/systemd/network/10-nic0.link", "modified": 1798520000}
    return query_output("pve", "file_times", [row], began="2026-12-29T06:00:00+0100")


def with_stop_mode(_):
    return "vzdump: nightly\n\tschedule 21:00\n\tall 1\n\tmode stop\n\tstorage backup\n"


@pytest.mark.parametrize(
    ("drill", "name", "edit", "done", "advice"),
    [
        ("corosync-switch-rebooted", "corosync.conf", with_second_link, "2 links", "redundant corosync link"),
        ("nic-renamed", "file-times.txt", with_link_file, "link files", "Pin the NIC names"),
        ("backup-deadlock-stopped", "jobs.cfg", with_stop_mode, "use stop mode", "in stop mode"),
    ],
)
def test_a_measure_that_was_taken_before_the_collection_is_not_asked_for(tmp_path, drill, name, edit, done, advice):
    unpack(recording_path(drill), tmp_path)
    edited = min(path.stat().st_mtime for path in tmp_path.rglob("processes.txt")) - 15
    for path in tmp_path.rglob(name):
        path.write_text(edit(path.read_text()))
        os.utime(path, (edited, edited))
    case = analyze([str(tmp_path)], load_pack(examples=False), Options(logs=False))
    assert any(done in measure.text for measure in case.prevention_done)
    assert [step.remedy.text for step in case.steps if advice in step.remedy.text] == []


@pytest.mark.parametrize(
    ("nodes", "job_target", "is_done"),
    [("alpha,gamma", "gamma", True), ("alpha,beta", "gamma", False), ("alpha,beta", "beta", False)],
    ids=["only replication targets", "a node without a job", "the node that lacked the disk"],
)
def test_a_plain_bundle_shows_that_a_strict_rule_already_exists(nodes, job_target, is_done):
    upid = "UPID:beta:00001000:00002000:69B4C4A0:qmstart:100:root@pam:"
    log = (
        "Mar 14 02:14:50 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'\n"
        f"Mar 14 02:14:56 beta pve-ha-lrm[2300]: <root@pam> starting task {upid}\n"
        f"Mar 14 02:14:58 beta pve-ha-lrm[2300]: <root@pam> end task {upid} "
        "timeout: no zvol device link for 'vm-100-disk-0' found after 300 sec found.\n"
    )
    files = {
        "alpha/etc/pve/replication.cfg": f"local: 100-0\n\ttarget {job_target}\n\tsource alpha\n",
        "alpha/etc/pve/ha/rules.cfg": f"node-affinity: a\n\tnodes {nodes}\n\tresources vm:100\n\tstrict 1\n",
    }
    example = RepairExample("a failover", fires=True, base="ha-guest-on-zfs", lines={"beta": log}, files=files)
    case = case_of_example(example, load_pack())
    assert any("only on nodes" in measure.text for measure in case.prevention_done) is is_done
    rule = next(finding for finding in case.findings if finding.rule == "started-without-its-disk")
    assert any("to restrict" in remedy.text for remedy in rule.remedies) is not is_done
