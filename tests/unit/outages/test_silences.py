"""Guests that were running but out. Each fault comes after its harmless twins, whose metrics look the same."""

import pytest
from support.bundles.busy_guests import BUSY, CUT_OFF, SILENT, BusyNode, Load, between, minute_of, second_of
from support.bundles.pve import case
from support.bundles.query_outputs import query_output
from support.checks.case_facts import cause_rule, leading_rows
from support.checks.invariants import find_contradictions

from pveforensics.case.document import make_document
from pveforensics.report.brief.html import brief_html

CT, VM, COPY = "ct:121", "vm:103", "ct:131"
ADDRESS = "10.0.0.50/24"
FALL = between(15, 22, SILENT)
LEAVES = between(15, 99, SILENT)
SPINNING = Load(netin=0, netout=0, diskwrite=0, cpu=0.5)
UNWRITTEN = BUSY._replace(diskwrite=0)
DEVICE = "-net0 virtio=BC:24:11:00:01:03,bridge=vmbr0"
FIREWALL = "/etc/pve/firewall/121.fw"
ACCEPT = "IN ACCEPT -p tcp -dport 80"


def outages_of(node):
    """Return the guest, the witness and the minutes of each state that claims an outage."""
    states = case(node.files(), rules=False).history.intervals
    claims = (state for state in states if state.state in ("silenced", "stalled", "reconnected"))
    return [(claim.guest, claim.fields["how"], minute_of(claim.start), minute_of(claim.end)) for claim in claims]


def near(*minutes):
    return tuple(pytest.approx(minute, abs=0.35) if minute else None for minute in minutes)


def edited(course, *minutes, step_s=10):
    node = BusyNode(step_s=step_s).guest(CT, course)
    for minute in minutes:
        node.edit(minute, CT)
    return node


def updated(first, second):
    return BusyNode().guest(VM, FALL).update(14.9, VM, first).update(21.9, VM, second)


def with_copy(course, start=14, stop=22, device="", settings="onboot: 1\n"):
    node = BusyNode().guest(CT, course, address=ADDRESS)
    node.guest(COPY, between(start, stop, SILENT, None), device, settings, ADDRESS).task(start, COPY, "vzstart")
    return node.task(stop, COPY, "vzshutdown") if stop < 40 else node


def with_firewall(course, content, *edits, settings="onboot: 1\n"):
    node = BusyNode().guest(CT, course, ",firewall=1", settings).file(FIREWALL[1:], content)
    for minute, fields in edits:
        node.recorded(minute, f"file {FIREWALL} is edited ({fields})")
    return node.file("etc/pve/firewall/cluster.fw", "[OPTIONS]\nenable: 1\n")


def with_mtu(course, mtu, device=""):
    node = BusyNode().guest(CT, course, device).recorded(0.2, "nic eno1,vmbr0 is up (mtu=1500)")
    for name in ("eno1", "vmbr0"):
        node.recorded(15, f"nic {name} is up (was=up age=1 mtu={mtu})")
        node.recorded(22, f"nic {name} is up (was=up age=1 mtu=1500)")
    return node


def ended_by(task, load, before=BUSY):
    return BusyNode().guest(VM, between(15, 22, load, before)).task(22, VM, task)


def with_jumbo_frames(guest, device=""):
    interfaces = "auto vmbr0\niface vmbr0 inet manual\n\tbridge-ports eno1\n\tmtu 9000\n"
    node = BusyNode().guest(guest, FALL, device).file("etc/network/interfaces", interfaces)
    command = "sudo[410]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu"
    return node.log(15, f"{command} 1500").log(22, f"{command} 9000")


def reset_by_cron(before):
    upid = f"UPID:alpha:0000138F:000BE618:{second_of(22):X}:qmreset:103:root@pam:"
    node = BusyNode().guest(VM, between(15, 22, SPINNING, before))
    node.log(22, "CRON[770]: (root) CMD (/usr/sbin/qm reset 103)").log(22, f"qm[771]: <root@pam> starting task {upid}")
    return node.log(22.02, f"qm[771]: <root@pam> end task {upid} OK")


