"""A cluster of three nodes with bonds and two corosync links, whose logs are written one change at a time."""

from support.bundles.pve import case

IDS = {"alpha": 1, "beta": 2, "gamma": 3}
_HOURLY = ("CRON[30]: (root) CMD (true)", "systemd[1]: Starting man-db.service - Daily man-db regeneration...")
_NON_PRIMARY = "non-primary component and will NOT provide any services."
_GUEST = "alpha/etc/pve/nodes/alpha/qemu-server/100.conf"
_PORTS = "auto lo\niface lo inet loopback\niface eno1 inet manual\niface eno2 inet manual\n"
_ADDRESS = "\taddress 10.20.0.11/24\n\tgateway 10.20.0.1\n"
_COROSYNC = "auto eno3\niface eno3 inet static\n\taddress 192.0.2.11/24\n"


def _linux_bond(mode, port="bond0"):
    bond = f"auto bond0\niface bond0 inet manual\n\tbond-slaves eno1 eno2\n\tbond-mode {mode}\n"
    return f"{_PORTS}{bond}auto vmbr0\niface vmbr0 inet static\n{_ADDRESS}\tbridge-ports {port}\n{_COROSYNC}"


NETWORKS = {
    "active-backup": _linux_bond("active-backup"),
    "802.3ad": _linux_bond("802.3ad"),
    "vlan": _linux_bond("802.3ad", "bond0.20") + "auto bond0.20\niface bond0.20 inet manual\n",
    "named vlan": _linux_bond("active-backup", "vlan20")
    + "auto vlan20\niface vlan20 inet manual\n\tvlan-raw-device bond0\n",
    "vlan-aware": _linux_bond("802.3ad", "bond0\n\tbridge-vlan-aware yes\n\tbridge-vids 2-4094"),
    "ovs": f"{_PORTS}auto bond0\niface bond0 inet manual\n\tovs_bonds eno1 eno2\n\tovs_type OVSBond\n\tovs_bridge vmbr0\n"
    f"auto vmbr0\niface vmbr0 inet static\n{_ADDRESS}\tovs_type OVSBridge\n\tovs_ports bond0\n{_COROSYNC}",
    "single": f"{_PORTS}auto vmbr0\niface vmbr0 inet static\n{_ADDRESS}\tbridge-ports eno1\n{_COROSYNC}",
}


