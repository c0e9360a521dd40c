"""Words the latest evidence of what is stuck. The sentences state order, never cause."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.advice.answered_checks import without_answered_checks
from pveforensics.findings.errors.error_messages import ErrorMessage
from pveforensics.incidents.failed_objects import Obstruction, WaitingProcess
from pveforensics.model import Case, KeyFact
from pveforensics.model.action_wording import name_resource
from pveforensics.model.actions import Action
from pveforensics.model.summary import Lead
from pveforensics.summary.quotes import quote_message
from pveforensics.summary.sequence.rows import name_writer, on_node

_WAITS = {
    "fuse": "waiting for a FUSE mount",
    "nfs": "waiting for an NFS server",
    "cifs": "waiting for an SMB server",
    "cephfs": "waiting for CephFS",
    "zfs": "waiting for ZFS",
    "signal": "stopped by a signal",
}


def add_latest_evidence(case: Case, signs: Sequence[Obstruction]) -> Case:
    """Return a summarized case with the key fact on what is stuck, and without the checks that it answers."""
    summary = case.summary
    facts = as_key_fact("latest_evidence", list(map(_word_obstruction, signs)))
    steps = without_answered_checks(case, {sign.node for sign in signs if isinstance(sign, WaitingProcess)})
    return replace(case, steps=steps, summary=replace(summary, facts=(*facts, *summary.facts)))


def as_key_fact(topic: str, leads: Sequence[Lead]) -> Iterator[KeyFact]:
    """Yield one key fact with these sentences, if there are any."""
    if leads:
        first, *others = dict.fromkeys(lead.text for lead in leads)
        yield KeyFact(topic, first, " ".join(others), evidence=tuple(line for lead in leads for line in lead.evidence))


def _word_obstruction(sign: Obstruction) -> Lead:
    if isinstance(sign, Action):
        text = _word_running_task(sign)
    elif isinstance(sign, ErrorMessage):
        repeats = f", and similar lines until {sign.last.utc_words()}" if sign.last.seconds_since(sign.at) > 1 else ""
        text = f"At {sign.at.utc_words()}, {name_writer(sign)} logged {quote_message(sign.text)}{repeats}."
    else:
        channel = f", waiting in `{sign.channel}`" if sign.channel else ""
        state = _WAITS.get(sign.layer, f"in state D{channel}")
        text = f"At the time of collection, {sign.name}{on_node(sign.node)} was {state}."
    return Lead(None, sign.node, text, sign.evidence[:1])


def _word_running_task(task: Action) -> str:
    owner = f" of {task.actor}" if task.actor and not task.is_automatic else ""
    thing = " of ".join(filter(None, (task.part, name_resource(task.resource) if task.resource else "")))
    return f"A task{owner} to {task.verb} {thing} began at {task.at.utc_words()}, and its end is not in the logs."
