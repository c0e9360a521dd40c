"""Rewords the finding about a collected state for a report in which that state is over."""

import re

from msgspec.structs import replace

from pveforensics.model import Finding
from pveforensics.resources import read_table

_PAST_FORMS: dict[str, str] = read_table(__file__, "past_tense.toml")
_QUOTE_OR_WORD = re.compile(
    r"“[^”]*”|`[^`]*`|\b(?:[Tt]he|[Ii]ts|an?|all|no|of|for) [a-z]+s\b|(?<![^ ])[a-z]+(?![^ ,.]|\.\w)"
)
"""Quotations stay as they are, and a word such as `lists` is a noun after an article."""


def in_past_tense(text: str) -> str:
    """Return a statement about a state with its verbs in the past tense."""
    return _QUOTE_OR_WORD.sub(lambda word: _PAST_FORMS.get(word[0], word[0]), text)


def as_past_state(finding: Finding) -> Finding:
    """Return a finding whose title, summary and clauses no longer claim that its state persists."""
    headline = finding.headline
    reasons = ("because", "because_many", "reason", "reason_elsewhere")
    parts = ("says", "many", "now", "now_many", *reasons, "consequence", "lead")
    headline = replace(headline, **{part: in_past_tense(getattr(headline, part)) for part in parts})
    summary = f"According to an earlier bundle: {finding.summary}"
    return replace(finding, title=in_past_tense(finding.title), summary=summary, headline=headline)
