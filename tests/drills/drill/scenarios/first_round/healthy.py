"""Planned work that goes well."""

from drill.episode import Episode
from drill.needs import HA_GUEST, ON_NAS, ON_ZFS, ONE_NODE, PLAIN_VM, THREE_NODES, WITHOUT_REPLICA
from drill.scenarios.registry import scenario
from drill.scenarios.steps import subjects_of_node, wait_for_autostart, wait_for_ha_state

_HA_GUEST_ON_NAS = HA_GUEST.also(ON_NAS)
_LONE_ZFS_VM = PLAIN_VM.also(ON_ZFS).also(WITHOUT_REPLICA)


@scenario(ONE_NODE)
def monthly_reboot_of_lone_server(episode: Episode) -> None:
    """The only server is rebooted in its maintenance window."""
    node = episode.pick_node()
    episode.label(
        f"Nothing failed: {node} was rebooted as planned, and all its guests started again.",
        "did everything come back after the maintenance?",
    )
    episode.admin.run(node, "pveversion")
    with episode.logbook.planned(*subjects_of_node(episode, node)):
        episode.admin.reboot(node)
        wait_for_autostart(episode, node)
        episode.wait_until(episode.is_healthy, 240)
    episode.collect_midway()
    episode.admin.run(node, "qm list")


@scenario(_LONE_ZFS_VM)
def guest_patched_behind_snapshot(episode: Episode) -> None:
    """A VM gets a snapshot, is restarted after its update, and loses the snapshot again."""
    guest, name = episode.pick(_LONE_ZFS_VM), "patchday"
    episode.label(
        f"Nothing failed: {guest} got a snapshot and was restarted as planned, and the snapshot was removed.",
        "monitoring blinked during the patch window; did anything break?",
    )
    with episode.logbook.planned(guest.subject):
        episode.guests.snapshot(guest, name)
        episode.pause(20, 40)
        episode.guests.command(guest, "reboot")
        episode.pause(10)
        episode.wait_for(guest.subject)
    episode.collect_midway()
    episode.pause(20, 40)
    episode.guests.delete_snapshot(guest, name)


@scenario(THREE_NODES, _HA_GUEST_ON_NAS)
def maintenance_mode_and_back(episode: Episode) -> None:
    """HA moves its guests off a node in maintenance mode, and back afterward."""
    guest = episode.pick(_HA_GUEST_ON_NAS)
    node = guest.home
    episode.label(
        f"Nothing failed: {node} was in HA maintenance mode for a while, so {guest} was migrated away and back.",
        "HA moved a guest twice today; was there a failure?",
    )
    with episode.logbook.planned(*(mobile.subject for mobile in HA_GUEST.guests(episode.site))):
        episode.admin.run(node, f"ha-manager crm-command node-maintenance enable {node}")
        has_left = episode.wait_until(lambda: episode.guests.node_of(guest) != node, 150)
        wait_for_ha_state(episode, guest, node, "started", 90)
        episode.collect_midway()
        episode.pause(30, 45)
        episode.admin.run(node, f"ha-manager crm-command node-maintenance disable {node}")
        is_back = episode.wait_until(lambda: episode.guests.node_of(guest) == node, 150)
        wait_for_ha_state(episode, guest, node, "started", 90)
        episode.wait_for(guest.subject)
    episode.logbook.require(has_left and is_back, f"HA did not move {guest} away and back")
