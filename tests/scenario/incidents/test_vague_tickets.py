"""A late or vague ticket only adds to the report. Each such ticket has a twin that the bundle must not explain."""

import msgspec
import pytest
from msgspec.structs import replace
from support.bundles.busy_guests import BUSY, SILENT, BusyNode, between, second_of
from support.bundles.metric_files import DB, rrd_file
from support.checks.brief_text import brief_text
from support.checks.case_facts import headline_rules, leading_incident, leading_rows, missing_from
from support.checks.invariants import find_contradictions

from pveforensics.case.document import document_json, make_document
from pveforensics.errors import UsageError
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.tickets.matching import match_ticket
from pveforensics.incidents.tickets.needs import RELATED_FAILURES, find_planned_losses
from pveforensics.model import ImpactLevel, OutageRow, Status
from pveforensics.report.brief.html import brief_html
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.timebase import SECOND, Instant

VM, CT = "vm:103", "ct:121"
HOUR = 60
CONNTRACK = "kernel: nf_conntrack: nf_conntrack: table full, dropping packet"
NEIGHBORS = "kernel: neighbour: arp_cache: neighbor table overflow!"
FIREWALL = "[OPTIONS]\nenable: 1\n\n[RULES]\nIN ACCEPT -p tcp -dport 443\n"


def clock(minute):
    """Return the time that is this many minutes after 02:00, as people type it."""
    day, rest = divmod(120 + minute, 24 * HOUR)
    return f"2026-03-{14 + day} {rest // HOUR:02}:{rest % HOUR:02}"


def instant(minute):
    return Instant(second_of(minute) * SECOND)


def quiet_node(hours=6):
    """Return a node without metrics on which a VM and a container were started in the first minute."""
    node = BusyNode(hours * HOUR, step_s=None)
    node.file("etc/pve/nodes/alpha/qemu-server/103.conf", "name: erp\nonboot: 1\n")
    node.file("etc/pve/nodes/alpha/lxc/121.conf", "hostname: wiki\nnet0: name=eth0,bridge=vmbr0,ip=10.0.0.50/24\n")
    for minute in range(5, hours * HOUR, 5):
        node.log(minute, "CRON[2101]: (root) CMD (true)")
    return node.task(0.2, VM, "qmstart").task(0.4, CT, "vzstart")


def with_kill(node, first, last):
    """Let the OOM killer end the VM, which somebody starts again."""
    node.log(
        first, "kernel: oom-kill:constraint=CONSTRAINT_NONE,task_memcg=/qemu.slice/103.scope,task=kvm,pid=77,uid=0"
    )
    node.log(first, "kernel: Out of memory: Killed process 77 (kvm) total-vm:1703292kB, anon-rss:1031588kB")
    node.log(first, "systemd[1]: 103.scope: Failed with result 'oom-kill'.")
    return node.task(last, VM, "qmstart")


def with_stop(node, first, last):
    return node.task(first, VM, "qmstop").task(last, VM, "qmstart")


def answer(node, folder, *subjects, at, ended=None, **options):
    times = {"at": at if isinstance(at, str) else clock(at), "ended": ended and clock(ended)}
    case = node.analyze(folder, outages=subjects, **times, **options)
    assert find_contradictions(case) == []
    return case


def measured_subjects(case):
    return {row.subject for row in leading_rows(case) if not row.is_reported}


def brief_of(case):
    return brief_text(brief_html(make_document(case)))


