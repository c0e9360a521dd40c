"""The lines of a configuration file that prove a statement, rather than the head of their file or section."""

import re
from collections import defaultdict
from collections.abc import Mapping

from msgspec.structs import replace

from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence, Interval


@remembered
def _settings_by_file(view: TimelineIndex) -> Mapping[str, Mapping[str, Interval]]:
    """Return the settings by the path of their file and their key. The last value of a key counts."""
    files: dict[str, dict[str, Interval]] = defaultdict(dict)
    for setting in view.timeline.settings:
        for line in setting.evidence[:1]:
            files[line.path][setting.setting_key] = setting
    return files


def _settings_beside(view: TimelineIndex, head: Evidence | None) -> Mapping[str, Interval]:
    """Return the settings, by key, of the file that `head` is a line of."""
    return _settings_by_file(view).get(head.path, {}) if head is not None else {}


def value_of_setting(view: TimelineIndex, head: Evidence | None, key: str) -> str:
    """Return the value of a key in the file that `head` is a line of, or an empty string."""
    setting = _settings_beside(view, head).get(key)
    return setting.state if setting is not None else ""


def lines_of_settings(view: TimelineIndex, head: Evidence | None, *keys: str, value: str = "") -> tuple[Evidence, ...]:
    """Return the lines that set the keys in the file that `head` is a line of, or `head` itself if there are none.

    The keys are regular expressions. If `value` is given, only settings with that value count.
    """
    if head is None:
        return ()
    settings = _settings_beside(view, head)
    lines = [
        replace(setting.evidence[0], node=head.node)
        for pattern in map(re.compile, keys)
        for key, setting in settings.items()
        if pattern.fullmatch(key) and value in ("", setting.state)
    ]
    return tuple(dict.fromkeys(lines)) or (head,)


def lines_of_options(view: TimelineIndex, head: Evidence | None, *options: str) -> tuple[Evidence, ...]:
    """Return the lines that set options in the section that begins at `head`, followed by `head`, which names it."""
    if head is None:
        return ()
    settings = _settings_beside(view, head)
    section = _keys_by_line(view, head.path).get(head.line, "")
    found = [settings[key] for option in options if (key := f"{section}.{option}") in settings]
    return (*(replace(setting.evidence[0], node=head.node) for setting in found), head)


@remembered
def _keys_by_line(view: TimelineIndex, path: str) -> Mapping[int, str]:
    return {setting.evidence[0].line: key for key, setting in _settings_by_file(view).get(path, {}).items()}
