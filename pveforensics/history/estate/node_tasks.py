"""Tasks of a node, from its lists and single logs: the locks of guests that they hold or left, and the backups that went well."""

from collections.abc import Iterator, Sequence

from pveforensics.history.copies_of_etc_pve import written_files
from pveforensics.history.estate import Estate, Guest
from pveforensics.history.evidence import distinct_lines, lines_of_rows
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.boot_records import row_time
from pveforensics.history.trackers.tasks import NEVER_US, SETTERS, NodeTask, tasks_of_node, when_overtaken
from pveforensics.model import GoodBackup, Interval
from pveforensics.timebase import SECOND, Instant


def why_ended(view: TimelineIndex, task: NodeTask) -> str:
    """Why the process of a task cannot run any more although nothing tells its end; empty if it may."""
    if task.start is None:
        return ""
    began = task.start.us / SECOND
    later = (each for each in tasks_of_node(view, task.node) if each.start is not None and each.start > task.start)
    # the boot that a UPID tells (its start less the uptime then) may be off by what the clock was set since
    if view.starts_of_boots(task.node).after(task.start.us + 60 * SECOND) or max(
        (each.boot or 0 for each in later), default=0
    ) > max(began, (task.boot or began) + 600):
        return "rebooted"
    if _killed_at(view, task) is not None:
        return "killed"
    return "overtaken" if task.type == "vzdump" and when_overtaken(view, task.node, task.start.us) < NEVER_US else ""


def _killed_at(view: TimelineIndex, task: NodeTask) -> Instant | None:
    """When the kernel killed its process for lack of memory."""
    kills = view.events_between(task.node, task.start.us, NEVER_US, "oom_kill") if task.start is not None else ()
    return next((at for at, event in kills if event.fields.get("pid") == task.pid), None)


def find_good_backups(view: TimelineIndex) -> tuple[GoodBackup, ...]:
    """Every backup by the time at which it began, from which its data is."""
    found = []
    for at, event in view.events_of_all("backup.guest_end"):
        if at.error_us > 60 * SECOND:  # the line of a task's log, which is read as a whole below
            continue
        hours, minutes, seconds = map(int, (event.fields.get("duration") or "0:0:0").split(":"))
        found.append(
            GoodBackup(
                event.fields.get("vmid", ""), at.plus(-(hours * 3600 + minutes * 60 + seconds)), event.evidence[:1]
            )
        )
    for task in (task for node in view.nodes for task in tasks_of_node(view, node)):
        at_begin = task.start or task.end
        # of a job for several only its own log tells which of them it saved
        if task.type == "vzdump" and task.tid and at_begin is not None and task.status.startswith(("OK", "WARNINGS")):
            found.append(GoodBackup(task.tid, at_begin, task.evidence[:1]))
    for dump in view.dumps("backup_list", "task_log"):
        for row in dump.rows:
            begun = row_time(view, dump.node, row.get("at", "")) or (dump.at if dump.kind == "task_log" else None)
            if begun is not None:
                found.append(GoodBackup(row.get("vmid", ""), begun, lines_of_rows(dump, row)))
    return tuple(sorted(found, key=lambda backup: (backup.at.us, backup.vmid)))


