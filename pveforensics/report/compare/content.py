"""What the terminal, the page and Markdown say about a comparison in the same words."""

from collections import Counter
from collections.abc import Sequence

from msgspec import Struct

from pveforensics.common.grouping import group_by_key
from pveforensics.compare.phrases import length_words
from pveforensics.compare.schema import Comparison, Difference, LostSight, Observation, Period, Row
from pveforensics.compare.summary import is_problem, is_recovery_leading
from pveforensics.model import SentenceBasis
from pveforensics.model.basics import SEVERITY_RANKS
from pveforensics.model.hedges import hedge
from pveforensics.model.wording import count_words, list_nodes
from pveforensics.report.clock import ReportClock
from pveforensics.report.labels import TOPICS, label_of
from pveforensics.report.phrases import as_sentence, known_times, time_us
from pveforensics.report.repairs import DisplayedRepair, display_repairs
from pveforensics.report.what_to_do import AdvisedAction, action_of

_STATUS_WORDS = {
    "new": "new",
    "worse": "worse",
    "still_there": "unchanged",
    "cannot_tell": "unknown",
    "quiet": "not seen again",
    "repaired": "resolved",
}
_RECURRING = "recurring"
_TALLY_ORDER = ("new", "worse", _RECURRING, "unchanged", "unknown", "not seen again", "resolved")
_TOPICS = TOPICS | {"new_or_worse": "New or worse", "changes": "Changes between the bundles"}


class RowAction(Struct, frozen=True):
    """A recommended step, and the first row that it addresses."""

    step: AdvisedAction
    row: Row | None


class ChangeLine(Struct, frozen=True):
    """A change that is the same on some nodes. `nodes` and `when` are empty if they do not apply or are unknown."""

    what: str
    nodes: str
    old: str
    new: str
    when: str

    @property
    def item(self) -> str:
        """What changed and where, such as `Kernel (all 3 nodes)`."""
        return f"{self.what.rstrip('.')} ({self.nodes})" if self.nodes else self.what

    @property
    def has_values(self) -> bool:
        """Whether the change is from one value to another. Otherwise, `what` describes it."""
        return bool(self.old or self.new)


