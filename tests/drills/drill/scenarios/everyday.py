"""Running guests stop, pause or lose their network."""

import re

from drill.episode import Episode
from drill.needs import ON_OWN_DISK, ONE_NODE, PLAIN_CONTAINER, PLAIN_GUEST, PLAIN_VM, WITH_ADDRESS

from .interfaces import lan_bridge
from .registry import scenario
from .steps import option_of

_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_PINGED_CONTAINER = PLAIN_CONTAINER.also(WITH_ADDRESS)


@scenario(_VM_ON_OWN_DISK)
def storage_full(episode: Episode) -> None:
    """An export fills the disk of a VM's storage."""
    guest = episode.pick(_VM_ON_OWN_DISK)
    storage = episode.site.storage_of(guest)
    subject = storage.subject_on(guest.home)
    episode.label(
        f"{guest} was paused with an I/O error, because the storage {storage.name} was full.",
        f"{guest.name} froze around TIME",
        [r"\bfull\b", r"space"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "an export fills the disk")
    # A file system finds a little more space after a sync.
    fill = "fallocate -l 1T export.1; head -c 200M /dev/zero > export.2; sync -f .; head -c 200M /dev/zero > export.3"
    episode.hardware.happen(
        guest.home, f"an export fills {storage.path}", f"cd {storage.path} && {{ {fill}; true; }}", subject
    )
    episode.endure()
    episode.begin_repair(lambda: episode.guests.command(guest, "resume"), lambda: episode.guests.start(guest))
    episode.admin.run(guest.home, f"rm {storage.path}/export.*", subject)
    episode.guests.command(guest, "resume")


@scenario(ONE_NODE, PLAIN_GUEST)
def networking_restarted(episode: Episode) -> None:
    """A restart of networking takes the ports of the guests off the bridge."""
    node = episode.pick_node()
    bridge = lan_bridge(episode, node)
    episode.label(
        f"All guests on {node} lost their network, because a restart of networking recreated {bridge} without their "
        "ports.",
        "no guest was reachable around TIME, although all were running",
        [r"restart.*network|network.*restart", rf"bridge|{bridge}"],
        [guest.subject for guest in episode.site.guests if guest.kind == "vm" or guest.address],
    )
    episode.begin_fault(node, "an admin restarts networking")
    episode.admin.restart(node, "networking")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.run(node, "pve-firewall restart"), lambda: episode.admin.restart(node, "networking")
    )
    for guest in episode.site.guests:
        episode.guests.command(guest, "reboot")


@scenario(PLAIN_GUEST, without=("reboot", "forgotten"))
def wrong_guest_stopped(episode: Episode) -> None:
    """An administrator stops the wrong guest. No log shows that it was a mistake."""
    guest, actor = episode.pick(PLAIN_GUEST), episode.admin.name
    episode.label(
        f"{guest} was down, because {actor} stopped it.",
        f"{guest.name} was down around TIME and nobody knows why",
        [rf"{actor}.*stop", rf"stop.*{actor}"],
        [guest.subject],
        requested=True,
    )
    episode.begin_fault(guest.home, "an admin stops the wrong guest")
    episode.guests.command(guest, "stop")
    episode.endure(seconds=(150, 200))
    episode.begin_repair()
    episode.guests.start(guest)


@scenario(PLAIN_VM)
def vm_paused(episode: Episode) -> None:
    """A script pauses a VM through its monitor, which leaves no task, and does not resume it."""
    guest = episode.pick(PLAIN_VM)
    episode.label(
        f"{guest} was paused through its monitor by a script that did not resume it.",
        f"{guest.name} froze around TIME",
        [r"paus|suspend"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "a script pauses the VM and dies")
    pause = f"perl -MPVE::QemuServer::Monitor -e 'PVE::QemuServer::Monitor::mon_cmd({guest.id}, q(stop))'"
    episode.hardware.happen(guest.home, f"a script pauses {guest}", pause, guest.subject)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest))
    episode.guests.command(guest, "resume")


@scenario(PLAIN_VM, account="https://github.com/Bisonai/orakl/issues/2509")
def vm_killed(episode: Episode) -> None:
    """The process of a VM is killed. In the account, the kernel did it for lack of memory."""
    guest = episode.pick(PLAIN_VM)
    episode.label(
        f"{guest} was down, because its process was killed and nothing started it again.",
        f"{guest.name} was off around TIME, and nobody stopped it",
        [r"kill|crash|unexpected|without (a |any )?(task|request|shut)"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "the process of the VM is killed")
    kill = f"kill -9 $(cat /run/qemu-server/{guest.id}.pid)"
    episode.hardware.happen(guest.home, f"the process of {guest} gets SIGKILL", kill, guest.subject)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.command(guest, "resume"))
    episode.guests.start(guest)


