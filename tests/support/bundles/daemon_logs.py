"""The log of a cluster node that boots at 09:00, and on which something happens to one daemon at 10:00."""

from datetime import datetime

from support.bundles.collected_state import DAY

DESCRIPTIONS = {
    "qmeventd": "PVE Qemu Event Daemon",
    "pve-cluster": "The Proxmox VE cluster filesystem",
    "corosync": "Corosync Cluster Engine",
    "pvestatd": "PVE Status Daemon",
    "pvedaemon": "PVE API Daemon",
    "pve-ha-crm": "PVE Cluster HA Resource Manager Daemon",
    "pveproxy": "PVE API Proxy Server",
    "pve-ha-lrm": "PVE Local HA Resource Manager Daemon",
    "pvescheduler": "Proxmox VE scheduler",
}
_AT_START = {
    "qmeventd": [],
    "pve-cluster": ["pmxcfs[50]: [main] notice: resolved node name 'oak' to '192.0.2.1' for default node IP address"],
    "corosync": [
        "corosync[60]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up",
        "corosync[60]:   [QUORUM] This node is within the primary component and will provide service.",
    ],
}
_AT_STOP = {
    "qmeventd": [],
    "pve-cluster": ["pmxcfs[50]: [main] notice: teardown filesystem"],
    "corosync": ["corosync[60]:   [SERV  ] Unloading all Corosync service engines."],
    "pvescheduler": ["pvescheduler[70]: got shutdown request, signal running jobs to stop"],
    "pve-ha-crm": ["pve-ha-crm[70]: server received shutdown request"],
    "pve-ha-lrm": ["pve-ha-lrm[70]: restart LRM, freeze all services"],
}
_WHILE_ABSENT = {
    "pve-cluster": [
        f"{client}[70]: ipcc_send_rec[1] failed: Connection refused" for client in ("pvestatd", "pveproxy")
    ],
    "corosync": ["pmxcfs[50]: [quorum] crit: quorum_initialize failed: 2"],
}
_KILLED_BY_SYSTEMD = ("qmeventd", "pve-cluster", "corosync")
_BOOT_S = -3600
_SETUP = {
    "corosync.conf": "nodelist {\n node {\n  name: oak\n  nodeid: 1\n  ring0_addr: 192.0.2.1\n }\n}\n"
    "totem {\n cluster_name: lab\n version: 2\n}\n",
    "storage.cfg": "dir: local\n\tpath /var/lib/vz\n\tcontent images,backup\n",
    "nodes/oak/qemu-server/100.conf": "name: shop\nmemory: 512\n",
    "ha/resources.cfg": "vm: 100\n\tstate stopped\n",
    "jobs.cfg": "vzdump: nightly\n\tschedule 02:00\n\tall 1\n\tenabled 1\n\tstorage local\n",
}


