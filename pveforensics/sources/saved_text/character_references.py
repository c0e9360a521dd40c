"""Resolves the character references of HTML and XML, such as `&#228;`, in text that may be damaged."""

from pveforensics.common.lazy_pattern import LazyPattern

_LONG_NUMBER = LazyPattern(r"&#(?=[0-9]{9})0*([0-9]{1,8})[0-9]*")


def shorten_references(text: str) -> str:
    """Return the text with at most eight digits in each reference, because Python rejects very long numbers.

    No character changes, since a number of eight digits is already beyond Unicode.
    """
    return _LONG_NUMBER.sub(r"&#\1", text)


def resolve_references(text: str) -> str:
    """Return the text with each reference replaced by its character, or by U+FFFD if there is no such character."""
    if "&" not in text:
        return text
    import html  # noqa: PLC0415 - Its table of entities is large, and few inputs need it.

    return html.unescape(shorten_references(text))
