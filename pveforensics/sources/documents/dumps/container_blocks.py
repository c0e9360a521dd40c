"""Finds the output of `pct exec ID -- systemctl` in a terminal session. It shows the units of that container."""

from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import prompt_command

BLANK_LINES_AFTER_BLOCK = 2
"""An output ends at the next prompt, or with the gap that the end of a code block leaves."""
IN_CONTAINER = r"(?:sudo )?(?:pct exec|lxc-attach -n) (?P<vmid>\d+) +(?:-- +)?(?:(?:ba)?sh -c +['\"])?"
_ASKS_FOR_UNITS = LazyPattern(
    rf"{IN_CONTAINER}systemctl(?: +-[\w=-]+)* +(?:status|list-units|--failed|--state=failed)\b[^;&]*$"
)


def container_with_units(command: str) -> str:
    """Return the ID of the container whose units a command lists, such as `ct:101`, or an empty string."""
    found = _ASKS_FOR_UNITS.match(command)
    return f"ct:{found['vmid']}" if found else ""


def containers_of_lines(lines: Iterable[str]) -> Iterator[str]:
    """Yield for each line the container whose units it shows, or an empty string."""
    container = ""
    blank_count = 0
    for line in lines:
        blank_count = 0 if line.strip() else blank_count + 1
        if prompt := prompt_command(line):
            container = container_with_units(prompt[1])
        elif blank_count >= BLANK_LINES_AFTER_BLOCK:
            container = ""
        yield container
