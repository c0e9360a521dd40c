"""Nothing fails. Every downtime is intended."""

import time

from drill.episode import Episode
from drill.needs import (
    BACKUP_SHARE,
    CLUSTER,
    CONTAINER,
    GUEST,
    HA_GUEST,
    NAS_VM,
    ON_NAS,
    ON_ZFS,
    ONE_NODE,
    PLAIN_CONTAINER,
    PLAIN_VM,
    QDEVICE_PAIR,
    SEVERAL_NODES,
    THREE_NODES,
    TWO_LINKS,
    WITH_REPLICA,
    WITH_STEADY_CLIENTS,
    WITHOUT_REPLICA,
)
from drill.probe.readings import OK
from drill.routine import STOP_MODE_NEEDS, back_up_in_stop_mode, do_chores, rotate_logs
from drill.truth import TruePeriod
from drill.waiting import wait_between_jobs

from .interfaces import corosync_port
from .registry import scenario
from .steps import SPARE_ID, newest_archive, retry_replication, subjects_of_node, wait_for_autostart, wait_for_ha_state

_MOBILE_GUEST = HA_GUEST.also(ON_NAS)
_REPLICATED_CONTAINER = PLAIN_CONTAINER.also(WITH_REPLICA)
_BUSY_GUEST = GUEST.also(WITH_STEADY_CLIENTS)
_LONE_ZFS_VM = PLAIN_VM.also(ON_ZFS).also(WITHOUT_REPLICA)
_VM_ON_ZFS = PLAIN_VM.also(ON_ZFS)


@scenario(THREE_NODES, _MOBILE_GUEST)
def rolling_reboot(episode: Episode) -> None:
    """The nodes are rebooted one after another, and one guest is migrated out of the way."""
    episode.label(
        "Nothing failed: the nodes were rebooted one after another as planned.", "did the maintenance go well?"
    )
    mobile = episode.pick(_MOBILE_GUEST)
    for node in episode.random.sample(episode.nodes, len(episode.nodes)):
        with episode.logbook.planned(*subjects_of_node(episode, node)):
            if episode.guests.node_of(mobile) == node:
                episode.guests.migrate(mobile, episode.pick_node(node))
                wait_for_ha_state(episode, mobile, node, "started")
            episode.admin.reboot(node)
            retry_replication(episode)
            episode.wait_until(episode.is_healthy, 240)
        episode.collect_midway()


@scenario(CLUSTER, PLAIN_CONTAINER)
def busy_day(episode: Episode) -> None:
    """Many chores, a migration and a few typos."""
    episode.label(
        "Nothing failed: there was only routine work, with a mistyped password and two mistyped commands.",
        "a user says that something felt slow today; was there anything?",
    )
    do_chores(episode, 4)
    guest = episode.pick(PLAIN_CONTAINER)
    episode.admin.mistype_password(guest.home)
    episode.admin.run(guest.home, f"qm start {guest.id}")
    episode.admin.restart(guest.home, "pvestad")
    episode.collect_midway()
    with episode.logbook.planned(guest.subject):
        episode.guests.migrate(guest, guest.replica or episode.pick_node(guest.home))
    do_chores(episode, 3)


@scenario(CLUSTER, NAS_VM)
def services_restarted(episode: Episode) -> None:
    """The services are restarted as in an update, and a VM is migrated."""
    episode.label(
        "Nothing failed: the services were restarted on one node after another, as in an update, and a VM was migrated.",
        "monitoring blinked during the update; did anything go down?",
    )
    for node in episode.nodes:
        with episode.logbook.planned(f"web:{node}", f"quorum:{node}"):
            for units in ("pve-cluster", "corosync", "pvedaemon pveproxy pvestatd", "pve-ha-lrm pve-ha-crm"):
                wait_between_jobs()
                episode.admin.restart(node, units)
                episode.pause(5)
    episode.collect_midway()
    guest = episode.pick(NAS_VM)
    with episode.logbook.planned(guest.subject):
        episode.guests.migrate(guest, episode.pick_node(guest.home))


@scenario(*STOP_MODE_NEEDS)
def ordinary_night(episode: Episode) -> None:
    """The logs are rotated, and a container is backed up in stop mode."""
    episode.label(
        "Nothing failed: the logs were rotated, and a container was stopped for its backup.",
        "monitoring saw a container blink last night; was there anything?",
    )
    rotate_logs(episode)
    episode.pause(20, 30)
    episode.collect_midway()
    back_up_in_stop_mode(episode)
    episode.pause(20, 30)


@scenario(PLAIN_VM)
def planned_changes(episode: Episode) -> None:
    """A bridge is added and applied, and a VM is restarted with more memory."""
    guest = episode.pick(PLAIN_VM)
    node = guest.home
    episode.label(
        f"Nothing failed: an unused bridge was added to {node}, and {guest} was restarted with more memory.",
        "did today's changes break anything?",
    )
    stanza = r"\nauto vmbr70\niface vmbr70 inet manual\n\tbridge-ports none\n"
    episode.admin.run(node, f"printf '{stanza}' >> /etc/network/interfaces")
    episode.logbook.require(episode.admin.run(node, "ifreload -a").ok, "the new bridge was not applied")
    episode.continue_innocently()
    episode.collect_midway()
    episode.guests.configure(guest, memory=640)
    with episode.logbook.planned(guest.subject):
        episode.guests.command(guest, "shutdown")
        episode.guests.start(guest)
        episode.wait_for(guest.subject)


