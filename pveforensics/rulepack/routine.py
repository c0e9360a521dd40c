"""The everyday messages that no rule needs. `explain` and `analyze` both ask here whether such a line is harmless."""

import functools
import re
from pathlib import Path

from msgspec.structs import replace

from pveforensics.rulepack import RulePack
from pveforensics.rulepack.alarms import AlarmWords
from pveforensics.rulepack.parsed_form import ParsedForm, PathChange
from pveforensics.rulepack.short_forms import add_short_forms
from pveforensics.rulepack.signatures import RoutineMessage, Signature, SignatureIndex, match_line, unmatched_text


class RoutineMessages:
    """Finds the routine message of a line that no event signature matches."""

    def __init__(self, messages: tuple[RoutineMessage, ...], alarms: AlarmWords) -> None:
        self.signatures = tuple(message.signature for message in messages)
        self._by_id = {message.signature.id: message for message in messages}
        self._alarms = alarms
        self._index = SignatureIndex(add_short_forms(self.signatures))

    def find(self, program: str, text: str) -> RoutineMessage | None:
        """Return the routine message that a program logged, or None."""
        hit = match_line(self._index, program, "", text)
        return self.confirm(hit[0], text, unmatched_text(hit[1])) if hit else None

    def confirm(self, signature: Signature, text: str, unmatched: str) -> RoutineMessage | None:
        """Return the message of a signature that matched, or None if `text` is excluded or its rest is an error.

        An expression therefore needs to cover only the beginning of a message.
        """
        message = self._by_id[signature.id]
        if message.unless and re.search(message.unless, text):
            return None
        return None if self._alarms.weigh_words(unmatched) else message


def routine_messages(pack: RulePack) -> RoutineMessages:
    """Return the routine messages of a pack. They are read on the first call, because most analyses need none."""
    return _load(pack.folders, pack.sha256, pack.alarms)


@functools.lru_cache(maxsize=4)
def _load(folders: tuple[str, ...], sha256: str, alarms: AlarmWords) -> RoutineMessages:
    return RoutineMessages(ROUTINE_MESSAGES.load(tuple(map(Path, folders)), sha256), alarms)


def _parse(folders: tuple[Path, ...], _: str) -> tuple[RoutineMessage, ...]:
    from pveforensics.rulepack.single_files import load_routine  # noqa: PLC0415 - Only a cache miss needs YAML.

    return load_routine(folders)


def _change_paths(messages: tuple[RoutineMessage, ...], change: PathChange) -> tuple[RoutineMessage, ...]:
    return tuple(
        replace(message, signature=replace(message.signature, path=change(message.path))) for message in messages
    )


ROUTINE_MESSAGES = ParsedForm("routine", tuple[RoutineMessage, ...], _parse, _change_paths)
