"""Services of Proxmox VE are not running."""

from drill.episode import Episode
from drill.scenarios.registry import scenario

_UNITS = "pveproxy pvedaemon pvestatd"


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
