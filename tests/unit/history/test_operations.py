"""Who asked for an operation, and which stop it explains. Each case checks both the downtime and the steps."""

import pytest
from msgspec.structs import replace
from support.bundles.pve import case
from support.bundles.query_outputs import query_output
from support.bundles.repair_logs import GUEST, START, RepairLog
from support.checks.case_facts import leading_incident
from support.checks.laws_of_operations import a_downtime_and_its_step_have_the_same_requester

from pveforensics.model.actions import CRON_JOB, HA, HOOK_SCRIPT, LOCAL_COMMAND, SCHEDULER, TIMER
from pveforensics.sources.task_types import TASK_TYPES

ROOT = "root@pam"
LOCK_TIMEOUT = "can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout"
NO_POWER_OFF = "VM quit/powerdown failed - got timeout"
NO_ANSWER = (
    "VM 100 qmp command 'query-status' failed - unable to connect to VM 100 qmp socket - timeout after 588 retries"
)
CONFIGS = "alpha/etc/pve/nodes/alpha"
HOOKED = {f"{CONFIGS}/qemu-server/103.conf": f"{GUEST}hookscript: local:snippets/swap.sh\n"}
CONTAINER = {f"{CONFIGS}/lxc/200.conf": "hostname: wiki\nonboot: 1\nostype: debian\n"}


class OperationLog(RepairLog):
    """A log in which VM 100 is running. Process IDs rise with the time."""

    def __init__(self):
        super().__init__()
        self.run(20, 22, "qmstart")
        for second in range(60, 3000, 60):
            self.say(second, "CRON[90]: (root) CMD (true)")

    def run(self, first, last, kind, by="ada@pve", *, vmid=100, status="OK", caller=None):
        """Log a task of an account or of a program, and return the ID of its worker."""
        user, program = (by, "pvedaemon") if "@" in by else (ROOT, by)
        worker = 1001 + first * 10
        upid = f"UPID:alpha:{worker:08X}:{first * 100:08X}:{START.us // 10**6 + first:08X}:{kind}:{vmid}:{user}:"
        tag = f"{program}[{caller or worker - 1}]"
        self.say(first, f"{tag}: <{user}> starting task {upid}")
        if last:
            self.say(last, f"{tag}: <{user}> end task {upid} {status}")
        return worker

    def exit(self, second, vmid=100):
        self.say(second, f"systemd[1]: {vmid}.scope: Deactivated successfully.")
        self.say(second, f"qmeventd[500]: Starting cleanup for {vmid}")
        self.say(second + 1, f"qmeventd[500]: Finished cleanup for {vmid}")

    def ha_state(self, second, before, after):
        self.say(second, f"pve-ha-crm[400]: service 'vm:100': state changed from '{before}' to '{after}'")

    def case(self, files=None):
        return case(self.files() | (files or {}))

    def facts(self, files=None, guest="vm:100"):
        """Return the purpose and requester of each downtime, and the verb and requester of each later step."""
        found = self.case(files)
        assert not list(a_downtime_and_its_step_have_the_same_requester(found))
        downs = [down for down in found.guest_outages if down.guest == guest]
        steps = [step for step in found.history.actions if step.guest == guest and step.at > START.plus(100)]
        return (
            [(down.interval.fields.get("request"), down.actor) for down in downs],
            [(step.verb, step.actor) for step in steps],
        )


@pytest.fixture
def log():
    return OperationLog()


def test_each_child_in_the_table_is_a_known_type():
    assert {child for entry in TASK_TYPES.values() for child in entry.children} <= TASK_TYPES.keys()


@pytest.mark.parametrize(
    ("status", "exit_at", "requester"),
    [
        ("VM is locked (backup)", 900, None),
        (LOCK_TIMEOUT, 320, None),
        ("hookscript error for 100 on pre-stop: exit code 1", 900, None),
        (NO_POWER_OFF, 900, "ada@pve"),
        ("received interrupt", 400, "ada@pve"),
    ],
)
def test_a_failed_shutdown_explains_an_exit_only_if_it_reached_the_guest(log, status, exit_at, requester):
    log.run(300, 310, "qmshutdown", status=status)
    log.exit(exit_at)
    (down,) = log.case().guest_outages
    assert (down.actor, down.interval.is_unplanned) == (requester, requester is None)


