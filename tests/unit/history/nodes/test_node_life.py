import itertools

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from lives import WORDS, at, boots, ended, made, seconds, spans, view_of_logs, with_boots, wtmp
from msgspec.structs import replace
from support.bundles.pve import case

from pveforensics.history.nodes import boot_marks, node_life
from pveforensics.history.nodes.boot_records import wtmp_records
from pveforensics.index.timeline_index import index_timeline
from pveforensics.model import NO_FIELDS, Event, Evidence, Snapshot
from pveforensics.timebase import Instant, parse_local

BOOT = [(1000, "kernel"), (1001, "systemd"), (1002, "journal"), (1030, "finished"), (1100, "line")]
OLD = [(0, "kernel"), (100, "line"), (850, "line")]


def one(*log, **more):
    """The last end before the boot at 1000 s."""
    found = ended(view_of_logs({"alpha": [*OLD, *log, *BOOT]}, **more))
    assert len(found) == 2
    return found[0]


@pytest.mark.parametrize(
    ("log", "by"),
    [
        ([(870, "rebooting"), (880, "reboot_target"), (881, "journal_stop")], "reboot"),
        ([(870, "powering"), (880, "sync")], "poweroff"),
        ([(870, "key"), (871, "powering")], "poweroff"),
        ([(870, "kexec")], "kexec"),
        ([(870, "target")], "unknown"),
        ([(870, "journald_term"), (871, "journal_stop")], "unknown"),
        ([(870, "policy"), (871, "poweroff_lrm"), (875, "closed"), (876, "lrm_stop")], "poweroff"),
        ([(870, "mux_term"), (870, "mux_exit"), (872, "not_stopped")], "unknown"),
        ([(870, "lrm_stop"), (872, "pmxcfs_stop"), (874, "corosync_stop")], "unknown"),
        ([(870, "smartd_term"), (870, "sshd_term"), (871, "postfix_term")], "unknown"),
    ],
)
def test_every_shutdown_marker_makes_the_end_clean(log, by):
    start, end, fields = one(*log)
    assert (fields["manner"], fields["by"]) == ("clean", by)
    assert (start, end) == (log[-1][0], 1000)


@pytest.mark.parametrize("mark", ["unclean_journal", "recovery"])
def test_evidence_from_the_next_boot_marks_the_shutdown_as_unclean(mark):
    _, _, fields = ended(view_of_logs({"alpha": [*OLD, *BOOT[:3], (1003, mark), *BOOT[3:]]}))[0]
    assert fields["manner"] == "unclean"
    assert WORDS[mark][0] in fields["unclean_markers"]


def test_no_shutdown_in_a_log_that_would_show_one_is_unclean():
    start, end, fields = one((900, "line"))
    assert (start, end, fields["manner"], fields["gap_s"]) == (900, 1000, "unclean", "100")


def test_daemons_restarted_by_an_upgrade_are_not_a_shutdown():
    _, _, fields = one((500, "smartd_term"), (501, "sshd_term"), (502, "postfix_term"), (900, "line"))
    assert fields["manner"] == "unclean"


def test_a_filtered_log_proves_nothing():
    _, _, fields = one((900, "line"), whole=False)
    assert fields["manner"] == "unknown"
    assert "only some services or priorities" in fields["why"]


def test_a_filtered_log_with_a_positive_marker_is_unclean():
    found = ended(view_of_logs({"alpha": [*OLD, *BOOT[:3], (1003, "recovery"), *BOOT[3:]]}, whole=False))
    assert found[0][2]["manner"] == "unclean"


def test_a_separator_in_a_filtered_journal_says_that_a_boot_began_not_how_the_last_one_ended():
    log = [(10, "line"), (100, "line"), (None, "separator"), (202, "line"), (300, "line")]
    view = view_of_logs({"alpha": log}, whole=False)
    assert boots(view) == [(None, 100, "unknown"), (202, 300, "open")]


def test_a_separator_as_the_last_line_indicates_a_boot_at_an_unknown_time():
    view = view_of_logs({"alpha": [(10, "line"), (100, "line"), (None, "separator")]})
    assert boots(view) == [(None, 100, "unclean")]
    assert ended(view)[0][:2] == (100, None)


