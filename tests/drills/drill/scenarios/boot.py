"""A node or a guest does not come back after a reboot, because of a change that did no harm until then."""

from drill.episode import Episode
from drill.needs import GUEST, ONE_NODE, PLAIN_GUEST

from .registry import scenario
from .steps import listed, reboot_into_fault, subjects_of_node

_DATABASE = "/var/lib/pve-cluster/config.db"


def _reboot_innocently(episode: Episode, node: str, *returning: str) -> None:
    """Let somebody else reboot the node. Only its own outage and those of the `returning` subjects are intended."""
    episode.continue_innocently()
    with episode.logbook.planned(f"node:{node}", *returning):
        episode.admin.reboot(node)


def _everything_on(episode: Episode, node: str) -> list[str]:
    return [f"web:{node}", *(guest.subject for guest in episode.site.guests_on(node))]


def _reboot_on_console(episode: Episode, node: str) -> None:
    episode.admin.run(node, "systemctl reboot", on_console=True)
    episode.wait_for(f"node:{node}", "down", 240)


@scenario(ONE_NODE, GUEST, account="https://github.com/DerDanilo/proxmox-stuff/issues/33")
def fstab_entry_stale(episode: Episode) -> None:
    """A line from the fstab of the previous server names a file system that this one does not have."""
    node, path = episode.pick_node(), "/mnt/archive"
    episode.label(
        f"{node} booted into emergency mode, because {path} could not be mounted and its new line in /etc/fstab "
        f"lacked nofail, so the web interface and {listed(episode.site.guests)} stayed down.",
        f"{node} did not come back after the reboot around TIME",
        [r"fstab", r"mnt[/-]archive"],
        # In emergency mode the node answers nothing, so the probe has no separate row for its web interface.
        [guest.subject for guest in episode.site.guests_on(node)],
    )
    episode.begin_fault(node, "an admin copies a line from the fstab of the previous server")
    episode.admin.run(node, f"echo 'tank/archive {path} zfs defaults 0 0' >> /etc/fstab")
    _reboot_innocently(episode, node)
    episode.endure(node, on_console=True, seconds=(10, 25))
    episode.begin_repair(lambda: episode.admin.run(node, "mount -a", on_console=True))
    episode.admin.run(node, f"sed -i '\\|{path}|d' /etc/fstab", on_console=True)
    _reboot_on_console(episode, node)


@scenario(ONE_NODE, GUEST, account="https://libreddit.us.projectsegfau.lt/r/SelfHosted")
def config_database_corrupt(episode: Episode) -> None:
    """The database of pmxcfs gets two entries for one file. It is read only when pve-cluster starts."""
    node = episode.pick_node()
    episode.label(
        f"pve-cluster did not start after a reboot, because {_DATABASE} had two entries for lrm_status, so the web "
        f"interface and {listed(episode.site.guests)} stayed down.",
        f"{node} answered pings after the reboot around TIME, but nothing else worked",
        [r"config\.db", r"database", r"duplicate"],
        _everything_on(episode, node),
    )
    episode.begin_fault(node, "the database of pmxcfs gets a duplicate entry")
    duplicate = (
        "INSERT INTO tree SELECT 1, parent, 1, writer, mtime, type, name, data FROM tree WHERE name = 'lrm_status'"
    )
    written = episode.hardware.happen(
        node, "a stale row remains in config.db", f'sqlite3 -cmd ".timeout 9000" {_DATABASE} "{duplicate}"'
    )
    episode.logbook.require(written.ok, "the duplicate entry was not written")
    _reboot_innocently(episode, node)
    # Root's authorized keys are in /etc/pve, so SSH may refuse the login.
    episode.endure(node, on_console=True, seconds=(10, 25))
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pve-cluster", on_console=True),
        lambda: episode.admin.run(node, "pvecm updatecerts --force", on_console=True),
    )
    episode.admin.run(node, f"cp {_DATABASE} /root/config.db.broken", on_console=True)
    episode.admin.run(node, f"sqlite3 {_DATABASE} 'DELETE FROM tree WHERE inode = 1'", on_console=True)
    _reboot_on_console(episode, node)


