"""The state of a node shows what is broken, and an unusual setup that works raises no alarm."""

import os
from datetime import datetime

import pytest
from support.bundles.collected_state import DAY, PACK, log, manifest, output
from support.bundles.query_outputs import query_output
from support.checks.case_facts import other_problems
from support.checks.invariants import find_contradictions
from support.simulations.cluster_simulation import write_tree

from pveforensics.pipeline import analyze

UNITS = ("pve-cluster", "pvedaemon", "pvestatd", "pveproxy", "pve-guests", "pvescheduler")
SCRIPT = "/usr/share/javascript/proxmox-widget-toolkit/proxmoxlib.js"
STATIC = "iface vmbr0 inet static\n\taddress 10.0.0.11/24\n\tgateway 10.0.0.1\n\tbridge-ports nic0\n"
ROUTES = "default via 10.0.0.1 dev vmbr0\n10.0.0.0/24 dev vmbr0 proto kernel scope link\n"
EDITED = "# This file was edited at 10:00.\n"
PERL_ERROR = "09:00:20 pveproxy[9]: syntax error at /usr/share/perl5/PVE/API2/Nodes.pm line 41, near x"
REFUSAL = "10:25:00 pvedaemon[9]: authentication failure; rhost=::ffff:10.0.0.9 user={} msg={}"


def epoch(time):
    return int(datetime.fromisoformat(f"{DAY}T{time}+00:00").timestamp())


def query(kind, *rows):
    return {f"commands/{kind.replace('_', '-')}.txt": query_output("oak", kind, rows, f"{DAY}T10:29:00+0000")}


def command(line, text):
    return {f"commands/{line.replace(' ', '-')}.txt": output(line, text)}


def logged(*lines):
    return {"var/log/syslog": log("08:59:59 kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP", *lines)}


def status(**states):
    """Return `systemctl status`. Units are active unless they are `failed`, `inactive`, `masked` or `disabled`."""
    text = ""
    for unit in UNITS:
        state = states.get(unit.replace("-", "_"), "active")
        startup = state if state in ("masked", "disabled") else "enabled"
        active = f"{state} since Mon {DAY} 09:00:20 UTC; 1h ago" if state in ("active", "failed") else "inactive (dead)"
        text += f"* {unit}.service\n  Loaded: loaded (/lib/{unit}.service; {startup}; preset: enabled)\n  Active: {active}\n"
    return command("systemctl status", text)


def network(stanza=STATIC, address="inet 10.0.0.11/24", routes=ROUTES, links=("nic0 master vmbr0", "vmbr0 ")):
    listing = "1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 state UNKNOWN\n    inet 127.0.0.1/8 scope host lo\n"
    for number, (name, _, master) in enumerate((link.partition(" ") for link in links), 2):
        listing += f"{number}: {name}: <BROADCAST,UP,LOWER_UP> mtu 1500 {master} state UP\n"
    listing += f"    {address} scope global\n"
    return {"etc/network/interfaces": stanza, **command("ip address", listing), **command("ip route", routes)}


def containers(*nics, states=("running", "running")):
    files = {}
    listing = "VMID       Status     Lock         Name\n"
    for vmid, nic, state in zip((200, 201), nics, states, strict=False):
        config = f"hostname: web\nnet0: name=eth0,bridge=vmbr0,{nic}\nonboot: {int(vmid == 200)}\nostype: debian\n"
        files[f"etc/pve/nodes/oak/lxc/{vmid}.conf"] = config
        listing += f"{vmid}        {state}                 web\n"
    return files | command("pct list", listing)


def firewall(rules="", clients="10.9.0.0/24", last="09:59:00"):
    config = {"etc/pve/firewall/cluster.fw": f"[OPTIONS]\nenable: 1\n{rules}"}
    return config | query("web_clients", {"network": clients, "requests": 9, "last": epoch(last)})


def mismatched_key(modified):
    pair = {"path": "/etc/pve/local/pveproxy-ssl.pem", "state": "present", "private": "present", "matches": "no"}
    return query("certificate_files", {**pair, "modified": epoch(modified)})


def unit(name, active, **properties):
    return {"unit": f"{name}.service", "active": active, "startup": "enabled", **properties}


def packet_filter(*rules, hook="input", policy="ACCEPT", program="iptables-legacy"):
    """Return a base chain with these rules, and a client in the subnet of the node."""
    base = {"program": program, "table": "inet filter" if program == "nft" else "filter", "chain": hook.upper()}
    chains = [base | {"chain": name} for name in {rule["chain"] for rule in rules if "chain" in rule}]
    numbered = [base | rule | {"number": number} for number, rule in enumerate(rules, 1)]
    return LOCAL_CLIENTS | query("packet_filter", base | {"hook": hook, "target": policy}, *chains, *numbered)


def nat_bridge(ip_forward, outbound):
    internal = "iface vmbr1 inet static\n\taddress 10.5.0.1/24\n\tbridge-ports none\n"
    rule = {"target": "MASQUERADE", "source": "10.5.0.0/24", "out": outbound}
    files = {path: text.replace("vmbr0", "vmbr1") for path, text in containers("ip=dhcp").items()}
    files |= network(STATIC + internal, links=("nic0 master vmbr0", "vmbr1 ", "vmbr0 "))
    return (
        files
        | packet_filter(rule, hook="postrouting")
        | query("forwarding", {"ip_forward": ip_forward, "interfaces": "vmbr1"})
    )