def test_separator_and_first_line_are_in_two_files():
    view = view_of_logs(
        {"alpha/b1": [(10, "line"), (100, "line"), (None, "separator")], "alpha/b0": [(205, "line"), (300, "line")]}
    )
    assert boots(view) == [(None, 100, "unclean"), (205, 300, "open")]


def test_clean_markers_outweigh_a_journal_found_open():
    found = ended(
        view_of_logs(
            {
                "alpha": [
                    *OLD,
                    (870, "rebooting"),
                    (880, "reboot_target"),
                    *BOOT[:3],
                    (1003, "unclean_journal"),
                    *BOOT[3:],
                ]
            }
        )
    )
    assert found[0][2]["manner"] == "clean"


def test_a_user_journal_found_open_proves_nothing():
    view = view_of_logs({"alpha": [*OLD, *BOOT[:3], (1003, "unclean_user"), *BOOT[3:]]}, whole=False)
    assert ended(view)[0][2]["manner"] == "unknown"


def test_a_file_system_that_recovers_long_after_the_boot_is_a_guests():
    view = view_of_logs({"alpha": [*OLD, *BOOT, (1500, "recovery"), (1600, "line")]}, whole=False)
    assert ended(view)[0][2]["manner"] == "unknown"


def test_a_shutdown_that_was_called_off_long_before_does_not_count():
    assert one((100, "target"), (900, "line"))[2]["manner"] == "unclean"
    assert one((890, "at"), (900, "line"))[2]["manner"] == "unclean"


def test_restarted_log_daemons_are_neither_a_boot_nor_a_shutdown():
    log = [
        *OLD,
        (900, "rsyslog_stop"),
        (901, "rsyslog"),
        (902, "journal_stop"),
        (903, "journal"),
        (904, "systemd"),
        (960, "line"),
    ]
    assert boots(view_of_logs({"alpha": log})) == [(0, 960, "open")]
    assert ended(view_of_logs({"alpha": [*log, *BOOT]}))[0][2]["manner"] == "unclean"


def test_a_lone_start_of_rsyslogd_is_not_a_boot():
    assert len(boots(view_of_logs({"alpha": [(0, "line"), (500, "line"), (520, "rsyslog"), (600, "line")]}))) == 1


def test_cluster_daemons_that_come_up_unstopped_after_silence_are_an_unclean_boot():
    log = [
        (0, "rsyslog"),
        (1, "pmxcfs"),
        (2, "corosync"),
        (600, "line"),
        (700, "rsyslog"),
        (700, "pmxcfs"),
        (702, "corosync"),
        (800, "line"),
    ]
    assert boots(view_of_logs({"alpha": log})) == [(0, 600, "unclean"), (700, 800, "open")]


def test_restarted_cluster_daemons_are_not_a_boot():
    log = [
        (0, "rsyslog"),
        (1, "pmxcfs"),
        (2, "corosync"),
        (600, "corosync_stop"),
        (601, "pmxcfs_stop"),
        (625, "pmxcfs"),
        (627, "corosync"),
        (800, "line"),
    ]
    assert boots(view_of_logs({"alpha": log})) == [(0, 800, "open")]


@pytest.mark.parametrize(
    ("rsyslog_stop", "expected"),
    [([], [(0, 601, "clean"), (650, 800, "open")]), ([(649, "rsyslog_stop")], [(0, 800, "open")])],
)
def test_stopped_cluster_daemons_that_start_with_an_unstopped_rsyslogd_are_a_boot(rsyslog_stop, expected):
    before = [(0, "rsyslog"), (1, "pmxcfs"), (2, "corosync"), (600, "corosync_stop"), (601, "pmxcfs_stop")]
    after = [(650, "rsyslog"), (650, "pmxcfs"), (652, "corosync"), (800, "line")]
    assert boots(view_of_logs({"alpha": [*before, *rsyslog_stop, *after]})) == expected


def test_a_crash_of_corosync_alone_is_not_a_boot():
    log = [(0, "rsyslog"), (1, "pmxcfs"), (2, "corosync"), (600, "line"), (625, "corosync"), (800, "line")]
    assert boots(view_of_logs({"alpha": log})) == [(0, 800, "open")]


