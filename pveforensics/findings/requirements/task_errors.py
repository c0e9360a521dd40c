"""The error of a failed task, and what it says about the requirements of its guest."""

import re

from msgspec import Struct

from pveforensics.model import Evidence, Interval
from pveforensics.model.dependencies import WRITE_DEFECTS, DefectKind, Resource, ResourceKind, UnmetRequirement
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import look_up_error
from pveforensics.sources.documents.dumps.tasks.task_text import START_DETAILS

_HINTS = read_table(__file__, "error_hints.toml")
_STEP_OF_INIT = "7"
_SET_IN_STORAGE_CFG = (DefectKind.DISABLED, DefectKind.RESTRICTED, DefectKind.MISSING)


class TaskError(Struct, frozen=True):
    """The first specific error of a failed task, and the lines that report the failure.

    The other fields are those of `details_of_failed_start`.
    """

    reason: str
    lines: tuple[Evidence, ...]
    closing: str = ""
    """The final error of the task."""
    hook_status: str = ""
    hook: str = ""
    hook_error: str = ""
    argument: str = ""
    option: str = ""
    unparsed: str = ""
    sync_step: str = ""

    @classmethod
    def of_task(cls, task: Interval) -> "TaskError":
        """Return the error of a `task.failed` state."""
        details = {name: task.fields.get(name, "") for name in START_DETAILS}
        return cls(task.fields["reason"], task.evidence, task.fields["error"], **details)

    @property
    def stating_line(self) -> tuple[Evidence, ...]:
        """The line that has the error, or else the last one."""
        return (tuple(line for line in self.lines if self.reason in line.text) or self.lines)[-1:]

    @property
    def defect_of_image(self) -> DefectKind | None:
        """What the error says about the content of a disk image, if anything."""
        kinds = (kind for kind, pattern in _HINTS["images"].items() if re.search(pattern, self.reason))
        return next(map(DefectKind, kinds), None)

    @property
    def is_about_syntax(self) -> bool:
        """Whether the start failed on a line that could not be parsed. Most such lines are only ignored."""
        return bool(re.search(_HINTS["syntax"], self.reason))

    @property
    def is_about_init(self) -> bool:
        """Whether LXC failed in the step that executes the init system. The task log does not say why."""
        return self.sync_step == _STEP_OF_INIT and not self.hook

    @property
    def own_problem(self) -> str:
        """The ID of a known error that cannot explain why other guests fail differently, or an empty string."""
        known = look_up_error(self.reason)
        error_id = known.meaning.id if known else ""
        lacks_iso_image = error_id == "volume-missing" and ":iso/" in self.reason
        return error_id if lacks_iso_image or error_id in _HINTS["errors_of_one_guest"] else ""

    def is_one_of(self, group: str) -> bool:
        """Return whether the error is in a list of `error_hints.toml`."""
        known = look_up_error(self.reason)
        return known is not None and known.meaning.id in _HINTS[group]

    def names(self, resource: Resource) -> bool:
        """Return whether the error has the name of a resource. Storage tools leave out the storage ID of a volume."""
        name = resource.name.rstrip("/")
        if resource.kind is ResourceKind.VOLUME:
            storage, _, volume = name.partition(":")
            # Disks on different storages can have the same name.
            stated_storages = re.findall(
                rf"(?<![\w/.-])([A-Za-z][\w.-]*):(?:\d+/)?{re.escape(volume)}(?![\w-])", self.reason
            )
            if stated_storages:
                return storage in stated_storages
            name = volume.rpartition("/")[2]
        elif resource.kind is ResourceKind.MAPPING:
            name = name.partition("/")[2]
        return bool(name and re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", self.reason))

    def is_about(self, unmet: UnmetRequirement) -> bool:
        """Return whether the error names a resource of a chain, or else points to its kind or its defect."""
        if self._predates(unmet):
            return False
        topics = [str(unmet.defect.kind)]
        if unmet.defect.kind not in WRITE_DEFECTS:
            if any(map(self.names, unmet.resources[1:])):
                return True
            topics += (unmet.resources[1].kind, unmet.resource.name)
        return any(re.search(_HINTS["about"][topic], self.reason) for topic in topics if topic in _HINTS["about"])

    def _predates(self, unmet: UnmetRequirement) -> bool:
        """Return whether the task tried to activate a storage that storage.cfg now withholds from its node.

        `activate_storage` checks the configuration first (pve-storage:src/PVE/Storage.pm), so that was changed later.
        """
        is_withheld = unmet.resource.kind is ResourceKind.STORAGE and unmet.defect.kind in _SET_IN_STORAGE_CFG
        return is_withheld and self.is_one_of("errors_about_late_storage")

    def states_absence_of(self, resource: Resource) -> bool:
        """Return whether the error says that a resource does not exist."""
        return self.names(resource) and bool(re.search(_HINTS["absent"], self.reason))
