"""A row begins and ends where the logs say, and no guest or node that was out lacks one."""

import json

import pytest
from support.bundles.pve import case_on_disk
from support.bundles.storage_logs import BOOT, CFG, FILES, NFS, NODE, THIN, analyzed, epoch, periods, polls, stamp, task
from support.checks.case_facts import leading_rows, time_of_day
from support.checks.laws_of_rows import LAWS_OF_ROWS
from support.shared_cases import recording_case

from pveforensics.case.document import make_document
from pveforensics.report.brief.content import Brief
from pveforensics.report.story.compose import StoryReport

CONTAINER = f"{NODE}/lxc/200.conf"
AT_BOOT = {CONTAINER: "hostname: a\nonboot: 1\nrootfs: thin:vm-200-disk-0,size=8G\n"}
LOCKED = "CT is locked (snapshot-delete)"
REBOOT = [
    (1010, "systemd-logind[390]: System is rebooting."),
    (1040, "systemd[1]: Reached target reboot.target - System Reboot."),
    (1041, "systemd-journald[300]: Journal stopped"),
    (1100, BOOT),
]


def lawful(*lines, files=()):
    case = analyzed(*lines, files=files)
    assert [fault for law in LAWS_OF_ROWS for fault in law(case)] == []
    return case


def failing(lines, error):
    return [(second, text.replace(": OK", f": {error}")) for second, text in lines]


def by_node(lines):
    return [(second, text.replace("pvedaemon", "pve-guests")) for second, text in lines]


def stop_with_node(vmid):
    request = by_node(task(1015, "vzshutdown", vmid))[0]
    return request, (1020, f"systemd[1]: pve-container@{vmid}.service: Deactivated successfully.")


def backup(second, vmid, error=""):
    result = (
        f"ERROR: Backup of VM {vmid} failed - {error}" if error else f"INFO: Finished Backup of VM {vmid} (00:00:01)"
    )
    return [
        *failing(task(second, "vzdump", vmid), "job errors" if error else "OK"),
        (second, f"pvedaemon[{second + 4096}]: INFO: starting new backup job: vzdump {vmid} --storage nas"),
        (second + 1, f"pvedaemon[{second + 4096}]: INFO: Starting Backup of VM {vmid} (lxc)"),
        (second + 2, f"pvedaemon[{second + 4096}]: {result}"),
    ]


def brief_of(case):
    report = StoryReport(make_document(case))
    return Brief(report)


def edges_in(recording, subject):
    rows = (row for row in leading_rows(recording_case(recording)) if row.subject == subject)
    return [(row.effect, time_of_day(row.start), time_of_day(row.end)) for row in rows]


@pytest.mark.parametrize(
    ("before", "after", "expected"),
    [
        (task(0, "vzstart", 200), task(1500, "vzstart", 200), [1503]),
        (task(0, "vzstart", 200), (), [None]),
        ((), (), []),
    ],
    ids=["started later", "never started", "never ran"],
)
def test_a_guest_whose_stop_is_not_logged_is_down_after_its_failed_start_at_boot(before, after, expected):
    start = by_node(failing(task(1130, "vzstart", 200), LOCKED))
    case = lawful(*before, *REBOOT, *start, *after, files=AT_BOOT)
    ends = [end for _, end in periods(case, "ct:200")]
    assert bool(case.guest_outages) is bool(expected)
    assert not expected or ends[-1:] == expected


@pytest.mark.parametrize(("vmid", "end"), [(200, 1302), (201, 1002)])
def test_a_storage_has_space_once_it_has_taken_the_backup_that_it_refused(vmid, end):
    refused = backup(1000, 200, "vma_queue_write: write error - No space left on device")
    case = lawful(*refused, *backup(1300, vmid), files={CFG: THIN + NFS})
    assert [until for _, until in periods(case, "storage:nas@alpha")] == [end]


@pytest.mark.parametrize(("is_met", "expected"), [(True, [(1003, None)]), (False, [])])
def test_a_stale_lock_has_an_open_row_once_it_has_refused_a_task(is_met, expected):
    cause = failing(task(1000, "vzdelsnapshot", 200), "zfs error: dataset is busy")
    refusal = [*failing(task(2000, "vzshutdown", 200), LOCKED), (2002, f"pvedaemon[6096]: {LOCKED}")] if is_met else []
    files = {CONTAINER: f"{AT_BOOT[CONTAINER]}lock: snapshot-delete\n"}
    assert periods(lawful(*task(0, "vzstart", 200), *cause, *refusal, files=files), "lock:ct:200") == expected


