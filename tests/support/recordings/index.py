"""Finds the lab recordings by their names and properties. `tests/fixtures/recordings/README.md` describes them."""

import json
from pathlib import Path
from typing import Literal

import msgspec

from pveforensics.model import Options

FOLDER = Path(__file__).parents[2] / "fixtures" / "recordings"
ARCHIVE_SUFFIXES = (".tar.xz", ".tgz")

Check = Literal["score", "score-with-rows", "short", "ticket", "useless-attempts", "without-rules"]


class Recording(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Where a recording was made, what it contains, and which optional checks apply to it."""

    lab: str
    form: Literal["collected", "partial", "plain", "pvereport"]
    checks: tuple[Check, ...] = ()


BY_SUBJECT = msgspec.toml.decode((FOLDER / "index.toml").read_bytes(), type=dict[str, dict[str, Recording]])
RECORDINGS = {name: recording for entries in BY_SUBJECT.values() for name, recording in entries.items()}
_SUBJECTS = {name: subject for subject, entries in BY_SUBJECT.items() for name in entries}


def recording_file(name, suffix):
    """Return the file of a recording that has a suffix such as `.truth.json`."""
    return FOLDER / _SUBJECTS[name] / f"{name}{suffix}"


def recording_path(name):
    """Return the archive of a recording, or its directory if it is not a single archive."""
    archives = (recording_file(name, suffix) for suffix in ARCHIVE_SUFFIXES)
    return next(filter(Path.exists, archives), recording_file(name, ""))


def recording_bundles(name):
    """Return the paths that an analysis of a recording reads."""
    path = recording_path(name)
    return sorted(path.iterdir()) if path.is_dir() else [path]


def ticket_options(name):
    """Return the ticket in the truth of a recording."""
    truth = _read_truth(name)
    times = truth["reported"]
    return Options(at=times["from"], ended=times["to"], outages=(truth["ticket_subject"],))


def names_with_check(check):
    return sorted(name for name, recording in RECORDINGS.items() if check in recording.checks)


def names_with_file(suffix):
    return sorted(name for name in RECORDINGS if recording_file(name, suffix).exists())


def names_with_ticket():
    """Return the recordings whose truth says what somebody reported."""
    return [name for name in names_with_file(".truth.json") if _read_truth(name).get("reported")]


def _read_truth(name):
    return json.loads(recording_file(name, ".truth.json").read_text())


def all_archives():
    """Return the recordings that are a single archive, under names such as `storage.nas-dies`."""
    paths = {f"{subject}.{name}": recording_path(name) for name, subject in sorted(_SUBJECTS.items())}
    return {label: path for label, path in paths.items() if path.is_file()}
