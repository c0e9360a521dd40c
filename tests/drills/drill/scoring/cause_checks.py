"""The checks of why it failed and who did what. Each returns its complaints, or None if it does not apply."""

import re
from collections.abc import Iterator

from .comparison import TOLERANCE_S, Comparison, Json, happened_at
from .outage_checks import ANOTHER_LEAD, Complaints
from .timing import seconds

_LOGGED_CHANNELS = ("api", "sudo")
_DAY_S = 86400


def check_named(comparison: Comparison) -> Complaints:
    """The headline, the story, the cause or a lead has one of the scenario's `cause_words`."""
    if comparison.incident is None:
        return [ANOTHER_LEAD]
    explanation = _explanation(comparison, comparison.incident)
    is_named = any(re.search(pattern, explanation, re.IGNORECASE) for pattern in comparison.truth.cause_words)
    return [] if is_named else [comparison.incident["headline"]]


def check_trigger(comparison: Comparison) -> Complaints:
    """If the fault was a logged action, the story, the cause or a lead names who did it."""
    logged = [action for action in comparison.actions("fault") if action.channel in _LOGGED_CHANNELS]
    if not logged:
        return None
    if comparison.incident is None:
        return [ANOTHER_LEAD]
    explanation = _explanation(comparison, comparison.incident)
    is_named = any(_account(action.actor) in explanation for action in logged)
    return [] if is_named else [f"{logged[0].actor}: {logged[0].text}"]


def _explanation(comparison: Comparison, incident: Json) -> str:
    """Return what a report says about the cause, with one statement on each line."""
    evidence = comparison.report["evidence"]

    def is_mere_login(lead: Json) -> bool:
        return all(re.search(r" sshd\S*: ", evidence[key]["text"]) for key in lead["evidence"])

    leads = [lead for lead in incident["leads"] if not is_mere_login(lead)]
    # A sentence about what is unknown may list possible causes, but names none.
    story = [sentence for sentence in incident["explanation"] if sentence["basis"] != "unknown"]
    statements = [*story, *_rows_about_fault(comparison, incident), *leads, *filter(None, [incident["cause"]])]
    return "\n".join([incident["headline"], *(statement["text"] for statement in statements)])


def _rows_about_fault(comparison: Comparison, incident: Json) -> list[Json]:
    """Return the listed failures, the trigger and the rows of the fault. Whoever repaired it has rows too."""
    own = (each for each in comparison.report.get("sequences", ()) if each["incident"] == incident["incident"])
    faults = comparison.actions("fault")

    def is_about_fault(row: Json) -> bool:
        is_fault = any(happened_at(action, seconds(row["at"])) for action in faults)
        return is_fault or row["kind"] == "failure" or row["mark"] == "trigger"

    return [row for sequence in own for row in sequence["rows"] if is_about_fault(row)]


def check_bystanders(comparison: Comparison) -> Complaints:
    """No lead is an action, a login or an edit that had nothing to do with the fault."""
    if comparison.incident is None:
        return None
    accounts = {_account(action.actor) for action in comparison.truth.actions if action.actor}
    complaints = []
    for lead in comparison.incident["leads"]:
        at = seconds(lead["at"])
        is_fault = any(happened_at(action, at) for action in comparison.actions("fault"))
        names_account = any(re.search(rf"\b{re.escape(account)}\b", lead["text"]) for account in accounts)
        is_old = at < comparison.fault_at - _DAY_S
        if not is_fault and (names_account or is_old):
            complaints.append(lead["text"])
    return complaints


def check_response(comparison: Comparison) -> Complaints:
    """Each logged repair is listed with its actor, and no other work is said to have ended the outage."""
    if comparison.incident is None:
        return [ANOTHER_LEAD]
    steps = [step for step in comparison.incident["response"] if not step["automatic"]]
    return [*_missing_repairs(comparison, steps), *_wrongly_credited(comparison, steps)]


def _missing_repairs(comparison: Comparison, steps: list[Json]) -> Iterator[str]:
    restored_at = max((outage.end_or_never for outage in comparison.main_outages), default=comparison.end)
    for action in comparison.actions("repair"):
        only_hastens = re.search("schedule.now", action.text)
        if action.channel not in _LOGGED_CHANNELS or action.at > restored_at or only_hastens:
            continue
        # Equal actions form one step, which has the time of the first.
        nearby = (step for step in steps if abs(seconds(step["at"]) - action.at) <= TOLERANCE_S)
        if not any(_account(step["actor"]) == _account(action.actor) for step in nearby):
            yield f"missing {action.actor}: {action.text[:60]}"


def _wrongly_credited(comparison: Comparison, steps: list[Json]) -> Iterator[str]:
    for step in steps:
        at = seconds(step["at"])
        is_other_work = any(happened_at(action, at) for action in comparison.actions("false_start", "routine"))
        is_repair = any(happened_at(action, at) for action in comparison.actions("repair"))
        if step["result"] == "ended" and step["actor"] and is_other_work and not is_repair:
            yield f"credited: {step['text']}"


def _account(actor: str | None) -> str:
    return (actor or "").removesuffix("@pam")
