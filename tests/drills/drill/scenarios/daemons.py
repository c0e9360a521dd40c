"""Work on a node leaves one of the daemons of Proxmox VE stopped or unable to start."""

from drill.episode import Episode
from drill.needs import NO_HA, ONE_NODE, PLAIN_VM

from .registry import scenario


@scenario(ONE_NODE, account="https://github.com/DerDanilo/proxmox-stuff/issues/5")
def restore_fills_mount_point(episode: Episode) -> None:
    """A restore of the host's configuration unpacks files into /etc/pve while pmxcfs is not mounted there."""
    node, archive = episode.pick_node(), "/root/host-config.tar"
    episode.label(
        f"The web interface of {node} failed and pve-cluster did not start, because a restore had unpacked files into "
        "the unmounted directory /etc/pve. The guests kept running.",
        f"the web interface of {node} did not load around TIME",
        [r"(not |non-?)empty", r"files? .*(in|into|under|below) .*/etc/pve", r"mount ?point"],
        [f"web:{node}"],
    )
    episode.admin.run(node, f"tar -cf {archive} -C / etc/pve/storage.cfg etc/pve/user.cfg etc/vzdump.conf")
    episode.continue_innocently()
    episode.begin_fault(node, "an admin restores configuration files while pve-cluster is stopped")
    # Root's authorized keys are in /etc/pve, so all of this needs one login, and the repair needs the console.
    units = "pve-cluster pvedaemon pveproxy"
    episode.admin.run(node, f"systemctl stop {units}; tar -xf {archive} -C /; systemctl start {units}")
    episode.endure(node, on_console=True)
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pve-cluster", on_console=True),
        lambda: episode.admin.run(node, "pvecm updatecerts --force", on_console=True),
    )
    episode.admin.run(node, "mv /etc/pve /root/pve.restored", on_console=True)
    episode.admin.run(node, "systemctl reset-failed pve-cluster", on_console=True)
    episode.admin.restart(node, f"{units} pvestatd", on_console=True)


@scenario(NO_HA, account="https://github.com/ivanhao/pvetools/issues/121")
def perl_module_patched(episode: Episode) -> None:
    """A patch that shows temperatures leaves a syntax error in the API. In the account, it was in another module."""
    node, module = episode.pick_node(), "/usr/share/perl5/PVE/API2/Nodes.pm"
    episode.label(
        f"The web interface of {node} was down, because an edit had left a syntax error in {module}, so pveproxy did "
        "not start again. The guests kept running.",
        f"the web interface of {node} refused connections around TIME",
        [r"Nodes\.pm", r"syntax error", r"perl.*(module|compil)|compil.*perl"],
        [f"web:{node}"],
    )
    # A lab that starts Perl from a memory image would not notice the edit.
    episode.hardware.peek(node, "rm -f /usr/libexec/perl.image")
    episode.begin_fault(node, "an admin patches a module of the API")
    episode.admin.run(node, f"sed -i.orig '/my $dinfo = df/i $res->{{thermal = `sensors`;' {module}")
    episode.admin.restart(node, "pveproxy")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy"), lambda: episode.admin.run(node, "pvecm updatecerts --force")
    )
    episode.admin.run(node, f"mv {module}.orig {module}")
    episode.admin.run(node, "systemctl reset-failed pveproxy")
    episode.admin.restart(node, "pveproxy")


@scenario(PLAIN_VM, NO_HA, account="https://github.com/SaumonNet/proxmox-nixos/issues/34")
def qmeventd_not_running(episode: Episode) -> None:
    """Without qmeventd, nothing ends the process of a VM that has powered off. In the account, the unit was missing."""
    guest = episode.pick(PLAIN_VM)
    node = guest.home
    episode.label(
        f"{guest} powered off for a reboot and stayed off while it was listed as running, because qmeventd had been "
        f"stopped and disabled on {node}, so nothing ended its process and started it again.",
        f"{guest.name} did not come back from a reboot around TIME, although it was shown as running",
        [r"qmeventd"],
        [guest.subject],
    )
    episode.begin_fault(node, "an admin disables a service that seems unused")
    episode.admin.run(node, "systemctl disable --now qmeventd")
    episode.continue_innocently()
    request = f"POST {guest.url_on(node)}/status/reboot"
    episode.admin.manage(node, guest.subject, f"qm reboot {guest.id}", request, timeout=40)
    episode.endure(seconds=(25, 45))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(node, "pvedaemon"))
    episode.admin.run(node, "systemctl enable --now qmeventd")
    episode.guests.command(guest, "stop")
    episode.pause(5, 10)
    episode.guests.start(guest)


@scenario()
def pvedaemon_left_masked(episode: Episode) -> None:
    """Maintenance leaves pvedaemon masked, so pveproxy serves the login page but cannot check a password."""
    node = episode.pick_node()
    episode.label(
        f"Logins to the web interface of {node} failed, because an admin had stopped and masked pvedaemon. The login "
        "page loaded, and the guests kept running.",
        f"nobody could log in to the web interface of {node} from about TIME",
        [r"pvedaemon.*(mask|stop|not running)", r"(mask|stop).*pvedaemon"],
        [f"web:{node}"],
    )
    episode.begin_fault(node, "an admin masks pvedaemon for maintenance, and forgets it")
    episode.admin.run(node, "systemctl mask --now pvedaemon")
    # The probe does not log in.
    logins_are_back = episode.logbook.infer(f"web:{node}", "failing")
    episode.continue_innocently()
    episode.admin.log_out()
    episode.logbook.require(not episode.admin.request(node, "GET /version").ok, "a login worked without pvedaemon")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pvedaemon"), lambda: episode.admin.run(node, "pvecm updatecerts --force")
    )
    episode.admin.run(node, "systemctl unmask pvedaemon")
    episode.admin.run(node, "systemctl start pvedaemon")
    logins_are_back()
