"""What people and automation did, and who was logged in at the time."""

from enum import IntEnum, StrEnum

from msgspec import Struct

from pveforensics.model.changes import Change
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.model.edit_phrases import EditPhrase
from pveforensics.model.evidence import Evidence
from pveforensics.timebase import MINUTE, SECOND, Instant

SHUTDOWN_TIMEOUT_US = 3 * MINUTE
"""By default, Proxmox VE waits this long for a guest to shut down."""

HA = "HA"
THROUGH_HA = "through HA"
SCHEDULER = "a scheduled job"
CRON_JOB = "a cron job"
TIMER = "a systemd timer"
HOOK_SCRIPT = "a hook script"
LOCAL_COMMAND = "a local command"
"""A tool that ran while nobody was logged in, and whose caller is not shown."""
START_AT_BOOT = "Start at boot"
SYSTEMD = "systemd"
JOBS = frozenset({SCHEDULER, CRON_JOB, TIMER, HOOK_SCRIPT, LOCAL_COMMAND})
AUTOMATIC_ACTORS = JOBS | {HA, START_AT_BOOT, SYSTEMD}


class Verb(StrEnum):
    """What was done to a resource. The value is the infinitive."""

    ABORT = "abort"
    ADD = "add"
    ATTACH = "attach"
    BACK_UP = "back up"
    BLOCK = "block"
    BOOT = "boot"
    CHANGE = "change"
    CONVERT = "convert"
    CREATE = "create"
    DISABLE = "disable"
    ENABLE = "enable"
    FORCE = "force"
    HIBERNATE = "hibernate"
    MIGRATE = "migrate"
    MOUNT = "mount"
    MOVE = "move"
    PAUSE = "pause"
    REBOOT = "reboot"
    RELOAD = "reload"
    REMOVE = "remove"
    RENAME = "rename"
    RESET = "reset"
    RESIZE = "resize"
    RESTART = "restart"
    RESTORE = "restore"
    RESUME = "resume"
    ROLL_BACK = "roll back"
    RUN = "run"
    SET = "set"
    SHUT_DOWN = "shut down"
    START = "start"
    STOP = "stop"
    UNLOCK = "unlock"
    UNMOUNT = "unmount"
    WIPE = "wipe"


_FREEING_VERBS = (Verb.REMOVE, Verb.MOVE)
_KINDS_OF_DATA = (ResourceKind.FILE, ResourceKind.DATASET, ResourceKind.VOLUME)


class ActionTrace(IntEnum):
    """What shows an action. One action can leave several traces, in this order."""

    REQUEST = 0
    """A command line or a request to the API."""
    DELEGATING_TASK = 1
    """A task that has another one do the work, such as `hastart`."""
    HA_COMMAND = 2
    HA_STATE = 3
    TASK = 4
    EFFECT = 5
    """A line about the result, such as the start of a unit."""
    FILE_TIME = 6


class Login(Struct, frozen=True):
    """A shell session. `address` is empty for a console, and for the shell of the web interface."""

    node: str
    user: str
    address: str
    start: Instant
    end: Instant
    evidence: tuple[Evidence, ...] = ()


class OmittedActivity(Struct, frozen=True):
    """How many tasks, updates of guests, sudo commands and logins of a large log were not read, within one hour."""

    node: str
    first: Instant
    last: Instant
    count: int


