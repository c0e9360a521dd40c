"""The candidates for the second sentence of a headline: the guests, what persists, or what else explains the failure."""

from collections.abc import Iterator, Sequence

from pveforensics.findings.time_order import start_us
from pveforensics.incidents.causes.certainty import doubt_about
from pveforensics.incidents.causes.root_cause import Explanation
from pveforensics.incidents.circumstances.state_lines import select_naming
from pveforensics.incidents.failure_rows import SAME_SPAN_US
from pveforensics.incidents.failures import (
    REQUIREMENT_RULE,
    is_failed_start,
    is_power_off,
    lines_of,
    nodes_of,
    role_of_requirement,
)
from pveforensics.incidents.impact.impact_level import find_threats_to_data
from pveforensics.incidents.incident_view import IncidentView, is_same_failure
from pveforensics.incidents.length_words import describe_length
from pveforensics.incidents.linking.grouping import daemon_family
from pveforensics.incidents.linking.links import HA_CLASSES
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.incidents.seriousness import seriousness_of
from pveforensics.incidents.totals import SubjectTotal, as_estimate, sum_rows
from pveforensics.model import CONFIRMED, Course, Criticality, Evidence, Finding, ImpactRow, join_names
from pveforensics.model.wording import (
    list_guests,
    list_nodes,
    name_guests,
)
from pveforensics.summary.clauses import as_sentence, describe, in_mid_sentence, write_clause
from pveforensics.summary.headline_parts import (
    HeadlineFact,
    HeadlinePart,
    StatedFacts,
    remark,
    remark_on_guests,
    stated_by_failures,
    stated_by_rows,
)
from pveforensics.summary.impact import (
    REASONS_TO_STAY_DOWN,
    are_all_back,
    describe_lost_storage,
    describe_worst_harm,
    group_by_outcome,
    has_old_data,
    is_grave,
    qualify_downtime,
)
from pveforensics.summary.incident_lines import lines_of_guests, lines_of_present
from pveforensics.summary.quotes import quote_log
from pveforensics.summary.total_words import describe_guests
from pveforensics.timebase import MINUTE


def urgent_remarks(logs: LogContext, incident: AssessedIncident) -> list[HeadlinePart]:
    """Return the sentences that are worth more than the reason: guests are still down, or data is lost or in danger."""
    impact = incident.impact
    on_guests = remarks_on_guests(logs, incident) if any(map(is_grave, impact)) else []
    if has_old_data(impact) or not _is_data_at_risk(incident):
        return on_guests
    on_threat = list(_remaining_failure(logs, incident))
    if any(row.ongoing and row.effect == "down" for row in impact):
        return on_guests + on_threat
    # Data that can still be saved matters more than a loss without its extent.
    return on_guests[:1] + on_threat if on_threat else on_guests


def _is_data_at_risk(incident: AssessedIncident) -> bool:
    return not incident.has_only_precaution and bool(find_threats_to_data(incident.ongoing))


def _has_more_urgent_harm(incident: AssessedIncident, failures: Sequence[Finding]) -> bool:
    """Return whether guests are down that these failures do not explain, or data is at risk while they are over."""
    still_down = {row.guest for row in incident.impact if row.ongoing and row.effect == "down"}
    if not still_down:
        return failures[0] not in incident.ongoing and _is_data_at_risk(incident)
    not_recovered = {guest for failure in failures for guest in failure.guests if failure.class_ in HA_CLASSES}
    return still_down.isdisjoint(not_recovered)


def remark_on_graver_effect(logs: LogContext, incident: AssessedIncident) -> HeadlinePart | None:
    """Return what does more harm than the main failure, with its reason, unless another harm is more urgent."""
    failures = incident.graver_effects
    if not failures or doubt_about(failures[0]) or doubt_about(incident.view.head):
        return None
    if _has_more_urgent_harm(incident, failures):
        return None
    worst = failures[0]
    reason = f" because {worst.headline.because}" if worst.headline.because else ""
    is_state = worst.course is not Course.EVENT and worst in incident.ongoing
    sentence = as_sentence(describe(failures, logs, is_state=is_state) + reason)
    return remark(sentence, stated_by_failures(failures if is_state else ())).shown_by(lines_of(failures))