@scenario(TWO_LINKS)
def one_of_two_links_fails(episode: Episode) -> None:
    """One node loses the cable of its first corosync link, and the second link takes over."""
    node = episode.pick_node()
    episode.label(
        f"Nothing failed: corosync link 0 of {node} ({corosync_port(episode, node)}) was down for about two minutes, "
        "but link 1 kept the node in the cluster.",
        f"the switch reported that a port of {node} was down; did anything stop working?",
    )
    episode.hardware.set_port(node, "ring", "down")
    episode.pause(80, 110)
    episode.collect_midway()
    episode.hardware.set_port(node, "ring", "up")
    episode.pause(20, 30)


@scenario(_BUSY_GUEST)
def branch_office_offline(episode: Episode) -> None:
    """The users of a guest lose their own uplink, and blame the guest."""
    guest = episode.pick(_BUSY_GUEST)
    episode.label(
        f"Nothing failed on {guest.home}. The users of {guest} could not reach it, because the VPN router of their "
        "branch office was down. The guest responded to the rest of the network.",
        f"{guest.name} stopped responding around TIME",
    )
    clients = episode.probe.clients[guest.subject]
    began_at = time.time()
    clients.are_users_cut_off = True
    for _ in range(2):
        episode.pause(110, 140)
        episode.probe.check_guests()
        episode.reach("during")
    episode.admin.run(guest.home, f"{guest.tool} status {guest.id}", guest.subject)
    episode.collect_midway()
    episode.pause(20, 40)
    clients.are_users_cut_off = False
    episode.logbook.mistaken_ticket = (guest.subject, TruePeriod(began_at, time.time()))


@scenario(CONTAINER, BACKUP_SHARE)
def restore_tested(episode: Episode) -> None:
    """A backup is restored under a spare ID, inspected and removed."""
    guest = episode.pick(CONTAINER)
    episode.label(
        f"Nothing failed: an admin backed up {guest}, restored the backup as CT {SPARE_ID} for a test, and destroyed "
        "that copy.",
        "the task log shows that a container was destroyed; did we lose anything?",
    )
    episode.logbook.require(episode.guests.back_up(guest).ok, f"{guest} has no backup")
    restore = f"pct restore {SPARE_ID} {newest_archive(episode, guest)} --storage {guest.storage}"
    for command in (restore, *(f"pct {verb} {SPARE_ID}" for verb in ("mount", "unmount", "destroy"))):
        episode.logbook.require(episode.admin.run(guest.home, command, f"ct:{SPARE_ID}").ok, f"`{command}` failed")
        episode.pause(5, 15)
    episode.collect_midway()


@scenario(QDEVICE_PAIR)
def qdevice_patched(episode: Episode) -> None:
    """The QDevice is stopped for an update, while both nodes keep their quorum."""
    qdevice = episode.site.machines[0]
    episode.label(
        f"Nothing failed: corosync-qnetd on {qdevice} was stopped for about a minute for an update, and both nodes "
        "kept their quorum.",
        "monitoring reported the QDevice as down for a moment; did that affect the cluster?",
    )
    episode.admin.run(qdevice, "systemctl stop corosync-qnetd", on_console=True)
    episode.pause(45, 60)
    episode.collect_midway()
    episode.admin.run(qdevice, "systemctl start corosync-qnetd", on_console=True)
    episode.pause(20, 30)
    episode.admin.run(episode.pick_node(), "pvecm status")


@scenario(_REPLICATED_CONTAINER)
def disk_grown_and_test_vm_retired(episode: Episode) -> None:
    """A replicated container gets a snapshot and a larger disk, and an unused VM is destroyed."""
    guest, name = episode.pick(_REPLICATED_CONTAINER), "pregrow"
    node, test_vm = guest.home, f"vm:{SPARE_ID}"
    episode.label(
        f"Nothing failed: {guest} got a snapshot and a larger disk, and the snapshot was removed. The test VM "
        f"{SPARE_ID}, which never ran, was created and destroyed.",
        "did today's changes break anything?",
    )
    episode.admin.run(node, f"qm create {SPARE_ID} --name scratch --scsi0 {guest.storage}:0.03125", test_vm)
    episode.continue_innocently()
    episode.guests.snapshot(guest, name)
    resized = episode.admin.run(node, f"pct resize {guest.id} rootfs +1G", guest.subject)
    episode.logbook.require(resized.ok, f"the disk of {guest} did not grow")
    episode.guests.replicate(guest)
    episode.pause(70, 80)
    episode.collect_midway()
    episode.guests.delete_snapshot(guest, name)
    episode.admin.manage(node, test_vm, f"qm destroy {SPARE_ID}", f"DELETE /nodes/{node}/qemu/{SPARE_ID}", purge=1)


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


@scenario(THREE_NODES, _MOBILE_GUEST)
def maintenance_mode_and_back(episode: Episode) -> None:
    """HA moves its guests off a node in maintenance mode, and back afterward."""
    guest = episode.pick(_MOBILE_GUEST)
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


@scenario(THREE_NODES, _MOBILE_GUEST)
def node_rebooted_in_maintenance_mode(episode: Episode) -> None:
    """HA drains a node, which is rebooted and then gets its guest back."""
    guest = episode.pick(_MOBILE_GUEST)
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