def report_on(folder, changes):
    """Analyze a healthy node in which some files are replaced."""
    files = logged() | status() | network() | containers("ip=10.0.0.50/24,gw=10.0.0.1")
    files |= {"etc/hosts": "127.0.0.1 localhost\n10.0.0.11 oak\n", "etc/timezone": "Etc/UTC\n"} | changes
    rows = (("ok" if path.startswith("commands/") else "taken", path, "") for path in files)
    files["collect/manifest.tsv"] = manifest(*rows)
    write_tree({f"oak/{path}": text.encode() for path, text in files.items()}, folder)
    for path in files:
        is_edited = path.endswith((".fw", "hosts")) or EDITED in files[path]
        modified = epoch("10:00:00" if is_edited else "08:00:00" if path.startswith("etc/") else "10:29:00")
        os.utime(folder / "oak" / path, (modified, modified))
    case = analyze([str(folder)], PACK)
    assert find_contradictions(case) == []
    return case


NOT_STARTED = containers("ip=dhcp", states=["stopped"])
LOCAL_CLIENTS = query("web_clients", {"network": "10.0.0.0/24", "last": epoch("09:59:00")})
SILENT_GATEWAY = command(
    "ip neigh", "10.0.0.1 dev vmbr0 FAILED\n10.0.0.9 dev vmbr0 lladdr bc:24:11:00:00:09 REACHABLE\n"
)
NO_TIME_SOURCES = command(
    "chronyc -n sources", f"MS Name/IP address Stratum Poll Reach LastRx Last sample\n{'=' * 79}\n"
)
INTERNET_TIME = logged("09:00:30 chronyd[8]: Selected source 192.0.2.7")
NO_BRIDGE = network(address="inet6 fe80::1/64", routes="", links=["nic0 "]) | NOT_STARTED
LOOPBACK_PROXY = {"protocol": "tcp", "address": "127.0.0.1", "port": 8006, "process": "pveproxy"}
TLS_ERROR = query("web_response", {"page": "/", "status": "000", "exit": 35})
TIMEOUT = query("web_response", {"page": "/", "status": "000", "exit": 28})
WRONG_PASSWORD = REFUSAL.format("root@pam", "Authentication failure")
ACCEPT_LOOPBACK = {"in": "lo", "target": "ACCEPT"}
FAULTS = {
    "emptied interfaces": (
        NO_BRIDGE | {"etc/network/interfaces": ""},
        "does not configure its address 10.0.0.11",
        ["(nic0)", "pct start 200"],
    ),
    "wrong prefix": (
        network(EDITED + STATIC.replace("/24", "/32"), "inet 10.0.0.11/32") | LOCAL_CLIENTS,
        "prefix length /32",
        ["line 3"],
    ),
    "wrong VLAN": (
        network(EDITED + STATIC.replace("nic0", "nic0.5"), links=("nic0 ", "nic0.5@nic0 master vmbr0", "vmbr0 "))
        | LOCAL_CLIENTS
        | command("ip neigh", "10.0.0.1 dev vmbr0 FAILED\n"),
        "the VLAN of vmbr0",
        ["Undo the last edit"],
    ),
    "wrong port": (
        network(EDITED + STATIC, links=("nic0 master vmbr0", "nic1 ", "vmbr0 "))
        | LOCAL_CLIENTS
        | command("ip neigh", "10.0.0.1 dev vmbr0 FAILED\n10.0.0.9 dev vmbr0 FAILED\n"),
        "through port nic0",
        ["may be nic1", "ifreload -a"],
    ),
    "guest port that a reload took down": (
        {
            path: text.replace("veth200i0: <BROADCAST,UP,LOWER_UP>", "veth200i0: <BROADCAST>")
            for path, text in network(links=("nic0 master vmbr0", "veth200i0 ", "vmbr0 ")).items()
        },
        "ports were detached",
        ["pct reboot 200"],
    ),
    "bridge removed under a running guest": (
        NO_BRIDGE | containers("ip=dhcp"),
        "CT 200 (web) is still unreachable",
        ["ifreload -a", "pct reboot 200"],
    ),
    "invalid cipher list": (
        query("web_response", {"page": "/", "status": "000", "exit": 28, "worker_exits": 36})
        | LOCAL_CLIENTS
        | {"etc/default/pveproxy": f"{EDITED}CIPHERS=bogus\n"},
        "keep exiting after an edit of /etc/default/pveproxy",
        ["/etc/default/pveproxy /root/", "restart pveproxy"],
    ),
    "dropped replies": (
        packet_filter(hook="output", policy="DROP"),
        "drops the replies",
        ["not intended", "-I OUTPUT -m conntrack", "-I OUTPUT -s 127.0.0.1"],
    ),
    "filter without a rule for the loopback": (
        packet_filter({"dport": "22,8006", "target": "ACCEPT"}, policy="DROP"),
        "local connections to pvedaemon",
        ["not intended", "-I INPUT -s 127.0.0.1"],
    ),
    "failed reverse proxy": (
        query("web_clients", {"network": "127.0.0.0/24", "last": epoch("09:59:00")})
        | query("unit_properties", unit("nginx", "failed"))
        | logged("10:05:00 systemd[1]: nginx.service: Failed with result 'exit-code'."),
        "reverse proxy nginx has failed",
        ["restart nginx"],
    ),
    "forgotten password": (
        LOCAL_CLIENTS | logged(*(WRONG_PASSWORD.replace(":25:", f":2{minute}:") for minute in (3, 4, 5))),
        "last 3 attempts",
        ["passwd root"],
    ),
    "edit of PAM": (
        LOCAL_CLIENTS
        | logged(WRONG_PASSWORD)
        | query("file_times", {"path": "/etc/pam.d/common-auth", "modified": epoch("10:00:00")}),
        "since /etc/pam.d/common-auth was edited",
        ["Undo the last edit"],
    ),
    "expired certificate": (
        LOCAL_CLIENTS
        | query("certificate_files", {"path": "/etc/pve/local/pveproxy-ssl.pem", "not_after": epoch("10:10:00")}),
        "pveproxy-ssl.pem is expired",
        ["restart pveproxy"],
    ),
    "new lease": (
        network(f"{EDITED}iface vmbr0 inet dhcp\n\tbridge-ports nic0\n", "inet 10.0.0.77/24")
        | LOCAL_CLIENTS
        | logged("10:01:00 dhclient[9]: bound to 10.0.0.77 -- renewal in 900 seconds."),
        "new address 10.0.0.77",
        ["Reserve 10.0.0.11"],
    ),
    "removed library": (
        status(pveproxy="failed")
        | logged("09:00:20 pveproxy[9]: Can't locate Net/IP.pm in @INC (x) at /usr/share/perl5/PVE/Network.pm line 9.")
        | {"var/log/dpkg.log": f"{DAY} 08:50:00 remove libnet-ip-perl:all 1.26-3 <none>\n"},
        "libnet-ip-perl was removed",
        ["install proxmox-ve libnet-ip-perl", "start pveproxy"],
    ),
    "emergency mode": (
        status(**{name.replace("-", "_"): "inactive" for name in UNITS})
        | command("pct list", "")
        | logged("09:01:30 systemd[1]: Reached target emergency.target - Emergency Mode.")
        | {"etc/fstab": "UUID=12 /old ext4 defaults 0 2\n", "proc/self/mounts": "/dev/sda1 / ext4 rw 0 0\n"}
        | query(
            "unit_properties",
            {"unit": "local-fs.target", "active": "inactive", "requires": "old.mount"},
            {"unit": "old.mount", "active": "inactive"},
        ),
        "/old from /etc/fstab",
        ["1s/^/#/", "systemctl default"],
    ),
    "router that was in use": (
        SILENT_GATEWAY | NO_TIME_SOURCES | INTERNET_TIME,
        "10.0.0.1 does not respond",
        ["ifreload"],
    ),
    "removed gateway": (
        network(EDITED + STATIC.replace("\tgateway 10.0.0.1\n", ""), routes=ROUTES.partition("\n")[2]) | INTERNET_TIME,
        "has no gateway",
        ["Add a `gateway` line"],
    ),
    "no auto line": (
        NO_BRIDGE | {"etc/network/interfaces": f"auto lo\n{STATIC}"},
        "`auto vmbr0`",
        ["sed -i '1i auto 'vmbr0", "ifreload -a", "pct start 200"],
    ),
    "disabled networking": (
        NO_BRIDGE | query("unit_properties", unit("networking", "inactive", startup="disabled")),
        "networking.service, which sets up vmbr0, is disabled",
        ["enable --now networking", "pct start 200"],
    ),
    "bridge without ports": (
        network(STATIC.replace("nic0", "none"), links=("nic0 ", "vmbr0 ")) | SILENT_GATEWAY,
        "vmbr0 has no port",
        ["which is nic0"],
    ),
    "address in another subnet": (
        network(STATIC.replace("0.0.11", "7.0.11"), "inet 10.7.0.11/24"),
        "10.7.0.11 instead of 10.0.0.11",
        ["2s/10.7.0.11/10.0.0.11/"],
    ),
    "other address": (
        network(EDITED + STATIC.replace(".11", ".111"), "inet 10.0.0.111/24") | LOCAL_CLIENTS,
        "unreachable at 10.0.0.11",
        ["3s/10.0.0.111/10.0.0.11/"],
    ),
    "two bridges in one subnet": (
        network(
            f"{STATIC}iface vmbr1\naddress 10.0.0.12/24\n",
            routes=f"10.0.0.0/24 dev vmbr1 scope link linkdown\n{ROUTES}",
        ),
        "vmbr1 has taken over the route",
        ["del 10.0.0.12/24 dev vmbr1"],
    ),
    "second gateway": (
        network(
            f"{STATIC}iface vmbr1\n\taddress 10.5.0.2/24\n\tgateway 10.5.0.1\n",
            routes="default via 10.5.0.1 dev vmbr1\n",
        )
        | command("ip neigh", "10.5.0.1 dev vmbr1 FAILED\n"),
        "a second gateway, 10.5.0.1",
        ["7's/.*gateway/#&/'", "ifreload -a"],
    ),
    "VPN route": (
        query("gateway_routes", {"address": "10.0.0.1", "dev": "tailscale0", "table": 52}),
        "table 52",
        ["ip rule add to 10.0.0.0/24"],
    ),
    "nftables policy": (
        packet_filter(
            {"in": "lo", "target": "ACCEPT"}, {"dport": 22, "target": "ACCEPT"}, policy="DROP", program="nft"
        ),
        "nftables drops",
        ["nft insert rule inet filter INPUT ip saddr 10.0.0.0/24 tcp dport 8006"],
    ),
    "banned workstation": (
        packet_filter(
            {"target": "f2b-pve"},
            {"chain": "f2b-pve", "source": "10.0.0.9/32", "client": "10.0.0.9", "target": "REJECT"},
        ),
        "fail2ban has banned",
        ["unban 10.0.0.9"],
    ),
    "Docker": (
        packet_filter({"out": "docker0", "target": "DOCKER"}, hook="forward", policy="DROP")
        | query("forwarding", {"ip_forward": 1, "bridge_filter": 1}),
        "Docker drops bridged traffic",
        ["not isolated intentionally", "-I FORWARD -i vmbr0 -o vmbr0"],
    ),
    "no forwarding": (nat_bridge("0", "vmbr0"), "IP forwarding", ["ip_forward=1"]),
    "NAT on a former NIC": (nat_bridge("1", "eno1"), "no NAT rule", ["-s 10.5.0.0/24 -o vmbr0"]),
    "proxy on the loopback": (
        LOCAL_CLIENTS | query("listening_ports", LOOPBACK_PROXY),
        "only on 127.0.0.1",
        ["LISTEN_IP", "restart pveproxy"],
    ),
    "proxy on a former address": (
        status(pveproxy="failed") | {"etc/default/pveproxy": "LISTEN_IP=10.7.0.11\n"},
        "10.7.0.11, which no interface has",
        ["LISTEN_IP", "start pveproxy"],
    ),
    "invalid proxy setting": (
        status(pveproxy="failed")
        | logged("09:00:10 systemd[1]: Started pveproxy.service - PVE API Proxy Server.")
        | {"etc/default/pveproxy": f"{EDITED}POLICY=drop\n"},
        "since /etc/default/pveproxy was edited",
        ["/etc/default/pveproxy /root/", "start pveproxy"],
    ),
    "deleted log directory": (
        TIMEOUT | query("proxy_paths", {"path": "/var/log/pveproxy", "state": "missing"}),
        "/var/log/pveproxy is missing",
        ["install -d", "restart pveproxy"],
    ),
    "TLS error": (TLS_ERROR, "responds with a TLS error", ["restart pveproxy"]),
    "typo for sshd": (
        query("unit_properties", unit("ssh", "failed"))
        | logged("10:05:00 systemd[1]: ssh.service: Start request repeated too quickly.")
        | query("login_faults", {"part": "sshd_config", "path": "/etc/ssh/sshd_config", "number": 7}),
        "because line 7 of /etc/ssh/sshd_config",
        ["7s/^/#/", "start ssh"],
    ),
    "removed PAM module": (
        query(
            "login_faults", {"part": "pam_module", "path": "/etc/pam.d/common-auth", "number": 3, "name": "pam_u2f.so"}
        ),
        "requires pam_u2f.so",
        ["remove line 3", "a wrong password is still refused"],
    ),
    "empty ticket key": (
        query("ticket_keys", {"path": "/etc/pve/authkey.pub", "state": "empty"}),
        "authkey.pub is empty",
        ["pvecm updatecerts"],
    ),
    "masked autostart": (
        status(pve_guests="masked") | NOT_STARTED,
        "because pve-guests is masked. CT 200",
        ["unmask pve-guests", "pct start 200"],
    ),
    "ordering cycle": (
        status(pve_cluster="inactive", pve_guests="failed")
        | NOT_STARTED
        | query(
            "unit_properties",
            unit("pve-cluster", "inactive", after="rrdcached.service"),
            unit("rrdcached", "active", after="nas.service"),
            unit("nas", "active", after="pve-cluster.service"),
        )
        | query(
            "custom_units",
            {
                "unit": "nas.service",
                "path": "/etc/systemd/system/nas.service",
                "number": 4,
                "directive": "Before",
                "value": "cron.service rrdcached.service",
            },
        ),
        "ordering cycle through nas.service kept pve-cluster",
        ["4cBefore=cron.service /etc/systemd/system/nas.service", "start pve-cluster", "pct start 200"],
    ),
    "start that never ends": (
        status(pve_guests="inactive")
        | NOT_STARTED
        | query(
            "unit_properties",
            unit("pve-guests", "inactive", job="9", after="nas.service"),
            unit("nas", "activating", job="8"),
        ),
        "pve-guests is waiting for nas.service",
        ["stop nas.service"],
    ),
    "taken port": (
        status(pveproxy="failed") | query("listening_ports", {"protocol": "tcp", "port": 8006, "process": "nginx"}),
        "nginx is using port 8006",
        ["Move nginx", "start pveproxy"],
    ),
    "unfinished package": (
        status(pveproxy="failed")
        | logged(PERL_ERROR)
        | query("package_states", {"package": "qemu-server", "status": "unpacked"}),
        "package qemu-server is only partly installed",
        ["--no-remove -f install", "start pveproxy"],
    ),
    "edited module": (
        status(pveproxy="failed")
        | logged(PERL_ERROR)
        | query(
            "package_files",
            {"package": "pve-manager", "path": "/usr/share/perl5/PVE/API2/Nodes.pm", "state": "modified"},
        ),
        "an edit broke Nodes.pm",
        ["--reinstall pve-manager", "start pveproxy"],
    ),
    "broken script": (
        query(
            "package_files",
            {"package": "proxmox-widget-toolkit", "path": SCRIPT, "state": "modified", "syntax_error": 9},
        )
        | query("apt_hooks", {"path": "/etc/apt/apt.conf.d/patch", "files": SCRIPT}),
        "an edit broke proxmoxlib.js",
        ["/etc/apt/apt.conf.d/patch /root/", "--reinstall proxmox-widget-toolkit"],
    ),
    "wrong key": (
        mismatched_key("09:00:10") | query("unit_properties", unit("pveproxy", "active")),
        "the key of pveproxy-ssl.pem is for another certificate",
        ["pveproxy-ssl.key /root/", "restart pveproxy"],
    ),
    "firewall without a rule": (firewall(), "unreachable from 10.9.0.0/24", ["--source 10.9.0.0/24"]),
    "rule in a security group": (
        firewall("[RULES]\nGROUP strict\n[group strict]\nIN DROP -p tcp -dport 8000:9000\n", "10.0.0.0/24"),
        "rule in line 6",
        ["--source 10.0.0.0/24"],
    ),
    "expired user": (
        logged(REFUSAL.format("ada@pve", "user 'ada@pve' access expired"))
        | query("accounts", {"user": "ada@pve", "expires": 9}),
        "because the account has expired",
        ["modify ada@pve --expire 0"],
    ),
    "locked root": (
        logged(
            "10:25:00 sshd[9]: pam_faillock(sshd:auth): Consecutive login failures for user root account temporarily locked"
        ),
        "root@pam has been unable to log in",
        ["faillock --user root --reset"],
    ),
    "wrong clock": (
        logged(REFUSAL.format("root@pam", "failed 2nd factor"))
        | command("chronyc tracking", "System time     : 95.0 seconds fast of NTP time\n"),
        "the clock is 95.0 s fast",
        ["chronyc makestep"],
    ),
    "mistyped gateway": (
        network(STATIC.replace("y 10.0.0", "y 10.7.0"), routes=ROUTES.partition("\n")[2]),
        "gateway 10.7.0.1 is outside the subnet 10.0.0.0/24",
        ["10.7.0.1 in line 3", "ifreload -a"],
    ),
    "no lease": (
        network("iface vmbr0 inet dhcp\n\tbridge-ports nic0\n", "inet6 fe80::1/64", ""),
        "vmbr0 has received no address from DHCP",
        ["DHCP server"],
    ),
    "no carrier": (
        {path: text.replace("nic0: <", "nic0: <NO-CARRIER,") for path, text in network().items()}
        | command("pct list", ""),
        "nic0 has no link",
        ["cable and the switch port of nic0"],
    ),
    "renamed port": (
        network(links=("nic1 ", "vmbr0 ")) | command("ip neigh", "10.0.0.1 dev vmbr0 FAILED\n"),
        "port nic0",
        ["Replace nic0 with nic1", "ifreload -a"],
    ),
    "address of the node": (containers("ip=10.0.0.11/24"), "node oak uses the same IP address", ["pct set 200"]),
    "copied MAC address": (containers(*["hwaddr=BC:24:11:00:00:01"] * 2), "the same MAC address", ["pct set 201"]),
}


