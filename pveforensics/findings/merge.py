"""Turns drafts into findings by merging those that belong together and writing their sentences."""

from collections.abc import Iterable, Iterator, Mapping
from itertools import pairwise
from typing import Any

from msgspec import Struct
from msgspec.structs import asdict, replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.apply_rule import FindingDraft
from pveforensics.findings.counting import kind_of_rule
from pveforensics.findings.course import PROOF_LINES
from pveforensics.findings.failed_capabilities import has_logged_recovery, join_recoveries
from pveforensics.findings.index import FactIndex, FactMatch
from pveforensics.findings.known_faults import tell_known_fault
from pveforensics.findings.losses import end_of_losses_us, is_series_of_outages, losses_around
from pveforensics.findings.manual import manual_section
from pveforensics.findings.older_rules import derive_missing_keys
from pveforensics.findings.sentences import OPTIONAL, SEVERAL_GUESTS, UNKNOWN_NODE, SentenceWords, call_nodes
from pveforensics.findings.stated_errors import StatedError, find_stated_error, tell_stated_error, write_steps
from pveforensics.findings.subjects import exclusive_thing, subject_of_group, subjects_of_members
from pveforensics.findings.time_order import time_order
from pveforensics.model import Course, Criticality, Ending, Finding, join_names
from pveforensics.model.basics import content_id
from pveforensics.model.outages import RELAPSE_US, Outages
from pveforensics.model.wording import list_guests, sort_names
from pveforensics.outages.fold import RELAPSE_WINDOW_US
from pveforensics.rulepack.clauses import AnyClause, MergeRule, Rule, StateClause
from pveforensics.timebase import FOREVER_US, LONGEST_DAILY_PAUSE, SECOND, Instant, Meaning

EVIDENCE_LINES = 40  # A finding cites at most this many lines.
GUESTS_TOLD = 7  # A sentence names at most this many guests. The finding itself lists all of them.
_MOST_SUMMARIES = 2  # A merged finding gives the times of at most this many groups of nodes.
_AT_ONCE_S = 5  # Guests that failed within this many seconds are reported with one time.
_SAME_HA_ACTION_S = 120  # HA moves on to the next guest of one recovery within this time.
_GUEST = LazyPattern(r"(?P<kind>vm|ct):(?P<vmid>\d+)")

# A draft is compared with this many of the latest groups, which can be open on different nodes at once.
_GROUPS_OPEN = 8


def write_findings(
    rule: Rule, drafts: Iterable[FindingDraft], most: int, *, index: FactIndex
) -> tuple[list[Finding], int]:
    """Return at most `most` findings of one rule in order of time, and the number that there would be without it.

    The newest and the most severe are kept. Each has a unique id.
    """
    first_step = rule.find[0].name
    ordered = sorted(drafts, key=lambda draft: (time_order(draft.finding)[:2], draft.bound[first_step].node))
    by_id: dict[str, FindingDraft] = {}
    merged = _merge_drafts(ordered, rule, index.outages)
    if rule.merge is not None and rule.error is not None and rule.error.during == "backup":
        merged = [_join_runs(runs, first_step) for runs in group_failing_runs(merged, first_step, index)]
    for draft in merged:
        distinct = _with_own_id(draft, by_id.get(draft.finding.id))
        by_id.setdefault(distinct.finding.id, _led_by_worst(rule, distinct))
    chosen = _newest_and_worst(list(by_id.values()), most)
    findings = [_write_finding(rule, draft, index) for draft in chosen]
    if len(chosen) < len(by_id):
        findings = _with_omitted(findings, chosen, list(by_id.values()))
    return list(_share_equal_parts(findings)), len(by_id)


def _with_omitted(findings: list[Finding], chosen: list[FindingDraft], drafts: list[FindingDraft]) -> list[Finding]:
    """Return the findings of the `chosen` drafts with the times of the others, so that a series keeps its count."""
    chosen_ids = {draft.finding.id for draft in chosen}
    series: dict[tuple[object, ...], list[tuple[Instant, Instant | None]]] = {}
    periods = {}
    for finding in (draft.finding for draft in drafts):
        if finding.start is None:
            continue
        key = finding.nodes, finding.subject, finding.guests
        earlier = series.pop(key, [])
        if earlier and finding.start.us - earlier[-1][0].us > RELAPSE_WINDOW_US:
            earlier = []
        if finding.id in chosen_ids:
            periods[finding.id] = tuple(earlier)
        else:
            earlier.append((finding.start, finding.end))
            series[key] = earlier
    return [
        replace(finding, omitted_periods=periods.get(draft.finding.id, ()))
        for finding, draft in zip(findings, chosen, strict=True)
    ]


