"""Words the leads of each incident, and the latest evidence of what is stuck. The sentences state order, never cause."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.answered_checks import without_answered_checks
from pveforensics.common.masking import mask_secrets
from pveforensics.findings.errors.error_messages import ErrorMessage
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.causes.leads import Occurrence
from pveforensics.incidents.circumstances.case_leads import CaseLeads
from pveforensics.incidents.failed_objects import (
    Obstruction,
    WaitingProcess,
    is_unfinished_task,
)
from pveforensics.model import Case, KeyFact
from pveforensics.model.action_wording import describe_actions, describe_login, name_command, name_resource
from pveforensics.model.actions import Action
from pveforensics.model.summary import Lead
from pveforensics.summary.quotes import quote_within

_QUOTED_WORDS = 24
_QUOTED_CHARACTERS = 240
_WAITS = {
    "fuse": "waiting for a FUSE mount",
    "nfs": "waiting for an NFS server",
    "cifs": "waiting for an SMB server",
    "cephfs": "waiting for CephFS",
    "zfs": "waiting for ZFS",
    "signal": "stopped by a signal",
}


def add_leads(case: Case, leads: CaseLeads) -> Case:
    """Return a summarized case with the leads of its incidents, and with the related key facts."""
    summary = case.summary
    found, obstructions, new_messages, later_work = leads
    entries = tuple(replace(entry, leads=word_leads(found.get(entry.incident, ()))) for entry in summary.incidents)
    facts = list(as_key_fact("latest_evidence", list(map(_word_obstruction, obstructions))))
    facts += as_key_fact("new_messages", word_leads(new_messages))
    later = as_key_fact("later_work", word_leads(later_work))
    steps = without_answered_checks(case, {sign.node for sign in obstructions if isinstance(sign, WaitingProcess)})
    return replace(
        case, steps=steps, summary=replace(summary, incidents=entries, facts=(*facts, *summary.facts, *later))
    )


def as_key_fact(topic: str, leads: Sequence[Lead]) -> Iterator[KeyFact]:
    """Yield one key fact with these sentences, if there are any."""
    if leads:
        first, *others = dict.fromkeys(lead.text for lead in leads)
        yield KeyFact(topic, first, " ".join(others), evidence=tuple(line for lead in leads for line in lead.evidence))


def word_leads(occurrences: Sequence[Occurrence]) -> tuple[Lead, ...]:
    """Return a sentence for each action and message, in order of time."""
    return tuple(sorted(map(_word_lead, occurrences), key=lambda lead: lead.at.us if lead.at else 0))


def _word_lead(occurrence: Occurrence) -> Lead:
    at = occurrence.at
    if isinstance(occurrence, ErrorMessage):
        text = f"At {at.utc_words()}, {_writer(occurrence)} first logged {_quote(occurrence)}."
    elif is_unfinished_task(occurrence):
        text = _word_running_task(occurrence)
    else:
        # The sentence of the action would put the login between the verb and its time.
        login = f", while {describe_login(occurrence.login)}" if occurrence.login else ""
        action = replace(occurrence, actor="", login=None) if login else occurrence
        text = f"{describe_actions([action])} at {at.utc_words()}{name_command([action])}{login}."
    return Lead(at, occurrence.node, text, occurrence.evidence[:1])


def _word_obstruction(sign: Obstruction) -> Lead:
    if isinstance(sign, Action):
        text = _word_running_task(sign)
    elif isinstance(sign, ErrorMessage):
        repeats = f", and similar lines until {sign.last.utc_words()}" if sign.last.seconds_since(sign.at) > 1 else ""
        text = f"At {sign.at.utc_words()}, {_writer(sign)} logged {_quote(sign)}{repeats}."
    else:
        channel = f", waiting in `{sign.channel}`" if sign.channel else ""
        state = _WAITS.get(sign.layer, f"in state D{channel}")
        text = f"At the time of collection, {sign.name}{_on(sign.node)} was {state}."
    return Lead(None, sign.node, text, sign.evidence[:1])


def _word_running_task(task: Action) -> str:
    owner = f" of {task.actor}" if task.actor and not task.is_automatic else ""
    thing = " of ".join(filter(None, (task.part, name_resource(task.resource) if task.resource else "")))
    return f"A task{owner} to {task.verb} {thing} began at {task.at.utc_words()}, and no end is logged."


def _writer(message: ErrorMessage) -> str:
    program = {"kernel": "the kernel", "": "a program"}.get(message.program, message.program)
    return program + _on(message.node)


def _on(node: str) -> str:
    return "" if node in ("", UNKNOWN_NODE) else f" on {node}"


def _quote(message: ErrorMessage) -> str:
    """Quote whole words of a masked message, because a part of a secret or a name would not be recognized."""
    text = mask_secrets(message.text)
    fitting = len(text[:_QUOTED_CHARACTERS].split()) - 1 if len(text) > _QUOTED_CHARACTERS else _QUOTED_WORDS
    return quote_within(text, min(fitting, _QUOTED_WORDS))
