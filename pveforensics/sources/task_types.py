"""What each type of Proxmox VE task does, for both the log readers and the analysis."""

from enum import StrEnum
from typing import Literal

from msgspec import Struct, convert

from pveforensics.model.actions import Verb
from pveforensics.model.dependencies import ResourceKind
from pveforensics.resources import read_table


class TaskEffect(StrEnum):
    """What a task does to its guest."""

    NONE = "none"
    STARTS = "starts"
    STOPS = "stops"
    REBOOTS = "reboots"
    RESETS = "resets"
    PAUSES = "pauses"
    HIBERNATES = "hibernates"
    RESUMES = "resumes"
    MOVES = "moves"
    REPLACES = "replaces"
    REMOVES = "removes"


class TaskType(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of task_types.toml. `kind`, `part`, `detail` and `is_routine` become those of its `Action`."""

    verb: Verb | None = None
    """A task without a verb is no action."""
    command_verb: Verb | None = None
    """The verb of another command that also starts this task."""
    kind: ResourceKind = ResourceKind.GUEST
    name: str | None = None
    """The name of its resource, unless that is the ID of the task."""
    part: str = ""
    detail: str = ""
    is_routine: bool = False
    noun: str = ""
    """The word in a phrase such as `the shutdown task`."""
    effect: TaskEffect = TaskEffect.NONE
    """What it does if it succeeds."""
    downtime: Literal["", "stop", "reboot", "migration"] = ""
    """The purpose for which it takes a running guest down."""
    restarts: bool = False
    """Whether it brings that guest back before it ends."""
    freezes: bool = False
    """Whether its guest can be frozen while it runs, so that it is routine only if it is quick."""
    children: frozenset[str] = frozenset()
    """The types of the tasks that can run on its behalf."""
    delegates: bool = False
    """Whether a child completes the work after this task has ended."""
    purpose: str = ""
    """The kind of work by which rules select a failed task."""
    locks: tuple[str, ...] = ()
    """The guest locks that it holds (qemu-server:src/PVE/QemuServer.pm, pve-container:src/PVE/LXC/Config.pm)."""
    change: str = ""
    """The clause for the permanent change that it makes, with `{}` for its object."""
    is_console: bool = False


TASK_TYPES = {
    name: entry
    for names, entry in convert(read_table(__file__, "task_types.toml"), dict[str, TaskType]).items()
    for name in names.split()
}
_UNKNOWN_TYPE = TaskType()


def look_up_task(name: str) -> TaskType:
    """Return the entry for the type in a UPID. Nothing is assumed about a type that the table lacks."""
    return TASK_TYPES.get(name, _UNKNOWN_TYPE)


def noun_of_task(name: str) -> str:
    """Return the word for a type of task, or else the type itself."""
    return look_up_task(name).noun or name


def _with_effect(*effects: TaskEffect) -> frozenset[str]:
    return frozenset(name for name, entry in TASK_TYPES.items() if entry.effect in effects)


STARTING_TASKS = _with_effect(TaskEffect.STARTS)
"""A guest is running after these tasks."""

STOPPING_TASKS = _with_effect(TaskEffect.STOPS)
"""A guest is stopped after these tasks."""

REBOOTING_TASKS = _with_effect(TaskEffect.REBOOTS)
"""These tasks stop a guest in order to start it again."""

FREEZING_TASKS = _with_effect(TaskEffect.PAUSES)
"""These pause a guest without a lock or a saved state, so one that fails leaves it as it was."""

PAUSING_TASKS = _with_effect(TaskEffect.PAUSES, TaskEffect.HIBERNATES)
"""The tasks that pause or hibernate a guest."""

MOVING_TASKS = _with_effect(TaskEffect.MOVES)
"""A guest is on another node after these tasks."""

REPLACING_TASKS = _with_effect(TaskEffect.REPLACES)
"""These replace the disks of a guest, which cannot run until they are done."""

_SNAPSHOT_TASKS = frozenset(
    f"{tool}{verb}" for tool in ("qm", "vz") for verb in ("snapshot", "delsnapshot", "rollback")
)
LOCK_CHECKING_TASKS = STARTING_TASKS | MOVING_TASKS | _SNAPSHOT_TASKS | {"qmreboot", "vzdump"}
"""These are refused for a locked guest, and remove any lock of their own when they succeed."""

REMOVING_TASKS = _with_effect(TaskEffect.REMOVES)
"""A guest no longer exists after these tasks."""

CONSOLE_TASKS = frozenset(name for name, entry in TASK_TYPES.items() if entry.is_console)
"""These tasks open a console or refresh the package list, and change neither a guest nor a node.

They fail whenever someone closes a window or the network is slow.
"""

_OF_BOTH = "clone create delsnapshot destroy reboot remotemigrate restore rollback shutdown snapshot start stop suspend template"
_OTHERS = "hamigrate hastart hastop move_volume qmconfig qmigrate qmmove qmreset qmresume vzdump vzmigrate"
GUEST_TASKS = frozenset((*_OTHERS.split(), *(f"{tool}{verb}" for tool in ("qm", "vz") for verb in _OF_BOTH.split())))
"""These tasks act on a guest. People often name a copy of a task log after the task type."""

TASK_PANEL = "pve-tasks"
"""The program in the log lines that are made from the rows of the Tasks panel, and the kind of their file."""

ABORTED = ("interrupted by signal", "received interrupt")
"""The errors with which a task ends when it is stopped."""

NO_FAILURE = ("OK", "WARNINGS", *ABORTED, "unexpected status", "stopped: unexpected status")
"""The results that are not failures: success, warnings, an abort by the user, and an unknown outcome."""

NO_RESULT = ("unexpected status", "got unexpected control message:")
"""What a daemon and a command record for a task whose process has died."""


def is_task_success(status: str) -> bool:
    """Return whether the status of a task means that it ended without an error."""
    return status.startswith(("OK", "WARNINGS"))