@pytest.mark.parametrize("expiry", ["expired", "died"])
def test_an_expiry_at_the_end_is_an_unclean_end(expiry):
    log = [
        (800, "armed"),
        (801, "lrm:wait_for_agent_lock>active"),
        (880, expiry),
        (881, "left"),
        (883, "not_stopped"),
        (888, "line"),
    ]
    _, _, fields = one(*log)
    assert (fields["manner"], fields["expired"], fields["armed"]) == ("unclean", "yes", "yes")


def test_the_kernels_word_that_the_watchdog_did_not_stop_ends_clean_shutdowns_too():
    _, _, fields = one(
        (870, "rebooting"), (880, "mux_term"), (880, "mux_exit"), (882, "reboot_target"), (883, "not_stopped")
    )
    assert (fields["manner"], fields["expired"]) == ("clean", "no")


def test_a_shutdown_cut_by_the_watchdog_is_unclean():
    _, _, fields = one(
        (800, "armed"),
        (810, "rebooting"),
        (811, "policy"),
        (812, "blocked"),
        (860, "about"),
        (870, "expired"),
        (871, "left"),
    )
    assert fields["manner"] == "unclean"
    assert "lrm_shutdown_blocked" in fields["unclean_markers"]
    assert "clean_reboot_requested" in fields["markers"]


@pytest.mark.parametrize(("later", "manner"), [([], "unclean"), ([(845, "lrm_stop"), (850, "reboot_target")], "clean")])
def test_a_log_that_ends_while_the_shutdown_waits_for_a_lock_that_is_lost_holds_no_whole_shutdown(later, manner):
    _, _, fields = one((800, "armed"), (810, "rebooting"), (811, "policy"), (840, "blocked"), *later)
    assert (fields["manner"], fields["expired"]) == (manner, "no")


def test_a_shutdown_that_was_quicker_than_the_watchdog_stays_clean():
    _, _, fields = one((810, "rebooting"), (870, "expired"), (872, "reboot_target"), (873, "journal_stop"))
    assert (fields["manner"], fields["expired"]) == ("clean", "yes")


@pytest.mark.parametrize(("later", "manner"), [([(877, "lost_lock")], "unclean"), ([], "clean")])
def test_corosync_stopped_under_a_running_lrm_is_not_a_shutdown(later, manner):
    assert one((800, "armed"), (870, "corosync_stop"), *later, (890, "line"))[2]["manner"] == manner


@pytest.mark.parametrize(("last", "manner"), [(905, "unclean"), (872, "clean")])
def test_the_exit_of_rsyslog_ends_a_shutdown_only_where_no_line_follows(last, manner):
    log = [
        *OLD,
        (870, "rebooting"),
        (871, "rsyslog_stop"),
        (last, "line"),
        *BOOT[:3],
        (1003, "unclean_journal"),
        (1003, "recovery"),
    ]
    assert ended(view_of_logs({"alpha": log}))[0][2]["manner"] == manner


def test_an_expiry_that_the_node_outlived_is_not_its_end():
    assert one((500, "expired"), (900, "line"))[2]["expired"] == "no"


def test_the_last_boot_is_open_unless_it_ends_with_a_shutdown():
    assert ended(view_of_logs({"alpha": OLD}))[-1][2]["manner"] == "open"
    assert ended(view_of_logs({"alpha": [*OLD, (870, "rebooting"), (875, "sync")]}))[-1][1:2] == (None,)
    assert ended(view_of_logs({"alpha": [*OLD, (870, "rebooting"), (875, "sync")]}))[-1][2]["manner"] == "clean"


def test_a_stop_of_the_clusters_daemons_does_not_close_the_last_boot():
    stack = [(870, "lrm_stop"), (871, "crm_stop"), (872, "corosync_stop"), (873, "pmxcfs_stop")]
    assert ended(view_of_logs({"alpha": [*OLD, *stack]}))[-1][2]["manner"] == "open"


def test_the_log_ends_at_the_expiry():
    fields = ended(view_of_logs({"alpha": [*OLD, (870, "expired"), (872, "not_stopped")]}))[-1][2]
    assert (fields["manner"], fields["expired"]) == ("open", "yes")