@pytest.mark.parametrize(("changes", "cause", "corrections"), FAULTS.values(), ids=FAULTS)
def test_the_headline_names_the_broken_part_and_one_repair_corrects_it(tmp_path, changes, cause, corrections):
    case = report_on(tmp_path, changes)
    assert cause in case.summary.headline
    assert (case.summary.status, list(other_problems(case))) == ("ongoing", [])
    (repair,) = case.repairs
    remaining = "\n".join(f"{step.text} {step.command}" for step in repair.steps)
    for correction in corrections:
        assert correction in remaining
        remaining = remaining.partition(correction)[2]


UNUSUAL = {
    "isolated node with a dummy gateway": SILENT_GATEWAY | NO_TIME_SOURCES | LOCAL_CLIENTS,
    "NAT": nat_bridge("1", "vmbr+"),
    "reverse proxy": LOCAL_CLIENTS | query("listening_ports", LOOPBACK_PROXY, {"protocol": "tcp", "port": 443}),
    "access list without localhost": TLS_ERROR | {"etc/default/pveproxy": "ALLOW_FROM=10.0.0.0/24\nDENY_FROM=all\n"},
    "web interface only through a VPN": packet_filter(ACCEPT_LOOPBACK, {"in": "wg0", "target": "ACCEPT"}, policy="DROP")
    | query("web_clients")
    | query("file_times", {"path": "/etc/nftables.conf", "modified": epoch("10:00:00")}),
    "tunnel that passes on client addresses": LOCAL_CLIENTS
    | query("listening_ports", LOOPBACK_PROXY)
    | {"etc/default/pveproxy": "LISTEN_IP=127.0.0.1\n"},
    "route from a script, and a rescue port": network(
        STATIC.replace("\tgateway 10.0.0.1\n", "") + "iface usb0 inet dhcp\n"
    ),
    "two default gateways": network(routes=ROUTES.replace("default", "default\n\tnexthop")),
    "everything through a VPN": network(routes=ROUTES.replace("default via 10.0.0.1 dev vmbr0", "0.0.0.0/1 dev tun0")),
    "neither gateway nor DNS": network(STATIC.replace("\tgateway 10.0.0.1\n", ""), routes=ROUTES.partition("\n")[2])
    | query("listening_ports", {"protocol": "tcp", "port": 22})
    | query("name_servers", {"path": "/etc/resolv.conf", "modified": epoch("10:00:00")}),
    "scheduler without jobs is turned off": status(pvescheduler="masked")
    | {"etc/pve/storage.cfg": "dir: local\n\tpath /var/lib/vz\n"},
    "an administrator checks that root is disabled": logged(
        "10:24:00 pvedaemon[9]: <root@pam> successful auth for user 'ada@pve'",
        REFUSAL.format("root@pam", "user 'root@pam' is disabled"),
    ),
    "internal second network": nat_bridge("0", "vmbr0") | containers("ip=dhcp\nnet1: name=eth1,bridge=vmbr1"),
    "busy proxy": TIMEOUT,
    "filter admits one workstation": packet_filter(
        ACCEPT_LOOPBACK, {"source": "10.0.0.9/32", "target": "ACCEPT"}, policy="DROP"
    ),
    "filter limits the rate": packet_filter({"other": "yes", "target": "DROP"}),
    "SSH is turned off": query("unit_properties", unit("ssh", "inactive", startup="masked")),
    "DHCP": network("iface vmbr0 inet dhcp\n\tbridge-ports nic0\niface usb0 inet dhcp\n"),
    "IPv6 only": network(
        "iface vmbr0 inet6 static\n\taddress fd00::11/64\n\tgateway fe80::1\n\tbridge-ports nic0\n",
        "inet6 fd00::11/64",
        "",
    )
    | {"etc/hosts": "127.0.0.1 localhost\nfd00:0::11 oak\n"},
    "VLAN on a bond": network(
        "iface bond0\n\tbond-slaves nic0\niface vmbr0\n\tbridge-ports bond0\niface vmbr0.5\n\taddress 10.0.0.11/24\n\tgateway 10.0.0.1\n",
        routes=ROUTES.replace("vmbr0", "vmbr0.5"),
        links=("nic0 master bond0", "bond0 master vmbr0", "vmbr0 ", "vmbr0.5@vmbr0 "),
    )
    | containers("ip=10.0.0.11/24,tag=6"),
    "gateway of a hosting provider": network(STATIC.replace("/24", "/32"), "inet 10.0.0.11/32"),
    "certificate that is not loaded yet": mismatched_key("10:28:00"),
    "stopped clone": containers(*["ip=10.0.0.50/24"] * 2, states=("running", "stopped")),
    "harmless edit": query("package_files", {"package": "proxmox-widget-toolkit", "path": SCRIPT, "state": "modified"}),
    "guests started manually": status(pve_guests="disabled"),
    "firewall admits one workstation": firewall("[ALIASES]\npc 10.9.0.20\n[IPSET management]\ndc/pc\n"),
    "firewall has a rule": firewall(
        "[RULES]\n|IN DROP\nIN ACCEPT -source +sdn/office -p tcp -dport 22,8006\nIN DROP\n"
    ),
    "clients get past the firewall": firewall(last="10:28:00"),
    "mistyped password": LOCAL_CLIENTS | logged(WRONG_PASSWORD),
    "root is disabled for safety": logged(
        REFUSAL.format("root@pam", "user 'root@pam' is disabled"),
        "10:26:00 pvedaemon[9]: <root@pam> successful auth for user 'ada@pve'",
    ),
}


