"""The record of one operation, which downtimes, steps and causes all read."""

from __future__ import annotations

from enum import StrEnum

from msgspec import Struct

from pveforensics.model import Evidence
from pveforensics.model.actions import Action, Verb
from pveforensics.sources.task_types import STARTING_TASKS, TaskEffect, TaskType, look_up_task
from pveforensics.timebase import SECOND, Instant

ROOT = "root@pam"
"""The tools and the services log their tasks under this account, whoever asked."""
LAUNCH_US = 30 * SECOND
"""On a busy node, a tool takes this long to load and to start its task."""
_PURPOSES_OF_VERBS: dict[Verb | None, str] = {Verb.MIGRATE: "migration", Verb.BACK_UP: "backup"}


class Channel(StrEnum):
    """The way in which a task was started."""

    API = "api"
    TOOL = "tool"
    """A command such as `qm` or `pvesh`."""
    HA = "ha"
    NODE = "node"
    """The boot or the shutdown of its node."""
    SCHEDULER = "scheduler"
    UNKNOWN = "unknown"


class TaskOutcome(StrEnum):
    """How a task ended."""

    DONE = "done"
    REFUSED = "refused"
    """It ended before it had touched its guest."""
    FAILED = "failed"
    TIMED_OUT = "timed out"
    ABORTED = "aborted"
    UNKNOWN = "unknown"


class GuestRequest(Struct, frozen=True):
    """One task. `status` is empty if no result is known, and `program` if no log shows its start.

    A bulk action has no `guest`, and appears only as a `parent`.
    """

    at: Instant
    guest: str
    node: str
    type: str
    evidence: tuple[Evidence, ...]
    program: str = ""
    end: Instant | None = None
    status: str = ""
    outcome: TaskOutcome = TaskOutcome.UNKNOWN
    channel: Channel = Channel.UNKNOWN
    upid: str = ""
    account: str = ""
    """The user or API token in its UPID."""
    worker: str = ""
    """The ID of its own process."""
    caller: str = ""
    """The ID of the process that started it."""
    requester: str = ""
    """Who asked for it or for its parent: an account, an API token, one of `AUTOMATIC_ACTORS`, or nobody known."""
    parent: GuestRequest | None = None
    """The task on whose behalf it ran."""
    command: Action | None = None
    """The logged command, or the web request to HA, that it carried out."""
    hook_of: str = ""
    """The guest whose hook script likely ran it."""
    is_part_of_ha_move: bool = False
    """Whether HA ran it to move its guest. A relocation begins with a plain shutdown."""
    is_incoming: bool = False
    """Whether its own log shows that it started a process which waits for a live migration."""
    result_lines: tuple[Evidence, ...] = ()
    """The line that has its status. `evidence` shows only that it began."""

    @property
    def definition(self) -> TaskType:
        """What a task of its type does."""
        return look_up_task(self.type)

    @property
    def origin(self) -> GuestRequest:
        """The task that was asked for, which is this one unless it has a parent."""
        return self.parent.origin if self.parent else self

    @property
    def effect(self) -> TaskEffect | None:
        """What it did to its guest, or None if its outcome leaves that open."""
        if self.outcome is TaskOutcome.REFUSED:
            return TaskEffect.NONE
        return self.definition.effect if self.has_succeeded else None

    @property
    def requested_verb(self) -> Verb | None:
        """What its command or its parent asked for."""
        if self.command:
            return self.command.verb
        return self.parent.definition.verb if self.parent else None

    @property
    def purpose_of_stop(self) -> str:
        """What it takes its guest down for, if it does: a `stop`, `reboot`, `migration` or `backup`."""
        if self.is_part_of_ha_move:
            return "migration"
        return _PURPOSES_OF_VERBS.get(self.requested_verb, self.definition.downtime)

    @property
    def has_succeeded(self) -> bool:
        """Whether the task is known to have ended without an error."""
        return self.outcome is TaskOutcome.DONE

    @property
    def has_failed(self) -> bool:
        """Whether the task is known to have ended with an error."""
        return self.outcome not in (TaskOutcome.DONE, TaskOutcome.UNKNOWN)

    @property
    def has_started_guest(self) -> bool:
        """Whether the task is known to have started its guest."""
        return self.effect is TaskEffect.STARTS

    @property
    def is_start_at_boot(self) -> bool:
        """Whether the boot of a node tried to start the guest with this task."""
        return self.type in STARTING_TASKS and self.channel is Channel.NODE

    @property
    def may_be_of_tool(self) -> bool:
        """Whether a command can have started it, so that its account does not show who asked."""
        return self.account == ROOT and self.channel in (Channel.TOOL, Channel.UNKNOWN)

    def was_running_at(self, at: Instant) -> bool:
        """Return whether a time lies between its start and its known end. Some sources round down to the second."""
        return self.end is not None and self.at.us // SECOND * SECOND <= at.us < self.end.us + SECOND