@scenario(ONE_NODE, PLAIN_GUEST, account="https://github.com/bpg/terraform-provider-proxmox/issues/794")
def autostart_dropped(episode: Episode) -> None:
    """A tool leaves a guest without "Start at boot". In the account, that happened when it created the guest."""
    guest = episode.pick(PLAIN_GUEST)
    node = guest.home
    episode.label(
        f"{guest} stayed down after a planned reboot of {node}, because a change of its tags had also set onboot to 0.",
        f"{guest.name} has been down since the maintenance around TIME",
        [r"onboot", r"start.at.boot", r"auto-?start"],
        [guest.subject],
    )
    episode.begin_fault(node, "a tool rewrites the options of the guest with onboot=0")
    episode.guests.configure(guest, tags="terraform", onboot=0)
    _reboot_innocently(episode, node, *(name for name in subjects_of_node(episode, node) if name != guest.subject))
    episode.wait_for(f"web:{node}")
    episode.endure(seconds=(60, 80))
    episode.begin_repair(lambda: episode.admin.restart(node, "pvestatd"))
    episode.guests.start(guest)
    episode.guests.configure(guest, onboot=1)


@scenario(ONE_NODE, GUEST, account="https://github.com/SaumonNet/proxmox-nixos/issues/56", without=("reboot",))
def node_renamed(episode: Episode) -> None:
    """A node gets a new hostname, while the configurations of its guests remain under the old one."""
    node, new_name, files = episode.pick_node(), "pve-main", "/etc/hostname /etc/hosts"
    guests = [guest.subject for guest in episode.site.guests]
    episode.label(
        f"{listed(episode.site.guests)} did not start after a reboot, because {node} had been renamed to {new_name}, "
        f"and their configurations were still in /etc/pve/nodes/{node}.",
        "all guests have been down since the reboot around TIME, and the web interface shows them with question marks",
        [r"host.?name", r"renam", r"node name", rf"/etc/pve/nodes/{node}"],
        guests,
    )
    episode.begin_fault(node, "an admin renames the node")
    episode.admin.run(node, rf"sed -i 's/\b{node}\b/{new_name}/g' {files}")
    _reboot_innocently(episode, node, *set(subjects_of_node(episode, node)).difference(guests))
    episode.wait_until(lambda: episode.hardware.peek(node, "systemctl is-active pve-guests").ok, 300, step_s=5)
    episode.logbook.require(episode.symptoms() == set(guests), "a guest started under the new name")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pvestatd"), lambda: episode.admin.run(node, "pvenode startall")
    )
    episode.admin.run(node, f"sed -i s/{new_name}/{node}/g {files}")
    _reboot_on_console(episode, node)


@scenario(ONE_NODE, PLAIN_GUEST, account="https://buck.zone/en/p/correctly-configuring-vm-boot-order-in-proxmox-ve/")
def startup_delay_holds_others(episode: Episode) -> None:
    """A delay that is meant for one guest holds up all that follow it. The account only explains the option."""
    first = episode.pick(PLAIN_GUEST)
    node, waiting = first.home, [guest for guest in episode.site.guests if guest != first]
    episode.label(
        f"{listed(waiting)} did not start after a planned reboot, because an admin had put {first} first in the start "
        "order with a startup delay of 1800 seconds, which delays the guests after it.",
        f"{waiting[0].name} and most other guests did not come back after the reboot around TIME",
        [r"start.?up.*(delay|order)", r"(start|boot) (delay|order)", r"up=1800"],
        [guest.subject for guest in waiting],
    )
    episode.begin_fault(node, "an admin sets a startup delay, in the belief that it delays this guest")
    episode.guests.configure(first, startup="order=1,up=1800")
    reboot_into_fault(episode, node)
    episode.endure(seconds=(100, 130))
    episode.begin_repair(lambda: episode.admin.restart(node, "pvestatd"))
    episode.guests.configure(first, delete="startup")
    task = episode.hardware.peek(node, "grep -m 1 -o '^UPID[^ ]*:startall:[^ ]*' /var/log/pve/tasks/active").text
    episode.admin.request(node, f"DELETE /nodes/{node}/tasks/{task}")
    episode.admin.run(node, "pvenode startall")


