"""Routine lines are kept only near another event, for a relevant guest or boot, or in bursts."""

import datetime
import zoneinfo
from unittest import mock

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from pveforensics.clocks.dating.file_clock import file_clock
from pveforensics.clocks.dating.file_stamps import NewestDates
from pveforensics.clocks.dating.years import infer_years
from pveforensics.clocks.dating.zones import NodeZone
from pveforensics.resources import rules_folder
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.signatures import Signature, SignatureIndex
from pveforensics.sources.logs.routine import activity, guest_tasks, last_backups, near_events, select_lines
from pveforensics.sources.logs.routine.file_lines import RoutineLog
from pveforensics.sources.logs.routine.line_times import FileTimes, TimeSpan
from pveforensics.sources.logs.routine.select_lines import select_routine_lines
from pveforensics.sources.logs.scan import make_matcher, scan_log
from pveforensics.sources.logs.scan.text_scan import TextScan
from pveforensics.timebase import SECOND, Instant

TASK = r"<\S+> (?P<what>%s) task UPID:(?P<node>\w+):\w+:\w+:\w+:(?P<type>\w+):(?P<tid>\d*):"
SIGNATURES = [
    Signature("task", "task.start", "s", TASK % "starting", programs=("pvedaemon",), everyday=""),
    Signature("end", "task.end", "s", TASK % "end", programs=("pvedaemon",), everyday=""),
    Signature(
        "backup", "backup.guest_start", "s", r"Starting Backup of VM (?P<vmid>\d+) ", programs=("vzdump",), everyday=""
    ),
    Signature(
        "saved", "backup.guest_end", "s", r"Finished Backup of VM (?P<vmid>\d+) ", programs=("vzdump",), everyday=""
    ),
    Signature(
        "retransmit", "totem_retransmit", "s", "Retransmit List: ", programs=("corosync",), storm=True, everyday=""
    ),
    Signature(
        "started", "service.started", "s", r"^Started (?P<unit>\S+)\.service - ", programs=("systemd",), everyday=""
    ),
    Signature("lock", "lock.guest_locked", "s", r"VM (?P<vmid>\d+) is locked", programs=("pvedaemon",)),
    Signature("quorum", "corosync_quorum_lost", "s", "within the non-primary component", programs=("corosync",)),
    Signature("boot", "boot_started", "s", "Linux version ", programs=("kernel",)),
    Signature("link", "knet_link_down", "s", "link: host: 2 is down", programs=("corosync",)),
]
INDEX = SignatureIndex(SIGNATURES)


def line(second, tag, message):
    return f"Mar 14 {second // 3600:02}:{second // 60 % 60:02}:{second % 60:02} alpha {tag}: {message}\n"


def task(second, guest, kind="qmsnapshot", what="starting"):
    return line(
        second, "pvedaemon[9]", f"<root@pam> {what} task UPID:alpha:0000000A:0000000B:69B4B5A3:{kind}:{guest}:root@pam:"
    )


class Clock:
    """A clock that is so many seconds ahead, of a node that is known to be in 2026."""

    def __init__(self, ahead=0):
        self.ahead = ahead

    def instant(self, _line, stamp, _after=None):
        us = (stamp.day * 86_400 + stamp.second_of_day - self.ahead) * SECOND
        return Instant(us, SECOND)


TASK_LINE = "<root@pam> starting task UPID:alpha:0000000A:0000000B:69B4B5A3:qmsnapshot:100:root@pam:"


def scanned(path, *lines, index=INDEX):
    return scanned_as_is(path, *sorted(lines, key=lambda text: text[7:15]), index=index)


def scanned_as_is(path, *lines, index=INDEX):
    text = "".join(lines)
    return scan_log(path, [text.encode()], index, matcher=make_matcher(index), keeps_routine=True)


def recall_of(*scans, index=INDEX, few=0, clocks=None, **how):
    clocks = {scan.path: Clock() for scan in scans} | (clocks or {})
    # These logs span less than a day, so all their tasks would be kept as recent activity.
    with mock.patch.object(select_lines, "FEW", few), mock.patch.object(activity, "MOST_ACTIVITIES", 0):
        nodes = {scan.path: scan.path.partition("/")[0] for scan in scans}
        return select_routine_lines(scans, index, clocks, nodes, select_lines.KnownFacts(**how))


