"""Turns the steps of a fix into its text, commands and cautions, with the templates in `rules/fixes.yaml`."""

import functools
import shlex
import string
from collections.abc import Iterable, Mapping, Sequence

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.model import join_names
from pveforensics.model.wording import count_words, guest_label, sort_names
from pveforensics.resources import rules_folder
from pveforensics.setup.collected.configuration import Configuration
from pveforensics.whatif.fixes.draft import FixStep

ANY_NODE = "any node"
_MOST_NAMED_GUESTS = 3


class FixTemplate(Struct, frozen=True, forbid_unknown_fields=True):
    """An entry of `rules/fixes.yaml`. `guest_command` is run for each guest, after `command`."""

    text: str
    on: str = ANY_NODE
    command: str = ""
    guest_command: str = ""
    caution: str = ""
    checks: str = ""
    command_from: str = ""


class SharedStep(Struct, frozen=True):
    """The parts of a repair procedure's step that a fix shows."""

    on: str
    command: str
    expect: str = ""


class _SharedProcedure(Struct, frozen=True):
    steps: tuple[SharedStep, ...]


class FixText(Struct, frozen=True):
    """A fix as it is shown. Each line of `command` is run on `node`. Equal fixes of several scenarios compare equal."""

    text: str
    node: str = ""
    command: str = ""
    caution: str = ""


@functools.cache
def fix_templates() -> Mapping[str, FixTemplate]:
    """Return the shipped templates by key."""
    templates = msgspec.convert(_read_rule_file("fixes.yaml"), dict[str, FixTemplate])
    return {key: _with_shared_command(template) for key, template in templates.items()}


def _read_rule_file(name: str) -> object:
    from pveforensics.rulepack.yamlfile import load_yaml  # noqa: PLC0415 - Most analyses propose no fix.

    return load_yaml(rules_folder() / name)


def _with_shared_command(template: FixTemplate) -> FixTemplate:
    if not template.command_from:
        return template
    (step,) = _read_steps(template.command_from)
    return replace(template, command=step.command)


@functools.cache
def _live_checks(key: str) -> tuple[SharedStep, ...]:
    """Return the checks that precede a template's command, because a guest may have moved since the collection."""
    procedure = fix_templates()[key].checks
    return _read_steps(procedure) if procedure else ()


def _read_steps(procedure: str) -> tuple[SharedStep, ...]:
    return msgspec.convert(_read_rule_file(f"repairs/{procedure}.yaml"), _SharedProcedure).steps


def write_fix(configuration: Configuration, steps: Sequence[FixStep]) -> FixText:
    """Return one fix for the steps. Steps that differ only in their guests share a sentence."""
    sentences = []
    cautions = []
    for same in group_by_key((sentence_key(step), step) for step in steps).values():
        template = fix_templates()[same[0].key]
        values = {
            **same[0].values,
            "guests": _name_guests(configuration, (sid for step in same for sid in step.guests)),
        }
        sentences.append(template.text.format_map(values))
        if checks := _live_checks(same[0].key):
            cautions.append("Run the commands one at a time.")
            cautions += (f"Continue only if {check.expect.format_map(values)}" for check in checks)
        cautions.append(template.caution.format_map(values))
    node, command = _script(steps)
    return FixText(". ".join(sentences), node, command, " ".join(filter(None, dict.fromkeys(cautions))))


def sentence_key(step: FixStep) -> tuple[str, ...]:
    """Return a key that is equal for steps whose text and caution differ only in their guests."""
    return step.key, *(step.values[name] for name in _prose_placeholders(step.key))


def node_to_run_on(step: FixStep) -> str:
    """Return the node on which the command of a step works, or `ANY_NODE`."""
    return fix_templates()[step.key].on.format_map(step.values)


@functools.cache
def _prose_placeholders(key: str) -> tuple[str, ...]:
    template = fix_templates()[key]
    names = (name for _, name, _, _ in string.Formatter().parse(template.text + template.caution))
    return tuple(name for name in names if name and name != "guests")


def _name_guests(configuration: Configuration, guests: Iterable[str]) -> str:
    sids = sort_names(guests)
    if len(sids) > _MOST_NAMED_GUESTS:
        return count_words(len(sids), "guest")
    return join_names(
        [guest_label(sid, configuration.guests[sid].name if sid in configuration.guests else "") for sid in sids], None
    )


def _script(steps: Sequence[FixStep]) -> tuple[str, str]:
    """Return the node on which to type the commands, and their lines. Commands for further nodes use `ssh`."""
    commands = [command for step in steps for command in _commands(step)]
    # The later commands depend on the earlier ones, so none is given if one cannot be.
    if not commands or not all(map(_is_safe_to_type, steps)):
        return "", ""
    first_node = next((node for node, _ in commands if node != ANY_NODE), ANY_NODE)
    lines = (line if node in (first_node, ANY_NODE) else shlex.join(["ssh", node, line]) for node, line in commands)
    return first_node, "\n".join(dict.fromkeys(lines))


def _is_safe_to_type(step: FixStep) -> bool:
    """Return whether no value from the bundle has a control character or could be read as an option."""
    return all(value.isprintable() and not value.startswith("-") for value in (*step.values.values(), *step.guests))


def _commands(step: FixStep) -> list[tuple[str, str]]:
    """Return the node and the line of each command of a step, beginning with its checks."""
    template = fix_templates()[step.key]
    quoted = {name: shlex.quote(value) for name, value in step.values.items()}
    lines = [template.command.format_map(quoted)]
    if template.guest_command:
        lines += (template.guest_command.format_map({**quoted, "guest": shlex.quote(sid)}) for sid in step.guests)
    nodes = {**step.values, "source": step.values.get("home", "")}
    checks = [(check.on.format_map(nodes), check.command.format_map(quoted)) for check in _live_checks(step.key)]
    return [*checks, *((node_to_run_on(step), line) for line in lines if line)]
