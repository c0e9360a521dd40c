"""Applies ACCEPT_FILE, and collects the warnings about it, because nobody reads the journal of a unit."""

import contextlib
import warnings
from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from pveforensics.errors import AcceptWarning, UsageError
from pveforensics.findings.acceptance.accept_file import load_entries
from pveforensics.model import Options
from pveforensics.model.wording import count_words
from pveforensics.rulepack import RulePack
from pveforensics.unattended.journal import log_warning

_MOST_WARNINGS = 2


def add_accept_file(options: Options, accept_file: str, pack: RulePack) -> tuple[Options, str]:
    """Return the options with the accepted findings, or else the error in their file, which must not stop the run."""
    accepting = replace(options, accept=accept_file or None)
    try:
        load_entries(accepting, pack)
    except UsageError as error:
        log_warning(f"ACCEPT_FILE is ignored: {error}")
        return options, str(error)
    return accepting, ""


@contextlib.contextmanager
def collect_accept_warnings() -> Iterator[dict[str, str]]:
    """Log each warning of the block once. Afterward, the mapping has those about accepted findings by their keys."""
    messages: dict[str, str] = {}
    with warnings.catch_warnings(record=True, action="always", category=AcceptWarning) as caught:
        yield messages
    for text, warning in {str(record.message): record.message for record in caught}.items():
        log_warning(text)
        if isinstance(warning, AcceptWarning):
            messages[warning.key] = text


def describe_accept_warnings(messages: Sequence[str]) -> str:
    """Return a paragraph that is short enough for a mail, or nothing if there are no warnings."""
    if not messages:
        return ""
    sentences = ["Check ACCEPT_FILE.", *messages[:_MOST_WARNINGS]]
    if omitted := len(messages[_MOST_WARNINGS:]):
        sentences.append(f"The journal has {count_words(omitted, 'more warning')}.")
    return " ".join(sentences)
