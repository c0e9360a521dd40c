"""What a report says and advises if its bundle has no system log, such as /etc/pve with `pvecm status`."""

from msgspec.structs import replace

from pveforensics.advice.log_collection import add_log_collection
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import Case, KeyFact, Phrase, Status

LOGS_TO_COLLECT = KeyFact("collect", "The system journal of each node.")
"""A report has this key fact if, and only if, its bundle has no system log."""

CANNOT_JUDGE = Phrase("Without system logs, an outage cannot be judged", strong=True)
DOUBTS = (CANNOT_JUDGE, Phrase("System logs are missing", strong=True))
"""What replaces an all-clear in a headline. The second is no longer than any all-clear, so it always fits."""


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