@pytest.mark.parametrize("changes", UNUSUAL.values(), ids=UNUSUAL)
def test_an_unusual_setup_that_works_is_no_failure(tmp_path, changes):
    case = report_on(tmp_path, changes)
    assert (case.summary.status, case.requirements) == ("no_failure", ())


def test_an_all_clear_states_its_scope(tmp_path):
    facts = {fact.topic: fact for fact in report_on(tmp_path, firewall(clients="10.0.0.0/24")).summary.facts}
    assert facts["working"].answer == "The guest that should be running, bridges and services."
    assert facts["not_checked"].answer.startswith("Storages, the gateway, the time source, the login page, package")
    assert facts["not_checked"].detail == "The firewall of oak admits the web interface only from 10.0.0.0/24."


@pytest.mark.parametrize(
    ("other", "returned_nic", "status", "is_remarked"),
    [
        ("STALE", "nic0", "unknown", False),
        ("STALE", "nic7", "no_failure", True),
        ("REACHABLE", "nic0", "no_failure", False),
    ],
)
def test_a_replugged_uplink_without_traffic_is_no_all_clear(tmp_path, other, returned_nic, status, is_remarked):
    neighbors = (
        f"10.0.0.1 dev vmbr0 lladdr 02:00:00:00:00:01 STALE\n10.0.0.9 dev vmbr0 lladdr 02:00:00:00:00:09 {other}\n"
    )
    changes = command("ip neigh", neighbors) | query("link_returns", {"iface": returned_nic, "count": 1})
    summary = report_on(tmp_path, changes).summary
    assert summary.status == status
    assert summary.headline.startswith("It is unknown whether oak can be reached") == (status == "unknown")
    assert any("Nothing shows recent traffic" in fact.detail for fact in summary.facts) == is_remarked


