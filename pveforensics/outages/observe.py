"""Gathers the observations of all sources, and adds the outages that they show to the history."""

from msgspec.structs import replace

from pveforensics.common.attempts import attempt
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import History
from pveforensics.model.outages import Observation
from pveforensics.outages.fold import fold_outages, fold_with_states
from pveforensics.outages.observers.clients import observe_clients
from pveforensics.outages.observers.containers import observe_containers
from pveforensics.outages.observers.guest_logs import observe_guest_logs
from pveforensics.outages.observers.hung_backups import observe_hung_backups
from pveforensics.outages.observers.jobs import observe_jobs
from pveforensics.outages.observers.logins import observe_logins
from pveforensics.outages.observers.logs import (
    observe_backups,
    observe_ha,
    observe_listed_tasks,
    observe_tasks,
    observe_units,
)
from pveforensics.outages.observers.memory import observe_killed_processes
from pveforensics.outages.observers.output import observe_output
from pveforensics.outages.observers.pauses import observe_pauses
from pveforensics.outages.observers.recorder import observe_recorder
from pveforensics.outages.observers.resumes import observe_resumes
from pveforensics.outages.observers.samples import observe_samples
from pveforensics.outages.observers.shares_in_gaps import observe_shares_in_gaps
from pveforensics.outages.observers.start_page import observe_start_page
from pveforensics.outages.observers.storages import observe_storages, observe_unmounted_shares
from pveforensics.outages.observers.uplinks import observe_uplinks
from pveforensics.outages.observers.writes import observe_writes
from pveforensics.outages.views import close_failed_jobs, states_of_outages

OBSERVERS = (
    observe_tasks,
    observe_listed_tasks,
    observe_ha,
    observe_units,
    observe_backups,
    observe_storages,
    observe_shares_in_gaps,
    observe_unmounted_shares,
    observe_writes,
    observe_killed_processes,
    observe_containers,
    observe_guest_logs,
    observe_hung_backups,
    observe_jobs,
    observe_samples,
    observe_uplinks,
    observe_pauses,
    observe_resumes,
    observe_logins,
    observe_start_page,
    observe_clients,
    observe_recorder,
    observe_output,
)


def add_observations(view: TimelineIndex, history: History, notes: list[str]) -> History:
    """Return the history with the outages that logs and command output show, and with the states that present them."""
    observations: list[Observation] = []
    for observe in OBSERVERS:
        observations += attempt(notes, (), observe, view, history.intervals)
    outages = fold_outages(observations, history.boots)
    intervals = (*close_failed_jobs(history.intervals, outages), *states_of_outages(outages))
    return replace(history, intervals=intervals, outages=outages)


def add_tracked_outages(history: History) -> History:
    """Return the history with the outages of its states. These come last, because those of nodes rest on the output."""
    return replace(history, outages=fold_with_states(history))