def remarks_on_guests(logs: LogContext, incident: AssessedIncident) -> list[HeadlinePart]:
    """Return the forms of the sentence on the affected guests. Those that say why guests stay down come first."""
    rows = _rows_that_add_news(incident)
    worst = next(iter(group_by_outcome(rows)), ())
    stated = stated_by_rows(worst)
    is_in_table = all((row.end or row.ongoing) and not row.restart for row in rows if row.has_known_effect)
    write = remark_on_guests if is_in_table else remark
    forms = _forms_of_downtime(incident) if are_all_back(rows, incident.totals.guests) else describe_worst_harm(rows)
    lines = _lines_of_harm(incident, worst)
    on_harm = [write(sentence, stated).shown_by(lines) for sentence in (*forms, *describe_lost_storage(rows))]
    if any(row.effect == "data_lost" for row in worst):
        on_harm = [part.as_abridgment() for part in on_harm]
    return [*_blocked_guests(logs, incident), *_kept_down(incident), *on_harm]


def _lines_of_harm(incident: AssessedIncident, rows: Sequence[ImpactRow]) -> list[Evidence]:
    """Return what shows the effect on these guests. Lost data has no row among the outages."""
    of_losses = (line for row in rows if row.effect == "data_lost" for line in select_naming(row.guest, row.evidence))
    return [*of_losses, *lines_of_guests(incident, {row.guest for row in rows})]


def estimate_downtimes(incident: AssessedIncident) -> Sequence[SubjectTotal]:
    """Return the downtime of each guest as the table of the story has it."""
    return sum_rows(list(map(as_estimate, incident.rows))).guests


def describe_downtime(incident: AssessedIncident, guests: Sequence[SubjectTotal], most_names: int = 3) -> str:
    """Return the clause on who was out and for how long."""
    qualifier = qualify_downtime(incident.impact, guests, reboot=_name_reboot(incident))
    is_count = len(guests) > most_names
    is_lower_bound = is_count and guests[0].last.ongoing and any(row.undecided for row in incident.impact)
    return f"{'At least ' if is_lower_bound else ''}{describe_guests(guests, most_names)}{qualifier}"


def _forms_of_downtime(incident: AssessedIncident) -> Iterator[str]:
    """Yield the sentence of the story on a finished downtime, and then shorter forms of it."""
    guests = estimate_downtimes(incident)
    yield f"{describe_downtime(incident, guests)}."
    yield f"{describe_downtime(incident, guests, most_names=1)}."
    if not incident.has_only_rebooted_guests:
        # The exact rows may give no duration, which leaves more room for the failure.
        yield f"{describe_guests(guests if describe_length(incident.totals.guests) else incident.totals.guests, 1)}."


def _name_reboot(incident: AssessedIncident) -> str:
    """Return the words for the reboot that alone took the guests of an incident down, or an empty string."""
    if not incident.has_only_rebooted_guests:
        return ""
    if any(map(is_power_off, incident.view.shutdowns_during_repair)):
        return "a node shutdown"
    return "the second of two node reboots" if incident.is_second_reboot_a_repair else "a node reboot"


def remarks_on_present(logs: LogContext, incident: AssessedIncident) -> list[HeadlinePart]:
    """Return the sentences on what is still wrong, other than guests."""
    return [*_absent_nodes(incident), *_remaining_failure(logs, incident)]


def further_remarks(logs: LogContext, incident: AssessedIncident, spare: int) -> Iterator[HeadlinePart]:
    """Yield the other candidates, the best first. `spare` is the number of words that the first sentence leaves."""
    view = incident.view
    yield from _next_obstacle(view)
    yield from _failed_start(logs, view)
    yield from _ha_failure(logs, incident)
    yield from _sibling_daemons(view)
    yield from _sibling_jobs(view)
    yield from downtime_in_brief(incident)
    yield from _explanations(view, incident.cause.reason, spare)
    yield from _others_without_quorum(incident)
    consequence = view.head.headline.consequence
    # A consequence that names one node would be read as that of the whole group.
    if consequence and all(other.headline.consequence == consequence for other in view.group):
        part = remark(as_sentence(consequence), strong=False).saying(HeadlineFact.CONSEQUENCE)
        is_hint_too = view.head.rule == "guest-deleted-and-restored"
        yield part.as_abridgment() if is_hint_too else part
    yield from _failed_operation(logs, incident)