@pytest.mark.parametrize(
    ("first", "second", "requester"), [("OK", LOCK_TIMEOUT, "ada@pve"), ("received interrupt", "OK", "bo@pve")]
)
def test_of_two_requests_the_one_that_worked_has_stopped_the_guest(log, first, second, requester):
    log.run(300, 331, "qmshutdown", status=first)
    log.run(321, 331, "qmstop", "bo@pve", status=second)
    log.exit(330)
    assert log.facts()[0] == [("stop", requester)]


@pytest.mark.parametrize("killed_at", [320, 700])
def test_a_finished_reboot_explains_no_later_stop(log, killed_at):
    log.run(30, 32, "vzstart", vmid=200)
    log.run(300, 310, "vzreboot", vmid=200)
    log.say(305, "systemd[1]: pve-container@200.service: Deactivated successfully.")
    log.say(308, "systemd[1]: Started pve-container@200.service - PVE LXC Container: 200.")
    log.say(killed_at, "systemd[1]: pve-container@200.service: Deactivated successfully.")
    log.run(900, 902, "vzstart", vmid=200)
    assert log.facts(CONTAINER, "ct:200")[0] == [("reboot", "ada@pve"), (None, None)]


def test_a_start_without_a_result_also_ends_the_effect_of_a_stop(log):
    log.run(300, 302, "qmstop")
    worker = log.run(400, None, "qmstart")
    log.say(401, f"pvedaemon[{worker}]: VM 100 started with PID 7000.")
    log.exit(600)
    assert log.facts()[0] == [("stop", "ada@pve"), (None, None)]


@pytest.mark.parametrize(
    ("announced_at", "started_at", "caller", "is_part"),
    [(311, 346, None, True), (500, 501, None, True), (None, 400, 500, True), (None, 400, None, False)],
)
def test_the_start_by_qmeventd_belongs_to_its_reboot(log, announced_at, started_at, caller, is_part):
    log.run(300, 310, "qmreboot")
    log.exit(310)
    if announced_at:
        log.say(announced_at, "qmeventd[500]: Restarting VM 100")
    log.run(started_at, started_at + 2, "qmstart", "qm", caller=caller)
    reboot = [("reboot", "ada@pve")]
    assert log.facts() == (reboot, reboot if is_part else [*reboot, ("start", ROOT)])


@pytest.mark.parametrize(
    ("between", "started_by", "requester"),
    [
        ("sleep 120", "qm", CRON_JOB),
        ("sleep 2m", "qm", CRON_JOB),
        ("sleep 120", ROOT, ROOT),
        ("rsync -a /a /b", "qm", ROOT),
        ("sleep 5 && rsync -a /a /b", "qm", ROOT),
    ],
)
def test_one_line_of_cron_stops_and_starts_a_guest(log, between, started_by, requester):
    log.login(350, 500)
    log.say(299, f"CRON[91]: (root) CMD (qm stop 100 && {between} && qm start 100)")
    log.run(300, 302, "qmstop", "qm")
    log.run(423, 425, "qmstart", started_by)
    assert log.facts() == ([("stop", CRON_JOB)], [("stop", CRON_JOB), ("start", requester)])


def test_a_later_command_of_a_script_has_the_time_of_its_task(log):
    log.sudo(299, "sh -c 'qm stop 100; sleep 120; qm start 100'")
    log.run(300, 302, "qmstop", "qm")
    log.run(423, 425, "qmstart", "qm")
    steps = [step for step in log.case().history.actions if step.actor == "kim"]
    assert [(step.at.seconds_since(START), step.has_succeeded) for step in steps] == [(299, True), (423, True)]


@pytest.mark.parametrize(("verb", "requester"), [("create", CRON_JOB), ("get", ROOT)])
def test_cron_can_use_pvesh(log, verb, requester):
    log.say(299, f"CRON[91]: (root) CMD (/usr/bin/pvesh {verb} /nodes/alpha/qemu/100/status/stop)")
    log.run(300, 302, "qmstop", "pvesh")
    assert log.facts() == ([("stop", requester)], [("stop", requester)])


