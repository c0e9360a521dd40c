"""Plans the repairs: one procedure for each state that persists, in order, followed by the start of the guests."""

from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.advice.adapt import find_prohibitions, is_forbidden
from pveforensics.advice.backup_server_steps import needs_proxmox_ve
from pveforensics.advice.pacemaker import is_general_repair, is_pacemaker_cluster
from pveforensics.advice.placeholders import fill_shell, fill_text, names_in, select_facts
from pveforensics.advice.prohibitions import Prohibitions
from pveforensics.advice.repair_steps import StepWriter
from pveforensics.advice.states import FINDERS
from pveforensics.advice.states.context import Need, StateContext
from pveforensics.advice.states.guests_down import GUEST_STOPPED, find_guests_down, find_start_obstacles
from pveforensics.advice.states.matched_rules import find_matched_needs
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.fact_templates import MOST_NAMED
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.tracker_runs import attempt
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, GuestStory, Repair, RepairStage, content_id
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.rulepack.procedures import Procedure

_FOR_EVERY_ROW = (
    "The steps name only the first row of the table. Complete each step for every row before the next. "
    "The cautions apply to every row."
)
_GOAL_WITHOUT_NAMES = "Repair the failure."


class RepairPlanner:
    """Holds what planning needs apart from the case. A stored report lacks it, and keeps the repairs that it has."""

    def __init__(self, procedures: Iterable[Procedure], view: TimelineIndex) -> None:
        self._procedures = {procedure.id: procedure for procedure in procedures}
        self._view = view

    def add_repairs(self, case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident]) -> Case:
        """Return the case with its repairs, and without the remedies that these forbid."""
        if not self._procedures or not case.findings:
            return case
        context = StateContext(index, incidents, self._view)
        notes = list(case.notes)
        needs: list[Need] = []
        needs += attempt(
            notes, (), find_matched_needs, context, self._procedures.values(), loss="repairs may be missing"
        )
        for finder in FINDERS:
            needs += attempt(notes, (), finder, context, loss="repairs may be missing")
        # A missing repair may be the one that has to precede the start of a guest.
        starts = find_guests_down(context) if len(notes) == len(case.notes) else ()
        needs = _complete(needs, context)
        prohibitions = find_prohibitions(case.findings, case.history, case.at_end)
        by_repairs = Prohibitions()
        for prohibition in self._list_prohibitions(needs):
            prohibitions.add(*prohibition)
            by_repairs.add(*prohibition)
        plan = _Plan(self._procedures, context, prohibitions)
        plan.add_needs([need for need in needs if self._is_wanted(need, case.guest_story)])
        plan.add_starts([need for need in _complete(starts, context) if self._is_wanted(need, case.guest_story)])
        repairs = tuple(_fitting_the_hosts(plan.finish(), case))
        return replace(_without_forbidden(case, by_repairs), repairs=repairs, notes=tuple(notes))

    def _list_prohibitions(self, needs: Iterable[Need]) -> Iterator[tuple[str, Need, str]]:
        for need in needs:
            procedure = self._procedures[need.procedure]
            for template in procedure.forbids:
                reason = f"Another repair must be completed first: {_write_goal(procedure, [need])} Then collect again."
                commands = (fill_shell(template.text, facts) for facts in select_facts(template, need.facts))
                yield from ((command, need, reason) for command in commands if command)

    def _is_wanted(self, need: Need, story: GuestStory | None) -> bool:
        """Return whether a need is neither accepted nor, in a report about one guest, unrelated to it."""
        if need.findings and all(finding.accepted for finding in need.findings):
            return False
        stage = need.stage or self._procedures[need.procedure].stage
        if story is None or stage is RepairStage.DATA or story.guest in (*need.guests, *need.settles):
            return True
        if need.guests and stage.rank >= RepairStage.GUESTS.rank:
            return False
        return any(finding.id in story.findings for finding in need.findings)


def _complete(needs: Iterable[Need], context: StateContext) -> list[Need]:
    """Return one need for each procedure and subject, with the facts that all procedures can use."""
    completed = []
    for equal in group_by_key(((need.procedure, need.subject), need) for need in needs).values():
        first = equal[0]
        node = next(iter(names_in(first.facts, "node")), "")
        facts = {"pve": context.major_version(node), "any_node": context.any_node, **first.facts}
        completed.append(replace(first, facts=facts, findings=[finding for need in equal for finding in need.findings]))
    return completed