class RedundantCluster:
    """VM 100 runs on alpha. Each node logs a line every five minutes from 06:00 to 12:00 while it is up."""

    def __init__(self, network="", *, links=1):
        self.network = network
        self.lines = {node: [] for node in IDS}
        self._gaps = {}
        members = "".join(
            f"node {{\nname: {name}\nnodeid: {key}\nring0_addr: 192.0.2.1{key}\n"
            + (f"ring1_addr: 198.51.100.1{key}\n" if links > 1 else "")
            + "}\n"
            for name, key in IDS.items()
        )
        self.files = {
            "alpha/etc/pve/corosync.conf": f"totem {{\ncluster_name: prod\nversion: 2\n}}\nnodelist {{\n{members}}}\n",
            _GUEST: "name: erp\nnet0: virtio=BC:24:11:00:00:01,bridge=vmbr0\n",
        }
        if network == "vlan-aware":
            self.files[_GUEST] = self.files[_GUEST].replace("vmbr0", "vmbr0,tag=20")
        if network:
            self.files["alpha/etc/network/interfaces"] = NETWORKS[network]
        task = "UPID:alpha:0000A02F:0521DFE0:69B4FBB8:qmstart:100:root@pam:"
        self.log("06:10:00", f"pvedaemon[17]: <root@pam> starting task {task}")
        self.log("06:10:02", f"pvedaemon[17]: <root@pam> end task {task} OK")

    def log(self, at, *texts, node="alpha"):
        self.lines[node] += [(at, text) for text in texts]
        return self

    def nic(self, at, name, state, *, node="alpha"):
        """Log that a NIC is `Down` or `Up`, as its driver and a Linux bond do."""
        speed = ", 10 Gbps Full Duplex, Flow Control: None" if state == "Up" else ""
        self.log(at, f"kernel: i40e 0000:3b:00.{name[-1]} {name}: NIC Link is {state}{speed}", node=node)
        if self.network not in ("ovs", "single") and name != "eno3":
            self.log(at, f"kernel: bond0: (slave {name}): link status definitely {state.lower()}, x", node=node)
        return self

    def port(self, at, name, state):
        """Log that a port is `down` or `up` as only its bond does, with virtio or with ARP monitoring."""
        if self.network == "ovs":
            return self.log(at, f"ovs-vswitchd[9]: ovs|00061|bond|INFO|member {name}: link state {state}")
        detail = "disabling slave" if state == "down" else "10000 Mbps full duplex"
        return self.log(at, f"kernel: bond0: (slave {name}): link status definitely {state}, {detail}")

    def knet(self, at, link, state, *, is_last=False, nodes=("alpha",)):
        """Log on both ends that one link between each of these nodes and its peers is `down` or `up`."""
        for node, peer in ((node, peer) for node in IDS for peer in IDS if node != peer and {node, peer} & {*nodes}):
            part = "link" if state == "down" else "rx"
            self.log(at, f"corosync[15]:   [KNET  ] {part}: host: {IDS[peer]} link: {link} is {state}", node=node)
            if is_last:
                self.log(at, f"corosync[15]:   [KNET  ] host: host: {IDS[peer]} has no active links", node=node)
        return self

    def membership(self, at, ring, *, is_whole, nodes=tuple(IDS)):
        """Log that alpha has left the others, or has joined them again."""
        for node in nodes:
            members = "1 2 3" if is_whole else "1" if node == "alpha" else "2 3"
            change = f"{'joined' if is_whole else 'left'}: {'2 3' if node == 'alpha' else '1'}"
            texts = [f"[TOTEM ] A new membership ({members[0]}.{ring}) was formed. Members {change}"]
            if not is_whole:
                texts.append(f"[TOTEM ] Failed to receive the leave message. failed: {change.partition(': ')[2]}")
            if node == "alpha":
                part = "primary component and will provide service." if is_whole else _NON_PRIMARY
                texts.append(f"[QUORUM] This node is within the {part}")
            texts.append(f"[QUORUM] Members[{len(members.split())}]: {members}")
            self.log(at, *(f"corosync[15]:   {text}" for text in texts), node=node)
        return self

    def arm(self, *nodes):
        self.files["alpha/etc/pve/ha/resources.cfg"] = "vm: 100\n\tstate started\n"
        for node in nodes:
            texts = (
                f"successfully acquired lock 'ha_agent_{node}_lock'",
                "watchdog active",
                "status change wait_for_agent_lock => active",
            )
            self.log("06:09:40", *(f"pve-ha-lrm[19]: {text}" for text in texts), node=node)
        return self

    def reset(self, last_line, booted, *, node="alpha"):
        """End the log of a node without a shutdown, and begin its next boot."""
        self._gaps[node] = last_line, booted
        return self.log(
            booted,
            "kernel: Linux version 6.8.12-15-pve (build@proxmox) (gcc (Debian 12.2.0-14) 12.2.0) #1 SMP",
            "systemd-journald[5]: File /var/log/journal/0f/system.journal corrupted or uncleanly shut down, renaming and replacing.",
            "corosync[15]:   [MAIN  ] Corosync Cluster Engine  starting up",
            "pve-ha-lrm[19]: status change startup => wait_for_agent_lock",
            node=node,
        )

    def bundle(self):
        files = dict(self.files)
        ticks = [f"{hour:02}:{minute:02}:40" for hour in range(6, 12) for minute in range(1, 60, 5)]
        for node, own in self.lines.items():
            last_line, booted = self._gaps.get(node, ("", ""))
            lines = [*own, *((at, "pvedaemon[17]: <root@pam> successful auth for user 'monitor@pve'") for at in ticks)]
            lines += ((f"{hour:02}:17:01", text) for hour in range(6, 12) for text in _HOURLY)
            kept = sorted((line for line in lines if not last_line < line[0] < booted), key=lambda line: line[0])
            files[f"{node}/var/log/syslog"] = "".join(f"2026-03-14T{at}+00:00 {node} {text}\n" for at, text in kept)
        return files

    def case(self):
        return case(self.bundle())
