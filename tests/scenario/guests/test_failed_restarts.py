"""The downtime and the timeline of a guest that does not come back from a planned restart of its node."""

from datetime import UTC, datetime

import pytest
from support.bundles.metric_files import JOURNAL, journal_line
from support.checks.case_facts import (
    leading_impact,
    leading_incident,
    listed_row,
    listed_rows,
    missing_from,
    printed_headline,
    time_of_day,
)
from support.checks.invariants import find_contradictions
from support.recordings.repaired_recordings import recorded_case
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.incidents.totals import sum_rows
from pveforensics.pipeline import analyze
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack
from pveforensics.timebase import SECOND

START = 1773482400
HOUR_S = 3600
BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
CRON = "CRON[2302]: (root) CMD (true)"
UNIT_ENDED = "systemd[1]: pve-container@200.service: Deactivated successfully."
POWER_OFF = ("powering down", "poweroff.target - Power Off")
NO_DEVICE = "Device /dev/dri/card0 does not exist"


def task(first, last, kind, status="OK", program="pct", vmid=200):
    upid = f"UPID:alpha:{first:08X}:{first * 100:08X}:{START + first:08X}:{kind}:{vmid}:root@pam:"
    prefix = f"{program}[1500]: <root@pam>"
    return [(first, f"{prefix} starting task {upid}"), (last, f"{prefix} end task {upid} {status}")]


def shutdown(at, action="rebooting", target="reboot.target - System Reboot"):
    return [
        (at, f"systemd-logind[390]: System is {action}."),
        (at + 30, f"systemd[1]: Reached target {target}."),
        (at + 31, "systemd-journald[300]: Journal stopped"),
    ]


def failed_restart(boot, manner=()):
    """CT 200 is started just before a reboot stops it at 620 s. It fails to start 20 s after the boot."""
    return [
        (0, BOOT),
        *task(20, 22, "vzstart"),
        *task(592, 595, "vzshutdown"),
        (595, UNIT_ENDED),
        *task(600, 602, "vzstart"),
        *shutdown(610, *manner),
        task(616, 620, "vzshutdown", program="pve-guests")[0],
        (620, UNIT_ENDED),
        (boot, BOOT),
        *task(boot + 18, boot + 20, "vzstart", NO_DEVICE),
        *task(boot + 40, boot + 42, "vzstart", NO_DEVICE),
        *task(boot + 98, boot + 100, "vzstart"),
        (boot + 200, CRON),
    ]


@pytest.fixture
def case_of(tmp_path):
    def write_and_analyze(lines, samples=""):
        times = ((datetime.fromtimestamp(START + second, UTC), text) for second, text in lines)
        log = "".join(f"{at.isoformat()} alpha {text}\n" for at, text in sorted(times, key=lambda line: line[0]))
        files = {"syslog": log, "etc/pve/nodes/alpha/lxc/200.conf": "arch: amd64\nhostname: web\nonboot: 1\n"}
        if samples:
            files[JOURNAL] = samples
        for name, text in files.items():
            path = tmp_path / "alpha" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text)
        case = analyze([str(tmp_path)], load_pack(examples=False))
        assert find_contradictions(case) == []
        return case

    return write_and_analyze


def screen_of(case):
    return " ".join(terminal_summary(make_document(case), width=100).split())


def planned_s(guest):
    return guest.total.first.unplanned_from.seconds_since(guest.start)


def seconds_of(row):
    return row.start.us // SECOND - START, row.end.us // SECOND - START