@pytest.mark.parametrize("with_outage", [with_kill, with_stop])
def test_the_last_outage_leads_a_late_ticket_without_confirming_it(tmp_path, with_outage):
    case = answer(with_outage(quiet_node(), 30, 50), tmp_path, "erp", at=5 * HOUR)
    assert (measured_subjects(case), case.reported[0].confirmed) == ({VM}, False)
    assert leading_incident(case).status is Status.RECOVERED
    outcome = StoryReport(make_document(case)).story.outcome
    assert (outcome.status, outcome.is_over, outcome.end) == (Status.UNKNOWN, False, None)
    assert (case.summary.status, case.summary.news_status) == (Status.RECOVERED, Status.UNKNOWN)
    stored = msgspec.json.decode(document_json(make_document(case)))
    stored["summary"]["news_status"] = None  # Up to 0.13.0, only the page had that status.
    assert StoryReport(stored).story.outcome == outcome
    assert missing_from(case.summary.headline, "07:00", "02:30", "20 min", "because") == ["because"]
    assert missing_from(brief_of(case), "memory" if with_outage is with_kill else "stopped") == []


def test_a_late_ticket_has_no_end_in_the_report_on_its_guest_either(tmp_path):
    case = answer(with_kill(quiet_node(), 30, 50), tmp_path, "erp", at=5 * HOUR, guest="erp")
    outcome = StoryReport(make_document(case)).story.outcome
    assert (outcome.status, outcome.is_over) == (Status.UNKNOWN, False)


@pytest.mark.parametrize("with_outage", [with_kill, with_stop])
@pytest.mark.parametrize(("first", "hours"), [(55, 2), (55, 1), (20, 2)], ids=["short", "after the logs", "long"])
def test_a_ticket_that_is_a_minute_late_gets_the_page_of_that_outage(tmp_path, with_outage, first, hours):
    node = with_outage(quiet_node(hours), first, 59)
    plain, answered = node.analyze(tmp_path), answer(node, tmp_path, "erp", at=61)
    assert (answered.reported[0].confirmed, answered.summary.headline) == (True, plain.summary.headline)
    with_ticket, without = (StoryReport(make_document(case)).story.outcome for case in (answered, plain))
    assert (with_ticket.name, with_ticket.end) == (without.name, without.end)
    assert "03:01" in answered.summary.selection


@pytest.mark.parametrize(("ended", "until"), [(None, "Unknown"), (45, "02:45")])
def test_a_ticket_without_an_end_does_not_say_that_the_outage_lasts(tmp_path, ended, until):
    (row,) = StoryReport(make_document(answer(quiet_node(2), tmp_path, "erp", at=30, ended=ended))).story.impact
    assert until in row.until


@pytest.mark.parametrize(
    ("node", "choice", "start"),
    [
        (with_stop(with_stop(quiet_node(2), 30, 50), 60, 61), "last stop of 5 min or more", 30),
        (with_stop(with_kill(quiet_node(2), 30, 50), 60, 80), "last failure", 30),
        (with_kill(quiet_node(2), 30, 50).task(60, VM, "qmstop"), "current outage", 60),
    ],
    ids=["stop", "failure", "lasting"],
)
def test_a_ticket_without_a_time_says_which_outage_it_selected(tmp_path, node, choice, start):
    case = node.analyze(tmp_path, outages=("erp",))
    assert choice in case.summary.selection
    assert round((leading_rows(case)[0].start_us - instant(start).us) / (60 * SECOND)) == 0


@pytest.mark.parametrize(
    ("node", "at"),
    [(with_kill(quiet_node(14), 30, 50), 13 * HOUR), (with_stop(quiet_node(), 30, 40), 5 * HOUR)],
    ids=["more than 12 hours", "short stop"],
)
def test_nobody_reports_an_old_or_short_outage_that_late(tmp_path, node, at):
    assert measured_subjects(answer(node, tmp_path, "erp", at=at)) == set()


def test_the_last_outage_does_not_hide_a_change_just_before_a_late_ticket(tmp_path):
    case = answer(with_kill(quiet_node(), 30, 50).update(296, VM, "-memory 256"), tmp_path, "erp", at=5 * HOUR)
    assert (measured_subjects(case), missing_from(brief_of(case), "06:56")) == ({VM}, [])


def test_a_ticket_with_an_end_only_mentions_the_earlier_outage(tmp_path):
    case = answer(with_kill(quiet_node(), 30, 50), tmp_path, "erp", at=5 * HOUR, ended=5 * HOUR + 20)
    assert measured_subjects(case) == set()
    assert missing_from(brief_of(case), "02:30", "02:50") == []


