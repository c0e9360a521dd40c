"""The network works, but corosync crashes, or lacks a vote, its key or the current configuration. No node has HA."""

from drill.episode import Episode
from drill.needs import BARE_PAIR, CLUSTER, NO_HA, ON_ZFS, PLAIN_GUEST, SEVERAL_NODES

from .registry import scenario
from .steps import subjects_of_node

_GUEST_ON_ZFS = PLAIN_GUEST.also(ON_ZFS)
_KEY = "/etc/corosync/authkey"
_LOCAL_CONFIG = "/etc/corosync/corosync.conf"
_SHARED_CONFIG = "/etc/pve/corosync.conf"


def _restore_from_peer(episode: Episode, node: str, path: str) -> None:
    """Copy a file of corosync from a node that has the right one, and restart the services that need it."""
    peer = episode.pick_node(node)
    options = f"-o HostKeyAlias={peer} -o UserKnownHostsFile=/etc/pve/nodes/{peer}/ssh_known_hosts"
    episode.admin.run(node, f"scp {options} {episode.site.nodes[peer]}:{path} {path}")
    episode.admin.restart(node, "corosync corosync-qdevice" if episode.site.qdevice else "corosync")


@scenario(SEVERAL_NODES, NO_HA, account="https://github.com/minkebox/pimox/issues/2")
def corosync_key_replaced(episode: Episode) -> None:
    """One node gets a new corosync key. The QDevice favors the lowest node ID, so the last node loses."""
    node = episode.nodes[-1]
    losers = [node] if CLUSTER.is_met(episode.site) else episode.nodes
    episode.label(
        f"{' and '.join(losers)} lost quorum, because an admin generated a new {_KEY} only on {node} and restarted "
        "corosync there, so the nodes rejected each other's packets.",
        f"{node} showed as offline around TIME although it was running",
        [r"authkey|corosync-keygen", r"(corosync|cluster|authentication|encryption) key", r"decrypt"],
        [f"quorum:{loser}" for loser in losers],
    )
    episode.begin_fault(node, "an admin generates a new corosync key on one node")
    episode.admin.run(node, "corosync-keygen")
    episode.admin.restart(node, "corosync")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "corosync"), lambda: episode.admin.restart(node, "pve-cluster")
    )
    _restore_from_peer(episode, node, _KEY)


@scenario(CLUSTER, NO_HA, account="https://github.com/corosync/corosync/issues/701", without=("relapse",))
def corosync_config_outdated(episode: Episode) -> None:
    """A node misses a change of corosync.conf while it is off. In the account, other nodes were removed meanwhile."""
    node = episode.pick_node()
    peer = episode.pick_node(node)
    guests = [guest.subject for guest in episode.site.guests if episode.guests.node_of(guest) == node]
    version = int(episode.hardware.peek(peer, f"sed -n 's/.*config_version: //p' {_SHARED_CONFIG}").text)
    episode.label(
        f"{node} had no quorum after its maintenance and did not start its guests, because an admin had changed "
        f"corosync.conf on {peer} while it was off, so its corosync exited with the outdated config_version {version}.",
        f"{node} did not rejoin the cluster after its maintenance around TIME",
        [
            r"config.?version",
            r"(outdated|older|old|stale|different) .*(corosync\.conf|corosync configuration)",
            r"corosync(\.conf| configuration).*(outdated|older|stale|differ|changed|edited)",
        ],
        [f"quorum:{node}", *guests],
    )
    episode.begin_fault(peer, "an admin changes corosync.conf while a node is off")
    parts = set(subjects_of_node(episode, node)).difference(guests, [f"quorum:{node}"])
    with episode.logbook.as_role("routine"), episode.logbook.planned(*parts):
        episode.admin.shut_down(node, "shutdown")
    draft = f"{_SHARED_CONFIG}.new"
    edits = f"-e 's/config_version: {version}/config_version: {version + 1}/' -e '/^totem /a\\  token: 5000'"
    episode.admin.run(peer, f"cp {_SHARED_CONFIG} {draft}")
    episode.admin.run(peer, f"sed -i {edits} {draft}")
    episode.admin.run(peer, f"mv {draft} {_SHARED_CONFIG}")
    episode.continue_innocently()
    episode.hardware.power_on(node)
    episode.wait_for(f"node:{node}")
    episode.logbook.require(episode.wait_for(f"quorum:{node}", "down"), f"{node} rejoined")
    episode.endure(peer, seconds=(10, 25))
    episode.begin_repair(lambda: episode.admin.restart(node, "pvestatd"))
    _restore_from_peer(episode, node, _LOCAL_CONFIG)


