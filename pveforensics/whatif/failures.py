"""The failures that can be played, and their notation on the command line."""

from collections.abc import Iterable
from enum import StrEnum

from msgspec import Struct

from pveforensics.errors import UsageError
from pveforensics.model import join_names
from pveforensics.outlook.cluster_state import ClusterState


class FailureKind(StrEnum):
    """What fails. The value is the word before the colon in `--fail`."""

    NODE = "node"
    """The node dies and stays off."""
    CUT = "cut"
    """The node keeps running, but reaches no other node and no QDevice."""
    REBOOT = "reboot"
    SHUTDOWN = "shutdown"
    LINK = "link"
    """The network of a corosync link fails, everywhere or at one node."""
    QDEVICE = "qdevice"
    STORAGE = "storage"
    """A shared storage fails for all nodes."""


class Failure(Struct, frozen=True):
    """One failure. `str()` returns its notation, such as `node:pve2` or `link:0@pve1`.

    `node` is empty for a QDevice, a storage, and a link that fails everywhere.
    """

    kind: FailureKind
    node: str = ""
    link: int | None = None
    storage: str = ""

    @property
    def is_planned(self) -> bool:
        """Whether an administrator stops the node, so that its shutdown policy applies."""
        return self.kind in (FailureKind.REBOOT, FailureKind.SHUTDOWN)

    def __str__(self) -> str:
        if self.kind is FailureKind.QDEVICE:
            return self.kind.value
        if self.kind is FailureKind.LINK:
            return f"link:{self.link}@{self.node}" if self.node else f"link:{self.link}"
        return f"{self.kind.value}:{self.storage or self.node}"


_KINDS_OF_NODES = (FailureKind.NODE, FailureKind.CUT, FailureKind.REBOOT, FailureKind.SHUTDOWN)


def read_failure(notation: str) -> Failure:
    """Return the failure that a document names, such as `link:0@pve1`."""
    word, _, name = notation.partition(":")
    kind = FailureKind(word)
    if kind is FailureKind.LINK:
        number, _, node = name.partition("@")
        return Failure(kind, node, int(number))
    return Failure(kind, storage=name) if kind is FailureKind.STORAGE else Failure(kind, name)


def link_numbers(state: ClusterState) -> list[int]:
    """Return the numbers of the corosync links. A cluster of one node uses none."""
    if len(state.nodes) < 2:
        return []
    return sorted({number for node in state.nodes.values() for number in node.links})


def single_failures(state: ClusterState) -> tuple[Failure, ...]:
    """Return the failures that are played without `--fail`. What is already offline cannot fail."""
    online = sorted(name for name, node in state.nodes.items() if not node.is_offline)
    kinds = (FailureKind.NODE, FailureKind.CUT, FailureKind.REBOOT)
    failures = [Failure(kind, node) for kind in kinds for node in online]
    failures += [Failure(FailureKind.LINK, link=number) for number in link_numbers(state)]
    if state.qdevice and not state.qdevice.is_offline:
        failures.append(Failure(FailureKind.QDEVICE))
    failures += [Failure(FailureKind.STORAGE, storage=storage) for storage in sorted(state.shared_storages)]
    return tuple(failures)


def parse_failures(state: ClusterState, texts: Iterable[str]) -> tuple[Failure, ...]:
    """Return the failures that the values of `--fail` name, in their order and without duplicates.

    Raise a UsageError that lists what the cluster has if a value names something else.
    """
    known = {str(failure): failure for failure in _possible_failures(state)}
    failures = []
    for text in dict.fromkeys(text.strip() for text in texts):
        if text not in known:
            raise UsageError(f"--fail {text!r} is not a failure of this cluster. {_describe_choices(state)}")
        failures.append(known[text])
    return tuple(failures)


def _possible_failures(state: ClusterState) -> list[Failure]:
    failures = [Failure(kind, node) for kind in _KINDS_OF_NODES for node in state.nodes]
    for number in link_numbers(state):
        linked = [name for name, node in state.nodes.items() if number in node.links]
        failures += [Failure(FailureKind.LINK, node, number) for node in ("", *linked)]
    if state.qdevice:
        failures.append(Failure(FailureKind.QDEVICE))
    return failures + [Failure(FailureKind.STORAGE, storage=storage) for storage in state.shared_storages]


def _describe_choices(state: ClusterState) -> str:
    """Return the sentences that list the forms of `--fail` and the names that they accept."""
    nodes = join_names(sorted(state.nodes), None)
    links = join_names([str(number) for number in link_numbers(state)], None)
    storages = join_names(sorted(state.shared_storages), None)
    sentences = (
        f"For node:N, cut:N, reboot:N and shutdown:N, it has {nodes}.",
        f"For link:K and link:K@N, it has {links}." if links else "It has no known corosync link.",
        f"For storage:S, it has {storages}." if storages else "It has no known shared storage.",
        "For its QDevice, use qdevice." if state.qdevice else "It has no QDevice.",
    )
    return " ".join(sentences)