def locked_guests(view: TimelineIndex, estate: Estate, _: Sequence[Interval]) -> Iterator[Interval]:
    """`lock:<sid>@<node>` set; `held` (yes, no, unknown), and `cleared_by` boot (by a recovery as well), recovery or nothing."""
    for guest in estate.guests.values():
        is_held, why, task = _holder(view, guest) if guest.lock != "suspended" else ("no", "image_gone", None)
        # a hibernated guest is locked by right: its memory image is named, and no list shows that it is gone
        images = [disk for disk in guest.disks if disk.kind == "vmstate" and guest.lock == "suspended"]
        if not guest.lock or any(estate.holds(guest.node, image) is not False for image in images):
            continue
        home = guest.landed or guest.node
        # the lock was set when the configuration was last written, as config.db has it, or before
        path = f"nodes/{home}/{'lxc' if guest.sid.startswith('ct:') else 'qemu-server'}/{guest.vmid}.conf"
        written = max((at for at, _, row in written_files(view) if row["path"] == path), default=None)
        fields = {
            "guest": guest.sid,
            "vmid": guest.vmid,
            "lock": guest.lock,
            "action": guest.lock,
            "held": is_held,
            "reason": why if is_held == "no" else "",
            "why": why if is_held == "unknown" else "",
            "task": task.type if task is not None else "",
            "task_node": task.node if task is not None else "",
            "status": task.status if task is not None else "",
            # a node's boot removes one only (pve-manager:PVE/API2/Nodes.pm `startall`)
            "cleared_by": "boot"
            if guest.lock == "backup"
            else "recovery"
            if guest.lock in estate.recovery_clears
            else "nothing",
            "written": written.utc_words() if written is not None else "",
            "ha": "unknown" if estate.resources is None else "yes" if estate.is_under_ha(guest.sid) else "no",
            "tool": "pct" if guest.sid.startswith("ct:") else "qm",
        }
        lines = distinct_lines(guest.lines.get("lock"), *(task.evidence[:1] if task is not None else ()))
        since = _left_since(view, task, why) if task is not None else None
        yield Interval(f"lock:{guest.sid}@{home}", "set", since, None, fields, lines)


def _holder(view: TimelineIndex, guest: Guest) -> tuple[str, str, NodeTask | None]:
    """Whether something holds the lock (yes, no, unknown), why not or why nobody knows, and the task that set it."""
    types, home = SETTERS.get(guest.lock, frozenset()), guest.landed or guest.node
    # set by commands that make no task, or left by several kinds: no list of tasks tells of them
    if guest.lock in {"fstrim", "mounted", "destroyed", "import", "restore"} or not types:
        return "unknown", f"the lock `{guest.lock}` is set by commands that do not create a task", None
    nodes = view.nodes if guest.lock == "migrate" else (home,)
    known = [task for node in nodes for task in tasks_of_node(view, node)]
    tasks = [task for task in known if task.type in types and _is_about(view, task, guest)]
    running = [task for task in tasks if not task.status or task.unfinished]
    if alive := next((task for task in running if not why_ended(view, task)), None):
        return "yes", "", alive
    if running:
        return "no", why_ended(view, running[0]), running[0]
    last = max(
        (task for task in tasks if task.tid == guest.vmid), key=lambda task: task.start or Instant(0), default=None
    )
    listed = any(line.path.rpartition("/")[2].startswith("active") for task in known for line in task.evidence)
    end, sign = last.end if last is not None else None, view.last_sign(home)
    # a log that is whole from the end of the last task on would show a later one
    if not listed and not (end and sign and end.us < sign.us and view.covered(home, end, sign)):
        return "unknown", f"the list of running tasks (/var/log/pve/tasks/active) of {home} is not in the bundle", None
    return "no", "task_ended" if last is not None else "no_task", last


def _left_since(view: TimelineIndex, task: NodeTask, why: str) -> Instant | None:
    """Since when nothing holds the lock: the end of its task, or the boot before which that began."""
    if why == "rebooted" and task.start is not None:
        return view.starts_of_boots(task.node).after(task.start.us)
    return task.end if why == "task_ended" else _killed_at(view, task) if why == "killed" else None


def _is_about(view: TimelineIndex, task: NodeTask, guest: Guest) -> bool:
    """True if the task names the guest, or is a backup of several guests that had begun this one and had not finished it, as far as is logged."""
    if task.tid:
        return task.tid == guest.vmid
    first = task.start.us if task.start is not None else 0
    events = view.events_between(
        task.node,
        first,
        when_overtaken(view, task.node, first),
        "backup.guest_start",
        "backup.guest_end",
        "backup.guest_failed",
    )
    steps = [event.kind for _, event in events if event.fields.get("vmid") == guest.vmid]
    return not steps or steps[-1] == "backup.guest_start"
