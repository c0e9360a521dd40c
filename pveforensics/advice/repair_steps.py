"""Writes the steps of one repair from its procedure and the facts of its subjects."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import count
from typing import NamedTuple

from msgspec.structs import replace

from pveforensics.advice.needs import Need
from pveforensics.advice.placeholders import (
    RepairFacts,
    fill_shell,
    fill_text,
    list_every,
    names_in,
    select_facts,
    with_given_facts,
)
from pveforensics.advice.plan.effects import RESTART_GUARD, PlannedStep, Skip, guards_of, with_command_effects
from pveforensics.advice.plan.outcomes import UNRESOLVED_STEP
from pveforensics.advice.plan.risks import risks_of_step
from pveforensics.advice.prohibitions import Prohibitions
from pveforensics.common.grouping import group_by_key
from pveforensics.findings.matched_facts import MOST_NAMED
from pveforensics.model import RepairStep, StepRole
from pveforensics.model.plan_conditions import PlanCondition
from pveforensics.model.wording import name_guests, sort_names
from pveforensics.rulepack.procedures import NEXT_STEP, ConditionalText, Procedure, StepTemplate

_START = "start-guest"
_START_COMMAND = "{tool} start {vmid}"
_ONCE_PER_REPAIR = ("before-power-on", "check-still-outside", "guard-cluster-link", "check-cluster-network")
_FEWEST_IN_BULK = 4
_UNNAMED_NODE = "the affected node"
_LACKS_A_NAME = (
    "The next step needs a name that is missing from the bundle or is not safe in a command. "
    "Check the name on the node, and collect again."
)


class _Use(NamedTuple):
    """The facts with which a step is written once, and the need that they belong to."""

    need: Need
    facts: RepairFacts


class StepWriter:
    """Collects the steps of one repair. Each step is taken for all subjects before the next one begins."""

    def __init__(self, procedures: Mapping[str, Procedure], prohibitions: Prohibitions | None = None) -> None:
        self._procedures = procedures
        self._prohibitions = prohibitions or Prohibitions()
        self._since_last_change: set[tuple[str, str, str]] = set()
        self._has_several_subjects = False
        self._guarded: set[tuple[str, Need]] = set()
        self._skip_numbers = count()
        self._open_skips: dict[Skip, tuple[str, str]] = {}
        """The skips that include the next step, each with the procedure and the name of its last step."""
        self.steps: list[PlannedStep] = []
        self.cautions: dict[str, None] = {}
        self.afterward: dict[str, None] = {}
        self.unfinished: set[Need] = set()
        """The needs whose steps end before their state is repaired."""
        self.ends_with_decision = False
        """Whether the steps of a subject end with a check, on whose result the rest depends."""
        self.template_ids: list[int] = []
        """The identities of the templates that applied. Subjects for which these are equal differ only in their names."""
        self.restarts_guests = False

    def write(self, needs: Sequence[Need]) -> None:
        """Append the steps for needs that have the same procedure."""
        self._has_several_subjects = len(needs) > 1
        self._write_procedure(self._procedures[needs[0].procedure], [_Use(need, need.facts) for need in needs])

    def _write_procedure(self, procedure: Procedure, uses: Sequence[_Use]) -> None:
        if procedure.id == _START:
            uses = self._with_batches(uses)
        if procedure.id in _ONCE_PER_REPAIR:
            uses = [use for use in uses if (procedure.id, use.need) not in self._guarded]
            self._guarded.update((procedure.id, use.need) for use in uses)
        self.cautions |= dict.fromkeys(_write_texts(procedure.cautions, uses))
        for template in procedure.steps:
            selected = _select(template, self._continuing(uses))
            if template.include:
                informed = [_Use(use.need, with_given_facts(template.given, use.facts)) for use in selected]
                self._write_procedure(self._procedures[template.include], informed)
            elif selected:
                skip = self._write_step(template, selected)
                self._open_skips |= {skip: (procedure.id, template.skip_past)} if skip else {}
            written = (procedure.id, template.name)
            self._open_skips = {skip: last for skip, last in self._open_skips.items() if last != written}
        self.afterward |= dict.fromkeys(_write_texts(procedure.afterward, self._continuing(uses)))

    def _with_batches(self, uses: Sequence[_Use]) -> Sequence[_Use]:
        """Return the starts of many guests with the fact `batch`, which lists all that their node starts at once."""
        direct = [use for use in uses if self._can_start_in_bulk(use.facts)]
        if len(direct) < _FEWEST_IN_BULK:
            return uses
        direct.sort(key=lambda use: str(use.facts["node"]))
        vmids = group_by_key((use.facts["node"], str(use.facts["vmid"])) for use in direct)
        batches = {node: ",".join(sort_names(of_node)) for node, of_node in vmids.items()}
        batched = [_Use(use.need, {**use.facts, "batch": batches[use.facts["node"]]}) for use in direct]
        return [*batched, *(use for use in uses if not self._can_start_in_bulk(use.facts))]

    def _can_start_in_bulk(self, facts: RepairFacts) -> bool:
        start = fill_shell(_START_COMMAND, facts)
        if start is None or facts.get("is_ha") or not names_in(facts, "node"):
            return False
        return not self._prohibitions.reason_against([start])

    def _continuing(self, uses: Iterable[_Use]) -> list[_Use]:
        return [use for use in uses if use.need not in self.unfinished]

    def _write_step(self, template: StepTemplate, uses: Sequence[_Use]) -> Skip | None:
        """Append a step for all of its uses, and return the skip that it offers."""
        obstacles = {use.need: obstacle for use in uses if (obstacle := self._find_obstacle(template, use))}
        self.unfinished.update(obstacles)
        possible = _with_lists(template.text, self._continuing(uses))
        self.template_ids += [id(template)] * len(possible)
        filled: Mapping[RepairStep, Sequence[_Use]]
        filled = group_by_key((step, use) for use in possible for step in _fill_step(template, use.facts))
        self._write_guards(filled, template.acts)
        if len(filled) > MOST_NAMED and len(template.commands) == 1:
            filled = _join_commands(filled)
        skip = Skip(next(self._skip_numbers), _scope_of_skip(filled)) if template.skip_past else None
        self._append((_with_conditions(step, template, of_step) for step, of_step in filled.items()), skip)
        for need, obstacle in obstacles.items():
            subject = f" for {name_guests(need.subject)}" if self._has_several_subjects else ""
            self._append([PlannedStep(RepairStep(StepRole.PROTECT, f"Stop here{subject}. {obstacle}"))])
        if template.last:
            self.ends_with_decision |= template.role is StepRole.CHECK
            self.unfinished.update(use.need for use in uses)
        return skip

    def _write_guards(self, filled: Mapping[RepairStep, Sequence[_Use]], acts: Sequence[str]) -> None:
        """Write the checks that the commands of these steps call for, if they concern a guest or the node under repair."""
        guarded = (
            (guard, use)
            for step, uses in filled.items()
            for guard in guards_of(step, acts)
            for use in uses
            if guard == RESTART_GUARD or step.node in ("", _UNNAMED_NODE, use.facts.get("node"))
        )
        uses_by_guard = group_by_key(guarded)
        self.restarts_guests |= RESTART_GUARD in uses_by_guard
        # The check before a change shows the state that the change relies on, so nothing may come between the two.
        own_check = self._take_last_check() if uses_by_guard else []
        for guard, uses in uses_by_guard.items():
            self._write_procedure(self._procedures[guard], uses)
        self.steps += own_check

    def _take_last_check(self) -> list[PlannedStep]:
        """Remove the last step from the list if it is a check, and return its commands."""
        taken: list[PlannedStep] = []
        while self.steps and self.steps[-1].step.role is StepRole.CHECK:
            taken.insert(0, self.steps.pop())
            if not taken[0].step.continues:
                break
        return taken

    def _find_obstacle(self, template: StepTemplate, use: _Use) -> str:
        """Return why a step cannot be taken, or an empty string."""
        steps = _fill_step(template, use.facts)
        if not steps:
            return _LACKS_A_NAME
        if template.role in (StepRole.CHECK, StepRole.VERIFY):
            return ""
        is_restart = any(RESTART_GUARD in guards_of(step, template.acts) for step in steps)
        implied = [_START_COMMAND] if is_restart else []
        acts = (fill_shell(act, use.facts) or "" for act in (*template.commands, *template.acts, *implied))
        return self._prohibitions.reason_against(acts, {use.need, *(finding.id for finding in use.need.findings)})

    def _append(self, steps: Iterable[PlannedStep], skip: Skip | None = None) -> None:
        """Append the steps of one template, without those that were already taken since the last change."""
        previous_text = ""
        checks = self._find_last_checks(skip)
        for planned in steps:
            step = planned.step
            action = (step.node, step.command or step.text, step.expect)
            if action in self._since_last_change:
                continue
            if step.role in (StepRole.PROTECT, StepRole.CHANGE):
                self._since_last_change.clear()
            self._since_last_change.add(action)
            same_command = checks.setdefault((step.node, step.command), [])
            if not self._extend_check(step, same_command):
                same_command.insert(0, len(self.steps))
                numbered = replace(step, continues=step.text == previous_text)
                self.steps.append(planned._replace(step=numbered, skip=skip, skipped_by=frozenset(self._open_skips)))
            previous_text = step.text

    def _find_last_checks(self, skip: Skip | None) -> dict[tuple[str, str | None], list[int]]:
        """Return the positions of the checks with this skip that end the list, by node and command, the latest first."""
        checks: dict[tuple[str, str | None], list[int]] = {}
        for position in reversed(range(len(self.steps))):
            earlier = self.steps[position].step
            if earlier.role in (StepRole.PROTECT, StepRole.CHANGE) or self.steps[position].skip != skip:
                break
            checks.setdefault((earlier.node, earlier.command), []).append(position)
        return checks

    def _extend_check(self, step: RepairStep, same_command: Iterable[int]) -> bool:
        """Add a check to an earlier one with the same output and the same consequence, and return whether there is one."""
        if step.command is None or step.role in (StepRole.PROTECT, StepRole.CHANGE):
            return False
        for position in same_command:
            earlier = self.steps[position].step
            has_other_consequence = earlier.otherwise and step.otherwise not in ("", earlier.otherwise)
            if not has_other_consequence:
                extended = replace(
                    earlier,
                    text=_add_sentence(earlier.text, step.text),
                    expect=_add_sentence(earlier.expect, step.expect),
                    otherwise=_add_sentence(earlier.otherwise, step.otherwise),
                )
                self.steps[position] = self.steps[position]._replace(step=extended)
                return True
        return False


def _scope_of_skip(filled: Mapping[RepairStep, Sequence[_Use]]) -> str:
    """Return the words that limit a skip to the subject for which its check has failed, if there are several."""
    subjects = {(use.need, str(use.facts.get("guest", ""))) for uses in filled.values() for use in uses}
    if len(subjects) < 2:
        return ""
    guests = {guest for _, guest in subjects if guest}
    return "for that guest only" if len(guests) == len(subjects) else "for that one only"


def _add_sentence(text: str, sentence: str) -> str:
    return text if sentence in text else f"{text} {sentence}".strip()


def _select(template: ConditionalText, uses: Iterable[_Use]) -> list[_Use]:
    selected = [_Use(use.need, facts) for use in uses for facts in select_facts(template, use.facts)]
    return _with_lists(template.text, selected)


def _with_lists(text: str, uses: list[_Use]) -> list[_Use]:
    """Return the uses with the facts of a text that name all of their subjects."""
    # Each list is written once, because every use fills the text again.
    every = list_every(text, [use.facts for use in uses])
    lists = {fact: fill_text("{names}", {"names": names}) or "" for fact, names in every.items()}
    return [_Use(use.need, {**use.facts, **lists}) for use in uses] if lists else uses


def _write_texts(templates: Iterable[ConditionalText], uses: Sequence[_Use]) -> Iterator[str]:
    for template in templates:
        yield from filter(None, (fill_text(template.text, use.facts) for use in _select(template, uses)))


def _fill_step(template: StepTemplate, facts: RepairFacts) -> list[RepairStep]:
    """Return a step for each command of a template, or one for manual work, or nothing if a name is unusable."""
    if template.skip_past:
        facts = {**facts, NEXT_STEP: UNRESOLVED_STEP}
    text, expect, otherwise = (fill_text(part, facts) for part in (template.text, template.expect, template.otherwise))
    commands = [fill_shell(command, facts) for command in template.commands]
    if text is None or expect is None or otherwise is None or None in commands:
        return []
    node = fill_text(template.on, facts)
    step = RepairStep(template.role, text, _UNNAMED_NODE if node is None else node, None, expect, otherwise)
    step = replace(step, decides=template.decides)
    return [replace(step, command=command) for command in commands] or [step]


def _with_conditions(step: RepairStep, template: StepTemplate, uses: Sequence[_Use]) -> PlannedStep:
    """Return a step with what it needs and changes for all of its subjects."""
    needs = tuple(_fill_conditions(template.needs, uses))
    changes = tuple(_fill_conditions(template.changes, uses))
    is_risky = bool(risks_of_step(template))
    return with_command_effects(PlannedStep(step, needs, changes, template.hands_over, is_risky=is_risky))


def _fill_conditions(conditions: Iterable[PlanCondition], uses: Sequence[_Use]) -> Iterator[PlanCondition]:
    for condition in conditions:
        subjects = dict.fromkeys(fill_text(condition.subject, use.facts) for use in uses)
        yield from (condition._replace(subject=subject) for subject in subjects if subject is not None)


def _join_commands(filled: Mapping[RepairStep, Sequence[_Use]]) -> dict[RepairStep, list[_Use]]:
    """Return one command line for the steps that differ only in their commands."""
    joined = {}
    for bare, steps in group_by_key((replace(step, command=None), step) for step in filled).items():
        line = "; ".join(step.command or "" for step in steps)
        joined[replace(bare, command=line)] = [use for step in steps for use in filled[step]]
    return joined
