"""An interruption is no all-clear, and every outage of the last day is named. Neither makes planned work a failure."""

import pytest
from msgspec.structs import replace
from support.bundles.busy_nodes import BusyNodes
from support.checks.case_facts import found_status, leading_incident, missing_from, other_downtime
from support.checks.laws_of_status import no_all_clear_heads_an_interruption

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import StoryReport

DAY_S = 86_400
DENIAL = "No failure was found"
APT_ERROR = "command 'apt-get update' failed: exit code 100"


@pytest.fixture
def nodes(tmp_path):
    return BusyNodes(tmp_path)


def story_of(case):
    return StoryReport(make_document(case)).story


def title_of(case):
    assert list(no_all_clear_heads_an_interruption(case)) == []
    return story_of(case).statements[0].text


def reboot(nodes, at):
    """The guests are down for about two minutes."""
    nodes.log(at, "systemd-logind[390]: System is rebooting.")
    for position, vmid in enumerate((100, 101, 200)):
        nodes.task(at + 1 + position, "shutdown", vmid, program="pve-guests")
    nodes.log(
        at + 20, "systemd[1]: Reached target reboot.target - System Reboot.", "systemd-journald[300]: Journal stopped"
    )
    return nodes.boot(at + 100)


def stop(nodes, at, seconds, vmid=100, program="pvedaemon"):
    return nodes.task(at, "shutdown", vmid, program=program).task(at + seconds, "start", vmid, program=program)


def without_autostart(nodes):
    nodes.files["alpha/etc/pve/nodes/alpha/qemu-server/100.conf"] = "memory: 512\n"
    return nodes


INTERRUPTIONS = {
    "reboot": (lambda nodes: reboot(nodes, 3010), "alpha"),
    "stop by HA": (lambda nodes: stop(nodes, 3010, 120, program="pve-ha-lrm"), "HA"),
    "stop of a guest that need not run": (lambda nodes: stop(without_autostart(nodes), 3010, 120), "VM 100"),
    "lasting stop of such a guest": (lambda nodes: without_autostart(nodes).task(3010, "shutdown", 100), "VM 100"),
    "pause": (lambda nodes: nodes.task(3010, "pause", 100).task(3200, "resume", 100), "VM 100"),
}


@pytest.mark.parametrize(("interrupt", "name"), INTERRUPTIONS.values(), ids=INTERRUPTIONS)
def test_the_title_tells_an_interruption_that_is_no_failure(nodes, interrupt, name):
    case = interrupt(nodes).analyze()
    assert missing_from(title_of(case), name, "00:50") == []
    assert found_status(case) == "no_failure"
    assert [incident.kind for incident in case.summary.incidents if incident.category != "planned"] == []


@pytest.mark.parametrize(
    ("work", "end"),
    [
        (lambda nodes: nodes, 7200),
        (lambda nodes: stop(nodes, 3010, 30), 7200),
        (lambda nodes: reboot(nodes, 3010), 2 * DAY_S),
        (lambda nodes: without_autostart(nodes).task(3010, "shutdown", 100), 2 * DAY_S),
    ],
    ids=["healthy night", "stop of seconds", "reboot of an earlier day", "guest that has long been off"],
)
def test_a_day_without_an_interruption_keeps_its_all_clear(nodes, work, end):
    assert title_of(work(nodes).analyze(end=end)).startswith(DENIAL)


@pytest.mark.parametrize("has_work_resumed", [False, True])
def test_a_stop_that_lasted_into_the_last_day_is_told_until_work_resumes(nodes, has_work_resumed):
    stop(without_autostart(nodes), 3010, DAY_S + 40_000)
    case = (stop(nodes, 2 * DAY_S - 3000, 20, vmid=101) if has_work_resumed else nodes).analyze(end=2 * DAY_S)
    assert title_of(case).startswith(DENIAL if has_work_resumed else "VM 100")


def test_the_check_notices_a_denial_above_an_interruption(nodes):
    case = reboot(nodes, 3010).analyze()
    denying = replace(case, summary=replace(case.summary, headline=f"{DENIAL}. {case.summary.headline}"))
    assert len(list(no_all_clear_heads_an_interruption(denying))) == len(case.outages)


def test_the_end_of_a_task_that_repeats_a_known_error_does_not_lead(nodes):
    upid = "UPID:alpha:000008A6:000086E7:69B4B188:aptupdate::root@pam:"
    nodes.log(5000, f"pveupdate[2214]: {APT_ERROR}", f"pveupdate[2210]: <root@pam> end task {upid} {APT_ERROR}")
    case = reboot(nodes, 3010).analyze()
    assert (case.unresolved_errors, case.summary.status) == ((), "no_failure")
    assert "00:50" in title_of(case)


@pytest.mark.parametrize(("first", "does_lead"), [(5000, False), (2 * DAY_S - 1000, True)])
def test_only_an_error_of_the_last_day_leads_over_a_reboot(nodes, first, does_lead):
    for at in (first, 2 * DAY_S - 500):
        nodes.log(at, "systemd[1]: ups-monitor.service: Failed with result 'exit-code'.")
    case = reboot(nodes, 2 * DAY_S - 3590).analyze(end=2 * DAY_S)
    assert ("error" in title_of(case)) is does_lead


def fail_to_start(nodes, at, vmid):
    nodes.task(at, "stop", vmid).task(at + 10, "start", vmid, "start failed: QEMU exited with code 1")
    return nodes.task(at + 200, "start", vmid)


def test_each_other_outage_of_the_last_day_has_a_row(nodes):
    nodes.crash(DAY_S // 2, DAY_S // 2 + 100)
    fail_to_start(nodes, DAY_S + 7200, 100)
    fail_to_start(nodes, DAY_S + 36_000, 101)
    case = nodes.crash(2 * DAY_S - 3600, 2 * DAY_S - 3500).analyze(end=2 * DAY_S)
    assert leading_incident(case).kind == "boot-without-shutdown"
    earlier, later = (" ".join(entry.cells) for entry in other_downtime(case).shown)
    assert missing_from(earlier, "VM 100", "02:00", "3 min") == missing_from(later, "VM 101", "10:00", "3 min") == []


def test_an_earlier_requested_stop_is_set_apart_from_the_outage(nodes):
    stop(nodes, 1000, 600)
    case = fail_to_start(nodes, 6000, 101).analyze()
    assert [entry.what for entry in other_downtime(case).requested] == ["VM 100"]
    assert [row.subjects for row in story_of(case).impact] == [["vm:101"]]
