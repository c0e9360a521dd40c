"""A running guest whose port left its bridge is cut off until it gets one again. A guest that stops loses its port too."""

import pytest
from support.bundles.storage_logs import END, FILES, NODE, analyzed, epoch, reboot, stamp, task, task_of_boot

PORTS = {"vm:100": "2(tap100i0)", "ct:200": "3(veth200i0)", "ct:201": "4(veth201i0)", "uplink": "1(eno1)"}
VM_AND_CT = ("vm:100", "ct:200")


def ports(second, state, *owners):
    return [(second, f"kernel: vmbr0: port {PORTS[owner]} entered {state} state") for owner in owners]


STARTED = [
    *task(10, "qmstart", 100),
    *task(20, "vzstart", 200),
    *task(30, "vzstart", 201),
    *(line for second, guest in zip((11, 21, 31), PORTS, strict=False) for line in ports(second, "forwarding", guest)),
]
RESTART = [
    *ports(1000, "disabled", *VM_AND_CT, "uplink"),
    (1001, "systemd[1]: Stopped networking.service - Network initialization."),
    *ports(1003, "forwarding", "uplink"),
    (1004, "systemd[1]: Finished networking.service - Network initialization."),
]


def configured(nic):
    """Return the configurations of all guests with this line for their NIC."""
    return {path: f"{text}{nic}\n" for path, text in FILES.items() if path.startswith(NODE)}


def updates(second, options):
    return [(second, f"pvedaemon[80]: <root@pam> update {guest}: {options}") for guest in ("VM 100", "CT 200")]