@pytest.mark.parametrize(
    ("replies", "state", "status"),
    [("yes", "DELAY", "no_failure"), ("no", "REACHABLE", "no_failure"), ("no", "FAILED", "ongoing")],
    ids=["replies", "filters pings", "is gone"],
)
@pytest.mark.parametrize("has_lost_link", [False, True])
def test_a_ping_settles_whether_a_stale_gateway_responds(tmp_path, replies, state, status, has_lost_link):
    neighbors = "".join(f"10.0.0.{host} dev vmbr0 lladdr 02:00:00:00:00:0{host} STALE\n" for host in (1, 9))
    probe = query("gateway_replies", {"address": "10.0.0.1", "dev": "vmbr0", "replies": replies, "state": state})
    link = query("link_returns", {"iface": "nic0", "count": 1}) if has_lost_link else {}
    case = report_on(tmp_path, command("ip neigh", neighbors) | NO_TIME_SOURCES | probe | link)
    assert case.summary.status == status
    assert any(finding.rule == "no-route-out" for finding in case.findings) == (status == "ongoing")


def restarted_network(*lines, links):
    restart = (
        "10:10:00 systemd[1]: Stopped networking.service - Network initialization.",
        "10:10:02 systemd[1]: Finished networking.service - Network initialization.",
    )
    return logged(*sorted((*restart, *lines))) | network(links=("nic0 master vmbr0", *links))


