"""Reads the file of `--accept`, which lists known findings with a reason and an expiry date."""

import datetime
import difflib
import re
import warnings
from pathlib import Path
from typing import Any

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.user_text import plain_spacing
from pveforensics.errors import AcceptWarning, RulePackError, UsageError
from pveforensics.findings.acceptance.accepted import AcceptEntry
from pveforensics.model import Acceptance, Options
from pveforensics.rulepack import RulePack, fields
from pveforensics.rulepack.fields import Required, YamlPlace
from pveforensics.rulepack.yamlfile import YamlList, decode_yaml, parse_yaml

ACCEPT_SCHEMA = "pveforensics.accept/1"

_MOST_BYTES = 1 << 20
_GUEST = LazyPattern(r"(?:(?:guest:)?(vm|ct|qemu|lxc)(?:: ?|[ /]))?(\d+)\b(?: \([^()]*\))?", re.IGNORECASE)
_GUEST_PREFIXES = {"": "", "vm": "vm:", "qemu": "vm:", "ct": "ct:", "lxc": "ct:"}


def load_entries(options: Options, pack: RulePack) -> tuple[AcceptEntry, ...]:
    """Return the entries that hold on the day of the run, and warn about each expired one. Raises UsageError."""
    if options.accept is None:
        return ()
    data = _read_file(options.accept) if options.accept_text is None else options.accept_text.encode()
    rules = frozenset(name for rule in pack.rules for name in (rule.id, *rule.traits.split_from))
    try:
        entries = _parse_entries(data, options.accept, rules)
    except RulePackError as error:  # The parsers are those of rule files, but this file is an option.
        raise UsageError(str(error)) from error
    # Both `now` and `expires` begin with an ISO date in UTC, so they compare as text.
    today = (options.now or datetime.datetime.now(datetime.UTC).isoformat())[: len("YYYY-MM-DD")]
    valid = []
    for entry in entries:
        expires = entry.acceptance.expires
        if expires is None or today <= expires:
            valid.append(entry)
            continue
        message = f"{entry.origin}: The entry for {entry.rule} expired on {expires} and has no effect."
        warnings.warn(AcceptWarning(message, key=f"expired {expires} {entry.rule} {entry.subjects}"), stacklevel=2)
    return tuple(valid)


def _read_file(path: str) -> bytes:
    try:
        with Path(path).open("rb") as file:
            data = file.read(_MOST_BYTES + 1)
    except OSError as error:
        raise UsageError(f"--accept {path}: The file cannot be read: {error.strerror or error}.") from error
    if len(data) > _MOST_BYTES:
        raise UsageError(f"--accept {path}: The file is larger than 1 MiB, so it is not a list of accepted findings.")
    return data


def _parse_entries(data: bytes, path: str, rules: frozenset[str]) -> list[AcceptEntry]:
    """Return the entries of a file, which may have none."""
    if not data:
        return []
    items = parse_yaml(decode_yaml(data, f"--accept {path}: The file", ACCEPT_SCHEMA), path)
    if items is None:
        return []
    if not isinstance(items, YamlList):
        origin = YamlPlace(path, getattr(items, "line", 1))
        raise origin.error("expected a list of entries that each begin with '- rule:'")
    return [_parse_entry(item, YamlPlace(path, line), rules) for item, line in zip(items, items.lines, strict=True)]


def _parse_entry(item: Any, origin: YamlPlace, rules: frozenset[str]) -> AcceptEntry:
    """Return one entry. An error names the line on which the entry begins, and the line of the key if that differs."""
    location = f"{origin.path}:{origin.line}"
    try:
        values = fields.parse_mapping(_KEYS, item, origin)
    except RulePackError as error:
        line, _, problem = str(error).removeprefix(f"{origin.path}:").partition(": ")
        detail = "" if line == str(origin.line) else f" (at {origin.path}:{line})"
        raise origin.error(f"{problem}{detail}") from error
    if values["rule"] not in rules:
        raise replace(origin, key="rule").error(_describe_unknown_rule(values["rule"], rules))
    acceptance = Acceptance(" ".join(values["reason"].split()), values.get("expires"))
    subjects = tuple(name for typed in values.get("subject", ()) for name in _split_subject(typed))
    return AcceptEntry(values["rule"], subjects, acceptance, location)


def _split_subject(typed: str) -> list[str]:
    """Return the names in a list without brackets. Spaces separate only guests, because `sda on pve1` is one thing."""
    names = []
    for item in re.split(r"[,;]| and ", typed):
        if _GUEST.sub("", item).strip():
            names.append(item.strip())
        else:
            names += [f"{_GUEST_PREFIXES[kind.lower()]}{vmid}" for kind, vmid in _GUEST.findall(item)]
    # The name of one thing may contain a separator, and an entry without any name would cover every finding.
    return list(dict.fromkeys([*names, typed]))


def _describe_unknown_rule(rule: str, rules: frozenset[str]) -> str:
    nearest = difflib.get_close_matches(rule.lower(), sorted(rules), n=1, cutoff=0.3)
    hint = f"did you mean '{nearest[0]}'?" if nearest else "`pveforensics rules list` shows all rules"
    return f"unknown rule {rule[:80]!r}; {hint}"


def _is_date(value: Any) -> bool:
    if not isinstance(value, str) or not re.fullmatch(r"\d{4}-\d\d-\d\d", value):
        return False
    try:
        datetime.date.fromisoformat(value)
    except ValueError:
        return False
    return True


def _is_text(value: Any) -> bool:
    """Return whether a value is text that is not blank. YAML reads a bare VMID or ticket number as an integer."""
    return type(value) in (str, int) and bool(str(value).strip())


def _as_name(value: Any) -> str:
    """Return a subject without the spaces and marks of pasted text, with which it would never match."""
    return plain_spacing(str(value)).strip()


_KEYS: fields.Table = {
    "rule": Required(fields.parse_text),
    "subject": fields.parse_one_or_more(fields.accept("a guest, node, storage or job", _is_text, _as_name)),
    "reason": Required(fields.accept("a text that says why the finding is accepted", _is_text, str)),
    "expires": fields.accept("a date such as 2027-03-31", _is_date),
}