NO_WAY_OUT = f"[OPTIONS]\nenable: 0\npolicy_out: DROP\n[RULES]\n{ACCEPT}\n"
OPEN = f"[OPTIONS]\nenable: 1\n[RULES]\n{ACCEPT}\nIN DROP -p tcp -dport 22\n"
RULE_ADDED = f'option=rules new="{ACCEPT}"'
SWITCHED = ((15, "option=enable old=0 new=1"), (22, "option=enable old=1 new=0"))
HARMLESS = {
    "the users leave and return": edited(FALL),
    "the users leave after an edit": edited(LEAVES, 14.9, 30),
    "only the return has an edit": edited(FALL, 10, 21.9),
    "the traffic had ended before the edit": edited(FALL, 15.8, 21.9),
    "the traffic continues between two edits": edited(lambda _: BUSY, 14.9, 21.9),
    "a burst ends and another begins": edited(lambda minute: BUSY if 13 <= minute % 9 + 9 < 15 else SILENT, 14.9, 21.9),
    "a long burst ends like the earlier ones": edited(
        lambda minute: SILENT if minute < 4 or 5 <= minute < 8.5 else FALL(minute), 14.9, 21.9
    ),
    "the guest is idle": edited(between(15, 22, SILENT, SILENT._replace(netout=4)), 14.9, 21.9),
    "the guest is stopped between two edits": edited(between(15, 22, None), 14.9, 21.9),
    "the guest is paused between two edits": (
        updated(f"{DEVICE},rate=50", DEVICE).task(15, VM, "qmpause").task(22, VM, "qmresume")
    ),
    "the edits are of another guest": edited(FALL).guest(COPY).edit(14.9, COPY).edit(21.9, COPY),
    "the edits are of the memory": updated("-memory 1024", "-memory 512"),
    "the edits are of the tags": updated("-tags a", "-tags b"),
    "a tool sets the same value twice": updated(DEVICE, DEVICE),
    "the copy runs in another VLAN": with_copy(FALL, device=",tag=9"),
    "the copy is disconnected": with_copy(FALL, device=",link_down=1"),
    "the copy draws no traffic": with_copy(lambda _: BUSY),
    "the users leave for good when the copy starts": with_copy(LEAVES, start=14.5),
    "the users leave and return while the copy runs": with_copy(FALL, start=8, stop=30),
    "a firewall gets its rule at once": with_firewall(LEAVES, OPEN, (15, "option=enable new=1"), (15.5, RULE_ADDED)),
    "a firewall gets its rule first": with_firewall(LEAVES, OPEN, (10, RULE_ADDED), (15, "option=enable new=1")),
    "a new guest is set up": with_firewall(
        lambda _: SILENT, OPEN, (15, "option=enable new=1"), (22, RULE_ADDED), settings=""
    ),
    "a client without services has a firewall": with_firewall(lambda _: BUSY, "[OPTIONS]\nenable: 0\n", *SWITCHED),
    "a server may not open connections": with_firewall(lambda _: BUSY, NO_WAY_OUT, *SWITCHED),
    "existing connections outlast a closed firewall": with_firewall(
        lambda _: BUSY, OPEN, (15, f'option=rules old="{ACCEPT}"'), (22, RULE_ADDED)
    ),
    "only the rate limit of a VM changes": updated(f"{DEVICE},rate=0.5", f"{DEVICE},rate=100"),
    "a container is throttled": edited(between(15, 22, Load(netout=10**6), Load(netout=10**8)), 14.9, 21.9),
    "a cron job resets a VM with its usual load": reset_by_cron(BUSY._replace(cpu=0.5)),
    "a VM never had the jumbo frames of its bridge": with_jumbo_frames(VM),
    "the MTU is raised": with_mtu(FALL, 9000),
    "the MTU still fits the guest": with_mtu(FALL, 1400, ",mtu=1300"),
    "a small MTU has no effect": with_mtu(lambda _: BUSY, 1400),
    "an idle VM is reset": ended_by("qmreset", SPINNING._replace(cpu=0.01)),
    "a computing VM still replies": ended_by("qmreset", SPINNING._replace(netout=9000)),
    "a computing VM still writes": ended_by("qmreset", SPINNING._replace(diskwrite=500)),
    "a computing VM obeys a reboot": ended_by("qmreboot", SPINNING),
    "a VM waits for its installation": ended_by("qmreset", SPINNING, before=SPINNING),
    "only the reply to a thaw is lost": BusyNode().guest(VM).failed_thaw(17, VM),
    "a VM that hardly writes fails to thaw": BusyNode().guest(VM, between(14, 15, BUSY, UNWRITTEN)).failed_thaw(17, VM),
}


@pytest.mark.parametrize("name", HARMLESS)
def test_a_fall_without_its_second_witness_is_no_outage(name):
    assert outages_of(HARMLESS[name]) == []


def rebooting(minute):
    return None if 18 <= minute < 18.3 else FALL(minute)


