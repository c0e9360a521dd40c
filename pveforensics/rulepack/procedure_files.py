"""Reads the repair procedures of the built-in pack."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from pveforensics.model import RepairStage, StepRole
from pveforensics.model.plan_conditions import ConditionKind, PlanCondition
from pveforensics.rulepack import fields
from pveforensics.rulepack.fields import Required, Table, YamlPlace
from pveforensics.rulepack.load import load_entries
from pveforensics.rulepack.procedures import (
    FACT_NAME,
    ConditionalText,
    GuestStarts,
    Procedure,
    RepairExample,
    RepairRisk,
    RepairTrial,
    StepTemplate,
    TrialExtent,
)


def load_procedures(folder: Path) -> tuple[Procedure, ...]:
    """Return the procedures of a pack. Raises RulePackError with file, line and key."""
    procedures = load_entries([folder], "repairs/**/*.yaml", _parse_procedure)
    by_id = {procedure.id: procedure for procedure in procedures}
    for procedure in procedures:
        _check_includes(procedure, by_id, (procedure.id,))
    return procedures


def _check_includes(procedure: Procedure, by_id: Mapping[str, Procedure], including: tuple[str, ...]) -> None:
    for step in procedure.steps:
        if not step.include:
            continue
        origin = YamlPlace(procedure.path, step.line, "include")
        if step.include not in by_id:
            raise origin.error(f"unknown procedure '{step.include}'{fields.suggest_word(step.include, by_id)}")
        if step.include in including:
            raise origin.error(f"'{step.include}' includes itself")
        _check_includes(by_id[step.include], by_id, (*including, step.include))


def _parse_procedure(data: Any, origin: YamlPlace) -> Procedure:
    values = fields.parse_mapping(_PROCEDURE, data, origin)
    if "steps" not in values and ("goal" in values or "cautions" not in values):
        raise origin.error("a procedure needs `steps`, unless it is a fragment that only adds `cautions`")
    has_change = any(step.role is StepRole.CHANGE for step in values.get("steps", ()))
    if has_change and "goal" in values and "stage" not in values:
        raise origin.error("a repair that changes something needs a `stage`, which says what it restores or protects")
    return Procedure(path=origin.path, line=origin.line, **values)


def _parse_step(data: Any, origin: YamlPlace) -> StepTemplate:
    if isinstance(data, dict) and "include" in data:
        return StepTemplate(line=origin.line, **fields.parse_mapping(_INCLUDE, data, origin))
    values = fields.parse_mapping(_STEP, data, origin)
    return StepTemplate(commands=values.pop("command", ()), line=origin.line, **values)


def _parse_plan_condition(data: Any, origin: YamlPlace) -> PlanCondition:
    text = fields.parse_text(data, origin)
    try:
        return PlanCondition.parse(text)
    except ValueError:
        raise origin.error(f"'{text}' must begin with one of {', '.join(ConditionKind)}") from None


def _parse_conditional_text(data: Any, origin: YamlPlace) -> ConditionalText:
    if isinstance(data, str):
        return ConditionalText(text=fields.parse_text(data, origin))
    return ConditionalText(**fields.parse_mapping(_TEXT, data, origin))


def _parse_example(data: Any, origin: YamlPlace) -> RepairExample:
    values = fields.parse_mapping(_EXAMPLE, data, origin)
    expected = values.pop("expect")
    return RepairExample(fires=expected.pop("repair", True), line=origin.line, **expected, **values)


_TEXTS = fields.parse_one_or_more(fields.parse_text)
_CONDITIONS = fields.parse_one_or_more(fields.accept_name("a fact, or fact=value|value", f"{FACT_NAME}(=.*)?"))
CONDITIONS: Table = {"when": _CONDITIONS, "unless": _CONDITIONS}
_SELECTION: Table = {**CONDITIONS, "each": fields.parse_text, "pve": fields.parse_scalar}
_INCLUDE: Table = {
    **_SELECTION,
    **dict.fromkeys(("include", "name"), fields.parse_identifier),
    "given": fields.parse_named_texts,
}
_TEXT: Table = {**_SELECTION, "text": Required(fields.parse_text)}
_STEP: Table = {
    **_TEXT,
    "role": Required(fields.parse_member(StepRole)),
    **dict.fromkeys(("on", "expect", "otherwise"), fields.parse_text),
    **dict.fromkeys(("name", "skip_past"), fields.parse_identifier),
    **dict.fromkeys(("command", "acts"), _TEXTS),
    "risks": fields.parse_one_or_more(fields.parse_member(RepairRisk)),
    "allow": fields.parse_named_texts,
    **dict.fromkeys(("needs", "changes"), fields.parse_one_or_more(_parse_plan_condition)),
    **dict.fromkeys(("last", "hands_over", "decides"), fields.parse_flag),
}
_TRIAL: Table = {
    "extent": Required(fields.parse_member(TrialExtent)),
    **dict.fromkeys(("version", "limits", "stopped_when"), fields.parse_text),
}
_EXPECT: Table = {"repair": fields.parse_flag, **dict.fromkeys(("commands", "never", "says"), _TEXTS)}
_EXAMPLE: Table = {
    "name": Required(fields.parse_text),
    "base": fields.parse_identifier,
    **dict.fromkeys(("lines", "files"), fields.parse_named_texts),
    "expect": Required(fields.parse_into(dict, _EXPECT)),
}
_PROCEDURE: Table = {
    "id": Required(fields.parse_identifier),
    **CONDITIONS,
    "rules": fields.parse_one_or_more(fields.parse_identifier),
    "subject": fields.parse_text,
    "restores": fields.parse_capability,
    "answers": fields.parse_one_or_more(fields.parse_identifier),
    "starts": fields.parse_member(GuestStarts),
    "stage": fields.parse_member(RepairStage),
    **dict.fromkeys(("goal", "goal_many"), fields.parse_text),
    "table": fields.parse_named_texts,
    **dict.fromkeys(
        ("goal_when", "cautions", "afterward", "forbids"), fields.parse_one_or_more(_parse_conditional_text)
    ),
    "steps": fields.parse_one_or_more(_parse_step),
    "tested": fields.parse_into(RepairTrial, _TRIAL),
    "references": _TEXTS,
    "examples": fields.parse_list(_parse_example),
}
