"""A row is in the list because of its object. What is only near in time stays in the other activity."""

import pytest
from support.bundles.repair_logs import START, TOO_MANY_CORES, RepairLog, failed_start
from support.checks.case_facts import listed_row, listed_rows, marked_rows, sequence_of, time_of_day
from support.shared_cases import recording_case


def seconds_of(rows):
    return [row.at.seconds_since(START) for row in rows]


def activity_of(case, word):
    return [row for row in sequence_of(case).activity if word in row.text]


def test_the_change_that_broke_a_start_and_its_reversal_are_marked_rows():
    case = failed_start().analyze()
    rows = [(row.at.seconds_since(START), row.actor, row.guests, row.mark) for row in listed_rows(case)]
    assert rows == [
        (100, "bo@pve", ("vm:100",), "trigger"),
        (180, "bo@pve", ("vm:100",), ""),
        (200, "bo@pve", ("vm:100",), ""),
        (900, "ada@pve", ("vm:100",), "fix"),
        (960, "ada@pve", ("vm:100",), ""),
    ]
    assert "8" in marked_rows(case, "trigger")[0].text


def test_each_row_cites_its_own_line_first():
    rows = listed_rows(failed_start().analyze())
    assert all(abs(row.evidence[0].at.seconds_since(row.at)) <= 1 for row in rows)
    assert len({row.evidence[0] for row in rows}) == len(rows)


@pytest.mark.parametrize(("vmid", "is_listed"), [(100, True), (101, False)])
def test_a_change_needs_no_proof_of_harm_but_must_be_to_what_failed(vmid, is_listed):
    log = failed_start()
    log.update(150, vmid, "-net0 virtio,bridge=vmbr7", "cy@pve")
    case = log.analyze()
    assert [(row.mark, "vmbr7" in row.text) for row in listed_rows(case, "cy@pve")] == [("", True)] * is_listed
    assert len(activity_of(case, "cy@pve")) == (not is_listed)


def test_a_change_with_which_the_guest_has_since_started_is_not_listed():
    log = failed_start()
    log.update(10, 100, "-net0 virtio,bridge=vmbr7", "cy@pve")
    case = log.analyze()
    assert not listed_rows(case, "cy@pve")
    assert seconds_of(activity_of(case, "cy@pve")) == [10]


@pytest.mark.parametrize(("option", "is_reversal"), [("-balloon 0", True), ("-memory 2048", False)])
def test_only_the_reversal_of_a_listed_change_follows_the_recovery(option, is_reversal):
    log = failed_start()
    log.update(150, 100, "-balloon 512", "cy@pve")
    log.update(1300, 100, option, "cy@pve")
    case = log.analyze()
    assert seconds_of(listed_rows(case, "cy@pve")) == ([150, 1300] if is_reversal else [150])
    assert seconds_of(activity_of(case, "cy@pve")) == ([] if is_reversal else [1300])


@pytest.mark.parametrize(("storage", "is_listed"), [("ssd", True), ("spare", False)])
def test_a_change_to_a_storage_and_its_reversal_are_listed_if_the_guest_needs_it(storage, is_listed):
    log = RepairLog()
    log.task(20, "qmstart", 100)
    log.sudo(100, f"pvesm set {storage} --shared 1")
    log.task(180, "qmshutdown", 100)
    log.task(200, "qmstart", 100, status="volume 'ssd:100/vm-100-disk-0.raw' does not exist")
    log.task(960, "qmstart", 100)
    log.sudo(1000, f"pvesm set {storage} --shared 0")
    log.guest += "scsi0: ssd:100/vm-100-disk-0.raw\n"
    rows = listed_rows(log.analyze(), storage, "--shared")
    assert [(row.actor, row.at.seconds_since(START)) for row in rows] == [("kim", 100), ("kim", 1000)] * is_listed