@pytest.mark.parametrize(("later", "is_stopped"), [((), True), (task(1200, "vzstart", 201), False)])
def test_a_guest_that_a_reboot_left_off_is_shown_as_still_stopped(later, is_stopped):
    start_of_all = by_node(task(1130, "startall", ""))
    case = lawful(*task(0, "vzstart", 201), *REBOOT, *stop_with_node(201), *start_of_all, *later)
    *_, row = (row for row in case.outages if row.subject == "ct:201")
    assert (row.condition == "still_stopped") is is_stopped


def test_a_guest_without_start_at_boot_is_no_victim_of_the_failed_start_of_another():
    starts = (*task(0, "vzstart", 200), *task(10, "vzstart", 201))
    at_boot = by_node([*task(1129, "startall", ""), *failing(task(1130, "vzstart", 200), LOCKED)])
    case = lawful(*starts, *REBOOT, *stop_with_node(200), *stop_with_node(201), *at_boot, files=AT_BOOT)
    assert {down.guest for down in case.guest_outages if down.unplanned_from} == {"ct:200"}


def test_a_guest_without_start_at_boot_is_down_while_its_node_can_start_none():
    rows = leading_rows(recording_case("emergency-mode-during"))
    assert sum(row.ongoing for row in rows if row.kind == "guest") == 5


@pytest.mark.parametrize(("errors_at", "is_shown"), [((900, 1200), True), ((1300, 1600), False)])
def test_a_reboot_has_rows_in_the_brief_of_a_job_only_as_one_of_its_steps(errors_at, is_shown):
    error = "pvescheduler[95]: 200-0: got unexpected replication job error - command 'ssh beta' failed: exit code 255"
    restart = (*task(0, "vzstart", 200), *REBOOT, *stop_with_node(200), *by_node(task(1130, "vzstart", 200)))
    case = lawful(*restart, *((second, error) for second in errors_at), files=AT_BOOT)
    assert {row.subject for row in case.outages if row.step_of} == ({"ct:200", "node:alpha"} if is_shown else set())


@pytest.mark.parametrize(("outages", "stops"), [((), 2), (("200",), 1), (("201",), 2)])
def test_a_ticket_about_a_reboot_leaves_out_the_chores_of_other_guests(tmp_path, outages, stops):
    starts = (*task(0, "vzstart", 200), *task(10, "vzstart", 201))
    returns = by_node([*task(1130, "vzstart", 200), *task(1140, "vzstart", 201)])
    chore = (*task(1500, "vzshutdown", 201), *task(1505, "vzstart", 201))
    lines = sorted((*starts, *REBOOT, *stop_with_node(200), *stop_with_node(201), *returns, *chore))
    files = {**FILES, "alpha/syslog": "".join(f"{stamp(second).isoformat()} alpha {text}\n" for second, text in lines)}
    case = case_on_disk(tmp_path, files, outages=outages, at=stamp(1020).isoformat() if outages else None)
    assert sum(row.subject == "ct:201" for row in leading_rows(case)) == stops


def log_of_beta(*lines):
    routine = ((second, "CRON[70]: routine message") for second in range(0, 6001, 200))
    text = "".join(f"{stamp(second).isoformat()} beta {line}\n" for second, line in sorted((*routine, *lines)))
    return {"beta/var/log/syslog": text}


def corosync(second, *messages):
    return [(second, f"corosync[60]:   {message}") for message in messages]


@pytest.mark.parametrize("has_peer_lost_quorum", [True, False])
def test_a_stop_of_corosync_is_planned_unless_the_peer_loses_quorum_with_it(has_peer_lost_quorum):
    quorate = "[QUORUM] This node is within the primary component and will provide service."
    both = (quorate, "[QUORUM] Members[2]: 1 2")
    request = "[CFG   ] Node 1 was shut down by sysadmin"
    lost = "[QUORUM] This node is within the non-primary component and will NOT provide any services."
    shared = [*corosync(0, *both), *corosync(1000, request), *corosync(1303, *both)]
    left = corosync(1000, "[TOTEM ] A new membership (2.40) was formed. Members left: 1")
    alone = corosync(1001, lost if has_peer_lost_quorum else quorate, "[QUORUM] Members[1]: 2")
    stop = corosync(1001, "[MAIN  ] Corosync Cluster Engine exiting normally")
    start = corosync(1300, "[MAIN  ] Corosync Cluster Engine 3.1.9 starting up")
    members = (f"node {{\nname: {name}\nnodeid: {number}\n}}\n" for number, name in enumerate(("alpha", "beta"), 1))
    settings = {"alpha/etc/pve/corosync.conf": f"nodelist {{\n{''.join(members)}}}\ntotem {{\ncluster_name: a\n}}\n"}
    case = lawful(*shared, *stop, *start, files=settings | log_of_beta(*shared, *left, *alone))
    assert [row.planned for row in case.outages if row.subject == "quorum:alpha"] == [not has_peer_lost_quorum]
    assert ("beta lost quorum" in case.summary.headline) is has_peer_lost_quorum


