"""A service of Proxmox VE fails or hangs."""

from drill.episode import Episode
from drill.needs import CLUSTER, GUEST, HA_GUEST, NO_HA, ONE_NODE

from .registry import scenario
from .steps import await_fence, listed

_STATUS_EXPIRY_S = 300
_UNITS = "pveproxy pvedaemon pvestatd"


def _endure_unknown_status(episode: Episode, node: str) -> None:
    """Wait until the last statistics of a node have expired, and restart pvestatd after the false starts."""

    def has_status() -> bool:
        query = f"pvesh get /cluster/resources --type storage --noborder | grep 'storage/{node}/.* available'"
        return episode.hardware.peek(node, query).ok

    status_is_back = episode.logbook.infer(f"web:{node}", "failing", until_boot_of=node)
    episode.pause(_STATUS_EXPIRY_S)
    episode.logbook.require(episode.wait_until(lambda: not has_status(), 45, 15), "the status never became unknown")
    episode.endure(seconds=(10, 20))
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pvedaemon"), lambda: episode.admin.restart(node, "rrdcached")
    )
    episode.admin.restart(node, "pvestatd")
    if episode.wait_until(has_status, 60, 3):
        status_is_back()


@scenario()
def pvestatd_hangs(episode: Episode) -> None:
    """The statistics stop, and five minutes later the web interface shows no status."""
    node = episode.pick_node()
    episode.label(
        f"pvestatd hung on {node}, so the web interface showed no status for it, while all guests kept running.",
        f"{node} and its guests had gray question marks from about TIME",
        [r"pvestatd"],
        [f"web:{node}"],
    )
    episode.begin_fault(node, "pvestatd hangs")
    episode.hardware.happen(node, "pvestatd gets SIGSTOP", "kill -STOP $(cat /run/pvestatd.pid)")
    _endure_unknown_status(episode, node)


@scenario()
def pvestatd_crashes(episode: Episode) -> None:
    """The status daemon dies, and its unit does not restart it."""
    node = episode.pick_node()
    episode.label(
        f"pvestatd crashed on {node} with SIGSEGV and was not restarted automatically, so the web interface showed no "
        "status for that node, while all guests kept running.",
        f"{node} and its guests had gray question marks from about TIME",
        [r"pvestatd"],
        [f"web:{node}"],
    )
    episode.begin_fault(node, "pvestatd crashes")
    episode.hardware.happen(node, "pvestatd gets SIGSEGV", "kill -SEGV $(cat /run/pvestatd.pid)")
    _endure_unknown_status(episode, node)


@scenario(CLUSTER, HA_GUEST, without=("reboot",))
def pmxcfs_hangs(episode: Episode) -> None:
    """The cluster file system of a node with HA stops, so nothing updates the watchdog."""
    node = episode.pick(HA_GUEST).home
    episode.label(
        f"pmxcfs hung on {node}, so its watchdog reset the node and stopped {listed(episode.site.guests_on(node))}.",
        f"{node} rebooted by itself around TIME",
        [r"pmxcfs|pve-cluster|cluster file ?system"],
        [f"node:{node}"],
    )
    episode.begin_fault(node, "pmxcfs hangs")
    episode.hardware.happen(node, "pmxcfs gets SIGSTOP", "kill -STOP $(cat /run/pve-cluster.pid)")
    await_fence(episode, node)


@scenario(ONE_NODE, GUEST)
def pmxcfs_hosts_entry(episode: Episode) -> None:
    """The node's name is removed from /etc/hosts, which matters only at the next boot."""
    node = episode.pick_node()
    episode.label(
        f"pve-cluster did not start after a reboot, because {node} was missing from /etc/hosts, so no guest started "
        "and the web interface was down.",
        "nothing came back after the reboot around TIME",
        [r"/etc/hosts", r"resolve"],
        [guest.subject for guest in episode.site.guests],
    )
    episode.begin_fault(node, "an edit of /etc/hosts renames the entry of the node")
    episode.admin.run(node, f"sed -i s/{node}/new-server/g /etc/hosts")
    episode.continue_innocently()
    with episode.logbook.planned(f"node:{node}"):
        episode.admin.reboot(node)
    # Root's authorized keys are in /etc/pve, so SSH may refuse the login.
    episode.endure(node, on_console=True)
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy", on_console=True),
        lambda: episode.admin.restart(node, "pve-cluster", on_console=True),
    )
    episode.admin.run(node, f"sed -i s/new-server/{node}/g /etc/hosts", on_console=True)
    episode.admin.run(node, "systemctl reboot", on_console=True)
    episode.wait_for(f"node:{node}", "down", 240)


@scenario()
def maintenance_script_leaves_daemons_stopped(episode: Episode) -> None:
    """A script stops the management services, and aborts before it starts them again."""
    node, script = episode.pick_node(), "/usr/local/sbin/refresh-certs"
    episode.label(
        f"The web interface of {node} was down, because the script {script} stopped pveproxy, pvedaemon and pvestatd "
        "and aborted before it started them again. The guests kept running.",
        f"the web interface of {node} did not load around TIME",
        [r"(pveproxy|pvedaemon).*(stop|not running|inactive)", r"stop.*(pveproxy|pvedaemon)", r"refresh-certs"],
        [f"web:{node}"],
    )
    install = "cp /root/certs/fullchain.pem /etc/pve/local/pveproxy-ssl.pem"
    episode.admin.write(node, script, "set -e", f"systemctl stop {_UNITS}", install, f"systemctl start {_UNITS}")
    episode.begin_fault(node, "a script stops the services and aborts on a missing file")
    episode.admin.run(node, f"sh {script}")
    episode.endure()
    episode.begin_repair(lambda: episode.admin.run(node, "pve-firewall restart"))
    episode.admin.run(node, f"systemctl start {_UNITS}")


@scenario(NO_HA)
def patch_script_leaves_daemons_stopped(episode: Episode) -> None:
    """A script stops the management services for an update, and aborts before it starts them again."""
    node, script, units = episode.pick_node(), "/usr/local/sbin/patch-node", "pveproxy pvedaemon pvestatd"
    episode.label(
        f"The web interface of {node} was down, because the script patch-node stopped pveproxy, pvedaemon and "
        "pvestatd, and aborted before it started them again. The guests kept running.",
        f"the web interface of {node} did not load around TIME",
        [r"pveproxy.*stop", r"stop.*pveproxy", r"patch-node"],
        [f"web:{node}"],
    )
    update = "dpkg -i /srv/updates/approved.deb"
    episode.admin.write(node, script, "set -e", f"systemctl stop {units}", update, f"systemctl start {units}")
    episode.pause(10, 20)
    episode.begin_fault(node, "a patch script stops the services, and aborts on a missing package file")
    episode.admin.run(node, f"sh {script}")
    episode.endure()
    episode.begin_repair(lambda: episode.admin.run(node, "pve-firewall restart"))
    episode.admin.run(node, f"systemctl start {units}")