def test_the_list_of_a_dropped_start_at_boot_has_the_change_the_reboot_and_the_reversal():
    case = recording_case("autostart-dropped")
    change, reversal = (row for row in listed_rows(case, "Start at boot", "VM 142") if row.kind == "action")
    assert (time_of_day(change.at), change.actor, change.mark) == ("09:30:43", "priya@pve", "trigger")
    assert (time_of_day(reversal.at), reversal.actor) == ("09:33:51", "root@pam")
    assert time_of_day(listed_row(case, "rebooted banksia").at) == "09:31:10"
    at_boot = listed_row(case, "banksia booted")
    assert "VM 142" not in at_boot.text
    assert set(at_boot.guests) == {"vm:141", "vm:143", "ct:251", "ct:252"}


def test_a_boot_that_was_over_is_other_activity():
    case = recording_case("autostart-dropped")
    assert [time_of_day(row.at) for row in listed_rows(case, "banksia booted")] == ["09:31:46"]
    assert [time_of_day(row.at) for row in activity_of(case, "banksia booted")] == ["09:28:48"]


def test_work_on_other_guests_during_an_outage_is_other_activity():
    log = failed_start()
    for second, kind in ((190, "qmshutdown"), (400, "qmsnapshot"), (500, "qmstart")):
        log.task(second, kind, 101, "cy@pve")
    case = log.analyze()
    assert {guest for row in listed_rows(case) for guest in row.guests} == {"vm:100"}
    assert seconds_of(activity_of(case, "VM 101")) == [190, 400, 500]


def test_a_cron_job_and_a_command_that_only_reads_are_not_listed():
    log = failed_start()
    log.say(199, "CRON[900]: (root) CMD (/opt/site/cleanup)")
    log.sudo(300, "qm config 100")
    assert seconds_of(listed_rows(log.analyze())) == [100, 180, 200, 900, 960]


def test_a_command_and_its_task_are_one_row():
    log = failed_start()
    log.sudo(400, "qm start 100")
    log.task(401, "qmstart", 100, "root@pam", TOO_MANY_CORES, program="qm")
    case = log.analyze()
    (attempt,) = (row for row in listed_rows(case) if 400 <= row.at.seconds_since(START) <= 402)
    assert (attempt.actor, attempt.count, attempt.result) == ("kim", 1, "no_effect")
    assert "`qm start 100`" in attempt.text
    assert not [row for row in sequence_of(case).activity if row.kind == "action" and row.at.seconds_since(START) > 20]


def test_a_command_is_not_joined_with_the_later_task_of_somebody_else():
    log = failed_start()
    log.sudo(400, "qm start 100")
    log.task(401, "qmstart", 100, "root@pam", TOO_MANY_CORES, program="qm")
    log.task(600, "qmstart", 100, "cy@pve", TOO_MANY_CORES)
    attempts = [(row.actor, row.count) for row in listed_rows(log.analyze()) if row.result == "no_effect"]
    assert attempts[-2:] == [("kim", 1), ("cy@pve", 1)]


def test_retries_share_a_row_with_their_count():
    log = failed_start()
    for second in (400, 460, 520):
        log.task(second, "qmstart", 100, "cy@pve", TOO_MANY_CORES)
    retries = listed_row(log.analyze(), "cy@pve", "3 times", "02:08:40")
    assert (retries.at.seconds_since(START), retries.count) == (400, 3)


def test_a_change_between_two_attempts_keeps_them_apart():
    log = failed_start()
    log.task(400, "qmstart", 100, "cy@pve", TOO_MANY_CORES)
    log.update(430, 100, "-cores 6")
    log.task(460, "qmstart", 100, "cy@pve", TOO_MANY_CORES)
    attempts = listed_rows(log.analyze(), "cy@pve")
    assert [(row.at.seconds_since(START), row.count) for row in attempts] == [(400, 1), (460, 1)]


def test_a_long_list_keeps_its_marks_and_leaves_the_rest_to_the_activity():
    log = failed_start()
    for number in range(16):
        log.task(220 + 40 * number, "qmstart", 100, f"user{number}@pve", TOO_MANY_CORES)
    case = log.analyze()
    assert len(listed_rows(case)) == 15
    assert seconds_of(marked_rows(case, "trigger", "fix")) == [100, 900]
    assert listed_rows(case)[-1].result == "ended"
    assert len(listed_rows(case, "user")) + len(activity_of(case, "user")) == 16
