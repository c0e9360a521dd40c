"""The stage Observe, which finds what did not work, from when to when."""

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.clocks.dating.window import parse_ticket_times
from pveforensics.common.attempts import attempt
from pveforensics.history.cluster import partitions
from pveforensics.history.nodes.node_periods import record_node_periods
from pveforensics.history.storage.sampled_storages import cite_storage_usage
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Belief, History, Interval, Options, Partition, WallClock
from pveforensics.model.tickets import Ticket
from pveforensics.outages.observe import add_observations, add_tracked_outages
from pveforensics.outages.silences.tickets import add_evidence_for_tickets
from pveforensics.outages.silences.track import add_silences
from pveforensics.outages.ticket_subjects import SubjectCatalog
from pveforensics.outlook.cluster_state import ClusterState
from pveforensics.outlook.cluster_state.build import build_cluster_state
from pveforensics.outlook.placement.states import add_placements
from pveforensics.stages.collected_states import add_collected_states
from pveforensics.stages.reconstruct import Reconstruction
from pveforensics.timebase import FOREVER_US, find_main_zone

_DATED_OUTPUTS = ("quorum_status", "ha_status", "task_log")


class Observed(Struct, frozen=True):
    """The history with its outages, and the index from which the last known state is built on request."""

    history: History
    view: TimelineIndex

    def cluster_state(self) -> ClusterState:
        """Build the last known state. It is neither masked nor redacted, so it is not part of the case."""
        return build_cluster_state(self.view, self.history)


def observe(reconstruction: Reconstruction, options: Options = Options()) -> Observed:
    """Return the history with the states at the time of collection, and with all outages."""
    history, view, configuration = reconstruction.history, reconstruction.view, reconstruction.configuration
    history = replace(history, tickets=_read_tickets(view, history, options))
    notes = list(history.notes)
    history = attempt(notes, history, add_collected_states, view, configuration, history, notes)
    history = attempt(notes, history, add_silences, view, history, loss="outages of running guests are missing")
    history = attempt(notes, history, add_placements, view, configuration, history)
    history = attempt(notes, history, add_observations, view, history, notes, loss="recoveries are missing")
    history = attempt(notes, history, add_evidence_for_tickets, view, history)
    history = attempt(notes, history, cite_storage_usage, view.timeline.metric_store, history)
    history = _add_node_states(view, history, notes)
    history = attempt(notes, history, add_tracked_outages, history, loss="recoveries are missing")
    return Observed(replace(history, notes=tuple(notes)), view)


def _read_tickets(view: TimelineIndex, history: History, options: Options) -> tuple[Ticket, ...]:
    """Return a ticket for each distinct subject of `--outage`. Raises UsageError for an unknown one or a wrong time."""
    if not options.outages:
        return ()
    timeline = view.timeline
    first = min((span.start for span in timeline.coverage), default=None)
    last = max((span.end for span in timeline.coverage), default=None)
    zone = find_main_zone(clock.timezone for clock in timeline.clocks.values())
    collected = max(filter(None, (dump.at for dump in view.dumps(*_DATED_OUTPUTS))), default=None)
    times = parse_ticket_times(options, last, WallClock(zone or "UTC"), first, collected)
    subjects = map(SubjectCatalog(view, history).find_subject, options.outages)
    return tuple(Ticket(subject, times.start, times.end, day_end=times.day_end) for subject in dict.fromkeys(subjects))


def _add_node_states(view: TimelineIndex, history: History, notes: list[str]) -> History:
    """Return the sorted history with the partitions, each node's view of the cluster, and its state at each time."""
    intervals = tuple(sorted(history.intervals, key=_order))
    parts: tuple[Partition, ...] = attempt(notes, (), partitions.find_partitions, view, intervals)
    disputed: tuple[Interval, ...] = attempt(notes, (), partitions.find_contradictions, view, intervals, parts)
    intervals = tuple(sorted((*intervals, *disputed), key=_order))
    beliefs: tuple[Belief, ...] = attempt(notes, (), partitions.find_beliefs, view, intervals)
    periods = attempt(notes, history.node_periods, record_node_periods, view, intervals, loss="node states are missing")
    return replace(history, intervals=intervals, partitions=parts, beliefs=beliefs, node_periods=periods)


def _order(interval: Interval) -> tuple[str, str, int, int]:
    """Return the sort key of an interval. An unknown start sorts first, and an unknown end sorts last."""
    start = interval.start.us if interval.start is not None else -1
    return (interval.subject, interval.state, start, interval.end.us if interval.end is not None else FOREVER_US)