class ComparisonContent:
    """A comparison with the parts that every output derives from it."""

    def __init__(self, document: Comparison) -> None:
        self.document = document
        old, new = document.old, document.new
        edges = known_times(old.start, old.end, new.start, new.end)
        span = (min(edges), max(edges)) if edges else None
        # A comparison has no day of its own, so every time in a sentence gets its date.
        self.clock = ReportClock(document.summary.clock, None, span)
        self.calendar = ReportClock(document.summary.clock, time_us(new.end), span)
        self.old_label = old.label or "Old"
        self.new_label = new.label or "New"
        self.problems = [row for row in document.rows if is_problem(row)]
        self.rows_by_id = {row.id: row for row in document.rows}

    @property
    def verdict(self) -> str:
        """Whether the cluster is better than last time. Informational and accepted findings do not decide this."""
        document = self.document
        if not document.same_cluster.same:
            return "Not the same cluster"
        rows = [row for row in self.problems if not row.is_history]
        statuses = {row.status for row in rows}
        gain, loss = _highest_rank(rows, "repaired", "quiet"), _highest_rank(rows, "new", "worse")
        if loss:
            return "Worse" if loss > gain else "Mixed"
        has_gaps = "cannot_tell" in statuses or not self._are_inputs_complete
        if not _is_improvement(rows, gain):
            return "Unknown" if has_gaps else "Unchanged"
        # An event that was not seen again may have happened outside the logs.
        return "Better" if "repaired" in statuses and not has_gaps else hedge(SentenceBasis.POSSIBLE, "{Adverb} better")

    @property
    def _are_inputs_complete(self) -> bool:
        """Whether both inputs were read completely, and the new one has every remaining node of the old one."""
        document = self.document
        has_lost_node = any(gap.what in document.old.nodes_in_bundle for gap in document.lost_sight)
        return document.old.complete and document.new.complete and not has_lost_node

    @property
    def tally(self) -> str:
        """The counts of the rows as a sentence, such as `6 findings (1 new, 5 unchanged)`."""
        minor = len(self.document.rows) - len(self.problems)
        parts = [describe_rows(self.problems, "finding")] if self.problems else []
        if minor:
            parts.append(count_words(minor, f"{self._kind_of_minor_rows} finding"))
        return f"{' and '.join(parts)}." if parts else "No findings to compare."

    @property
    def _kind_of_minor_rows(self) -> str:
        has_accepted = any(row.accepted for row in self.document.rows)
        return "informational or accepted" if has_accepted else "informational"

    @property
    def dates(self) -> str:
        """The last days of both logs, such as `18 Jun and 8 Sep 2026`, or their times if they end on one day."""
        old, new = time_us(self.document.old.end), time_us(self.document.new.end)
        if old is None or new is None:
            return " and ".join("date unknown" if end is None else self.clock.date(end) for end in (old, new))
        if self.clock.date(old) == self.clock.date(new):
            is_same_minute = self.clock.time(old) == self.clock.time(new)
            times = dict.fromkeys(self.clock.time(end, seconds=is_same_minute) for end in (old, new))
            return f"{self.clock.date(new)} at {' and '.join(times)}"
        return f"{self.calendar.date(old)} and {self.clock.date(new)}"

    @property
    def subject(self) -> str:
        """The line that says what was compared."""
        cluster = f"cluster {self.document.new.cluster}" if self.document.new.cluster else "two bundles"
        return f"Comparison of {cluster}, {self.dates}. {self.calendar.zone_line}."

    @property
    def gap(self) -> str:
        """What lies between the two logs, such as `79 days without logs`, or an empty string if that is unknown."""
        seconds = self.document.gap_s
        if not seconds:
            return ""
        return f"{length_words(abs(seconds))} {'of overlap' if seconds < 0 else 'without logs'}"

    @property
    def end_of_logs(self) -> int | None:
        """The time to which the status of the new bundle applies."""
        return time_us(self.document.at_end.at or self.document.new.end)

    @property
    def status_at_end(self) -> str:
        """The status at the end of the new logs, after the problem to which it refers."""
        document = self.document
        return " ".join(filter(None, (document.at_end_problem, document.at_end.statement, document.at_end.detail)))

    @property
    def repairs(self) -> list[DisplayedRepair]:
        """The repairs for the state at the end of the new logs."""
        return display_repairs(self.document.repairs)

    @property
    def actions(self) -> list[RowAction]:
        """The recommended steps: first the immediate ones, then those for what is new or worse."""
        return [action for action in self._advice() if not action.step.is_caution]

    @property
    def cautions(self) -> list[RowAction]:
        """What not to do, in the same order."""
        return [action for action in self._advice() if action.step.is_caution]

    @property
    def without_actions(self) -> str:
        """What to say if there is no recommended step."""
        rows = self.problems
        if any(row.status == "cannot_tell" and not row.is_history for row in rows) or not self.document.new.complete:
            return "No action can be recommended until the missing evidence is available."
        if any(row.new.outcome == "found" for row in rows):
            return "No immediate action required."
        return "No action required."

    @property
    def changes(self) -> list[ChangeLine]:
        """The changes, with one line for those that differ only in their node and time."""
        groups = group_by_key(((each.what, each.old, each.new), each) for each in self.document.changes)
        lines = (self._change_line(group) for group in groups.values())
        return [line for of_item in group_by_key((line.what, line) for line in lines).values() for line in of_item]

    def look_up(self, ids: Sequence[str]) -> list[Row]:
        """Return the rows with these ids."""
        return [self.rows_by_id[each] for each in ids if each in self.rows_by_id]

    def days_of(self, period: Period) -> str:
        """Return the days that the logs cover, such as `15 Jun to 18 Jun`."""
        days = dict.fromkeys(map(self.calendar.date, known_times(period.start, period.end)))
        return " to ".join(days) or "no logs"

    def times_of(self, period: Period) -> str:
        """Return the period that the logs cover, to the minute."""
        return " to ".join(map(self.calendar.with_utc, known_times(period.start, period.end))) or "No logs"

    def _advice(self) -> list[RowAction]:
        advice = []
        for action in self.document.actions:
            if action.in_repair:
                continue
            row = next(iter(self.look_up(action.rows)), None)
            step = action_of(action.remedy, near_row(row) if row else None, is_immediate=action.immediate)
            advice.append(RowAction(step, row))
        return sorted(advice, key=_order_of_action)

    def _change_line(self, changes: Sequence[Difference]) -> ChangeLine:
        first = changes[0]
        nodes = [change.node for change in changes if change.node]
        # After a node was added or removed, "all 3 nodes" could mean either set.
        has_same_nodes = self.document.old.nodes == self.document.new.nodes
        where = list_nodes(nodes, len(self.document.new.nodes) if has_same_nodes else 0) if nodes else ""
        return ChangeLine(first.what, where, first.old, first.new, self._time_of_changes(changes))

    def _time_of_changes(self, changes: Sequence[Difference]) -> str:
        times = sorted(known_times(*(change.at for change in changes)))
        if not times:
            return ""
        when = " to ".join(dict.fromkeys(map(self.calendar.with_utc, (times[0], times[-1]))))
        return when if len(times) == len(changes) else f"{when}, unknown on some nodes"


