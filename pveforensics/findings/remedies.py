"""Fills in the remedies of a finding. A command is either safe to type as it is, or omitted."""

import functools
import re
import shlex
from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.findings.conditions import Passes, check_fields
from pveforensics.findings.sentences import OPTIONAL, UNKNOWN_NODE, UNKNOWN_TIME, SentenceWords
from pveforensics.model import NO_FIELDS, Precondition, Remedy
from pveforensics.rulepack.clauses import PLACEHOLDER, WORDS, RemedyTemplate
from pveforensics.timebase import SECOND, Instant

# A rule may put a placeholder in quotes. These are removed, because the value is quoted as needed.
_QUOTED = re.compile(r"""(['"])(\{[^{}]*\})\1""")
_PLAIN = re.compile(r"[\w.:/@%+=,-]+", re.ASCII)  # A shell takes these characters literally in any position.
# This matches the beginning of a command that has no open quote.
_CLOSED = LazyPattern(r"""(?:[^'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")*+""", re.DOTALL)
# This matches the beginning of a command after which a storage ID follows.
_BEFORE_STORAGE_ID = LazyPattern(r"(?:\bpvesm (?:set|remove|list|alloc|prune-backups) |--storage[ =]|/mnt/pve/)$")
_STORAGE_ID = re.compile(r"[A-Za-z][\w.-]*", re.ASCII)

_NOUNS = "guest|VM|CT|job|pool|storage|datastore|volume group|volume|snapshot|disk|drive|device|NIC|bond|bridge|port"
_NAMED_THING = LazyPattern(rf"(?:\b(?:[Tt]he )?(?P<noun>{_NOUNS}) )?(?P<placeholder>{PLACEHOLDER.pattern})")
"""This matches a placeholder, together with the noun before it that says what it names, as in `pool {x.fields.pool}`."""

_NAMES_BY_DESCRIPTION = {
    "the guest": ("guests", "guest", "sid", "vmid"),
    "the node in question": ("node", "home", "host", "from", "suspect", "node_before", "node_after"),
    "the other nodes": ("peer_names",),
    "the source node": ("source",),
    "the target node": ("target",),
    "the server": ("server",),
    "the address": ("address",),
    "the service": ("unit",),
    "the storage": ("storage",),
    "the pool": ("pool",),
    "the disk": ("disk",),
    "the device": ("dev", "device"),
    "the interface": ("card", "iface", "ifname"),
    "the bond": ("bond",),
    "the bridge": ("bridge",),
    "the path in the error": ("path",),
    "the time of the incident": ("start", "at", "end"),
}
_DESCRIPTIONS = {name: description for description, names in _NAMES_BY_DESCRIPTION.items() for name in names}


def write_remedies(
    templates: tuple[RemedyTemplate, ...], wording: SentenceWords, fields: Mapping[str, str] = NO_FIELDS, *, over: bool
) -> tuple[Remedy, ...]:
    """Return the remedies that fit the fields of the rule's first match and have a text.

    If the problem is `over`, the remedies that apply only while it lasts are omitted.
    """
    fitting = (each for each in templates if check_fields(each.where, fields) is not Passes.NO)
    written = (_write(each, wording) for each in fitting if not (over and each.lasting))
    return tuple(each for each in written if each.text)


def _write(template: Remedy, wording: SentenceWords) -> Remedy:
    """Return the remedy of a template with its placeholders filled in. Commands with unknown values are omitted."""
    node = (template.node and wording.value(template.node)) or ""
    caution = write_step_text(template.caution, wording)
    lacks_its_caution = not caution and bool(wording.fill(template.caution))
    return Remedy(
        text="" if lacks_its_caution else write_step_text(template.text, wording),
        step=template.step,
        command=fill_command(template.command, wording),
        caution=caution,
        node="" if node == UNKNOWN_NODE else node,
        expect=write_step_text(template.expect, wording),
        pve=template.pve,
        standalone=write_step_text(template.standalone, wording),
        acts=tuple(filter(None, (fill_command(each, wording) for each in template.acts))),
        forbids=tuple(filter(None, (fill_command(each, wording) for each in template.forbids))),
        haste=template.haste,
        while_down=template.while_down,
        while_offline=template.while_offline,
        while_same_boot=template.while_same_boot,
        follows_check=template.follows_check,
        reaches=wording.value(template.reaches) or "",
        lasting=template.lasting,
        goal=wording.value(template.goal) or "",
        cause=template.cause,
        aim=template.aim,
        requires=_write_precondition(template.requires, wording) if template.requires else None,
    )


def _write_precondition(template: Precondition, wording: SentenceWords) -> Precondition:
    return replace(template, check=_write(template.check, wording), otherwise=wording.fill(template.otherwise))


