"""Quotes a logged error within a number of words, and keeps the part that gives the reason."""

import re

from pveforensics.common.masking import mask_secrets

_FEWEST_QUOTED_WORDS = 3
_WORDS_OF_ERROR = 30

_BEFORE_REASON = re.compile(r"\b(?:because(?! of\b):?|[Cc]ause(?:d by)?:)[\s…]+")
_QUOTED_WORDS = 24
_QUOTED_CHARACTERS = 240


def quote_within(text: str, most_words: int) -> str:
    """Return the text in quotation marks, shortened to a number of words."""
    parts = text.replace("“", '"').replace("”", '"').rstrip(". ").split()
    return f"“{' '.join(parts[:most_words])}{'…' if len(parts) > most_words else ''}”"


def quote_error(text: str, most_words: int = _WORDS_OF_ERROR) -> str:
    """Return an error in quotation marks. One that is too long is quoted from the last reason that it gives."""
    text = mask_secrets(text)  # Later, the mask would take the closing mark too, or miss a secret without its keyword.
    *wrappers, reason = _BEFORE_REASON.split(text)
    is_too_long = len(text.split()) > most_words
    if is_too_long and wrappers and len(reason.split()) >= _FEWEST_QUOTED_WORDS:
        return quote_within(f"…{reason}", most_words)
    return quote_within(_without_middle(text, most_words), most_words)


def _without_middle(text: str, most_words: int) -> str:
    """Return a nested error that is too long without its middle, because the reason follows its last colon."""
    wrappers, _, reason = text.rpartition(": ")
    spare = most_words - len(reason.split())
    if len(text.split()) <= most_words or spare < _FEWEST_QUOTED_WORDS:
        return text
    start = " ".join(wrappers.split()[:spare])
    outer_errors, colon, _ = f"{start} ".rpartition(": ")
    return f"{outer_errors}{colon}…{reason}" if colon else f"{start}… {reason}"


def quote_message(message: str) -> str:
    """Quote whole words of a masked message, because a part of a secret or a name would not be recognized."""
    text = mask_secrets(message)
    fitting = len(text[:_QUOTED_CHARACTERS].split()) - 1 if len(text) > _QUOTED_CHARACTERS else _QUOTED_WORDS
    return quote_within(text, min(fitting, _QUOTED_WORDS))
