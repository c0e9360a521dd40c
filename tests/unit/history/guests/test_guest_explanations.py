"""Who stopped a guest, why it stays down, and whether it was running at all."""

import pytest
from support.command_line import run
from support.shared_cases import recording_case

from pveforensics.history.actions.resources import actor_of
from pveforensics.history.guests.records import guest_records
from pveforensics.model import Evidence
from pveforensics.pipeline import analyze
from pveforensics.rulepack import load_pack

BOOT = "kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
CRON = "CRON[2302]: (root) CMD (true)"


def task(minute, kind, vmid, user="root@pam", program="pvedaemon"):
    upid = f"UPID:alpha:00009D13:{minute * 6000:08X}:{0x69B531A0 + minute * 60:08X}:{kind}:{vmid}:{user}:"
    prefix = f"{program}[1500]: <{user}>"
    return [(minute, f"{prefix} starting task {upid}"), (minute, f"{prefix} end task {upid} OK")]


def write_node(folder, lines, onboot):
    configurations = folder / "alpha/etc/pve/nodes/alpha/qemu-server"
    configurations.mkdir(parents=True)
    for vmid in (120, 121):
        (configurations / f"{vmid}.conf").write_text(f"cores: 2\nmemory: 2048\nonboot: {onboot}\nostype: l26\n")
    log = "".join(f"2026-03-14T10:{minute:02}:00+00:00 alpha {text}\n" for minute, text in lines)
    (folder / "alpha/syslog").write_text(log)


@pytest.fixture(scope="module")
def records_of():
    pack = load_pack(examples=False)
    return lambda folder: guest_records(analyze([str(folder)], pack).history)


def reset_of_node(first_boot):
    started = task(2, "qmstart", 120)
    return [(0, BOOT), *first_boot, *started, (9, CRON), (12, BOOT), *task(13, "startall", "", program="pve-guests")]


@pytest.mark.parametrize(
    ("program", "user", "actor"),
    [
        ("pvedaemon", "ops@corp!deploy", "ops@corp!deploy"),
        ("qm", "root@pam", "root@pam"),
        ("pve-ha-lrm", "root@pam", "HA"),
        ("pvescheduler", "root@pam", "a scheduled job"),
        ("pve-guests", "root@pam", None),
    ],
)
def test_a_service_is_not_taken_for_the_user_root(program, user, actor):
    _, line = task(0, "qmstop", 120, user, program)[0]
    assert actor_of(Evidence("syslog", 1, "alpha", line)) == actor


@pytest.mark.parametrize(("first_boot", "ran"), [(task(1, "startall", "", program="pve-guests"), False), ([], None)])
def test_only_a_complete_boot_shows_that_a_guest_never_ran(tmp_path, records_of, first_boot, ran):
    write_node(tmp_path, reset_of_node(first_boot), onboot=0)
    records = records_of(tmp_path)
    down = records["vm:120"].open_downtime
    assert down.fields["stays_down"] == "no_onboot"
    assert records["vm:120"].was_running_at(down.start) is True
    assert records["vm:121"].was_running_at(down.start) is ran


def test_a_guest_that_starts_after_its_log_was_collected_is_no_longer_down(tmp_path, records_of):
    write_node(tmp_path, reset_of_node([]), onboot=0)
    (tmp_path / "alpha/qm-list.txt").write_text(
        "### [alpha] qm list ###\n# began 2026-03-14T10:13:40+0000, limit 20 s\n"
        "      VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID\n"
        "       120 web                  running    2048               1.00 500\n"
    )
    (down,) = records_of(tmp_path)["vm:120"].downtimes
    assert down.fields["end_basis"] == "seen_running"


def test_the_guests_of_a_node_without_logs_went_down_with_it():
    records = guest_records(recording_case("power-loss-and-missing-bridge").history)
    for guest in ("vm:100", "vm:102", "ct:200"):
        fields = records[guest].downtimes[-1].fields
        assert (fields["node_before"], fields["planned"], fields["presumed"]) == ("hv01", "no", "no")
    assert records["ct:200"].open_downtime.fields["stays_down"] == "node_down"


def test_a_guest_stays_down_if_the_start_at_boot_failed():
    records = guest_records(recording_case("hosts-entry-half-repaired").history)
    assert records["ct:200"].open_downtime.fields["stays_down"] == "start_at_boot_failed"