@pytest.mark.parametrize(
    ("command", "typed_at", "logged_by", "requester"),
    [
        ("qm stop 100", 292, "qm", "kim"),
        ("sh -c 'qm unlock 100; qm stop 100'", 299, "qm", "kim"),
        ("qm stop 100", 299, ROOT, ROOT),
        ("qm stop 100", 200, "qm", ROOT),
        ("qm stop 101", 299, "qm", ROOT),
        ("qm agent 100 ping", 299, ROOT, ROOT),
        ("qm snapshot 100 before", 297, "qm", ROOT),
    ],
)
def test_sudo_is_the_requester_only_with_the_tool_verb_and_guest_of_a_task(
    log, command, typed_at, logged_by, requester
):
    log.sudo(typed_at, command)
    log.run(300, 302, "qmstop", logged_by)
    downs, steps = log.facts()
    assert downs == steps[-1:] == [("stop", requester)]


def test_a_task_with_a_rounded_time_still_follows_its_command(log):
    log.sudo(300.4, "qm stop 100")
    log.run(300, 302, "qmstop", "qm")
    assert log.facts() == ([("stop", "kim")], [("stop", "kim")])


@pytest.mark.parametrize("is_child", [True, False])
def test_the_children_of_a_bulk_action_inherit_its_requester(log, is_child):
    log.sudo(299, "pvenode stopall")
    worker = log.run(300, 500, "stopall", "pvenode", vmid="")
    log.run(480, None, "qmshutdown", "pvenode" if is_child else ROOT, caller=worker if is_child else None)
    log.exit(490)
    requester = "kim" if is_child else ROOT
    assert log.facts() == ([("stop", requester)], [("shut down", requester)])


@pytest.mark.parametrize(
    ("command", "state", "stopped_at", "downtime"),
    [
        ("set vm:100 --state stopped", "request_stop", 315, ("stop", "kim")),
        ("set vm:100 --state stopped", "request_stop", 600, ("stop", "kim")),
        ("relocate vm:100 beta", "relocate", 315, ("migration", "kim")),
        ("set vm:100 --max_restart 2", "request_stop", 315, ("stop", HA)),
        ("status", "relocate", 315, ("migration", HA)),
    ],
)
def test_ha_stops_a_guest_for_whoever_asked(log, command, state, stopped_at, downtime):
    log.sudo(300, f"ha-manager {command}")
    log.ha_state(308, "started", state)
    log.run(stopped_at, stopped_at + 5, "qmshutdown", "pve-ha-lrm")
    downs, steps = log.facts()
    assert downs == [downtime]
    assert steps[-1][1] == downtime[1]


def test_a_stop_by_ha_after_an_abandoned_relocation_is_no_part_of_it(log):
    log.ha_state(208, "started", "relocate")
    log.ha_state(228, "relocate", "started")
    log.run(315, 320, "qmshutdown", "pve-ha-lrm")
    downs, _ = log.facts()
    assert downs == [("stop", HA)]


def test_a_restart_by_ha_is_not_the_work_of_an_earlier_request(log):
    log.run(200, 202, "qmstop")
    log.run(300, 301, "hastart")
    log.ha_state(305, "request_start", "started")
    log.run(310, 312, "qmstart", "pve-ha-lrm")
    log.exit(330)
    log.run(340, 342, "qmstart", "pve-ha-lrm")
    assert log.facts()[1][1:] == [("start", "ada@pve"), ("start", HA)]


@pytest.mark.parametrize(("mode", "steps"), [("suspend", []), ("snapshot", [("pause", ROOT), ("resume", ROOT)])])
def test_the_pause_of_a_backup_job_is_no_step(log, mode, steps):
    worker = log.run(200, None, "vzdump", "pvescheduler", vmid="")
    log.say(200, f"pvescheduler[{worker}]: INFO: starting new backup job: vzdump --all 1 --mode {mode}")
    log.say(300, f"pvescheduler[{worker}]: INFO: Starting Backup of VM 100 (qemu)")
    log.run(302, 303, "qmpause", "qm")
    log.run(900, 901, "qmresume", "qm")
    log.say(902, f"pvescheduler[{worker}]: INFO: Finished Backup of VM 100 (00:10:02)")
    assert log.facts()[1] == steps


