"""Plans the repairs: one procedure for each state that persists, in order, followed by the start of the guests."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial

from msgspec.structs import replace

from pveforensics.advice.adapt import find_prohibitions, is_forbidden, revise_remedies
from pveforensics.advice.answered_checks import without_reading_of_known_logs, without_search_for_known_causes
from pveforensics.advice.backup_server_steps import needs_proxmox_ve
from pveforensics.advice.done_prevention import set_aside_done_prevention
from pveforensics.advice.gate import is_lone_check, protects_data
from pveforensics.advice.heavy_reads import ReadHazards
from pveforensics.advice.needs import Need
from pveforensics.advice.pacemaker import is_general_repair, is_pacemaker_cluster
from pveforensics.advice.placeholders import RepairFacts, fill_shell, names_in, select_facts
from pveforensics.advice.plan.drafts import RepairDraft, uses_table, without_row, write_goal
from pveforensics.advice.plan.order import order_drafts
from pveforensics.advice.plan.repeats import remove_repeated_steps
from pveforensics.advice.plan.review import review_plan, start_checker
from pveforensics.advice.prohibitions import Prohibitions
from pveforensics.advice.repair_selection import as_advised_steps
from pveforensics.advice.repair_steps import StepWriter
from pveforensics.advice.repeated_backups import BackupHazards
from pveforensics.advice.restarts import guard_restart
from pveforensics.advice.states import FINDERS
from pveforensics.advice.states.combined import combine_needs, suspends_ha
from pveforensics.advice.states.context import StateContext
from pveforensics.advice.states.dead_nodes import find_alternative
from pveforensics.advice.states.failed_starts import fix_records
from pveforensics.advice.states.guest_storages import add_storage_checks
from pveforensics.advice.states.guests_down import GUEST_STOPPED, find_guests_down, find_start_obstacles
from pveforensics.advice.states.leftovers import find_leftovers
from pveforensics.advice.states.matched_rules import find_matched_needs
from pveforensics.advice.states.rejoining import guard_facts
from pveforensics.advice.states.remaining_causes import find_remaining_causes
from pveforensics.advice.states.replicas import find_saved_data
from pveforensics.advice.states.storage_leftovers import find_storage_leftovers
from pveforensics.advice.states.surviving_replicas import offer_replicas
from pveforensics.advice.states.undo import GUEST_OPTION, UNDOS, find_undos, prefer_undos
from pveforensics.advice.states.unstable_quorum import stability_facts
from pveforensics.advice.states.uplinks import end_with_checks, find_lost_uplinks
from pveforensics.advice.taken_addresses import adapt_starts_to_addresses, forbid_starts_with_taken_address
from pveforensics.advice.unreachable_nodes import require_access
from pveforensics.common.attempts import attempt
from pveforensics.common.grouping import group_by_key
from pveforensics.incidents.case_index import CaseIndex
from pveforensics.incidents.record import AssessedIncident
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Case, GuestStory, Repair, RepairStage
from pveforensics.model.advice import FixAim
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition
from pveforensics.rulepack.procedures import Procedure

_GENERAL_SEARCHES = ("no-quorum", "corosync-down")
_NODE_DOWN = "node-down"
_LOSS = "repairs may be missing"


class RepairPlanner:
    """Holds what planning needs apart from the case. A stored report lacks it, and keeps the repairs that it has."""

    def __init__(self, procedures: Iterable[Procedure], view: TimelineIndex) -> None:
        self._procedures = {procedure.id: procedure for procedure in procedures}
        self._view = view
        of_guests = (procedure for procedure in self._procedures.values() if procedure.stage is RepairStage.GUESTS)
        self._corrections = {procedure.id for procedure in of_guests if procedure.rules} | {GUEST_OPTION}

    def add_repairs(self, case: Case, index: CaseIndex, incidents: Sequence[AssessedIncident]) -> Case:
        """Return the case with its repairs, and without the remedies that these forbid or that are done."""
        if not self._procedures or not case.findings:
            return case
        context = StateContext(index, incidents, self._view)
        case = _fit_remedies(case, context)
        notes = list(case.notes)
        needs: list[Need] = []
        needs += attempt(notes, (), find_matched_needs, context, self._procedures.values(), loss=_LOSS)
        needs = prefer_undos(attempt(notes, (), find_undos, context, loss=_LOSS), needs)
        needs += attempt(notes, (), find_lost_uplinks, context, needs, loss=_LOSS)
        for finder in FINDERS:
            needs += attempt(notes, (), finder, context, loss=_LOSS)
        needs = list(context.gate.admit_needs(offer_replicas(needs, context), self._procedures))
        # A missing repair may be the one that has to precede the start of a guest.
        starts = find_guests_down(context) if len(notes) == len(case.notes) else ()
        # What is switched off may be all that protects data.
        is_data_at_risk = any(protects_data(need, self._procedures[need.procedure]) for need in needs)
        is_safe = len(notes) == len(case.notes) and not is_data_at_risk
        needs += attempt(notes, (), find_leftovers, context, needs, loss=_LOSS) if is_safe else ()
        needs += attempt(notes, (), find_storage_leftovers, context, loss=_LOSS)
        needs += attempt(notes, (), find_remaining_causes, context, needs, loss=_LOSS)
        # This comes last, because any earlier need of a guest holds up its other follow-ups.
        needs += attempt(notes, (), find_saved_data, context, loss=_LOSS)
        needs = combine_needs(_complete(needs, context), self._corrections)
        needs = list(add_storage_checks(needs, needs, context))
        starts = add_storage_checks(_complete(adapt_starts_to_addresses(starts, self._view), context), needs, context)
        prohibitions = find_prohibitions(case.findings, context.gate)
        by_repairs = Prohibitions()
        for prohibition in (*self._list_prohibitions(needs), *forbid_starts_with_taken_address(self._view)):
            prohibitions.add(*prohibition)
            by_repairs.add(*prohibition)
        plan = _Plan(self._procedures, context, prohibitions, needs)
        wanted = [need for need in needs if self._is_wanted(need, case.guest_story)]
        plan.add_needs([need.check or need for need in end_with_checks(wanted, context)])
        plan.add_starts([need for need in starts if self._is_wanted(need, case.guest_story)])
        alternatives: Sequence[tuple[Need, Need]] = attempt(notes, (), find_alternative, context, needs, loss=_LOSS)
        repairs = tuple(_fitting_the_hosts([*plan.finish(), *plan.write_alternatives(alternatives)], case))
        case = replace(_without_forbidden(case, by_repairs), notes=tuple(notes))
        return _with_repairs(case, require_access(repairs, case.at_end))

    def _list_prohibitions(self, needs: Iterable[Need]) -> Iterator[tuple[str, Need, str]]:
        for need in needs:
            procedure = self._procedures[need.procedure]
            for template in procedure.forbids:
                reason = f"Another repair must be completed first: {write_goal(procedure, [need])} Then collect again."
                commands = (fill_shell(template.text, facts) for facts in select_facts(template, need.facts))
                yield from ((command, need, reason) for command in commands if command)

    def _is_wanted(self, need: Need, focus: GuestStory | None) -> bool:
        """Return whether a need is neither accepted nor, in a report about one guest, unrelated to it."""
        if need.findings and all(finding.accepted for finding in need.findings):
            return False
        stage = need.stage or self._procedures[need.procedure].stage
        if focus is None or stage is RepairStage.DATA or focus.guest in (*need.guests, *need.settles):
            return True
        if need.guests and stage.rank >= RepairStage.GUESTS.rank:
            return False
        return any(finding.id in focus.findings for finding in need.findings)


def _with_repairs(case: Case, repairs: Sequence[Repair]) -> Case:
    """Return the case with its repairs. A check that stands alone is none, and replaces the fixes of its findings."""
    lone = [repair for repair in repairs if is_lone_check(repair.procedure, repair.stage)]
    checks = [replace(step, repair="", replaces_repair=True) for check in lone for step in as_advised_steps(check)]
    checked = {key for check in checks for key in check.findings}
    others = (step for step in case.steps if step.remedy.aim is not FixAim.RESTORE or step.main_finding not in checked)
    return replace(case, steps=(*checks, *others), repairs=tuple(each for each in repairs if each not in lone))


def _complete(needs: Iterable[Need], context: StateContext) -> list[Need]:
    """Return one need for each procedure and subject, with the facts that all procedures can use."""
    completed = []
    needs = list(needs)
    unsaved = filter(None, (need.unsaved for need in needs))
    held_jobs = group_by_key((data.node, job) for data in unsaved for job in data.jobs)
    stability = stability_facts(context)
    hazards = ReadHazards(context)
    for equal in group_by_key(((need.procedure, need.subject), need) for need in needs).values():
        first = equal[0]
        node = next(iter(names_in(first.facts, "node")), "")
        rejoin = guard_facts(context, node, held_jobs[node])
        cluster = {**stability, "pve": context.major_version(node), "any_node": context.any_node}
        facts = {**rejoin, **cluster, **hazards.facts(node, first.guests), **first.facts}
        completed.append(replace(first, facts=facts, findings=[finding for need in equal for finding in need.findings]))
    return completed


class _Plan:
    """The repairs of one case while they are written. `all_needs` includes those that get no repair in this report."""

    def __init__(
        self,
        procedures: Mapping[str, Procedure],
        context: StateContext,
        prohibitions: Prohibitions,
        all_needs: Sequence[Need],
    ) -> None:
        self._procedures = procedures
        self._context = context
        self._prohibitions = prohibitions
        self._new_writer = partial(StepWriter, procedures, prohibitions)
        self._new_checker = start_checker(context, all_needs).fork
        self._drafts: list[RepairDraft] = []

    def add_needs(self, needs: Iterable[Need]) -> None:
        """Add one repair for the needs of each procedure, as far as they can share one."""
        keyed = (((need.procedure, need.stage, self._is_side_issue(need)), need) for need in needs)
        for similar in group_by_key(keyed).values():
            procedure = self._procedures[similar[0].procedure]
            for group in self._split(procedure, self._sort(similar)):
                draft = RepairDraft(procedure, group, self._new_writer, self._context)
                self._drafts += [draft] if draft.steps else []
        self._drafts = order_drafts(_without_general_search(self._drafts), self._new_checker())

    def _is_side_issue(self, need: Need) -> bool:
        """Return whether a need is about a storage that has no part in an outage, such as an unused share."""
        if (need.stage or self._procedures[need.procedure].stage) is not RepairStage.STORAGE:
            return False
        incidents = self._context.incidents_of(need)
        return not any(incident.rank == 1 or incident.tickets or incident.is_outage for incident in incidents)

    def _sort(self, needs: Iterable[Need]) -> list[Need]:
        by_subject = {need.subject: need for need in needs}
        return [by_subject[subject] for subject in self._context.in_startup_order(by_subject)]

    def _split(self, procedure: Procedure, needs: list[Need]) -> Iterable[list[Need]]:
        """Return the groups that share a repair. The rows of a table must all need the same commands."""
        # A check that stands alone becomes a step, which must not take on the findings of other subjects.
        if not procedure.goal_many or is_lone_check(procedure.id, needs[0].stage or procedure.stage):
            return [[need] for need in needs]
        if not uses_table(procedure, needs):
            return [needs]
        return group_by_key((self._outline_of(need), need) for need in needs).values()

    def _outline_of(self, need: Need) -> tuple[int | str, ...]:
        """Return what a need's row of a table does not show: its steps, their commands and obstacles to a restart."""
        writer = self._new_writer()
        writer.write([need])
        obstacles = names_in(need.facts, "restart_obstacles") if writer.restarts_guests else []
        procedure = self._procedures[need.procedure]
        commands = (without_row(planned.step.command or "", procedure, need) for planned in writer.steps)
        return (*writer.template_ids, *commands, *obstacles)

    def add_starts(self, starts: Iterable[Need]) -> None:
        """Append the start of each guest to the last repair that it depends on, or else add a repair for it."""
        positions = {need: position for position, draft in enumerate(self._drafts) for need in draft.needs}
        answered = {finding.id for need in positions for finding in need.findings}
        prerequisites = group_by_key(self._list_prerequisites())
        hosted: list[tuple[tuple[RepairDraft, str], Need]] = []
        alone = []
        for start in _without_settled(starts, positions):
            keys = (*self._context.required_by(start.subject), *self._incidents_of(start))
            before = {need: self._drafts[positions[need]] for key in keys for need in prerequisites[key]}
            informed = self._with_conditions(start, before, answered)
            host = before[max(before, key=positions.__getitem__)] if before else None
            if host is not None and self._can_host(host, start):
                host.requires |= dict.fromkeys(draft for draft in before.values() if draft is not host)
                hosted.append(((host, start.procedure), informed))
            else:
                alone.append(informed)
        for (draft, _), group in group_by_key(hosted).items():
            draft.append_starts(self._sort(group))
        self.add_needs(alone)

    def _can_host(self, host: RepairDraft, start: Need) -> bool:
        """Return whether a start can end a repair. At the top of the report, the start needs that repair too."""
        if host.has_table or host.stage is RepairStage.DATA or start.procedure == GUEST_STOPPED:
            return False
        return not host.incidents or set(host.incidents).issuperset(self._context.incidents_of(start))

    def _list_prerequisites(self) -> Iterator[tuple[str, Need]]:
        """Yield each need with the guests, nodes, resources and incidents whose starts wait for it."""
        for draft in self._drafts:
            for need in () if draft.stage.can_wait else draft.needs:
                incidents = self._incidents_of(need) if draft.is_shared else ()
                yield from ((key, need) for key in (*draft.restored_by(need), *incidents))

    def _incidents_of(self, need: Need) -> list[str]:
        return [incident.id for incident in self._context.incidents_of(need)]

    def _with_conditions(self, start: Need, before: Mapping[Need, RepairDraft], answered: set[str]) -> Need:
        """Return the start of a guest with the facts about what still blocks it after the repairs `before`."""
        guest, facts = start.subject, start.facts
        commands = (f"{facts['tool']} start {facts['vmid']}", f"ha-manager set {guest} --state started")
        obstacles = [] if before else find_start_obstacles(self._context, guest)
        faults = [failure for failure in obstacles if failure.id not in answered]
        conditions: RepairFacts = {
            "prohibition": self._prohibitions.reason_against(commands),
            "obstacle": faults[-1].title.rstrip(".") if faults else "",
            "obstacle_without_fix": [fault.title.rstrip(".") for fault in faults if not fix_records(fault)][-1:],
            "starts_by_itself": bool(facts.get("awaits_cluster")) and _only_restores_cluster(start, before),
            "follows_repair": bool(before),
            "waits_for_repair": any(need in draft.writer.unfinished for need, draft in before.items()),
            "is_ha": facts["is_ha"] and not any(map(suspends_ha, before)),
        }
        # The fixes of these findings then precede the start.
        unrepaired = [fault for fault in faults if fault not in start.findings]
        return replace(start, facts={**facts, **conditions}, findings=(*start.findings, *unrepaired))

    def finish(self) -> list[Repair]:
        """Return the repairs in order, as far as they pass the checker."""
        review_plan(self._drafts, self._new_checker())
        remove_repeated_steps(self._drafts)
        return [draft.finish() for draft in self._drafts]

    def write_alternatives(self, alternatives: Iterable[tuple[Need, Need]]) -> Iterator[Repair]:
        """Yield the repair for each need that can replace another. It begins at the end of the logs, like the plan."""
        draft_of = {need: draft for draft in reversed(self._drafts) for need in draft.needs}
        offered = [(*_complete([need], self._context), replaced) for need, replaced in alternatives]
        # A finding that forbids reconnecting the nodes shows that they are running.
        of_findings = find_prohibitions(self._context.case.findings, self._context.gate)
        new_writer = partial(StepWriter, self._procedures, of_findings)
        for need, replaced in (*offered, *self._list_choices()):
            usual = draft_of.get(replaced)
            if usual is None or usual.writer.unfinished:
                continue
            draft = RepairDraft(self._procedures[need.procedure], [need], new_writer, self._context)
            review_plan([draft], self._new_checker())
            yield replace(draft.finish(), alternative_to=usual.goal)

    def _list_choices(self) -> list[tuple[Need, Need]]:
        """Return each planned need that names an alternative, after the completed need of that alternative."""
        usual = {need.subject: need for draft in self._drafts for need in draft.needs if need.alternative}
        choices = _complete((replace(need, procedure=need.alternative) for need in usual.values()), self._context)
        return [(choice, usual[choice.subject]) for choice in choices]