def test_files_of_one_node_agree_on_one_boot():
    syslog = [(0, "line"), (900, "line"), (1035, "kernel"), (1035, "rsyslog"), (1100, "line")]
    journal = [
        (0, "line"),
        (905, "line"),
        (None, "separator", {"boot_id": "b" * 32}),
        (1000, "kernel"),
        (1002, "journal"),
        (1100, "line"),
    ]
    view = view_of_logs(
        {"alpha/syslog": syslog, "alpha/journal.txt": journal}, snapshots=[wtmp("alpha", ("reboot", 990, "still"))]
    )
    assert boots(view) == [(None, 905, "unclean"), (990, 1100, "open")]
    assert node_life.find_boots(view)[1].boot_id == "b" * 32


def test_quick_boots_in_a_row_stay_apart():
    syslog = [(0, "kernel"), (80, "line"), (130, "kernel"), (190, "line"), (260, "kernel"), (330, "line")]
    journal = [(-60, "kernel"), (82, "line"), (90, "kernel"), (195, "line"), (205, "kernel"), (330, "line")]
    view = view_of_logs({"alpha/syslog": syslog, "alpha/journal.txt": journal})
    assert [b[2] for b in boots(view)] == ["unclean", "unclean", "open"]


def test_wtmp_shows_how_a_boot_ended_when_the_log_is_filtered():
    crash = wtmp("alpha", ("reboot", 0, "crash"), ("root", 50, "crash"), ("reboot", 1000, "still"))
    clean = wtmp("alpha", ("reboot", 0, ""), ("shutdown", 905, ""), ("reboot", 1000, "still"))
    assert one((900, "line"), whole=False, snapshots=[crash])[2]["manner"] == "unclean"
    assert one((900, "line"), whole=False, snapshots=[clean])[2]["manner"] == "clean"


def test_the_time_of_a_login_list_gives_the_year_of_its_rows():
    rows = [
        {"user": "reboot", "start": "", "written": "Fri Mar 13 12:55", "end_word": "still", "text": ""},
        {"user": "reboot", "start": "", "written": "Fri Mar 13 12:34", "end_word": "crash", "text": ""},
    ]
    evidence = (Evidence("alpha/last", 1, "alpha", "last -x"),)
    saved = Instant(parse_local("2026-12-01 10:00:00"))
    dump = Snapshot("last", "alpha", None, rows=tuple(rows), evidence=evidence, saved=saved)
    records = wtmp_records(view_of_logs({}, snapshots=[dump]), "alpha")
    assert [(each.at.iso()[:16], each.what) for each in records][:2] == [
        ("2026-03-13T12:34", "reboot"),
        ("2026-03-13T12:34", "crash"),
    ]
    assert not wtmp_records(view_of_logs({}, snapshots=[replace(dump, saved=None)]), "alpha")


def test_a_wtmp_row_inside_a_log_that_shows_no_boot_is_ignored():
    view = view_of_logs(
        {"alpha": [(0, "line"), (1000, "line"), (2000, "line")]}, snapshots=[wtmp("alpha", ("reboot", 900, ""))]
    )
    assert len(boots(view)) == 1


def test_login_records_reveal_a_boot_minutes_after_the_last_logged_one():
    log = [(0, "line"), (1000, "kernel"), (1002, "systemd"), (1003, "journal"), (1100, "line")]
    records = wtmp("alpha", ("reboot", 1005, ""), ("reboot", 1250, "still"))
    assert [start for start, _, _ in boots(view_of_logs({"alpha": log}, snapshots=[records]))] == [None, 1000, 1250]


def boot_list(*spans, newest_first=False):
    """The output of `journalctl --list-boots` with the first and the last entry of each boot."""
    rows = [
        {"index": str(index), "boot_id": f"{-index:032x}", "first": at(first).iso(), "last": at(last).iso()}
        for index, (first, last) in enumerate(spans, 1 - len(spans))
    ]
    ordered = tuple(reversed(rows) if newest_first else rows)
    return Snapshot("boot_list", "alpha", None, NO_FIELDS, ordered, (Evidence("alpha/boots", 2, "alpha", "IDX"),))


