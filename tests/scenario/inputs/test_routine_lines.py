"""A long log gives the same result as a short one, because the routine lines that a verdict needs are kept."""

import datetime
import shutil
import zoneinfo
from collections import Counter
from unittest import mock

import pytest
from hypothesis import HealthCheck, Phase, example, given, settings
from hypothesis import strategies as st
from support.checks.case_facts import sequence_of
from support.variations import rounds

from pveforensics.case.document import make_document
from pveforensics.history.jobs import unfinished_tasks
from pveforensics.model import Options
from pveforensics.model.actions import Verb
from pveforensics.pipeline import analyze
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.sources.logs.routine import activity, select_lines
from pveforensics.timebase import SECOND, merge_spans

ALL, CHOSEN = 1 << 40, 0
"""Limits under which all routine lines of a file are recalled, and under which they are chosen, as of a very long one."""

BEGIN = datetime.datetime(2026, 3, 2, tzinfo=datetime.UTC)
HOUR, DAY = 3600, 86_400
BOOT = "Linux version 6.8.12-1-pve (build@proxmox) #1 SMP"
RETRANSMIT = "  [TOTEM ] Retransmit List: 1a 1b "


@pytest.fixture(scope="module")
def pack():
    return load_pack()


class Simulation:
    """Logs of two nodes, as they are composed: lines with their second since the beginning."""

    def __init__(self, length):
        self.length = length
        self.lines = {"alpha": [], "beta": []}
        for node in self.lines:
            self.say(node, 0, "kernel", BOOT)
            for second in range(60, length, 300):
                self.say(node, second, "CRON[12]", "(root) CMD (run-parts --report /etc/cron.hourly)")

    def say(self, node, second, program, message):
        at = BEGIN + datetime.timedelta(seconds=second)
        self.lines[node].append((second, f"{at:%b} {at.day:2d} {at:%H:%M:%S} {node} {program}: {message}"))

    def task(self, node, second, kind, guest, lasts=3, status="OK", ticks="0A31F7C2"):
        epoch = int(BEGIN.timestamp()) + second
        upid = f"UPID:{node}:{second & 0xFFFFF:08X}:{ticks}:{epoch:08X}:{kind}:{guest}:root@pam:"
        self.say(node, second, "pvedaemon[900]", f"<root@pam> starting task {upid}")
        if lasts is not None:
            self.say(node, second + lasts, "pvedaemon[900]", f"<root@pam> end task {upid} {status}")

    def ordinary(self, count):
        """So many consoles and snapshots, evenly spread."""
        for number in range(count):
            for node in self.lines:
                self.task(
                    node,
                    90 + number * (self.length - 200) // count,
                    ("vncproxy", "qmsnapshot")[number % 2],
                    900 + number % 7,
                )

    def save(self, folder):
        for node, lines in self.lines.items():
            path = folder / node / "var/log/syslog"
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text("\n".join(line for _, line in sorted(lines, key=lambda row: row[0])) + "\n")


def told(folder, pack, few):
    # Both analyses treat the log as a long one, in which a task without an end proves little.
    # The activity of the last day is cut short, because it would otherwise bring most of the lines that matter.
    with (
        mock.patch.object(select_lines, "FEW", few),
        mock.patch.object(unfinished_tasks, "FEW", CHOSEN),
        mock.patch.object(activity, "MOST_ACTIVITIES", 3),
    ):
        case = analyze([str(folder)], pack, Options(logs=False))
    findings = {
        (f.rule, f.title, f.summary, f.nodes, f.guests, f.start, f.end, f.criticality, f.confidence)
        for f in case.findings
    }
    return findings, {(state.subject, state.state, state.start, state.end) for state in case.history.intervals}


def both(simulation, folder, pack, few=CHOSEN):
    """The findings, which are the same whether all routine lines are recalled or those that matter."""
    simulation.save(folder)
    assert min((folder / node / "var/log/syslog").stat().st_size for node in simulation.lines) > 1 << 16
    findings, states = told(folder, pack, ALL)
    chosen = told(folder, pack, few)
    assert chosen[0] == findings
    assert chosen[1] == states
    return findings, states


