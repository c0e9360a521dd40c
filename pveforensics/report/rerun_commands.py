"""The commands of pveforensics that a report prints for reading its bundle again."""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from pveforensics.case import schema
from pveforensics.report.phrases import stamp_words
from pveforensics.timebase import SECOND

_STANDARD_INPUT = "stdin"


def timeline_command(doc: schema.Document, times: Sequence[int]) -> str:
    """Return the shell command for the whole seconds that include these times, in microseconds since 1970."""
    arguments = ["pveforensics", "timeline", *_bundle_names(doc), "--all"]
    if times:
        arguments += ["--since", option_time(min(times)), "--until", option_time(max(times) + SECOND - 1)]
    return shlex.join([*arguments, *_clock_options(doc.generator.options)])


def analyze_command(doc: schema.Document) -> str:
    """Return the shell command that reads the same files with the same clocks, to which options can be appended."""
    options = doc.generator.options
    inputs = [*_bundle_names(doc), *_guest_log_options(options)]
    return shlex.join(["pveforensics", "analyze", *inputs, *_clock_options(options)])


def option_time(us: int) -> str:
    """Return the whole second of a time as the value of an option."""
    return f"{stamp_words(us).replace(' ', 'T')}Z"


def _bundle_names(doc: schema.Document) -> list[str]:
    """Return the inputs as arguments, or a placeholder if the report does not have names that can be typed."""
    names = [bundle.name for bundle in doc.bundles]
    are_usable = all(name and name.isprintable() and name != _STANDARD_INPUT for name in names)
    if doc.redaction or not names or not are_usable:
        return ["BUNDLE"]
    return [f"./{name}" if name.startswith("-") else name for name in names]


def _guest_log_options(options: Mapping[str, Any]) -> list[str]:
    logs = options.get("guest_logs")
    return [f"--guest-log={log}" for log in logs if str(log).isprintable()] if isinstance(logs, list) else []


def _clock_options(options: Mapping[str, Any]) -> Iterator[str]:
    """Yield the options of the analysis that changed the times of its lines."""
    for name in ("timezone", "year"):
        if options.get(name):
            yield f"--{name}={options[name]}"
    for node, zone in _by_node(options, "timezones").items():
        yield f"--timezone={node}={zone}"
    for node, seconds in _by_node(options, "clock_offsets").items():
        if isinstance(seconds, int | float):
            yield f"--clock-offset={node}={seconds:+.15g}s"


def _by_node(options: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    """Return a setting for single nodes. The options of a stored report can have any form."""
    setting = options.get(name)
    return setting if isinstance(setting, Mapping) else {}
