"""The settings of both units, which are read from /etc/default/pveforensics."""

import os
import re
import shlex
from pathlib import Path

import msgspec

from pveforensics.common.user_text import decode_text, plain_spacing
from pveforensics.errors import UsageError
from pveforensics.unattended.journal import log_warning

SETTINGS_FILE = Path("/etc/default/pveforensics")
MIB = 2**20


class UnattendedSettings(msgspec.Struct, frozen=True, kw_only=True):
    """Each field is a line of the settings file, where its name is in capitals. packaging/systemd/ explains them.

    `problems` is not a setting. It describes the lines that could not be read.
    """

    mail_to: str = "root"
    attachment_max_mib: int = 5
    keep_results: int = 10
    keep_days: int = 90
    keep_max_mib: int = 2048
    min_free_mib: int = 2048
    settle_seconds: int = 300
    cluster_wait_seconds: int = 900
    accept_file: str = ""
    problems: tuple[str, ...] = ()


_RANGES = {
    "attachment_max_mib": (0, 100),
    "keep_results": (1, 10_000),
    "keep_days": (1, 36_500),
    "keep_max_mib": (64, 1_000_000),
    "min_free_mib": (0, 1_000_000),
    # Both waits together must leave time for the analysis within the time limit of the unit.
    "settle_seconds": (0, 1800),
    "cluster_wait_seconds": (0, 1800),
}
# The last word of a name selects the units that its value may have, each with its factor.
_UNITS = {
    "results": {"(results?)?": 1},
    "days": {"(d|days?)?": 1, "w|weeks?": 7, "months?": 31, "y|years?": 366},
    "mib": {"(m|mi?b)?": 1, "g|gi?b": 1024},
    "seconds": {"(s|secs?|seconds?)?": 1, "m|mins?|minutes?": 60},
}
_ADDRESS = re.compile(r"\w[\w.+=%-]*(@[\w.-]+)?", re.ASCII)
_NAMED_ADDRESS = re.compile(r"(?<![^\s,;])[^,;<>@]*<([^<>]*)>")
_QUOTED_NAME = re.compile(r'"[^"@]*"(?=\s*<)')
_COMMENT = re.compile(r"""("[^"]*"|'[^']*')|(?<![^\s\d"';])#.*""")
_PLAIN_QUOTES = str.maketrans("\u201c\u201d\u201e\u2018\u2019", '"""\'\'')


def read_settings(path: Path = SETTINGS_FILE) -> UnattendedSettings:
    """Read the settings. A bad line is recorded and ignored, because a typing error must not cost the report."""
    values: dict[str, str | int] = {}
    problems = []
    try:
        lines = _read_text(path).splitlines()
    except OSError as error:
        lines = []
        if not isinstance(error, FileNotFoundError) or os.path.lexists(path):
            problems.append(f"Cannot read {path}: {error.strerror}. The default settings apply.")
    for number, line in enumerate(lines, start=1):
        try:
            values.update(_read_line(line))
        except ValueError as error:
            problems.append(f"{path}:{number}: {error} The line is ignored.")
    for problem in problems:
        log_warning(problem)
    return msgspec.convert({**values, "problems": problems}, UnattendedSettings)


def _read_text(path: Path) -> str:
    data = path.read_bytes()
    try:
        text = decode_text(data, str(path))
    except UsageError:  # A comment in an unknown encoding must not cost the other lines.
        text = data.decode("utf-8-sig", "replace")
    return plain_spacing(text).translate(_PLAIN_QUOTES)


def _read_line(line: str) -> dict[str, str | int]:
    """Return the setting of a line, if it has one. Raises ValueError with a sentence if the line is invalid."""
    statement = _COMMENT.sub(r"\1", line).strip()
    if not statement:
        return {}
    assignment = re.fullmatch(r"(?:export\s+)?(\w+)\s*[=:](.*?);?", statement)
    if assignment is None:
        raise ValueError(f"Expected NAME=VALUE, not {statement[:40]!r}.")
    name, quoted = assignment.groups()
    try:
        value = " ".join(shlex.split(_QUOTED_NAME.sub("", quoted))).strip()
    except ValueError:
        raise ValueError(f"A quotation mark in {name} is not closed.") from None
    return {name.lower(): _read_value(name, value)}


def _read_value(name: str, value: str) -> str | int:
    field = name.lower()
    if field in _RANGES:
        return _read_number(field, value)
    if field == "mail_to":
        return _read_recipients(value)
    if field != "accept_file":
        raise ValueError(f"{name} is not a known setting.")
    if value and not value.startswith("/"):
        raise ValueError(f"ACCEPT_FILE must be an absolute path, not {value!r}.")
    return value


def _read_number(field: str, value: str) -> int:
    lowest, highest = _RANGES[field]
    for unit, factor in _UNITS[field.rpartition("_")[2]].items():
        found = re.fullmatch(rf"([0-9]{{1,9}}) ?(?:{unit})", value.lower())
        if found and lowest <= int(found[1]) * factor <= highest:
            return int(found[1]) * factor
    raise ValueError(f"{field.upper()} must be a whole number from {lowest} to {highest}, not {value!r}.")


def _read_recipients(value: str) -> str:
    addresses = re.findall(r"[^\s,;]+", _NAMED_ADDRESS.sub(r" \1 ", value))
    if not addresses or not all(map(_ADDRESS.fullmatch, addresses)):
        raise ValueError(f"MAIL_TO must be user names or mail addresses, separated by commas, not {value!r}.")
    return ", ".join(dict.fromkeys(addresses))