@pytest.mark.parametrize(
    ("lines", "is_blamed"),
    [
        (["10:10:00 kernel: vmbr0: port 2(veth200i0) entered disabled state"], True),
        (["09:10:00 kernel: vmbr0: port 2(veth200i0) entered disabled state"], False),
    ],
)
def test_a_restart_of_the_network_is_blamed_only_for_the_ports_that_it_detached(tmp_path, lines, is_blamed):
    headline = report_on(tmp_path, restarted_network(*lines, links=("veth200i0 ", "vmbr0 "))).summary.headline
    assert "ports were detached" in headline
    assert ("restart of networking.service" in headline) == is_blamed
    assert ("since 2026-05-04 10:10" in headline) == is_blamed


def test_a_bridge_that_outlived_a_restart_of_the_network_has_lost_no_guest(tmp_path):
    files = restarted_network(links=("vmbr0 ",))
    (listing,) = (path for path in files if "ip-address" in path)
    port = "4: veth200i0: <BROADCAST,UP,LOWER_UP> mtu 1500 master vmbr0 state UP\n"
    files[listing] = files[listing].replace("/24 scope global\n", f"/24 scope global\n{port}")
    assert report_on(tmp_path, files).impact == ()


@pytest.mark.parametrize(
    ("path", "age_s", "is_named"),
    [("firewall/options", 600, True), ("firewall/options", 3 * 86_400, False), ("config", 600, False)],
)
def test_an_all_clear_does_not_vouch_for_a_guest_whose_firewall_was_just_changed(tmp_path, path, age_s, is_named):
    at = epoch("10:00:00") - age_s
    request = {"time": at, "user": "ada@pve", "method": "PUT", "path": f"nodes/oak/lxc/200/{path}", "status": 200}
    summary = report_on(tmp_path, query("web_changes", request)).summary
    (detail,) = (fact.detail for fact in summary.facts if fact.topic == "not_checked")
    assert (summary.status, "CT 200" in detail) == ("no_failure", is_named)


