"""An output from inside a guest says nothing about its node, and that of a node counts wherever it is saved."""

import pytest
from support.bundles.pve import case
from support.bundles.storage_logs import NODE, analyzed, rules, stamp
from support.checks.case_facts import fields_of, headline_rules, main_failure

FULL = "Filesystem     1K-blocks   Used Available Use% Mounted on\n{}       498900 498900    0  100% /\n"
FULL_DISK = FULL.format("/dev/sda1")
ADDRESSES = """1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000
    inet 127.0.0.1/8 scope host lo
2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP group default qlen 1000
    link/ether {} brd ff:ff:ff:ff:ff:ff
    inet 192.0.2.101/24 brd 192.0.2.255 scope global eth0
"""
FAILED_UNITS = """  UNIT               LOAD   ACTIVE SUB    DESCRIPTION
● networking.service loaded failed failed Raise network interfaces

1 loaded units listed.
"""
SETUP = {
    f"{NODE}/lxc/202.conf": "hostname: shop\nnet0: name=eth0,bridge=vmbr0,hwaddr=BC:24:11:00:02:02\n",
    f"{NODE}/lxc/203.conf": "hostname: network\narch: amd64\n",
    f"{NODE}/lxc/204.conf": "hostname: alpha\narch: amd64\n",
    "alpha/etc/network/interfaces": "iface eno1 inet manual\n\nauto vmbr0\niface vmbr0 inet static\n"
    "\taddress 192.0.2.1/24\n\tgateway 192.0.2.254\n\tbridge-ports eno1\n",
}


def with_files(files):
    return analyzed(files=SETUP | files)


def added_rules(report):
    return rules(report) - rules(with_files({}))


def left_out(report):
    return [entry.path for entry in report.not_read if not entry.damage]


@pytest.mark.parametrize(
    "text", [FULL_DISK, ADDRESSES.format("02:00:00:00:00:01"), FAILED_UNITS], ids=["df", "ip", "units"]
)
def test_an_output_is_a_fault_of_the_node_only_outside_the_directory_of_a_guest(text):
    assert added_rules(with_files({"alpha/state.txt": text}))
    assert not added_rules(with_files({"alpha/ct202/state.txt": text}))


@pytest.mark.parametrize(
    ("path", "text"),
    [
        ("alpha/CT-202/df.txt", FULL.format("/dev/mapper/pve-vm--202--disk--0")),
        ("alpha/guests/202/df.txt", FULL.format("rpool/data/subvol-202-disk-0")),
        ("alpha/shop/df.txt", FULL_DISK),
        ("vm100/df.txt", FULL_DISK),
        ("alpha/ct999/df.txt", FULL_DISK),
        ("alpha/ct202-df.txt", FULL_DISK),
        ("alpha/df.txt", f"root@shop:~# df\n{FULL_DISK}"),
        ("alpha/df.txt", f"root@alpha:~# pct exec 202 -- df\n{FULL_DISK}"),
        ("alpha/ip.txt", ADDRESSES.format("bc:24:11:00:02:02")),
        ("alpha/ct202/routes.txt", "default via 192.0.2.254 dev eth0 onlink linkdown\n"),
        ("alpha/ct202/etc/hostname", "shop\n"),
        ("alpha/ct202/etc/timezone", "Asia/Tokyo\n"),
        ("alpha/ct202/etc/network/interfaces", "auto eth0\niface eth0 inet dhcp\n"),
    ],
)
def test_a_file_of_a_guest_is_listed_and_left_out(path, text):
    report = with_files({path: text})
    assert not added_rules(report)
    assert [node.name for node in report.nodes] == ["alpha"]
    assert left_out(report) == [path]


@pytest.mark.parametrize(
    "files",
    [
        {"alpha/ct202/df.txt": FULL.format("/dev/mapper/pve-root")},
        {"alpha/ct202/df.txt": f"root@alpha:~# df\n{FULL_DISK}"},
        {"alpha/network/df.txt": FULL_DISK, "alpha/network/routes.txt": "default via 192.0.2.254 dev vmbr0\n"},
        {"ct202/df.txt": FULL_DISK, "ct202/syslog": f"{stamp(0).isoformat()} alpha pvestatd[9]: starting server\n"},
        {"ct202-outage/alpha/df.txt": FULL_DISK},
        {"alpha/2026/df.txt": FULL_DISK},
        {"alpha/df.txt": f"root@alpha:~# pct exec 202 -- uptime\n up 3 min\nroot@alpha:~# df\n{FULL_DISK}"},
    ],
    ids=["volume", "prompt", "bridge beside it", "log beside it", "named ticket", "no VMID", "next command"],
)
def test_the_full_disk_of_a_node_counts_although_a_guest_is_named(files):
    assert "root-full" in rules(with_files(files))