RULE_DISABLED = ((15, f'option=rules old="{ACCEPT}"'), (22, RULE_ADDED))
FAULTS = {
    "two edits of a container": (edited(FALL, 14.9, 21.9), CT, "edits", 15, 22.1),
    "two edits after an earlier outage": (
        edited(lambda minute: SILENT if 3 <= minute < 8 else FALL(minute), 14.9, 21.9),
        *(CT, "edits", 15, 22.1),
    ),
    "a reboot and a futile edit in between": (edited(rebooting, 14.9, 19, 21.9), CT, "edits", 15, 22.1),
    "two edits of a network device": (updated(f"{DEVICE},tag=3", DEVICE), VM, "edits", 15, 22.1),
    "two edits of a firewall": (
        edited(FALL).edit(14.9, CT, "firewall/options").edit(21.9, CT, "firewall/rules"),
        *(CT, "edits", 15, 22.1),
    ),
    "a guest that only receives": (
        edited(between(15, 22, SILENT, SILENT._replace(netin=9000)), 14.9, 21.9),
        *(CT, "edits", 15, 22.1),
    ),
    "a copy with the same address": (with_copy(FALL, start=14.5), CT, "address", 15, 22.1),
    "a disabled rule": (with_firewall(lambda _: SILENT, OPEN, *RULE_DISABLED), CT, "firewall_in", 15, 22),
    "a firewall without rules": (with_firewall(FALL, "[OPTIONS]\nenable: 0\n", *SWITCHED), CT, "firewall", 15, 22.1),
    "a client may not open connections": (with_firewall(FALL, NO_WAY_OUT, *SWITCHED), CT, "firewall_out", 15, 22.1),
    "a wrong VLAN beside a rate limit": (updated(f"{DEVICE},rate=5,tag=3", DEVICE), VM, "edits", 15, 22.1),
    "a VM spins until a cron job resets it": (reset_by_cron(BUSY), VM, "spinning", 15, 22.1),
    "a container loses its jumbo frames": (with_jumbo_frames(CT), CT, "mtu", 15, 22.1),
    "a VM loses the MTU of its bridge": (with_jumbo_frames(VM, ",mtu=1"), VM, "mtu", 15, 22.1),
    "a small MTU": (with_mtu(FALL, 1280), CT, "mtu", 15, 22.1),
    "a VM spins until its reset": (ended_by("qmreset", SPINNING), VM, "spinning", 15, 22.1),
    "a VM spins until its stop": (ended_by("qmstop", SPINNING), VM, "spinning", 15, 22),
    "a late thaw": (BusyNode().guest(VM, between(15, 22, UNWRITTEN)).failed_thaw(17, VM), VM, "thaw", 15, 22.1),
    "no thaw": (BusyNode().guest(VM, between(15, 99, UNWRITTEN)).failed_thaw(17, VM), VM, "thaw", 15, None),
}


@pytest.mark.parametrize("name", FAULTS)
def test_a_second_witness_makes_an_outage_of_a_fall(name):
    node, guest, witness, *edges = FAULTS[name]
    assert outages_of(node) == [(guest, witness, *near(*edges))]


@pytest.mark.parametrize("offset", [0, 0.2, 0.5, 0.9])
def test_the_edges_from_averages_are_bounds_that_hold(tmp_path, offset):
    start, end = 15 + offset, 22 + offset
    result = edited(between(start, end, SILENT), start, end, step_s=None).analyze(tmp_path)
    (row,) = leading_rows(result)
    assert (row.effect, row.basis, row.start_bound, row.end_bound) == ("unreachable", "inferred", "earliest", "latest")
    assert start - 1 <= minute_of(row.start) <= start + 0.01
    assert end <= minute_of(row.end) <= end + 2


def rules_found(result):
    return {finding.rule for finding in result.findings}


def commands_of(result):
    steps = [step for repair in result.repairs for step in repair.steps]
    return "\n".join(step.command or "" for step in (*steps, *(advised.remedy for advised in result.steps)))


def test_a_defect_without_an_effect_is_only_a_risk():
    result = case(HARMLESS["a small MTU has no effect"].files())
    assert rules_found(result) == {"guest-network-was-at-risk"}
    assert not result.outages


def test_a_firewall_that_is_still_closed_is_dated_by_the_traffic():
    closed = with_firewall(LEAVES, "[OPTIONS]\nenable: 1\n").request(14.9, "cluster/firewall/options")
    result = case(closed.files())
    (row,) = leading_rows(result)
    assert (row.subject, row.effect, minute_of(row.start), row.end) == (CT, "unreachable", *near(15, None))
    assert "guest-firewall-closed" not in rules_found(result)