def test_an_all_clear_names_a_closed_ssh_port_and_a_link_loss_that_no_log_shows(tmp_path):
    changes = packet_filter({"dport": 22, "target": "DROP"}) | query("link_returns", {"iface": "nic0", "count": 1})
    (detail,) = (fact.detail for fact in report_on(tmp_path, changes).summary.facts if fact.topic == "not_checked")
    assert "iptables blocks SSH from 10.0.0.0/24. NIC nic0 on oak has lost and regained its link once" in detail


@pytest.mark.parametrize(
    ("lost", "back"),
    [
        (
            "e1000e 0000:00:1f.6 nic0: NIC Link is Down",
            "e1000e 0000:00:1f.6 nic0: NIC Link is Up 1000 Mbps Full Duplex",
        ),
        ("vmbr0: port 1(nic0) entered disabled state", "vmbr0: port 1(nic0) entered forwarding state"),
    ],
    ids=["driver", "only the bridge"],
)
def test_the_outage_of_an_uplink_is_still_reported_after_its_repair(tmp_path, lost, back):
    case = report_on(tmp_path, logged(f"10:00:00 kernel: {lost}", f"10:04:00 kernel: {back}"))
    assert case.summary.status == "recovered"
    assert [(row.guest, row.effect, row.total.seconds) for row in case.impact] == [("ct:200", "unreachable", 240)]


def test_a_hosts_entry_that_was_removed_after_the_boot_is_a_risk(tmp_path):
    start = "09:00:10 pmxcfs[9]: [main] notice: resolved node name 'oak' to '10.0.0.11' for default node IP address"
    case = report_on(tmp_path, logged(start) | {"etc/hosts": "127.0.0.1 localhost\n10.0.0.5 nas\n"})
    assert case.summary.status == "no_failure"
    assert "no entry for the node's name" in case.summary.headline


@pytest.mark.parametrize(("reported", "affected"), [("10:28:50", ["ct:200"]), ("09:30:00", [])])
def test_a_current_report_of_pvestatd_replaces_a_guest_list_that_timed_out(tmp_path, reported, affected):
    changes = command("pct list", "") | command("ip neigh", "10.0.0.1 dev vmbr0 FAILED\n")
    changes |= query("guest_states", {"vmid": 200, "type": "ct", "status": "running", "time": epoch(reported)})
    assert [row.guest for row in report_on(tmp_path, changes).impact] == affected


def test_a_new_address_is_not_blamed_if_its_subnet_has_other_hosts(tmp_path):
    neighbors = {path: text.replace("10.0.0.9", "10.7.0.9") for path, text in SILENT_GATEWAY.items()}
    case = report_on(tmp_path, network(STATIC.replace("0.0.11", "7.0.11"), "inet 10.7.0.11/24") | neighbors)
    assert "gateway 10.0.0.1 is outside" in case.summary.headline


def guest_firewall(rules):
    own = {"etc/pve/firewall/200.fw": f"[OPTIONS]\nenable: 1\n{rules}"}
    return firewall(clients="10.0.0.0/24") | containers("firewall=1,ip=10.0.0.50/24") | own


def running_vm(settings):
    listing = command("qm list", "VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n100 edge running 512 8.00 41\n")
    return {"etc/pve/nodes/oak/qemu-server/100.conf": f"cores: 1\n{settings}\n"} | listing


def bridged_drop(*links, stanza=STATIC):
    files = packet_filter(hook="forward", policy="DROP") | query("forwarding", {"ip_forward": 1, "bridge_filter": 1})
    return files | network(stanza, links=("nic0 master vmbr0", *links, "vmbr0 "))


VLAN_AWARE = f"{STATIC}\tbridge-vlan-aware yes\n\tbridge-vids 2-9\n"
INNER_VLAN = network(VLAN_AWARE) | containers("tag=30")
IP_FILTER = guest_firewall("[IPSET ipfilter-net0]\n10.0.0.77\n[RULES]\nIN SSH(ACCEPT)\n")
NFTABLES = {"etc/pve/nodes/oak/host.fw": "[OPTIONS]\nnftables: 1\n"}
BLACKLIST = firewall("[IPSET blacklist]\n10.0.0.0/16\n[RULES]\nIN ACCEPT\n", clients="10.0.0.0/24")
CLOUD_INIT = "net0: virtio,bridge=vmbr0\nide2: local:100/vm-100-cloudinit.qcow2,media=cdrom\nipconfig0: ip=10.0.0.50/24"
EDITED_ZONE = running_vm("net0: virtio,bridge=dmz") | network(links=("nic0 master vmbr0", "dmz ", "vmbr0 "))
EDITED_ZONE |= {
    "etc/pve/sdn/vnets.cfg": "vnet: dmz\n\tzone edge\n",
    "etc/pve/sdn/zones.cfg": "simple: edge\n\tnodes elm\n",
}
APPLIED_ZONE = query(
    "sdn_running", {"section": "vnet", "name": "dmz", "zone": "edge"}, {"section": "zone", "name": "edge"}
)
VALID = {
    "IP filter without the static address": IP_FILTER,
    "guest without services": guest_firewall(""),
    "guest rule for a source port": guest_firewall("[RULES]\nOUT DROP -sport 25\nIN SSH(ACCEPT)\n"),
    "blacklist with nftables": BLACKLIST | NFTABLES,
    "own cloud-init network": running_vm(f"{CLOUD_INIT}\ncicustom: user=local:snippets/a,network=local:snippets/b"),
    "MTU of an emulated NIC": running_vm("net0: e1000=BC:24:11:00:01:00,bridge=vmbr0,mtu=9000"),
    "pending zone of a running VNet": EDITED_ZONE,
    "pending zone next to the applied one": EDITED_ZONE | APPLIED_ZONE,
    "tagged frames on a VLAN-aware bridge": bridged_drop(stanza=VLAN_AWARE) | containers("tag=5"),
    "verdict map for replies": packet_filter(
        {"out": "lo", "target": "ACCEPT"},
        {"states": "vmap", "other": "yes"},
        hook="output",
        policy="DROP",
        program="nft",
    ),
    "requests are being served": packet_filter(ACCEPT_LOOPBACK, policy="DROP")
    | query("web_clients", {"network": "10.0.0.0/24", "last": epoch("10:28:55")}),
}