@pytest.mark.parametrize(("guest", "is_of_node"), [("ct202", True), ("vm100", False)])
def test_only_a_vm_has_a_pool_of_its_own(guest, is_of_node):
    status = "  pool: tank\n state: DEGRADED\nconfig:\n\n\tNAME STATE READ WRITE CKSUM\n\ttank DEGRADED 0 0 0\n"
    assert bool(added_rules(with_files({f"alpha/{guest}/zpool.txt": status}))) == is_of_node


def test_the_configuration_of_a_guest_is_read_in_its_directory():
    assert left_out(with_files({"alpha/ct205/205.conf": "rootfs: thin:vm-205-disk-0,size=8G\n"})) == []


@pytest.mark.parametrize(
    ("line", "is_route"),
    [("86:f0:18:98:05:c2 dev eno1 master vmbr0", False), ("fd00:10:20:30:40:50::/96 dev vmbr0 proto kernel", True)],
)
def test_the_forwarding_table_of_a_bridge_has_no_routes(line, is_route):
    report = with_files({"alpha/table.txt": f"{line}\n"})
    assert any(source.kind == "ip_routes" for source in report.sources) == is_route


STATUS = """× {unit}.service - A service
     Loaded: loaded (/lib/systemd/system/{unit}.service; enabled; preset: enabled)
     Active: {state} since Sat 2026-03-14 02:10:04 UTC; 5min ago
    Process: 211 ExecStart=/usr/sbin/{unit} (code=exited, status=1/FAILURE)
"""
FAILED = "failed (Result: exit-code)"
JOURNAL = """
Mar 14 02:10:04 shop {unit}[211]: Fatal error: cannot open /srv/data
Mar 14 02:10:04 shop systemd[1]: {unit}.service: Main process exited, code=exited, status=1/FAILURE
Mar 14 02:10:04 shop systemd[1]: {unit}.service: Failed with result 'exit-code'.
"""
ASK = "root@alpha:~# pct exec 202 -- systemctl"


@pytest.mark.parametrize("is_alone", [False, True], ids=["in a bundle", "alone"])
@pytest.mark.parametrize(
    "text",
    [
        f"{ASK} status redis\n{STATUS}".format(unit="redis", state=FAILED),
        f"{ASK} status redis\n{STATUS}{JOURNAL}".format(unit="redis", state=FAILED),
        f"{ASK} --failed\n{FAILED_UNITS.replace('networking', 'redis')}",
    ],
    ids=["status", "with its journal", "list"],
)
def test_a_failed_service_that_pct_exec_shows_is_that_of_its_container(text, is_alone):
    report = case({"paste.txt": text}) if is_alone else with_files({"alpha/paste.txt": text})
    assert (headline_rules(report), main_failure(report).guests) == ({"inside-service-failed"}, ("ct:202",))
    assert [state["unit"] for state in fields_of(report, "service_down")] == ["redis"]
    assert [node.name for node in report.nodes] == ["alpha"]
    assert not fields_of(report, "down")
    assert report.summary.status == "ongoing"


@pytest.mark.parametrize(("unit", "state"), [("redis", "active (running)"), ("systemd-logind", FAILED)])
def test_a_running_or_unneeded_service_of_a_container_is_no_failure(unit, state):
    text = f"{ASK} status {unit}\n{STATUS}".format(unit=unit, state=state)
    assert not added_rules(with_files({"alpha/paste.txt": text}))


STARTED = "Mar 14 02:12:00 shop systemd[1]: Started redis.service - A service.\n"


def test_a_later_start_in_the_log_outdates_the_status_of_a_service():
    status = f"{ASK} status redis\n{STATUS}".format(unit="redis", state=FAILED)
    journal = f"root@alpha:~# pct exec 202 -- journalctl{JOURNAL}{STARTED}".format(unit="redis")
    report = with_files({"alpha/paste.txt": status, "alpha/later.txt": journal})
    assert [state["closed_by"] for state in fields_of(report, "service_down")] in ([], ["started"])


def test_the_next_command_shows_the_units_of_the_node_again():
    text = f"{ASK} status ssh\n{STATUS}".format(unit="ssh", state="active (running)")
    report = with_files({"alpha/paste.txt": f"{text}root@alpha:~# systemctl --failed\n{FAILED_UNITS}"})
    assert [state["unit"] for state in fields_of(report, "down")] == ["networking"]
