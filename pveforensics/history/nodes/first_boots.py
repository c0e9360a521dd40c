"""The boot with which a node's log begins, and what it shows about the end of the boot before it.

After a crash, people save `journalctl -b`, which lacks the boot that failed.
"""

from collections.abc import Iterator, Sequence

from pveforensics.history.nodes.boot_ends import describe_signs, traces_in_boot
from pveforensics.history.nodes.node_life import lives_with_ends
from pveforensics.index.by_node import first_lines
from pveforensics.index.evidence import distinct_lines
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Event, Interval
from pveforensics.timebase import Instant

_OPEN_FILES = ("journal_unclean", "filesystem_recovery")


def track(view: TimelineIndex) -> Iterator[Interval]:
    """Yield `node:<n>` first_boot for each node of which nothing is known before the first boot in its log.

    `signs` names the files that this boot found open, and `manner` is `unclean` if they rule out a shutdown. `saved` says
    how much of the journal the bundle has.
    """
    for node in view.nodes:
        lives = lives_with_ends(view, node)
        life = lives[0][0] if lives else None
        if life is None or life.start is None or not view.coverage_between(node, life.start.us, life.last_us):
            continue
        found = traces_in_boot(view, node, life.start, life.opening.last or life.start)
        # A clean boot also logs the cleanup of orphaned inodes.
        traces = [event for event in found if event.kind in _OPEN_FILES and "orphan" not in event.text.lower()]
        fields = {"manner": _manner_of_previous_end(traces), "signs": describe_signs(event.kind for event in traces)}
        fields["saved"] = _extent_of_log(view, node, life.start, len(lives))
        lines = distinct_lines(*first_lines(traces, 2), *life.opening.evidence[:1])
        yield Interval(f"node:{node}", "first_boot", life.start, life.start, fields, lines)


def _extent_of_log(view: TimelineIndex, node: str, booted: Instant, boots: int) -> str:
    """Return `all` for a collection or a log with several boots, `this_boot` for any other system log, or `excerpt`."""
    if boots > 1 or view.snapshots_of(node, "collect_manifest"):
        return "all"
    return "this_boot" if any(log.whole and log.end >= booted for log in view.coverage_of(node)) else "excerpt"


def _manner_of_previous_end(traces: Sequence[Event]) -> BootManner:
    """Return `unclean` if the system journal, the root file system or several file systems were left open.

    A single other file system also needs a recovery after a clean shutdown, if its disk or its container had failed.
    """
    devices = {event.fields["dev"] for event in traces if event.fields.get("dev")}
    has_open_journal = any(event.kind == "journal_unclean" for event in traces)
    # Only the root file system is first mounted read-only.
    has_open_root = any("readonly" in event.text or event.fields.get("dev", "").endswith("-root") for event in traces)
    return BootManner.UNCLEAN if has_open_journal or has_open_root or len(devices) > 1 else BootManner.UNKNOWN