def rules_of(findings):
    return {row[0] for row in findings}


def down(states, guest):
    return [row for row in states if row[0] == f"guest:{guest}" and row[1] == "down"]


@pytest.mark.parametrize("ticks", ["0A31F7C2", "12345678"])  # digits alone look like a guest's number
def test_a_lock_is_held_by_the_task_that_set_it_hours_and_thousands_of_lines_earlier(tmp_path, pack, ticks):
    simulation = Simulation(3 * DAY)
    simulation.ordinary(2_600)
    simulation.task("alpha", 2 * DAY, "qmigrate", 101, lasts=20 * HOUR, ticks=ticks)
    simulation.say("alpha", 2 * DAY + 15 * HOUR, "pvedaemon[900]", "VM 101 is locked (migrate)")
    findings, states = both(simulation, tmp_path, pack, few=select_lines.FEW)
    assert any(row[0] == "lock:vm:101@alpha" for row in states)
    assert not any(row[0].startswith("guest-lock") for row in findings)


@pytest.mark.parametrize("number", [" 101", ""])
def test_a_lock_of_a_backup_of_several_guests_is_held_until_the_last_is_done(tmp_path, pack, number):
    simulation = Simulation(2 * DAY)
    simulation.ordinary(400)
    simulation.task("alpha", DAY, "vzdump", "", lasts=6 * HOUR)
    simulation.say("alpha", DAY + 20, "vzdump[7]", "INFO: Starting Backup of VM 101 (qemu)")
    simulation.say("alpha", DAY + 900, "vzdump[7]", "INFO: Finished Backup of VM 101 (00:14:40)")
    simulation.say("alpha", DAY + 3 * HOUR, "pvedaemon[900]", f"VM{number} is locked (backup)")
    both(simulation, tmp_path, pack)


def test_a_guest_is_down_with_its_node_though_it_was_started_long_before(tmp_path, pack):
    simulation = Simulation(6 * DAY)
    simulation.ordinary(900)
    simulation.task("alpha", HOUR, "qmstart", 101)
    simulation.task("alpha", 2 * DAY, "qmresume", 101)
    simulation.say("alpha", 5 * DAY, "kernel", BOOT)
    simulation.task("alpha", 5 * DAY + 20 * HOUR, "qmstart", 101)
    _, states = both(simulation, tmp_path, pack)
    (row,) = down(states, "vm:101")
    assert row[3].seconds_since(row[2]) > 19 * HOUR


@pytest.mark.parametrize(("mover", "back"), [("alpha", False), ("beta", True)])
def test_a_guest_that_was_moved_is_down_with_the_node_where_it_was_last(tmp_path, pack, mover, back):
    simulation = Simulation(6 * DAY)
    simulation.ordinary(900)
    simulation.task(mover, HOUR, "qmstart", 101)
    simulation.task(mover, 2 * DAY, "qmigrate", 101, lasts=4 * HOUR)
    if back:
        simulation.task("alpha", 3 * DAY, "qmstart", 101)
    simulation.say("alpha", 5 * DAY, "kernel", BOOT)
    _, states = both(simulation, tmp_path, pack)
    assert bool(down(states, "vm:101")) == back


def test_every_stay_of_a_guest_is_known_far_from_any_failure(tmp_path, pack):
    simulation = Simulation(4 * DAY)
    simulation.ordinary(300)
    simulation.task("alpha", 5 * HOUR, "qmstart", 101)
    simulation.task("alpha", 20 * HOUR, "qmigrate", 101, lasts=400)
    simulation.task("beta", 20 * HOUR + 5, "qmstart", 101)
    simulation.task("beta", 2 * DAY, "qmshutdown", 101)
    simulation.task("alpha", 2 * DAY + HOUR, "qmstart", 101)
    simulation.task("alpha", 3 * DAY + HOUR, "qmstart", 101)
    _, states = both(simulation, tmp_path, pack)
    arrivals = sorted(row[2].us / SECOND - BEGIN.timestamp() for row in states if row[1] == "hosted")
    assert arrivals == [5 * HOUR + 3, 20 * HOUR + 400, 2 * DAY + HOUR + 3]