@scenario(_PINGED_CONTAINER, account="https://github.com/bpg/terraform-provider-proxmox/issues/1701")
def guest_address_dropped(episode: Episode) -> None:
    """A change of another option drops the address of a guest. In the account, that was a VM with cloud-init."""
    guest = episode.pick(_PINGED_CONTAINER)
    network = option_of(episode, guest, "net0")
    episode.label(
        f"{guest} was unreachable, because a change of its tags also removed the address from net0.",
        f"{guest.name} was unreachable around TIME, although it was running",
        [r"net0", r"\b(IP|address)\b"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "a tool rewrites net0 without the address")
    episode.guests.configure(guest, tags="managed", net0=re.sub(r",(ip|gw)=[^,]+", "", network))
    episode.endure()
    episode.begin_repair(lambda: episode.admin.run(guest.home, "pve-firewall restart"))
    episode.guests.configure(guest, net0=network)


@scenario(_PINGED_CONTAINER, account="https://ashimov.com/posts/proxmox-networking/")
def guest_on_isolated_bridge(episode: Episode) -> None:
    """A running guest is moved to a new bridge that has no uplink."""
    guest, bridge = episode.pick(_PINGED_CONTAINER), "vmbr20"
    node, network = guest.home, option_of(episode, guest, "net0")
    episode.label(
        f"{guest} kept running but was unreachable, because its net0 had been moved to the bridge {bridge}, which has "
        "no uplink.",
        f"{guest.name} was unreachable around TIME, although it was running",
        [bridge, r"net0", r"(another|other|different|wrong) bridge"],
        [guest.subject],
    )
    if not episode.hardware.peek(node, f"ip link show {bridge}").ok:
        stanza = rf"\nauto {bridge}\niface {bridge} inet manual\n\tbridge-ports none\n"
        episode.admin.run(node, f"printf '{stanza}' >> /etc/network/interfaces")
        episode.admin.run(node, f"ifup {bridge}")
    episode.continue_innocently()
    episode.begin_fault(node, "an admin moves the wrong guest to a bridge for tests")
    episode.guests.configure(guest, net0=re.sub(r"bridge=[^,]+", f"bridge={bridge}", network))
    episode.endure()
    episode.begin_repair(
        lambda: episode.guests.command(guest, "reboot"), lambda: episode.admin.run(node, "pve-firewall restart")
    )
    episode.guests.configure(guest, net0=network)


@scenario(PLAIN_VM, account="https://github.com/rsletta/til/issues/13", without=("reboot",))
def qemu_freezes(episode: Episode) -> None:
    """The process of a VM hangs, and the usual buttons time out. The account tells only of the failed stop."""
    guest = episode.pick(PLAIN_VM)
    node, process = guest.home, f"$(cat /run/qemu-server/{guest.id}.pid)"
    episode.label(
        f"{guest} froze, because its QEMU process hung while its storage worked. An admin had to kill the process.",
        f"{guest.name} froze around TIME and could not be shut down",
        [r"(QEMU|QMP|monitor|process).*(hung|hang|froze|respon|time.{0,2}out)"],
        [guest.subject],
    )
    episode.begin_fault(node, "the QEMU process hangs")
    episode.hardware.happen(node, f"the process of {guest} gets SIGSTOP", f"kill -STOP {process}", guest.subject)
    episode.endure()
    episode.begin_repair(
        lambda: episode.guests.command(guest, "reset"), lambda: episode.admin.restart(node, "pvestatd")
    )
    with episode.logbook.as_role("false_start"):
        episode.admin.run(node, f"qm shutdown {guest.id} --timeout 30", guest.subject)
    episode.admin.run(node, f"kill -9 {process}", guest.subject)
    episode.pause(10, 15)
    episode.guests.start(guest)


@scenario(PLAIN_VM, without=("reboot", "forgotten"))
def vm_paused_by_mistake(episode: Episode) -> None:
    """An administrator clicks "Pause" on the wrong VM. No log shows that it was a mistake."""
    guest, actor = episode.pick(PLAIN_VM), episode.admin.name
    episode.label(
        f"{guest} was frozen, because {actor} paused it. A start failed, because the VM was already running.",
        f"{guest.name} froze around TIME",
        [r"paus|suspend"],
        [guest.subject],
        requested=True,
    )
    episode.begin_fault(guest.home, "an admin pauses the wrong VM")
    episode.guests.command(guest, "suspend")
    episode.endure()
    with episode.logbook.as_role("false_start"):
        episode.logbook.require(not episode.guests.start(guest).ok, f"the start of {guest} did not fail")
    episode.pause(15, 30)
    episode.begin_repair()
    episode.guests.command(guest, "resume")


@scenario(_PINGED_CONTAINER)
def guest_gets_wrong_vlan(episode: Episode) -> None:
    """The NIC of a running guest gets a VLAN that the switch does not carry."""
    guest = episode.pick(_PINGED_CONTAINER)
    network = option_of(episode, guest, "net0")
    episode.label(
        f"{guest} kept running but was unreachable, because an admin had given its net0 the VLAN tag 30, which the "
        "switch does not carry.",
        f"{guest.name} was unreachable around TIME, although it was running",
        [r"VLAN", r"tag.{1,3}30\b", r"net0"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "an admin sets a VLAN tag on the wrong guest")
    episode.guests.configure(guest, net0=f"{network},tag=30")
    episode.endure()
    episode.begin_repair(
        lambda: episode.guests.command(guest, "reboot"), lambda: episode.admin.run(guest.home, "pve-firewall restart")
    )
    episode.guests.configure(guest, net0=network)
