"""Checks the commands of remedies, which an admin will type into a root shell."""

import functools
import re
from collections.abc import Iterator

import msgspec
from msgspec import Struct

from pveforensics.model.advice import FixAim
from pveforensics.resources import rules_folder
from pveforensics.rulepack.clauses import STEP_KEYS, RemedyTemplate, placeholders
from pveforensics.rulepack.yamlfile import load_yaml

OWN_PROGRAM = "pveforensics"
"""This program is run on the admin's own machine, so a node need not have it."""


class CommandCheck(Struct, frozen=True):
    """A pattern that a command must not contain, with the reason.

    It applies to the kinds of remedy in `steps`. With `in_quotes`, it also applies to quoted text.
    """

    match: str
    why: str
    name: str = ""
    steps: tuple[str, ...] = tuple(STEP_KEYS.values())
    in_quotes: bool = True
    strict: bool = False


class KnownCommands(Struct, frozen=True):
    """The content of `rules/commands.yaml`."""

    programs: str
    dangerous: tuple[CommandCheck, ...]
    guarded: tuple[CommandCheck, ...]
    changing: str
    refused: tuple[CommandCheck, ...]


@functools.cache
def known_commands() -> KnownCommands:
    """Return the list of commands that this version ships."""
    return msgspec.convert(load_yaml(rules_folder() / "commands.yaml"), KnownCommands)


_SEPARATOR = re.compile(r"\|\||&&|[|;\n]|\$\(")
_QUOTED_TEXT = re.compile(r"'[^']*'|\"[^\"]*\"")
_GUEST_TOOL = re.compile(r"\{(?:\w+\.fields\.)?tool\}")
_BEFORE_PROGRAM = re.compile(
    r"^(?:\(|\{|!|do|then|else|while|until|if|timeout(?: -k \d+)?(?: -s \w+)? \d+|sudo|xargs(?: -\S+)*|\w+=\S*)\s+"
)


def why_dangerous(command: str, *, only_strict: bool = False) -> str:
    """Return why a command is dangerous, or an empty string. The strict checks also fail a user's pack."""
    bare = _QUOTED_TEXT.sub("''", command)  # Quoted text, such as a `grep` pattern, is not a command.
    checks = (check for check in known_commands().dangerous if check.strict or not only_strict)
    return next((check.why for check in checks if re.search(check.match, bare)), "")


def safety_problems(remedy: RemedyTemplate) -> Iterator[str]:
    """Yield the problems of the check in a remedy's `requires`, and a message for each safeguard that it lacks."""
    if remedy.requires:
        check = remedy.requires.check
        yield from remedy_problems(RemedyTemplate(check.text, check.step, check.command, node=check.node))
    command = _GUEST_TOOL.sub("qm", _QUOTED_TEXT.sub("''", remedy.command))
    dangers = (check.why for check in known_commands().guarded if re.search(check.match, command))
    danger = next(dangers, "")
    if danger and remedy.requires is None:
        yield f"{remedy.key}: `{remedy.command}` needs a precondition under `requires`, because {danger}"
    limits = (remedy.lasting, remedy.while_down, remedy.while_offline, remedy.while_same_boot)
    is_limited = any(limits) or "passed" in remedy.allow
    if remedy.step == "press" and not is_limited and re.search(known_commands().changing, command):
        yield f"fix: `{remedy.command}` needs `while`, so that it is not recommended after the problem has passed"


def aim_problems(remedy: RemedyTemplate) -> Iterator[str]:
    """Yield a message if a step that changes something has no aim, or one with which a recovery would cost data."""
    is_change = remedy.step == "press" or (remedy.step == "hold" and bool(remedy.command))
    if is_change and remedy.aim is None:
        yield f"{remedy.key}: `{remedy.text}` needs an `aim`, which is one of {', '.join(FixAim)}"
    if remedy.aim is FixAim.RESTORE and remedy.haste in ("overwritten", "doubtful"):
        yield f"{remedy.key}: `{remedy.text}` concerns data at risk, so its aim must be `protect_data`"


def remedy_problems(remedy: RemedyTemplate) -> Iterator[str]:
    """Yield a message for each problem of a remedy's command, except for the checks that it lists under `allow`."""
    command = remedy.command
    if not command:
        return
    if remedy.step == "look" and (danger := why_dangerous(command)):
        yield f"diagnose: `{command}` is not read-only, because {danger}"
    if not remedy.node and "node" not in remedy.allow:
        yield (
            f"{remedy.key}: `{command}` does not specify where to run it. "
            'Add `on: "{node}"` (or `any node`, or `your own machine`)'
        )
    for check in _violated_checks(remedy):
        yield f"{remedy.key}: `{command}`: {check.why}"
    for program in _missing_programs(remedy):
        yield f"{remedy.key}: `{program}` is not installed with Proxmox VE 7, 8 and 9"
    if many := [name for name, part in placeholders(command) if not part and name in ("nodes", "guests")]:
        yield f"{remedy.key}: `{{{many[0]}}}` can expand to several names, but the command accepts only one"


def _violated_checks(remedy: RemedyTemplate) -> Iterator[CommandCheck]:
    """Yield the refused patterns that a remedy's command contains."""
    without_quoted_text = _QUOTED_TEXT.sub("''", remedy.command)
    for check in known_commands().refused:
        applies = remedy.key in check.steps and check.name not in remedy.allow
        text = remedy.command if check.in_quotes else without_quoted_text
        if applies and re.search(check.match, text):
            yield check


def _missing_programs(remedy: RemedyTemplate) -> list[str]:
    """Return the programs of a remedy's command that may not be installed where it is run."""
    if "program" in remedy.allow:
        return []
    installed = set(known_commands().programs.split())
    if remedy.node == "your own machine":
        installed.add(OWN_PROGRAM)
    return [program for program in programs_of(remedy.command) if program not in installed]


def programs_of(command: str) -> tuple[str, ...]:
    """Return the programs that a command line calls, each once.

    For example, `timeout 5 /usr/bin/df | grep nfs` gives `df` and `grep`. Wrappers such as `sudo`, variable
    assignments, shell keywords, placeholders and quoted text are skipped.
    """
    names: dict[str, None] = {}
    for part in _SEPARATOR.split(_QUOTED_TEXT.sub("''", command)):
        rest = part.strip().strip("()")
        while (found := _BEFORE_PROGRAM.match(rest)) is not None:
            rest = rest[found.end() :].lstrip()
        name = rest.split(maxsplit=1)[0] if rest else ""
        if name not in ("done", "fi", "for", "read", "esac", "case", "") and not name.startswith(("{", "'", "-", "#")):
            names[name.rpartition("/")[2]] = None
    return tuple(names)
