"""Finds the script of the site that cron had started just before a tool ran."""

from typing import NamedTuple

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.history.operations.record import LAUNCH_US
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.timebase import MINUTE, Instant

_SCRIPT = LazyPattern(r"\) CMD \((?:(?:/\S*/)?(?:ba|da)?sh )?(?P<path>/(?:usr/local|opt|root|srv)/[\w./+-]*\w)[ )]")
_FREQUENT_US = 15 * MINUTE
"""A script that runs this often precedes many tools by chance."""


class CronCommand(NamedTuple):
    """What cron ran. Of a script, it has only the path, because the arguments may hold secrets."""

    at: Instant
    command: str
    evidence: tuple[Evidence, ...]


def find_script_before(view: TimelineIndex, node: str, started: Instant) -> CronCommand | None:
    """Return the only rare script that cron had just started."""
    recent = view.events_between(node, started.us - LAUNCH_US, started.us, "cron.command")
    scripts = [CronCommand(at, path, event.evidence[:1]) for at, event in recent if (path := _script_of(event))]
    rare = [script for script in scripts if not _is_frequent(view, node, script)]
    return rare[0] if len(rare) == 1 else None


def _script_of(event: Event) -> str:
    found = _SCRIPT.search(event.text)
    return found["path"] if found else ""


def _is_frequent(view: TimelineIndex, node: str, script: CronCommand) -> bool:
    around = view.events_between(node, script.at.us - _FREQUENT_US, script.at.us + _FREQUENT_US, "cron.command")
    return sum(event.count for _, event in around if _script_of(event) == script.command) > 1
