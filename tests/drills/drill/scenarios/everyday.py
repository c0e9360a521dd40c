"""Running guests stop, pause or lose their network."""

import re

from drill.episode import Episode
from drill.needs import (
    CLUSTER,
    HA_GUEST,
    NO_HA,
    ON_OWN_DISK,
    ONE_NODE,
    PLAIN_CONTAINER,
    PLAIN_GUEST,
    PLAIN_VM,
    SEVERAL_NODES,
    WITH_ADDRESS,
    GuestNeed,
)

from .interfaces import lan_bridge
from .registry import scenario
from .steps import listed, option_of

_VM_ON_OWN_DISK = PLAIN_VM.also(ON_OWN_DISK)
_PINGED_CONTAINER = PLAIN_CONTAINER.also(WITH_ADDRESS)
_WEB_SERVER = PLAIN_CONTAINER.also(GuestNeed("with a web server", lambda _, guest: guest.service == "http"))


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


@scenario(PLAIN_CONTAINER)
def customer_powers_container_off(episode: Episode) -> None:
    """Somebody inside a container runs poweroff instead of reboot."""
    guest = episode.pick(PLAIN_CONTAINER)
    episode.label(
        f"{guest} was down, because it was powered off from the inside and nothing started it again.",
        f"{guest.name} was off around TIME, and none of our admins stopped it",
        [r"inside|within|itself", r"without (a |any )?(task|request)"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "a user of the container runs poweroff")
    episode.hardware.happen(guest.home, f"a user powers {guest} off", f"pct exec {guest.id} -- poweroff", guest.subject)
    episode.endure()
    episode.begin_repair()
    episode.guests.start(guest)


@scenario(_WEB_SERVER)
def container_web_server_hangs(episode: Episode) -> None:
    """The application in a container hangs, while the container keeps running."""
    guest = episode.pick(_WEB_SERVER)
    episode.label(
        f"{guest} kept running but served no requests, because the web server inside it hung.",
        f"{guest.name} has been timing out since about TIME",
        [r"httpd|web server|application", r"inside|within"],
        [guest.subject],
    )
    episode.begin_fault(guest.home, "the web server in the container hangs")
    hang = f"init=$(lxc-info -n {guest.id} -pH) && kill -STOP $(pgrep --ns $init --nslist pid -f '[h]ttpd')"
    episode.hardware.happen(guest.home, f"httpd in {guest} gets SIGSTOP", hang, guest.subject)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.start(guest))
    episode.guests.command(guest, "stop")
    episode.guests.start(guest)


@scenario(SEVERAL_NODES, NO_HA, PLAIN_GUEST, without=("reboot", "forgotten"))
def bulk_shutdown_on_wrong_node(episode: Episode) -> None:
    """An administrator uses "Bulk Shutdown" on the wrong node. No log shows that it was a mistake."""
    guest, actor = episode.pick(PLAIN_GUEST), episode.admin.name
    node, guests = guest.home, episode.site.guests_on(guest.home)
    episode.label(
        f"{listed(guests)} were down, because {actor} ran a bulk shutdown on {node}.",
        f"{guest.name} and other guests were down around TIME",
        [r"bulk|stopall|stop all"],
        [stopped.subject for stopped in guests],
        requested=True,
    )
    episode.begin_fault(node, "an admin shuts down all guests of the wrong node")
    episode.admin.manage(node, f"node:{node}", f"pvesh create /nodes/{node}/stopall", f"POST /nodes/{node}/stopall")
    episode.endure(seconds=(60, 90))
    episode.begin_repair()
    for stopped in guests:
        episode.guests.start(stopped)


@scenario(CLUSTER, HA_GUEST, without=("reboot", "forgotten"))
def production_node_rebooted_by_mistake(episode: Episode) -> None:
    """An administrator reboots a node with all its guests on it. HA does not move them during a reboot."""
    node = episode.guests.node_of(episode.pick(HA_GUEST))
    guests = [guest for guest in episode.site.guests if episode.guests.node_of(guest) == node]
    episode.label(
        f"{listed(guests)} were down, because an admin rebooted {node} by mistake. The shutdown was clean, and the "
        "node was not fenced.",
        f"{node} rebooted around TIME, and no maintenance was announced",
        [r"(requested|asked|admin|root|clean).*(reboot|shut)", r"(reboot|shut).*(requested|cleanly|by root)"],
        [f"node:{node}", *(guest.subject for guest in guests)],
        requested=True,
    )
    episode.begin_fault(node, "an admin reboots the wrong node")
    episode.admin.reboot(node)
    episode.endure(episode.pick_node(node), seconds=(20, 40))
    episode.begin_repair()


@scenario(HA_GUEST, without=("reboot", "forgotten"))
def wrong_ha_resource_set_to_stopped(episode: Episode) -> None:
    """A change meant for another guest sets the requested state of an HA resource to stopped."""
    guest = episode.pick(HA_GUEST)
    episode.label(
        f"{guest} was down, because an admin set its requested HA state to stopped, so HA shut it down.",
        f"{guest.name} went down around TIME and HA did not bring it back",
        [r"\bHA\b.*stop", r"stop.*\bHA\b", r"ha-manager set"],
        [guest.subject],
        requested=True,
    )
    episode.begin_fault(guest.home, "an admin changes the state of the wrong HA resource")
    episode.guests.request_ha_state(guest, "stopped")
    episode.endure(seconds=(70, 100))
    episode.begin_repair(lambda: episode.admin.restart(guest.home, "pvestatd"))
    episode.guests.request_ha_state(guest, "started")
    episode.wait_for(guest.subject)