class Action(Struct, frozen=True):
    """One thing that was done. `node` is empty if it can have been done on any node."""

    at: Instant
    node: str
    verb: Verb
    resource: Resource | None
    """A guest, or anything else of the whole cluster, has no node. The name is empty if only the kind is known."""
    trace: ActionTrace
    evidence: tuple[Evidence, ...] = ()
    actor: str = ""
    """An account, an API token or one of `AUTOMATIC_ACTORS`."""
    login: Login | None = None
    """The only open login, if the actor is inferred from it."""
    has_succeeded: bool | None = None
    end: Instant | None = None
    part: str = ""
    """The words for the part of the resource that was acted on, such as `a snapshot`."""
    detail: str = ""
    """The words that follow the resource in a sentence, such as `to pve2`."""
    command: str = ""
    """The command line, as far as it may be shown."""
    operands: tuple[str, ...] = ()
    """The files, volumes and guests that the command changes or names, such as `/etc/hosts` or `ct:201`."""
    change: Change | None = None
    """The record of the setting or package, with its old and new value."""
    is_routine: bool = False
    """Whether it can neither break nor repair anything, like a new tag."""
    is_harmless: bool = False
    """Whether it left the usual state, so that it can have repaired something but broken nothing."""
    is_reversal: bool = False
    """Whether it put an earlier copy of a file back in its place."""
    is_inferred: bool = False
    """Whether the action itself is concluded from its effect."""
    is_scheduled: bool = False
    """Whether it recurs at fixed intervals, so that a script asks for it under the name of its actor."""
    options: tuple[str, ...] = ()
    """The options of a guest that an update sets or removes."""
    error: str = ""
    """The status of a task that failed."""
    result_lines: tuple[Evidence, ...] = ()
    """The line that has the result of a task or of the start of a unit, whether that failed or not."""
    file_lines: tuple[Evidence, ...] = ()
    """For the last edit of a file whose content no trace shows, the main settings that the collected file has."""
    logged_options: str = ""
    """The options of an update with their values, as far as these may be shown."""
    is_unconfirmed_reboot: bool = False
    """Whether the log of a node ends before its shutdown does, so that a reset may have followed."""
    phrase: EditPhrase | None = None
    """The words for an edit that a sentence has instead of its verb, part and detail."""
    lacked_quorum: bool = False
    """Whether it is a request that was refused, without a logged reason, while its node had no quorum."""
    has_direct_task: bool = False
    """Whether it is a command that a task carried out, without HA in between."""
    is_idle_stop: bool = False
    """Whether it is the stop of a guest that was already down. Proxmox VE ends such a task with OK."""

    @property
    def is_automatic(self) -> bool:
        """Whether nobody had to ask for it."""
        return self.is_scheduled or self.actor in AUTOMATIC_ACTORS

    @property
    def can_be_repair(self) -> bool:
        """Whether it can have been meant as a repair. Of the work of jobs, only enabling a storage counts."""
        is_of_storage = self.resource is not None and self.resource.kind is ResourceKind.STORAGE
        return not self.is_automatic or (self.actor in JOBS and is_of_storage and self.verb is Verb.ENABLE)

    @property
    def is_of_system(self) -> bool:
        """Whether HA, systemd or a boot did it in response to something. A schedule is somebody's own."""
        return self.actor in AUTOMATIC_ACTORS and self.actor not in JOBS

    @property
    def is_of_snapshot(self) -> bool:
        """Whether it created or removed the snapshot of a guest."""
        return self.part == SNAPSHOT

    @property
    def has_unknown_content(self) -> bool:
        """Whether it edited a guest, and nothing shows which option. It may have been a new tag."""
        is_edit = bool(self.guest) and self.verb in (Verb.CHANGE, Verb.SET)
        return is_edit and not (self.options or " -" in self.command or (self.change and self.change.key))

    @property
    def is_deletion(self) -> bool:
        """Whether a command deleted or moved away a file or a volume."""
        is_data = self.resource is not None and self.resource.kind in _KINDS_OF_DATA
        return is_data and (self.verb in _FREEING_VERBS or self.command.startswith("truncate "))

    @property
    def has_freed_space(self) -> bool:
        """Whether a task removed a guest or a snapshot, or moved a disk."""
        return self.verb in _FREEING_VERBS and self.has_succeeded is True

    @property
    def live_login(self) -> Login | None:
        """Its login, if that was still open. HA logs a request up to a round later, when the session can be over."""
        return self.login if self.login and self.at.us <= self.login.end.us + SECOND else None

    @property
    def author(self) -> str:
        """The account that a line names for it, or an empty string."""
        return "" if self.login or self.actor in AUTOMATIC_ACTORS else self.actor

    @property
    def guest(self) -> str:
        """The guest that was acted on, such as `vm:100`, or an empty string."""
        return self.resource.name if self.resource and self.resource.kind is ResourceKind.GUEST else ""

    @property
    def is_ha_request(self) -> bool:
        """Whether it only changed how HA manages a guest."""
        is_whole_guest = bool(self.guest) and not self.part
        return is_whole_guest and self.verb in (Verb.ADD, Verb.REMOVE, Verb.DISABLE, Verb.ENABLE)

    @property
    def is_unconfirmed_start(self) -> bool:
        """Whether HA was asked to start a guest. It may refuse, or start it on another node than that of the request."""
        is_request = self.command.startswith("ha-manager ") and self.trace < ActionTrace.TASK
        return self.verb is Verb.START and is_request and self.has_succeeded is None

    @property
    def is_overdue_shutdown(self) -> bool:
        """Whether a guest went down only long after it was asked to, so that the time is just that of the request."""
        is_shutdown = self.verb is Verb.SHUT_DOWN and bool(self.guest) and self.has_succeeded is True
        return is_shutdown and self.last_us - self.at.us > SHUTDOWN_TIMEOUT_US

    @property
    def is_unconfirmed_migration(self) -> bool:
        """Whether a migration was requested, and no task of this record shows that it took place."""
        return self.verb is Verb.MIGRATE and self.trace < ActionTrace.TASK and self.has_succeeded is None

    @property
    def last_us(self) -> int:
        """The time until which it is known to have been in progress."""
        return max(self.at.us, self.end.us) if self.end else self.at.us


class Delivery(StrEnum):
    """What became of a notification. The mail server does not log what a mail is about."""

    SENT = "sent"
    FAILED = "failed"
    MAIL_SENT = "mail_sent"
    MAIL_UNDELIVERED = "mail_undelivered"
    NO_TARGET = "no_target"
    """From this time on, the configuration let no notification reach anybody."""


class Notification(Struct, frozen=True):
    """An attempt to alert somebody. `program` made it."""

    at: Instant
    node: str
    delivery: Delivery
    program: str = ""
    evidence: tuple[Evidence, ...] = ()
    job_start: Instant | None = None
    """When the backup job began that sent it after its last guest."""
    age_s: float = 0
    """How long a mail had been in the queue."""


NETWORKING = "networking"
"""The unit that stands for the network configuration of a node."""
QUORUM = Resource(ResourceKind.FUNCTION, "quorum")
HA_STACK = Resource(ResourceKind.FUNCTION, HA)
TRUSTED_KEYS = "the trusted host keys"
"""The name of the function for the copies of the SSH host keys that the cluster keeps."""
SNAPSHOT = "a snapshot"
