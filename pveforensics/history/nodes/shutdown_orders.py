"""Determines who requested a clean shutdown: a schedule, automatic updates, cron, a UPS or a named user."""

from msgspec.structs import replace

from pveforensics.history.nodes.boot_ends import BootEnd, NodeLife
from pveforensics.index.by_node import remembered
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import BootManner, Event
from pveforensics.timebase import MINUTE, SECOND, Instant

UPDATES, SCHEDULE, CRON = (
    "its automatic updates (unattended-upgrades)",
    "a schedule (`shutdown` with a time)",
    "a job of cron",
)

Order = tuple[Instant, str, Event]


def name_order(view: TimelineIndex, life: NodeLife, ending: BootEnd) -> BootEnd:
    """Return the end of a boot with the requester of its shutdown, if a log shows a request just before.

    A requester that is already known is kept, except for logind, which only carries out requests.
    """
    began = ending.asked or life.end
    if ending.manner != BootManner.CLEAN or began is None or not (ending.who == "" or ending.who.startswith("logind")):
        return ending
    # A shutdown begins within a minute of its request or its scheduled time.
    near = [order for order in _orders(view, life.node) if -SECOND <= began.us - order[0].us <= MINUTE]
    if not near:
        return ending
    _, who, event = near[-1]
    return replace(ending, who=who, evidence=(*event.evidence[:1], *ending.evidence)[:5])


@remembered
def _orders(view: TimelineIndex, node: str) -> list[Order]:
    """Return all requests to shut a node down, sorted by the time at which they were to take effect."""
    schedules = (
        (row_time(view, node, event.fields["time"]), event) for event in view.events_of(node, "shutdown_scheduled")
    )
    # The web interface of any node can request the shutdown.
    web = (
        (at, event)
        for at, event in view.events_of_all("web.node_command")
        if view.resolve(event.fields["target"]) == node
    )
    # A UPS timer may only send a notification. One that shuts the node down does so at once.
    obeyed = view.times_of(node, "clean_poweroff_requested", "clean_reboot_requested")
    timers = (
        (at, event)
        for at, event in view.dated_events(node, "ups_timer_ended")
        if obeyed.any_between(at.us, at.us + 5 * SECOND)
    )
    found = [
        *((at, "its UPS", event) for at, event in timers),
        *((at, UPDATES if "by" in event.fields else SCHEDULE, event) for at, event in schedules if at is not None),
        *((at, f"{event.fields['user']} (sudo)", event) for at, event in view.dated_events(node, "shutdown_typed")),
        *((at, CRON, event) for at, event in view.dated_events(node, "shutdown_by_cron")),
        *((at, f"{event.fields['user']} (web interface or API)", event) for at, event in web),
    ]
    return sorted(found, key=lambda order: order[0].us)
