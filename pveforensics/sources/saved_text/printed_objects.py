"""Converts dictionaries and lists as Python, Ruby, JavaScript, Go and Perl print them into JSON."""

import re
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.saved_text.line_changes import LineChange

_KEY = r"(?:'[^'\n]{1,60}'\s*(?::|=>)|\"[^\"\n]{1,60}\"\s*=>|:?[A-Za-z_@][\w.@-]{0,60}(?:: |\s*=>))"
_BEGIN = LazyPattern(rf"^[\s\[(,]*(?:\$VAR\d+ = )?(?:\{{\s*{_KEY}|map\[string\]\w+\{{\")", re.MULTILINE)
_TEXT = r"""(?:'(?:[^'\\]|\\.|'')*+'|"(?:[^"\\]|\\.)*+")"""
_TOKEN = LazyPattern(
    rf"""\$VAR\d+ = |map\[string\]\w+(?=\{{)|[+;\s]+|(?P<text>[bru]?{_TEXT})"""
    rf"""|:?(?P<name>[A-Za-z_@][\w.@-]*+)(?=\s*+(?::(?!:)|=>))|(?P<call>[A-Za-z_][\w.]*+\((?:{_TEXT}|[^()'"]|\((?:[^()]|\([^()]*+\))*+\))*+\))"""
    r"""|(?P<mark>\((?=\s*['"\[{(\d)])|[\[{\])},]|=>|:)|(?P<plain>[^'"][^,{}\[\]]*+)""",
    re.DOTALL,
)
"""This matches filler to skip, a string, a key, a constructor call, punctuation, or an unquoted value."""
_TEXTS = LazyPattern(_TEXT, re.DOTALL)
_ESCAPE = LazyPattern(r"""\\x([0-9a-fA-F]{2})|\\(["\\/bfnrtu])|\\(.)|''|["\0-\x1f]""", re.DOTALL)
_MARKS = {"(": "[", ")": "]", "=>": ":"}
_WORDS = {"None": "null", "nil": "null", "undefined": "null", "undef": "null", "True": "true", "False": "false"}
_NUMBER = LazyPattern(r"-?(?:0|[1-9]\d*)(?:\.\d+)?|null|true|false")
_OFFSET = LazyPattern(r"timedelta\((?:days=(-1), )?seconds=(\d+)\)")
_LONGEST = 4 << 20
"""An object may have at most this many characters."""


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that rewrites the objects as JSON, if the text begins with a printed object."""
    found = _BEGIN.search("\n".join(lines[:8]))
    return _write_objects if found else None


def _write_objects(lines: Iterable[str]) -> Iterator[str]:
    """Yield each object as JSON on its first line, and leave its other lines empty.

    A truncated object ends where the next one begins.
    """
    parts: list[str] = []
    depth = length = 0
    for line in lines:
        # A brace in the same column as the first one begins the next object, even if this one was never closed.
        begins_object = line.lstrip(" [(,").startswith("{") and bool(parts) and line.find("{") == parts[0].find("{")
        if parts and (depth <= 0 or begins_object or length > _LONGEST):
            yield write_json("\n".join(parts))
            yield from [""] * (len(parts) - 1)
            parts, depth, length = [], 0, 0
        bare = _TEXTS.sub("", line)
        depth += bare.count("{") - bare.count("}")
        length += len(line)
        parts.append(line)
    yield write_json("\n".join(parts))


def write_json(text: str) -> str:
    """Return the same values as JSON on one line. Damaged input yields damaged JSON."""
    written: list[str] = []
    last = ""
    for token in _TOKEN.finditer(text):
        kind, value = token.lastgroup, token[0]
        if kind is None:
            continue
        if kind == "text":
            value = _write_text(value)
            if last == "text":  # Adjacent literals are the parts of one long string.
                value = written.pop()[:-1] + value[1:]
        elif kind == "mark":
            value = _MARKS.get(value, value)
        elif kind == "name":
            value = f'"{token["name"]}"'
        else:
            value = _write_value(value.strip())
        written.append(value)
        last = kind
    return "".join(written)


def _write_text(text: str) -> str:
    """Convert a string literal with single or double quotes to a JSON string."""
    quote = text[-1]

    def write(found: re.Match[str]) -> str:
        """Return the JSON form of one escape sequence, quotation mark or control character in the literal."""
        if found[0] == "''":
            return "'" if quote == "'" else "''"
        hex_code, json_escape, other_escape = found.groups()
        if hex_code:
            return f"\\u00{hex_code}"
        if json_escape:
            return f"\\{json_escape}"
        return other_escape or ('\\"' if found[0] == '"' else " ")

    return f'"{_ESCAPE.sub(write, text[text.index(quote) + 1 : -1])}"'


def _write_value(value: str) -> str:
    """Return an unquoted value as JSON. A constructor call such as `Path('/etc')` becomes its first string."""
    value = _WORDS.get(value, value)
    if _NUMBER.fullmatch(value):
        return value
    name, _, arguments = value.partition("(")
    if name.endswith("datetime") and (timestamp := _format_datetime(arguments)):
        return f'"{timestamp}"'
    first_string = _TEXTS.search(arguments)
    return _write_text(first_string[0] if first_string else f'"{value}"')


def _format_datetime(arguments: str) -> str:
    """Return the arguments of a printed Python datetime as ISO 8601, or "" if they have no time of day."""
    numbers = [int(number) for number in re.findall(r"\d+", arguments.partition("tz")[0])]
    if len(numbers) <= 4:
        return ""
    year, month, day, hour, minute, second, micro = (*numbers, 0, 0)[:7]
    return f"{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{micro:06}{_format_offset(arguments)}"


def _format_offset(arguments: str) -> str:
    """Return the UTC offset of a printed Python datetime, or "" if it has no time zone."""
    offset = _OFFSET.search(arguments)
    if offset is None:
        return "+00:00" if "utc" in arguments.lower() else ""
    # Python prints a negative offset as minus one day plus a number of seconds.
    minutes = (int(offset[2]) - 86_400 * bool(offset[1])) // 60
    sign = "-" if minutes < 0 else "+"
    return f"{sign}{abs(minutes) // 60:02}:{abs(minutes) % 60:02}"
