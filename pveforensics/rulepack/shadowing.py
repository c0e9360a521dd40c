"""Keeps a user's signature working when a built-in one matches the same message.

A line yields the event of the first signature that matches it, and built-in signatures come first. The event of the
user's signature is therefore derived from the built-in event.
"""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.raw_lines import shown_fields
from pveforensics.model import Event
from pveforensics.rulepack.signatures import Signature

_TAG = LazyPattern(r"(?<!\S)(?P<program>[^\s:\[]+)(?:\[(?P<pid>\d+)\])?: ")
_UPTIME = re.compile(r"^\[ *\d+\.\d+\] ")


def mark_shadowed(signatures: Sequence[Signature], builtin: Path) -> tuple[Signature, ...]:
    """Return the signatures with `shadowed_by` set. Long logs are searched for every line of a shadowing signature."""
    earlier_builtin: list[Signature] = []
    marked = []
    for signature in signatures:
        if Path(signature.path).is_relative_to(builtin):
            earlier_builtin.append(signature)
            marked.append(signature)
        else:
            marked.append(replace(signature, shadowed_by=_find_shadowing(signature, earlier_builtin)))
    shadowing = {name for signature in marked for name in signature.shadowed_by}
    return tuple(
        replace(signature, timeline=False, everyday=None) if signature.id in shadowing else signature
        for signature in marked
    )


def _find_shadowing(signature: Signature, earlier: Sequence[Signature]) -> tuple[str, ...]:
    """Return the ids of the signatures that match one of the samples."""
    return tuple(other.id for other in earlier if any(search_line(other, sample.line) for sample in signature.samples))


def search_line(signature: Signature, line: str) -> re.Match[str] | None:
    """Match a log line, both as a message behind a tag and as a bare message."""
    tag = _TAG.search(line)
    if tag and signature.may_be_tried(tag["program"], tag["pid"] or ""):
        return signature.search(_UPTIME.sub("", line[tag.end() :]))
    is_bare = tag is None or bool(_UPTIME.match(line))
    return signature.search(_UPTIME.sub("", line)) if is_bare else None


def add_shadowed_events(events: Sequence[Event], signatures: Sequence[Signature]) -> tuple[Event, ...]:
    """Return the events, each followed by the event that a user's signature would have given for its line."""
    shadowed = group_by_key((name, signature) for signature in signatures for name in signature.shadowed_by)
    if not shadowed:
        return tuple(events)
    return tuple(result for event in events for result in _with_derived(event, shadowed.get(event.signature, ())))


def _with_derived(event: Event, shadowed: Sequence[Signature]) -> Iterator[Event]:
    yield event
    for signature in shadowed:
        match = search_line(signature, event.evidence[0].text) if event.evidence else None
        if match and signature.kind != event.kind:
            fields = {name: value for name, value in match.groupdict().items() if value is not None}
            shown = shown_fields(fields, event.evidence[0].text)
            yield replace(event, kind=signature.kind, signature=signature.id, fields=shown)
            return
