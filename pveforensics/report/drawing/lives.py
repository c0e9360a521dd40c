"""What the drawing draws: nodes and guests with the spans in which they were off, cut off or unseen."""

from collections.abc import Iterator

from msgspec import Struct

from pveforensics.case import schema
from pveforensics.report.answers.importance import IncidentView, is_failure
from pveforensics.report.answers.moments import group_alike, is_cut_off
from pveforensics.report.answers.present import guest_name
from pveforensics.report.phrases import duration_range, time_us
from pveforensics.timebase import Instant, merge_spans

_OPEN = 1 << 62  # the end of a span that goes on
_ALIKE_US, _SHORTEST_US = (
    3_000_000,
    1_000_000,
)  # edges that are as near are one, and what is left of a span is drawn if it is longer


class Trouble(Struct, frozen=True):
    """One span in the life of something: `off` (solid), `planned`, `cut` (hatched) or `unseen` (dotted). Without an end it goes on."""

    kind: str
    start: int
    end: int | None
    label: str = ""


class Life(Struct, frozen=True):
    """A line of the drawing; `names` has several that had the same fate. `after` is what is said once the last trouble is over."""

    names: tuple[str, ...]
    troubles: tuple[Trouble, ...] = ()
    after: str = ""


def node_lives(doc: schema.Document, start: int, end: int) -> tuple[Life, ...]:
    """One line for each node, those with equal troubles as one; without any trouble first."""
    lives = [Life((node.name,), tuple(_node_troubles(doc, node, start, end))) for node in doc.nodes]
    fates = [
        Life(tuple(life.names[0] for life in group), group[0].troubles) for group in group_alike(lives, _had_same_fate)
    ]
    return tuple(sorted(fates, key=lambda life: bool(life.troubles)))


def _had_same_fate(one: Life, other: Life) -> bool:
    return len(one.troubles) == len(other.troubles) and all(
        a.kind == b.kind and abs(a.start - b.start) <= _ALIKE_US and abs((a.end or 0) - (b.end or 0)) <= _ALIKE_US
        for a, b in zip(one.troubles, other.troubles, strict=True)
    )


def _node_troubles(doc: schema.Document, node: schema.Node, start: int, end: int) -> list[Trouble]:
    if not node.coverage:
        return [Trouble("unseen", start, end)]

    def is_in_sight(begun: int, back: int | None) -> bool:
        return begun < end and (back is None or back > start)

    off: list[Trouble] = []
    cut: list[tuple[Instant, Instant]] = []
    for each in doc.intervals:
        begun, back = time_us(each.start), time_us(each.end)
        if each.subject != f"node:{node.name}" or begun is None or not is_in_sight(begun, back):
            continue
        if each.state == "ended" and each.fields.get("manner") in ("clean", "unclean"):
            caption = "is off" if back is None else f"is off, {_length(begun, back)}"
            off.append(
                Trouble("planned" if each.fields["manner"] == "clean" else "off", begun, back, f"{node.name} {caption}")
            )
        elif each.state == "inquorate" or is_cut_off(each):
            cut.append((Instant(begun), Instant(_OPEN if back is None else back)))
    alone = [(low.us, high.us) for low, high in merge_spans(cut, _ALIKE_US)]
    for hole in off:
        again = _OPEN if hole.end is None else hole.end
        alone = [part for low, high in alone for part in ((low, min(high, hole.start)), (max(low, again), high))]
    found = (
        Trouble("cut", low, None if high == _OPEN else high, "cut off")
        for low, high in alone
        if high - low > _SHORTEST_US
    )
    return sorted((each for each in (*off, *found) if is_in_sight(each.start, each.end)), key=lambda each: each.start)


def guest_lives(doc: schema.Document, view: IncidentView) -> tuple[Life, ...]:
    """The guests that the incident hit; many with one fate are one line."""
    lives: list[Life] = []
    for hit in view.guests:
        start, end = time_us(hit.down_from), time_us(hit.down_to)
        if start is None:
            continue
        length = f"off {_length(start, end)}" if end is not None else "still off when the logs end"
        cut = next(_cut_off(doc, hit.node_before, start), None)
        before = (Trouble("cut", cut, start, "perhaps out of reach"),) if cut is not None else ()
        old = (
            (Trouble("cut", end, None, f"runs without its last {duration_range(hit.data_age_s)}"),)
            if end and hit.data_age_s
            else ()
        )
        after = f"runs on {hit.node_after}" if hit.node_after else "runs again"
        lives.append(
            Life((guest_name(hit.guest, hit.name),), (*before, Trouble("off", start, end, length), *old), after)
        )
    return tuple(lives)


def other_lives(view: IncidentView) -> tuple[Life, ...]:
    """Storages, services and the like that were in trouble for a while."""
    lives: dict[str, Life] = {}
    off = {hit.guest for hit in view.guests}  # which have a line of their own
    for finding in view.findings:
        start, end = time_us(finding.start), time_us(finding.end)
        is_of_guests = bool(finding.guests) and off.issuperset(finding.guests)
        if finding.class_ not in _PARTS or start is None or is_of_guests or not is_failure(finding):
            continue
        name = _name_of_part(finding)
        if name and name not in lives and (end is None or end > start):
            lives[name] = Life((name,), (Trouble("cut", start, end, finding.headline.says or finding.title),))
    return tuple(lives.values())


_PARTS = {
    "storage_failure": "storage",
    "service_failure": "service",
    "resource_exhaustion": "resources",
    "hardware_error": "hardware",
    "ha_failure": "HA",
}


def _name_of_part(finding: schema.Finding) -> str:
    """What was in trouble, beside the line of its node: by its name if that is short, else by its kind."""
    if finding.storages:
        return finding.storages[0]
    name = finding.headline.subject
    for node in finding.nodes:
        name = name.removesuffix(f" of {node}").removesuffix(f" on {node}")
    return name if 0 < len(name) <= 24 else _PARTS[finding.class_]


def _cut_off(doc: schema.Document, node: str, off: int) -> Iterator[int]:
    """Since when the guest's node was cut off when it went off."""
    for each in doc.intervals:
        if each.state == "network_trouble" and each.node == node:
            start, end = time_us(each.start), time_us(each.end)
            if start is not None and start < off <= (end or off) + _ALIKE_US:
                yield start


def _length(start: int, end: int) -> str:
    return duration_range((end - start) / 1e6)