def test_a_guest_is_shown_from_its_stop_and_the_data_keep_the_planned_part_apart(case_of):
    case = case_of(failed_restart(boot=660))
    assert [(seconds_of(guest.first), guest.seconds) for guest in sum_rows(case.outages).guests] == [((620, 760), 140)]
    assert planned_s(leading_impact(case)["ct:200"]) == 60
    assert [seconds_of(row) for row in case.impact] == [(620, 760)]
    assert "10:10 10:12 about 2 min" in screen_of(case)
    assert [(seconds_of(row), row.duration_s, row.planned) for row in case.downtimes[-2:]] == [
        ((620, 680), 60, True),
        ((680, 760), 80, False),
    ]
    # These are the reboot, the stop, the boot, the first failed start and the one that succeeded.
    assert [row.at.us // SECOND - START for row in case.story if row.key] == [610, 620, 660, 680, 760]


@pytest.mark.parametrize(
    ("boot", "manner", "shown_from"), [(660, POWER_OFF, 620), (HOUR_S, (), 620), (HOUR_S, POWER_OFF, HOUR_S + 20)]
)
def test_only_a_long_power_off_was_meant_to_last(case_of, boot, manner, shown_from):
    case = case_of(failed_restart(boot, manner))
    (guest,) = sum_rows(case.outages).guests
    assert seconds_of(guest.first) == (shown_from, boot + 100)
    assert listed_rows(case)[0].at.us // SECOND - START == 610


def test_after_a_long_stop_the_report_says_that_it_counts_from_the_failure(case_of):
    boot = 3 * HOUR_S
    case = case_of(failed_restart(boot, POWER_OFF))
    assert planned_s(leading_impact(case)["ct:200"]) == 0
    assert "80 s beyond a requested stop" in case.summary.headline
    assert [seconds_of(row) for row in case.impact] == [(boot + 20, boot + 100)]
    assert [row.total.seconds for row in case.impact] == [80]


@pytest.mark.parametrize(("boot", "is_listed"), [(660, True), (3 * HOUR_S, False)])
def test_a_shutdown_long_before_a_failure_leaves_only_its_boot_in_the_timeline(case_of, boot, is_listed):
    failure = task(boot + 28, boot + 30, "vzdump", "unable to find command 'sendmail'")
    case = case_of([(0, BOOT), *shutdown(610), (boot, BOOT), *failure, (boot + 200, CRON)])
    seconds = [row.at.us // SECOND - START for row in case.story if row.key and row.incident == case.summary.incident]
    assert boot in seconds
    assert (610 in seconds) is is_listed
    assert ("System is rebooting" in screen_of(case)) is is_listed


def test_two_power_offs_of_a_node_are_not_one_period(case_of):
    power_offs = (line for at in (600, 1800) for line in shutdown(at, *POWER_OFF))
    case = case_of([(0, BOOT), (1200, BOOT), (2400, BOOT), (2600, CRON), *power_offs])
    assert [(seconds_of(row), row.planned) for row in case.outages] == [((631, 1200), True), ((1831, 2400), True)]
    assert "twice" in case.summary.headline


def test_a_downtime_that_only_samples_show_ends_with_its_logged_start(case_of):
    def sample(second):
        return journal_line("pve2-vm/200", START + second, maxcpu=1, cpu="U" if 300 < second < 410 else 0.1)

    lines = [(0, BOOT), (60, CRON), *task(401, 403, "vzstart"), (600, CRON)]
    (row,) = case_of(lines, "".join(map(sample, range(100, 601, 10)))).downtimes
    assert (seconds_of(row), row.end_bound) == ((310, 403), "exact")


def test_a_state_from_command_output_is_dated_by_the_log_that_shows_it_first():
    case = recorded_case("access-log-owned-by-root", "during")
    (row,) = (row for row in case.story if row.incident == case.summary.incident and "web interface" in row.text)
    assert (time_of_day(case.summary.at), case.summary.status) == ("00:00:32", "ongoing")
    assert "01:00" in printed_headline(case)
    assert listed_row(case, "web interface").at == row.at


def rebooted_container(status, stopped, *later):
    lines = [(0, BOOT), *task(20, 22, "vzstart"), *task(600, 605, "vzreboot", status), (stopped, UNIT_ENDED)]
    return [*lines, *later, (900, CRON)]


@pytest.mark.parametrize("stopped", [604.8, 605.2])
def test_a_reboot_that_cannot_start_its_container_is_no_requested_downtime(case_of, stopped):
    case = case_of(rebooted_container(NO_DEVICE, stopped, *task(728, 730, "vzstart")))
    assert [row.planned for row in case.outages if row.subject == "ct:200"] == [False]


def test_an_all_clear_gives_no_length_for_a_stop_of_a_moment(case_of):
    headline = case_of(rebooted_container("OK", 604.9)).summary.headline
    assert "at least" not in headline


NOT_MOUNTED = "unable to activate storage 'nas' - directory '/mnt/pve/nas' does not exist or is unreachable"


def cited_by(statements):
    return " ".join(line.text for statement in statements for line in statement.evidence)


def test_the_story_has_the_reboot_that_left_a_guest_off():
    reboot = listed_row(recording_case("start-at-boot-disabled"), "prox was rebooted")
    assert time_of_day(reboot.at) == "07:01:57"
    assert "System is rebooting" in cited_by([reboot])


def test_a_guest_that_somebody_stopped_after_a_reboot_is_not_put_down_to_it(case_of):
    stop = [*task(900, 905, "vzshutdown"), (905, UNIT_ENDED), *task(1200, 1202, "vzstart"), (1300, CRON)]
    case = case_of([(0, BOOT), *shutdown(610), (660, BOOT), *task(678, 680, "vzstart", program="pve-guests"), *stop])
    assert any(finding.rule == "guest-started-again" for finding in case.findings)
    assert listed_rows(case)[0].at.us // SECOND - START == 900


def test_the_story_has_the_reboot_of_a_guest_that_outlasted_its_storage():
    case = recording_case("export-removed-before-reboot")
    reboot = listed_row(case, "reboot VM 601", "/mnt/pve/nas")
    assert reboot.result == "unknown"  # It stopped the guest, so it was not without effect.
    assert missing_from(cited_by([reboot]), ":qmreboot:601:", ":qmstart:601:") == []
    procedures = [repair.procedure for repair in case.repairs]
    assert procedures[0] == "share-stale"
    assert "guest-start-error" not in procedures
    assert "qm start 601" in [step.command for repair in case.repairs for step in repair.steps]


@pytest.mark.parametrize(("error", "needs_own_fix"), [(NOT_MOUNTED, False), (NO_DEVICE, True)])
def test_only_a_start_with_the_error_of_the_offline_storage_needs_no_fix_of_its_own(case_of, error, needs_own_fix):
    polls = [(second, f"pvestatd[158]: {NOT_MOUNTED}") for second in range(100, 400, 10)]
    restart = [*task(200, 205, "vzshutdown"), (205, UNIT_ENDED), *task(210, 212, "vzstart", error)]
    case = case_of([(0, BOOT), *task(20, 22, "vzstart"), *polls, *restart])
    procedures = {repair.procedure for repair in case.repairs}
    assert procedures.isdisjoint({"guest-start-error", "guest-start-unexplained"}) is not needs_own_fix


@pytest.mark.parametrize(
    ("recording", "task_type", "is_idle"),
    [("export-removed-before-reboot", ":qmstop:601:", True), ("shutdown-holds-lock-after", ":qmstop:100:", False)],
)
def test_only_the_stop_of_a_running_guest_is_shown_to_have_stopped_it(recording, task_type, is_idle):
    stops = [step for step in leading_incident(recording_case(recording)).response if task_type in cited_by([step])]
    assert ("already down" in stops[-1].text) is is_idle


def test_the_guests_of_a_failed_reboot_count_from_their_stops_also_if_they_came_up_cut_off():
    case = recording_case("bridge-port-wrong")
    totals = {guest.first.subject: guest for guest in sum_rows(case.outages).guests}
    assert [time_of_day(period[0].start) for period in totals["ct:1201"].periods] == ["10:41:22", "10:51:32"]
    assert round(totals["ct:1201"].seconds) == round(leading_impact(case)["ct:1201"].total.seconds) == 673
    assert round(planned_s(leading_impact(case)["ct:1201"])) == 70


def test_a_reboot_after_which_every_guest_started_stays_planned_as_a_whole():
    case = recording_case("bridge-port-corrected-by-reboot")
    assert not any(row.stopped_at for row in case.outages)


@pytest.mark.parametrize(
    ("status", "result"), [(NO_DEVICE, "no_effect"), ("bridge 'vmbr1' does not exist", "unknown"), ("OK", "unknown")]
)
def test_a_reboot_had_no_effect_only_if_the_same_error_followed(case_of, status, result):
    failure = [*task(500, 505, "vzshutdown"), (505, UNIT_ENDED), *task(520, 522, "vzstart", NO_DEVICE)]
    reboot = [*shutdown(610), (660, BOOT), *task(678, 680, "vzstart", status)]
    case = case_of([(0, BOOT), *task(20, 22, "vzstart"), *failure, *reboot, (900, CRON)])
    steps = leading_incident(case).response
    assert [step.result for step in steps if step.at.us == (START + 610) * SECOND] == [result]


def test_a_guest_that_a_planned_reboot_left_off_may_need_its_start_at_boot():
    assert [repair.procedure for repair in recording_case("start-at-boot-disabled").repairs] == [
        "leftover-no-autostart"
    ]


@pytest.mark.parametrize(("status", "expected"), [(NO_DEVICE, (303, False)), ("CT is locked (backup)", (310, None))])
def test_a_reboot_that_only_samples_show_is_unplanned_if_its_start_failed(case_of, status, expected):
    def sample(second):
        return journal_line("pve2-vm/200", START + second, maxcpu=1, cpu="U" if 300 < second < 410 else 0.1)

    lines = [(0, BOOT), (60, CRON), *task(298, 303, "vzreboot", status), *task(401, 403, "vzstart"), (600, CRON)]
    (row,) = case_of(lines, "".join(map(sample, range(100, 601, 10)))).downtimes
    assert (seconds_of(row)[0], row.was_planned) == expected
