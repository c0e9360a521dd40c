"""The stage Reconstruct, which finds what was configured and what happened.

Each step runs through `attempt`, which returns its second argument and adds a note if the step fails.
"""

from collections.abc import Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.attempts import attempt
from pveforensics.history.actions.assemble import find_actions
from pveforensics.history.actions.logins import find_collections, find_logins
from pveforensics.history.actions.notifications import find_notifications
from pveforensics.history.changes.assemble import find_changes
from pveforensics.history.changes.limit import newest_changes, without_excess_routine
from pveforensics.history.cluster.outdated_copies import find_outdated_nodes
from pveforensics.history.guests.guest_ids import container_numbers
from pveforensics.history.guests.guest_listings import listed_names
from pveforensics.history.guests.starts import find_guest_starts_us
from pveforensics.history.indexing import view_with_boots
from pveforensics.history.jobs.good_backups import find_good_backups
from pveforensics.history.jobs.tasks import names_in_backup_logs
from pveforensics.history.nodes import boot_records, versions
from pveforensics.history.registry import TRACKERS, with_effects
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Change, History, Interval, Timeline
from pveforensics.outages.symptoms import flagged_rows
from pveforensics.outlook.placement import move_stranded_guests_back
from pveforensics.setup import unknown_keys
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.setup.collected.guest_labels import find_guest_labels
from pveforensics.setup.collected.standalone import is_standalone
from pveforensics.setup.dated import setup_of
from pveforensics.setup.dependencies.build import dependencies_of_view
from pveforensics.setup.earlier.guests import earlier_storages
from pveforensics.setup.earlier.votes import earlier_clusters
from pveforensics.sources.readings import NodeNames


class Reconstruction(Struct, frozen=True):
    """The history without its outages, the index that it was derived from, and the collected configuration."""

    history: History
    view: TimelineIndex
    configuration: Configuration


def reconstruct(timeline: Timeline, naming: NodeNames) -> Reconstruction:
    """Return which states held when, what was changed and who did what. A tracker turns events into such states."""
    notes: list[str] = []
    view = view_with_boots(timeline, naming, notes)
    view = replace(view, outdated_nodes=attempt(notes, view.outdated_nodes, find_outdated_nodes, view))
    tracked: list[Interval] = [*timeline.clock_states]
    for tracker in (*TRACKERS, flagged_rows.track):
        tracked += attempt(notes, (), tracker, view)
    notes += attempt(notes, (), unknown_keys.unknown_key_notes, view)
    collected = attempt(notes, Configuration(), configuration_of_view, view)
    configuration = attempt(notes, collected, move_stranded_guests_back, view, collected)
    output_times = (dump.at for dump in view.dumps("quorum_status", "task_log") if dump.at is not None)
    intervals = tuple(with_effects(view, tracked, notes))
    history = History(view.cluster, intervals, view.boots, last_output=max(output_times, default=None))
    history = attempt(notes, history, _add_setup, view, configuration, history)
    history = attempt(notes, history, _add_activity, view, tracked, history, notes)
    history = _add_node_facts(view, history, notes)
    return Reconstruction(replace(history, notes=tuple(notes)), view, configuration)


def reconstruct_boots(timeline: Timeline, naming: NodeNames) -> History:
    """Return a history that has only the cluster and the boots of its nodes, as an inventory needs."""
    notes: list[str] = []
    view = view_with_boots(timeline, naming, notes)
    return History(view.cluster, boots=view.boots, notes=tuple(notes))


def _add_setup(view: TimelineIndex, configuration: Configuration, history: History) -> History:
    """Return the history with the names and types of the guests, and with what the configuration said earlier."""
    known = configuration.guests.values()
    configured = {guest.sid: guest.name for guest in known if guest.name}
    return replace(
        history,
        guest_names={**names_in_backup_logs(view), **listed_names(view), **configured},
        guest_labels=find_guest_labels(view, configuration),
        guest_nodes={guest.sid: guest.current_node for guest in known},
        guest_storages={guest.sid: guest.storages for guest in known},
        storage_types={name: storage.type for name, storage in (configuration.storages or {}).items()},
        earlier_storages={guest.sid: periods for guest in known if (periods := earlier_storages(view, guest))},
        templates=frozenset(guest.sid for guest in known if guest.template),
        containers=container_numbers(view),
        logged_guests=frozenset(log.guest for log in view.timeline.guest_logs),
        earlier_clusters=tuple(earlier_clusters(view)),
        settings_since=setup_of(view).settings_since(),
    )


def _add_activity(view: TimelineIndex, tracked: Sequence[Interval], history: History, notes: list[str]) -> History:
    """Return the history with what people and automation did."""
    every_change: tuple[Change, ...] = attempt(notes, (), find_changes, view, tracked)
    relevant = without_excess_routine(every_change)
    changes = newest_changes(relevant)
    is_cut = len(changes) < len(relevant)
    return replace(
        history,
        changes=changes,
        limits=(f"only {len(changes):,} of {len(relevant):,} changes are listed",) if is_cut else (),
        backups=attempt(notes, history.backups, find_good_backups, view),
        actions=attempt(notes, history.actions, find_actions, view, every_change, loss="the actions are missing"),
        notifications=attempt(notes, history.notifications, find_notifications, view),
        logins=attempt(notes, history.logins, find_logins, view, loss="the logins are missing"),
        omitted_activity=view.timeline.omitted_activity,
        collections=attempt(notes, history.collections, find_collections, view),
        guest_starts_us=attempt(notes, history.guest_starts_us, find_guest_starts_us, view),
    )


def _add_node_facts(view: TimelineIndex, history: History, notes: list[str]) -> History:
    """Return the history with what needs what, and with the identity and the versions of each node."""
    return replace(
        history,
        is_standalone=is_standalone(view),
        dependencies=attempt(notes, history.dependencies, dependencies_of_view, view, loss="dependencies are unknown"),
        machine_ids=attempt(
            notes, history.machine_ids, versions.find_machine_ids, view, loss="machine IDs are missing"
        ),
        versions=attempt(notes, history.versions, versions.find_versions, view, loss="versions are missing"),
        journal_starts=attempt(
            notes, history.journal_starts, boot_records.find_journal_starts, view, loss="journal starts are missing"
        ),
    )