@pytest.mark.parametrize("newest_first", [False, True])
def test_a_boot_list_adds_what_no_log_shows(newest_first):
    listed = boot_list((-9000, -5100), (-5000, -3000), (0, 850), newest_first=newest_first)
    view = view_of_logs({"alpha": [*OLD]}, snapshots=[listed])
    assert boots(view) == [(None, -5100, "unknown"), (-5000, -3000, "unknown"), (0, 850, "open")]


def test_a_listed_boot_is_not_taken_for_the_logged_one_that_follows_within_minutes():
    log = [(920, "line"), (970, "rebooting"), *BOOT]
    view = view_of_logs({"alpha": log}, snapshots=[boot_list((-500, 750), (760, 970), (1000, 1100))])
    assert boots(view) == [(None, 750, "unknown"), (760, 970, "clean"), (1000, 1100, "open")]


@pytest.mark.parametrize("first_line", ["line", "journal"])
def test_the_oldest_row_of_a_boot_list_is_not_a_boot(first_line):
    log = [(5000, first_line), (5400, "line")]
    assert boots(view_of_logs({"alpha": log}, snapshots=[boot_list((5000, 5400))])) == [(None, 5400, "open")]
    records = [boot_list((5000, 5400)), wtmp("alpha", ("reboot", 0, "still"))]
    assert boots(view_of_logs({"alpha": log}, snapshots=records)) == [(0, 5400, "open")]


def test_a_journal_that_begins_after_an_older_log_ends_shows_no_boot():
    view = view_of_logs({"alpha/syslog.1": OLD}, snapshots=[boot_list((5000, 5400))])
    assert boots(view) == [(0, 5400, "open")]


def test_a_journal_that_begins_after_a_logged_shutdown_shows_a_boot():
    view = view_of_logs({"alpha/syslog.1": [*OLD, (870, "rebooting")]}, snapshots=[boot_list((1000, 5400))])
    assert boots(view) == [(0, 870, "clean"), (1000, 5400, "open")]


def test_login_records_date_a_later_boot_whose_first_entries_are_gone():
    logins = wtmp("alpha", ("reboot", 0, ""), ("shutdown", 905, ""), ("reboot", 1000, "still"))
    view = view_of_logs(
        {"alpha": [(5000, "line"), (5400, "line")]}, snapshots=[boot_list((50, 60), (5000, 5400)), logins]
    )
    assert boots(view) == [(0, 905, "clean"), (1000, 5400, "open")]


def test_lost_bytes_between_two_boots_are_an_unclean_mark():
    view = view_of_logs({"alpha": [*OLD, *BOOT]}, whole=False)
    nul = made("alpha", 3, 1000, "line", {"length": "692", "before": at(850).iso(), "after": at(1000).iso()})
    events = tuple(sorted([*view.timeline.events, _as(nul, "syslog_nul_bytes")], key=lambda e: (e.at.us, e.seq)))
    timeline = type(view.timeline)(events, view.timeline.coverage, clocks=view.timeline.clocks)
    found = ended(type(view)(**_parts(timeline, view)))
    assert found[0][2]["manner"] == "unclean"
    assert "syslog_nul_bytes" in found[0][2]["unclean_markers"]


def _as(event, kind):
    return type(event)(kind, event.node, event.at, event.fields, event.evidence, seq=event.seq)


def _parts(timeline, view):
    made_view = index_timeline(timeline, view.naming)
    return {name: getattr(made_view, name) for name in made_view.__struct_fields__}


def test_ha_daemons_restarting_after_a_lost_lock_indicate_a_reset():
    log = [
        (20, "lrm:startup>wait_for_agent_lock"),
        (20, "crm:startup>wait_for_quorum"),
        (25, "lrm:wait_for_agent_lock>active"),
        (120, "crm:slave>wait_for_quorum"),
        (123, "lrm:active>lost_agent_lock"),
        (300, "lrm:startup>wait_for_agent_lock"),
        (301, "crm:startup>wait_for_quorum"),
        (400, "crm:wait_for_quorum>slave"),
    ]
    found = ended(view_of_logs({"alpha": log}, whole=False))
    assert found[0][:2] == (123, 300)
    assert (found[0][2]["manner"], found[0][2]["restarted_by"]) == ("unclean", "ha_daemons")


