"""The numbered moments of an incident: what the drawing marks and the table below it tells with its log line."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NamedTuple, TypeVar

from pveforensics.case import schema
from pveforensics.report.answers.headline import joint_claim, name_list
from pveforensics.report.answers.importance import IncidentView, is_failure
from pveforensics.report.answers.present import guest_name
from pveforensics.report.phrases import begin_with_nodes, time_us
from pveforensics.resources import read_table

Item = TypeVar("Item")


_BEFORE_US, _AFTER_US = 30_000_000, 300_000_000


_Verbs = tuple[str, str, str, str]  # the verb for one and for several, what follows it, and what the table adds


class _Sign(NamedTuple):
    """One thing that happened to one node or guest, before equal signs of several are joined."""

    at: int
    name: str
    verbs: _Verbs
    kind: str
    rank: int
    evidence: str


class Moment:
    """One thing that happened: in a few words for the drawing, and in a sentence for the table. `rank` 0 tells the story alone."""

    def __init__(self, doc: schema.Document, view: IncidentView, signs: Sequence[_Sign]) -> None:
        """Join equal signs of several nodes or guests."""
        first, names = signs[0], tuple(dict.fromkeys(sign.name for sign in signs))
        one, many, rest, more = first.verbs
        self.at, self.rank, self.subject, self.evidence = first.at, first.rank, first.name, first.evidence
        self.short = " ".join(
            filter(None, (name_list(names, among=len(doc.nodes), most=2), one if len(names) == 1 else many, rest))
        )
        self.long = begin_with_nodes(f"{self.short}{more}.")
        self.finding = next(
            (each.id for each in view.findings if first.evidence and first.evidence in each.evidence), view.head.id
        )


_TABLE = read_table(__file__, "moments.toml")
_STARTS, _ENDS = (
    {state: (rank, tuple(verbs)) for state, (rank, *verbs) in _TABLE[edge].items()} for edge in ("starts", "ends")
)

_TOLD_BY_STATES = frozenset({"network_failure", "quorum_loss", "fencing", "unclean_boot", "node_lost", "near_miss"})


def find_moments(doc: schema.Document, view: IncidentView) -> tuple[Moment, ...]:
    """The moments of an incident in order of time, not more than fit a drawing."""
    if view.start is None:
        return ()
    # A cause may lie days before its consequence: what else its nodes went through in between is another story.
    spans = [
        (start - _BEFORE_US, max(time_us(each.end) or start, start) + _AFTER_US)
        for each in view.findings
        if is_failure(each) and (start := time_us(each.start)) is not None
    ]
    every = (*_of_intervals(doc, view), *_of_guests(doc, view), *_of_findings(doc, view))
    signs = [sign for sign in every if any(low <= sign.at <= high for low, high in spans)]
    signs.sort(key=lambda each: (each.at, each.kind, each.name))
    # the same thing on several nodes within this time is one moment
    groups = group_alike(signs, lambda one, other: one.kind == other.kind and other.at - one.at <= 3_000_000)
    moments = [Moment(doc, view, group) for group in groups]
    while len(moments) > 10:
        moments.remove(max(moments, key=lambda each: (each.rank, each.at)))
    return tuple(moments)


def _of_intervals(doc: schema.Document, view: IncidentView) -> Iterator[_Sign]:
    named = {node for finding in view.findings if is_failure(finding) for node in finding.nodes}
    fenced = {node for finding in view.findings if finding.class_ == "fencing" for node in finding.nodes}
    for interval in doc.intervals:
        if interval.node not in named or not interval.subject.startswith("node:"):
            continue
        start, end = time_us(interval.start), time_us(interval.end)
        state, fields, lines = interval.state, interval.fields, interval.evidence or [""]
        # A node that has no quorum yet, the end of a log, and trouble that a stop or another node's end explains are no news.
        silent = fields.get("manner") in ("open", "unknown") and fields.get("expired") != "yes"
        quiet = fields.get("opened_by") == "start" or silent or bool(fields.get("explained_by"))
        if state in _STARTS and start is not None and not quiet:
            rank, verbs = _STARTS[state]
            if fields.get("shape") == "qdevice":
                verbs = ("loses", "lose", "the QDevice", "")
            if state == "ended" and interval.node in fenced and fields.get("manner") != "clean":
                verbs = ("is", "are", "reset (fenced)", " by the watchdog, then or within seconds")
            yield _Sign(start, interval.node, verbs, f"{state}-start", rank, lines[0])
        if state in _ENDS and end is not None and fields.get("closed_by") != "end_of_boot":
            rank, verbs = _ENDS["stopped" if fields.get("closed_by") == "stopped" else state]
            yield _Sign(end, interval.node, verbs, f"{state}-end", rank, lines[-1])


def is_cut_off(interval: schema.Interval) -> bool:
    """Whether the others could not hear the node: not where it was stopped on purpose, nor where it lost the QDevice alone."""
    fields = interval.fields
    return interval.state == "network_trouble" and not fields.get("explained_by") and fields.get("shape") != "qdevice"


def _of_guests(doc: schema.Document, view: IncidentView) -> Iterator[_Sign]:
    for hit in view.guests:
        end = time_us(hit.down_to)
        if end is not None:
            where = f"on {hit.node_after}" if hit.node_after else "again"
            off = (
                each.evidence
                for each in doc.intervals
                if each.subject == f"guest:{hit.guest}" and each.end == hit.down_to
            )
            line = next((lines[-1] for lines in off if lines), "")
            yield _Sign(end, guest_name(hit.guest, hit.name), ("runs", "run", where, ""), f"guest-{where}", 0, line)


def _of_findings(doc: schema.Document, view: IncidentView) -> Iterator[_Sign]:
    """The beginning of what no state of a node tells: a storage, a service, a disk."""

    def is_same_thing(one: schema.Finding, other: schema.Finding) -> bool:
        """One storage or service that several nodes missed in the same round."""
        # each node looks at its storages in rounds of its own
        near = abs((time_us(one.start) or 0) - (time_us(other.start) or 0)) <= 60_000_000
        return (
            near
            and bool(one.headline.subject)
            and (one.rule, one.headline.subject) == (other.rule, other.headline.subject)
        )

    failed = (
        each
        for each in view.findings
        if is_failure(each) and each.class_ not in _TOLD_BY_STATES and time_us(each.start) is not None
    )
    times: dict[tuple[str, ...], list[list[schema.Finding]]] = {}
    for group in group_alike(failed, is_same_thing):
        first = group[0]
        times.setdefault((first.rule, first.headline.subject, *first.nodes, *first.guests, *first.storages), []).append(
            group
        )
    for group, *more in times.values():  # what came again and again is told once
        again = f" (first of {1 + len(more)} times)" if more else ""
        line = next((key for key in group[0].evidence if key in doc.evidence), "")
        rank = int(all(each.id != view.head.id for each in group))
        yield _Sign(
            time_us(group[0].start) or 0,
            "",
            ("", "", joint_claim(group, len(doc.nodes)), again),
            group[0].id,
            rank,
            line,
        )


def group_alike(items: Iterable[Item], is_alike: Callable[[Item, Item], bool]) -> list[list[Item]]:
    """Each with the first group whose first one is like it."""
    groups: list[list[Item]] = []
    for item in items:
        group = next((each for each in groups if is_alike(each[0], item)), None)
        if group is None:
            groups.append([item])
        else:
            group.append(item)
    return groups