@pytest.mark.parametrize(
    ("by", "tag", "requester"), [("bo@pve", "pvedaemon", "bo@pve"), ("pvescheduler", "pvescheduler", SCHEDULER)]
)
def test_the_stop_for_a_backup_has_the_requester_of_that_backup(log, by, tag, requester):
    worker = log.run(300, 401, "vzdump", by)
    log.say(300, f"{tag}[{worker}]: INFO: Starting Backup of VM 100 (qemu)")
    log.run(302, 310, "qmshutdown", "qm")
    log.say(312, f"{tag}[{worker}]: VM 100 started with PID 7000.")
    log.say(400, f"{tag}[{worker}]: INFO: Finished Backup of VM 100 (00:01:40)")
    assert log.facts() == ([("backup", requester)], [("back up", requester)])


@pytest.mark.parametrize(
    ("files", "logged_by", "ended_at", "caller", "requester"),
    [
        (HOOKED, "qm", 310, None, HOOK_SCRIPT),
        ({}, "qm", 310, None, ROOT),
        (HOOKED, ROOT, 310, None, ROOT),
        (HOOKED, "qm", 330, None, ROOT),
        (HOOKED, "qm", 310, 3999, ROOT),
    ],
    ids=["a hook", "no hook script", "the web interface", "the start did not wait", "a parallel command"],
)
def test_a_tool_within_the_start_of_another_guest_is_its_hook(log, files, logged_by, ended_at, caller, requester):
    log.run(300, 315, "qmstart", vmid=103)
    log.run(302, ended_at, "qmshutdown", logged_by, caller=caller)
    assert log.facts(files) == ([("stop", requester)], [("shut down", requester)])


@pytest.mark.parametrize(
    ("has_shell", "is_hook_busy", "requester"),
    [(True, False, ROOT), (True, True, HOOK_SCRIPT), (False, False, HOOK_SCRIPT)],
)
def test_a_stop_late_in_a_slow_start_can_come_from_a_shell(log, has_shell, is_hook_busy, requester):
    log.run(300, 500, "qmstart", vmid=103)
    log.run(400, 402, "qmstop", "qm")
    if has_shell:
        log.login(200, 900)
    if is_hook_busy:
        log.run(302, 398, "qmshutdown", "qm", vmid=104)
    assert log.facts(HOOKED)[1][-1] == ("stop", requester)


@pytest.mark.parametrize(
    ("detached_at", "vmid", "requester"), [(500, 100, HOOK_SCRIPT), (504, 100, ROOT), (500, 101, ROOT)]
)
def test_the_last_hook_of_a_vm_can_leave_its_command_to_systemd(log, detached_at, vmid, requester):
    log.run(300, 302, "qmstop")
    log.exit(500, 103)
    log.say(detached_at, f"systemd[1]: Started run-p12-i13.service - [systemd-run] /sbin/qm start {vmid}.")
    log.run(506, 510, "qmstart", "qm")
    assert log.facts(HOOKED)[1][-1] == ("start", requester)


def test_the_law_notices_another_requester(log):
    log.run(300, 302, "qmstop")
    found = log.case()
    damaged = replace(found, guest_outages=(replace(found.guest_outages[0], actor="bo@pve"),))
    assert any(a_downtime_and_its_step_have_the_same_requester(damaged))


@pytest.mark.parametrize("is_started_again", [True, False])
@pytest.mark.parametrize(
    ("task", "kind", "word"),
    [("qmsuspend", "hibernation", "hibernated"), ("qmrollback", "rollback", "snapshot"), ("qmstop", "stop", "stopped")],
)
def test_the_headline_names_the_operation_that_took_a_guest_down(log, task, kind, word, is_started_again):
    log.run(300, 305, task)
    log.exit(303)
    if is_started_again:
        log.run(900, 902, "qmstart")
    found = log.case()
    assert [(down.kind_of_stop, down.actor) for down in found.guest_outages] == [(kind, "ada@pve")]
    assert word in found.summary.headline


