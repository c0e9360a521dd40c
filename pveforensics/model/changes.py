"""What was changed, by whom, and from which value to which."""

from enum import StrEnum

from msgspec import Struct

from pveforensics.model.evidence import Evidence
from pveforensics.model.subjects import HasSubject
from pveforensics.timebase import Instant


class ValueSource(StrEnum):
    """What shows the value that a setting had."""

    UNKNOWN = ""
    FILE = "file"
    BASELINE = "baseline"
    LOG = "log"
    SNAPSHOT = "snapshot"
    RUNNING_STATE = "running_state"
    OTHER_NODE = "other_node"
    PACKAGE_BACKUP = "package_backup"
    IFUPDOWN_COPY = "ifupdown_copy"
    PREVIOUS_BOOT = "previous_boot"
    RECORDER = "recorder"


class ChangeRole(StrEnum):
    """What a change has to do with an incident."""

    NONE = ""
    CAUSE = "cause"
    """Its value explains the failure."""
    KEEPS_DOWN = "keeps_down"
    """It is the reason why a guest did not start after its node had failed."""
    CANDIDATE = "candidate"


_CLOSE_S = 10
"""The recorder notices an edit within 5 seconds, and the time of the file can be one more poll later."""


class Change(Struct, HasSubject, frozen=True):
    """What was changed on a node, and when. `kind` is package, kernel, config, task or login."""

    at: Instant | None
    node: str
    what: str
    kind: str = "package"
    evidence: tuple[Evidence, ...] = ()
    topic: str = ""
    guest: str = ""
    component: str = ""
    """The component, as in `ComponentVersion`, whose version changed from `old` to `new`."""
    old: str = ""
    new: str = ""
    actor: str | None = None
    """The user, API token, job or HA that the line of the change names."""
    subject: str = ""
    """What was changed, such as `package:corosync` or `guest:vm:100`. A change without one explains no failure."""
    key: str = ""
    file: str = ""
    """The configuration file that has the key."""
    old_source: ValueSource = ValueSource.UNKNOWN
    """With a source, an empty `old` means that the key was not set."""
    is_time_exact: bool = True
    """Otherwise, the change was made at some time between `after` and `at`."""
    after: Instant | None = None
    reverted_at: Instant | None = None
    """When a later change undid or replaced this one."""
    is_pending: bool = False
    """Whether the old value is still in effect, until the next start, reload or boot."""
    is_unfinished: bool = False
    """Whether the package manager only began it, as far as its log shows."""
    open_logins: tuple[str, ...] = ()
    """The users who were logged in to the node when the file was saved. That does not make them the author."""
    incident: str | None = None
    role: ChangeRole = ChangeRole.NONE

    @property
    def name(self) -> str:
        """The subject without its kind."""
        return self.subject.partition(":")[2]

    @property
    def is_of_packages(self) -> bool:
        """Whether the package manager made it."""
        return self.kind == "package" or self.is_about("package")

    @property
    def has_unknown_content(self) -> bool:
        """Whether it edited a guest, and nothing shows which option. It may have been a new tag."""
        return self.is_about("guest") and self.kind == "config" and not self.key

    @property
    def is_closely_dated(self) -> bool:
        """Whether its time was logged, or the recorder saw it within one poll."""
        is_recorded = self.old_source is ValueSource.RECORDER
        is_narrow = bool(self.at and self.after and self.at.seconds_since(self.after) <= _CLOSE_S)
        return self.is_time_exact or (is_recorded and is_narrow)


JOBS_FILE = "file:/etc/pve/replication.cfg"
REWRITTEN_FILES = ("file:/etc/pve/ha/resources.cfg", JOBS_FILE)
"""Starts, stops and migrations rewrite these files."""

HOST_KEYS = "file:/etc/ssh/ssh_host"
"""The subject for all SSH host keys of a node."""

SECTION_KEY = "type"
"""The key whose change means that a whole section, such as a storage or an interface, was added or removed."""
