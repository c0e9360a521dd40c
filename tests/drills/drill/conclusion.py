"""Draws the truth of an episode from its logbook and from what the probe saw."""

import math
from collections.abc import Iterator, Sequence
from datetime import datetime
from zoneinfo import ZoneInfo

from msgspec.structs import replace

from .batch import Assignment
from .chronic import ChronicProblem
from .episode import FAULT_MARGIN_S
from .help_desk import noticed_period, report_period, ticket_subject
from .logbook import Interlude, Logbook
from .probe.folding import fold
from .probe.readings import OK, ProbeChange
from .scenarios import SCENARIOS
from .site import Site, SiteGuest
from .truth import EFFECTS, OtherIncident, TrueAction, TrueOutage, TruePeriod, Truth, with_times

_SHORTEST_STUCK_LOCK_S = 30
_TICKET_ROUNDING_S = 300


def conclude(
    assignment: Assignment,
    site: Site,
    logbook: Logbook,
    changes: Sequence[ProbeChange],
    problems: Sequence[ChronicProblem] = (),
) -> Truth:
    """Return the truth. It is invalid if an expected effect is missing, or if something failed without the fault."""
    measured = fold(changes)
    recent = [*_episode_outages(measured, logbook), *logbook.inferred]
    others = [_other_incident(interlude, recent) for interlude in logbook.interludes]
    own = [outage for outage in recent if not any(outage in other.outages for other in others)]
    unplanned = [outage for outage in own if not outage.planned]
    after_at = logbook.collected_at["cluster"]
    broken = {outage.subject: outage.effect for outage in own if outage.start <= after_at and outage.end is None}
    doubts = [*logbook.doubts, *_find_doubts(unplanned, logbook)]
    doubts += [f"the other outage {other.id} had no effect" for other in others if not other.outages]
    doubts += [f"{subject} did not stay broken" for subject in sorted(logbook.left_broken - broken.keys())]
    if logbook.fault is None:
        doubts += [f"{outage.subject} was {outage.effect} on an earlier day" for outage in site.past_failures]
    chronic = [*site.chronic, *(subject for problem in problems for subject in problem.subjects)]
    label = logbook.label
    complaint, period = _complaint(unplanned, logbook, site)
    on_nodes = logbook.clock.on_nodes
    ticket_time = _ticket_time(on_nodes(period.start if period else logbook.ready_at), site)
    reported = None
    if complaint and period:
        noticed = TruePeriod(on_nodes(period.start), None if period.end is None else on_nodes(period.end))
        reported = report_period(complaint, noticed, on_nodes(after_at), site.timezone, assignment.entry.seed)
    in_real_time = Truth(
        id=assignment.name,
        group=assignment.entry.group,
        kind=SCENARIOS[assignment.entry.scenario].kind,
        sentence=" ".join([label.sentence, *logbook.sequels]),
        ticket=label.ticket.replace("TIME", f"{ticket_time:%H:%M}"),
        ticket_subject=complaint,
        ticket_time=ticket_time.isoformat() if complaint else None,
        reported=reported,
        client_fault=period if logbook.mistaken_ticket else None,
        timezone=site.timezone,
        fault=logbook.fault,
        cause_words=list(label.cause_words),
        outages=sorted([*_past_outages(site, measured), *own], key=lambda outage: outage.start),
        actions=list(_labeled_actions(site, logbook, own)),
        during_at=logbook.collected_at.get("during"),
        after_at=after_at,
        healthy_at_end=logbook.healthy_at_end and not broken,
        broken_at_end=broken,
        other_incidents=others,
        data_lost=_guests_with_lost_data(site, logbook, changes),
        load=max(logbook.loads, default=None),
        timeouts=logbook.timeouts,
        base=assignment.entry.base,
        seed=assignment.entry.seed,
        expected=list(label.expected),
        chronic=chronic,
        chronic_problems=[problem.text for problem in problems],
        traits=["chronic", *logbook.traits] if chronic else logbook.traits,
        firewall=assignment.entry.firewall,
        qdevice=site.qdevice,
        recorder=assignment.recorder,
        plain=assignment.entry.plain,
        current_boot=assignment.entry.current_boot,
        requested=label.requested,
        valid=not doubts,
        doubts=doubts,
    )
    return with_times(in_real_time, on_nodes)


def add_to_history(site: Site, logbook: Logbook, changes: Sequence[ProbeChange], behind_s: float) -> Site:
    """Return the base with the actions and outages of a run in which its clocks were behind."""

    def backdate(outage: TrueOutage) -> TrueOutage:
        return replace(outage, start=outage.start - behind_s, end=None if outage.end is None else outage.end - behind_s)

    measured = fold(changes)
    older = _past_outages(site, list(map(backdate, measured)))
    newer = map(backdate, _episode_outages(measured, logbook))
    actions = [action.backdated(behind_s) for action in logbook.actions]
    return replace(site, past_actions=[*site.past_actions, *actions], past_outages=[*older, *newer])