def test_ha_daemons_restarting_do_not_show_how_the_node_went_down():
    log = [
        (20, "lrm:startup>wait_for_agent_lock"),
        (20, "crm:startup>wait_for_quorum"),
        (120, "crm:wait_for_quorum>slave"),
        (300, "lrm:startup>wait_for_agent_lock"),
        (301, "crm:startup>wait_for_quorum"),
    ]
    assert ended(view_of_logs({"alpha": log}, whole=False))[0][2]["manner"] == "unknown"


def test_restarted_ha_daemons_are_not_a_boot():
    log = [
        (20, "lrm:startup>wait_for_agent_lock"),
        (20, "crm:startup>wait_for_quorum"),
        (100, "lrm_restart"),
        (101, "lrm_stop"),
        (102, "crm_stop"),
        (200, "crm:startup>wait_for_quorum"),
        (201, "lrm:startup>wait_for_agent_lock"),
    ]
    assert len(boots(view_of_logs({"alpha": log}, whole=False))) == 1


def test_a_node_shutdown_logged_by_the_lrm_is_clean():
    log = [
        (20, "lrm:startup>wait_for_agent_lock"),
        (20, "crm:startup>wait_for_quorum"),
        (120, "policy"),
        (120, "poweroff_lrm"),
        (300, "lrm:startup>wait_for_agent_lock"),
        (301, "crm:startup>wait_for_quorum"),
    ]
    assert ended(view_of_logs({"alpha": log}, whole=False))[0][2]["manner"] == "clean"


def test_log_gaps_are_reported_but_downtime_is_not_a_gap():
    log = [(0, "line"), (600, "line"), (9000, "line"), (9100, "line")]
    view = view_of_logs({"alpha": log}, holes=[(600, 9000)])
    found = spans(node_life.track(view), "node:alpha", "no_log")
    assert [(start, end) for start, end, _ in found] == [(600, 9000)]
    off = view_of_logs({"alpha": [(0, "line"), (600, "line"), (9000, "kernel"), (9100, "line")]}, holes=[(600, 9000)])
    assert not spans(node_life.track(off), "node:alpha", "no_log")


def test_a_node_without_a_log_is_reported():
    assert spans(node_life.track(view_of_logs({"alpha": OLD})), "node:beta", "no_log") == [
        (None, None, {"logs": "none"})
    ]


def test_running_spans_cover_the_time_between_boot_ends():
    view = view_of_logs({"alpha": [*OLD, *BOOT]})
    assert [(s, e) for s, e, _ in spans(node_life.track(view), "node:alpha", "running")] == [(0, 850), (1000, None)]
    assert spans(node_life.track(view), "node:alpha", "running")[1][2]["kernel"] == "6.8.12-4-pve"


@settings(max_examples=150)
@given(
    st.lists(st.tuples(st.one_of(st.none(), st.integers(0, 3000)), st.sampled_from(sorted(WORDS))), max_size=25),
    st.booleans(),
)
def test_any_log_gives_boots_in_order(log, whole):
    view = with_boots(view_of_logs({"alpha": log}, whole=whole))
    for boot in view.boots:
        assert boot.start is None or boot.end is None or boot.start.us <= boot.end.us
    for one_boot, other in itertools.pairwise(view.boots):
        assert one_boot.end is None or other.start is None or seconds(one_boot.end) <= seconds(other.start)
    for span in node_life.track(view):
        assert span.start is None or span.end is None or span.start.us <= span.end.us


def stopping(*log):
    found = node_life.track(view_of_logs({"alpha": [*OLD, *log, *BOOT]}))
    return [(seconds(i.start), seconds(i.end), i.fields["by"]) for i in found if i.state == "stopping"]


def test_a_shutdown_begins_with_its_order_not_with_the_last_line():
    assert stopping((600, "rebooting"), (601, "policy"), (880, "reboot_target"), (881, "journal_stop")) == [
        (600, 881, "reboot")
    ]
    assert stopping((880, "reboot_target"), (881, "journal_stop")) == []


def test_the_order_of_the_boot_before_begins_no_later_shutdown():
    log = [(0, "kernel"), (50, "rebooting"), (60, "reboot_target"), (100, "kernel"), (101, "systemd"), (300, "line")]
    found = node_life.track(
        view_of_logs({"alpha": [*log, (310, "reboot_target"), (400, "kernel"), (401, "systemd"), (500, "line")]})
    )
    assert [(seconds(i.start), seconds(i.end)) for i in found if i.state == "stopping"] == [(50, 60)]