def fill_command(template: str, wording: SentenceWords) -> str:
    """Return the command with each value as one argument.

    The result is empty if a value is unknown, or if a shell could take text from a log for more than a value.
    """

    def keep_if_known(optional: re.Match[str]) -> str:
        content = optional[1]
        return content if fill_command(content, wording) else ""

    if "[[" in template:
        template = OPTIONAL.sub(keep_if_known, template)
    pieces, rest = _split_command(template)
    command = ""
    for literal, placeholder in pieces:
        command += literal
        argument = as_argument(_command_value(placeholder, wording, command), command)
        if not argument:
            return ""
        command += argument
    return (command + rest).strip()


@functools.cache
def _split_command(template: str) -> tuple[tuple[tuple[str, re.Match[str]], ...], str]:
    """Return each placeholder of a command with the text before it, and the text after the last one."""
    template = _QUOTED.sub(_unquote_placeholder, template)
    pieces = []
    position = 0
    for placeholder in PLACEHOLDER.finditer(template):
        if _is_placeholder(placeholder[0]):
            pieces.append((template[position : placeholder.start()], placeholder))
            position = placeholder.end()
    return tuple(pieces), template[position:]


def _unquote_placeholder(quoted: re.Match[str]) -> str:
    """Return a placeholder without the quotes around it. Other text in braces, such as an awk program, keeps them."""
    content = quoted[2]
    return content if _is_placeholder(content) else quoted[0]


def _command_value(placeholder: re.Match[str], wording: SentenceWords, command: str) -> str:
    """Return the value of a placeholder that follows `command`, or an empty string if it is unknown."""
    name, part = placeholder.groups(default="")
    moment = wording.moment(name, part)
    if not moment:
        value = wording.value(placeholder[0]) or ""
        return "" if value == UNKNOWN_NODE else value
    value = _time_argument(moment, command)
    # Without a zone, the node reads the time as its own local time, which is how it logged it.
    return value.removesuffix(" UTC") if wording.is_zone_guessed(name, moment) else value


def as_argument(value: str, command: str) -> str:
    """Return a value in a form that is safe to append to `command`, or an empty string if there is none."""
    begins_word = not command.rstrip("'\"")[-1:].strip()
    looks_like_option = begins_word and value.startswith("-")
    if not value or not value.isprintable() or looks_like_option:
        return ""
    # An address, a path, a phrase or a list of several storages is not an ID.
    if _BEFORE_STORAGE_ID.search(command) and not _STORAGE_ID.fullmatch(value):
        return ""
    if _PLAIN.fullmatch(value):
        return value
    # Quoting protects a value only outside of other quotes.
    return shlex.quote(value) if _CLOSED.fullmatch(command) else ""


def _time_argument(moment: Instant, command: str) -> str:
    """Return a time for a command. `--since` and `--until` are widened so that they include the line itself."""
    margin_us = moment.error_us if moment.is_approximate else 0
    if command.endswith("--until "):
        return Instant(moment.us + margin_us + SECOND).utc_words()
    return Instant(moment.us - (margin_us if command.endswith("--since ") else 0)).utc_words()


def extend_until(command: str, last_line: Instant, last_seen: Instant) -> str:
    """Return a command that reads a journal up to `last_seen`, if it would otherwise stop at `last_line`."""
    old, new = (_time_argument(moment, "--until ").removesuffix(" UTC") for moment in (last_line, last_seen))
    return command.replace(f"--until '{old}", f"--until '{new}")


def _is_placeholder(text: str) -> bool:
    """Return False for braces that belong to the command, as in `awk '{print}'`."""
    found = PLACEHOLDER.fullmatch(text)
    return found is not None and (found[2] is not None or found[1] in WORDS)


def write_step_text(template: str, wording: SentenceWords) -> str:
    """Return a sentence of an action, in which a description such as "the guest" replaces each unknown name.

    The result is empty if an unknown value, such as a number, cannot be described.
    """
    text = wording.fill(template)
    if UNKNOWN_NODE not in text:
        return text

    def keep_if_known(optional: re.Match[str]) -> str:
        is_known = wording.value(optional[1]) is not None and not _has_unknown_value(optional[1], wording)
        return optional[1] if is_known else ""

    def describe(thing: re.Match[str]) -> str:
        if not _has_unknown_value(thing["placeholder"], wording):
            return thing[0]
        name = thing["placeholder"].strip("{}").rpartition(".")[2]
        description = f"the {thing['noun']}" if thing["noun"] else _DESCRIPTIONS.get(name, thing[0])
        return f"T{description[1:]}" if thing.start() == 0 and description.startswith("the ") else description

    described = _NAMED_THING.sub(describe, OPTIONAL.sub(keep_if_known, template))
    return "" if _has_unknown_value(described, wording) else wording.fill(described)


def _has_unknown_value(template: str, wording: SentenceWords) -> bool:
    """Return whether a placeholder would be shown as "unknown", which a tracker can also give as the value itself."""
    shown = (wording.fill(found[0]) for found in PLACEHOLDER.finditer(template))
    return any(value in (UNKNOWN_NODE, UNKNOWN_TIME) for value in shown)
