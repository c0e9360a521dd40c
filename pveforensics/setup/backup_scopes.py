"""Which guests a backup job or a vzdump command selects."""

from collections.abc import Mapping

from msgspec import Struct

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.setup.dependencies.listings import sections_of
from pveforensics.setup.parts import is_set, split_words

_LISTED_GUESTS = LazyPattern(r"vzdump([ \d]*)")
_OPTION = LazyPattern(r" --(all|exclude|pool|node|storage|script|mode) '?([\w.,/-]+)")


class BackupScope(Struct, frozen=True):
    """Which guests are backed up, and to which storage (pve-manager:PVE/VZDump.pm `get_included_guests`)."""

    vmids: frozenset[str] = frozenset()
    storage: str = ""
    pool: str = ""
    node: str = ""
    has_all: bool = False
    excluded: frozenset[str] = frozenset()
    has_hook: bool = False
    mode: str = ""

    @property
    def mode_fields(self) -> dict[str, str]:
        """The `mode` in which to repeat the backup, which is also the `disruptive_mode` if it interrupts guests."""
        disruptive_mode = self.mode if self.mode in ("suspend", "stop") else ""
        return {"mode": disruptive_mode or "snapshot", "disruptive_mode": disruptive_mode}

    @property
    def plain_storage(self) -> str:
        """The storage for a plain vzdump command, which is none if the job's hook script may have to mount it."""
        return "" if self.has_hook else self.storage

    def selects(self, view: TimelineIndex, vmid: str, node: str) -> bool | None:
        """Return whether a guest on a node is included, or None if that depends on a pool with unknown members."""
        if self.node not in ("", node):
            return False
        if self.pool:
            state = sections_of(view, "guest_states", "vmid").rows.get(vmid)
            return state["pool"] == self.pool if state else None
        if self.vmids:
            return vmid in self.vmids
        return self.has_all and vmid not in self.excluded

    def may_use(self, storage: str) -> bool:
        """Return whether the backups may go to a storage. An empty name on either side is unknown."""
        return not storage or self.storage in ("", storage)


class BackupJob(Struct, frozen=True):
    """A scheduled backup. `path` is the file that defines it, and a job in vzdump.cron has no ID."""

    id: str
    scope: BackupScope
    schedule: str
    is_enabled: bool
    path: str
    line: Evidence | None


def scope_of_options(options: Mapping[str, str]) -> BackupScope:
    """Return the scope of a job's options."""
    return BackupScope(
        vmids=frozenset(split_words(options.get("vmid", ""))),
        storage=options.get("storage", ""),
        pool=options.get("pool", ""),
        node=options.get("node", ""),
        has_all=is_set(options, "all") or bool(options.get("exclude")),
        has_hook=bool(options.get("script")),
        mode=options.get("mode", ""),
        excluded=frozenset(split_words(options.get("exclude", ""))),
    )


def scope_of_command(command: str) -> BackupScope:
    """Return the scope of a command as vzdump logs it."""
    listed = _LISTED_GUESTS.match(command)
    return scope_of_options({**dict(_OPTION.findall(command)), "vmid": listed[1] if listed else ""})
