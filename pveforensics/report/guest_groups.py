"""Groups the guests of an incident by what happened to them, the worst first."""

import enum
from collections import Counter
from collections.abc import Sequence
from typing import NamedTuple

from pveforensics.case import schema
from pveforensics.case.restore import restore_total
from pveforensics.common.grouping import group_by_key
from pveforensics.model import SentenceBasis, join_names
from pveforensics.model.hedges import hedge
from pveforensics.model.wording import guest_label
from pveforensics.report.impact_table import duration_text, has_lost_data, worst_first
from pveforensics.timebase import upper_bound_words

MOST_UNGROUPED = 8
_MOST_LABELS = 3


class ImpactOutcome(enum.Enum):
    """What happened to a guest, the worst first. Each has a title, and a shorter one for the lane of a chart."""

    STILL_DOWN = ("Still down", "still down")
    STILL_AFFECTED = ("Still affected", "still affected")
    UNDECIDED = (hedge(SentenceBasis.POSSIBLE, "{Adverb} still down"), "undecided")
    LOST_WRITES = ("Lost writes", "lost writes")
    NO_RESTART = ("No restart logged", "not restarted")
    BY_HA = ("Restarted by HA", "by HA")
    WITH_NODE = ("Restarted with the node", "with node")
    RESTARTED = ("Restarted", "restarted")
    INTERRUPTED = ("Interrupted", "interrupted")
    UNKNOWN = ("Effect not determined", "others")

    def __init__(self, title: str, short: str) -> None:
        self.title = title
        self.short = short


_NEEDING_ATTENTION = (
    ImpactOutcome.STILL_DOWN,
    ImpactOutcome.STILL_AFFECTED,
    ImpactOutcome.UNDECIDED,
    ImpactOutcome.LOST_WRITES,
    ImpactOutcome.NO_RESTART,
)
_OUTCOME_BY_STARTER = {"ha": ImpactOutcome.BY_HA, "node": ImpactOutcome.WITH_NODE}


class GuestGroup(NamedTuple):
    """The guests with one outcome."""

    outcome: ImpactOutcome
    rows: Sequence[schema.ImpactRow]

    @property
    def title(self) -> str:
        """The outcome with the number of guests."""
        return f"{self.outcome.title} ({len(self.rows):,})"

    @property
    def needs_attention(self) -> bool:
        """Whether somebody has to look at each of these guests."""
        return self.outcome in _NEEDING_ATTENTION

    def describe(self, most_named: int = 0) -> str:
        """Return how bad it was, with the pools and tags. Guests that need attention are named if all fit."""
        pools = _count_labels("Pools", [row.pool for row in self.rows if row.pool])
        tags = _count_labels("Tags", [tag for row in self.rows for tag in row.tags])
        names = ""
        if self.needs_attention and len(self.rows) <= most_named:
            names = f"{join_names([guest_label(row.guest, row.name) for row in self.rows], None)}."
        elif self.needs_attention and (exceptions := self._name_exceptions(most_named)):
            tags = exceptions
        return " ".join(filter(None, (self._describe_worst(), pools, tags, names)))

    def _name_exceptions(self, most_named: int) -> str:
        """Name the few guests that lack the tag of the others, such as production guests among those for tests."""
        tags = Counter(tag for row in self.rows for tag in row.tags)
        if not tags:
            return ""
        [(usual, count)] = tags.most_common(1)
        names = [guest_label(row.guest, row.name) for row in self.rows if usual not in row.tags]
        if not 0 < len(names) <= min(most_named, count - 1):
            return ""
        return join_names([*names, f"{count:,} guests tagged {usual}."], None)

    def _describe_worst(self) -> str:
        if self.outcome is ImpactOutcome.UNDECIDED:
            return "The bundle does not show whether they ran before."
        if self.outcome is ImpactOutcome.LOST_WRITES:
            ages = [row.data_age_s for row in self.rows if row.data_age_s]
            return f"Data age: up to {upper_bound_words(max(ages))}." if len(ages) == len(self.rows) else ""
        effects = {row.text for row in self.rows}
        if self.outcome is ImpactOutcome.UNKNOWN and len(effects) == 1 and all(effects):
            return f"{effects.pop()}."
        longest = duration_text(max(self.rows, key=lambda row: restore_total(row).known_seconds))
        return f"Longest: {longest}." if longest and self.outcome is not ImpactOutcome.UNKNOWN else ""


def group_guests(rows: Sequence[schema.ImpactRow]) -> list[GuestGroup]:
    """Return the groups, or none if the guests are so few that each can be shown by itself."""
    if len(rows) <= MOST_UNGROUPED:
        return []
    by_outcome = group_by_key((_outcome_of(row), row) for row in worst_first(rows))
    return [GuestGroup(outcome, by_outcome[outcome]) for outcome in ImpactOutcome if outcome in by_outcome]


def _outcome_of(row: schema.ImpactRow) -> ImpactOutcome:
    if row.undecided:
        return ImpactOutcome.UNDECIDED
    if row.effect == "unknown":
        return ImpactOutcome.UNKNOWN
    if row.ongoing and row.effect != "data_lost":
        is_surely_down = row.effect == "down" and not row.presumed
        return ImpactOutcome.STILL_DOWN if is_surely_down else ImpactOutcome.STILL_AFFECTED
    if has_lost_data(row):
        return ImpactOutcome.LOST_WRITES
    if row.effect != "down":
        return ImpactOutcome.INTERRUPTED
    if row.end is None:
        return ImpactOutcome.NO_RESTART
    return _OUTCOME_BY_STARTER.get(row.restarted_by, ImpactOutcome.RESTARTED)


def _count_labels(title: str, labels: Sequence[str]) -> str:
    counts = [f"{label} ({count:,})" for label, count in Counter(labels).most_common()]
    return f"{title}: {join_names(counts, _MOST_LABELS)}." if counts else ""
