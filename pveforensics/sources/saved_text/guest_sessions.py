"""Leaves out what was typed inside a guest. Its prompt would become a node, and its full disk that of a node."""

from collections.abc import Collection, Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model import REMARK
from pveforensics.sources.documents.dumps.command_output import prompt_command
from pveforensics.sources.documents.dumps.container_blocks import (
    BLANK_LINES_AFTER_BLOCK,
    IN_CONTAINER,
    container_with_units,
)
from pveforensics.sources.documents.terminal_session import guests_with_prompts
from pveforensics.sources.saved_text.line_changes import LineChange, RecordChange

_ASKS_CONTAINER = LazyPattern(
    IN_CONTAINER + r"(?:cat /(?:etc|proc)/|(?:df|dpkg|findmnt|free|ip|last|mount|ps|ss|systemctl|timedatectl|uptime)\b)"
)
"""A command at the prompt of a node that prints the state of a container. Its log has a host column, so it is kept."""


def _is_unread_state(command: str) -> bool:
    """Return whether a command prints a state of a container other than its units, which have a reader."""
    return bool(_ASKS_CONTAINER.match(command)) and not container_with_units(command)


class _WithoutGuests(RecordChange):
    """Blanks the lines from a command in a guest to the next prompt, or to the end of its code block."""

    def __init__(self, guests: Collection[str]) -> None:
        self._guests = guests

    def __call__(self, lines: Iterable[str]) -> Iterator[str]:
        is_in_guest = False
        blank_count = 0
        for line in lines:
            blank_count = 0 if line.strip() else blank_count + 1
            if prompt := prompt_command(line):
                host, command = prompt
                is_in_guest = host in self._guests or _is_unread_state(command)
            elif blank_count >= BLANK_LINES_AFTER_BLOCK:
                is_in_guest = False
            yield "" if is_in_guest else line

    @property
    def problems(self) -> tuple[str, ...]:
        """Return the remark that keeps the omission visible."""
        return (f"{REMARK}the commands that were typed inside a guest were not analyzed",)


def find_change(lines: list[str]) -> LineChange | None:
    """Return that change if the text itself shows that one of its commands ran in a guest."""
    guests = guests_with_prompts(lines)
    prompts = (prompt_command(line) for line in lines if "pct exec" in line or "lxc-attach" in line)
    asks_container = any(_is_unread_state(command) for _, command in filter(None, prompts))
    return _WithoutGuests(guests) if guests or asks_container else None