def _order_of_action(action: RowAction) -> tuple[bool, bool, bool]:
    """Return the key that puts immediate steps first, then those for what is new or worse, and minor ones last."""
    row = action.row
    return not action.step.is_immediate, not (row and is_alarming(row)), not (row and is_problem(row))


def _is_improvement(rows: Sequence[Row], gain: int) -> bool:
    """Return whether something improved, and neither a possible loss nor a recurrence outweighs it."""
    return gain > 0 and gain >= _rank_of_recurrences(rows) and not _may_be_worse(rows)


def _may_be_worse(rows: Sequence[Row]) -> bool:
    return any(row.may_be_new for row in rows) and not is_recovery_leading(rows)


def _rank_of_recurrences(rows: Sequence[Row]) -> int:
    return _highest_rank([row for row in rows if row.recurred], "still_there")


def _highest_rank(rows: Sequence[Row], *statuses: str) -> int:
    """Return the rank of the highest severity among the rows with these statuses, or 0 if there are none."""
    return max((SEVERITY_RANKS.get(row.criticality, 1) for row in rows if row.status in statuses), default=0)


def topic_label(topic: str) -> str:
    """Return the heading of an answer at the top of the report."""
    return label_of(_TOPICS, topic)


def is_alarming(row: Row) -> bool:
    """Return whether a row is new or worse, and neither informational nor accepted."""
    return row.status in ("new", "worse") and is_problem(row)


def near_observation(observation: Observation) -> int | None:
    """Return the time from which the timestamps in the sentences of an observation are dated."""
    return next(iter(known_times(*(span.start for span in observation.occurrences))), None)


def near_row(row: Row) -> int | None:
    """Return the time from which the timestamps in the title of a row are dated."""
    return near_observation(row.new if row.new.outcome == "found" else row.old)


def title_of(row: Row) -> str:
    """Return the title of a row as a label."""
    return row.title.rstrip(". ") or "Untitled finding"


def result_of(row: Row) -> str:
    """Return the status of a row in words."""
    result = row.result or _STATUS_WORDS[row.status].capitalize()
    return f"{result}, accepted" if row.accepted else result


def explain_row(row: Row) -> str:
    """Return why a row has its status, what would settle it, and why the user accepts it."""
    acceptance = f"Accepted: {row.accepted.reason}" if row.accepted else ""
    return " ".join(as_sentence(text) for text in (row.why, row.collect, acceptance) if text)


def describe_gap(gap: LostSight) -> str:
    """Return what the new bundle no longer covers, and why."""
    return f"{gap.what}: {as_sentence(gap.why)}" if gap.why else gap.what


def describe_rows(rows: Sequence[Row], noun: str) -> str:
    """Return a text such as `7 more findings (2 unchanged, 5 resolved)`."""
    counts = Counter(_RECURRING if row.recurred else _STATUS_WORDS[row.status] for row in rows if not row.is_history)
    parts = [f"{counts[word]:,} {word}" for word in _TALLY_ORDER if counts[word]]
    if past := sum(row.is_history for row in rows):
        parts.append(count_words(past, "earlier event"))
    return f"{count_words(len(rows), noun)} ({', '.join(parts)})"
