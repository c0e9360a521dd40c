"""The failures that can be played, and their notation on the command line."""

from enum import StrEnum

from msgspec import Struct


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
