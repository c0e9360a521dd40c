"""Finds what a node ran out of: memory, with the victims of the OOM killer, and space on its own file systems."""

import re
from collections.abc import Callable, Iterable, Mapping

from msgspec.structs import replace

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.span_index import open_span
from pveforensics.history.episodes import Episode, NodeEpisodes, events_of_kinds
from pveforensics.history.jobs.tasks import PURPOSES, tasks_of_node
from pveforensics.history.storage.sampled_storages import first_sample_with_less
from pveforensics.index.by_node import for_every_node
from pveforensics.index.sorted_times import line_times_of
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.metrics.samples import MetricSubject, Quantity
from pveforensics.model import ClosedBy, Event, Interval, cite_sample
from pveforensics.model.dependencies import Resource, ResourceKind
from pveforensics.setup.dated import setup_of
from pveforensics.timebase import HOUR, MINUTE, SECOND, Instant, Meaning

PRESSURE_US = 15 * MINUTE
"""journald flushes its caches every few minutes while memory is short, but also once or twice on a healthy node."""
_LEAST_PRESSURE_SIGNS = 3

_CITED_IN_ORDER = ("oom_kill", "host.oom_detail", "host.oom_invoked", "service.oom_killed")


_GUEST = LazyPattern(
    r"/(?:qemu\.slice/(?P<vm>\d+)\.scope|(?:lxc|lxc\.payload|lxc\.payload\.|lxc/ns)[./](?P<ct>\d+)(?:/|$))"
)
_UNIT = LazyPattern(r"/system\.slice/(?:[\w\\-]+\.slice/)?(?P<unit>[\w@.\\-]+?)\.service")
_APPLICATION_CONTAINER = LazyPattern(
    r"/(?P<engine>docker|libpod)[-/](?P<id>[0-9a-f]{12})[0-9a-f]*(?:\.scope)?(?:/\w+)?$"
)
_ENGINES = {"docker": "Docker", "libpod": "Podman"}
_WATCH = LazyPattern(r"(?i)\binotify|\bwatch\b")
"""The limit of inotify watches has the same error as a full disk."""
_MOUNTED_PATH = LazyPattern(r"(?<![\w.])/(?:mnt|media)/")
_PATH = LazyPattern(r"(?<![\w.])(?P<path>/[A-Za-z][\w./@+-]*)")


_Shortage = dict[str, Event]
"""The events of one run of the OOM killer, by kind, as far as they were logged."""


@for_every_node
def track(view: TimelineIndex, node: str) -> Iterable[Interval]:
    """Return the shortages of a node.

    These are `memory:<process>@<n>` exhausted (with the `scope` `group` if a cgroup reached its own limit),
    `memory:node@<n>` short, and `filesystem:<place>@<n>` full.
    """
    # A kill that only systemd reports counts only for a VM. Any other unit may have reached its own limit.
    kills = ((set(shortage), _shortage_interval(node, shortage)) for shortage in _shortages(view, node))
    counted = (kill for kinds, kill in kills if kinds != {"service.oom_killed"} or kill.fields["guest"])
    exhausted = [_name_task(view, node, kill) for kill in counted]
    # The kills at a guest's cgroup limit, by process name, supply the cgroup for kills whose lines do not state it.
    limited = {
        each.fields["comm"]: each for each in exhausted if each.fields["scope"] == "group" and each.fields["guest"]
    }
    named = (_add_victim(_name_group(each, limited)) for each in exhausted)
    memory = (*named, *_slowdowns_from_low_memory(view, node))
    return (*(_with_zfs(view, period) for period in memory), *_full_file_systems(view, node))


def _with_zfs(view: TimelineIndex, shortage: Interval) -> Interval:
    """Add whether the bundle shows a ZFS pool, whose ARC competes with the guests for memory."""
    storages = setup_of(view).storages(shortage.start).or_else({}).values()
    is_listed = any(dump.fields.get("pool") for dump in view.snapshots_of(shortage.node, "zpool_status"))
    has_zfs = is_listed or any(storage.type == "zfspool" for storage in storages)
    return replace(shortage, fields={**shortage.fields, "has_zfs": "yes" if has_zfs else ""})


def _add_victim(shortage: Interval) -> Interval:
    """Set `victim` to `guest` if a VM was killed, to `process` for any other process, or to empty if unknown.

    `dated` states whether the time of the shortage is known, and `guest_unit` names the service inside a container.
    """
    fields = shortage.fields
    is_whole_vm = fields["guest"].startswith("vm:") and fields["comm"] == "kvm"
    victim = "guest" if is_whole_vm else "process" if fields["comm"] else ""
    guest_unit = f"{fields['unit']}.service" if fields["unit"] and fields["guest"].startswith("ct:") else ""
    details = {"victim": victim, "dated": "yes" if shortage.start else "no", "guest_unit": guest_unit}
    return replace(shortage, fields={**fields, **details})