def test_an_earlier_outage_of_seconds_has_only_one_time(tmp_path):
    case = answer(with_kill(quiet_node(), 30, 30.2), tmp_path, "erp", at=5 * HOUR, ended=5 * HOUR + 20)
    assert "short earlier outage at 02:30" in brief_of(case)


@pytest.mark.parametrize(("at", "is_confirmed"), [(70, True), (55, False), ("Mar 14", True), ("Mar 13", False)])
def test_a_failure_long_after_a_ticket_confirms_only_a_date(tmp_path, at, is_confirmed):
    case = answer(with_kill(quiet_node(), 120, 140), tmp_path, "erp", at=at)
    assert case.reported[0].confirmed is is_confirmed


@pytest.mark.parametrize("stop", [(39.5, 41), (36, 38)], ids=["during", "just before"])
def test_a_requested_stop_leads_if_it_is_nearer_than_a_failure(tmp_path, stop):
    case = answer(with_stop(with_kill(quiet_node(2), 26, 29), *stop), tmp_path, "erp", at=40, ended=42)
    assert {row.planned for row in leading_rows(case) if not row.is_reported} == {True}
    assert leading_incident(case).impact_level is ImpactLevel.MINOR


def test_a_restart_of_some_seconds_does_not_displace_a_failure(tmp_path):
    case = answer(with_stop(with_kill(quiet_node(2), 26, 36), 41, 41.2), tmp_path, "erp", at=40, ended=48)
    assert "out-of-memory" in headline_rules(case)


@pytest.mark.parametrize("with_outage", [with_kill, with_stop])
@pytest.mark.parametrize(("at", "subjects"), [(35, {VM}), (100, set())], ids=["at that time", "later"])
def test_a_node_contains_its_guests(tmp_path, with_outage, at, subjects):
    case = answer(with_outage(quiet_node(2), 30, 50), tmp_path, "alpha", at=at, ended=at + 15)
    assert (measured_subjects(case), case.reported[0].confirmed) == (subjects, False)
    assert leading_incident(case).status is not Status.NO_FAILURE


def test_the_confirmed_subject_leads_and_its_outage_confirms_no_other(tmp_path):
    case = answer(with_kill(quiet_node(2), 30, 50), tmp_path, "wiki", "erp", at=35, ended=50)
    assert [(ticket.subject, ticket.confirmed) for ticket in case.reported] == [(CT, False), (VM, True)]
    assert measured_subjects(case) == {VM}
    assert case.reported[0].incident != case.summary.incident


@pytest.mark.parametrize(("subject", "line"), [("wiki", CONNTRACK), ("web", CONNTRACK), ("erp", NEIGHBORS)])
@pytest.mark.parametrize(("at", "is_related"), [(35, True), (90, False)], ids=["at that time", "later"])
def test_a_failure_without_a_row_leads_if_it_can_affect_the_subject(tmp_path, subject, line, at, is_related):
    node = quiet_node(2)
    for minute in range(30, 50):
        node.log(minute, line)
    case = answer(node, tmp_path, subject, at=at, ended=at + 15)
    assert ("reported-outage" not in headline_rules(case), case.reported[0].confirmed) == (is_related, False)


@pytest.mark.parametrize(("error", "is_related"), [("cluster not ready - no quorum?", True), (None, False)])
def test_a_lost_quorum_explains_only_a_guest_that_had_to_be_started(tmp_path, error, is_related):
    node = quiet_node(1).file("etc/pve/nodes/alpha/qemu-server/310.conf", "name: crm\n")
    node.log(20, "pmxcfs[1305]: [status] notice: node lost quorum")
    if error:
        upid = f"UPID:alpha:0000138F:000BE618:{second_of(30):X}:qmstart:310:ops@pve:"
        node.log(30, f"pvedaemon[731]: <ops@pve> starting task {upid}")
        node.log(30.1, f"pvedaemon[731]: <ops@pve> end task {upid} {error}")
    case = answer(node, tmp_path, "crm", at=30)
    assert ("quorum:alpha" in measured_subjects(case), "guest-start-failed" in headline_rules(case)) == (
        is_related,
    ) * 2