def _join_runs(runs: list[FindingDraft], first_step: str) -> FindingDraft:
    """Return one draft for consecutive runs of a job, each of which may already be merged from several guests."""
    if len(runs) == 1:
        return runs[0]
    members = [member for run in runs for member in run.members or (run,)]
    return _join_drafts(members, runs[-1].finding.end, first_step)


def _with_own_id(draft: FindingDraft, namesake: FindingDraft | None) -> FindingDraft:
    """Return a draft with a new id if another thing failed at the same time, and its finding has the same id."""
    thing = exclusive_thing(draft.finding)
    if namesake is None or thing in ("", exclusive_thing(namesake.finding)):
        return draft
    return replace(draft, finding=replace(draft.finding, devices=(*draft.finding.devices, thing)))


def _share_equal_parts(findings: Iterable[Finding]) -> Iterator[Finding]:
    """Yield the findings with one object for all equal texts and remedies. This only saves memory."""
    copies: dict[Any, Any] = {}

    def shared(part: Any) -> Any:
        return copies.setdefault(part, part)

    for finding in findings:
        parts = {name: shared(getattr(finding, name)) for name in ("title", "why", "docs", "headline", "impact")}
        yield replace(finding, remedies=tuple(map(shared, finding.remedies)), **parts)


def _newest_and_worst(drafts: list[FindingDraft], most: int) -> list[FindingDraft]:
    """Limit the drafts, which are in order of time, to `most`, and keep their order.

    A tenth of the slots goes to the most severe drafts (the longest in a tie), so that an old but serious failure is
    not lost. The newest drafts fill the rest.
    """
    if len(drafts) <= most:
        return drafts
    newest_first = range(len(drafts) - 1, -1, -1)
    worst_first = sorted(newest_first, key=lambda index: _severity_and_duration(drafts[index].finding), reverse=True)
    worst = worst_first[: most // 10]
    chosen = list(dict.fromkeys((*worst, *newest_first)))[:most]
    return [drafts[index] for index in sorted(chosen)]


def _severity_and_duration(finding: Finding) -> tuple[int, int]:
    """Return the sort key for how bad a finding is: its severity, and then its duration (0 if unknown)."""
    duration_us = finding.end.us - finding.start.us if finding.start and finding.end else 0
    return finding.criticality.rank, duration_us


class _FindingGroup(Struct):
    """Drafts that form one finding, and their latest end. `end` is None if one of them has no known end."""

    end: Instant | None
    thing: str = ""
    """The unit, OSD, NIC or other exclusive thing that the members name, if any of them does."""
    drafts: list[FindingDraft] = []
    guest_lists: set[tuple[str, ...]] = set()
    interrupted_at: dict[tuple[str, ...], Instant] = {}
    """By jobs, the earliest end of a failure after which they succeeded or moved, and then failed again."""

    def add(self, draft: FindingDraft) -> None:
        """Make a draft the last member."""
        finding = draft.finding
        self.drafts.append(draft)
        self.thing = self.thing or exclusive_thing(finding)
        self.end = max(self.end, finding.end) if self.end and finding.end else None
        self.guest_lists.add(finding.guests)
        ends = [match.end for match in draft.bound.values() if match.end and "failed_again" in match.fields]
        if finding.jobs and ends:
            self.interrupted_at[finding.jobs] = min(self.interrupted_at.get(finding.jobs, ends[0]), *ends)


class _OpenGroups(Struct):
    """The groups that a later draft can join, in order of time, and the latest group about each thing."""

    groups: list[_FindingGroup] = []
    by_thing: dict[str, _FindingGroup] = {}

    def candidates(self, thing: str) -> Iterator[_FindingGroup]:
        """Yield the groups that are not about another thing. A line that names none can belong to any of them."""
        if thing and thing in self.by_thing:
            yield self.by_thing[thing]
        for group in reversed(self.groups[-_GROUPS_OPEN:]):
            if not thing or group.thing in ("", thing):
                yield group


def _merge_drafts(drafts: list[FindingDraft], rule: Rule, outages: Outages) -> list[FindingDraft]:
    """Merge the drafts that the rule's `merge` key declares to be one finding, unless a recovery parts them."""
    merge = rule.merge
    first = rule.find[0].name
    if merge is None:
        return drafts
    groups: list[_FindingGroup] = []
    newest: dict[tuple[object, ...], _OpenGroups] = {}
    for draft in drafts:
        # What happened to two storages, disks, file systems, devices or HA rules is never one finding.
        own_values = tuple(draft.bound[first].whole_fields.get(name, "") for name in merge.by)
        things = (frozenset(draft.finding.storages), draft.finding.devices, own_values)
        near = newest.setdefault((draft.bound[first].node if merge.on == "same" else "", *things), _OpenGroups())
        candidates = near.candidates(exclusive_thing(draft.finding) if merge.subjects == "same" else "")
        close = (candidate for candidate in candidates if _is_close_to_group(draft.finding, candidate, merge))
        group = next(close, None)
        if group is None or _has_recovered_between(group.drafts[-1].finding, draft.finding, rule, outages):
            group = _FindingGroup(draft.finding.end)
            near.groups.append(group)
            groups.append(group)
        group.add(draft)
        near.by_thing[group.thing] = group
    return [
        _join_drafts(group.drafts, group.end, first) if len(group.drafts) > 1 else group.drafts[0] for group in groups
    ]


def _is_close_to_group(finding: Finding, group: _FindingGroup, merge: MergeRule) -> bool:
    """Return whether a finding is close enough in time to a group of earlier findings to be merged with it.

    With `edges: both`, its start and its end must each be within `merge.within_s` of those of the first member.
    Otherwise, it must begin at most that long after the group ends. A group without a known end is still in progress
    and accepts it, except for the cases noted below.
    """
    first = group.drafts[0].finding
    if merge.edges == "both":
        starts_agree = _times_agree(finding.start, first.start, merge.within_s)
        return starts_agree and _times_agree(finding.end, first.end, merge.within_s)
    # A finding without a start joins only another such finding, and only if their known ends agree.
    if finding.start is None or first.start is None:
        both_end = finding.end is not None and first.end is not None
        return finding.start is first.start and (not both_end or _times_agree(finding.end, first.end, merge.within_s))
    if _has_succeeded_since(finding, group) or _is_later_ha_failure_of_other_guest(finding, group):
        return False
    if group.end is None and _is_task_of_another_guest(finding, group):
        # A task with an unknown end has still ended, so it does not absorb every later one.
        last = group.drafts[-1].finding
        begins_with_last = _times_agree(finding.start, last.start, merge.within_s)
        return begins_with_last or _times_agree(finding.start, last.end, merge.within_s)
    return group.end is None or finding.start.seconds_since(group.end) <= merge.within_s


def _has_recovered_between(earlier: Finding, later: Finding, rule: Rule, outages: Outages) -> bool:
    """Return whether what failed first had worked for some time when the later failure began."""
    if later.start is None or not _reports_single_failures(rule, later):
        return False
    if earlier.recovered_by is not None and earlier.recovered_by.us + RELAPSE_US < later.start.us:
        return True
    recovered_us = end_of_losses_us(outages, earlier)
    if later.start.us <= recovered_us or (earlier.end is not None and later.start.us <= earlier.end.us):
        return False
    if next_outages := [outage for outage in losses_around(outages, later) if outage.noticed_us > recovered_us]:
        return not all(outage.is_dropout for outage in next_outages)
    # A fault, such as a failing disk, is not repaired by the end of an outage.
    return rule.course is not Course.FAULT and recovered_us + RELAPSE_US < later.start.us


def _reports_single_failures(rule: Rule, finding: Finding) -> bool:
    is_background = rule.class_ == "misconfiguration" or rule.criticality is Criticality.INFO
    return not is_background and not is_series_of_outages(finding)


def _has_succeeded_since(finding: Finding, group: _FindingGroup) -> bool:
    """Return whether the job of a finding ran successfully after its failure in the group, and then failed again."""
    interrupted_at = group.interrupted_at.get(finding.jobs)
    return interrupted_at is not None and finding.start is not None and interrupted_at < finding.start


def _is_later_ha_failure_of_other_guest(finding: Finding, group: _FindingGroup) -> bool:
    """Return whether HA failed for a new guest well after the group had ended, which is no retry of the same work."""
    if finding.class_ != "ha_failure" or finding.start is None or group.end is None:
        return False
    is_new_guest = bool(finding.guests) and finding.guests not in group.guest_lists
    return is_new_guest and finding.start.seconds_since(group.end) > _SAME_HA_ACTION_S


def _is_task_of_another_guest(finding: Finding, group: _FindingGroup) -> bool:
    """Return whether the group is about a task, and none of its members has the same guests as the finding."""
    is_task = any(match.is_about("task") for match in group.drafts[0].bound.values())
    return is_task and finding.guests not in group.guest_lists


def _is_staggered(findings: list[Finding]) -> bool:
    """Return whether some guest of a merged finding was first affected clearly later than the first one."""
    firsts = {guest: finding.start for finding in reversed(findings) for guest in finding.guests}
    return len(firsts) > 1 and not all(_times_agree(start, findings[0].start, _AT_ONCE_S) for start in firsts.values())


def _times_agree(one: Instant | None, other: Instant | None, within_s: float) -> bool:
    """Return whether two times are within `within_s` plus their errors of each other, or are both unknown."""
    if one is None or other is None:
        return one is other
    return abs(one.us - other.us) <= one.error_us + other.error_us + within_s * SECOND


def _join_drafts(group: list[FindingDraft], end: Instant | None, first: str) -> FindingDraft:
    """Return one draft for a group, with the highest severity and the causes of the most confident member."""
    findings = [draft.finding for draft in group]
    best = max(findings, key=lambda finding: finding.confidence)
    worst = max(findings, key=lambda finding: finding.criticality.rank)
    primary = replace(group[0].bound[first], end=end, count=sum(draft.bound[first].count for draft in group))
    last = _last_to_end(findings, end)
    primary = _with_ending_of(group[findings.index(last)].bound[first], primary)
    primary = _with_outages_of(group, first, primary)
    return FindingDraft(
        replace(
            join_recoveries(findings[0], findings),
            ending=last.ending,
            intermittent=_is_intermittent(findings),
            staggered=_is_staggered(findings),
            severity_reason=worst.severity_reason,
            nodes=_union(finding.nodes for finding in findings),
            guests=_union(finding.guests for finding in findings),
            jobs=_union(finding.jobs for finding in findings),
            subject=subject_of_group(findings),
            member_subjects=subjects_of_members(findings),
            end=end,
            confidence=best.confidence,
            criticality=worst.criticality,
            evidence=tuple(dict.fromkeys(line for finding in findings[:EVIDENCE_LINES] for line in finding.evidence)),
            causes=best.causes,
            ruled_out=best.ruled_out,
        ),
        bound={**group[0].bound, first: primary},
        remarks=tuple(dict.fromkeys(remark for draft in group for remark in draft.remarks)),
        known_fault=next((draft.known_fault for draft in group if draft.known_fault), None),
        times=sum(draft.times for draft in group),
        members=tuple(group),
    )


def _last_to_end(findings: list[Finding], end: Instant | None) -> Finding:
    """Return the finding with this end. A state and its last message end together, but only the state can recover."""
    latest = [finding for finding in reversed(findings) if finding.end == end]
    return next((finding for finding in latest if finding.ending is Ending.RECOVERY), latest[0])


def _led_by_worst(rule: Rule, draft: FindingDraft) -> FindingDraft:
    """Return a merged draft that cites the lines of its most severe member first, because that sets its severity.

    If the members are events on one node, the draft also takes that member's proof and matches, so that its sentences
    describe the worst event. Any other draft keeps the matches of its earliest member, and only puts one line of the
    worst member at the head of its proof. For a lasting problem, "since" would otherwise combine the earliest start
    with the worst state.
    """
    if not draft.members:
        return draft
    worst = max(draft.members, key=lambda member: member.finding.criticality.rank)
    # A merged draft is built on its earliest member, so that member already leads.
    if worst is draft.members[0]:
        return draft
    evidence = tuple(dict.fromkeys((*worst.finding.evidence, *draft.finding.evidence)))
    is_on_one_node = len({member.bound[rule.find[0].name].node for member in draft.members}) == 1
    if rule.course is Course.EVENT and is_on_one_node:
        finding = replace(draft.finding, evidence=evidence, proof=worst.finding.proof)
        return replace(draft, finding=finding, bound=worst.bound)
    proof = tuple(dict.fromkeys((*worst.finding.proof[:1], *draft.finding.proof)))[:PROOF_LINES]
    return replace(draft, finding=replace(draft.finding, evidence=evidence, proof=proof))


def _with_ending_of(last: FactMatch, joined: FactMatch) -> FactMatch:
    """Return the joined match with the `closed_by` field of the occurrence whose end it has."""
    if "closed_by" not in last.fields:
        return joined
    return replace(joined, fields={**joined.fields, "closed_by": last.fields["closed_by"]})


def _with_outages_of(group: list[FindingDraft], first: str, joined: FactMatch) -> FactMatch:
    """Return a joined network problem with the number of outages of all members in its field `repeated`.

    Members that overlap in time are the same outages, as seen from different nodes.
    """
    if joined.what != "network_trouble":
        return joined
    counts: list[int] = []
    latest_end_us = 0
    for draft in group:
        match = draft.bound[first]
        repeated = match.fields.get("repeated", "")
        count = int(repeated) if repeated.isdecimal() else 1
        if counts and (match.start is None or match.start.us <= latest_end_us + _AT_ONCE_S * SECOND):
            counts[-1] = max(counts[-1], count)
        else:
            counts.append(count)
        latest_end_us = max(latest_end_us, match.end.us if match.end else FOREVER_US)
    return replace(joined, fields={**joined.fields, "repeated": str(sum(counts))}) if len(counts) > 1 else joined


def _union(groups: Iterable[tuple[str, ...]]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(name for group in groups for name in group))


def _is_intermittent(findings: list[Finding]) -> bool:
    """Return whether merged occurrences leave a gap between them, so that their span is not one outage."""
    has_gap = any(one.end and other.start and other.start > one.end for one, other in pairwise(findings))
    return has_gap or any(finding.intermittent for finding in findings)


def _with_name_alone(reason: str, finding: Finding) -> str:
    """Return the template of a reason, changed to read "pve1" instead of "the node pve1" if the name is known."""
    is_named = bool(finding.nodes) and UNKNOWN_NODE not in finding.nodes
    return reason.replace("the node[[ {elsewhere}]]", "{elsewhere}") if is_named else reason


def _finds_a_state(rule: Rule) -> bool:
    """Return whether a rule reports a lasting state. Unlike an event, such a problem is over once the state ends."""
    first = rule.find[0].clause
    alternatives = first.parts if isinstance(first, AnyClause) else (first,)
    return all(isinstance(clause, StateClause) for clause in alternatives)


def _fields_by_step(draft: FindingDraft) -> dict[str, str]:
    """Return the fields of all matches under the names that sentences use for them, such as `lock.fields.pid`."""
    matches = draft.bound.items()
    return {f"{step}.fields.{name}": value for step, match in matches for name, value in match.whole_fields.items()}


def _write_finding(rule: Rule, draft: FindingDraft, index: FactIndex) -> Finding:
    """Return the finding with its sentences."""
    finding = draft.finding
    primary = draft.bound[rule.find[0].name]
    dated = index.several_days
    values = _placeholder_values(draft) | {"ha_restriction": index.ha_restriction}
    shared = _matches_true_of_all_nodes(rule, draft)
    wording = SentenceWords(shared, values, dated=dated, phrases=rule.phrases)
    with_names = SentenceWords(shared, values | {"elsewhere": values["nodes"]}, dated=dated, phrases=rule.phrases)
    headline = {name: wording.fill(text) for name, text in asdict(rule.headline).items() if isinstance(text, str)}
    headline["reason_elsewhere"] = with_names.fill(_with_name_alone(rule.headline.reason, finding))
    is_over = finding.recovered_by is not None or (_finds_a_state(rule) and _has_ended(finding))
    error = find_stated_error(rule, draft, values)
    own_summaries = _summary_by_node(rule, draft, dated=dated) or _summary_by_guest(rule, draft, error, index)
    why_in_cluster = "" if index.is_standalone else rule.why_in_cluster
    written = replace(
        finding,
        title=wording.fill(rule.title),
        summary=_with_later_output(own_summaries or wording.fill(rule.summary), finding),
        evidence=tuple(dict.fromkeys((*finding.evidence[:EVIDENCE_LINES], *finding.recovery_proof[:PROOF_LINES]))),
        remedies=write_steps(
            rule.remedies,
            error,
            SentenceWords(draft.bound, values, dated=True, without_zone=index.without_zone),
            {**primary.whole_fields, **_fields_by_step(draft)},
            over=is_over,
        ),
        why="\n".join(filter(None, (wording.fill(rule.why), why_in_cluster, *draft.remarks))),
        headline=replace(rule.headline, **headline),
        variant=_variant_of(rule, wording, error),
        severity_reason=finding.severity_reason or wording.fill(rule.severity_reason),
        impact=replace(rule.impact, text=wording.fill(rule.impact.text)),
        docs=f"docs/rules/{rule.id}.md",
        manual=manual_section(rule),
        references=rule.references,
        kind=kind_of_rule(rule),
        facts=draft.facts(),
    )
    written = tell_stated_error(written, error)
    written = replace(written, course=rule.course) if rule.course else derive_missing_keys(written)
    return tell_known_fault(written, draft.known_fault) if draft.known_fault else written


def _variant_of(rule: Rule, wording: SentenceWords, error: StatedError) -> str:
    """Return a digest of what failed, how and why. Nothing shows which findings of a rule without a headline are alike."""
    clause = rule.headline
    if not clause.says:
        return ""
    subject = wording.facts_in(clause.subject) if clause.about == "thing" else ()
    has_own_reason = bool(wording.fill(clause.because))
    reason = wording.facts_in(clause.because) if has_own_reason else error.facts
    # Nodes that lose quorum together share one sentence, although their partitions have different votes.
    effect = clause.many if rule.class_ == "quorum_loss" and clause.many else clause.says
    return content_id("v", *subject, *wording.facts_in(effect), has_own_reason, *reason)


def _with_later_output(summary: str, finding: Finding) -> str:
    """Add a recovery that only command output or a later success shows. A rule describes just the ending of its own state."""
    if finding.recovered_by is None or has_logged_recovery(finding):
        return summary
    if finding.recovered_by.meaning is Meaning.DETECTED:
        return f"{summary} A later log line shows that this problem has ended."
    return f"{summary} The state that was collected later shows that this problem has ended."


def _matches_true_of_all_nodes(rule: Rule, draft: FindingDraft) -> Mapping[str, FactMatch]:
    """Return the matches from which the sentences of a finding are filled, without details that would be false.

    A finding that was merged from several nodes or guests has the fields of only one of them. A field in which the
    members differ is therefore removed, provided that the sentences of the rule can do without it.
    """
    first = rule.find[0].name
    matches = [member.bound[first] for member in draft.members]
    if len({match.node for match in matches}) < 2 and not _has_guests_apart(draft):
        return draft.bound
    primary = draft.bound[first]
    differing = {name for name in primary.fields if len({match.fields.get(name) for match in matches}) > 1}
    dropped = {name for name in differing if _is_optional_detail(rule, f"{first}.fields.{name}")}
    fields = {name: value for name, value in primary.fields.items() if name not in dropped}
    return {**draft.bound, first: replace(primary, fields=fields)}


def _has_guests_apart(draft: FindingDraft) -> bool:
    """Return whether a finding was merged from occurrences that name different guests."""
    return len({member.finding.guests for member in draft.members if member.finding.guests}) > 1


def _is_optional_detail(rule: Rule, placeholder: str) -> bool:
    """Return whether every sentence of a rule can do without the value of a placeholder."""
    headline = (text for text in asdict(rule.headline).values() if isinstance(text, str))
    phrases = (text for by_value in rule.phrases.values() for text in by_value.values())
    texts = (rule.title, rule.summary, rule.why, rule.severity_reason, rule.impact.text, *headline, *phrases)
    is_required = any(f"{{{placeholder}}}" in OPTIONAL.sub("", text) for text in texts)
    # A phrase for the empty value would turn a dropped value into a statement.
    return not is_required and "" not in rule.phrases.get(placeholder, {})


def _summary_by_node(rule: Rule, draft: FindingDraft, *, dated: bool) -> str:
    """Return a summary that gives each node its own times and numbers, or nothing if one text is true of all.

    Nodes that went through the same outage log its start and its end a few seconds apart.
    """
    if rule.merge is None or rule.merge.edges != "both" or "{nodes}" not in rule.summary:
        return ""

    def summarize(member: FindingDraft, nodes: tuple[str, ...]) -> str:
        values = _placeholder_values(replace(member, finding=replace(member.finding, nodes=nodes)))
        return SentenceWords(member.bound, values, dated=dated, phrases=rule.phrases).fill(rule.summary)

    by_summary = group_by_key((summarize(member, draft.finding.nodes), member) for member in draft.members)
    alike = list(by_summary.values())
    if len(alike) < 2:
        return ""
    nodes = [_union(member.finding.nodes for member in members) for members in alike]
    sentences = [summarize(members[0], own) for members, own in zip(alike[:_MOST_SUMMARIES], nodes, strict=False)]
    if others := sort_names(_union(nodes[_MOST_SUMMARIES:])):
        sentences.append(f"This also affected {join_names(others, most=None)}.")
    return " ".join(sentences)


def _summary_by_guest(rule: Rule, draft: FindingDraft, error: StatedError, index: FactIndex) -> str:
    """Return a summary that gives each guest its own time and error, or nothing if one text is true of all."""
    is_alike = bool(error.text) and not draft.finding.staggered
    if rule.error is None or is_alike or not _has_guests_apart(draft):
        return ""
    by_guests = group_by_key((member.finding.guests, member) for member in draft.members if member.finding.guests)
    described = [members[0] for members in by_guests.values()][:_MOST_SUMMARIES]
    sentences = [_write_finding(rule, member, index).summary for member in described]
    if others := set(draft.finding.guests).difference(*(member.finding.guests for member in described)):
        sentences.append(f"This also affected {list_guests(others, GUESTS_TOLD)}.")
    return " ".join(sentences)


def _placeholder_values(draft: FindingDraft) -> dict[str, str]:
    """Return the values of the placeholders that describe a finding as a whole, such as `{nodes}` and `{guests}`.

    `{tool}` and `{vmid}` are for commands, and exist only if the finding has exactly one guest.
    """
    finding = draft.finding
    # No sentence can name the node of a log that does not identify it.
    nodes = "" if finding.nodes == (UNKNOWN_NODE,) else join_names(call_nodes(finding.nodes), most=None)
    guests = join_names(sort_names(finding.guests), GUESTS_TOLD)
    values = {"node": nodes, "nodes": nodes, "times": str(draft.times), "guests": guests}
    if len(finding.guests) > 1:
        values[SEVERAL_GUESTS] = "yes"
    if len(finding.guests) == 1 and (guest := _GUEST.fullmatch(finding.guests[0])):
        values.update(tool="qm" if guest["kind"] == "vm" else "pct", vmid=guest["vmid"])
    return values


def _has_ended(finding: Finding) -> bool:
    """Return whether the logs show the end of a state. A lost node can rejoin within the second of its loss."""
    if finding.end is None or finding.ending is Ending.LAPSED:
        return False
    if finding.ending is Ending.LAST_MESSAGE and finding.end.meaning.is_earliest:
        return False
    return finding.end != finding.start or (finding.class_ == "node_lost" and finding.ending is Ending.RECOVERY)


def group_failing_runs(runs: Iterable[FindingDraft], first_step: str, index: FactIndex) -> list[list[FindingDraft]]:
    """Return the failed runs, which must be in order of time, as series that no success or other error interrupts."""
    all_series: list[list[FindingDraft]] = []
    latest: dict[tuple[object, ...], list[FindingDraft]] = {}
    for run in runs:
        finding = run.finding
        job = (finding.nodes, frozenset(finding.guests), finding.storages)
        series = latest.get(job, [])
        errors = _errors_of(run, first_step)
        is_same_error = bool(series) and all(errors) and errors == _errors_of(series[-1], first_step)
        if not (is_same_error and _is_next_run(series[-1].finding, finding, index)):
            series = latest[job] = []
            all_series.append(series)
        series.append(run)
    return all_series


def _errors_of(run: FindingDraft, first_step: str) -> set[str]:
    return {member.bound[first_step].fields.get("reason", "") for member in run.members or (run,)}


def _is_next_run(previous: Finding, run: Finding, index: FactIndex) -> bool:
    """Return whether a run followed within about a day, and no backup of its guests is logged in between."""
    if previous.start is None or run.start is None or run.start.us - previous.start.us > LONGEST_DAILY_PAUSE:
        return False
    vmids = frozenset(guest.rpartition(":")[2] for guest in run.guests)
    for backups in index.events.of_kind("backup.guest_end", None):
        own = backups.with_values("vmid", vmids) if vmids else backups
        if own.undated or own.has_any_between(previous.start.us, run.start.us):
            return False
    return True