def _boot_without_pmxcfs(episode: Episode, node: str) -> None:
    """Reboot into the fault, and try the usual. Root's authorized keys are in /etc/pve, so that needs the console."""
    _reboot_innocently(episode, node)
    episode.endure(node, on_console=True)
    is_running = episode.hardware.peek(node, "systemctl is-active pve-cluster").ok
    episode.logbook.require(not is_running, "pve-cluster started in spite of the fault")
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy", on_console=True),
        lambda: episode.admin.run(node, "pvecm updatecerts --force", on_console=True),
    )


@scenario(ONE_NODE, GUEST, account="https://github.com/proxmox/pve-http-server/issues/1")
def hostname_overwritten(episode: Episode) -> None:
    """A tool replaces the hostname with one that does not resolve. In the account, that was cloud-init."""
    node = episode.pick_node()
    episode.label(
        f"pve-cluster did not start after a reboot, because a provisioning tool had changed the hostname of {node} to "
        f"debian, which is not in /etc/hosts. The web interface and {listed(episode.site.guests)} stayed down.",
        f"the web interface of {node} did not come up after the reboot around TIME",
        [r"host.?name", r"node name", r"/etc/hosts"],
        _everything_on(episode, node),
    )
    episode.begin_fault(node, "a provisioning tool that was meant for a VM overwrites the hostname")
    episode.hardware.happen(node, "a provisioning tool overwrites /etc/hostname", "echo debian > /etc/hostname")
    _boot_without_pmxcfs(episode, node)
    episode.admin.run(node, f"echo {node} > /etc/hostname", on_console=True)
    _reboot_on_console(episode, node)


@scenario(ONE_NODE, GUEST, account="https://blog.c0xl.ch/p/proxmox-recovery")
def hostname_on_loopback(episode: Episode) -> None:
    """The node's name gets Debian's default address, which pmxcfs does not accept at its next start."""
    node = episode.pick_node()
    address = episode.site.nodes[node]
    episode.label(
        f"pve-cluster did not start after a reboot, because /etc/hosts resolved {node} to 127.0.1.1. The web interface "
        f"and {listed(episode.site.guests)} stayed down.",
        f"the web interface of {node} and all guests have been down since the reboot around TIME",
        [r"/etc/hosts", r"loopback", r"127\.0\.1\.1"],
        _everything_on(episode, node),
    )
    episode.begin_fault(node, "an admin gives the node's name a loopback address in /etc/hosts")
    episode.admin.run(node, rf"sed -i 's/^{address}\b/127.0.1.1/' /etc/hosts")
    _boot_without_pmxcfs(episode, node)
    episode.admin.run(node, rf"sed -i 's/^127.0.1.1\b/{address}/' /etc/hosts", on_console=True)
    _reboot_on_console(episode, node)


@scenario(ONE_NODE, GUEST, without=("relapse",))
def autostart_service_left_disabled(episode: Episode) -> None:
    """pve-guests is disabled to keep the guests down during work on the hardware, and is not enabled again."""
    node, guests = episode.pick_node(), episode.site.guests
    episode.label(
        f"{listed(guests)} did not start after a planned reboot of {node}, because an admin had disabled "
        "pve-guests.service, which starts the guests at boot.",
        f"{guests[0].name} and all other guests did not come back after the reboot around TIME",
        [r"pve-guests.*(disabled|not (be )?(enabled|start|run))", r"disabled?.*pve-guests", r"auto-?start.*disabled"],
        [guest.subject for guest in guests],
    )
    episode.begin_fault(node, "an admin disables pve-guests for a maintenance that is then postponed")
    episode.admin.run(node, "systemctl disable pve-guests")
    reboot_into_fault(episode, node)
    episode.endure(seconds=(80, 110))
    episode.logbook.require(len(episode.symptoms()) == len(guests), "a guest started in spite of the fault")
    episode.begin_repair(lambda: episode.admin.restart(node, "pvestatd"))
    episode.admin.run(node, "systemctl enable pve-guests")
    episode.admin.run(node, "pvenode startall")