def test_the_related_failures_are_those_of_the_rules():
    rules = load_pack(examples=False).rules
    assert {rule for entry in RELATED_FAILURES for rule in entry.get("rules", ())} <= {rule.id for rule in rules}


@pytest.mark.parametrize(
    ("failed", "restarted", "ended", "is_confirmed"),
    [(60, None, None, False), (900, None, 1220, False), (900, None, None, True), (60, 1218, 1220, True)],
    ids=["since the day before", "outlasts the ticket", "noticed late", "back with the ticket"],
)
def test_a_service_that_failed_long_before_confirms_only_a_ticket_that_it_fits(
    tmp_path, failed, restarted, ended, is_confirmed
):
    lines = [(minute, "Started agent.service - An agent.") for minute in (1, restarted) if minute]
    lines += [(failed, "agent.service: Failed with result 'exit-code'."), (1260, "Reloading.")]
    log = "".join(f"{clock(at).replace(' ', 'T')}:00+0000 wiki systemd[1]: {text}\n" for at, text in sorted(lines))
    (tmp_path / "wiki.log").write_text(log)
    logs = (f"121={tmp_path / 'wiki.log'}",)
    case = answer(quiet_node(21), tmp_path, "wiki", at=1200, ended=ended, guest_logs=logs)
    assert (case.reported[0].confirmed, bool(measured_subjects(case))) == (is_confirmed, is_confirmed)
    assert "agent" in brief_of(case)


