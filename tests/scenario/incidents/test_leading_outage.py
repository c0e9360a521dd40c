"""What was never seen working gives way to a dated outage, and a complete log decides whether a guest is down."""

from datetime import UTC, datetime, timedelta

import pytest
from support.bundles.pve import case_on_disk
from support.checks.case_facts import guests_out, leading_incident, main_failure, other_problems
from support.checks.invariants import find_false_statements
from support.checks.laws_of_status import LAWS_OF_STATUS
from support.recordings.text_episodes import KERNEL_START

from pveforensics.case.document import make_document
from pveforensics.case.restore import restore_case
from pveforensics.report.brief.content import Brief
from pveforensics.report.story.compose import StoryReport

BEGIN = datetime(2026, 3, 2, tzinfo=UTC)
HOUR = 3600
END = 5 * HOUR
NO_IMAGE = "volume 'local:iso/tools.iso' does not exist"
TIMEOUT = "start failed: command '/usr/bin/kvm -id 100' failed: got timeout"
CONFIGURATION = {
    "nodes/alpha/qemu-server/100.conf": "onboot: 1\nscsi0: nas:100/vm-100-disk-0.qcow2\n",
    "nodes/alpha/qemu-server/101.conf": "onboot: 1\n",
    "nodes/alpha/qemu-server/102.conf": "memory: 512\n",
    "storage.cfg": "".join(
        f"nfs: {name}\n\texport /{name}\n\tpath /mnt/pve/{name}\n\tserver 192.0.2.{host}\n\tcontent {content}\n\n"
        for name, host, content in (("nas", 20, "images"), ("vault", 21, "backup"))
    ),
}


@pytest.fixture
def analyze(tmp_path):
    """Return a function that analyzes rows of seconds and text in the log of a single boot."""

    def analyze(*rows, more_files=None):
        routine = [(second, "CRON[21]: (root) CMD (true)") for second in range(300, END + 1, 300)]
        boot = [(0, KERNEL_START), (5, "systemd[1]: Started pvestatd.service - PVE Status Daemon.")]
        log = log_of((*boot, *routine, *rows))
        files = {f"alpha/etc/pve/{path}": text for path, text in CONFIGURATION.items()}
        case = case_on_disk(tmp_path, {"alpha/var/log/syslog": log, **files, **(more_files or {})})
        assert find_false_statements(case) == []
        assert [fault for law in LAWS_OF_STATUS for fault in law(case)] == []
        return case

    return analyze


def log_of(rows):
    in_order = sorted(rows, key=lambda row: row[0])
    return "".join(f"{(BEGIN + timedelta(seconds=second)).isoformat()} alpha {text}\n" for second, text in in_order)


def task(second, kind, vmid, result="OK", program="pvedaemon"):
    started_s = int(BEGIN.timestamp()) + second
    upid = f"UPID:alpha:{second + vmid:08X}:{second * 100:08X}:{started_s:08X}:{kind}:{vmid}:root@pam:"
    return [
        (second, f"{program}[900]: <root@pam> starting task {upid}"),
        (second + 2, f"{program}[900]: <root@pam> end task {upid} {result}"),
    ]


def start_at_boot(vmid, result="OK"):
    return task(vmid - 60, "qmstart", vmid, result, "pve-guests")


def failed_restart(vmid, second, error=NO_IMAGE):
    return [*start_at_boot(vmid), *task(second, "qmstop", vmid), *task(second + 20, "qmstart", vmid, error)]


def outage(vmid, second):
    return [*failed_restart(vmid, second), *task(second + 600, "qmstart", vmid)]


def offline(storage, first, last=END):
    return [(second, f"pvestatd[1100]: storage '{storage}' is not online") for second in range(first, last + 1, 10)]


def command_output(command, text):
    return (
        f"### [alpha] {command} ###\n# began 2026-03-02T05:00:00+0000, limit 10 s\n"
        f"{text}\n# ended 2026-03-02T05:00:00+0000, ok, exit 0\n"
    )


