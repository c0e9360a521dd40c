"""Formats the answers of `pveforensics explain` for the terminal and as JSON."""

from collections.abc import Iterator, Sequence
from typing import Any

from pveforensics.authoring.line_answers import LineAnswer
from pveforensics.findings.errors.error_parts import ErrorParts
from pveforensics.model.wording import count_words
from pveforensics.report.safe_text import as_one_line, shorten, wrap_lines
from pveforensics.rulepack.verdicts import LineVerdict

SCHEMA = "pveforensics.explain/1"

_MOST_UNKNOWN = 20
_MOST_RULES = 3
_LONGEST_LINE = 400  # characters
_NARROWEST, _WIDEST = 40, 120  # columns
_LABEL_WIDTH = 13

_VERDICT_WORDS = {LineVerdict.TROUBLE: "No.", LineVerdict.DEPENDS: "It depends.", LineVerdict.HARMLESS: "Yes."}
_AREAS = {
    "storage_failure": "storage",
    "hardware_error": "hardware",
    "network_failure": "the network",
    "replication_failure": "replication",
    "ha_failure": "HA",
    "task_failure": "an operation on a guest",
    "stuck_lock": "a lock",
    "service_failure": "a service",
    "resource_exhaustion": "a lack of resources",
    "kernel_crash": "the kernel",
    "misconfiguration": "the configuration",
}
_UNKNOWN_ADVICE = (
    "Unknown does not mean harmless. It only means that the rule pack has no signature for the message. "
    "To check it in context, analyze the whole log:"
)


def answers_document(answers: Sequence[LineAnswer]) -> dict[str, Any]:
    """Return the JSON document, which lists every unknown line."""
    return {"schema": SCHEMA, "messages": [_as_json(answer) for answer in answers]}


def _as_json(answer: LineAnswer) -> dict[str, Any]:
    entry = answer.entry
    return {
        "text": answer.text,
        "count": answer.count,
        "count_with_verdict": answer.count_with_verdict,
        "signature": answer.signature.id if answer.signature else None,
        "means": answer.means or None,
        "verdict": entry.verdict.value,
        "when": entry.when or None,
        "look": [{"text": look.text, "command": look.command} for look in entry.look],
        "rules": list(entry.rules),
        "structure": _parts_as_json(answer.parts) if answer.parts else None,
    }


def _parts_as_json(parts: ErrorParts) -> dict[str, str | None]:
    values = {"source": parts.source, "subject": parts.subject.label, "reason": parts.reason, "class": parts.class_}
    return {key: value or None for key, value in values.items()}


def answers_page(answers: Sequence[LineAnswer], columns: int) -> str:
    """Return the answers as text for a terminal. Log lines and commands are not wrapped, so that they can be copied."""
    width = min(max(columns, _NARROWEST), _WIDEST)
    blocks = [_known_block(answer, width) for answer in answers if answer.signature]
    if unknown := [answer for answer in answers if not answer.signature]:
        blocks.append(_unknown_block(unknown, width))
    return "\n\n".join("\n".join(block) for block in blocks)


def _known_block(answer: LineAnswer, width: int) -> Iterator[str]:
    entry = answer.entry
    yield _heading(answer)
    yield from _row("Means", answer.means, width)
    yield from _row("Harmless?", f"{_VERDICT_WORDS[entry.verdict]} {entry.when}", width)
    for number, look in enumerate(entry.look):
        yield from _row("" if number else "What to do", look.text, width)
        yield f"{_label('')}  {as_one_line(look.command)}"
    for number, rule in enumerate(entry.rules[:_MOST_RULES]):
        yield f"{_label('' if number else 'More')}pveforensics rules show {rule}"


def _unknown_block(answers: Sequence[LineAnswer], width: int) -> Iterator[str]:
    yield f"Unknown ({count_words(sum(answer.count for answer in answers), 'line')})"
    for answer in answers[:_MOST_UNKNOWN]:
        yield f"  {_heading(answer)}"
        if answer.parts:
            yield from (f"  {row}" for row in _rows_of_parts(answer.parts, width - 2))
    if hidden := sum(answer.count for answer in answers[_MOST_UNKNOWN:]):
        yield f"  ... and {count_words(hidden, 'more unknown line')}. Use --json to list all of them."
    yield ""
    yield from wrap_lines(_UNKNOWN_ADVICE, width)
    yield "  pveforensics analyze LOGFILE"


def _rows_of_parts(parts: ErrorParts, width: int) -> Iterator[str]:
    """Yield what the structure of an unknown error shows."""
    area = f"Likely {_AREAS[parts.class_]}, because {parts.because}." if parts.class_ in _AREAS else ""
    rows = {"Source": parts.source, "Subject": parts.subject.label, "Reason": parts.reason, "Area": area}
    for label, text in rows.items():
        if text:
            yield from _row(label, as_one_line(text), width)


def _heading(answer: LineAnswer) -> str:
    """Return the message with its program and count, such as `Retransmit List: 4a1f  (corosync, 40 times)`."""
    notes = [as_one_line(answer.program)] if answer.program else []
    if answer.count_with_verdict < answer.count:
        notes.append(f"this verdict applies to {answer.count_with_verdict:,} of {answer.count:,} similar lines")
    elif answer.count > 1:
        notes.append(f"{answer.count:,} times")
    message = as_one_line(shorten(answer.message.strip() or answer.text, _LONGEST_LINE))
    return f"{message}  ({', '.join(notes)})" if notes else message


def _row(label: str, text: str, width: int) -> list[str]:
    return wrap_lines(text, width, _label(label), _label(""))


def _label(label: str) -> str:
    return f"  {label}".ljust(_LABEL_WIDTH)
