"""Nothing fails. Every downtime is intended."""

from drill.episode import Episode
from drill.needs import HA_GUEST, NAS_VM, ON_NAS, ON_ZFS, ONE_NODE, PLAIN_VM, SEVERAL_NODES, THREE_NODES
from drill.probe.readings import OK
from drill.scenarios.registry import scenario
from drill.scenarios.steps import retry_replication, subjects_of_node, wait_for_autostart, wait_for_ha_state

_MOBILE_HA_GUEST = HA_GUEST.also(ON_NAS)
_VM_ON_ZFS = PLAIN_VM.also(ON_ZFS)


@scenario(THREE_NODES, _MOBILE_HA_GUEST)
def node_rebooted_in_maintenance_mode(episode: Episode) -> None:
    """HA drains a node, which is rebooted and then gets its guest back."""
    guest = episode.pick(_MOBILE_HA_GUEST)
    node = episode.guests.node_of(guest)
    peer = episode.pick_node(node)
    episode.label(
        f"Nothing failed: {node} was put into HA maintenance mode, rebooted as planned, and returned to service.",
        "did the maintenance go well?",
    )

    def runs_on(*nodes: str) -> bool:
        return episode.guests.node_of(guest) in nodes and episode.probe.state(guest.subject) == OK

    with episode.logbook.planned(*subjects_of_node(episode, node)):
        episode.admin.run(peer, f"ha-manager crm-command node-maintenance enable {node}")
        episode.wait_until(lambda: runs_on(*(other for other in episode.nodes if other != node)))
        wait_for_ha_state(episode, guest, peer, "started", 60)
        episode.admin.reboot(node)
        retry_replication(episode)
        episode.admin.run(peer, f"ha-manager crm-command node-maintenance disable {node}")
        episode.wait_until(lambda: runs_on(node))
        episode.wait_until(episode.is_healthy, 240)
    episode.collect_midway()


@scenario(SEVERAL_NODES, NAS_VM)
def vm_migrated_there_and_back(episode: Episode) -> None:
    """A VM on shared storage is migrated live to another node, and back a minute later."""
    guest = episode.pick(NAS_VM)
    target = episode.pick_node(guest.home)
    episode.label(
        f"Nothing failed: {guest} was migrated live to {target} and back.",
        "we moved a VM between the nodes today; did anything go down?",
    )
    for node in (target, guest.home):
        with episode.logbook.planned(guest.subject):
            episode.logbook.require(episode.guests.migrate(guest, node), f"{guest} did not arrive on {node}")
        episode.pause(40, 60)
        episode.collect_midway()


@scenario(ONE_NODE, _VM_ON_ZFS)
def patch_window_with_snapshot(episode: Episode) -> None:
    """A VM gets a snapshot as a precaution, the node is rebooted, and the snapshot is removed."""
    guest, name = episode.pick(_VM_ON_ZFS), "patchday"
    node = guest.home
    episode.label(
        f"Nothing failed: an admin took a snapshot of {guest}, rebooted {node} as planned, and removed the snapshot.",
        "did everything come back after the patch window?",
    )
    episode.guests.snapshot(guest, name)
    episode.pause(15, 30)
    with episode.logbook.planned(*subjects_of_node(episode, node)):
        episode.admin.reboot(node)
        wait_for_autostart(episode, node)
        episode.wait_until(episode.is_healthy, 240)
    episode.collect_midway()
    episode.guests.delete_snapshot(guest, name)


@scenario()
def node_certificate_renewed(episode: Episode) -> None:
    """The certificate of a node is generated again, and pveproxy is restarted to load it."""
    node = episode.pick_node()
    episode.label(
        f"Nothing failed: an admin renewed the certificate of {node} and restarted pveproxy.",
        "the browser warned about a new certificate today; was there anything?",
    )
    with episode.logbook.planned(f"web:{node}"):
        episode.logbook.require(episode.admin.run(node, "pvecm updatecerts --force").ok, "no certificate was renewed")
        episode.admin.restart(node, "pveproxy")
        episode.pause(10)
        episode.wait_for(f"web:{node}")
    episode.pause(40, 60)
    episode.collect_midway()
