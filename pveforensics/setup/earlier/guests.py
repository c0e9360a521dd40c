"""The configuration that a guest had at a time."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, whole_number
from pveforensics.index.finished_tasks import FinishedTask, finished_tasks
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.changes import ValueSource
from pveforensics.setup.basis import Basis, Dated, date_by_file
from pveforensics.setup.collected.build import configuration_of_view, parse_disk
from pveforensics.setup.parts import Disk, Guest, bridge_of
from pveforensics.setup.references import parse_properties
from pveforensics.setup.versions.differences import NEW_VOLUME
from pveforensics.setup.versions.earlier_values import dated_versions, differences_at, history_of_file
from pveforensics.setup.versions.file_times import written_at
from pveforensics.setup.versions.settings import file_of_guest
from pveforensics.timebase import SECOND, Instant

DISK_MOVES = ("qmmove", "move_volume")
RESTORES = ("qmrestore", "vzrestore")


@remembered
def last_nodes(view: TimelineIndex) -> Mapping[str, str]:
    """Return the configured node of each known guest, or an empty string if it has none."""
    return {sid: "" if guest.node == "unknown" else guest.node for sid, guest in known_guests(view).items()}


@remembered
def known_guests(view: TimelineIndex) -> Mapping[str, Guest]:
    """Return the collected guests, and an empty one for each that only an earlier copy of its file shows."""
    guests = dict(configuration_of_view(view).guests)
    for file, versions in dated_versions(view).items():
        copies = (version for version in versions if version.source is not ValueSource.LOG)
        subject = next((subject for copy in copies for subject, _ in copy.settings), "")
        sid = subject.removeprefix("guest:")
        if file == file_of_guest(sid):
            guests.setdefault(sid, Guest(sid, sid.partition(":")[2], ""))
    return guests


def creation_of(view: TimelineIndex, guest: Guest) -> Instant | None:
    """Return when the guest that has an ID now was created, by its task or by the time that a VM records."""
    if tasks := finished_tasks(view, "qmcreate", "vzcreate").get(guest.vmid):
        return tasks[-1].start
    created_s = whole_number(parse_properties(guest.options.get("meta", "")).get("ctime"))
    written = written_at(view, guest.evidence)
    return Instant(created_s * SECOND, SECOND) if written and 0 < created_s * SECOND <= written.us else None


def tasks_since(view: TimelineIndex, vmid: str, at: Instant | None, *types: str) -> list[FinishedTask]:
    """Return the successful tasks of these types that a guest has had since a time."""
    return [task for task in finished_tasks(view, *types).get(vmid, ()) if at and task.end.us > at.us]


def guest_at(view: TimelineIndex, sid: str, at: Instant | None) -> Dated[Guest]:
    """Return a guest without the options and disks whose values at that time are lost."""
    collected = known_guests(view).get(sid)
    if collected is None:
        return Dated(None, Basis.UNKNOWN)
    dated = date_by_file(collected, written_at(view, collected.evidence), at, distinct_lines(collected.evidence))
    if at is None or dated.is_shown:
        return dated
    created = creation_of(view, collected)
    if created is not None and created.us > at.us:
        return Dated(None, Basis.UNKNOWN, rewritten=created)  # Its ID was unused, or belonged to another guest.
    if sid not in configuration_of_view(view).guests and _was_removed(view, collected, at):
        return Dated(None, Basis.SHOWN)
    earlier = dict(_earlier_options(view, collected, at))
    guest = _with_options(collected, earlier) if earlier else collected
    moves = tasks_since(view, guest.vmid, at, *DISK_MOVES)
    has_earlier_disks = any(disk.holds_data and disk.key in earlier for disk in guest.disks)
    if moves and not has_earlier_disks:
        guest = replace(guest, disks=_disks_before_moves(guest, len(moves)))
    return dated.with_value(guest)


def _was_removed(view: TimelineIndex, guest: Guest, at: Instant) -> bool:
    """Return whether a guest without a collected file is not known to have existed until a time."""
    last_seen = dated_versions(view)[file_of_guest(guest.sid)][-1].until
    is_seen_later = last_seen is not None and last_seen.us >= at.us
    return not is_seen_later and not tasks_since(view, guest.vmid, at, "qmdestroy", "vzdestroy")


def _earlier_options(view: TimelineIndex, guest: Guest, at: Instant) -> Iterator[tuple[str, Dated[str]]]:
    file = file_of_guest(guest.sid)
    history = history_of_file(view, file)
    volumes = {disk.key: disk for disk in guest.disks if disk.holds_data}
    for (subject, key), dated in differences_at(view, file, at).items():
        requested = history.next_request((subject, key), at) if history and dated.value is None else None
        # A request that names an existing volume changes only its options, such as the cache mode.
        if not (key in volumes and requested and not NEW_VOLUME.match(requested)):
            yield key, dated


def _with_options(guest: Guest, earlier: Mapping[str, Dated[str]]) -> Guest:
    options = {key: value for key, value in guest.options.items() if key not in earlier}
    options |= {key: dated.value for key, dated in earlier.items() if dated.value}
    lines = {key: line for key, line in guest.lines.items() if key not in earlier}
    lines |= {key: dated.evidence[0] for key, dated in earlier.items() if dated.value and dated.evidence}
    disks = (parse_disk(key, value, guest.sid.partition(":")[0], lines.get(key)) for key, value in options.items())
    name = guest.name or options.get("name") or options.get("hostname", "")
    return replace(guest, name=name, options=options, lines=lines, disks=tuple(filter(None, disks)))


def _disks_before_moves(guest: Guest, move_count: int) -> tuple[Disk, ...]:
    """Return the disks on the storages that a guest used before some were moved. A task does not name its disk.

    A storage with more disks than were moved was in use already. A move leaves its source as an unused disk by default.
    """
    counts = Counter(disk.storage for disk in guest.disks if disk.holds_data)
    unused = [disk for disk in guest.disks if disk.kind == "unused"]
    attached = (disk for disk in guest.disks if disk.kind != "unused")
    stayed = (disk for disk in attached if not disk.holds_data or counts[disk.storage] > move_count)
    return (*stayed, *(replace(disk, kind="disk") for disk in unused[-move_count:]))


def option_at(view: TimelineIndex, sid: str, key: str, at: Instant | None) -> Dated[str]:
    """Return an option of a guest, which is empty if it was not set."""
    dated = guest_at(view, sid, at)
    if dated.value is None:
        return dated.with_value(None)
    value = dated.value.options.get(key, "")
    history = history_of_file(view, file_of_guest(sid))
    if history is None or at is None:
        return Dated(value, dated.basis, distinct_lines(dated.value.lines.get(key)), dated.rewritten)
    # The versions withhold secrets and free text, so only the basis is taken from them.
    versioned = history.value((f"guest:{sid}", key), at)
    return versioned if versioned.value is None else versioned.with_value(value)


def disks_at(view: TimelineIndex, sid: str, at: Instant | None) -> Dated[tuple[Disk, ...]]:
    """Return the disks that held the data of a guest. A later move or restore may have put them anywhere."""
    dated = guest_at(view, sid, at)
    if dated.value is None:
        return dated.with_value(None)
    disks = tuple(disk for disk in dated.value.disks if disk.holds_data)
    if disks and all(option_at(view, sid, disk.key, at).is_shown and "unused" not in disk.key for disk in disks):
        return Dated(disks, Basis.SHOWN, distinct_lines(*(disk.evidence for disk in disks)))
    if tasks := tasks_since(view, dated.value.vmid, at, *DISK_MOVES, *RESTORES):
        return Dated(None, Basis.UNKNOWN, tasks[0].evidence, tasks[0].end)
    return dated.with_value(disks)


def earlier_storages(view: TimelineIndex, guest: Guest) -> tuple[tuple[Instant, tuple[str, ...]], ...]:
    """Return the storages that a guest used before the collected ones, each with the time until which it did."""
    versions = dated_versions(view).get(file_of_guest(guest.sid), ())
    edits = [task.end for task in finished_tasks(view, *DISK_MOVES).get(guest.vmid, ())]
    edits += (version.until for version in versions if version.until)
    periods = []
    later = guest.storages
    for until in sorted(edits, reverse=True):
        before = guest_at(view, guest.sid, Instant(until.us - 1)).value
        storages = before.storages if before else ()
        if storages != later:
            periods.append((until, storages))
        later = storages
    return tuple(reversed(periods))


@remembered
def possible_users(view: TimelineIndex) -> Mapping[str, Sequence[str]]:
    """Return the guests that name each storage or bridge in any version of their configuration."""
    uses = []
    for sid, guest in known_guests(view).items():
        versions = dated_versions(view).get(file_of_guest(sid), ())
        values = {setting.text for version in versions for setting in version.settings.values()}
        earlier = (bridge_of(value) or value.partition(":")[0].rpartition("=")[2] for value in values)
        uses += [(name, sid) for name in {*(disk.storage for disk in guest.disks), *guest.bridges, *earlier}]
    return dict(group_by_key(uses))


@remembered
def guests_by_address(view: TimelineIndex) -> Mapping[str, list[str]]:
    """Return the guests whose configuration mentions each IP address in any copy."""
    guests = (dump.fields for dump in view.dumps("guest_config"))
    return group_by_key(
        (address, f"{guest['type']}:{guest['vmid']}") for guest in guests for address in guest["addresses"].split()
    )
