"""Links of knet that were down, as each end saw them."""

from collections.abc import Iterable

from msgspec import Struct, field
from msgspec.structs import replace

from pveforensics.history.by_node import for_every_node, remembered
from pveforensics.history.corosync_runs import corosync_runs
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence, Interval
from pveforensics.timebase import SECOND, Instant

KINDS = ("knet_link_down", "knet_link_up", "knet_no_active_links", "knet_active_links", "knet_best_link")

ALL = "*"
"""The link number of an outage of which only `has no active links` tells."""


class _LinkReader(Struct):
    """The links of one node that are down while its lines are read, by the other node's number and the link's."""

    view: TimelineIndex
    node: str
    down: dict[tuple[str, str], Interval] = field(default_factory=dict)
    raised: set[str] = field(default_factory=set)
    """Nodes to which some link has come up since corosync started."""
    best: dict[str, str] = field(default_factory=dict)
    """The link that is used for each node."""
    done: list[Interval] = field(default_factory=list)

    def read(self, at: Instant, event: Event, *, starting: bool) -> None:
        """Take one line of knet."""
        number, link = event.fields.get("node", ""), event.fields.get("link") or "0"
        if event.kind == "knet_link_down" and number:
            self.goes_down(number, link, at, event)
        elif event.kind == "knet_link_up" and number:
            self.raised.add(number)
            self.comes_up([(number, link), (number, ALL)], at, "up", event.evidence[:1])
        elif event.kind == "knet_best_link" and number:
            # from a link that works knet goes back to one that works again; with none left it names any
            if self.best.get(number, link) != link and (number, self.best[number]) not in self.down:
                self.comes_up([(number, link)], at, "up", event.evidence[:1])
            self.best[number] = link
        elif event.kind == "knet_active_links" and (event.fields.get("n") or "0") != "0":
            self.comes_up([(number, ALL)], at, "up", event.evidence[:1])
        elif event.kind == "knet_no_active_links" and number:
            lost = [key for key in self.down if key[0] == number]
            for key in lost:
                self.down[key] = replace(self.down[key], fields={**self.down[key].fields, "last_link": "yes"})
            if not lost and (number in self.raised or not starting):
                self.goes_down(number, ALL, at, event)

    def goes_down(self, number: str, link: str, at: Instant, event: Event) -> None:
        """The link is down from here on, if it was not."""
        own = next((str(key) for key, name in self.view.naming.ids.items() if name == self.node), "")
        fields = {"from_id": own, "to_id": number, "ended": "", "last_link": "yes" if link == ALL else ""}
        subject = f"link:{self.node}/{self.view.resolve(number)}/{link}"
        self.down.setdefault((number, link), Interval(subject, "down", at, None, fields, event.evidence[:1]))

    def comes_up(
        self, keys: Iterable[tuple[str, str]], at: Instant | None, why: str, evidence: tuple[Evidence, ...] = ()
    ) -> None:
        """These links, as far as they were down, are not any more."""
        for key in list(keys):
            if key in self.down:
                outage = self.down.pop(key)
                lines = outage.evidence + evidence
                self.done.append(replace(outage, end=at, fields={**outage.fields, "ended": why}, evidence=lines))


@remembered
def link_outages(view: TimelineIndex, node: str) -> tuple[Interval, ...]:
    """The outages that one node logged, by start; `ended`: up, stopped (its own corosync ended) or empty."""
    links = _LinkReader(view, node)
    runs = list(corosync_runs(view, node))
    boots, set_up = view.starts_of_boots(node), view.times_of(node, "knet_link_configured")
    for at, event in view.dated_events(node, *KINDS):
        while runs and runs[0].end is not None and runs[0].end.us <= at.us:
            links.comes_up(links.down, runs.pop(0).end, "stopped")
            links.raised.clear()
        # what corosync says after its stop is its own end, not the network's
        begun = runs[0].start if runs else None
        if runs and (begun is None or begun.us <= at.us):
            starting = begun is not None and at.us - begun.us <= 60 * SECOND
            starting = (
                starting
                or set_up.any_between(at.us - 10 * SECOND, at.us)
                or boots.any_between(at.us - 120 * SECOND, at.us)
            )
            links.read(at, event, starting=starting)
    links.comes_up(links.down, runs[0].end if runs else None, "stopped" if runs and runs[0].end is not None else "")
    return tuple(sorted(links.done, key=lambda outage: outage.start.us if outage.start else 0))


track = for_every_node(link_outages)
"""`link:<from>/<to>/<k>` down, with `<from>`'s view of its link k to `<to>`."""