class _Draft:
    """A repair that the start of guests can still be appended to."""

    def __init__(self, procedure: Procedure, needs: Sequence[Need], writer: StepWriter, context: StateContext) -> None:
        self.procedure = procedure
        self.needs = needs
        self.writer = writer
        self.stage = needs[0].stage or procedure.stage
        self.guests = {guest for need in needs for guest in (*need.guests, *need.settles)}
        incidents = (context.incident_of(finding) for need in needs for finding in need.findings)
        self.incident = min(filter(None, incidents), key=lambda incident: incident.rank, default=None)
        self.has_table = _uses_table(procedure, needs)
        writer.write(needs[:1] if self.has_table else needs)
        if self.has_table:
            writer.cautions[_FOR_EVERY_ROW] = None
        if self.has_table and writer.unfinished:
            writer.unfinished.update(needs)

    def append_starts(self, starts: Sequence[Need]) -> None:
        """Append the steps for guests that share a procedure."""
        self.writer.write(_sort_needs(starts))
        self.guests.update(start.subject for start in starts)

    def order(self) -> tuple[int, bool, int]:
        """Return the sort key: the stage, then the rank of the incident."""
        return self.stage.rank, self.incident is None, self.incident.rank if self.incident else 0

    def finish(self) -> Repair:
        """Return the repair."""
        return Repair(
            id=content_id("r", self.procedure.id, *(need.subject for need in self.needs)),
            incident=self.incident.id if self.incident else "",
            procedure=self.procedure.id,
            stage=self.stage,
            goal=_write_goal(self.procedure, self.needs),
            cautions=tuple(self.writer.cautions),
            steps=tuple(self.writer.steps),
            afterward=tuple(self.writer.afterward),
            table=(tuple(self.procedure.table), *map(self._table_row, self.needs)) if self.has_table else (),
            findings=tuple(dict.fromkeys(finding.id for need in self.needs for finding in need.findings)),
            guests=tuple(sort_names(self.guests)),
        )

    def _table_row(self, need: Need) -> tuple[str, ...]:
        return tuple(name_guests(", ".join(names_in(need.facts, fact))) for fact in self.procedure.table.values())