def test_the_end_of_a_guest_follows_from_the_stop_that_was_ordered_before(tmp_path, pack):
    simulation = Simulation(2 * DAY)
    simulation.ordinary(400)
    simulation.task("alpha", HOUR, "qmstart", 101)
    simulation.task("alpha", DAY, "qmshutdown", 101, lasts=700)
    simulation.say("alpha", DAY + 690, "qmeventd[700]", "Starting cleanup for 101")
    _, states = both(simulation, tmp_path, pack)
    assert down(states, "vm:101")


@pytest.mark.parametrize("gaps", [[9] * 6, [25, 25, 25, 25, 3, 3, 3], [50, 30, 10, 10, 10, 100, 100], [29] * 25])
def test_a_storm_is_found_whole_within_a_sea_of_single_retransmits(tmp_path, pack, gaps):
    simulation = Simulation(2 * DAY)
    simulation.ordinary(400)
    for second in range(600, simulation.length - 600, 1_700):
        simulation.say("alpha", second, "corosync[800]", RETRANSMIT)
    second = DAY + 47
    for gap in gaps:
        simulation.say("alpha", second, "corosync[800]", RETRANSMIT)
        second += gap
    findings, _ = both(simulation, tmp_path, pack)
    assert "retransmit-storm" in rules_of(findings)


def test_any_number_of_isolated_retransmits_is_not_a_storm(tmp_path, pack):
    simulation = Simulation(6 * DAY)
    for second in range(600, simulation.length - 600, 170):
        simulation.say("alpha", second, "corosync[800]", RETRANSMIT)
        simulation.say("beta", second, "CRON[9]", "(root) CMD (true)")
    findings, _ = both(simulation, tmp_path, pack)
    assert "retransmit-storm" not in rules_of(findings)


def test_a_failed_task_is_found_among_thousands_of_good_ones(tmp_path, pack):
    simulation = Simulation(2 * DAY)
    simulation.ordinary(2_600)
    simulation.task(
        "alpha", DAY, "qmstart", 101, lasts=4_000, status="start failed: command '/usr/bin/kvm' failed: exit code 1"
    )
    findings, _ = both(simulation, tmp_path, pack, few=select_lines.FEW)
    assert "guest-start-failed" in rules_of(findings)


DEEDS = st.tuples(
    st.sampled_from(
        [
            "qmstart",
            "qmstop",
            "qmigrate",
            "qmreboot",
            "vzstart",
            "vzmigrate",
            "vzdump",
            "lock",
            "end",
            "boot",
            "storm",
            "quorum",
        ]
    ),
    st.sampled_from(["alpha", "beta"]),
    st.integers(200, 2 * DAY - 6_000),
    st.sampled_from([101, 102]),
    st.sampled_from([3, 700, 5_000]),
)


@given(st.lists(DEEDS, min_size=2, max_size=14))
@example([("qmstart", "beta", 200, 102, 3), ("qmstop", "alpha", 200, 102, 3), ("qmreboot", "beta", 276, 102, 3)])
@settings(
    max_examples=rounds(12),
    derandomize=True,
    phases=[Phase.explicit, Phase.generate],  # Shrinking a failure takes five minutes, with two analyses per step.
    suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow],
)
def test_every_simulation_gives_the_same_result(tmp_path, pack, deeds):
    simulation = Simulation(2 * DAY)
    simulation.ordinary(300)
    for what, node, second, guest, lasts in deeds:
        match what:
            case "lock":
                simulation.say(node, second, "pvedaemon[900]", f"VM {guest} is locked (migrate)")
            case "end":
                simulation.say(node, second, "qmeventd[700]", f"Starting cleanup for {guest}")
            case "boot":
                simulation.say(node, second, "kernel", BOOT)
            case "storm":
                for place in range(7):
                    simulation.say(node, second + place * (lasts % 31), "corosync[800]", RETRANSMIT)
            case "quorum":
                lost = "  [QUORUM] This node is within the non-primary component and will NOT provide any services."
                simulation.say(node, second, "corosync[800]", lost)
                simulation.say(
                    node,
                    second + 90,
                    "corosync[800]",
                    "  [QUORUM] This node is within the primary component and will provide service.",
                )
            case "vzstart" | "vzmigrate":
                simulation.task(node, second, what, guest + 100, lasts)  # A container never has the ID of a VM.
            case _:
                simulation.task(node, second, what, guest, lasts)
    both(simulation, tmp_path, pack)