def test_a_stopped_copy_is_not_started_and_its_start_at_boot_is_a_risk():
    result = case(with_copy(FALL, start=14.5).files())
    assert "address-taken-at-boot" in rules_found(result)
    assert "pct set 131 --onboot 0" in commands_of(result)
    assert "start 131" not in commands_of(result)


@pytest.mark.parametrize(("address", "may_start"), [(ADDRESS, False), ("10.0.0.51/24", True)])
def test_no_repair_starts_a_guest_whose_address_was_taken_after_its_stop(address, may_start):
    node = BusyNode().guest(CT, between(15, 99, None), address=ADDRESS).task(15, CT, "vzshutdown")
    node.guest(COPY, between(20, 99, BUSY, None), address=address).task(20, COPY, "vzstart")
    assert ("pct start 121" in commands_of(case(node.files()))) is may_start


@pytest.mark.parametrize(("copy", "rule"), [(BUSY, "address-conflict"), (None, "address-taken-at-boot")])
def test_an_address_that_is_set_inside_a_container_is_in_use(copy, rule):
    rows = [{"vmid": 121, "option": "net0", "address": "10.0.0.50", "prefix": 24}]
    node = BusyNode().guest(CT).guest(COPY, lambda _: copy, address=ADDRESS)
    assert rule not in rules_found(case(node.files()))
    node.file("commands/addresses.txt", query_output("alpha", "container_addresses", rows, "2026-03-14T02:40:00+0000"))
    assert rule in rules_found(case(node.files()))


def on_vlan(*courses, untagged=lambda _: BUSY):
    node = BusyNode().guest("vm:109", untagged)
    for vmid, course in enumerate(courses, 103):
        node.guest(f"vm:{vmid}", course, ",tag=20")
    return node


DEAD = between(15, 22, CUT_OFF)
TICKET = {"outages": ("103",), "at": "02:17", "ended": "02:24"}


@pytest.mark.parametrize(
    "node",
    [on_vlan(FALL, FALL), on_vlan(DEAD), on_vlan(DEAD, DEAD, FALL), on_vlan(DEAD, DEAD, untagged=DEAD)],
    ids=["broadcasts arrive", "one guest", "a third guest receives", "no other guest receives"],
)
def test_a_fall_only_dates_a_ticket_unless_a_whole_network_is_silent(tmp_path, node):
    result = node.analyze(tmp_path, **TICKET)
    (row,) = result.outages
    assert (row.subject, row.basis, minute_of(row.start), minute_of(row.end)) == (VM, "reported", *near(15, 22))
    assert not result.reported[0].confirmed


@pytest.mark.parametrize("times", [{"at": "02:30", "ended": "02:38"}, {"at": "02:17", "ended": "02:35"}])
def test_a_fall_at_other_times_does_not_date_a_ticket(tmp_path, times):
    result = on_vlan(FALL).analyze(tmp_path, **TICKET | times)
    assert [(row.start, row.end) for row in result.outages] == [(result.reported[0].start, result.reported[0].end)]


def test_a_silent_vlan_confirms_a_ticket_and_needs_one(tmp_path):
    node = on_vlan(DEAD, between(15, 22, CUT_OFF, SILENT))
    assert not node.analyze(tmp_path).outages
    result = node.analyze(tmp_path, **TICKET)
    rows = [(row.subject, row.basis, minute_of(row.start), minute_of(row.end)) for row in leading_rows(result)]
    assert rows == [(guest, "inferred", *near(15, 22.1)) for guest in (VM, "vm:104")]
    assert all(finding.needs_ticket for finding in result.findings)


@pytest.mark.parametrize(("at", "ended", "is_cause"), [("02:17", "02:24", True), ("02:03", "02:09", False)])
def test_a_ticket_makes_a_cause_of_a_risk_of_its_time_but_no_measured_outage(tmp_path, at, ended, is_cause):
    result = HARMLESS["a small MTU has no effect"].analyze(tmp_path, outages=("121",), at=at, ended=ended)
    (row,) = result.outages
    assert row.is_reported
    assert (cause_rule(result) == "reported-outage-with-defect") is is_cause
    assert (minute_of(row.start), minute_of(row.end)) == (near(15, 22) if is_cause else near(3, 9))


def test_the_graph_has_the_period_and_the_changes_of_its_guest(tmp_path):
    result = edited(FALL, 14.9, 21.9).guest(COPY).edit(18, COPY).analyze(tmp_path)
    (graph,) = result.metrics
    assert (graph.guest, minute_of(graph.at), minute_of(graph.until)) == (CT, *near(15, 22.1))
    assert tuple(map(minute_of, graph.actions)) == near(14.9, 21.9)
    assert {point.value for point in graph.charts[0].series[0].points} == {0, BUSY.netout}
    assert brief_html(make_document(result)).count('<line class="change"') == 2
    assert not find_contradictions(result)