def _name_task(view: TimelineIndex, node: str, shortage: Interval) -> Interval:
    """Replace the process name of a task worker, which is only the start of its UPID, by the purpose of the task."""
    if not shortage.fields["comm"].startswith("task UPID"):
        return shortage
    kind = next((task.type for task in tasks_of_node(view, node) if task.pid == shortage.fields["pid"]), "")
    return replace(
        shortage, fields={**shortage.fields, "comm": f"a {PURPOSES[kind]} task" if kind in PURPOSES else "a task"}
    )


def _name_group(shortage: Interval, limited: Mapping[str, Interval]) -> Interval:
    """Return an OOM kill (shortage) with its missing cgroup copied from another kill of the same process name.

    `limited` holds the kills of a guest's process at a cgroup limit, by process name. The name to look up is that of
    the victim (`comm`) or else of the process that requested memory (`asked`). A shortage is unchanged if it already
    names its guest, or if it killed a process because the whole host ran out of memory.
    """
    fields = shortage.fields
    known = limited.get(fields["comm"] or fields["asked"])
    if known is None or fields["guest"] or (fields["comm"] and fields["scope"] != "group"):
        return shortage
    group = {key: known.fields[key] for key in ("comm", "scope", "guest", "unit", "limit", "limit_unit")}
    return replace(shortage, subject=known.subject, fields={**fields, **group})