def downtime_in_brief(incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the number of guests that were down, if all are back with their data and the failure has not named them."""
    rows = incident.impact
    count = len(incident.totals.guests)
    if (
        is_failed_start(incident.view.head)
        or len(incident.guests_of_main_rows) == count
        or incident.has_only_rebooted_guests
    ):
        return
    if count > 1 and all(row.effect == "down" and row.end and not row.data_age_s for row in rows):
        lines = lines_of_guests(incident, {row.guest for row in rows})
        yield remark_on_guests(f"{count:,} guests were down.").shown_by(lines)


def _others_without_quorum(incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the nodes that lost quorum together with those of the headline. One whose corosync is stopped logs no loss."""
    if incident.view.head.class_ != "quorum_loss":
        return
    losses = (row for row in incident.rows if row.kind == "quorum" and not row.planned)
    together = (loss for loss in losses if abs(loss.start_us - incident.main.first.start_us) <= SAME_SPAN_US)
    by_node = {loss.subject.removeprefix("quorum:"): loss for loss in together}
    if others := sorted(by_node.keys() - nodes_of(incident.view.group)):
        yield remark(f"{list_nodes(others)} also lost quorum.").shown_by(by_node[others[0]].proof)


def _blocked_guests(logs: LogContext, incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the repaired fault because of which a node did not start its guests at boot."""
    later = incident.later_fault
    down = [row for row in incident.impact if row.ongoing]
    if later is None or later.id in logs.ongoing or {row.stays_down for row in down} != {"start_at_boot_failed"}:
        return
    subject = f"{list_guests(row.guest for row in down)} {'is' if len(down) == 1 else 'are'}"
    fault = in_mid_sentence(describe([later], logs), logs.nodes)
    yield remark(f"{subject} still down because {fault}.", stated_by_rows(down)).shown_by(lines_of([later]))


def _kept_down(incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the guests that are still down after the loss of a node, with the reason or with the lost writes."""
    down = {row.guest for row in incident.impact if row.ongoing and row.effect == "down" and not row.presumed}
    if not down or not incident.view.head.is_node_end:
        return
    # A second instance, and data that is old or can still be saved, matter more than a guest that needs a start.
    has_run_twice = any(row.restart == "doubled" for row in incident.impact)
    if not (has_run_twice or has_old_data(incident.impact) or _is_data_at_risk(incident)):
        yield from _remarks_on_guests_down(incident, down)


def _remarks_on_guests_down(incident: AssessedIncident, down: set[str]) -> Iterator[HeadlinePart]:
    stated = stated_by_rows(incident.impact)
    lines = list(lines_of_guests(incident, down))
    subject = f"{list_guests(down, 1)} {'is' if len(down) == 1 else 'are'}"
    undecided = sum(row.undecided for row in incident.impact)
    if undecided and len(down) > 1:
        subject = f"At least {subject}"
        yield remark(f"{subject} still down, and {undecided:,} more may be.", stated).shown_by(lines)
    if rolled_back := {row.guest for row in incident.impact if row.data_age_s}:
        others = list_guests(rolled_back) if len(rolled_back) == 1 else f"{len(rolled_back):,}"
        for ending in (f", and {others} lost recent writes", f", and {others} lost writes", ""):
            yield remark(f"{subject} still down{ending}.", stated).shown_by(lines)
        return
    yield from _with_reasons_to_stay_down(incident, down, subject)


def _with_reasons_to_stay_down(incident: AssessedIncident, down: set[str], subject: str) -> Iterator[HeadlinePart]:
    stated = stated_by_rows(incident.impact)
    if all(row.stays_down == "no_onboot" for row in incident.impact if row.guest in down):
        singular, plural = REASONS_TO_STAY_DOWN["no_onboot"]
        sentence = f"{subject} still down because {singular if len(down) == 1 else plural}."
        yield remark(sentence, stated).shown_by(lines_of_guests(incident, down))
    findings = (*incident.obstacles, *incident.view.findings)
    for obstacle in (finding for finding in findings if down.issubset(finding.guests)):
        if role_of_requirement(obstacle) == "cause" and not doubt_about(obstacle):
            part = remark(f"{subject} still down because {obstacle.headline.reason}.", stated)
            yield part.telling(obstacle).shown_by(lines_of([obstacle]))
        elif obstacle.class_ == "stuck_lock" and obstacle in incident.ongoing:
            yield remark(f"{subject} still down and locked.", stated).shown_by(lines_of([obstacle]))


def _rows_that_add_news(incident: AssessedIncident) -> Sequence[ImpactRow]:
    """Return the impact rows that the second sentence of the headline can mention without repeating the first.

    A guest that the first sentence already names is left out, unless its row adds a downtime that has ended.
    """
    view, rows = incident.view, incident.impact
    about = view.head.headline.about
    named = {guest for finding in view.group for guest in finding.guests}
    # A sentence about nodes, a disk, or a thing that several guests share is taken to name no guest.
    is_shared_thing = about == "thing" and len(named) > 1
    if about == "nodes" or is_shared_thing or view.head.is_about("disk"):
        return rows
    if view.head.impact.effect == "data_lost":  # The first sentence has the age of the data.
        return [row for row in rows if row.guest not in named or not row.data_age_s]
    dated = incident.guests_of_main_rows
    return [row for row in rows if row.guest not in named or _adds_to_name(row, is_dated=row.guest in dated)]


def _adds_to_name(row: ImpactRow, *, is_dated: bool) -> bool:
    """Return whether a row has lost data, a disk that was lost with a storage, or a downtime that is not yet dated."""
    if row.disk_access or row.effect == "data_lost":
        return True
    has_length = row.effect == "down" or (row.effect in ("hung", "unreachable") and row.end_bound == "exact")
    return row.end is not None and (bool(row.data_age_s) or (has_length and not is_dated))


def _absent_nodes(incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the sentence on the nodes that went down and have not returned."""
    head = incident.view.head
    if incident.absent_nodes and head.is_node_end and head.course is Course.EVENT:
        verb = "has" if len(incident.absent_nodes) == 1 else "have"
        absent = StatedFacts(nodes=frozenset(incident.absent_nodes))
        subjects = {f"node:{node}" for node in incident.absent_nodes}
        lines = (line for row in incident.rows if row.ongoing and row.subject in subjects for line in row.proof)
        yield remark(f"{list_nodes(incident.absent_nodes)} {verb} not rejoined the cluster.", absent).shown_by(lines)


def _sibling_daemons(view: IncidentView) -> Iterator[HeadlinePart]:
    """Yield the other daemons to which the first sentence applies."""
    if by_name := _name_other_instances(view) or _name_daemons_stopped_with(view):
        yield remark(f"The same happened to {join_names(list(by_name), 3)}.").shown_by(lines_of(by_name.values()))


def _name_other_instances(view: IncidentView) -> dict[str, Finding]:
    """Return the other OSDs, or instances of a unit, that failed like the main one."""
    head = view.head
    family = daemon_family(head)
    if not family or head.headline.about != "thing":
        return {}
    named = {finding.subject for finding in view.group}
    others = (finding for finding in view.problems if finding.rule == head.rule and finding.subject not in named)
    return {other.headline.subject: other for other in others if daemon_family(other) == family}


def _name_daemons_stopped_with(view: IncidentView) -> dict[str, Finding]:
    """Return the other daemons of the same nodes that were stopped with the main one, and are back only if it is."""
    head = view.head
    if head.rule != "inactive-daemon":
        return {}

    def course_of(stop: Finding) -> tuple[object, ...]:
        return stop.nodes, stop.facts[0].first.fields["how"], stop.end is None

    alike = (other for other in view.problems if other.rule == head.rule and course_of(other) == course_of(head))
    units = {other.subject_name: other for other in alike if abs(start_us(other) - start_us(head)) <= MINUTE}
    return {unit: units[unit] for unit in sorted(units.keys() - {head.subject_name})}


def _sibling_jobs(view: IncidentView) -> Iterator[HeadlinePart]:
    """Yield the other replication jobs that failed, if the first sentence is about one."""
    head = view.head
    if head.class_ != "replication_failure" or not head.jobs:
        return
    named = {job for failure in view.group for job in failure.jobs}
    by_job = {job: failure for failure in view.problems if failure.rule == head.rule for job in failure.jobs}
    if others := sorted(by_job.keys() - named):
        sentence = f"{'Job' if len(others) == 1 else 'Jobs'} {join_names(others, 3)} failed too."
        yield remark(sentence).shown_by(lines_of(by_job[job] for job in others))


def _next_obstacle(view: IncidentView) -> Iterator[HeadlinePart]:
    """Yield what else would stop a start once the stated cause is corrected."""
    for obstacle in view.findings:
        if role_of_requirement(obstacle) == "next" and obstacle is not view.head:
            yield remark(f"Also, {obstacle.headline.reason}.", strong=False).shown_by(lines_of([obstacle]))


def _failed_start(logs: LogContext, view: IncidentView) -> Iterator[HeadlinePart]:
    """Yield the guests that could not start during a storage failure, where the logs do not show their downtime."""
    starts = [task for task in view.problems if task.class_ == "task_failure" and is_failed_start(task)]
    if starts and view.head.class_ == "storage_failure":
        group = [task for task in starts if task.nodes == starts[0].nodes]
        yield remark(as_sentence(describe(group, logs))).shown_by(logs.lines_of_failures(group))


def _worst_ha_failures(view: IncidentView) -> list[Finding]:
    effects = {link.effect for link in view.incident.links}
    followed = (finding for finding in view.problems if finding.id in effects and finding not in view.group)
    serious = (finding for finding in followed if finding.criticality.rank >= Criticality.HIGH.rank)
    failures = (finding for finding in serious if finding.class_ == "ha_failure" and not _restates(finding, view.head))
    worst = max(failures, key=seriousness_of, default=None)
    return [finding for finding in view.problems if is_same_failure(worst, finding)] if worst else []


def _restates(effect: Finding, head: Finding) -> bool:
    """Return whether an effect only repeats that the guests of an explained main failure are down."""
    is_same_outcome = effect.impact.effect == head.impact.effect == "down"
    is_same_guests = head.headline.about == "guests" and set(effect.guests) <= set(head.guests)
    return is_same_outcome and is_same_guests and bool(head.headline.because)


def _remaining_group(incident: AssessedIncident) -> list[Finding]:
    if incident.has_only_precaution:
        return []
    reason = incident.cause.reason
    stated = (reason.finding if reason else None, incident.later_fault if incident.is_led_by_later_fault else None)
    others = [failure for failure in incident.aftermath if failure not in stated]
    worst = max(others, key=seriousness_of, default=None)
    if worst is None or worst.criticality.rank < Criticality.MEDIUM.rank:
        return []
    return [failure for failure in others if is_same_failure(worst, failure)]


def _failed_operation(logs: LogContext, incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the incident's only failed task, such as a backup, unless the first sentence has a task or a reason."""
    tasks = [problem for problem in incident.view.problems if problem.class_ == "task_failure"]
    is_explained = incident.view.head.class_ == "task_failure" or incident.cause.reason is not None
    if len(tasks) == 1 and not is_explained and tasks[0].confidence >= CONFIRMED:
        yield remark(as_sentence(describe(tasks, logs)), strong=False).shown_by(lines_of(tasks))


def _why_service_failed(explanation: Explanation, spare: int) -> Iterator[HeadlinePart]:
    """Yield the reason that a service stated for its failure, where the first sentence names only that failure."""
    cause = explanation.finding
    if cause is None or cause.class_ != "service_failure":
        return
    if cause.headline.because and explanation.clause.startswith(cause.headline.because):
        return
    if cause.headline.because:
        part = remark(f"The service failed because {name_guests(cause.headline.because)}.", strong=False)
        yield part.telling(cause).shown_by(sorted(cause.proof, key=lambda line: " systemd[1]: " in line.text))
    elif cause.headline.detail and (quote := quote_log(cause.headline.detail, spare)):
        yield remark(quote, strong=False).shown_by(_lines_of_quote(cause))


def _lines_of_quote(finding: Finding) -> list[Evidence]:
    """Return the lines of a finding, beginning with those from which its headline quotes."""
    return sorted(lines_of([finding]), key=lambda line: finding.headline.detail not in line.text)


def _ha_failure(logs: LogContext, incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the worst serious thing that HA did, or failed to do, after the main failure."""
    group = _worst_ha_failures(incident.view)
    if not group:
        return
    persists = all(finding in incident.ongoing for finding in group)
    is_state = persists and bool(write_clause(group, "present", logs))
    sentence = as_sentence(describe(group, logs, is_state=persists))
    yield remark(sentence, stated_by_failures(group if is_state else ())).shown_by(lines_of(group))


def _remaining_failure(logs: LogContext, incident: AssessedIncident) -> Iterator[HeadlinePart]:
    """Yield the worst failure that persists, where the first sentence is about one that does not."""
    group = _remaining_group(incident)
    if group and (clause := write_clause(group, "present", logs)):
        yield remark(as_sentence(clause), stated_by_failures(group)).shown_by(lines_of_present(group))


def _explanations(view: IncidentView, explanation: Explanation | None, spare: int) -> Iterator[HeadlinePart]:
    """Yield a known bug, a quote from the log, and the reason that a service gave for its failure."""
    headline = view.head.headline
    cause = explanation.finding if explanation else None
    if known := headline.known or (cause.headline.known if cause else ""):
        yield remark(as_sentence(known), strong=False)
    is_named = cause is not None and cause.rule == REQUIREMENT_RULE
    may_quote = bool(headline.detail) and len(view.group) == 1 and not is_named
    if may_quote and (quote := quote_log(headline.detail, spare, has_reason=bool(headline.because))):
        yield remark(quote, strong=False).saying(HeadlineFact.QUOTE).shown_by(_lines_of_quote(view.head))
    if explanation is not None and not headline.detail:
        yield from _why_service_failed(explanation, spare)