def with_panic(text, *log, **more):
    """A view whose alpha also has the kernel's last words, without a time."""
    view = view_of_logs({"alpha": [*log, *OLD, *BOOT]}, **more)
    line = Evidence("alpha/console.txt", 3, "alpha", text)
    panic = Event("kernel_panic", "alpha", None, {"reason": "Fatal exception"}, (line,), program="kernel")
    return ended(index_timeline(replace(view.timeline, events=(*view.timeline.events, panic)), view.naming))[0][2][
        "unclean_markers"
    ].split()


@pytest.mark.parametrize("uptime", ["", "[   851.417763] "])
def test_a_panic_on_a_console_without_times_ended_the_boot_that_ended_badly(uptime):
    assert "crash_record" in with_panic(f"{uptime}Kernel panic - not syncing: Fatal exception")


def test_a_panic_after_a_day_did_not_end_a_boot_of_minutes():
    assert "crash_record" not in with_panic("[ 99850.417763] Kernel panic - not syncing: Fatal exception")


def test_a_panic_ends_no_boot_that_was_shut_down():
    assert with_panic("Kernel panic - not syncing: x", (870, "rebooting"), (880, "reboot_target")) == []


def test_a_panic_does_not_turn_a_possible_shutdown_into_a_crash():
    assert with_panic("Kernel panic - not syncing: Fatal exception", whole=False) == []


def test_every_crash_is_reported_for_a_node_that_crashes_every_few_minutes():
    ends = (("12:55", "still running"), ("12:34", "crash"), ("12:21", "crash"), ("12:18", "crash"))
    rows = "\n".join(f"reboot   system boot  6.8.12-4-pve     Fri May 15 {at}:00 2026 - {how}" for at, how in ends)
    assert [each.rule for each in case({"alpha/last.txt": rows}).findings].count("boot-without-shutdown") == 3


@pytest.mark.parametrize(
    ("stopped", "rule"),
    [
        ("02:10:01 alpha systemd[1]: Stopped target local-fs.target - Local File Systems.", "boot-without-shutdown"),
        (
            "02:10:01 alpha systemd[1]: Stopped systemd-fsck@dev-sdb1.service - File System Check on /dev/sdb1.",
            "boot-without-shutdown",
        ),
        ("02:05:01 alpha pvestatd[1501]: server stopped", "boot-without-shutdown"),
        ("02:12:31 alpha rpcbind[700]: rpcbind terminating on signal.", "boot-end-unknown"),
    ],
)
def test_units_stopped_by_a_missing_disk_or_an_upgrade_are_not_a_shutdown(stopped, rule):
    """Three daemons of the system that do not say that they are back might be either."""
    others = (
        ("blkmapd[500]: exit on signal(15)", "auditd[600]: The audit daemon is exiting.")
        if "rpcbind" in stopped
        else ()
    )
    log = (
        "Mar 14 01:50:00 alpha CRON[2201]: (root) CMD (true)",
        f"Mar 14 {stopped}",
        *(f"Mar 14 02:12:31 alpha {other}" for other in others),
        "Mar 14 02:13:01 alpha CRON[2202]: (root) CMD (true)",
        "Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP",
        "Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.",
    )
    found = {each.rule for each in case({"alpha/var/log/syslog": "\n".join(log) + "\n"}).findings}
    assert found & {"orderly-shutdown", "boot-without-shutdown", "boot-end-unknown"} == {rule}


@pytest.mark.parametrize(("boot_id", "is_same"), [("a1", True), ("b2", False), ("", False)])
def test_a_separator_just_after_the_first_entry_of_its_boot_begins_no_second_boot(boot_id, is_same):
    line = Evidence("system.journal", 1, "alpha", "")
    first_entry = boot_marks._BootMark(line.path, Instant(1_000_000), "journal_started", "a1", line)
    separator = boot_marks._BootMark(line.path, Instant(1_000_150), "boot_separator", boot_id, line)
    assert boot_marks._is_same_boot([first_entry], separator) == is_same