def brief_of(case):
    report = StoryReport(make_document(case))
    return Brief(report)


def text_of(statements):
    return " ".join(statement.text for statement in statements)


@pytest.mark.parametrize("lesser", [[], offline("vault", END - 600), offline("vault", 20)], ids=["none", "new", "old"])
def test_a_guest_that_broke_at_the_only_boot_leads_over_lesser_failures(analyze, lesser):
    case = analyze(*start_at_boot(100, NO_IMAGE), *lesser)
    lead = leading_incident(case)
    assert main_failure(case).guests == ("vm:100",)
    assert (lead.status, lead.is_of_unknown_age, lead.long_standing) == ("ongoing", True, False)
    assert not brief_of(case).other_matters


def test_a_guest_that_never_ran_gives_way_to_an_outage_and_leaves_its_brief(analyze):
    case = analyze(*start_at_boot(100, NO_IMAGE), *outage(101, HOUR))
    brief = brief_of(case)
    assert (main_failure(case).guests, brief.story.outcome.status, case.summary.status) == (
        ("vm:101",),
        "recovered",
        "ongoing",
    )
    assert "alpha" in text_of(brief.state)
    assert "VM 100" not in text_of([*brief.state, *brief.other_matters])
    assert "VM 100" in other_problems(case)[0].text
    assert [each.age for each in restore_case(make_document(case)).incidents] == ["unknown", "seen_working"]


def test_a_guest_that_somebody_tries_to_start_does_not_give_way(analyze):
    case = analyze(*start_at_boot(100, NO_IMAGE), *task(600, "qmstart", 100, NO_IMAGE), *outage(101, HOUR))
    assert main_failure(case).guests == ("vm:100",)


@pytest.mark.parametrize(
    ("first", "last", "leader"),
    [(-HOUR, -300, "vm:100"), (101, 41, "vm:101")],
    ids=["before the boot", "only during its failed start"],
)
def test_the_metrics_show_whether_a_guest_had_run(analyze, first, last, leader):
    begin_s = int(BEGIN.timestamp())
    run = f"vmid=100\ttype=vm\tstatus=running\tfirst={begin_s + first}\tlast={begin_s + last}"
    runs = command_output("query guest_runs", run)
    rows = (*start_at_boot(100, NO_IMAGE), *outage(101, HOUR))
    case = analyze(*rows, more_files={"alpha/commands/guest-runs.txt": runs})
    assert main_failure(case).guests == (leader,)


@pytest.mark.parametrize(
    ("storage", "first", "status"), [("vault", 20, "no_failure"), ("vault", 600, "ongoing"), ("nas", 20, "ongoing")]
)
def test_only_a_spare_storage_that_never_worked_is_no_outage(analyze, storage, first, status):
    case = analyze(*offline(storage, first))
    found = "no_failure" if case.summary.unjudged else case.summary.news_status or case.summary.status
    assert (found, case.summary.status) == (status, "ongoing")
    assert storage in case.summary.headline


@pytest.mark.parametrize(("down_s", "leader"), [(600, "guest:vm:101"), (120, "service:pvestatd@alpha")])
def test_an_outage_leads_over_a_later_failure_only_if_it_did_much_more_harm(analyze, down_s, leader):
    second = 3 * HOUR
    crash = [
        (second, "systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV"),
        (second, "systemd[1]: pvestatd.service: Failed with result 'signal'."),
        (second + 300, "sudo[7]: ops : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/systemctl start pvestatd"),
        (second + 301, "systemd[1]: Started pvestatd.service - PVE Status Daemon."),
    ]
    restart = task(HOUR + down_s, "qmstart", 101)
    assert main_failure(analyze(*failed_restart(101, HOUR), *restart, *crash)).subject == leader


