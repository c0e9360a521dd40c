"""Chooses "likely" and "possibly" from the basis of a statement. No other writer spells these words."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.basics import CONFIRMED, LIKELY
from pveforensics.model.summary import SentenceBasis

_WORDS = {SentenceBasis.LIKELY: ("likely", "likely"), SentenceBasis.POSSIBLE: ("possibly", "possible")}
_RISING = (SentenceBasis.UNKNOWN, *reversed([basis for basis in SentenceBasis if basis is not SentenceBasis.UNKNOWN]))
# Code and quotations come first, so that a word inside them is matched as a part of them. Names can contain one too.
_HEDGE = LazyPattern(r"`[^`]*`|“[^”]*”|(?<![\w/.-])([Ll]ikely|[Pp]ossibly)(?![\w/@-])")


def hedge(basis: SentenceBasis, form: str = "{adverb} ") -> str:
    """Return the words that mark a guess, or nothing for any other basis.

    `form` names the word as `{adverb}` or `{adjective}`, or as `{Adverb}` or `{Adjective}` to begin a sentence.
    """
    if basis not in _WORDS:
        return ""
    adverb, adjective = _WORDS[basis]
    return form.format(adverb=adverb, adjective=adjective, Adverb=adverb.title(), Adjective=adjective.title())


def basis_at(confidence: float) -> SentenceBasis:
    """Return the basis of a statement about a finding or a cause that has this confidence."""
    if confidence >= CONFIRMED:
        return SentenceBasis.LOGGED
    return SentenceBasis.LIKELY if confidence >= LIKELY else SentenceBasis.POSSIBLE


def likely_if(is_guess: bool) -> SentenceBasis:
    """Return the basis of a conclusion that the lines either prove or only point to."""
    return SentenceBasis.LIKELY if is_guess else SentenceBasis.DERIVED


def lowest_basis(*bases: SentenceBasis) -> SentenceBasis:
    """Return the basis of a statement that needs all of these."""
    return min(bases, key=_RISING.index)


def limit_basis(basis: SentenceBasis, text: str) -> SentenceBasis:
    """Return the basis to store with a text, which is never higher than a hedge in it.

    The texts of rules and the sentences of a stored report have their hedge, but no basis.
    """
    if basis is SentenceBasis.STATED:
        return basis
    adverbs = {found[1].lower() for found in _HEDGE.finditer(text) if found[1]}
    return lowest_basis(basis, *(guess for guess, (adverb, _) in _WORDS.items() if adverb in adverbs))
