"""Explains why an upload could not be analyzed, and selects the next step that the page recommends."""

import re
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

from pveforensics.errors import PveForensicsError, UsageError
from pveforensics.report.phrases import as_sentence
from pveforensics.serve.case_options import ACCEPT_FILE, describe_window_error
from pveforensics.serve.messages import ChildOrder
from pveforensics.sources.clusters import DifferentClustersError
from pveforensics.sources.read import NothingRecognizedError

_WEB_PAGE = re.compile(rb"(?:\xef\xbb\xbf)?\s*(?:<\?xml[^>]*>\s*)?<(?:!doctype html|html|head)\b", re.IGNORECASE)
_ENCRYPTED = re.compile(r"\bencrypted\b")
_BROKEN = re.compile(r"\b(?:cut off|damaged|ends early)\b")
_OPTION_LABELS = {
    "--guest ": "Guest ",
    "--timezone ": "Time zone of ",
    "--accept ": "",
    f"{ACCEPT_FILE}:": f"{ACCEPT_FILE}, line ",
}


class UploadFault(NamedTuple):
    """Why an analysis failed. `advice` is the key of the next step, or None if the upload is not at fault."""

    reason: str
    advice: str | None = None


def explain_error(error: PveForensicsError, order: ChildOrder) -> UploadFault:
    """Return one reason for a failed analysis, which names at most one file unless two contradict each other."""
    if isinstance(error, NothingRecognizedError):
        return _explain_unreadable_files(error, order)
    reason = as_sentence(str(error))
    if isinstance(error, DifferentClustersError):
        return UploadFault(reason, "two_clusters")
    if isinstance(error, UsageError) and reason.startswith(("--since ", "--until ", "--at ", "--note ")):
        return UploadFault(describe_window_error(error), "options")
    for option, label in _OPTION_LABELS.items():
        if isinstance(error, UsageError) and reason.startswith(option):
            return UploadFault(label + reason.removeprefix(option), "options")
    return UploadFault(reason)


def _explain_unreadable_files(error: NothingRecognizedError, order: ChildOrder) -> UploadFault:
    """Return the most telling fault: the files are empty, or one is a saved web page, encrypted or cut off."""
    names = order.names or order.inputs
    heads = [_read_head(Path(path)) for path in order.inputs]
    if not any(heads):
        return UploadFault(f"{names[0]}: The file is empty.", "empty")
    for name, head in zip(names, heads, strict=True):
        if _WEB_PAGE.match(head):
            return UploadFault(f"{name}: The file is a web page, not a bundle.", "web_page")
    damaged = [entry for entry in error.not_read if entry.damage]
    for pattern, advice, sentence in (
        (_ENCRYPTED, "password", "The archive is encrypted."),
        (_BROKEN, "cut_off", "The file is truncated or damaged."),
    ):
        for entry in damaged:
            if pattern.search(entry.reason):
                return UploadFault(f"{_upload_of(entry.path, order.inputs, names)}: {sentence}", advice)
    if damaged:
        return UploadFault(as_sentence(f"{damaged[0].path}: {damaged[0].reason}"), "collect")
    return UploadFault(f"{names[0]}: The file contains no supported log or configuration.", "collect")


def _upload_of(path: str, inputs: Sequence[str], names: Sequence[str]) -> str:
    """Return the name of the uploaded file that is or contains `path`, or `path` itself if that is not known."""
    for stored, name in zip(inputs, names, strict=True):
        if len(inputs) == 1 or Path(stored).name == path:
            return name
    return path


def _read_head(path: Path) -> bytes:
    with path.open("rb") as file:
        return file.read(1024)