def analyzed(simulation, folder, pack, **options):
    simulation.save(folder)
    return analyze([str(folder)], pack, Options(year=2026, logs=False, **options))


def complain(simulation, seconds):
    for second in seconds:
        simulation.say("alpha", second, "pvestatd[1620]", "storage 'nas' is not online")


def spans_of(case, rule):
    since = BEGIN.timestamp()
    return [
        (each.start.us / 1e6 - since, each.end and each.end.us / 1e6 - since)
        for each in case.findings
        if each.rule == rule
    ]


def test_a_complaint_of_days_is_few_events_and_hides_no_pause(tmp_path, pack):
    simulation = Simulation(3 * DAY)
    complain(simulation, [*range(1_000, DAY + 1_200, 10), *range(DAY + 2_700, 2 * DAY, 10)])
    case = analyzed(simulation, tmp_path, pack)
    spans = [(event.at, event.last or event.at) for event in case.events if event.program == "pvestatd"]
    told = [tuple(edge.us / 1e6 - BEGIN.timestamp() for edge in span) for span in merge_spans(spans, 10 * SECOND)]
    assert told == [(1_000, DAY + 1_190), (DAY + 2_700, 2 * DAY - 10)]
    assert len(case.events) < 100


def test_a_quorum_device_that_is_unreachable_for_a_day_counts_as_one_loss(tmp_path, pack):
    simulation = Simulation(2 * DAY)
    for second in range(1_000, DAY, 8):
        simulation.say("alpha", second, "corosync-qdevice[870]", "Connect timeout")
    assert spans_of(analyzed(simulation, tmp_path, pack), "qdevice-lost") == [(1_000, DAY - 8)]


def test_routine_lines_near_other_events_are_counted_per_minute_and_add_no_tasks(tmp_path, pack):
    simulation = Simulation(2 * DAY)
    simulation.ordinary(1_500)
    complain(simulation, range(1_000, 2 * DAY, 10))
    simulation.say("alpha", DAY + 1_800, "pmxcfs[7]", "[status] notice: node lost quorum")
    case = analyzed(simulation, tmp_path, pack)
    lost = next(event.at for event in case.events if event.kind == "pmxcfs_quorum_lost")
    before = [
        event.count for event in case.events if event.program == "pvestatd" and 0 < lost.seconds_since(event.at) <= 600
    ]
    assert before == [6] * 10
    assert sum(event.kind == "task.start" for event in case.events) < activity.MOST_ACTIVITIES + 30


def test_a_window_within_an_hour_of_routine_lines_shows_them(tmp_path, pack):
    simulation = Simulation(2 * DAY)
    complain(simulation, range(1_000, 2 * DAY, 10))
    assert spans_of(
        analyzed(simulation, tmp_path, pack, since="2026-03-03 00:20", until="2026-03-03 00:40"), "storage-offline"
    )


@pytest.mark.parametrize(("every", "told"), [(20, [(1_000, DAY - 20)]), (240, [])])
def test_a_rule_that_asks_how_dense_lines_are_sees_through_their_hours(tmp_path, pack, every, told):
    simulation = Simulation(2 * DAY)
    for second in range(1_000, DAY, every):
        simulation.say(
            "alpha",
            second,
            "kernel",
            f"mce: CPU1: Package temperature above threshold, cpu clock throttled (total events = 1{second:05})",
        )
    for second in range(0, 2 * DAY, 200):
        simulation.say("alpha", second, "CRON[9]", "(root) CMD (true)")
    assert spans_of(analyzed(simulation, tmp_path, pack), "processor-throttled") == told


