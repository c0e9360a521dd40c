"""Printed objects: dictionaries and lists as Python, Ruby, JavaScript, Go and Perl print them, made the JSON that programs write for each other."""

import re
from collections.abc import Iterable, Iterator

from pveforensics.sources.saved_text.line_changes import LineChange

_KEY = r"(?:'[^'\n]{1,60}'\s*(?::|=>)|\"[^\"\n]{1,60}\"\s*=>|:?[A-Za-z_@][\w.@-]{0,60}(?:: |\s*=>))"
_BEGIN = re.compile(rf"^[\s\[(,]*(?:\$VAR\d+ = )?(?:\{{\s*{_KEY}|map\[string\]\w+\{{\")", re.MULTILINE)
_TEXT = r"""(?:'(?:[^'\\]|\\.|'')*+'|"(?:[^"\\]|\\.)*+")"""
_TOKEN = re.compile(
    rf"""\$VAR\d+ = |map\[string\]\w+(?=\{{)|[+;\s]+|(?P<text>[bru]?{_TEXT})"""
    rf"""|:?(?P<name>[A-Za-z_@][\w.@-]*+)(?=\s*+(?::(?!:)|=>))|(?P<call>[A-Za-z_][\w.]*+\((?:{_TEXT}|[^()'"]|\((?:[^()]|\([^()]*+\))*+\))*+\))"""
    r"""|(?P<mark>\((?=\s*['"\[{(\d)])|[\[{\])},]|=>|:)|(?P<plain>[^'"][^,{}\[\]]*+)""",
    re.DOTALL,
)
"""Between what has no meaning here: texts, names before values, what constructors are called with, marks, and values without quotation marks."""
_TEXTS = re.compile(_TEXT, re.DOTALL)
_ESCAPE = re.compile(r"""\\x([0-9a-fA-F]{2})|\\(["\\/bfnrtu])|\\(.)|''|["\0-\x1f]""", re.DOTALL)
_MARKS = {"(": "[", ")": "]", "=>": ":"}
_WORDS = {"None": "null", "nil": "null", "undefined": "null", "undef": "null", "True": "true", "False": "false"}
_NUMBER = re.compile(r"-?(?:0|[1-9]\d*)(?:\.\d+)?|null|true|false")
_OFFSET = re.compile(r"timedelta\((?:days=(-1), )?seconds=(\d+)\)")
_LONGEST = 4 << 20
"""Characters of one object."""


def find_change(lines: list[str]) -> LineChange | None:
    """What writes the objects as JSON, if the text begins with one."""
    found = _BEGIN.search("\n".join(lines[:8]))
    return _write_objects if found else None


def _write_objects(lines: Iterable[str]) -> Iterator[str]:
    """Each object where it begins, and empty lines in place of its others. One that was cut ends where the next one begins."""
    parts: list[str] = []
    depth = length = 0
    for line in lines:
        begins = line.lstrip(" [(,").startswith("{") and bool(parts) and line.find("{") == parts[0].find("{")
        if parts and (depth <= 0 or begins or length > _LONGEST):
            yield write_json("\n".join(parts))
            yield from [""] * (len(parts) - 1)
            parts, depth, length = [], 0, 0
        bare = _TEXTS.sub("", line)
        depth += bare.count("{") - bare.count("}")
        length += len(line)
        parts.append(line)
    yield write_json("\n".join(parts))


def write_json(text: str) -> str:
    """The same values as JSON on one line; what is damaged stays so."""
    written: list[str] = []
    last = ""
    for token in _TOKEN.finditer(text):
        kind, value = token.lastgroup, token[0]
        if kind is None:
            continue
        if kind == "text":
            value = _write_text(value)
            if last == "text":  # a long text goes on in the next line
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
    quote = text[-1]

    def write(found: re.Match[str]) -> str:
        if found[0] == "''":
            return "'" if quote == "'" else "''"
        return (
            f"\\u00{found[1]}"
            if found[1]
            else f"\\{found[2]}"
            if found[2]
            else found[3] or ('\\"' if found[0] == '"' else " ")
        )

    return f'"{_ESCAPE.sub(write, text[text.index(quote) + 1 : -1])}"'


def _write_value(value: str) -> str:
    """A number or a word as it is, a moment in the usual form, of other objects the text that makes them."""
    value = _WORDS.get(value, value)
    if _NUMBER.fullmatch(value):
        return value
    name, _, inside = value.partition("(")
    if (
        name.endswith("datetime")
        and len(numbers := [int(number) for number in re.findall(r"\d+", inside.partition("tz")[0])]) > 4
    ):
        year, month, day, hour, minute, second, micro = (*numbers, 0, 0)[:7]
        offset = _OFFSET.search(inside)
        minutes = (int(offset[2]) - 86_400 * bool(offset[1])) // 60 if offset else 0
        zone = (
            f"{'-' if minutes < 0 else '+'}{abs(minutes) // 60:02}:{abs(minutes) % 60:02}"
            if offset or "utc" in inside.lower()
            else ""
        )
        return f'"{year}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{micro:06}{zone}"'
    made_of = _TEXTS.search(inside)
    return _write_text(made_of[0] if made_of else f'"{value}"')