@pytest.mark.parametrize("has_task", [True, False])
def test_the_process_of_a_failed_start_is_no_second_instance(tmp_path, has_task):
    attempt = task(9, "qmstart", 120)[:1] if has_task else []
    others = [
        (0, BOOT),
        (1, CRON),
        (2, "pvestatd[9]: starting server"),
        (3, "sshd[7]: Server listening on :: port 22."),
    ]
    write_node(tmp_path, [*others, *attempt, (9, "qmeventd[8]: Starting cleanup for 120"), (17, CRON)], onboot=0)
    (tmp_path / "beta").mkdir()
    (tmp_path / "beta/syslog").write_text("2026-03-14T10:04:00+00:00 beta qm[10]: VM 120 started with PID 1057.\n")
    intervals = analyze([str(tmp_path)], load_pack(examples=False)).history.intervals
    assert any(interval.state == "doubled" for interval in intervals) is not has_task


def test_each_downtime_has_its_own_explanation():
    records = guest_records(recording_case("qemu-process-killed").history)
    shutdown, stop, _reset, kill = (down.fields for down in records["vm:103"].downtimes)
    assert (shutdown["request"], shutdown["actor"]) == ("node_shutdown", "")
    assert (stop["request"], stop["actor"]) == ("stop", "helpdesk@pve")
    assert (kill["unrequested"], kill["stays_down"]) == ("yes", "not_restarted")
    assert records["vm:110"].open_downtime.fields["removed_by"] == "root@pam"
    assert records["ct:201"].downtimes[0].fields["request"] == "node_shutdown"


@pytest.mark.parametrize("user", ["wendelin@marzipan!quokka", "support@office"])
def test_actors_are_redacted(tmp_path, user):
    write_node(tmp_path, [*task(1, "qmstop", 120, user), (9, CRON)], onboot=1)
    result = run("analyze", "alpha", "--redact", "--json", "r.json", "-o", "r.html", "--fail-on", "low", cwd=tmp_path)
    assert result.returncode == 0, result.stderr
    outputs = result.stdout + (tmp_path / "r.json").read_text() + (tmp_path / "r.html").read_text()
    assert " stopped VM 120" in outputs
    assert not [name for name in ("wendelin", "marzipan", "quokka", "support@", "@office") if name in outputs]


@pytest.mark.parametrize("onboot", [0, 1])
def test_a_planned_reboot_becomes_an_outage_if_the_start_at_boot_fails(tmp_path, onboot):
    shutdown = [*task(9, "qmshutdown", 120, program="pve-guests"), (10, "systemd-shutdown[1]: Rebooting.")]
    failure = (13, "systemd[1]: pve-guests.service: Failed with result 'exit-code'.")
    write_node(tmp_path, [(0, BOOT), *task(2, "qmstart", 120), *shutdown, (12, BOOT), failure], onboot)
    case = analyze([str(tmp_path)], load_pack(examples=False))
    down = [guest.guest for guest in case.at_end.guests if guest.state == "down"]
    assert down == (["vm:120"] if onboot else [])


def test_a_vm_is_down_from_the_end_of_its_scope_and_not_from_the_late_cleanup():
    (outage,) = (row for row in recording_case("qemu-process-killed").impact if row.ongoing)
    assert outage.start.iso().startswith("2026-12-27T09:07:09")


def test_a_guest_that_exits_in_the_first_minute_of_a_log_is_missed(tmp_path, records_of):
    exited = (0, "qmeventd[900]: Starting cleanup for 120")
    write_node(tmp_path, [(0, BOOT), *task(0, "qmstart", 120), exited, (5, CRON)], onboot=1)
    log = tmp_path / "alpha/syslog"
    log.write_text(log.read_text().replace(":00+00:00 alpha qmeventd", ":40+00:00 alpha qmeventd"))
    assert records_of(tmp_path)["vm:120"].open_downtime.fields.get("unrequested") == "yes"


def test_a_move_that_nobody_known_asked_of_ha_keeps_the_account_of_its_task():
    downtimes = (state.fields for state in recording_case("link-flaps-then-stays-down").history.intervals)
    moves = (fields for fields in downtimes if fields.get("request") == "migration")
    assert {(fields["actor"], fields["account"]) for fields in moves} == {("", "root@pam")}
