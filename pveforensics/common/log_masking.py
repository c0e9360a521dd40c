"""Masks a whole log as `collect` does: secrets and notes go, and all other text stays.

This is the counterpart of `collector/collect_parts/masking/lines.pl`. Both take their expressions from masking.toml.
"""

import re

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.marks import MASK, WITHHELD
from pveforensics.common.masking import forms_of_notes, mask_forms, rest_of_note

_MOST_KEY_LINES = 200
_KEY_BEGINS = LazyPattern(r"-----BEGIN [A-Za-z0-9 ]*(?:PRIVATE|Static|CERTIFICATE)[A-Za-z0-9 ]*-----\r?$")
_KEY_LINE = LazyPattern(r"(^\s*|: )(?!-----)[\w+/=-]{4,}(?=\s*$)")
_AFTER_LAST_MATCH = r"\G(?!^)"


def _for_python(expression: str, after_last_match: str = "") -> LazyPattern:
    r"""Return a pattern for an expression with Perl's \K and \G. Its group `note` marks the start of the note."""
    return LazyPattern(expression.replace(r"\K", "(?P<note>)").replace(_AFTER_LAST_MATCH, after_last_match))


class _NoteForm:
    """One way in which a line repeats notes. A command can have several."""

    def __init__(self, needed: str, expression: str) -> None:
        self._needed = needed.split("|")
        self._first = _for_python(expression, "(?!)")
        self._further = _for_python(expression)

    def withhold(self, line: str) -> str | None:
        """Return the line without its notes, or None if it has none."""
        if not any(map(line.lower().__contains__, self._needed)):
            return None
        parts, done = [], 0
        found = self._first.search(line)
        while found:
            parts += [line[done : found.start("note")], WITHHELD]
            done = found.end()
            found = self._further.match(line, done) or self._first.search(line, done)
        return "".join(parts) + line[done:] if parts else None


_NOTE_FORMS = tuple(_NoteForm(*form) for form in forms_of_notes())
_REST_OF_NOTE = _for_python(rest_of_note())


class LogMasker:
    """Masks the consecutive messages of one log. A note ends with its message, but a private key can span several."""

    def __init__(self) -> None:
        self._key_lines_left = 0

    def mask(self, message: str) -> str:
        """Return the next message without its secrets and notes."""
        lines = []
        is_in_note = False
        for logged in message.split("\n"):
            line = mask_forms(self._without_key(logged))
            if is_in_note:
                line = _REST_OF_NOTE.sub(_withhold_note, line)
            else:
                line, is_in_note = _without_notes(line)
            lines.append(line)
        return "\n".join(lines)

    def _without_key(self, line: str) -> str:
        if self._key_lines_left:
            self._key_lines_left = 0 if "-----END" in line else self._key_lines_left - 1
            line = _KEY_LINE.sub(rf"\1{MASK}", line)
        if "-----BEGIN" in line and _KEY_BEGINS.search(line):
            self._key_lines_left = _MOST_KEY_LINES
        return line


def _without_notes(line: str) -> tuple[str, bool]:
    """Return a line without its notes, and whether it had any."""
    has_note = False
    for form in _NOTE_FORMS:
        if (shown := form.withhold(line)) is not None:
            line, has_note = shown, True
    return line, has_note


def _withhold_note(found: re.Match[str]) -> str:
    return found.string[found.start() : found.start("note")] + WITHHELD
