"""How far the collected state supports a report without a failure."""

from enum import Enum, StrEnum, auto

from msgspec import Struct

from pveforensics.model.evidence import Evidence


class CheckedArea(Enum):
    """The parts of a node whose state command output can show."""

    GUESTS = auto()
    STORAGES = auto()
    BRIDGES = auto()
    GATEWAY = auto()
    TIME_SOURCE = auto()
    SERVICES = auto()
    WEB_INTERFACE = auto()
    PACKAGE_FILES = auto()


class FirewallLimit(Struct, frozen=True):
    """The only networks from which the firewall of a node admits connections to the web interface."""

    node: str
    networks: tuple[str, ...]
    evidence: tuple[Evidence, ...]


class ClosedSshPort(Struct, frozen=True):
    """A packet filter that keeps the users of the web interface from SSH."""

    node: str
    program: str
    clients: str
    evidence: tuple[Evidence, ...]


class UnloggedLinkLoss(Struct, frozen=True):
    """A NIC in use whose link has returned `count` times since the boot, although no log shows a loss."""

    node: str
    nic: str
    count: int
    evidence: tuple[Evidence, ...]


class QuietUplink(Struct, frozen=True):
    """The interface with the default route of a node, on which no host is shown to have responded lately."""

    node: str
    gateway: str
    has_lost_link: bool
    evidence: tuple[Evidence, ...]


class NetworkModel(StrEnum):
    """The checks that predict traffic from settings, of which they know only the common ones."""

    WEB_ACCESS = "web_access"
    FORWARDING = "forwarding"
    VLANS = "vlans"


class UnevaluatedSetting(Struct, frozen=True):
    """A setting of a node because of which a model cannot predict whether traffic passes."""

    node: str
    model: NetworkModel
    evidence: tuple[Evidence, ...]


class FailedCheck(Struct, frozen=True):
    """An area without which a node cannot do its job, and which the output of these nodes shows not to work."""

    area: CheckedArea
    nodes: tuple[str, ...]


class CheckedScope(Struct, frozen=True):
    """What was found working, and what the bundle does not show. An area with a fault is in neither list."""

    working: tuple[CheckedArea, ...] = ()
    unchecked: tuple[CheckedArea, ...] = ()
    running_guests: int = 0
    """The number of running guests among those that HA or the boot starts."""
    modified_files: tuple[str, ...] = ()
    firewall: FirewallLimit | None = None
    guests_with_edited_firewall: tuple[str, ...] = ()
    """The guests whose firewall was edited on the last day. By default, it drops a connection without logging it."""
    closed_ssh: ClosedSshPort | None = None
    unevaluated: tuple[UnevaluatedSetting, ...] = ()
    link_loss: UnloggedLinkLoss | None = None
    quiet_uplink: QuietUplink | None = None
    failed: tuple[FailedCheck, ...] = ()
