"""A node with VM 100 and CT 200, whose tasks are in its system log, its task list and their own logs."""

from support.bundles.pve import case
from support.bundles.repair_logs import START, RepairLog
from support.checks.invariants import find_contradictions

CONTAINER_FILE = "alpha/etc/pve/nodes/alpha/lxc/200.conf"
UNIT = "pve-container@200.service"


class TaskLog(RepairLog):
    def __init__(self):
        super().__init__()
        self.say(1, "rsyslogd[410]: rsyslogd was HUPed")
        self.listed = []
        self.others = {CONTAINER_FILE: "arch: amd64\nhostname: wiki\nonboot: 1\n"}

    def list_task(self, first, last, kind, name, status="OK", user="ada@pve"):
        """Add a task only to the task list, and return its UPID."""
        epoch = START.us // 10**6
        ticks = (100_000 + first) * 100
        upid = f"UPID:alpha:{8192 + len(self.listed):08X}:{ticks:08X}:{epoch + first:08X}:{kind}:{name}:{user}:"
        self.listed.append((last, f"{upid} {epoch + last:08X} {status}\n"))
        return upid

    def run(self, first, last, kind, name, status="OK", *, program="pvedaemon", output=()):
        user = "ada@pve" if program == "pvedaemon" else "root@pam"
        upid = self.list_task(first, last, kind, name, status, user)
        self.say(first, f"{program}[800]: <{user}> starting task {upid}")
        self.say(last, f"{program}[800]: <{user}> end task {upid} {status}")
        if output:
            result = "TASK OK" if status == "OK" else f"TASK ERROR: {status}"
            self.others[f"alpha/var/log/pve/tasks/0/{upid}"] = "\n".join((*output, result, ""))

    def back_up(self, first, last, vmid, mode, steps=()):
        """Add a backup that succeeds. It has a task log if it has `steps`."""
        job = f"starting new backup job: vzdump {vmid} --mode {mode} --storage local"
        start = f"Starting Backup of VM {vmid} ({'lxc' if vmid == 200 else 'qemu'})"
        end = f"Finished Backup of VM {vmid} (00:01:00)"
        began = f"Backup started at {START.plus(first).iso()[:19].replace('T', ' ')}"
        output = [f"INFO: {line}" for line in (job, start, began, *steps, end) if steps]
        worker = f"vzdump[{8192 + len(self.listed)}]"
        self.run(first, last, "vzdump", vmid, program="vzdump", output=output)
        for second, line in ((first, job), (first, start), (last, end)):
            self.say(second, f"{worker}: INFO: {line}")

    def container_ends(self, second):
        self.say(second, f"systemd[1]: {UNIT}: Deactivated successfully.")

    def container_starts(self, second, *, fails=False):
        self.say(second, f"systemd[1]: Started {UNIT} - PVE LXC Container: 200.")
        if fails:
            self.say(second + 3, f"systemd[1]: {UNIT}: Main process exited, code=exited, status=1/FAILURE")
            self.say(second + 3, f"systemd[1]: {UNIT}: Failed with result 'exit-code'.")

    def vm_ends(self, second):
        self.say(second, "qmeventd[998]: Starting cleanup for 100")

    def files(self):
        index = "".join(line for _, line in sorted(self.listed))
        files = super().files() | {"alpha/var/log/pve/tasks/index": index} | self.others
        return {path: text for path, text in files.items() if text}

    def analyze(self):
        found = case(self.files())
        assert not find_contradictions(found)
        return found


def downtimes_of(found):
    """Return the first and last second of each downtime, and whether it was planned."""
    return [(_second_of(row.start), _second_of(row.end), row.planned) for row in found.downtimes]


def _second_of(at):
    return at and at.seconds_since(START)