def test_routine_lines_continue_through_the_repeated_dst_hour(tmp_path, pack):
    zone, begin = zoneinfo.ZoneInfo("Europe/Berlin"), datetime.datetime(2026, 10, 24, 20, tzinfo=datetime.UTC)
    moments = [(begin + datetime.timedelta(seconds=second)).astimezone(zone) for second in range(0, 8 * HOUR, 10)]
    (tmp_path / "syslog").write_text(
        "".join(f"{at:%b %d %H:%M:%S} alpha pvestatd[1620]: storage 'nas' is not online\n" for at in moments)
    )
    events = analyze([str(tmp_path)], pack, Options(year=2026, timezone="Europe/Berlin")).events
    ((first, last),) = merge_spans(((event.at, event.last or event.at) for event in events), 10 * SECOND)
    assert (last.seconds_since(first), sum(event.count for event in events)) == (8 * HOUR - 10, len(moments))


def test_guests_with_long_ids_are_not_merged_as_routine_lines(tmp_path, pack):
    simulation = Simulation(DAY)
    for number in range(1_500):
        simulation.say(
            "alpha", 100 + 20 * number, "qmeventd[870]", f"Starting cleanup for {20_002 if number == 700 else 10_001}"
        )
    guests = Counter(
        event.fields["vmid"] for event in analyzed(simulation, tmp_path, pack).events if event.kind == "guest.cleanup"
    )
    assert guests["20002"] == 1


def test_of_thousands_of_updates_each_guest_keeps_its_latest_without_a_gap(tmp_path, pack):
    simulation = Simulation(DAY)
    simulation.say("alpha", 3000, "pvedaemon[900]", "<ada@pve> update VM 101: -cores 8")
    for number in range(2000):
        simulation.say("alpha", 40 * number + 1, "qm[70]", f"<root@pam> update VM 100: -memory {number}")
    simulation.save(tmp_path)
    events = analyze([str(tmp_path)], pack, Options(logs=False)).events
    options = [event.fields["options"] for event in events if event.kind == "guest.updated"]
    assert options == ["-cores 8", *(f"-memory {number}" for number in range(1501 - activity.MOST_ACTIVITIES, 2000))]


def test_logins_from_changing_addresses_and_stray_logouts_do_not_all_become_events(tmp_path, pack):
    simulation = Simulation(DAY)
    logout = "pam_unix(sshd:session): session closed for user"
    for number in range(1_500):
        login = f"Accepted publickey for build from 10.0.{number // 250}.{number % 250} port 4000 ssh2"
        simulation.say("alpha", 100 + 10 * number, f"sshd[{10_000 + number}]", login)
        simulation.say("alpha", 105 + 10 * number, f"sshd[{20_000 + number}]", f"{logout} build")
    for pid, method in enumerate(("publickey", "password"), 500):
        simulation.say("alpha", 20 * HOUR, f"sshd[{pid}]", f"Accepted {method} for root from 192.0.2.9 port 4000 ssh2")
        simulation.say("alpha", pid + 21 * HOUR, f"sshd[{pid}]", f"{logout} root")
    simulation.save(tmp_path)

    events = analyze([str(tmp_path)], pack).events

    of_root = sorted(event.kind for event in events if event.fields.get("user") == "root")
    assert of_root == ["session.closed", "session.closed", "session.opened", "ssh_password_login"]
    assert sum(event.count for event in events if event.fields.get("user") == "build") == activity.MOST_ACTIVITIES + 200


def test_of_thousands_of_mails_the_one_that_follows_a_failure_is_kept(tmp_path, pack):
    simulation = Simulation(DAY)
    sent = "1A2B3C: to=<admin@example.net>, relay=mail[192.0.2.25]:25, delay=1, dsn=2.0.0, status=sent (250 Ok)"
    for second in (*range(HOUR, 10 * HOUR, 20), 12 * HOUR + 100, 12 * HOUR + 110):
        simulation.say("alpha", second, "postfix/smtp[70]", sent)
    simulation.task("alpha", 12 * HOUR - 3, "vzdump", 100, status="job errors")
    simulation.save(tmp_path)

    events = analyze([str(tmp_path)], pack).events

    seconds = [event.at.us / SECOND - BEGIN.timestamp() for event in events if event.kind == "mail.sent"]
    assert seconds == [12 * HOUR + 100]