@pytest.mark.parametrize(("was_refused", "result"), [(False, "unknown"), (True, "prepared")])
def test_removing_a_snapshot_repairs_a_guest_only_if_it_could_not_start(log, was_refused, result):
    log.run(300, 305, "qmrollback", status="command 'qemu-img snapshot -a old' failed: exit code 1")
    log.exit(303)
    if was_refused:
        log.run(340, 342, "qmstart", status="start failed: QEMU exited with code 1")
    log.run(400, 402, "qmdelsnapshot")
    log.run(420, 422, "qmstart")
    steps = leading_incident(log.case()).response
    assert [step.result for step in steps if step.at.us == START.plus(400).us] == [result]


@pytest.mark.parametrize(
    ("answers", "has_succeeded"),
    [
        ([(305, "ada@pve", 500)], False),
        ([(300, "ada@pve", 200), (305, "ada@pve", 500)], None),
        ([(305, "bo@pve", 500)], None),
    ],
)
def test_an_edit_has_failed_if_the_api_answered_it_with_an_error(log, answers, has_succeeded):
    log.update(300, 100, "-cpuunits 200")
    request = {"method": "PUT", "path": "nodes/alpha/qemu/100/config"}
    rows = [{"time": START.us // 10**6 + at, "user": user, **request, "status": code} for at, user, code in answers]
    found = log.case({"alpha/commands/web-changes.txt": query_output("alpha", "web_changes", rows)})
    assert [step.has_succeeded for step in found.history.actions if step.options] == [has_succeeded]


@pytest.mark.parametrize(("timeouts", "is_planned"), [((300, 360, 361, 375), False), ((360,), True), ((), True)])
def test_the_stop_of_a_hung_guest_belongs_to_its_outage(log, timeouts, is_planned):
    worker = log.run(300, 361, "qmresume", status=NO_ANSWER)
    for second in timeouts:
        log.say(second, f"pvedaemon[{worker}]: VM 100 qmp command failed - {NO_ANSWER}")
    log.run(385, 400, "qmstop")
    log.run(410, 412, "qmstart")
    assert [down.planned for down in log.case().guest_outages] == [is_planned]


@pytest.mark.parametrize(("has_exited", "down_at", "purpose"), [(True, 303, "reboot"), (False, 401, "stop")])
def test_a_stop_after_a_failed_start_begins_a_downtime_only_if_the_vm_still_ran(log, has_exited, down_at, purpose):
    if has_exited:
        log.run(300, 304, "qmreboot")
        log.say(303, "systemd[1]: 100.scope: Deactivated successfully.")
    log.run(307, 308, "qmstart", "qm", status="storage 'nas' is not online" if has_exited else "VM 100 already running")
    log.run(400, 401, "qmstop", "bo@pve")
    (down,) = log.case().guest_outages
    assert (down.interval.start.us, down.interval.fields["request"]) == (START.plus(down_at).us, purpose)


@pytest.mark.parametrize(("status", "is_listed"), [("storage 'nas' is not online", True), ("OK", False)])
def test_the_reboot_by_a_job_during_an_outage_is_listed_if_it_left_its_guest_down(log, status, is_listed):
    for second in range(200, 3000, 10):
        log.say(second, "pvestatd[900]: storage 'nas' is not online")
    log.say(300, "CRON[91]: (root) CMD (qm reboot 100)")
    log.run(301, 304, "qmreboot", "qm")
    log.exit(303)
    log.run(307, 308, "qmstart", "qm", status=status, caller=500)
    files = {
        f"{CONFIGS}/qemu-server/100.conf": f"{GUEST}scsi0: nas:100/vm-100-disk-0.raw\n",
        "alpha/etc/pve/storage.cfg": "nfs: nas\n\tserver 192.0.2.9\n\texport /pve\n\tcontent images\n",
    }
    steps = leading_incident(log.case(files)).response
    assert any(step.actor == CRON_JOB and "tried to reboot" in step.text for step in steps) is is_listed


def _start_beside_unit(log, *, unit="start-lab", began=399, ended=403, has_timer=True):
    """Log a stop of VM 100, its start with `qm` from 400 to 403, and the run of a unit."""
    log.run(200, 202, "qmstop")
    log.exit(201)
    if has_timer:
        log.say(300, f"systemd[1]: Started {unit}.timer.")
    log.say(began, f"systemd[1]: Starting {unit}.service - A job...")
    log.run(400, 403, "qmstart", "qm")
    log.say(ended, f"systemd[1]: Finished {unit}.service - A job.")


@pytest.mark.parametrize(
    ("unit", "is_logged_in", "requester"),
    [
        pytest.param({}, False, TIMER, id="the unit of a timer waited for the tool"),
        pytest.param({"has_timer": False}, False, "", id="no timer is known"),
        pytest.param({}, True, "root", id="an open shell leaves only the inference from its login"),
        pytest.param({"began": 310, "ended": 700}, False, "", id="a long job was running"),
        pytest.param({"began": 310, "ended": 700}, True, ROOT, id="a shell was open during a long job"),
        pytest.param({"began": 380, "ended": 390}, False, ROOT, id="the job was over"),
        pytest.param({"unit": "fstrim"}, False, ROOT, id="the unit is a standard one"),
    ],
)
def test_a_tool_belongs_to_a_timer_only_if_its_unit_began_and_ended_with_it(log, unit, is_logged_in, requester):
    _start_beside_unit(log, **unit)
    if is_logged_in:
        log.login(350, 900)
    _, steps = log.facts()
    assert steps[-1] == ("start", requester)


def test_a_request_to_the_api_during_the_unit_of_a_timer_keeps_its_account(log):
    log.say(100, "systemd[1]: Started stop-lab.timer.")
    log.say(199, "systemd[1]: Starting stop-lab.service...")
    log.run(200, 202, "qmstop", ROOT)
    log.exit(201)
    log.say(202, "systemd[1]: Finished stop-lab.service.")
    assert log.facts() == ([("stop", ROOT)], [("stop", ROOT)])


def test_an_edit_by_the_unit_of_a_timer_belongs_to_that_timer(log):
    log.say(100, "systemd[1]: Started resize.timer.")
    log.say(199, "systemd[1]: Starting resize.service...")
    log.say(200, "qm[900]: <root@pam> update VM 100: -cores 4")
    log.say(200, "systemd[1]: Finished resize.service.")
    _, steps = log.facts()
    assert [actor for _, actor in steps] == [TIMER]


@pytest.mark.parametrize(("usual_s", "requester"), [(0, TIMER), (4, "")], ids=["it took longer", "as always"])
def test_a_frequent_timer_ran_a_tool_only_if_that_prolonged_its_run(log, usual_s, requester):
    log.say(339, "systemd[1]: Starting start-lab.service - A job...")
    log.say(339 + usual_s, "systemd[1]: Finished start-lab.service - A job.")
    _start_beside_unit(log)
    _, steps = log.facts()
    assert steps[-1] == ("start", requester)


def test_a_person_is_not_blamed_for_what_a_frequent_timer_may_do_in_every_run(log):
    log.say(100, "systemd[1]: Started stop-lab.timer.")
    for second in (339, 399):
        log.say(second, "systemd[1]: Starting stop-lab.service...")
        log.say(second + 4, "systemd[1]: Finished stop-lab.service.")
    log.run(400, 403, "qmstop", "qm")
    log.exit(402)
    log.login(350, 900)
    downs, _ = log.facts()
    assert downs == [("stop", LOCAL_COMMAND)]


def test_an_edit_does_not_belong_to_a_timer_that_runs_every_minute(log):
    log.say(100, "systemd[1]: Started metrics.timer.")
    log.say(200, "qm[900]: <root@pam> update VM 100: -cores 4")
    for second in (139, 199):
        log.say(second, "systemd[1]: Starting metrics.service...")
        log.say(second + 1, "systemd[1]: Finished metrics.service.")
    _, steps = log.facts()
    assert [actor for _, actor in steps] == [""]