def found(*lines, path="alpha/syslog", **how):
    return [
        (record.kind, record.stamp.text[7:], record.count)
        for record in recall_of(scanned(path, *lines), **how)[0].records
    ]


def kinds(*lines, few=0):
    return [(kind, time) for kind, time, _ in found(*lines, few=few)]


def seconds(records):
    return [record.stamp.second_of_day for record in records]


def test_a_few_are_all_taken_and_of_many_none_without_a_reason():
    lines = [task(second, 100 + second) for second in range(0, 4000, 1000)]
    assert len(found(*lines, few=4)) == 4
    assert found(*lines, few=3) == []


@pytest.mark.parametrize(
    ("kind", "message", "before"),
    [
        ("knet_link_down", "  [KNET  ] link: host: 2 is down", 60),
        ("corosync_quorum_lost", "  [QUORUM] within the non-primary component", 600),
    ],
)
def test_a_task_started_near_another_event_is_kept(kind, message, before):
    near = [task(5000 - before, 100), task(5060, 101)]
    far = [task(5000 - before - 1, 102), task(5061, 103), task(5000, 104, what="end"), task(5000, 105, "vncproxy")]
    told = kinds(*near, *far, line(5000, "corosync[1]", message))
    assert [each for each, _ in told] == ["task.start", kind, "task.start"]


def test_the_tasks_in_the_time_of_a_ticket_are_kept_without_another_event():
    lines = [task(second, 100) for second in (1000, 5000, 5100, 9000)]
    day_us = 14 * 86_400 * SECOND
    reported = [TimeSpan(day_us + 4000 * SECOND, day_us + 6000 * SECOND)]
    assert [time for _, time, _ in found(*lines, reported=reported)] == ["01:23:20", "01:25:00"]


def test_a_rarely_started_service_may_have_recovered_but_an_agent_polled_every_minute_shows_nothing():
    visits = [
        line(60 * number, "systemd[1]", f"Started agent@{number}-192.0.2.7:6556.service - Agent.")
        for number in range(210)
    ]
    visits += [
        line(50 * number, "systemd[1]", f"Started {7919**number % 16**16:x}.service - Health check.")
        for number in range(210)
    ]
    returns = [line(second, "systemd[1]", "Started pvestatd.service - PVE Status Daemon.") for second in (30, 4000)]
    assert kinds(*visits, *returns) == [("service.started", "00:00:30"), ("service.started", "01:06:40")]


def test_the_start_of_a_backup_is_relevant_if_it_did_not_finish_and_not_by_proximity():
    backups = [line(second, "vzdump[7]", "INFO: Starting Backup of VM 100 (qemu)") for second in (4990, 6000)]
    finished = line(4995, "vzdump[7]", "INFO: Finished Backup of VM 100 (00:00:05)")
    found = kinds(*backups, finished, line(5000, "corosync[1]", "link: host: 2 is down"))
    assert [time for kind, time in found if kind == "backup.guest_start"] == ["01:40:00"]


@pytest.mark.parametrize("message", ["  [QUORUM] within the non-primary component", "link: host: 2 is down"])
def test_the_last_backup_before_something_happened_is_taken_and_no_others(message):
    nights = [
        f"Mar {day:2} 02:00:00 alpha vzdump[7]: INFO: Finished Backup of VM 100 (00:30:00)\n" for day in range(1, 29)
    ]
    nights.insert(20, f"Mar 20 12:00:00 alpha corosync[1]: {message}\n")
    (scan,) = recall_of(scanned_as_is("alpha/syslog", *nights))
    assert [record.stamp.day for record in scan.records if record.kind == "backup.guest_end"] == [20, 28]


