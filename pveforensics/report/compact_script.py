"""Takes the comments and the layout out of our own scripts, which every page embeds. Names and lines stay."""

from pveforensics.common.lazy_pattern import LazyPattern

_STRING = r"""'(?:\\.|[^'\\\n])*'|(?:"(?:\\.|[^"\\\n])*")"""
_TEMPLATE = r"`(?:\\.|\$\{(?:`[^`]*`|\{[^{}]*\}|[^`{}])*\}|[^`\\])*`"
"""A placeholder can hold another template or an object, but no deeper nesting."""
_REGEX = r"/(?![/ ])(?:\\.|\[(?:\\.|[^]\\\n])*\]|[^/\\\n])+/"
"""Our scripts write a division with spaces, and begin no regular expression with one."""
_SIGN = r"[][{}(),;:?=<>&|*]"
"""A space next to one of these separates nothing. That is not true of plus and minus."""
_LAYOUT = rf"^ *//.*\n| //.*|^ +|^\n|(?<={_SIGN}) (?!//)| (?={_SIGN})"
_LITERAL_OR_LAYOUT = LazyPattern(rf"(?m)({_STRING}|{_TEMPLATE}|{_REGEX})|{_LAYOUT}")


def compact_script(source: str) -> str:
    """Return a script that does the same. Its strings, templates and regular expressions are unchanged."""
    return _LITERAL_OR_LAYOUT.sub(r"\1", source)
