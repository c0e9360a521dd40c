"""What the estate adds to the history: where HA could start each guest, and the intervals that rules ask for."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence

from msgspec.structs import replace

from pveforensics.history.estate import (
    Estate,
    diverged_replicas,
    dumped_states,
    node_tasks,
    recovered_guests,
    renamed_hosts,
    replication_runs,
    unmounted_storages,
)
from pveforensics.history.estate.build import estate_of_view
from pveforensics.history.estate.changes import changes
from pveforensics.history.estate.node_tasks import find_good_backups
from pveforensics.history.estate.storage_uses import find_uses
from pveforensics.history.evidence import distinct_lines
from pveforensics.history.placement import GuestPlacement, move_stranded_guests_back, placements
from pveforensics.history.placement.checks import PlacementCheck
from pveforensics.history.time_bombs import cluster, guests
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.tracker_runs import attempt
from pveforensics.model import Change, GoodBackup, History, Interval, Placement, join_names

ABOUT = {14: "image", 24: "image", 25: "lock", 26: "nodes", 30: "memory", **dict.fromkeys(range(16, 24), "device")}
"""What a row of the table is about; the others are about disks."""

CONFIGURATION_TRACKERS: tuple[Callable[[TimelineIndex, Estate, Sequence[Interval]], Iterable[Interval]], ...] = (
    diverged_replicas.track,
    replication_runs.track,
    recovered_guests.track,
    node_tasks.locked_guests,
    cluster.track,
    guests.track,
    dumped_states.failed_units,
    dumped_states.expired_certificates,
    dumped_states.damaged_packets,
    dumped_states.installed_packages,
    dumped_states.broken_upgrades,
    renamed_hosts.track,
    unmounted_storages.track,
)
"""What else is told of the estate, each for itself."""


def add_configuration(view: TimelineIndex, history: History, notes: list[str]) -> History:
    """The history with what configuration, lists and the trackers' intervals say together."""
    known = attempt(notes, estate_of_view(view), move_stranded_guests_back, view, estate_of_view(view))
    # the age of copies is counted at the last sign of the node's logs, else of its state file
    homes = {
        guest.node: [sync.seen for sync in known.syncs if sync.source == guest.node] for guest in known.guests.values()
    }
    now = {node: max(filter(None, (*seen, view.last_sign(node))), default=None) for node, seen in homes.items()}
    places = list(placements(known, now))
    more = [*_intervals_of_places(places)]
    for tracker in CONFIGURATION_TRACKERS:
        more += attempt(notes, (), tracker, view, known, history.intervals)
    intervals = list(history.intervals)
    for find in (recovered_guests.find_data_ages, find_uses, replication_runs.find_recovered_jobs):
        added: Iterable[tuple[int, dict[str, str]]] = attempt(notes, (), find, view, known, history.intervals)
        for each_place, fields in added:
            intervals[each_place] = replace(intervals[each_place], fields={**intervals[each_place].fields, **fields})
    top = ((each_place, each_place.verdict) for each_place in places[:20_000])
    rows = tuple(Placement(each.guest.sid, each.node, c.verdict, c.row, c.why, c.age_s, c.evidence) for each, c in top)
    changed: tuple[Change, ...] = attempt(notes, (), changes, view, history.intervals)
    backups: tuple[GoodBackup, ...] = attempt(notes, (), find_good_backups, view)
    names = {guest.sid: guest.name for guest in known.guests.values() if guest.name}
    return replace(
        history, intervals=(*intervals, *more), placement=rows, changes=changed, backups=backups, guest_names=names
    )


def _intervals_of_places(places: Iterable[GuestPlacement]) -> Iterator[Interval]:
    """`guest:<sid>@<home>` placement: one for each guest and row of the table that is no plain good news, with the nodes it is true of."""
    grouped: dict[tuple[str, int, str], list[tuple[GuestPlacement, PlacementCheck]]] = defaultdict(list)
    for target in places:
        decisive = target.verdict
        for check in (
            decisive,
            *(each for each in target.all if (each.row, each.verdict) != (decisive.row, decisive.verdict)),
        ):
            if check.verdict != "ok" and (check.bad or check.row == 25 or check.verdict == "unknown"):
                grouped[target.guest.sid, check.row, check.verdict].append((target, check))
    for (sid, row, word), group in grouped.items():
        (first, verdict), alike = group[0], [target for target, _ in group]
        fields = {
            "guest": sid,
            "vmid": first.guest.vmid,
            "name": first.guest.name,
            "home": first.guest.node,
            "nodes": join_names(list(dict.fromkeys(target.node for target in alike)), 9),
            "row": str(row),
            "about": ABOUT.get(row, "disk"),
            "verdict": word,
            "never_copied": "yes" if verdict.never_copied else "no",
            "why": verdict.why,
            "disk": verdict.subject,
            "storage": verdict.storage,
            "first": "yes" if any(target.first for target in alike) else "no",
            "lower": join_names(list(dict.fromkeys(node for target in alike for node in target.lower)), 9),
        }
        lines = distinct_lines(*(line for _, check in group for line in check.evidence))[:12]
        yield Interval(f"guest:{sid}@{first.guest.node}", "placement", None, None, fields, lines)
