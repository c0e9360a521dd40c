"""What a report says and advises if its bundle lacks system logs: all of them, earlier boots, or those of members."""

from collections.abc import Iterator, Sequence
from typing import TypeVar

from msgspec.structs import replace

from pveforensics.advice.log_collection import add_log_collection
from pveforensics.case import schema
from pveforensics.incidents.circumstances.missing_logs import MissingLogs
from pveforensics.incidents.impact.impact_level import UNKNOWN_EFFECT
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, Evidence, ImpactLevel, KeyFact, NotRead, Phrase, Status, Summary
from pveforensics.model.wording import count_words, list_nodes, start_with_nodes
from pveforensics.summary.citations import cited
from pveforensics.summary.times import Sentence, TimePhrases, sentence_time
from pveforensics.timebase import MINUTE

LOGS_TO_COLLECT = KeyFact("collect", "The system journal of each node.")
"""A report has this key fact if, and only if, its bundle has no system log."""

MISSING_LOGS = "missing_logs"
"""The topic of the key fact that names the earlier boots or the members without a log."""
UNEXPLAINED_BOOT = "unexplained_boot"
"""The topic of the key fact that the leading failure began with a boot, if its headline does not say so."""

CANNOT_JUDGE = Phrase("Without system logs, an outage cannot be judged", strong=True)
DOUBTS = (CANNOT_JUDGE, Phrase("System logs are missing", strong=True))
"""What replaces an all-clear in a headline. The second is no longer than any all-clear, so it always fits."""

_AnySummary = TypeVar("_AnySummary", Summary, schema.Summary)


def doubt_all_clear(summary: _AnySummary, not_read: Sequence[NotRead]) -> _AnySummary:
    """Return a finished summary whose status and impact level rule out no outage if logs are missing or unread."""
    lacks_logs = any(fact.topic in (LOGS_TO_COLLECT.topic, MISSING_LOGS) for fact in summary.facts)
    if not lacks_logs and not any(entry.may_hide_events for entry in not_read):
        return summary
    if (summary.news_status or summary.status) == Status.NO_FAILURE:
        summary = replace(summary, unjudged=True, news_status=Status.UNKNOWN if summary.news_status else None)
    if summary.status == Status.NO_FAILURE:
        summary = replace(summary, status=Status.UNKNOWN)
    if summary.unjudged and summary.impact_level == ImpactLevel.NONE:
        # The reason of a risk or a requested stop is about that alone, and stays true.
        reason = summary.impact_reason if summary.findings else UNKNOWN_EFFECT
        summary = replace(summary, impact_level=ImpactLevel.UNKNOWN, impact_reason=reason)
    return summary


def ask_for_logs(case: Case, lead: AssessedIncident | None, *, was_all_clear_withheld: bool) -> Case:
    """Return a summarized case with the fact that its logs are missing, and with the steps that collect them."""
    summary = replace(case.summary, facts=(LOGS_TO_COLLECT, *case.summary.facts))
    is_all_clear = (summary.news_status or summary.status) is Status.NO_FAILURE
    doubt = f"{CANNOT_JUDGE.text}."
    is_doubt_in_headline = any(part.text in (CANNOT_JUDGE.text, doubt) for part in summary.headline_parts)
    at_end = case.at_end
    # A headline about a risk or a requested stop has no all-clear that the doubt could have replaced.
    if is_all_clear and not is_doubt_in_headline:
        at_end = replace(at_end, detail=f"{at_end.detail} {doubt}".strip(), brief=f"{at_end.brief} {doubt}".strip())
    is_led_by_failure = lead is not None and lead.has_failed and not lead.is_only_reported
    has_new_failure = is_led_by_failure and not is_all_clear and not was_all_clear_withheld
    steps = add_log_collection(case.steps, has_failure=has_new_failure)
    return replace(case, summary=summary, at_end=at_end, steps=steps)


def state_doubt(logs: LogContext, times: TimePhrases, missing: MissingLogs) -> Sentence:
    """Return the sentence that precedes an all-clear, or none if no log is missing."""
    if missing.boots:
        nodes = start_with_nodes(_name_booted(logs, missing))
        when = times.between(missing.boots[0].at, missing.boots[-1].at)
        return (
            cited(f"{nodes} booted", _lines_of_boots(missing), strong=True),
            *when,
            Phrase(" for an unknown reason. "),
        )
    if missing.members:
        doubt = f"Without logs from {_name_members(missing)}, an outage cannot be ruled out"
        return (Phrase(doubt, strong=True), Phrase(". "))
    if missing.has_unread:
        return (Phrase("Part of the bundle is unread, so an outage cannot be ruled out", strong=True), Phrase(". "))
    return ()


def describe_unexplained_boot(
    logs: LogContext, missing: MissingLogs, failure: AssessedIncident | None
) -> tuple[KeyFact, ...]:
    """Return the fact that the leading failure began with a boot, unless that failure is the end of a node."""
    if not missing.boots or failure is None or failure.view.head.is_node_end:
        return ()
    sentence = f"{start_with_nodes(_name_booted(logs, missing))} booted {_date_boots(missing)} for an unknown reason."
    return (KeyFact(UNEXPLAINED_BOOT, sentence, evidence=_lines_of_boots(missing)),)


def describe_missing_logs(logs: LogContext, missing: MissingLogs) -> Iterator[KeyFact]:
    """Yield the key fact on the missing logs, if there are any."""
    gaps = []
    if missing.boots:
        begins = "log of {} begins with its boot" if len(missing.boots) == 1 else "logs of {} begin with their boots"
        gaps.append(f"The {begins.format(_name_booted(logs, missing))} {_date_boots(missing)}.")
    if missing.members:
        gaps.append(f"The bundle has no system log from {_name_members(missing)}.")
    if gaps:
        where = "that node" if len(missing.boots) + missing.members == 1 else "each of these nodes"
        step = f"Save the full journal on {where}, and analyze it together with this bundle."
        yield KeyFact(MISSING_LOGS, " ".join(gaps), step, evidence=_lines_of_boots(missing))


def _name_booted(logs: LogContext, missing: MissingLogs) -> str:
    return list_nodes((boot.node for boot in missing.boots), logs.count_nodes())


def _lines_of_boots(missing: MissingLogs) -> tuple[Evidence, ...]:
    return tuple(line for boot in missing.boots for line in boot.evidence)


def _date_boots(missing: MissingLogs) -> str:
    first, last = missing.boots[0].at, missing.boots[-1].at
    if last.us - first.us < MINUTE:
        return sentence_time(first)
    return f"between {first.utc_words()} and {last.utc_words()}"


def _name_members(missing: MissingLogs) -> str:
    return list_nodes(missing.names) if missing.names else count_words(missing.members, "other node")
