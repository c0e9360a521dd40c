"""Quotes a logged error within a number of words, and keeps the part that gives the reason."""

import re

from pveforensics.common.masking import mask_secrets
from pveforensics.rulepack.reasons import is_shortened_command
from pveforensics.summary.headline_parts import MOST_WORDS

_FEWEST_QUOTED_WORDS = 3
_FEWEST_WORDS_AFTER_REASON = 8
"""A quote that is cut to fewer words adds nothing to a reason that the headline has already given."""
_LONGEST_INTRODUCTION = 3
"""The words of `The log states:`."""

_SENTENCE_END = re.compile(r"(?<!\bvs)(?<!\be\.g)(?<!\bi\.e)\. (?=[A-Z])")
_BEFORE_REASON = re.compile(r"\b(?:because(?! of\b):?|[Cc]ause(?:d by)?:)[\s…]+")
_QUOTED_WORDS = 24
_QUOTED_CHARACTERS = 240


def quote_within(text: str, most_words: int) -> str:
    """Return the text in quotation marks, shortened to a number of words."""
    parts = text.replace("“", '"').replace("”", '"').rstrip(". ").split()
    return f"“{' '.join(parts[:most_words])}{'…' if len(parts) > most_words else ''}”"


def quote_error(text: str, most_words: int = MOST_WORDS) -> str:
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


def quote_log(message: str, spare: int, *, has_reason: bool = False) -> str:
    """Return a sentence of at most `spare` words that quotes a message, or nothing if too little of it would fit.

    If the headline already gives a reason (`has_reason`), a quote that has to be cut must be longer to be worth adding.
    """
    most_quoted = spare - _LONGEST_INTRODUCTION
    if most_quoted < _FEWEST_QUOTED_WORDS or is_shortened_command(message):
        return ""
    if whole := _quote_without_cut(message, spare):
        return whole
    quote = quote_error(message, most_quoted)
    is_stub = quote.endswith("…”") and most_quoted < _FEWEST_WORDS_AFTER_REASON
    return "" if has_reason and is_stub else f"The log states: {quote}."


def _quote_without_cut(message: str, spare: int) -> str:
    """Return a quote that fits thanks to a shorter introduction, or because it has only the first sentence."""
    first_sentence = _SENTENCE_END.split(message)[0]
    texts = (message, first_sentence) if len(first_sentence.split()) > 2 * _FEWEST_QUOTED_WORDS else (message,)
    for text in texts:
        for introduction in ("The log states:", "Message:"):
            if len(f"{introduction} {text}".split()) <= spare:
                return f"{introduction} {quote_within(text, spare)}."
    return ""


def quote_message(message: str) -> str:
    """Quote whole words of a masked message, because a part of a secret or a name would not be recognized."""
    text = mask_secrets(message)
    fitting = len(text[:_QUOTED_CHARACTERS].split()) - 1 if len(text) > _QUOTED_CHARACTERS else _QUOTED_WORDS
    return quote_within(text, min(fitting, _QUOTED_WORDS))
