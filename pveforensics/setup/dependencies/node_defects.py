"""What the requirements of a node have in common: their records, and what was last seen of its guests and users."""

from collections.abc import Iterator, Mapping
from enum import StrEnum
from typing import NamedTuple

from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import lines_of_rows, whole_number
from pveforensics.index.reported_guests import reported_guests
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import NO_FIELDS, Evidence
from pveforensics.model.dependencies import Defect, Requirement, RequirementPurpose, Resource, ResourceKind
from pveforensics.setup.collected.interfaces import Stanza, Subnet, parse_network
from pveforensics.setup.dependencies.listings import listing_of
from pveforensics.setup.parts import Guest
from pveforensics.timebase import DAY, MINUTE, SECOND, Instant

_LAST_EPOCH_S = 1 << 33
_CURRENT_S = 120
_RECENT_US = 7 * DAY

_APPLY_US = MINUTE
"""The requests that apply an edit still arrive the old way."""


class NodeFunction(StrEnum):
    """What a node is expected to provide. Each is at the top of a chain of requirements."""

    WEB_INTERFACE = "web_interface"
    GUEST_AUTOSTART = "guest_autostart"
    STATUS_UPDATES = "status_updates"
    SCHEDULED_JOBS = "scheduled_jobs"
    REMOTE_ACCESS = "remote_access"
    SSH_ACCESS = "ssh_access"
    DNS = "dns"
    FORWARDING = "forwarding"
    LOGIN = "login"
    NETWORK = "network"
    CLUSTER_MEMBERSHIP = "cluster_membership"
    COROSYNC_SETUP = "corosync_setup"
    COROSYNC_TRAFFIC = "corosync_traffic"
    CLOCK = "clock"
    NAME_RESOLUTION = "name_resolution"
    GUEST_INVENTORY = "guest_inventory"

    def on(self, node: str) -> Resource:
        """Return this function of a node."""
        return Resource(ResourceKind.FUNCTION, self.value, node)

    def requires(
        self, part: Resource, defect: Defect | None, purpose: RequirementPurpose = RequirementPurpose.REACH
    ) -> Requirement:
        """Return the need of this function for a part of its node."""
        return Requirement(self.on(part.node), (part,), purpose, defect=defect)


class NodeDefect(Defect, frozen=True, kw_only=True):
    """A defect with the `facts` that its finding and its repair need. Rules select their wording by `problem`."""

    problem: str
    facts: Mapping[str, str] = NO_FIELDS
    since: Instant | None = None

    def __hash__(self) -> int:
        return hash((self.problem, self.expected, self.actual))


def newest_rows(view: TimelineIndex, node: str, kind: str) -> Iterator[tuple[Mapping[str, str], tuple[Evidence, ...]]]:
    """Yield each row of a node's last output of a kind, with its line."""
    for dump in view.snapshots_of(node, kind)[-1:]:
        for row in dump.rows:
            yield row, lines_of_rows(dump, row)


def epoch_time(text: str) -> Instant | None:
    """Return the time for a number of seconds since the epoch, or None for zero and for any other text."""
    seconds = whole_number(text)
    return Instant(seconds * SECOND, SECOND) if 0 < seconds < _LAST_EPOCH_S else None


def last_boot_start(view: TimelineIndex, node: str) -> Instant | None:
    """Return when the current boot of a node began, if that is known."""
    boots = view.boots_of(node)
    return boots[-1].start if boots and not boots[-1].has_ended else None


def is_in_this_boot(view: TimelineIndex, node: str, at: Instant) -> bool:
    """Return whether a time is in the current boot of a node, or may be because its start is unknown."""
    booted = last_boot_start(view, node)
    return booted is None or booted.us <= at.us


def is_recent_edit(view: TimelineIndex, node: str, modified: Instant | None) -> bool:
    """Return whether a file was changed in the last week. One that is older than the logs may be as installed."""
    end = view.last_sign(node)
    if modified is None or end is None or end.us - modified.us > _RECENT_US:
        return False
    return any(start.us < modified.us for start, _ in view.whole_coverage(node))


def listed_status(view: TimelineIndex, guest: Guest) -> str:
    """Return the status of a guest when its node was collected, or the empty text."""
    kind = "pct_list" if guest.is_container else "qm_list"
    row = listing_of(view, guest.node, kind, "vmid").rows.get(guest.vmid)
    if row is not None:
        return row["status"]
    # A plain bundle has no list, and on a busy node it can time out while pvestatd still reports.
    report = reported_guests(view).get((guest.sid, guest.node))
    return report.row["status"] if report and report.age_s <= _CURRENT_S else ""


def locate_option(stanza: Stanza, key: str) -> dict[str, str]:
    """Return the facts `iface`, `file` and `number` of an option. Pasted text has other line numbers."""
    line = stanza.line_of(key)
    if line is None or "etc/network/" not in line.path:
        return {"iface": stanza.name, "file": "/etc/network/interfaces"}
    file = f"/etc/network/{line.path.rpartition('etc/network/')[2]}"
    return {"iface": stanza.name, "file": file, "number": str(line.line)}


class WebClients(NamedTuple):
    """A /24 or /64 network with logged-in users."""

    last_request: Instant
    network: Subnet
    evidence: tuple[Evidence, ...]

    @property
    def is_local(self) -> bool:
        """Whether the requests came from the node itself, as through a reverse proxy or an SSH tunnel."""
        first = self.network.network_address
        return first.is_loopback or first.is_unspecified


@remembered
def last_web_clients(view: TimelineIndex, node: str) -> WebClients | None:
    """Return the network that used the web interface last. Shutting out an earlier one may well be intended."""
    clients = []
    for row, lines in newest_rows(view, node, "web_clients"):
        last_request = epoch_time(row["last"])
        network = parse_network(row["network"])
        if last_request is not None and network is not None:
            clients.append(WebClients(last_request, network, lines))
    return max(clients, key=lambda client: client.last_request.us, default=None)


def is_unused_since_edit(view: TimelineIndex, node: str, edited: Instant | None) -> bool:
    """Return whether the web interface was used before a recent edit, and never after it."""
    clients = last_web_clients(view, node)
    if clients is None or edited is None:
        return False
    return clients.last_request.us <= edited.us + _APPLY_US and is_recent_edit(view, node, edited)
