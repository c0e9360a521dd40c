"""Lines that look like errors are cited, benign or reported as unrecognized. Healthy logs raise no alarm."""

import itertools

import pytest
from cases import first_sentence
from msgspec.structs import replace
from support.bundles.pve import case_on_disk, excerpt
from support.checks.invariants import every_recognized_error_is_accounted_for

from pveforensics.case.document import make_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.markdown import markdown_summary
from pveforensics.report.terminal import terminal_summary
from pveforensics.rulepack import load_pack

PACK = load_pack((), examples=False)
QUIET = "".join(
    f"Mar 14 0{hour}:17:01 alpha CRON[{900 + hour}]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)\n"
    for hour in range(1, 6)
)


@pytest.fixture
def told(tmp_path):
    """The case document of one node's log."""

    def build(log, node="alpha"):
        folder = tmp_path / node / "var" / "log"
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "syslog").write_text(log)
        return make_document(analyze([str(tmp_path)], PACK, Options(year=2026)))

    return build


def test_a_line_that_no_rule_knows_leads_where_nothing_else_does(told):
    document = told(QUIET + "Mar 14 06:02:11 alpha kernel: frobnicator 3: firmware stall, giving up\n" * 4)
    row = document.unexplained[0]
    assert (row.text, row.program, row.nodes, row.count) == (
        "frobnicator 3: firmware stall, giving up",
        "kernel",
        ["alpha"],
        4,
    )
    assert "frobnicator" in first_sentence(document)
    assert "No failure" not in first_sentence(document)
    assert "frobnicator" in markdown_summary(document)
    assert "frobnicator" in terminal_summary(document).partition("UNRECOGNIZED ERRORS")[2]


@pytest.mark.parametrize(
    "line",
    [
        "kernel: scrubd: finished with 0 errors",
        "systemd[1]: Started frob.service - Crash recovery of the frobnicator.",
        "frobd[77]: request failed, ignoring it",
        "CRON[901]: (root) CMD (test -x /usr/bin/frob || echo error)",
        "kernel: frob: error correction enabled",
        "kernel: frob0: transition timeout set to 60 seconds",
        "kernel: frob0: setting command timeout to 180 seconds",
        "kernel: frob0: queued trim not supported",
        "kernel: pstore: Using crash dump compression: zstd",
        "sshd[4]: error: maximum authentication attempts exceeded for root",
    ],
)
def test_harmless_phrases_stay_calm(told, line):
    document = told(f"{QUIET}Mar 14 06:02:11 alpha {line}\n")
    assert not document.unexplained
    assert first_sentence(document).startswith("No failure was found")


def test_a_long_log_gives_the_same_result_as_a_short_one(told):
    line = "Mar 14 06:02:11 alpha frobd[{}]: CRITICAL: frobnicator stuck\n"
    few = told(QUIET + line.format(1) + line.format(22)).unexplained
    many = told(QUIET * 2000 + line.format(1) + line.format(22)).unexplained
    assert [(row.text, row.count, row.start) for row in few] == [(row.text, row.count, row.start) for row in many]


def test_secrets_in_such_a_line_are_masked(told):
    document = told(f"{QUIET}Mar 14 06:02:11 alpha frobd[7]: fatal: login failed with password=hunter2secret\n")
    assert document.unexplained
    assert "hunter2secret" not in terminal_summary(document) + markdown_summary(document) + str(document)


def test_thousands_of_failed_login_names_do_not_crowd_out_later_lines(told):
    names = ("".join(letters) for letters in itertools.product("abcdefghijklmnopq", repeat=3))
    tries = "".join(
        f"Mar 14 06:00:00 alpha sshd[4]: Failed password for invalid user {name} from 203.0.113.9\n" for name in names
    )
    document = told(QUIET + tries + "Mar 14 06:02:11 alpha kernel: frobnicator 3: firmware stall, giving up\n")
    assert [row.program for row in document.unexplained] == ["kernel"]


def test_a_known_error_without_a_finding_leads_with_its_meaning(told):
    error = "pmxcfs[1411]: [status] crit: cpg_send_message failed: 6"
    document = told(f"{QUIET}Mar 14 06:02:11 alpha {error}\n")
    assert document.unexplained[0].says.partition(".")[0] in document.summary.headline
    assert "unrecognized" not in document.summary.headline


@pytest.mark.parametrize(("later", "is_calm"), [("sdq: device added", True), ("sdr: device added", False)])
def test_a_mild_error_is_dropped_if_the_same_object_succeeds_next(told, later, is_calm):
    head = "Mar 14 06:02:11 alpha frobd[77]:"
    document = told(f"{QUIET}{head} sdq: label not found\n{head} {later}\n")
    assert (not document.unexplained) is is_calm