@pytest.mark.parametrize(
    ("rows", "down"),
    [
        pytest.param(failed_restart(102, HOUR), {"vm:102"}, id="ran just before"),
        pytest.param(task(END - 600, "qmstart", 102, NO_IMAGE), set(), id="not meant to run"),
        pytest.param(task(HOUR, "qmstart", 100, "VM 100 already running"), set(), id="already running"),
        pytest.param(task(HOUR, "qmstart", 100, "VM is locked (backup)"), set(), id="perhaps running"),
        pytest.param([*failed_restart(100, HOUR), *task(2 * HOUR, "qmdestroy", 100)], set(), id="removed"),
        pytest.param([*start_at_boot(100, NO_IMAGE), *task(HOUR, "qmreset", 100)], set(), id="later sign"),
        pytest.param(
            [*start_at_boot(100, TIMEOUT), (43, "systemd[1]: 100.scope: Deactivated successfully.")],
            {"vm:100"},
            id="timeout with an exit",
        ),
    ],
)
def test_the_log_alone_shows_whether_a_guest_is_still_down(analyze, rows, down):
    assert guests_out(analyze(*rows)) == down


@pytest.mark.parametrize("rows", [start_at_boot(100, TIMEOUT), failed_restart(100, HOUR, TIMEOUT)])
def test_a_guest_is_only_likely_down_after_a_timeout(analyze, rows):
    case = analyze(*rows)
    assert not guests_out(case)
    assert "VM 100 is likely down." in case.at_end.brief


@pytest.mark.parametrize(("resources", "down"), [("", {"vm:100"}), ("vm: 100\n\tstate started\n", set())])
def test_ha_can_have_started_a_guest_on_a_node_without_a_log(analyze, resources, down):
    nodes = "".join(
        f"  node {{\n    name: {name}\n    nodeid: {number}\n    ring0_addr: 192.0.2.{number}\n  }}\n"
        for number, name in enumerate(("alpha", "beta", "gamma"), 1)
    )
    files = {"alpha/etc/pve/corosync.conf": f"nodelist {{\n{nodes}}}\n", "alpha/etc/pve/ha/resources.cfg": resources}
    assert guests_out(analyze(*failed_restart(100, HOUR), more_files=files)) == down


@pytest.mark.parametrize(("last_error", "cleared"), [(150, "storage_returned"), (END, "")])
def test_a_start_suffices_once_the_storage_has_stopped_failing(analyze, last_error, cleared):
    case = analyze(*offline("nas", 20, last_error), *start_at_boot(100, "storage 'nas' is not online"))
    assert [state.fields["cleared"] for state in case.history.intervals if state.state == "unstarted"] == [cleared]


@pytest.mark.parametrize(("rows", "leader"), [([], "ct:200"), (outage(101, HOUR), "vm:101")])
def test_an_undated_state_of_a_running_guest_gives_way_but_stays_listed(analyze, rows, leader):
    bridge = "  address 192.0.2.1/24\n  gateway 192.0.2.253\n  bridge-ports eno1\n"
    state = "vmid=200\tstatus=running\taddressed=yes\tgateway=192.0.2.254\treplies=no"
    files = {
        "alpha/etc/pve/nodes/alpha/lxc/200.conf": "net0: name=eth0,bridge=vmbr0,gw=192.0.2.254,ip=192.0.2.50/24\n",
        "alpha/etc/network/interfaces": f"auto vmbr0\niface vmbr0 inet static\n{bridge}",
        "alpha/commands/pct-list.txt": command_output(
            "pct list", "VMID  Status   Lock  Name\n200   running        web"
        ),
        "alpha/commands/container-states.txt": command_output("query container_states", state),
    }
    case = analyze(*rows, more_files=files)
    assert main_failure(case).guests == (leader,)
    assert any("CT 200" in problem.text for problem in other_problems(case)) == bool(rows)


def test_a_storage_that_was_measured_before_the_only_boot_had_worked(analyze):
    begin_s = int(BEGIN.timestamp())
    updates = (
        f"update /var/lib/rrdcached/db/pve2-storage/alpha/vault {second}:1000000:500000\n"
        for second in range(begin_s - 600, begin_s - 120, 10)
    )
    files = {f"alpha/var/lib/rrdcached/journal/rrd.journal.{begin_s - 600}.000001": "".join(updates)}
    assert brief_of(analyze(*offline("vault", 20), more_files=files)).story.outcome.status == "ongoing"