def test_of_thousands_of_guest_ports_those_near_a_network_event_are_kept(tmp_path, pack):
    simulation = Simulation(DAY)
    for second in range(HOUR, 20 * HOUR, 50):
        simulation.say("alpha", second, "kernel", "vmbr0: port 2(tap100i0) entered forwarding state")
    simulation.task("alpha", 5 * HOUR, "vzdump", 100, status="job errors")
    simulation.say("alpha", 12 * HOUR + 5, "kernel", "e1000e 0000:00:1f.6 eno1: NIC Link is Down")
    simulation.save(tmp_path)

    events = analyze([str(tmp_path)], pack).events

    seconds = [event.at.us / SECOND - BEGIN.timestamp() for event in events if event.kind == "bridge_port_state"]
    assert seconds == [12 * HOUR - 50, 12 * HOUR, 12 * HOUR + 50]


def work(simulation, seconds):
    """Log a task, an update, a login and a sudo command at each of these times, all by origins that are frequent."""
    for second in seconds:
        guest, sshd = 200 + second % 7, f"sshd[{second}]"
        simulation.task("alpha", second, "qmsnapshot", guest)
        simulation.say("alpha", second + 60, "pvedaemon[900]", f"<root@pam> update VM {guest}: -memory {second}")
        simulation.say("alpha", second, sshd, "Accepted publickey for deploy from 192.0.2.9 port 40022 ssh2")
        sudo(simulation, second + 1, f"/usr/bin/systemctl reload app{guest}.service")
        simulation.say("alpha", second + 2, sshd, "pam_unix(sshd:session): session closed for user deploy")


def sudo(simulation, second, command):
    simulation.say("alpha", second, "sudo[77]", f"  deploy : PWD=/home/deploy ; USER=root ; COMMAND={command}")


def activity_between(case, first, last):
    """Return the number of actions and logins in a period, and the number of those that are stated as omitted."""
    begin_us = int(BEGIN.timestamp()) * SECOND
    period = range(begin_us + first * SECOND, begin_us + last * SECOND)
    times = [action.at for action in case.history.actions if action.verb is not Verb.BOOT]
    times += (login.start for login in case.history.logins)
    omitted = (each.count for each in case.history.omitted_activity if each.first.us in period)
    return sum(at.us in period for at in times), sum(omitted)


def four_weeks_of_work():
    simulation = Simulation(28 * DAY)
    work(simulation, range(600, 28 * DAY, HOUR + 1))
    return simulation


def count_work(simulation, first, last):
    marks = ("starting task", "update VM", "Accepted", "COMMAND=")
    lines = (line for second, line in simulation.lines["alpha"] if first <= second < last)
    return sum(any(mark in line for mark in marks) for line in lines)


