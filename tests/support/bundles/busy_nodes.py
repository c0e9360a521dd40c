"""Composes the plain bundle of nodes on which people do routine work. Times are seconds since `BEGIN`."""

from datetime import UTC, datetime, timedelta

from support.bundles.pve import case_on_disk, corosync

BEGIN = datetime(2026, 3, 14, tzinfo=UTC)
GUESTS = {100: "vm", 101: "vm", 200: "ct"}
_STORAGES = (
    "dir: data\n\tpath /srv/data\n\tcontent images,rootdir\n\n"
    "nfs: nas\n\texport /pve\n\tpath /mnt/pve/nas\n\tserver 192.0.2.20\n\tcontent backup\n"
)
_KERNEL = "kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4"


def time_at(second):
    """Return a time as an option takes it."""
    return (BEGIN + timedelta(seconds=second)).isoformat()


def second_of(instant):
    """Return the whole seconds from `BEGIN` to a time."""
    return instant.us // 1_000_000 - int(BEGIN.timestamp())


class BusyNodes:
    """alpha runs the guests, which have their disks on the storage `data`. beta exists once it logs something."""

    def __init__(self, folder):
        self.folder = folder
        self.lines = {"alpha": []}
        self.files = {"alpha/etc/pve/storage.cfg": _STORAGES, "alpha/etc/timezone": "Etc/UTC\n"}
        self._silences = []
        for vmid, kind in GUESTS.items():
            place, disk = ("qemu-server", "scsi0") if kind == "vm" else ("lxc", "rootfs")
            volume = f"data:{vmid}/vm-{vmid}-disk-0.raw,size=8G"
            self.files[f"alpha/etc/pve/nodes/alpha/{place}/{vmid}.conf"] = f"onboot: 1\n{disk}: {volume}\n"
        self.boot(0)

    def log(self, at, *texts, node="alpha"):
        self.lines.setdefault(node, []).extend((at, text) for text in texts)
        return self

    def boot(self, at):
        self.log(at, _KERNEL)
        for position, vmid in enumerate(GUESTS):
            self.task(at + 20 + position, "start", vmid)
        return self

    def crash(self, at, back):
        self._silences.append(range(at, back))
        return self.log(at, "CRON[21]: (root) CMD (true)").boot(back)

    def task(self, at, verb, vmid, result="OK", lasts=2, program="pvedaemon"):
        """Log a task, whose worker has the process ID `at`. Without a result, it has no end."""
        kind = verb if verb == "vzdump" else ("qm" if GUESTS[vmid] == "vm" else "vz") + verb
        upid = f"UPID:alpha:{at:08X}:{100 * at:08X}:{int(BEGIN.timestamp()) + at:08X}:{kind}:{vmid}:root@pam:"
        self.log(at, f"{program}[7]: <root@pam> starting task {upid}")
        return self.log(at + lasts, f"{program}[7]: <root@pam> end task {upid} {result}") if result else self

    def backup(self, at, vmid, lasts=2, program="pvescheduler"):
        """Log a backup as the scheduler does, without the end of its task. One that `lasts` None never finishes."""
        worker, kind = f"{program}[{at}]: INFO:", "qemu" if GUESTS[vmid] == "vm" else "lxc"
        self.task(at, "vzdump", vmid, result="", program=program)
        self.log(at, f"{worker} starting new backup job: vzdump {vmid} --storage nas --mode snapshot")
        self.log(at, f"{worker} Starting Backup of VM {vmid} ({kind})")
        if lasts is None:
            return self
        finished = f"{worker} Finished Backup of VM {vmid} ({timedelta(seconds=lasts)!s:0>8})"
        return self.log(at + lasts, finished, f"{worker} Backup job finished successfully")

    def analyze(self, end=7200, **options):
        files = dict(self.files)
        if len(self.lines) > 1:
            files["alpha/etc/pve/corosync.conf"] = corosync(tuple(self.lines))
        for node, lines in self.lines.items():
            running = (at for at in range(0, end + 1, 300) if not any(at in silence for silence in self._silences))
            ordinary = [(at, "CRON[21]: (root) CMD (true)") for at in running]
            in_order = sorted(lines + ordinary, key=lambda line: line[0])
            files[f"{node}/var/log/syslog"] = "".join(f"{time_at(at)} {node} {text}\n" for at, text in in_order)
        return case_on_disk(self.folder, files, **options)
