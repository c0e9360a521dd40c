"""Turns an entry of any kind into a row with its words."""

from collections.abc import Sequence

from pveforensics.findings.errors.error_messages import ErrorMessage
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.incidents.fix.conclusion import IncidentFix
from pveforensics.incidents.log_context import LogContext
from pveforensics.incidents.sequence.entries import Comebacks, Deeds, Entry, Upgrade
from pveforensics.incidents.sequence.logged_events import LOGGED_EVENTS
from pveforensics.model import Event, SentenceBasis, StoryRow, join_names
from pveforensics.model.actions import ActionTrace, Login
from pveforensics.model.changes import Change
from pveforensics.model.response import ActionResult
from pveforensics.model.sequence import SequenceRow
from pveforensics.model.wording import count_words, list_nodes, with_actor
from pveforensics.summary.clauses import as_sentence
from pveforensics.summary.quotes import quote_message
from pveforensics.summary.sequence.comebacks import word_comebacks
from pveforensics.summary.sequence.state_words import word_recurrence, word_state
from pveforensics.summary.sequence.step_words import RowWords, word_repeats, word_step
from pveforensics.summary.stories import kinds
from pveforensics.timebase import SECOND

_MOST_PACKAGES = 3


def write_rows(logs: LogContext, entries: Sequence[Entry], fix: IncidentFix = IncidentFix()) -> tuple[SequenceRow, ...]:
    """Return the rows of one list. `fix` is what is known about the end of its fault."""
    return tuple(_write_row(entry, _word_entry(logs, entry, entries, fix)) for entry in entries)


def _write_row(entry: Entry, wording: RowWords) -> SequenceRow:
    # The row of a failed task quotes its error itself.
    own = (each for each in entry.sentences if not (each.row_text or (entry.actions and each.kind == kinds.QUOTE.name)))
    remarks = "".join(f" {text}" for text in dict.fromkeys(sentence.text for sentence in own))
    text = wording.text + remarks + _word_earlier_login(entry)
    short = wording.short + remarks
    source = entry.source
    result = source.result if isinstance(source, Deeds) else ActionResult.UNKNOWN
    return SequenceRow(
        at=entry.at,
        kind=entry.kind,
        text=text,
        short="" if short == text else short,
        node=next(iter(entry.nodes), ""),
        actor=_name_actor(entry) or None,
        guests=entry.guests,
        count=entry.count,
        basis="inferred" if _is_inferred(entry) else "logged",
        result=ActionResult.ENDED if isinstance(source, Comebacks) else result,
        mark=entry.mark,
        evidence=entry.evidence,
    )


def _word_entry(logs: LogContext, entry: Entry, others: Sequence[Entry], fix: IncidentFix) -> RowWords:
    source = entry.source
    if entry.sentences and entry.sentences[0].row_text:
        text = entry.sentences[0].row_text + word_recurrence(entry)
    elif isinstance(source, Deeds):
        return word_step(entry, others, fix)
    elif isinstance(source, Upgrade):
        return _word_upgrade(source.changes)
    else:
        text = _word_for_all_readers(logs, entry, others)
    return RowWords(text, text)


def _word_for_all_readers(logs: LogContext, entry: Entry, others: Sequence[Entry]) -> str:
    """Return the text of a row that has no short form."""
    source = entry.source
    if isinstance(source, Comebacks):
        returns = [back for other in others if isinstance(other.source, Comebacks) for back in other.source.returns]
        return word_comebacks(source.returns, returns)
    if isinstance(source, Event):
        template: str = LOGGED_EVENTS[source.kind]["text"]
        return template.format_map({**source.fields, "nodes": list_nodes(entry.nodes)}) + "."
    if isinstance(source, Change):
        return _word_change(source)
    if isinstance(source, Login):
        return f"{source.user} logged in to {source.node} {_name_origin(source)}{word_repeats(entry)}."
    if isinstance(source, ErrorMessage):
        repeats = f" Similar lines followed until {entry.last.utc_words()}." if entry.last else ""
        return f"{name_writer(source, opens_sentence=True)} logged {quote_message(source.text)}.{repeats}"
    return source.text if isinstance(source, StoryRow) else word_state(logs, entry)


def _word_upgrade(changes: Sequence[Change]) -> RowWords:
    """Return the first changes of a run. The short form has none, because the last can quote a command."""
    where = on_node(changes[0].node)
    clauses = join_names([change.what for change in changes[:_MOST_PACKAGES]], None)
    more = len(changes[_MOST_PACKAGES:])
    rest = f" That run made {count_words(more, 'more change')}." if more else ""
    return RowWords(f"In a run of the package manager{where}, {clauses}.{rest}", f"Packages were changed{where}.")


def _word_change(change: Change) -> str:
    # The file of a guest is shared by the cluster, and the HA master logs the mode of every node.
    where = "" if change.guest or change.subject == "ha:mode" else on_node(change.node)
    return as_sentence(
        with_actor(change.what, change.actor) + where + ("" if change.is_time_exact else " by this time")
    )


def on_node(node: str) -> str:
    """Return ` on pve1`, or nothing if the node is unknown."""
    return "" if node in ("", UNKNOWN_NODE) else f" on {node}"


def _name_origin(login: Login) -> str:
    return f"from {login.address}" if login.address else "at a console"


def _word_earlier_login(entry: Entry) -> str:
    login = entry.login
    if login is None:
        return ""
    gap_s = entry.at.us // SECOND - login.start.us // SECOND
    when = f"{gap_s} s earlier" if gap_s else "in that second"
    return f" {login.user} had logged in to {login.node} {_name_origin(login)} {when}."


def _name_actor(entry: Entry) -> str:
    source = entry.source
    if isinstance(source, Change):
        return source.actor or ""
    login = source if isinstance(source, Login) else entry.login
    return login.user if login else next((action.actor for action in entry.actions), "")


def _is_inferred(entry: Entry) -> bool:
    if any(sentence.basis is not SentenceBasis.LOGGED for sentence in entry.sentences if sentence.row_text):
        return True
    if first := next(iter(entry.actions), None):
        return first.is_inferred or first.login is not None or first.trace is ActionTrace.FILE_TIME
    return bool(entry.why) or entry.at.meaning.is_latest


def name_writer(message: ErrorMessage, *, opens_sentence: bool = False) -> str:
    """Return the program and the node of a message."""
    general = {"kernel": "the kernel", "": "a program"}.get(message.program, "")
    program = (general.capitalize() if opens_sentence else general) or message.program
    return program + on_node(message.node)
