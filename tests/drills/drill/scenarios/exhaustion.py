"""A node runs out of memory or of disk bandwidth. The lab imitates the effect and the messages of the kernel."""

from drill.episode import Episode
from drill.needs import ON_OWN_DISK, PLAIN_VM

from .kernel_log import ERROR, INFO, WARNING, device_of, logging_command, report_hung_task
from .registry import scenario
from .steps import option_of

_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)


@scenario(PLAIN_VM, without=("reboot",))
def oom_killer_ends_enlarged_vm(episode: Episode) -> None:
    """A VM is given nearly all the memory of its node. It starts, and is killed once it uses that memory."""
    guest = episode.pick(PLAIN_VM)
    node = guest.home
    total_kb = int(episode.hardware.peek(node, "grep MemTotal /proc/meminfo").text.split()[1])
    memory_mb = total_kb * 95 // 100 // 1024 // 512 * 512
    episode.label(
        f"The OOM killer terminated {guest}, because an admin had raised its memory to {memory_mb} MiB, which left too "
        f"little for {node} and the other guests.",
        f"{guest.name} was suddenly off around TIME, and nobody stopped it",
        [r"\bOOM\b", r"out of memory"],
        [guest.subject],
    )
    previous = option_of(episode, guest, "memory") or "512"
    episode.begin_fault(node, "an admin gives a VM nearly all the memory of its node")
    episode.guests.configure(guest, memory=memory_mb)
    with episode.logbook.as_role("routine"), episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "shutdown")
        episode.guests.start(guest)
        episode.logbook.require(episode.wait_for(guest.subject), f"{guest} did not start with more memory")
    episode.pause(120, 180)
    pid, size_kb = episode.hardware.peek(node, f"cat /run/qemu-server/{guest.id}.pid").text, memory_mb * 1024
    allocation = "gfp_mask=0x140dca(GFP_HIGHUSER_MOVABLE|__GFP_ZERO|__GFP_COMP), order=0, oom_score_adj=0"
    scope = f"cpuset=qemu.slice,mems_allowed=0,global_oom,task_memcg=/qemu.slice/{guest.id}.scope"
    usage = (
        f"total-vm:{size_kb + 1318244}kB, anon-rss:{size_kb - 612480}kB, file-rss:2304kB, shmem-rss:0kB, "
        f"UID:0 pgtables:{size_kb // 500}kB oom_score_adj:0"
    )
    report = logging_command(
        (WARNING, f"kvm invoked oom-killer: {allocation}"),
        (WARNING, "Mem-Info:"),
        (WARNING, "Free swap  = 0kB"),
        (WARNING, "Total swap = 0kB"),
        (INFO, f"oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),{scope},task=kvm,pid={pid},uid=0"),
        (ERROR, f"Out of memory: Killed process {pid} (kvm) {usage}"),
    )
    killed = episode.hardware.happen(
        node, f"the OOM killer terminates {guest}", f"{report} && kill -9 {pid}", guest.subject
    )
    episode.logbook.require(killed.ok, f"{guest} was not killed")
    episode.endure()
    episode.begin_repair(lambda: episode.guests.command(guest, "resume"))
    episode.guests.configure(guest, memory=previous)
    episode.guests.start(guest)


@scenario(_VM_ON_OWN_DISK, without=("reboot",))
def bulk_copy_starves_vm(episode: Episode) -> None:
    """A large copy saturates the disk of a VM. The script writes only a little, and the lab stops QEMU meanwhile."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    node, storage = guest.home, episode.site.storage_of(guest)
    unit, process = "archive-import", f"$(cat /run/qemu-server/{guest.id}.pid)"
    script, device = f"/usr/local/sbin/{unit}", device_of(episode, node, str(storage.path))
    copy = f"dd if=/dev/zero of={storage.path}/archive.part bs=64k count=1 conv=fsync status=none"
    body = f"#!/bin/sh\\necho Copying 1.8 TB to {storage.path}\\nwhile {copy}; do sleep 5; done\\n"
    episode.hardware.peek(node, f"printf '{body}' > {script}; chmod +x {script}")
    episode.label(
        f"{guest} froze, because a large copy that an admin had started as {unit}.service saturated the disk of the "
        f"storage {storage.name}.",
        f"{guest.name} froze around TIME",
        [unit, r"(I/O|disk|storage).*(saturat|overload|stall|slow|blocked)", r"(blocked|waited|waiting).*(I/O|disk)"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin starts a large copy to the disk of a VM")
    started = episode.admin.run(node, f"systemd-run --collect --unit {unit} {script}", storage.subject_on(node))
    episode.logbook.require(started.ok, "the copy did not start")
    episode.pause(15, 30)
    episode.hardware.peek(node, f"kill -STOP {process}")
    episode.pause(125, 140)
    frames = ("io_schedule+0x4c/0x80", "bit_wait_io+0x11/0x80", "__wait_on_buffer+0x34/0x50")
    commit = ("jbd2_journal_commit_transaction+0x1187/0x1a10", "kjournald2+0xaa/0x260")
    report_hung_task(episode, node, f"jbd2/{device}-8", "642", *frames, *commit)
    episode.endure(seconds=(10, 25))
    episode.begin_repair(
        lambda: episode.guests.command(guest, "reset"), lambda: episode.admin.restart(node, "pvestatd")
    )
    episode.admin.run(node, f"systemctl stop {unit}", storage.subject_on(node))
    episode.hardware.peek(node, f"kill -CONT {process}")