def test_all_activity_of_the_last_day_and_of_an_earlier_outage_is_read_and_the_rest_is_counted(tmp_path, pack):
    simulation = four_weeks_of_work()
    outage = (20 * DAY - HOUR // 2, 20 * DAY + 6 * HOUR)
    complain(simulation, [20 * DAY])
    case = analyzed(simulation, tmp_path, pack)
    for period in (outage, (27 * DAY, 28 * DAY)):
        assert activity_between(case, *period) == (count_work(simulation, *period), 0)
    read, omitted = activity_between(case, 5 * DAY, 6 * DAY)
    assert omitted == count_work(simulation, 5 * DAY, 6 * DAY) - read > read
    assert sum(activity_between(case, 0, 28 * DAY)) == count_work(simulation, 0, 28 * DAY)
    assert {each.node for each in case.history.omitted_activity} == {"alpha"}


@pytest.mark.parametrize(("day", "is_stated"), [(20, True), (27.5, False)])
def test_a_report_states_the_activity_of_its_period_that_was_not_read(tmp_path, pack, day, is_stated):
    simulation = four_weeks_of_work()
    onset = int(day * DAY)
    complain(simulation, range(onset, onset + 600, 10))
    case = analyzed(simulation, tmp_path, pack, at=f"{BEGIN + datetime.timedelta(seconds=onset):%F %T}")
    _, omitted = activity_between(case, onset - HOUR // 2, 28 * DAY)
    assert (sequence_of(case).unread, omitted > 0) == (omitted, is_stated)
    assert (f" {omitted} " in StoryReport(make_document(case)).story.activity_note) == is_stated


def test_the_last_day_is_that_before_until(tmp_path, pack):
    simulation = four_weeks_of_work()
    case = analyzed(simulation, tmp_path, pack, until="2026-03-12 00:00")
    assert activity_between(case, 9 * DAY, 28 * DAY) == (count_work(simulation, 9 * DAY, 10 * DAY), 0)


def test_at_the_limit_a_script_does_not_displace_a_rare_command_and_copies_of_a_log_count_once(tmp_path, pack):
    simulation = Simulation(DAY)
    work(simulation, range(2 * HOUR, DAY - HOUR, 120))
    sudo(simulation, HOUR, "/usr/sbin/qm set 104 --onboot 0")
    simulation.save(tmp_path)
    shutil.copy(tmp_path / "alpha/var/log/syslog", tmp_path / "alpha/var/log/messages")
    with (tmp_path / "alpha/var/log/messages").open("a") as other:  # An equal file would not be read twice.
        other.write("Mar  2 23:59:00 alpha systemd[1]: Reloading.\n")
    with mock.patch.object(activity, "MOST_ACTIVITIES", 200):
        case = analyzed(simulation, tmp_path, pack)
    assert [action.guest for action in case.history.actions if "onboot" in action.command] == ["vm:104"]
    read, omitted = activity_between(case, 0, DAY)
    assert omitted > read > 200
    assert read + omitted == count_work(simulation, 0, DAY)


def test_a_stop_near_an_old_error_is_not_read_without_the_start_of_days_later(tmp_path, pack):
    simulation = Simulation(9 * DAY)
    simulation.ordinary(700)
    simulation.task("alpha", 2 * HOUR + DAY, "qmstart", 101)
    simulation.task("alpha", 3 * DAY - 600, "qmstop", 101)
    complain(simulation, [3 * DAY])
    for day, kind in ((5, "qmstart"), (6, "qmstop"), (7, "qmstart")):
        simulation.task("alpha", day * DAY, kind, 101)
    case = analyzed(simulation, tmp_path, pack)
    states = {(state.subject, state.state, state.start, state.end) for state in case.history.intervals}
    assert [round(end.seconds_since(start) / DAY) for _, _, start, end in sorted(down(states, "vm:101"))] == [2, 1]


def test_listed_tasks_and_the_logins_of_nodes_are_not_stated_as_omitted(tmp_path, pack):
    simulation = Simulation(5 * DAY)
    seconds = range(600, 5 * DAY - HOUR, 600)
    for second in seconds:
        simulation.task("alpha", second, "qmsnapshot", 101)
        simulation.say("alpha", second, f"sshd[{second}]", "Accepted publickey for root from 192.0.2.2 port 22 ssh2")
    upids = (line.split()[-1] for _, line in simulation.lines["alpha"] if "starting task" in line)
    (tmp_path / "alpha/var/log/pve/tasks").mkdir(parents=True)
    (tmp_path / "alpha/var/log/pve/tasks/index").write_text("".join(f"{u} {u.split(':')[4]} OK\n" for u in upids))
    (tmp_path / "alpha/etc/pve").mkdir(parents=True)
    nodes = (
        f"node {{\nname: {name}\nnodeid: {n}\nring0_addr: 192.0.2.{n}\n}}\n"
        for n, name in enumerate(simulation.lines, 1)
    )
    (tmp_path / "alpha/etc/pve/corosync.conf").write_text(
        f"nodelist {{\n{''.join(nodes)}}}\ntotem {{\ncluster_name: c\n}}\n"
    )
    assert activity_between(analyzed(simulation, tmp_path, pack), 0, 5 * DAY) == (len(seconds), 0)