@scenario(
    BARE_PAIR,
    NO_HA,
    PLAIN_GUEST,
    account="https://dev.to/futhgar/proxmox-cluster-quorum-how-many-nodes-do-you-actually-need-3jpc",
)
def one_of_two_nodes_off(episode: Episode) -> None:
    """One of two nodes is shut down for maintenance, and a guest of the other cannot be started."""
    guest = episode.pick(PLAIN_GUEST)
    remaining, serviced = guest.home, episode.pick_node(guest.home)
    episode.label(
        f"{remaining} lost quorum when an admin shut {serviced} down, because the two nodes have no third vote. "
        f"{guest} was then shut down, and could not be started until the expected votes were lowered.",
        f"{guest.name} could not be started around TIME",
        [r"two[- ]node|q-?device|third vote", r"(1|one) of (2|two) votes", rf"{serviced}.*(shut|powered) (down|off)"],
        [f"quorum:{remaining}", guest.subject],
    )
    episode.begin_fault(serviced, "an admin shuts one of two nodes down")
    with episode.logbook.planned(*subjects_of_node(episode, serviced)):
        episode.admin.shut_down(serviced, "shutdown")
    episode.continue_innocently()
    episode.guests.command(guest, "shutdown")
    episode.logbook.require(not episode.guests.start(guest).ok, f"{guest} started without quorum")
    episode.endure(remaining, seconds=(20, 40))
    episode.begin_repair(lambda: episode.guests.start(guest), lambda: episode.admin.restart(remaining, "pve-cluster"))
    episode.admin.run(remaining, "pvecm expected 1")
    episode.wait_for(f"quorum:{remaining}")
    episode.guests.start(guest)
    episode.pause(10, 20)
    with episode.logbook.as_role("routine"):
        episode.hardware.power_on(serviced)


@scenario(
    CLUSTER,
    NO_HA,
    account="https://proxmox.rdem-systems.com/en/blog/change-add-corosync-ring-proxmox-cluster/",
    without=("reboot",),
)
def corosync_config_unparsable(episode: Episode) -> None:
    """An edit of the local corosync.conf lacks a brace. The account has such an edit, but not the typo."""
    node = episode.nodes[-1]
    episode.label(
        f"{node} lost quorum, because an admin left out a closing brace in {_LOCAL_CONFIG} and restarted corosync, "
        "which did not start again. The guests kept running.",
        f"{node} showed as offline around TIME although it was running",
        [r"brace|pars(e|er|ing) error|syntax", r"corosync(\.conf| configuration).*(invalid|error|edited|changed)"],
        [f"quorum:{node}"],
    )
    episode.begin_fault(node, "an admin makes a typo while adding a second corosync link")
    episode.admin.run(node, rf"sed -i '/^ *version: 2/a\  interface {{\n    linknumber: 1' {_LOCAL_CONFIG}")
    episode.admin.restart(node, "corosync")
    episode.endure()
    episode.begin_repair(
        lambda: episode.admin.restart(node, "corosync"), lambda: episode.admin.run(node, "pvecm expected 1")
    )
    episode.admin.run(node, f"cp {_SHARED_CONFIG} {_LOCAL_CONFIG}")
    units = "corosync corosync-qdevice" if episode.site.qdevice else "corosync"
    episode.admin.run(node, f"systemctl reset-failed {units}")
    episode.admin.restart(node, units)


@scenario(BARE_PAIR, NO_HA, _GUEST_ON_ZFS)
def corosync_crashes_in_pair(episode: Episode) -> None:
    """Corosync crashes on one of two nodes, and systemd does not restart it."""
    guest = episode.pick(_GUEST_ON_ZFS)
    peer, node = guest.home, episode.pick_node(guest.home)
    episode.label(
        f"Both nodes lost quorum, because corosync crashed with SIGABRT on {node} and there is no third vote. The "
        f"guests kept running, but a snapshot of {guest} on {peer} failed.",
        f"{node} has been shown as offline since about TIME, and we cannot change anything on {peer} either",
        [r"corosync.*(crash|abort|ABRT|killed|died|dumped core)"],
        [f"quorum:{node}", f"quorum:{peer}"],
    )
    episode.begin_fault(node, "corosync crashes")
    crash = "kill -ABRT $(systemctl show --property MainPID --value corosync | grep -vx 0)"
    episode.hardware.happen(node, "corosync gets SIGABRT", crash)
    episode.wait_for(f"quorum:{peer}", "down")
    episode.continue_innocently()
    snapshot = episode.admin.run(peer, f"{guest.tool} snapshot {guest.id} preupdate", guest.subject)
    episode.logbook.require(not snapshot.ok, f"{guest} got a snapshot without quorum")
    episode.endure(peer, seconds=(25, 45))
    episode.begin_repair(
        lambda: episode.admin.restart(peer, "corosync"), lambda: episode.admin.restart(peer, "pve-cluster")
    )
    episode.admin.restart(node, "corosync")