@pytest.mark.parametrize(("synced", "expected"), [(1200, [(1000, 1200), (1500, None)]), (900, [(1000, None)])])
def test_the_failures_of_a_job_on_two_nodes_are_one_row_without_a_run_between_them(synced, expected):
    error = "pvescheduler[95]: 200-0: got unexpected replication job error - command 'ssh' failed: exit code 255"
    state = {
        "last_sync": epoch(synced),
        "last_try": epoch(1500),
        "fail_count": 1,
        "error": "failed",
        "last_node": "alpha",
    }
    files = {
        "alpha/etc/pve/replication.cfg": "local: 200-0\n\ttarget beta\n\tsource alpha\n",
        "alpha/var/lib/pve-manager/pve-replication-state.json": json.dumps({"200": {"local/beta": state}}),
    }
    assert periods(lawful((1500, error), files=files | log_of_beta((1000, error))), "replication:200-0") == expected


@pytest.mark.parametrize("aborted", [2000, None])
def test_the_hang_of_a_backup_is_open_only_while_its_task_runs(aborted):
    request, result, job, guest, error = backup(990, 200, "interrupted by signal")
    abort = [(aborted, text) for _, text in (error, result) if aborted]
    offline = polls("storage 'nas' is not online", 1000, 6000)
    case = lawful(request, job, guest, *offline, *abort, files={CFG: THIN + NFS})
    assert periods(case, "backup:ct:200")[0] == (991, aborted)


def test_shares_that_only_lacked_pmxcfs_are_back_with_its_first_poll():
    rows = leading_rows(recording_case("pmxcfs-hosts-entry"))
    assert [time_of_day(row.end) < "06:42:30" for row in rows if row.kind == "storage"] == [True, True]


def test_a_run_on_another_node_ends_the_row_of_a_job():
    expected = [("failing", "04:56:01", "05:00:00"), ("failing", "05:02:03", None)]
    assert edges_in("seven-outages", "replication:102-0") == expected


def test_a_backup_hangs_only_until_it_is_aborted():
    expected = [("hung", "01:30:01", "03:53:17"), ("failing", "03:53:17", "04:16:12")]
    assert edges_in("nfs-hang-in-backup", "backup:ct:201") == expected


def test_quorum_is_lost_until_the_log_of_its_node_ends():
    assert edges_in("collected-before-fence", "quorum:pve2") == [("down", "11:11:59", "11:12:47")]


@pytest.mark.parametrize(("recording", "is_labeled"), [("clock-lost-in-power-cut", True), ("node-freezes", False)])
def test_a_line_from_a_wrong_clock_is_labeled(recording, is_labeled):
    assert {bool(line.label) for line in brief_of(recording_case(recording)).lines} == {is_labeled}


def test_only_the_guest_that_a_boot_skipped_has_that_condition():
    rows = [row for row in recording_case("start-at-boot-disabled").outages if row.kind == "guest"]
    assert len(rows) > 1
    assert [row.subject for row in rows if row.condition == "skipped_at_boot"] == ["vm:801"]


def test_a_halted_boot_is_only_the_latest_start_of_the_outage_of_the_web_interface():
    rows = {row.subject: row for row in recording_case("emergency-mode-during").outages if row.ongoing}
    assert (rows["web:kauri"].start_us, rows["web:kauri"].start_bound) == (rows["node:kauri"].start_us, "latest")


def test_a_requested_loss_of_quorum_lasts_until_quorum_returns():
    case = recording_case("corosync-stopped-without-ha")
    (row,) = (row for row in case.outages if row.kind == "quorum")
    (wait,) = (state for state in case.history.intervals if state.state == "inquorate" and state.node == "vh1")
    assert (row.planned, row.end) == (True, wait.end)


def test_a_guest_that_is_soon_stopped_again_does_not_appear_as_back():
    rows = [row for row in recording_case("scripted-guests").outages if row.subject == "vm:101"]
    assert rows[-1].condition == "still_stopped"
    assert {row.incident for row in rows} == {rows[0].incident}


def test_a_failure_that_only_the_collection_shows_has_no_duration():
    (row,) = (row for row in recording_case("zfs-pool-fills").outages if row.subject == "ct:1003")
    assert (row.ongoing, row.duration_s) == (True, None)