class _Plan:
    """The repairs of one case while they are written."""

    def __init__(self, procedures: Mapping[str, Procedure], context: StateContext, prohibitions: Prohibitions) -> None:
        self._procedures = procedures
        self._context = context
        self._prohibitions = prohibitions
        self._drafts: list[_Draft] = []

    def add_needs(self, needs: Iterable[Need]) -> None:
        """Add one repair for the needs of each procedure, as far as they can share one."""
        for similar in group_by_key(((need.procedure, need.stage), need) for need in needs).values():
            procedure = self._procedures[similar[0].procedure]
            for group in self._split(procedure, _sort_needs(similar)):
                writer = StepWriter(self._procedures, self._prohibitions)
                self._drafts.append(_Draft(procedure, group, writer, self._context))
        self._drafts.sort(key=_Draft.order)

    def _split(self, procedure: Procedure, needs: list[Need]) -> Iterable[list[Need]]:
        """Return the groups that share a repair. The rows of a table must all need the same steps."""
        if not procedure.goal_many:
            return [[need] for need in needs]
        if not _uses_table(procedure, needs):
            return [needs]
        return group_by_key((self._templates_for(need), need) for need in needs).values()

    def _templates_for(self, need: Need) -> tuple[int, ...]:
        writer = StepWriter(self._procedures, self._prohibitions)
        writer.write([need])
        return tuple(writer.template_ids)

    def add_starts(self, starts: Iterable[Need]) -> None:
        """Append the start of each guest to the last repair that it depends on, or else add a repair for it."""
        positions = {need: position for position, draft in enumerate(self._drafts) for need in draft.needs}
        answered = {finding.id for need in positions for finding in need.findings}
        prerequisites = group_by_key(self._list_prerequisites())
        hosted: list[tuple[tuple[_Draft, str], Need]] = []
        alone = []
        for start in _without_settled(starts, positions):
            keys = (start.subject, self._context.node_of(start.subject), *self._incidents_of(start))
            before = {need: self._drafts[positions[need]] for key in keys for need in prerequisites[key]}
            informed = self._with_conditions(start, before, answered)
            host = before[max(before, key=positions.__getitem__)] if before else None
            if host is None or host.has_table or start.procedure == GUEST_STOPPED:
                alone.append(informed)
            else:
                hosted.append(((host, start.procedure), informed))
        for (draft, _), group in group_by_key(hosted).items():
            draft.append_starts(group)
        self.add_needs(alone)

    def _list_prerequisites(self) -> Iterator[tuple[str, Need]]:
        """Yield each need with the guests, nodes and incidents whose starts wait for it."""
        for draft in self._drafts:
            for need in draft.needs if draft.stage is not RepairStage.REDUNDANCY else ():
                is_shared = draft.stage in (RepairStage.QUORUM, RepairStage.STORAGE, RepairStage.SERVICES)
                incidents = self._incidents_of(need) if is_shared else ()
                yield from ((key, need) for key in (*need.guests, *need.nodes, *incidents) if key)

    def _incidents_of(self, need: Need) -> set[str]:
        return {incident.id for incident in map(self._context.incident_of, need.findings) if incident}

    def _with_conditions(self, start: Need, before: Mapping[Need, _Draft], answered: set[str]) -> Need:
        """Return the start of a guest with the facts about what still stands in its way after the repairs `before`."""
        guest, facts = start.subject, start.facts
        commands = (f"{facts['tool']} start {facts['vmid']}", f"ha-manager set {guest} --state started")
        obstacles = [failure for failure in find_start_obstacles(self._context, guest) if failure.id not in answered]
        is_node_repaired = any(facts["node"] in need.nodes for need in before)
        conditions = {
            "prohibition": self._prohibitions.reason_against(commands),
            "obstacle": obstacles[-1].title.rstrip(".") if obstacles and not before else "",
        }
        waits = {
            "waits_for_repair": any(need in draft.writer.unfinished for need, draft in before.items()),
            "waits_for_node": bool(facts.get("waits_for_node")) and not is_node_repaired,
        }
        return replace(start, facts={**facts, **conditions, **waits})

    def finish(self) -> list[Repair]:
        """Return the repairs in order."""
        return [draft.finish() for draft in self._drafts if draft.writer.steps]


def _uses_table(procedure: Procedure, needs: Sequence[Need]) -> bool:
    """Return whether a table stands for all subjects but the first. A repair that protects data omits no command."""
    protects_data = (needs[0].stage or procedure.stage) is RepairStage.DATA
    return bool(procedure.table) and len(needs) > MOST_NAMED and not protects_data


def _without_settled(starts: Iterable[Need], needs: Iterable[Need]) -> list[Need]:
    settled = {guest for need in needs for guest in need.settles}
    return [start for start in starts if start.subject not in settled]


def _sort_needs(needs: Iterable[Need]) -> list[Need]:
    by_subject = {need.subject: need for need in needs}
    return [by_subject[subject] for subject in sort_names(by_subject)]


def _write_goal(procedure: Procedure, needs: Sequence[Need]) -> str:
    facts = {**needs[0].facts, "subjects": [need.subject for need in needs]}
    return fill_text(procedure.goal_many if len(needs) > 1 else procedure.goal, facts) or _GOAL_WITHOUT_NAMES


def _fitting_the_hosts(repairs: Sequence[Repair], case: Case) -> Iterator[Repair]:
    """Yield the repairs that need no tool of Proxmox VE on a Pacemaker node or a backup server."""
    is_pacemaker = bool(repairs) and is_pacemaker_cluster(case)
    servers = case.history.backup_servers if repairs else frozenset()
    for repair in repairs:
        if is_pacemaker and not is_general_repair(repair):
            continue
        foreign = (step for step in repair.steps if step.node in servers)
        if not any(needs_proxmox_ve(f"{step.text} {step.command or ''}") for step in foreign):
            yield repair


def _without_forbidden(case: Case, prohibitions: Prohibitions) -> Case:
    findings = []
    for finding in case.findings:
        remedies = tuple(remedy for remedy in finding.remedies if not is_forbidden(remedy, prohibitions))
        findings.append(finding if len(remedies) == len(finding.remedies) else replace(finding, remedies=remedies))
    steps = tuple(step for step in case.steps if not is_forbidden(step.remedy, prohibitions))
    return replace(case, findings=tuple(findings), steps=steps)