def test_the_report_about_one_guest_has_no_graph_of_another(tmp_path):
    result = on_vlan(DEAD, DEAD).analyze(tmp_path, guest="104", **TICKET)
    assert {graph.guest for graph in result.metrics} <= {"vm:104"}


def test_a_failed_guest_whose_address_a_restored_copy_has_taken_is_not_started():
    node = BusyNode().guest(VM, between(15, 99, None)).task(1, VM, "qmstart")
    node.log(15, "kernel: oom-kill:constraint=CONSTRAINT_NONE,task_memcg=/qemu.slice/103.scope,task=kvm,pid=4103,uid=0")
    node.log(15, "kernel: Out of memory: Killed process 4103 (kvm) total-vm:9000kB, anon-rss:8000kB")
    node.log(15, "systemd[1]: 103.scope: Failed with result 'oom-kill'.")
    assert "qm start 103" in commands_of(case(node.files()))
    node.guest("vm:104", between(20, 99, BUSY, None))
    node.file("etc/pve/nodes/alpha/qemu-server/104.conf", f"memory: 512\nnet0: {DEVICE.partition(' ')[2]}\n")
    assert "qm start 103" not in commands_of(case(node.files()))


@pytest.mark.parametrize("load", [UNWRITTEN, SPINNING], ids=["left frozen", "spinning"])
def test_a_hang_is_over_after_a_stop_and_a_start(load):
    node = BusyNode().guest(VM, lambda minute: None if 22 <= minute < 24 else between(15, 22, load)(minute))
    if load is UNWRITTEN:
        node.failed_thaw(17, VM)
    found = case(node.task(22, VM, "qmstop").task(24, VM, "qmstart").files())
    assert ([row.effect for row in found.outages], found.summary.status) == (["hung", "down"], "recovered")


@pytest.mark.parametrize(
    ("option", "minute", "is_reported"),
    [("until", 10, False), ("since", 30, False), ("until", 30, True), ("since", 10, True)],
)
def test_a_fall_counts_only_in_the_selected_time(tmp_path, option, minute, is_reported):
    found = edited(FALL, 14.9, 21.9).analyze(tmp_path, **{option: f"2026-03-14T02:{minute}:00Z"})
    assert bool(found.outages) is is_reported


@pytest.mark.parametrize(("device", "end"), [("", 18), (",mtu=1500", 22)])
def test_a_start_ends_the_defect_of_a_container_that_inherits_its_mtu(device, end):
    node = with_mtu(lambda _: BUSY, 1400, device).task(1, CT, "vzstart").task(17, CT, "vzstop").task(18, CT, "vzstart")
    states = case(node.files(), rules=False).history.intervals
    assert tuple(minute_of(state.end) for state in states if state.state == "exposed") == near(end)


@pytest.mark.parametrize(("course", "is_outage"), [(LEAVES, True), (lambda _: BUSY, False)])
def test_a_way_out_that_is_still_closed_needs_a_fall_or_a_ticket(tmp_path, course, is_outage):
    node = with_firewall(course, NO_WAY_OUT.replace("enable: 0", "enable: 1")).request(14.9, "cluster/firewall/options")
    result = case(node.files())
    assert bool(result.outages) is is_outage
    assert not find_contradictions(result)
    cause = cause_rule(node.analyze(tmp_path, outages=("121",), at="02:17"))
    assert cause == ("guest-disconnected" if is_outage else "reported-outage-with-defect")


@pytest.mark.parametrize(("course", "is_conflict"), [(lambda _: BUSY, False), (FALL, True)])
def test_a_common_address_of_cloud_init_keeps_a_vm_stopped_only_if_the_traffic_showed_a_conflict(course, is_conflict):
    settings = f"onboot: 1\nide2: local-lvm:vm-103-cloudinit,media=cdrom\nipconfig0: ip={ADDRESS}\n"
    node = BusyNode().guest(VM, course, settings=settings)
    node.guest("vm:104", between(14.5, 22, BUSY, None), settings=settings.replace("103", "104"))
    commands = commands_of(case(node.task(14.5, "vm:104", "qmstart").task(22, "vm:104", "qmshutdown").files()))
    assert ("--onboot 0" in commands, "qm start 104" in commands) == (is_conflict, not is_conflict)