def _past_outages(site: Site, measured: list[TrueOutage]) -> Iterator[TrueOutage]:
    """Yield the outages of the base. Those without an end last until the boot of the episode."""
    for past in site.past_outages:
        first = next((outage for outage in measured if outage.subject == past.subject), None)
        yield replace(past, end=first.end) if past.end is None and first else past


def _episode_outages(measured: list[TrueOutage], logbook: Logbook) -> Iterator[TrueOutage]:
    for outage in measured:
        is_part_of_boot = outage.end_or_never <= logbook.ready_at
        if is_part_of_boot or logbook.clock.is_in_lapse(outage.start) or _is_lock_at_work(outage, logbook):
            continue
        judged = replace(outage, planned=any(plan.covers(outage) for plan in logbook.plans))
        yield judged
        if outage.effect == "unreachable":
            followers = logbook.cut_off_with.get(outage.subject, ())
            yield from (replace(judged, subject=subject, source="driver") for subject in followers)


def _is_lock_at_work(outage: TrueOutage, logbook: Logbook) -> bool:
    if outage.kind != "lock" or outage.end is None:
        return False
    return outage.subject not in logbook.label.expected or outage.duration_s < _SHORTEST_STUCK_LOCK_S


def _other_incident(interlude: Interlude, outages: list[TrueOutage]) -> OtherIncident:
    sentence = f"In an unrelated outage that was soon repaired, {interlude.fault.text}."
    return OtherIncident(interlude.name, sentence, interlude.fault, list(filter(interlude.period.covers, outages)))


def _labeled_actions(site: Site, logbook: Logbook, outages: list[TrueOutage]) -> Iterator[TrueAction]:
    for action in site.past_actions:
        yield replace(action, effect=action.effect or EFFECTS[action.role], belongs_to=action.belongs_to or "setup")
    fault_at = logbook.fault.at if logbook.fault else math.inf
    for action in logbook.actions:
        ends = (outage.end_or_never for outage in outages if outage.subject == action.subject)
        may_have_met_fault = action.role == "routine" and any(fault_at <= action.at <= end for end in ends)
        yield action if action.effect or may_have_met_fault else replace(action, effect=EFFECTS[action.role])


def _find_doubts(unplanned: list[TrueOutage], logbook: Logbook) -> Iterator[str]:
    affected = {outage.subject for outage in unplanned}
    yield from (f"{subject} was not affected" for subject in logbook.label.expected if subject not in affected)
    fault_at = logbook.fault.at - FAULT_MARGIN_S if logbook.fault else math.inf
    for outage in unplanned:
        # A task takes its lock before the fault kills it.
        is_stuck_lock = logbook.fault is not None and outage.kind == "lock"
        if outage.start < fault_at and not is_stuck_lock:
            yield f"{outage.subject} was {outage.effect} without the fault"
        if outage.start > logbook.settled_at:
            yield f"{outage.subject} was {outage.effect} long after the repair"


def _complaint(unplanned: list[TrueOutage], logbook: Logbook, site: Site) -> tuple[str | None, TruePeriod | None]:
    """Return what the users missed, and when."""
    if logbook.fault is None:
        return logbook.mistaken_ticket or (None, None)
    since_fault = [outage for outage in unplanned if outage.end_or_never > logbook.fault.at]
    subject = ticket_subject(logbook.label, site, {outage.subject for outage in since_fault})
    return subject, noticed_period(subject, since_fault)


def _ticket_time(start: float, site: Site) -> datetime:
    rounded = round(start / _TICKET_ROUNDING_S) * _TICKET_ROUNDING_S
    return datetime.fromtimestamp(rounded, ZoneInfo(site.timezone))


def _guests_with_lost_data(site: Site, logbook: Logbook, changes: Sequence[ProbeChange]) -> list[str]:
    """Return the guests that went on from their replica without a migration. Each guest writes all the time."""
    return [guest.subject for guest in site.guests if guest.replica and _ran_from_replica(guest, logbook, changes)]


def _ran_from_replica(guest: SiteGuest, logbook: Logbook, changes: Sequence[ProbeChange]) -> bool:
    runs = (change for change in changes if change.subject == guest.subject and change.state == OK)
    arrived_at = min((run.at for run in runs if run.node == guest.replica), default=math.inf)
    own_actions = (action for action in logbook.actions if action.subject == guest.subject and action.ok)
    migrated_at = min((action.at for action in own_actions if "migrate" in action.text), default=math.inf)
    return arrived_at < migrated_at
