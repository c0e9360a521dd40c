"""Plays one episode on one instance, from the reset of the lab to truth.json."""

import time
from contextlib import nullcontext
from pathlib import Path

from msgspec.structs import replace

from . import booting
from .background import background_activity
from .batch import Assignment, BatchEntry
from .chronic import ChronicProblem, missing_symptoms
from .conclusion import conclude
from .course import play_scenario
from .earlier_day import play_earlier_day
from .episode import Episode
from .lab import Lab
from .logbook import log
from .other_outages import OTHER_OUTAGES, QUIET_S
from .plain_collecting import collect_plain
from .probe.readings import CHANGES_FILE, ProbeChange, write_changes
from .probe.requests import REQUESTS_FILE, ClientRequest, write_requests
from .red_herrings import plan_red_herrings
from .routine import do_chores
from .scenarios import SCENARIOS
from .time_lapse import pass_hours, set_clocks_back
from .traffic import add_traffic
from .truth import HEALTHY, write_truth


def play(lab: Lab, assignment: Assignment, folder: Path) -> None:
    """Record an episode into an existing directory, and stop the instance whatever happens."""
    log.info("conditions: %s", ", ".join(assignment.conditions) or "none")
    try:
        lab.reset(assignment.entry.base)
        site, problems = play_earlier_day(lab, assignment, folder) if assignment.has_earlier_day else (lab.site, [])
        if "forgotten" not in assignment.conditions:
            site = replace(site, manual_guests=[])
        episode = Episode(
            lab.with_site(site), assignment.entry.seed, folder, collects_during=assignment.collects_during
        )
        _play_last_day(episode, assignment, problems)
    finally:
        lab.stop()
    truth = conclude(assignment, site, episode.logbook, episode.probe.changes, problems)
    write_truth(add_traffic(truth, site, _requests_on_nodes(episode)), folder)


def _play_last_day(episode: Episode, assignment: Assignment, problems: list[ChronicProblem]) -> None:
    scenario = SCENARIOS[assignment.entry.scenario]
    episode.least_outage_s = assignment.outage_s
    if assignment.is_busy:
        plan_red_herrings(episode, assignment.entry.seed)
    set_clocks_back(episode, assignment.behind_h)
    episode.probe.start()
    try:
        booting.boot(episode)
        if assignment.recorder and not assignment.has_earlier_day:
            booting.enable_recorder(episode)
        booting.start_guests(episode)
        booting.wait_until_up(episode)
        _live_through_history(episode, assignment)
        with background_activity(episode) if assignment.is_busy else nullcontext():
            _lead_up(episode, assignment, problems)
            play_scenario(
                episode,
                scenario,
                assignment.conditions,
                assignment.late_response_s,
                unrepaired=assignment.entry.unrepaired,
            )
            _wind_down(episode, assignment)
        if assignment.recorder:
            booting.require_recorder(episode)
        episode.logbook.require(episode.probe.is_intact(), "the probe failed")
    finally:
        episode.probe.stop()
        write_changes(_changes_on_nodes(episode), episode.folder / CHANGES_FILE)
        write_requests(_requests_on_nodes(episode), episode.folder / REQUESTS_FILE)


def _changes_on_nodes(episode: Episode) -> list[ProbeChange]:
    return [change._replace(at=episode.logbook.clock.on_nodes(change.at)) for change in episode.probe.changes]


def _requests_on_nodes(episode: Episode) -> list[ClientRequest]:
    return [request._replace(at=episode.logbook.clock.on_nodes(request.at)) for request in episode.probe.requests()]


def _live_through_history(episode: Episode, assignment: Assignment) -> None:
    """Age the base until its first outage."""
    entry = assignment.entry
    after_older_h = entry.apart_h if entry.older_kind else 0
    pass_hours(episode, assignment.history_h - after_older_h)
    episode.logbook.ready_at = time.time()


def _lead_up(episode: Episode, assignment: Assignment, problems: list[ChronicProblem]) -> None:
    baseline_ends_at = episode.logbook.ready_at + assignment.baseline_s
    if SCENARIOS[assignment.entry.scenario].kind == HEALTHY:
        # The chores are the events of a healthy night, so they need the traffic before them.
        episode.pause_until(baseline_ends_at)
    episode.pause(25, 40)
    if kind := assignment.entry.older_kind:
        OTHER_OUTAGES[kind].play(episode)
        _keep_apart(episode, assignment.entry)
    do_chores(episode, episode.random.randint(2, 3) if assignment.is_busy else episode.random.randint(0, 1))
    episode.logbook.doubts += missing_symptoms(episode, problems)
    if assignment.entry.firewall:
        booting.require_firewall(episode)
    episode.pause_until(baseline_ends_at)


def _wind_down(episode: Episode, assignment: Assignment) -> None:
    logbook = episode.logbook
    if not assignment.entry.unrepaired:
        episode.wait_until(episode.is_healthy, 300)
    recovered_at = time.time()
    episode.pause(15, 25)
    episode.reach("after")
    _wait_for_collection(episode, assignment.entry)
    do_chores(episode, episode.random.randint(1, 2) if assignment.is_busy else 0)
    episode.pause_until(recovered_at + assignment.aftermath_s)
    logbook.healthy_at_end = episode.wait_until(episode.is_healthy, 30) and not logbook.still_failing()
    if assignment.entry.plain:
        collect_plain(episode, current_boot=assignment.entry.current_boot)
    else:
        episode.collect("cluster")


def _wait_for_collection(episode: Episode, entry: BatchEntry) -> None:
    """Play the newer outage, and let the remaining hours pass with chores in their middle."""
    remaining_h = entry.later_h
    if remaining_h:
        episode.logbook.settled_at = time.time()
    if entry.newer_outage:
        _keep_apart(episode, entry)
        OTHER_OUTAGES[entry.newer_outage].play(episode)
        episode.pause(15, 25)
        remaining_h -= entry.apart_h
    if entry.later_h:
        before_chores_h = remaining_h // 2
        pass_hours(episode, before_chores_h)
        do_chores(episode, episode.random.randint(2, 3))
        pass_hours(episode, remaining_h - before_chores_h)


def _keep_apart(episode: Episode, entry: BatchEntry) -> None:
    """Let the time between two unrelated outages pass."""
    if entry.apart_h:
        episode.pause(15, 25)
        pass_hours(episode, entry.apart_h)
    else:
        episode.pause(QUIET_S)
