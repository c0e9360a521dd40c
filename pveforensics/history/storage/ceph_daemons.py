"""Names the Ceph daemons that are down at the end of the logs, and their hosts."""

from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Interval

_DOWN = LazyPattern(r"(?P<daemon>osd\.\d+|mon\.[\w-]+) (?:\((?:[^)]*\bhost=(?P<host>[\w.-]+))?)?.*\bis down")
_LOST_OSD = LazyPattern(r"(osd\.\d+)(?: on ([\w.-]+))?")
_CRASH = LazyPattern(r"(?P<daemon>\w+\.[\w-]+) crashed on host (?P<host>[\w-]+)")
_UNIT = LazyPattern(r"ceph-(?P<type>osd|mon|mgr|mds)@(?P<id>[\w-]+)(?:\.service)?")


def daemon_of_unit(unit: str) -> str:
    """Return `osd.1` for `ceph-osd@1.service`, or the empty text for a unit that is no Ceph daemon."""
    found = _UNIT.fullmatch(unit)
    return f"{found['type']}.{found['id']}" if found else ""


def find_down_daemons(view: TimelineIndex, problems: Sequence[Interval]) -> dict[str, str]:
    """Return the host of each daemon that is down, which is empty if unknown. `problems` are the open health periods.

    Ceph's own list counts if there is one, because the logs also name daemons that have returned or were removed.
    """
    stopped = dict(_stopped_units(view))
    listed = dict(sorted(_listed_as_down(view)))  # An entry with a host replaces one without.
    logged = dict(sorted(pair for problem in problems for pair in _LOST_OSD.findall(problem.fields["lost"])))
    own_hosts = find_crashed_daemons(view) | stopped
    down = listed or logged | stopped
    return {daemon: own_hosts.get(daemon) or _node_of_bucket(view, bucket) for daemon, bucket in down.items()}


def find_crashed_daemons(view: TimelineIndex) -> dict[str, str]:
    """Return the host of each daemon that Ceph lists as recently crashed."""
    crashes = (_CRASH.match(row["what"]) for dump in view.dumps("ceph_status") for row in dump.rows)
    return {crash["daemon"]: crash["host"] for crash in crashes if crash}


def _node_of_bucket(view: TimelineIndex, bucket: str) -> str:
    """Return the node of a CRUSH host, which can have any name, such as `pve1-ssd`. It is empty if unknown."""
    members = {member.name for member in view.members}
    if len(members) < 2 or bucket in members or bucket in view.nodes:
        return bucket
    named = [node for node in members if f"-{node}-" in f"-{bucket}-".replace("_", "-")]
    return named[0] if len(named) == 1 else ""


def _listed_as_down(view: TimelineIndex) -> Iterator[tuple[str, str]]:
    for dump in view.dumps("ceph_status"):
        for found in filter(None, (_DOWN.match(row["what"]) for row in dump.rows)):
            kind, _, name = found["daemon"].partition(".")
            is_named_after_host = kind == "mon" and name in view.nodes
            yield found["daemon"], name if is_named_after_host else found["host"] or ""


def _stopped_units(view: TimelineIndex) -> Iterator[tuple[str, str]]:
    for node in view.nodes:
        events = view.dated_events(node, "service.started", "service.stopped")
        last_kinds = {daemon_of_unit(event.fields.get("unit", "")): event.kind for _, event in events}
        yield from ((daemon, node) for daemon, kind in last_kinds.items() if daemon and kind == "service.stopped")