def cut_off(*lines, nic="net0: bridge=vmbr0"):
    """Return the second at which each unreachable guest returned, or None."""
    report = analyzed(*STARTED, *lines, files=configured(nic))
    rows = (row for row in report.outages if row.effect == "unreachable" and row.subject in PORTS)
    return {row.subject: row.end and row.end.us // 10**6 - epoch(0) for row in rows}


def test_guests_stay_cut_off_after_a_restart_of_the_network():
    assert cut_off(*RESTART) == {"vm:100": None, "ct:200": None}


def test_one_reattached_guest_does_not_end_the_outage_of_the_other():
    assert cut_off(*RESTART, *ports(1300, "forwarding", "vm:100")) == {"vm:100": 1300, "ct:200": None}


def test_ports_that_leave_together_need_no_message_about_the_uplink():
    assert cut_off(*ports(1000, "disabled", *VM_AND_CT)) == {"vm:100": None, "ct:200": None}


def test_a_reboot_of_the_node_attaches_them_again():
    starts = [*task_of_boot(2100, "qmstart", 100), *task_of_boot(2110, "vzstart", 200)]
    returns = cut_off(*RESTART, *reboot(2000), *starts)
    assert set(returns) == set(VM_AND_CT)
    assert None not in returns.values()


@pytest.mark.parametrize(("returns", "expected"), [(True, END - 100), (False, None)])
def test_a_large_log_keeps_the_lines_that_decide(returns, expected):
    states = ("disabled", "forwarding")
    other = [
        (1100 + n, f"kernel: vmbr0: port 9(tap999i0) entered {state} state") for n in range(4000) for state in states
    ]
    attached = ports(END - 100, "forwarding", *VM_AND_CT) if returns else []
    assert cut_off(*ports(1000, "disabled", *VM_AND_CT), *other, *attached) == dict.fromkeys(VM_AND_CT, expected)


@pytest.mark.parametrize("first", [VM_AND_CT, ("vm:100", "uplink")])
def test_a_large_log_keeps_the_first_return_of_a_port_and_few_other_lines(first):
    states = ("disabled", "forwarding")
    other = [
        (1100 + 5 * number, f"kernel: vmbr0: port 9(tap999i0) entered {state} state")
        for number in range(700)
        for state in states
    ]
    guests = [owner for owner in first if owner != "uplink"]
    no_returns = [
        *ports(1003, "forwarding", "uplink"),
        *ports(1020, "blocking", *guests),
        (1021, "kernel: fwbr100i0: port 1(fwln100i0) entered forwarding state"),
    ]
    returns = [*ports(END - 300, "forwarding", *guests), *ports(END - 100, "forwarding", *guests)]
    lines = (*ports(1000, "disabled", *first), *no_returns, *other, *returns)
    assert cut_off(*lines) == dict.fromkeys(guests, END - 300)
    assert sum(event.kind == "bridge_port_state" for event in analyzed(*STARTED, *lines).events) < 30


HARMLESS = {
    "a guest disables its NIC": ports(1000, "disabled", "ct:200"),
    "the uplink loses its link": [*ports(1000, "disabled", "uplink"), *ports(1001, "forwarding", "uplink")],
    "a reload": [*ports(1000, "disabled", *VM_AND_CT), *ports(1002, "forwarding", *VM_AND_CT)],
    "two stop tasks": [*task(998, "qmstop", 100), *task(998, "vzstop", 200), *ports(1000, "disabled", *VM_AND_CT)],
    "two deleted pairs": [*ports(1000, "disabled", "ct:200", "ct:200", "ct:201", "ct:201")],
    "two guests that end": [
        *ports(1000, "disabled", *VM_AND_CT),
        (1000, "systemd[1]: 100.scope: Deactivated successfully."),
        (1001, "qmeventd[90]: Starting cleanup for 100"),
        (1001, "systemd[1]: pve-container@200.service: Deactivated successfully."),
    ],
    "a shutdown of the node": [*reboot(1000), *ports(1020, "disabled", *VM_AND_CT, "uplink")],
    "the last seconds of the log": ports(END - 5, "disabled", *VM_AND_CT),
}


@pytest.mark.parametrize("name", HARMLESS)
def test_other_disabled_ports_cut_off_no_guest(name):
    assert cut_off(*HARMLESS[name]) == {}


LEFT = ports(1000, "disabled", *VM_AND_CT)


@pytest.mark.parametrize("options", ["-delete net0", "-delete ide2,net0", "-net0 bridge=vmbr0,queues=4"])
def test_an_update_of_the_nics_explains_their_ports(options):
    assert cut_off(*updates(998, options), *LEFT) == {}


@pytest.mark.parametrize("nic", ["net1: bridge=vmbr0", "net0: bridge=vmbr1"])
@pytest.mark.parametrize("later", [[], [*task(2000, "qmstop", 100), *task(2100, "qmstart", 100)]])
def test_a_nic_that_is_no_longer_on_the_bridge_needs_no_port(nic, later):
    assert cut_off(*LEFT, *later, nic=nic) == {}


def test_a_nic_whose_firewall_is_enabled_has_another_port():
    new = [(1001, f"kernel: vmbr0: port 7(fwpr{vmid}p0) entered forwarding state") for vmid in (100, 200)]
    assert cut_off(*LEFT, *new) == {}


@pytest.mark.parametrize(
    "earlier",
    [
        updates(998, "-delete net1"),
        updates(998, "-memory 1024"),
        updates(900, "-net0 bridge=vmbr0,rate=10"),
        [*updates(980, "-net0 bridge=vmbr0,tag=5"), *ports(981, "forwarding", *VM_AND_CT)],
    ],
    ids=["another NIC", "another option", "long before", "already applied"],
)
def test_other_updates_do_not_hide_a_lost_bridge(earlier):
    assert cut_off(*earlier, *LEFT) == {"vm:100": None, "ct:200": None}


def test_a_move_to_another_bridge_ends_the_outage_and_does_not_erase_it():
    moved = [(second, text.replace("vmbr0", "vmbr1")) for second, text in ports(1300, "forwarding", *VM_AND_CT)]
    lines = (*LEFT, *updates(1299, "-net0 bridge=vmbr1"), *moved)
    assert cut_off(*lines, nic="net0: bridge=vmbr1") == {"vm:100": 1300, "ct:200": 1300}


def test_the_bridge_of_a_vlan_belongs_to_the_configured_one():
    tagged = [(second, text.replace("vmbr0", "vmbr0v20")) for second, text in LEFT]
    assert cut_off(*tagged, nic="net0: bridge=vmbr0,tag=20") == {"vm:100": None, "ct:200": None}


@pytest.mark.parametrize(("lines", "expected"), [(updates(998, "-delete net0"), set()), ([], set(VM_AND_CT))])
def test_the_log_decides_without_a_configuration(lines, expected):
    report = analyzed(*STARTED, *lines, *LEFT, files=dict.fromkeys(FILES, ""))
    assert {row.subject for row in report.outages if row.effect == "unreachable"} == expected


@pytest.mark.parametrize("is_share_mounted", [True, False])
def test_a_restart_that_leaves_the_interfaces_up_is_no_outage(is_share_mounted):
    kept = "networking[91]: networking: not deconfiguring network interfaces: network file systems still mounted."
    case = analyzed(
        *task(10, "qmstart", 100),
        (END - 300, "systemd[1]: Stopping networking.service - Network initialization..."),
        *([(END - 300, kept)] if is_share_mounted else []),
        (END - 299, "systemd[1]: Stopped networking.service - Network initialization."),
        (END - 299, "systemd[1]: Starting networking.service - Network initialization..."),
        (END - 294, "systemd[1]: Finished networking.service - Network initialization."),
    )
    assert ("cut off" in case.summary.headline) is not is_share_mounted


@pytest.mark.parametrize("duration_s", [20, 900])
def test_vms_that_finish_their_live_migrations_together_are_not_cut_off(duration_s):
    source, target = [], []
    for vmid in (100, 101):
        began = 1500 - duration_s
        (_, start), (_, end) = task(began, "qmigrate", vmid)
        source += [
            *task(10, "qmstart", vmid),
            (11, f"kernel: vmbr0: port {vmid}(tap{vmid}i0) entered forwarding state"),
        ]
        source += [
            (began, start),
            (1500, f"kernel: vmbr0: port {vmid}(tap{vmid}i0) entered disabled state"),
            (1501, end),
        ]
        target += task(began + 1, "qmstart", vmid)
    log = "".join(
        f"{stamp(second).isoformat()} beta {text.replace('alpha', 'beta')}\n" for second, text in sorted(target)
    )
    case = analyzed(*source, files={"beta/var/log/syslog": log})
    assert [row.subject for row in case.outages if row.effect == "unreachable"] == []