def _slowdowns_from_low_memory(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the times when a lack of memory slowed down the services.

    Slow rounds of pvestatd count if journald also reported memory pressure, or else if an OOM kill ended them.
    """
    slow = [at.us for event in view.events_of(node, "pvestatd_slow") for at in line_times_of(event)]

    def slowed_services(stretch: Episode) -> bool:
        """Return whether memory pressure was reported repeatedly, with a slow round of pvestatd during or before it."""
        first, last = _edges(stretch)
        return stretch.count >= _LEAST_PRESSURE_SIGNS and any(first - PRESSURE_US <= us <= last for us in slow)

    def led_to_a_kill(stretch: Episode) -> bool:
        """Return whether repeated slow rounds of pvestatd ended with a host-wide OOM kill."""
        first, last = _edges(stretch)
        # Services that were slow for longer than this waited for something else, such as an offline storage.
        return bool(stretch.fields["killed"]) and stretch.count > _LEAST_PRESSURE_SIGNS and last - first <= 3 * HOUR

    return _periods_of_pressure(view, node, "memory_pressure", slowed_services) or _periods_of_pressure(
        view, node, "pvestatd_slow", led_to_a_kill
    )


def _periods_of_pressure(
    view: TimelineIndex, node: str, sign: str, is_grave: Callable[[Episode], bool]
) -> list[Interval]:
    """Return the periods in which memory was short, as shown by repeated events of the kind `sign`.

    A period ends with its last event, or with a host-wide OOM kill, whose victim is then stored in `killed`. A kill at
    a cgroup's own limit does not count. Only the periods that `is_grave` accepts are returned.
    """
    stretches = NodeEpisodes(view, node, PRESSURE_US, is_grave=is_grave)
    key = (f"memory:node@{node}", "short")
    for at, event in view.dated_events(node, sign, "oom_kill"):
        if event.kind == sign:
            stretches.add(at, event, *key, {"killed": ""})
            continue
        stretches.close_if_over(key, at)
        if key in stretches.going_on and not event.fields.get("scope", "").startswith("Memory cgroup"):
            stretches.going_on[key].fields["killed"] = event.fields.get("comm", "")
            stretches.end(key, at, ClosedBy.KILL)
    return stretches.close()


def _edges(stretch: Episode) -> tuple[int, int]:
    """Return the times of the first and last event of a series in microseconds, or zeros if it is undated."""
    return (stretch.start.us, stretch.last.us) if stretch.start and stretch.last else (0, 0)


def _shortages(view: TimelineIndex, node: str) -> list[_Shortage]:
    """Group the lines of the OOM killer, so that each group describes one kill."""
    found: list[_Shortage] = []
    # These name the process that requested memory, the cgroup, the victim, and the victim's systemd unit.
    for event in view.events_of(node, "host.oom_invoked", "host.oom_detail", "oom_kill", "service.oom_killed"):
        # The lines of kills in quick succession can interleave, so the last few groups are all candidates.
        shortage = next((each for each in reversed(found[-4:]) if _is_of_shortage(event, each)), None)
        if shortage is None:
            found.append({event.kind: event})
            continue
        detail = shortage.get("host.oom_detail")
        if event.kind == "oom_kill" and detail is not None and not _is_same_victim(detail, event):
            del shortage["host.oom_detail"]  # The earlier line is about another process.
        shortage[event.kind] = event
    return found


def _is_of_shortage(event: Event, shortage: _Shortage) -> bool:
    """Return whether the event is another line about the same run of the OOM killer.

    A run logs each kind of line once. `host.oom_invoked` is the kernel's first line, so it begins a new run unless only
    systemd's report precedes it. The details of a kill must name the same victim as the kill.
    """
    if (
        event.kind in shortage
        or not _is_in_time(event, shortage)
        or (event.kind == "host.oom_invoked" and set(shortage) != {"service.oom_killed"})
    ):
        return False
    killed = shortage.get("oom_kill") if event.kind == "host.oom_detail" else None
    return killed is None or _is_same_victim(event, killed)


def _is_same_victim(detail: Event, kill: Event) -> bool:
    """Return whether two lines name one process. A shortened line has only its name."""
    if pid := detail.fields.get("pid"):
        return pid == kill.fields.get("pid")
    return detail.fields.get("task") == kill.fields.get("comm")


def _is_in_time(event: Event, shortage: _Shortage) -> bool:
    """Return whether an event is close enough in time to the latest line of an OOM kill (shortage) to belong to it.

    If either is undated, they belong together only if both are.
    """
    latest = next(reversed(shortage.values())).at
    if event.at is None or latest is None:
        return event.at is latest
    # The kernel prints its process table before it names the victim, which is slow on a host that swaps.
    awaits_victim = set(shortage) == {"host.oom_invoked"} and event.kind != "service.oom_killed"
    return abs(event.at.us - latest.us) <= (120 if awaits_victim else 5) * SECOND


def _shortage_interval(node: str, shortage: _Shortage) -> Interval:
    """Return the `exhausted` interval of one run of the OOM killer, which names its victim and the limit reached."""
    kill = _fields_of(shortage, "oom_kill")
    detail = _fields_of(shortage, "host.oom_detail")
    process = _killed_process(shortage)
    unit = _UNIT.search(detail.get("memcg", ""))
    is_limited = detail.get("constraint") == "CONSTRAINT_MEMCG" or kill.get("scope", "").startswith("Memory cgroup")
    fields = {
        "comm": process,
        "pid": kill.get("pid") or detail.get("pid") or "",
        "scope": "group" if is_limited else "host",
        "numa": "yes" if detail.get("constraint") in ("CONSTRAINT_MEMORY_POLICY", "CONSTRAINT_CPUSET") else "",
        "guest": _guest_of_victim(shortage, process),
        "place": "container" if _has_container_uid(shortage) else "service",
        "unit": unit["unit"] if unit else "",
        "asked": _fields_of(shortage, "host.oom_invoked").get("process", ""),
        **_owner_of_limit(detail.get("limited", "")),
    }
    events = (shortage[kind] for kind in _CITED_IN_ORDER if kind in shortage)
    lines = tuple(line for event in events for line in event.evidence[:1])
    return Interval(f"memory:{process or 'unknown'}@{node}", "exhausted", *_span_of(shortage), fields, lines)


def _fields_of(shortage: _Shortage, kind: str) -> Mapping[str, str]:
    return shortage[kind].fields if kind in shortage else {}


def _killed_process(shortage: _Shortage) -> str:
    """Return the name of the killed process from the most direct line, or the empty text if none shows it."""
    if "oom_kill" in shortage:
        return shortage["oom_kill"].fields.get("comm") or ""
    if "host.oom_detail" in shortage:
        return shortage["host.oom_detail"].fields.get("task") or ""
    return "kvm" if _vm_of_killed_unit(shortage) else ""


def _vm_of_killed_unit(shortage: _Shortage) -> str:
    """Return `vm:100` if systemd reports the kill in `100.scope`. The unit of a VM has no memory limit of its own."""
    found = re.match(r"(?P<vm>\d+)\.scope$", _fields_of(shortage, "service.oom_killed").get("unit", ""))
    return f"vm:{found['vm']}" if found else ""


def _guest_of_victim(shortage: _Shortage, process: str) -> str:
    """Return the guest that the killed process belonged to, by its cgroup or else by its systemd unit."""
    group = _GUEST.search(_fields_of(shortage, "host.oom_detail").get("memcg", ""))
    if group is not None:
        return f"vm:{group['vm']}" if group["vm"] else f"ct:{group['ct']}"
    return _vm_of_killed_unit(shortage) if process in ("", "kvm") else ""


def _has_container_uid(shortage: _Shortage) -> bool:
    """Return whether the victim had a UID from 100000 to 199999, the range of unprivileged containers."""
    kill = shortage.get("oom_kill")
    return bool(kill and kill.evidence and re.search(r"\bUID:1\d{5}\b", kill.evidence[0].text))


def _owner_of_limit(cgroup: str) -> dict[str, str]:
    """Return whose limit was reached. That cgroup can be any one above the killed process, not only its guest's.

    `limit` is `guest`, `service_in_guest`, `group_in_guest`, `service` or `group`, and empty without a cgroup. For
    example, `/lxc/101` is the limit of a guest. `limit_unit` names any other cgroup.
    """
    if not cgroup:
        return {"limit": "", "limit_unit": ""}
    guest = _GUEST.search(cgroup)
    if guest and cgroup[guest.end() :] in ("", "ns"):
        return {"limit": "guest", "limit_unit": ""}
    kind = "service" if cgroup.endswith(".service") else "group"
    return {"limit": f"{kind}_in_guest" if guest else kind, "limit_unit": _name_cgroup(cgroup)}


def _name_cgroup(cgroup: str) -> str:
    """Return the name under which an administrator finds a cgroup, which is the short ID for an application container."""
    if container := _APPLICATION_CONTAINER.search(cgroup):
        return f"{_ENGINES[container['engine']]} container {container['id']}"
    name = cgroup.rpartition("/")[2]
    return name if name.endswith((".service", ".scope", ".slice")) else f"Control group {name or cgroup}"


def _span_of(shortage: _Shortage) -> tuple[Instant | None, Instant | None]:
    """Return the first and last time of a shortage. The kill can be logged seconds after the OOM killer was invoked."""
    times = [event.at for event in shortage.values() if event.at]
    kill = shortage.get("oom_kill")
    if kill is not None and kill.last is not None:
        times.append(kill.last)
    return min(times, default=None), max(times, default=None)


def _full_file_systems(view: TimelineIndex, node: str) -> list[Interval]:
    """Return the times when a file system of the node was full, each named by the top directory of the failed path."""
    # A full file system causes a new error with every log rotation, backup or write of pmxcfs.
    episodes = NodeEpisodes(view, node, 30 * MINUTE, outlives_boot=True)
    for at, event in events_of_kinds(view, node, "host.disk_full"):
        text = event.text
        if _MOUNTED_PATH.search(text):  # The storage tracker handles paths on a mounted share or disk.
            continue
        if _WATCH.search(text):
            continue
        # Use the top directory of the path in the line, or `root` if the line has no path.
        found = _PATH.search(text.partition("]: ")[2] or text)
        # A path below /usr/share/perl is the source line at which Perl died, and not the file that was written.
        directory = (
            "/" + found["path"].split("/")[1] if found and not found["path"].startswith("/usr/share/perl") else "root"
        )
        # pmxcfs writes its database to /var/lib/pve-cluster.
        if event.program.lower() == "pmxcfs" and not found:
            directory = "/var"
        episodes.add(at, event, f"filesystem:{directory}@{node}", "full", {"path": directory})
    return [_until_space_was_freed(view, full) for full in episodes.close()]


def _until_space_was_freed(view: TimelineIndex, full: Interval) -> Interval:
    """End a full root file system with its first sample that has free space. Small writes can succeed before that."""
    if full.start is None or full.fields["path"] not in ("root", "/var"):
        return full
    at, error = view.events_between(full.node, *open_span(full.start, full.end), "host.disk_full")[-1]
    free = first_sample_with_less(view.timeline.metric_store, MetricSubject("node", full.node), error.last or at)
    if free is None:
        return full
    users = setup_of(view).users_of(Resource(ResourceKind.MOUNT, "/", full.node), full.start).or_else(())
    ids = " ".join(user.name for user in users if user.kind is ResourceKind.STORAGE)
    fields = {**full.fields, "closed_by": ClosedBy.BACK, "ids": ids}
    lines = (*full.evidence, cite_sample(free, Quantity.DISK_USED))
    return replace(full, end=free.at.meant_as(Meaning.DETECTED), fields=fields, evidence=lines)