def _without_general_search(drafts: Sequence[RepairDraft]) -> list[RepairDraft]:
    """Return the repairs without the general ones for lost quorum, if another corrects its cause on those nodes."""
    restoring = PlanCondition(ConditionKind.QUORUM)
    specific = (draft for draft in drafts if draft.procedure.rules or draft.procedure.id in UNDOS)
    corrections = [draft for draft in specific if restoring in draft.provides]
    corrected = {planned.step.node for draft in corrections for planned in draft.steps}
    remaining = []
    for draft in drafts:
        if draft.procedure.id in _GENERAL_SEARCHES and all(corrected.issuperset(need.nodes) for need in draft.needs):
            corrections[-1].take_over(draft)
        else:
            remaining.append(draft)
    return remaining


def _only_restores_cluster(start: Need, before: Mapping[Need, RepairDraft]) -> bool:
    """Return whether the repairs before a start bring back quorum or a node, and the guest needs no other one."""
    drafts = [
        draft for draft in before.values() if draft.stage is not RepairStage.DATA or start.subject in draft.guests
    ]
    return bool(drafts) and all(map(_restores_cluster, drafts))


def _restores_cluster(draft: RepairDraft) -> bool:
    """Return whether a repair ends with quorum. That of a node only verifies it if another has powered the node on."""
    if draft.procedure.id == _NODE_DOWN:
        return True
    return draft.stage is RepairStage.QUORUM and PlanCondition(ConditionKind.QUORUM) in draft.provides


def _without_settled(starts: Iterable[Need], needs: Iterable[Need]) -> list[Need]:
    settled = {guest for need in needs for guest in need.settles}
    return [start for start in starts if start.subject not in settled]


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


def _fit_remedies(case: Case, context: StateContext) -> Case:
    """Return the case without the steps that are needless by now, and with a caution in each risky remedy."""
    steps = without_reading_of_known_logs(list(context.gate.admit_steps(case.steps, context.index.findings)), context)
    case = replace(case, steps=without_search_for_known_causes(steps, context))
    case = set_aside_done_prevention(case, context)
    for guard in (BackupHazards(context).guard, ReadHazards(context).guard, partial(guard_restart, context)):
        case = revise_remedies(case, guard)
    return case


def _without_forbidden(case: Case, prohibitions: Prohibitions) -> Case:
    return revise_remedies(case, lambda remedy, _: None if is_forbidden(remedy, prohibitions) else remedy)