def test_the_output_of_a_successful_task_raises_no_alarm(tmp_path):
    (tmp_path / "task.log").write_text(
        "2026-03-14 10:15:01 starting migration of VM 100 to node 'beta' (192.0.2.12)\n"
        "2026-03-14 10:15:03 could not frob the cache\n"
        "2026-03-14 10:15:15 migration finished successfully (duration 00:00:14)\n"
        "TASK OK\n"
    )
    assert not analyze([str(tmp_path)], PACK, Options(year=2026)).unexplained


def test_votes_that_were_joined_into_one_line_are_read(tmp_path):
    (tmp_path / "votes.txt").write_text(
        "root@alpha:~# pvecm status | xargs\nQuorate: No Expected votes: 3 Total votes: 1\n"
    )
    document = make_document(analyze([str(tmp_path)], PACK, Options(year=2026)))
    assert "1 of 3" in markdown_summary(document)


def test_a_copy_of_a_cited_line_is_not_unrecognized(tmp_path):
    lost_lock = ("pve-ha-lrm", "status change active => lost_agent_lock")
    expired = ("watchdog-mux", "client (PID 7) watchdog expired - disable watchdog updates")
    boot = ("kernel", "Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
    routine = [(f"01:{minute:02}:00", "CRON", "(root) CMD (true)") for minute in range(30)]
    lines = [*routine, ("02:05:06", *lost_lock), ("02:05:51", *expired), ("02:08:00", *boot)]
    lines += [("03:05:06", *lost_lock), ("03:05:51", *expired), ("03:08:00", *boot)]
    forms = {
        "syslog": "2026-03-14T{}+00:00 alpha {}[7]: {}\n",
        "relay.log": "<29>1 2026-03-14T{}Z alpha {} 7 - -  {}\n",
    }
    (tmp_path / "alpha").mkdir()
    for name, form in forms.items():
        (tmp_path / "alpha" / name).write_text("".join(form.format(*line) for line in lines))
    case = analyze([str(tmp_path)], PACK, Options())
    assert any("lost_agent_lock" in line.text for finding in case.findings for line in finding.evidence)
    assert not case.unexplained


@pytest.mark.parametrize(
    "message", ["failed to set timeout to 30 seconds", "command timeout of 30 seconds exceeded", "timeout after 30 s"]
)
def test_a_timeout_that_expired_or_could_not_be_set_is_an_error(message):
    assert PACK.alarms.weigh("kernel", f"frob0: {message}")


@pytest.mark.parametrize(
    ("message", "is_reported"),
    [
        ("kernel: AMD-Vi: Event logged [IOTLB_INV_TIMEOUT device=0000:03:00.0 address=0x1000]", True),
        ("kernel: vfio-pci 0000:03:00.0: firmware error 0x7", True),
        ("kernel: AMD-Vi: Unable to read/write to IOMMU perf counter.", False),
        ("qm[77]: failed to reset PCI device '0000:03:00.0', but trying to continue", False),
    ],
)
def test_passthrough_errors_are_distinguished_from_routine_notices(tmp_path, message, is_reported):
    case = case_on_disk(tmp_path, excerpt(f"02:10:07 {message}"))
    assert bool(case.unexplained or case.findings) is is_reported


def case_of(folder, *lines, pack=PACK):
    """Return the case of a quiet log of alpha that continues with these lines of 14 March."""
    (folder / "alpha").mkdir()
    (folder / "alpha" / "syslog").write_text(QUIET + "".join(f"Mar 14 {line}\n" for line in lines))
    return analyze([str(folder)], pack, Options(year=2026))


def without_rules(*classes):
    """Return the pack as if the rules of these classes missed their messages, which they must not hide."""
    blind = next(rule for rule in PACK.rules if rule.id == "kernel-oops").find
    return PACK._replace(
        rules=tuple(replace(rule, find=blind) if rule.class_ in classes else rule for rule in PACK.rules)
    )


SEND_FAILED = "alpha pmxcfs[1411]: [status] crit: cpg_send_message failed: 6"
NON_PRIMARY = "[QUORUM] This node is within the non-primary component and will NOT provide any services."
LOST_QUORUM = (
    f"06:02:00 alpha corosync[1500]:   {NON_PRIMARY}",
    "06:02:00 alpha pmxcfs[1411]: [status] notice: node lost quorum",
)
BOOT = "alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC"
READ_FAILED = "alpha kernel: I/O error, dev sdq, sector 81920 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2"


def test_a_side_effect_of_a_finding_is_listed_as_such_and_raises_no_alarm(tmp_path):
    case = case_of(tmp_path, *LOST_QUORUM, f"06:02:11 {SEND_FAILED}")
    (row,) = (row for row in case.benign if "cpg_send_message" in row.evidence[0].text)
    assert "side effect" in row.why
    assert case.findings[0].title in row.why
    assert not case.unexplained
    assert not list(every_recognized_error_is_accounted_for(case))
    assert list(every_recognized_error_is_accounted_for(replace(case, benign=())))


@pytest.mark.parametrize("unit", ["frobnicate", "backup-to-cloud"])
def test_a_failure_of_other_software_is_not_excused_by_its_time(tmp_path, unit):
    failure = f"06:02:11 alpha systemd[1]: {unit}.service: Failed with result 'exit-code'."
    case = case_of(tmp_path, *LOST_QUORUM, failure)
    assert not any(unit in line.text for row in (*case.benign, *case.findings) for line in row.evidence)
    assert any(unit in row.evidence[0].text for row in case.unexplained)


def test_an_error_of_a_startup_is_benign(tmp_path):
    case = case_of(tmp_path, f"06:02:00 {BOOT}", f"06:02:31 {SEND_FAILED}")
    assert any("cpg_send_message" in line.text for row in case.benign for line in row.evidence)
    assert not case.unexplained


def test_a_benign_line_does_not_hide_the_same_error_at_another_time(tmp_path):
    error = "alpha kernel: watchdog: watchdog0: watchdog did not stop!"
    reboot = (
        "06:02:00 alpha systemd-logind[702]: System is rebooting.",
        "06:02:10 alpha systemd[1]: Reached target reboot.target - System Reboot.",
        f"06:02:11 {error}",
        f"06:04:30 {BOOT}",
    )
    case = case_of(tmp_path, *reboot, f"09:40:00 {error}", pack=without_rules("ha_failure"))
    assert [line.line for row in case.benign for line in row.evidence] == [8]
    assert [line.line for row in case.unexplained for line in row.evidence] == [10]


def test_an_error_that_its_rule_misses_is_not_hidden_by_an_unrelated_finding(tmp_path):
    step = "06:02:00 alpha chronyd[800]: System clock was stepped by 4000.000000 seconds"
    case = case_of(tmp_path, step, f"06:02:11 {READ_FAILED}", pack=without_rules("hardware_error"))
    assert [finding.class_ for finding in case.findings] == ["clock_jump"]
    assert ["sdq" in row.fields["text"] for row in case.unexplained] == [True]


@pytest.mark.parametrize(("error", "outcome"), [("", "clear"), ("replication: unable to open file", "not_applicable")])
def test_trouble_that_no_rule_reports_keeps_its_check_from_passing(tmp_path, error, outcome):
    lines = [
        f"05:20:00 {BOOT}",
        *(f"05:30:{second:02} alpha systemd[1]: Started session-{second}.scope." for second in range(60)),
        "05:40:00 alpha pvescheduler[1501]: 100-0: start replication job",
        "05:40:09 alpha pvescheduler[1501]: 100-0: end replication job",
        f"05:41:00 alpha pvescheduler[1502]: {error or 'starting server'}",
    ]
    case = case_of(tmp_path, *lines)
    assert [check.outcome for check in case.checks if check.rule == "job-failed"] == [outcome]


def test_a_warning_of_planned_work_is_explained_by_a_benign_one_of_its_kind(tmp_path):
    flags = "1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set"
    messages = [
        f"[WRN] Health check failed: {flags} (OSD_FLAGS)",
        "[INF] osd.7 marked itself down and dead",
        "[WRN] Health check failed: 1 osds down (OSD_DOWN)",
        "[INF] Health check cleared: OSD_DOWN (was: 1 osds down)",
        f"[INF] Health check cleared: OSD_FLAGS (was: {flags})",
        "[INF] Cluster is now healthy",
    ]
    form = "2026-03-14T06:02:1{0}.000000+0000 mon.alpha (mon.0) 4{0} : cluster {1}\n"
    (tmp_path / "alpha").mkdir()
    (tmp_path / "alpha" / "ceph.log").write_text("".join(form.format(*line) for line in enumerate(messages)))
    (tmp_path / "alpha" / "syslog").write_text(
        "2026-03-14T06:02:11+00:00 alpha systemd[1]: Stopping ceph-osd@7.service - Ceph object storage daemon osd.7...\n"
    )
    case = analyze([str(tmp_path)], PACK)
    assert case.benign
    assert not case.unexplained


@pytest.mark.parametrize(
    ("message", "outcome"),
    [
        ("notice: all data is up to date", "clear"),
        ("crit: detected newer protocol - please update this node", "not_applicable"),
    ],
)
def test_an_error_keeps_the_check_of_its_subject_from_passing(tmp_path, message, outcome):
    sessions = (f"05:30:{second:02} alpha systemd[1]: Started session-{second}.scope." for second in range(60))
    lines = (f"05:20:00 {BOOT}", *sessions, f"05:41:00 alpha pmxcfs[1411]: [dcdb] {message}")
    case = case_of(tmp_path, *lines, pack=without_rules("service_failure"))
    assert [check.outcome for check in case.checks if check.rule == "pmxcfs-blocked"] == [outcome]


def test_a_later_error_of_a_failing_disk_belongs_to_its_finding(tmp_path):
    times = ("06:02", "06:20", "06:40", "06:55")
    errors = ("alpha kernel: ata4.00: error: { UNC }", READ_FAILED.replace("I/O error", "critical medium error"))
    case = case_of(tmp_path, *(f"{time}:00 {error}" for time in times for error in errors))
    assert any("UNC" in line.text for finding in case.findings for line in finding.evidence)
    assert not case.unexplained


@pytest.mark.parametrize(("lines_between", "is_explained"), [(0, True), (40, False)])
def test_an_undated_error_belongs_to_the_finding_next_to_it(tmp_path, lines_between, is_explained):
    lines = [
        "[ 812.100000] blk_update_request: I/O error, dev sdq, sector 81920 op 0x0:(READ) flags 0x0",
        *(f"[ 813.{number:06}] vmbr0: port 2(tap101i0) entered forwarding state" for number in range(lines_between)),
        "[ 814.200000] ata4.00: error: { UNC }",
    ]
    (tmp_path / "dmesg.txt").write_text("\n".join(lines) + "\n")
    case = analyze([str(tmp_path)], PACK, Options(year=2026))
    assert [finding.rule for finding in case.findings] == ["disk-errors"]
    assert bool(case.unexplained) is not is_explained


@pytest.mark.parametrize(("days_with_errors", "is_listed"), [((14, 15, 16), False), ((14, 15), True)])
def test_the_details_of_recurring_disk_errors_belong_to_those_errors(told, days_with_errors, is_listed):
    log = QUIET
    for day in (14, 15, 16):
        kernel = f"Mar {day} 06:02:11 alpha kernel:"
        log += f"{kernel} sd 2:0:0:0: [sdb] tag#3 FAILED Result: hostbyte=DID_OK driverbyte=DRIVER_OK cmd_age=3s\n"
        if day in days_with_errors:
            log += f"{kernel} I/O error, dev sdb, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2\n"
    assert bool(told(log).unexplained) is is_listed


@pytest.mark.parametrize(("unit", "is_side_effect"), [("syncoid", True), ("syncoid-tank", True), ("frobnicate", False)])
def test_a_failing_unit_is_either_a_side_effect_or_unrecognized(told, unit, is_side_effect):
    log = QUIET
    for hour in (6, 7, 8):
        error = "CRITICAL ERROR: Target spare/data exists but has no snapshots matching with tank/data!"
        log += f"Mar 14 0{hour}:05:02 alpha syncoid[{hour}]: {error}\n"
        log += f"Mar 14 0{hour}:05:09 alpha systemd[1]: {unit}.service: Failed with result 'exit-code'.\n"
    document = told(log)
    assert any("systemd unit" in row.text for row in document.benign) is is_side_effect
    assert [row.count for row in document.unexplained] == ([] if is_side_effect else [3])


@pytest.mark.parametrize(("time", "is_listed"), [("06:01:50", True), ("06:02:40", False)])
def test_an_unknown_kernel_error_is_listed_before_the_loss_of_its_node_but_not_after(told, time, is_listed):
    lines = [
        f"Mar 14 {time} alpha kernel: frob 0000:41:00.0: mailbox command 0x1d failed, rc = -16\n",
        "Mar 14 06:02:11 alpha pmxcfs[900]: [status] notice: node lost quorum\n",
        "Mar 14 06:04:11 alpha pmxcfs[900]: [status] notice: node has quorum\n",
    ]
    assert any("mailbox" in row.text for row in told(QUIET + "".join(sorted(lines))).unexplained) is is_listed
