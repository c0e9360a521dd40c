"""Leaves out what was typed inside a guest. Its prompt would become a node, and its full disk that of a node."""

from collections.abc import Collection, Iterable, Iterator

from pveforensics.model import REMARK
from pveforensics.sources.documents.dumps.command_output import prompt_command
from pveforensics.sources.documents.terminal_session import guests_with_prompts
from pveforensics.sources.saved_text.line_changes import LineChange, RecordChange

_BLANK_LINES_AFTER_BLOCK = 2


class _WithoutGuests(RecordChange):
    """Blanks the lines from the prompt of a guest to the next prompt, or to the end of its code block."""

    def __init__(self, guests: Collection[str]) -> None:
        self._guests = guests

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        is_in_guest = False
        blank_count = 0
        for line in lines:
            blank_count = 0 if line.strip() else blank_count + 1
            if prompt := prompt_command(line):
                is_in_guest = prompt[0] in self._guests
            elif blank_count >= _BLANK_LINES_AFTER_BLOCK:
                is_in_guest = False
            yield "" if is_in_guest else line

    @property
    def problems(self) -> tuple[str, ...]:
        """Return the remark that keeps the omission visible."""
        return (f"{REMARK}the commands that were typed inside a guest were not analyzed",)


def find_change(lines: list[str]) -> LineChange | None:
    """Return that change if the text itself shows that one of its prompts is that of a guest."""
    guests = guests_with_prompts(lines)
    return _WithoutGuests(guests) if guests else None