@pytest.mark.parametrize("changes", VALID.values(), ids=VALID)
def test_a_valid_network_setup_is_no_outage(tmp_path, changes):
    case = report_on(tmp_path, changes)
    assert (case.summary.status, case.requirements) == ("no_failure", ())


@pytest.mark.parametrize(
    ("changes", "rule"),
    [
        (firewall("[RULES]\nIN REJECT -p tcp --sport 0:1023\n", clients="10.0.0.0/24"), "web-clients-blocked"),
        (packet_filter({"in": "vmap", "target": "VMAP"}, policy="DROP", program="nft"), "web-clients-blocked"),
        (
            bridged_drop() | packet_filter({"other": "yes", "target": "DROP"}, hook="forward"),
            "guest-traffic-not-forwarded",
        ),
        (INNER_VLAN | running_vm("net0: virtio,bridge=vmbr0"), "guests-without-network"),
    ],
)
def test_a_setting_beyond_the_model_neither_fails_nor_passes(tmp_path, changes, rule):
    case = report_on(tmp_path, changes)
    assert case.summary.status == "no_failure"
    assert {check.outcome for check in case.checks if check.rule == rule} == {"could_not_check"}


@pytest.mark.parametrize(
    ("changes", "correction"),
    [
        (IP_FILTER | NFTABLES, "ipfilter-net0 --cidr 10.0.0.50"),
        (BLACKLIST, "entry in line 4 of /etc/pve/firewall/cluster.fw"),
        (INNER_VLAN | running_vm("net0: virtio,bridge=vmbr0,trunks=2;3"), "VLAN 30 is meant to reach the switch"),
        (running_vm(CLOUD_INIT), "addresses inside the VMs"),
        (bridged_drop("nic0.5 master vmbr0v5", "vmbr0v5 ") | containers("tag=5"), "-i vmbr0v5 -o vmbr0v5"),
        (bridged_drop("fwbr200i0 ", stanza=VLAN_AWARE) | containers("tag=5,firewall=1"), "-i fwbr+ -o fwbr+"),
    ],
)
def test_a_setup_that_resembles_a_valid_one_is_repaired(tmp_path, changes, correction):
    (repair,) = report_on(tmp_path, changes).repairs
    assert any(correction in f"{step.text} {step.command}" for step in repair.steps)


def renumbered_member(link_address):
    """Return a member whose address changed from the one in /etc/hosts to 10.0.0.21."""
    members = {"oak": link_address, "elm": "10.0.0.12"}
    nodes = "".join(
        f"node {{\nname: {name}\nnodeid: {number}\nring0_addr: {address}\n}}\n"
        for number, (name, address) in enumerate(members.items(), 1)
    )
    addresses = "inet 10.0.0.21/24 scope global\n    inet 10.7.0.1/24"
    files = network(EDITED + STATIC.replace(".11", ".21"), addresses) | LOCAL_CLIENTS
    return files | {"etc/pve/corosync.conf": f"nodelist {{\n{nodes}}}\ntotem {{\ncluster_name: lab\n}}\n"}


def test_an_address_that_corosync_uses_is_not_changed_back(tmp_path):
    (repair,) = report_on(tmp_path, renumbered_member("10.0.0.21")).repairs
    assert repair.procedure == "hosts-entry"


def test_the_links_are_checked_before_another_address_of_a_member_is_changed_back(tmp_path):
    repairs = report_on(tmp_path, renumbered_member("10.7.0.1")).repairs
    commands = [step.command for repair in repairs for step in repair.steps]
    assert commands.index("corosync-cfgtool -s") < commands.index("ifreload -a")


@pytest.mark.parametrize(("link", "is_suspect"), [("wg0 ", True), ("vmbr1 ", False)])
def test_missing_time_replies_blame_no_gateway_and_point_to_a_vpn(tmp_path, link, is_suspect):
    changes = network(links=("nic0 master vmbr0", "vmbr0 "))
    changes["commands/ip-address.txt"] = changes["commands/ip-address.txt"].replace(
        "2: nic0",
        f"9: {link.strip()}: <UP,LOWER_UP> mtu 1420 state UNKNOWN\n    inet 10.9.0.2/24 scope global\n2: nic0",
    )
    sources = f"MS Name/IP address Stratum Poll Reach LastRx Last sample\n{'=' * 79}\n"
    changes |= command("chronyc -n sources", f"{sources}^? 10.0.0.1 2 3 0 75 +2692ns[+3038ns] +/- 14us\n")
    (finding,) = (each for each in report_on(tmp_path, changes).findings if each.rule == "no-route-out")
    assert not finding.headline.because
    assert (link in finding.headline.lead) is is_suspect


@pytest.mark.parametrize(
    ("state", "stanza", "is_dated"),
    [
        ("offline", STATIC, True),
        ("online", STATIC, False),
        ("offline", STATIC.replace("\tgateway 10.0.0.1\n", ""), False),
    ],
)
def test_a_time_server_that_lost_its_route_dates_a_bridge_that_was_created_again(tmp_path, state, stanza, is_dated):
    lines = logged(f"10:10:00 chronyd[701]: Source 10.0.0.1 {state}")
    links = ("nic0 master vmbr0", "veth200i0 ", "vmbr0 ")
    headline = report_on(tmp_path, lines | network(stanza, links=links)).summary.headline
    assert "ports were detached" in headline
    assert ("since at least 2026-05-04 10:10" in headline) == is_dated