def test_a_guest_that_does_not_return_from_a_crash_belongs_to_it(analyze):
    crash = [(2 * HOUR + 200, KERNEL_START)]
    case = analyze(*start_at_boot(100), *crash, *task(2 * HOUR + 240, "qmstart", 100, NO_IMAGE, "pve-guests"))
    assert {row.incident for row in case.outages} == {case.summary.incident}
    assert guests_out(case) == {"vm:100"}


def test_selected_lines_about_a_spare_storage_are_the_complaint(analyze):
    excerpt = {"alpha/var/log/syslog": log_of(offline("vault", 20, 120))}
    assert brief_of(analyze(more_files=excerpt)).status != "no_failure"


@pytest.mark.parametrize(
    ("lines", "leader"), [(1, "guest:vm:101"), (2, "service:pvestatd@alpha")], ids=["hangs", "ends"]
)
def test_a_stopped_daemon_gives_way_to_a_start_that_hangs(analyze, lines, leader):
    restart = [*start_at_boot(101), *task(END - 1900, "qmstop", 101), *task(END - 1880, "qmstart", 101)[:lines]]
    stop = [
        (END - 900, f"systemd[1]: {verb} pvestatd.service - PVE Status Daemon.") for verb in ("Stopping", "Stopped")
    ]
    assert main_failure(analyze(*restart, *stop)).subject == leader


def failed_unit(second, unit):
    return [
        (second, f"systemd[1]: {unit}.service: Control process exited, code=exited, status=111/n/a"),
        (second, f"systemd[1]: {unit}.service: Failed with result 'exit-code'."),
        (second + 300, f"systemd[1]: Started {unit}.service."),
    ]


@pytest.mark.parametrize("has_pmxcfs", [True, False])
def test_a_daemon_without_pmxcfs_has_not_waited_for_a_storage(analyze, has_pmxcfs):
    pmxcfs = [] if has_pmxcfs else failed_unit(HOUR, "pve-cluster")
    case = analyze(*offline("vault", HOUR - 120), *pmxcfs, *failed_unit(HOUR + 5, "pvescheduler"))
    subjects = {finding.id: finding.subject for finding in case.findings}
    causes = {subjects[link.cause] for incident in case.incidents for link in incident.links}
    assert causes == {"storage:vault@alpha" if has_pmxcfs else "service:pve-cluster@alpha"}


@pytest.mark.parametrize(("kind", "is_unlocked"), [("qmreboot", True), ("qmstop", False)])
def test_a_lock_that_was_gone_does_not_explain_a_failed_start(analyze, kind, is_unlocked):
    locked = "VM is locked (migrate)"
    refusal = [*start_at_boot(101), *task(HOUR, "qmreboot", 101, locked), (HOUR + 1, f"pvedaemon[3701]: {locked}")]
    restart = [*task(HOUR + 20, kind, 101), *task(HOUR + 23, "qmstart", 101, NO_IMAGE if is_unlocked else locked)]
    qemu_exit = (HOUR + 21, "qmeventd[3800]: Starting cleanup for 101")
    case = analyze(*refusal, *restart, qemu_exit, *task(HOUR + 200, "qmstart", 101))
    assert (main_failure(case).class_ == "stuck_lock") is not is_unlocked


def test_a_daemon_without_pmxcfs_has_not_waited_for_a_hung_share(analyze):
    hang = [(second, "kernel: nfs: server 192.0.2.9 not responding, still trying") for second in (HOUR - 90, HOUR - 30)]
    case = analyze(*hang, *failed_unit(HOUR, "pve-cluster"), *failed_unit(HOUR + 5, "pvescheduler"))
    subjects = {finding.id: finding.subject for finding in case.findings}
    causes = {subjects[link.cause] for incident in case.incidents for link in incident.links}
    assert causes == {"service:pve-cluster@alpha"}