class DaemonLog:
    """Times are in seconds from 10:00, and the log ends at 10:30."""

    def __init__(self, without=""):
        self.lines = []
        self.peers = {}
        self.setup = dict(_SETUP)
        self.say(_BOOT_S, "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC")
        for position, unit in enumerate(DESCRIPTIONS):
            if unit != without:
                self.start(_BOOT_S + 2 + 2 * position, unit)
        self.say(_BOOT_S + 30, "systemd[1]: Reached target multi-user.target - Multi-User System.")
        self.say(1800, "CRON[700]: (root) CMD (true)")

    def say(self, second, *texts):
        self.lines += [(second, text) for text in texts]

    def _job(self, second, verb, unit):
        dots = "..." if verb.endswith("ing") else "."
        self.say(second, f"systemd[1]: {verb} {unit}.service - {DESCRIPTIONS[unit]}{dots}")

    def start(self, second, unit, takes_s=2):
        self._job(second, "Starting", unit)
        self.say(second + takes_s, *_AT_START.get(unit, [f"{unit}[70]: starting server"]))
        self._job(second + takes_s, "Started", unit)

    def stop(self, second, unit):
        self._job(second, "Stopping", unit)
        self._acknowledge(second, unit)
        if unit not in _KILLED_BY_SYSTEMD:
            self.say(second, f"{unit}[70]: server stopped")
        self._job(second, "Stopped", unit)

    def _acknowledge(self, second, unit):
        self.say(second, *_AT_STOP.get(unit, [f"{unit}[70]: server closing"]))

    def stop_by_force(self, second, unit, *, is_hung):
        """Add a stop that ends with a kill after 15 seconds."""
        self._job(second, "Stopping", unit)
        if not is_hung:
            self._acknowledge(second, unit)
        if unit in _KILLED_BY_SYSTEMD:
            self.say(second + 15, f"systemd[1]: {unit}.service: State 'stop-sigterm' timed out. Killing.")
            self.kill(second + 15, unit, "timeout")
        else:
            self.say(second + 15, f"{unit}[90]: server still running - send KILL")
            self.kill(second + 15, unit)
        self._job(second + 15, "Stopped", unit)

    def kill(self, second, unit, result="signal"):
        self.say(second, f"systemd[1]: {unit}.service: Main process exited, code=killed, status=9/KILL")
        self.say(second, f"systemd[1]: {unit}.service: Failed with result '{result}'.")

    def task(self, first, last, kind, status="OK"):
        """Add a task of VM 100."""
        began = int(datetime.fromisoformat(f"{DAY}T10:00:00+00:00").timestamp()) + first
        upid = f"UPID:oak:{len(self.lines):08X}:{100 * (first - _BOOT_S):08X}:{began:08X}:{kind}:100:ada@pve:"
        self.say(first, f"pvedaemon[71]: <ada@pve> starting task {upid}")
        self.say(last, f"pvedaemon[71]: <ada@pve> end task {upid} {status}")

    def miss(self, first, last, unit):
        """Add the errors of the clients of a daemon that is not running."""
        for second in range(first, last, 30):
            self.say(second, *_WHILE_ABSENT.get(unit, ()))

    def _write(self, node):
        ordered = sorted(self.lines, key=lambda line: line[0])
        times = (f"{10 + second // 3600:02}:{second // 60 % 60:02}:{second % 60:02}" for second, _ in ordered)
        log = "".join(f"{DAY}T{time}+00:00 oak {text}\n" for time, (_, text) in zip(times, ordered, strict=True))
        return log.replace("oak", node)

    def files(self):
        logs = {f"{node}/var/log/syslog": log._write(node) for node, log in {"oak": self, **self.peers}.items()}
        return logs | {f"oak/etc/pve/{path}": text for path, text in self.setup.items()}


def stopped(unit):
    """Return a log in which a daemon is stopped at 10:00:00, and runs again at 10:05:02."""
    log = DaemonLog()
    log.stop(0, unit)
    log.miss(1, 300, unit)
    log.start(300, unit)
    return log


def left_stopped(unit):
    log = DaemonLog()
    log.stop(0, unit)
    log.miss(1, 1800, unit)
    return log


def restarted(unit):
    log = DaemonLog()
    log.stop(0, unit)
    log.start(0, unit)
    return log


def restarted_slowly(unit):
    """Return a log in which the stop needs a kill, and the start takes 70 seconds. qmeventd has nothing to finish."""
    log = DaemonLog()
    if unit == "qmeventd":
        log.stop(15, unit)
    else:
        log.stop_by_force(0, unit, is_hung=False)
    log.start(15, unit, takes_s=70)
    return log


def killed(unit):
    """Return a log in which a daemon is killed at 10:00:00, and runs again at 10:05:02."""
    log = DaemonLog()
    log.kill(0, unit)
    log.miss(1, 300, unit)
    log.start(300, unit)
    return log


def hung(unit):
    """Return a log in which a daemon ignores its restart at 10:00:00, and runs again at 10:00:17."""
    log = DaemonLog()
    log.stop_by_force(0, unit, is_hung=True)
    log.start(15, unit)
    return log


def not_started(unit):
    """Return a log whose boot is complete at 09:00:30 without a daemon, which runs from 09:10:02 on."""
    log = DaemonLog(without=unit)
    log.miss(_BOOT_S + 30, _BOOT_S + 600, unit)
    log.start(_BOOT_S + 600, unit)
    return log