@pytest.mark.parametrize("minutes_per_row", [1, 30])
@pytest.mark.parametrize(("fall", "is_told"), [((120, 240), True), ((300, 340), False)], ids=["around", "later"])
def test_a_fall_of_traffic_around_a_ticket_is_told_at_any_resolution(tmp_path, minutes_per_row, fall, is_told):
    def values_at(end_s):
        load = SILENT if second_of(fall[0]) < end_s <= second_of(fall[1]) else BUSY
        return {"maxcpu": 2, **load._asdict()}

    archives = [("AVERAGE", minutes_per_row, 360 // minutes_per_row)]
    node = quiet_node().file(f"{DB}/pve2-vm/103", rrd_file("pve2-vm/103", second_of(360), values_at, archives))
    case = answer(node, tmp_path, "erp", at=150, ended=245)
    assert ("36 kB/s" in brief_of(case)) is is_told
    assert [(row.start_us, row.is_reported) for row in leading_rows(case)] == [(second_of(150) * 10**6, True)]


@pytest.mark.parametrize(
    ("edited", "rules", "is_cause"),
    [(14.9, FIREWALL, True), (5, FIREWALL, False), (14.9, f"{FIREWALL}IN ACCEPT\n", False)],
    ids=["with the fall", "earlier", "accepts everything"],
)
def test_a_firewall_that_admits_some_ports_is_the_cause_if_the_traffic_fell_with_its_edit(
    tmp_path, edited, rules, is_cause
):
    node = BusyNode().guest(CT, between(15, 99, SILENT), ",firewall=1").edit(edited, CT, "firewall/options")
    node.file("etc/pve/firewall/121.fw", rules).file("etc/pve/firewall/cluster.fw", "[OPTIONS]\nenable: 1\n")
    case = answer(node, tmp_path, "121", at=18)
    assert ("reported-outage-with-defect" in headline_rules(case)) is is_cause
    assert ("121.fw has a rule" in brief_of(case)) is is_cause


@pytest.mark.parametrize("ended", [80, None])
def test_the_notes_and_the_cause_of_a_reported_outage_are_in_its_brief(tmp_path, ended):
    statements = {"notes": ("03:05 Restarted Apache",), "cause": "A certificate had expired."}
    brief = brief_of(answer(with_kill(quiet_node(2), 60, 70), tmp_path, "wiki", at=40, ended=ended, **statements))
    assert missing_from(brief, "Restarted Apache", "had expired", "To determine") == ["To determine"]


def test_a_subject_may_be_typed_as_people_know_it(tmp_path):
    node = quiet_node(1).file("commands/ha-manager-status.txt", "quorum OK\nservice vm:310 (alpha, started)\n")
    node.file("etc/network/interfaces", "auto vmbr0\niface vmbr0 inet static\n  address 10.0.0.2/24\n")
    typed = {
        "VM 103 (erp)": VM,
        "10.0.0.50": CT,
        "alpha.example.org": "node:alpha",
        "web:10.0.0.2": "web:alpha",
        "Service pvestatd on alpha": "service:pvestatd@alpha",
        "310": "vm:310",
    }
    assert [ticket.subject for ticket in answer(node, tmp_path, *typed, at=30).reported] == list(typed.values())


@pytest.mark.parametrize("typed", ["VM 103 (wiki)", "10.0.0.5", "shop.example.org"])
def test_a_subject_that_only_resembles_one_is_refused(tmp_path, typed):
    with pytest.raises(UsageError, match="shows nothing with this"):
        answer(quiet_node(1), tmp_path, typed, at=30)


@pytest.mark.parametrize(
    ("unit", "is_needed"), [("pvestatd", True), ("pvescheduler", False), ("qmeventd", False), ("chrony", False)]
)
def test_a_web_interface_needs_only_some_services(tmp_path, unit, is_needed):
    node = quiet_node(1)
    node.log(20, f"systemd[1]: {unit}.service: Main process exited, code=killed, status=11/SEGV")
    node.log(20, f"systemd[1]: {unit}.service: Failed with result 'signal'.")
    node.log(40, f"systemd[1]: Started {unit}.service.")
    case = answer(node, tmp_path, "web", at=22, ended=38)
    assert ("reported-outage" not in headline_rules(case)) is is_needed


@pytest.mark.parametrize("subject", ["web", "wiki"])
@pytest.mark.parametrize(("nic", "is_related"), [("eno1", True), ("eno2", False), ("eno9", True)])
def test_a_nic_explains_no_ticket_for_what_is_known_to_use_another(tmp_path, subject, nic, is_related):
    bridge = "auto vmbr0\niface vmbr0 inet static\n  address 10.0.0.2/24\n  gateway 10.0.0.1\n  bridge-ports eno1\n"
    other = "auto eno2\niface eno2 inet static\n  address 10.9.0.2/24\n"
    node = quiet_node(1).file("etc/network/interfaces", f"iface eno1 inet manual\n{bridge}{other}")
    for minute in range(20, 40):
        node.log(minute, f"kernel: e1000e 0000:00:1f.6 {nic}: Detected Hardware Unit Hang:")
    case = answer(node, tmp_path, subject, at=22, ended=38)
    assert ("card-hung" in headline_rules(case)) is is_related


@pytest.mark.parametrize(("stop", "is_last"), [((200, 200.5), False), ((10, 10.5), True)], ids=["after", "before"])
def test_an_outage_is_not_called_the_last_if_a_short_stop_followed(tmp_path, stop, is_last):
    brief = brief_of(answer(with_stop(with_kill(quiet_node(), 30, 50), *stop), tmp_path, "erp", at=5 * HOUR))
    assert ("Its last logged outage" in brief, "05:20" in brief) == (is_last, not is_last)


@pytest.mark.parametrize(("ended", "is_reported"), [(45, True), (33, False)])
def test_the_time_of_a_ticket_is_not_added_to_a_measured_downtime(tmp_path, ended, is_reported):
    brief = brief_of(answer(with_kill(quiet_node(2), 30, 33), tmp_path, "erp", at=30, ended=ended))
    assert ("Unavailable (reported)" in brief, "then unavailable" in brief) == (is_reported, False)


@pytest.mark.parametrize(("at", "is_confirmed"), [(52, True), (100, False)])
def test_a_guest_that_a_boot_skipped_may_be_reported_as_late_as_a_failure(tmp_path, at, is_confirmed):
    node = quiet_node(2).update(20, VM, "-onboot 0")
    node.file("etc/pve/nodes/alpha/qemu-server/103.conf", "name: erp\nonboot: 0\n")
    node.log(30, "systemd-logind[90]: System is rebooting.")
    upid = f"UPID:alpha:0000138F:000BE618:{second_of(30.2):X}:qmshutdown:103:root@pam:"
    node.log(30.1, "systemd[1]: Stopping pve-guests.service - PVE guests...")
    node.log(30.2, f"pve-guests[507]: <root@pam> starting task {upid}")
    node.log(30.3, f"pve-guests[507]: <root@pam> end task {upid} OK")
    node.log(31, "systemd-journald[58]: Journal stopped")
    node.log(32, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP")
    case = answer(node.task(50, VM, "qmstart"), tmp_path, "erp", at=at)
    assert (case.reported[0].confirmed, "Start at boot" in case.summary.headline) == (is_confirmed, is_confirmed)


def with_quick_reboot(node):
    """Reboot the node, which is off for half a minute. The VM goes down with it."""
    upid = f"UPID:alpha:0000138F:000BE618:{second_of(30.2):X}:qmshutdown:103:root@pam:"
    node.log(30.1, "systemd-logind[90]: System is rebooting.")
    node.log(30.1, "systemd[1]: Stopping pve-guests.service - PVE guests...")
    node.log(30.2, f"pve-guests[507]: <root@pam> starting task {upid}")
    node.log(30.3, f"pve-guests[507]: <root@pam> end task {upid} OK")
    node.log(31.3, "systemd-journald[58]: Journal stopped")
    node.log(31.8, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP")
    return node.log(32.1, "systemd[1]: Startup finished in 4.1s (kernel) + 14.0s (userspace) = 18.1s.")


@pytest.mark.parametrize(
    ("at", "ended", "is_meant"),
    [(32, 33, True), (30, None, True), (34, None, True), (10, 60, False), (40, 41, False)],
    ids=str,
)
def test_the_reboot_of_a_node_lasts_as_long_as_its_guests_are_down(tmp_path, at, ended, is_meant):
    node = with_quick_reboot(quiet_node(2)).task(32.5, VM, "qmstart")
    case = node.analyze(tmp_path, outages=("alpha",), at=clock(at), ended=ended and clock(ended))
    assert (case.reported[0].confirmed, VM in measured_subjects(case)) == (is_meant, is_meant)


@pytest.mark.parametrize(("subject", "is_cause_told"), [("erp", True), ("alpha", False)])
def test_a_reboot_does_not_displace_the_reported_guest_that_stayed_off(tmp_path, subject, is_cause_told):
    node = with_quick_reboot(quiet_node(1).update(20, VM, "-onboot 0"))
    node.file("etc/pve/nodes/alpha/qemu-server/103.conf", "name: erp\nonboot: 0\n")
    node.file("commands/qm-list.txt", "VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n103 erp stopped 2048 32.00 0\n")
    case = answer(node, tmp_path, subject, at=50)
    is_told = "Start at boot" in case.summary.headline
    assert (case.reported[0].confirmed and is_told) is is_cause_told


@pytest.mark.parametrize(("at", "is_told"), [(31, True), (50, False)], ids=["at that time", "later"])
def test_an_unexplained_ticket_does_not_hide_the_outage_of_a_storage_at_its_time(tmp_path, at, is_told):
    node = quiet_node(2).file("etc/pve/storage.cfg", "nfs: nas\n\texport /nas\n\tserver 192.0.2.20\n\tcontent images\n")
    node.file("etc/pve/nodes/alpha/qemu-server/103.conf", "name: erp\nscsi0: nas:103/vm-103-disk-0.qcow2\n")
    for step in range(30):
        node.log(30 + step / 6, "pvestatd[1100]: storage 'nas' is not online")
    case = answer(node, tmp_path, "wiki", at=at, ended=at + 3)
    assert (measured_subjects(case), "Storage nas" in brief_of(case)) == (set(), is_told)


@pytest.mark.parametrize(("subject", "at", "is_told"), [("web", 33, True), ("web", 50, False), ("wiki", 33, False)])
def test_a_ticket_does_not_hide_the_planned_loss_of_what_its_subject_needs(tmp_path, subject, at, is_told):
    loss = OutageRow("quorum:alpha", "down", "logged", instant(30), instant(31), planned=True, incident="i-1")
    case = answer(quiet_node(1), tmp_path, subject, at=at)
    match = match_ticket(case.history.tickets[0], [], instant(60))
    assert find_planned_losses(CaseIndex(replace(case, outages=(loss,))), match) == [loss] * is_told


def with_stopped_corosync(node, first, last=None):
    node.log(first, "systemd[1]: Stopping corosync.service - Corosync Cluster Engine...")
    node.log(first, "corosync[900]: [MAIN  ] Node was shut down by a signal")
    node.log(first + 0.02, "corosync[900]: [MAIN  ] Corosync Cluster Engine exiting normally")
    node.log(first + 0.02, "systemd[1]: Stopped corosync.service - Corosync Cluster Engine.")
    node.log(first + 0.02, "pmxcfs[1305]: [status] notice: node lost quorum")
    if last is None:
        return node
    node.log(last, "systemd[1]: Started corosync.service - Corosync Cluster Engine.")
    node.log(last, "corosync[901]: [MAIN  ] Corosync Cluster Engine 3.1.7 starting up")
    node.log(last + 0.1, "pmxcfs[1305]: [status] notice: node has quorum")
    return node


@pytest.mark.parametrize(
    ("subject", "last", "ended", "is_answer"),
    [
        ("web", 35, None, True),
        ("web", 31.5, None, True),
        ("service:corosync", 35, None, True),
        ("lock:121", 35, None, True),
        ("wiki", 35, None, False),
        ("web", 30.1, None, False),
        ("web", 35, 55, False),
    ],
)
def test_a_stop_of_corosync_answers_a_ticket_about_management_if_it_fits(tmp_path, subject, last, ended, is_answer):
    case = answer(with_stopped_corosync(quiet_node(1), 30, last), tmp_path, subject, at=32, ended=ended)
    assert ("quorum:alpha" in measured_subjects(case), case.reported[0].confirmed) == (is_answer, False)


def test_a_stop_of_corosync_does_not_give_its_length_to_the_web_interface(tmp_path):
    case = answer(with_stopped_corosync(quiet_node(1), 30, 35), tmp_path, "web", at=32)
    assert {row.kind: row.duration_s for row in leading_rows(case)} == {"quorum": 306, "web": None}
    assert "web interface" not in case.summary.headline


@pytest.mark.parametrize(("subject", "is_ongoing"), [("web", True), ("quorum:alpha", True), ("wiki", False)])
def test_a_lasting_stop_of_corosync_is_ongoing_only_if_it_answers_the_ticket(tmp_path, subject, is_ongoing):
    case = answer(with_stopped_corosync(quiet_node(1), 30), tmp_path, subject, at=32)
    assert (case.summary.status is Status.ONGOING, bool(case.at_end.ongoing)) == (is_ongoing, is_ongoing)


@pytest.mark.parametrize(("with_outage", "is_confirmed"), [(with_kill, True), (None, False)])
def test_a_related_failure_is_not_said_to_be_another_incident(tmp_path, with_outage, is_confirmed):
    node = quiet_node(2)
    if with_outage:
        with_outage(node, 30, 50)
    else:
        for minute in range(30, 50):
            node.log(minute, NEIGHBORS)
    case = answer(node, tmp_path, "erp", at=35, ended=50)
    assert case.reported[0].confirmed is is_confirmed
    assert "another incident" not in case.summary.selection