def test_one_backup_a_day_and_the_last_are_kept_out_of_many():
    hours = [
        f"Mar {day:2} {hour:02}:30:00 alpha vzdump[7]: INFO: Finished Backup of VM 100 (00:10:00)\n"
        for day in (2, 3)
        for hour in range(24)
    ]
    links = [
        f"Mar {day:2} {hour:02}:40:00 alpha corosync[1]: link: host: 2 is down\n"
        for day in (2, 3)
        for hour in range(24)
    ]
    logs = scanned_as_is("alpha/syslog", *hours), scanned_as_is("beta/syslog", *links)
    assert len(recall_of(*logs)[0].records) == 48
    with mock.patch.object(last_backups, "_MOST", 47):
        stamps = [record.stamp for record in recall_of(*logs)[0].records]
    assert [(stamp.day, stamp.second_of_day // 3600) for stamp in stamps] == [(2, 0), (3, 0), (3, 23)]


def test_repeated_lines_are_kept_only_near_cluster_stack_messages():
    ends = [line(second, "corosync[1]", "  [TOTEM ] Retransmit List: 4a") for second in (10, 80_000)]
    near = line(4890, "corosync[1]", "  [TOTEM ] Retransmit List: 4a")
    link = line(5000, "corosync[1]", "link: host: 2 is down")
    other = line(5000, "pvedaemon[9]", "VM 100 is locked (backup)")
    assert len(kinds(*ends, near, link)) == 4
    assert len(kinds(*ends, near, other)) == 3


def test_all_that_was_done_to_a_locked_guest_is_taken_from_every_file():
    backup = line(100, "vzdump[7]", "INFO: Starting Backup of VM 100 (qemu)")
    other = line(200, "pvescheduler[7]", "INFO: Starting Backup of VM 101 (qemu)")
    done = scanned("a/syslog", backup, other, task(300, 100), task(400, 101), task(500, "", "vzdump"))
    met = scanned("b/syslog", line(80_000, "pvedaemon[9]", "VM 100 is locked (backup)"))
    expected = [
        ("backup.guest_start", 1),
        ("task.start", 3),
        ("task.start", 5),
    ]  # undecidable for a backup of several guests
    first, second = recall_of(done, met)
    assert [(record.kind, record.line) for record in first.records] == expected
    assert [record.kind for record in second.records] == ["lock.guest_locked"]
    assert [(record.kind, record.line) for record in recall_of(done, locked={"100"})[0].records] == expected


def test_a_number_in_the_id_of_a_task_is_not_a_guest():
    digits = task(300, 101).replace("0000000B", "12345678")
    lines = [
        digits,
        task(400, 100).replace("0000000B", "12345678"),
        line(80_000, "pvedaemon[9]", "VM 101 is locked (backup)"),
    ]
    assert kinds(*lines) == [("task.start", "00:05:00"), ("lock.guest_locked", "22:13:20")]


def test_a_lock_of_no_guest_in_particular_may_be_of_any_task_of_a_day():
    signatures = [*SIGNATURES[:3], Signature("lock", "lock.guest_locked", "s", "is locked", programs=("pvedaemon",))]
    index = SignatureIndex(signatures)
    read = scanned("a/syslog", task(300, 100), line(7000, "pvedaemon[9]", "VM 100 is locked (backup)"), index=index)
    (told,) = recall_of(read, index=index)
    assert [record.kind for record in told.records] == ["task.start", "lock.guest_locked"]


STEADY = [line(second, "corosync[1]", "x") for second in range(0, 86_000, 3_000)]
BOOT = line(40_000, "kernel", "[    0.000000] Linux version 6.8.12-4-pve")


def ends(second, guest, kind="qmstart"):
    return task(second, guest, kind, "end")


def test_every_task_that_changes_the_state_or_the_node_of_a_guest_is_kept():
    kept = (
        "qmstart",
        "vzstop",
        "qmshutdown",
        "qmreboot",
        "qmsuspend",
        "qmresume",
        "qmigrate",
        "qmrestore",
        "qmdestroy",
    )
    lines = [task(100 * number, 100 + number, kind) for number, kind in enumerate((*kept, "vncproxy", "qmsnapshot"))]
    [scan] = recall_of(scanned("alpha/syslog", *lines, ends(5000, 100), *STEADY))
    assert seconds(scan.records) == [*range(0, 100 * len(kept), 100), 5000]
    assert not scan.has_thinned_tasks


@pytest.mark.parametrize(("locked", "kept"), [((), [1000, 40_000]), ({"101"}, [2000, 3000, 39_990, 40_000])])
def test_above_the_limit_the_busiest_guest_keeps_no_such_task_unless_it_is_needed(locked, kept):
    busy = [task(second, 101, "qmstop") for second in (2000, 3000, 39_990)]
    with mock.patch.object(guest_tasks, "MOST_TASK_LINES", 3):
        [scan] = recall_of(scanned("alpha/syslog", BOOT, ends(1000, 100), *busy, *STEADY), locked=locked)
    assert (seconds(scan.records), scan.has_thinned_tasks) == (kept, True)


def test_only_the_start_and_end_of_a_long_absence_count():
    before, boot = line(10_000, "corosync[1]", "x"), line(60_000, "kernel", "[    0.000000] Linux version 6.8.12-4-pve")
    alpha = scanned("alpha/syslog", before, boot, line(85_000, "corosync[1]", "x"))
    beta = scanned("beta/syslog", *(task(second, 200) for second in (9_000, 9_500, 30_000, 59_500)), *STEADY)
    _, records = (scan.records for scan in recall_of(alpha, beta))
    assert [record.stamp.second_of_day for record in records if record.kind == "task.start"] == [9_500, 59_500]


def test_the_clocks_of_two_nodes_are_aligned_if_they_differ():
    alpha = scanned("alpha/syslog", BOOT, *STEADY)
    beta = scanned("beta/syslog", task(39_900, 100), task(59_900, 100))
    assert seconds(recall_of(alpha, beta)[1].records) == [39_900]
    assert seconds(recall_of(alpha, beta, clocks={"beta/syslog": Clock(20_000)})[1].records) == [59_900]


class Berlin:
    """Local time with a summer of one hour's difference, as a file's clock reads it."""

    zone = zoneinfo.ZoneInfo("Europe/Berlin")

    def instant(self, _line, stamp, _after=None):
        naive = datetime.datetime(2025, stamp.month, stamp.day, tzinfo=self.zone) + datetime.timedelta(
            seconds=stamp.second_of_day
        )
        return Instant(int(naive.timestamp()) * SECOND, SECOND)


@given(st.lists(st.integers(0, 365 * 24 - 1), min_size=1, max_size=300, unique=True), st.integers(1, 40))
@settings(max_examples=40)
def test_bulk_times_match_the_time_of_each_line(hours, every):
    year = datetime.datetime(2025, 1, 1, tzinfo=datetime.UTC)
    stamps = [year + datetime.timedelta(hours=hour) for hour in sorted(hours)]
    lines = [
        f"{at:%b} {at.day:2d} {at:%H:%M:%S} alpha pvedaemon[9]: {TASK_LINE}\n" for at in stamps for _ in range(every)
    ]
    scan = scanned_as_is("alpha/syslog", *lines)
    shelf = RoutineLog(scan.routine, FileTimes(scan, Berlin()))
    expected = [int(at.replace(tzinfo=Berlin.zone).timestamp()) * SECOND for at in stamps for _ in range(every)]
    assert shelf.at.tolist() == expected


@pytest.mark.parametrize(
    "zone",
    [NodeZone("Europe/Berlin", "etc/timezone", zoneinfo.ZoneInfo("Europe/Berlin")), NodeZone()],
    ids=["a rule", "none"],
)
def test_a_recalled_storm_ends_when_its_last_line_was_written(zone):
    lines = [line(7200 + 10 * step, "corosync[5]", "[TOTEM ] Retransmit List: 1a") for step in range(6)]
    (scan,) = recall_of(scanned("alpha/syslog", *lines))
    (record,) = scan.records
    clock = file_clock(scan, infer_years([[scan]], NewestDates(), {}, 2026)[scan.path], zone)
    begin, end = clock.instant(record.line, record.stamp), clock.instant(record.line, record.last)
    assert end.us - begin.us == 50 * SECOND


def test_storms_are_taken_and_single_repetitions_are_not():
    def retransmit(second):
        return line(second, "corosync[1]", "  [TOTEM ] Retransmit List: 4a")

    ends = [("totem_retransmit", "00:00:00", 1), ("totem_retransmit", "19:00:00", 1)]
    assert found(*(retransmit(3600 * hour) for hour in range(20))) == ends
    across = [
        (time, count) for _, time, count in found(*(retransmit(7250 + 5 * step) for step in range(6)), retransmit(7400))
    ]
    assert across == [("02:00:50", 2), ("02:01:00", 4), ("02:03:20", 1)]
    assert found(*(retransmit(7200 + second) for second in range(5))) == [("totem_retransmit", "02:00:00", 5)]
    slow = found(
        *(retransmit(7200 + 30 * step) for step in range(20)), *(retransmit(80_000 + hour) for hour in (0, 3600))
    )
    assert sum(count for _, _, count in slow) == 20 + 1


def test_every_kind_that_recall_asks_for_is_one_of_the_pack():
    text = "".join(path.read_text() for path in (rules_folder() / "events").glob("*.yaml"))
    for kind in near_events.HEAVY | near_events.APART | select_lines.BOOTS | select_lines.ABOUT - {"boot_separator"}:
        assert f"kind: {kind}\n" in text or kind == "boot_separator"


def test_a_repeated_message_that_only_resembles_a_routine_one_hides_no_other():
    similar = [line(second, "systemd[1]", "Started two words.service - Something") for second in range(3000)]
    scan = scanned("syslog", *similar, line(1500, "systemd[1]", "Started pveproxy.service - Proxy"))

    (selected,) = select_routine_lines([scan], INDEX, {"syslog": Clock()}, {})

    assert [record.fields["unit"] for record in selected.records] == ["pveproxy"]


def test_frequent_lines_that_only_have_the_literal_are_not_stored():
    index = SignatureIndex([Signature("job", "cron.command", "s", r"^\(root\) CMD \(.*qm ", everyday="")])
    commands = {700: "qm start 100 >/dev/null"}
    lines = (
        line(second, f"CRON[{second}]", f"(root) CMD ({commands.get(second, 'do start 100 >/dev/null')})")
        for second in range(3000)
    )
    scan = scanned("alpha/syslog", *lines, index=index)
    assert scan.routine.count == 1
    assert seconds(recall_of(scan, index=index, few=1)[0].records) == [700]


@pytest.mark.parametrize(
    ("tag", "message", "kind"),
    [
        ("vzdump[7]", "INFO: Starting Backup of VM {} (qemu)", "backup.guest_start"),
        ("vzdump[7]", "INFO: Finished Backup of VM {} (00:01:02)", "backup.guest_end"),
        ("systemd[1]", "Starting job{}.service - Collect metrics...", "unit.run"),
        ("systemd[1]", "Started job{}.service - Collect metrics.", "service.started"),
        ("CRON[7]", "(root) CMD (qm start {})", "cron.command"),
    ],
)
def test_the_shipped_signatures_leave_frequent_routine_lines_unparsed(tag, message, kind):
    index = SignatureIndex([each for each in load_pack().signatures if not (each.timeline or each.is_shortened)])
    lines = [line(second, tag, message.format(100 + second)) for second in range(3000)]

    with mock.patch.object(TextScan, "read_line", autospec=True, side_effect=TextScan.read_line) as read_line:
        scan = scanned("alpha/syslog", *lines, index=index)

    assert read_line.call_count < 10
    assert [record.kind for record in recall_of(scan, index=index, few=3000)[0].records] == [kind] * 3000


def test_a_general_message_is_found_in_a_line_with_a_longer_literal_of_the_same_program():
    narrow = Signature("narrow", "timer.run", "s", r"^Starting daily job \d+$", programs=("systemd",), everyday="")
    general = Signature("any", "unit.run", "s", "^Starting ", programs=("systemd",), everyday="", general=True)
    index = SignatureIndex([narrow, general])
    lines = [line(second, "systemd[1]", f"Starting daily job {second} again") for second in range(3000)]

    (selected,) = recall_of(scanned("alpha/syslog", *lines, index=index), index=index, few=3000)

    assert [record.kind for record in selected.records] == ["unit.run"] * 3000


def test_of_many_mounts_only_the_outer_ones_and_those_around_an_error_are_kept():
    mounted = Signature("mount", "filesystem.mounted", "s", r"\): mounted filesystem", everyday="")
    index = SignatureIndex([mounted, Signature("error", "storage.fs_error", "s", r"error \(device (?P<dev>\S+)\)")])
    mounts = (line(second, "kernel", "EXT4-fs (dm-7): mounted filesystem") for second in range(0, 6000, 10))
    scan = scanned("alpha/syslog", *mounts, line(3005, "kernel", "EXT4-fs error (device dm-7)"), index=index)
    assert seconds(recall_of(scan, index=index)[0].records) == [0, 10, 2990, 3000, 3005, 3010, 3020, 3030, 5980, 5990]
