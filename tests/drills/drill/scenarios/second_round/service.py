"""A service of Proxmox VE does not run."""

from drill.episode import Episode
from drill.needs import NO_HA
from drill.scenarios.registry import scenario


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
