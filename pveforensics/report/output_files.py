"""The one way to write a file: whole or not at all, readable by its owner alone, and never over evidence.

    with write_outputs(bundles) as outputs:
        outputs.write("report.html", page)
        outputs.write("case.json", document)

All outputs of the block are first written under temporary names. They take their places when the block ends without
an exception, and otherwise nothing remains of them. No output replaces a post-mortem that somebody has edited, or a page
that was saved from the editor. Under a default name, a page first moves aside any file that it does not supersede.
"""

import itertools
import os
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO, NamedTuple, cast

from pveforensics.bundle.names import is_archive_name
from pveforensics.common.disk import create_private, hidden_name, naming_failures
from pveforensics.common.interrupts import cleaning_up, holding_stops, note_published
from pveforensics.errors import UsageError
from pveforensics.report.page_seal import is_saved_by_editor, supersedes
from pveforensics.sources.saved_text import postmortems
from pveforensics.sources.saved_text.own_outputs import is_own_output

STDOUT = "-"
"""In place of a file's name: the output goes to standard output."""

_HELD_IN_MEMORY = 64 * 2**20
"""What waits for a pipe or a device moves to a nameless temporary file when it grows beyond this many bytes."""

_HEAD_BYTES = 65_536
"""An existing file is identified by this many bytes."""


class StagedOutput(NamedTuple):
    """An output that has not taken its place yet. `path` is the name that the caller gave, and `file` is its content.

    `temporary` and `target` are None for standard output, a pipe or a device, which wait in a file without a name.
    """

    path: str
    file: BinaryIO
    temporary: Path | None = None
    target: Path | None = None
    is_default: bool = False


Inspection = Callable[[Sequence[StagedOutput]], None]
"""Reads the finished outputs, each from its beginning, and raises an exception if none of them may be published."""


class OutputSet:
    """The outputs of one run, which are published together. `write_outputs` makes it.

    Afterward, `moved_aside` maps each default name to the new name of the file that had it.
    """

    def __init__(self, inputs: Sequence[str]) -> None:
        self.moved_aside: dict[str, str] = {}
        self._inputs = _resolve_inputs(inputs)
        self._staged: list[StagedOutput] = []
        self._temporaries: list[Path] = []

    def write(self, path: str, data: str | bytes | Iterable[bytes | memoryview], *, is_default: bool = False) -> None:
        """Add an output with this content. See `open` for `is_default`."""
        if isinstance(data, str):
            data = encode_text(data)
        with self.open(path, is_default=is_default) as file:
            for piece in [data] if isinstance(data, bytes) else data:
                file.write(piece)

    @contextmanager
    def open(self, path: str, *, is_default: bool = False) -> Iterator[BinaryIO]:
        """Add an output and provide its file. Raises UsageError if it must not or cannot be written.

        `is_default` marks a name that the user did not type. A symbolic link with that name is replaced, not followed.
        """
        with naming_failures(path):
            output = self._stage(path, is_default=is_default)
            self._staged.append(output)
            yield output.file
            output.file.flush()

    def _stage(self, path: str, *, is_default: bool) -> StagedOutput:
        """Open the place where an output waits: a buffer for a stream, or a hidden file next to the target."""
        if _is_pipe_or_device(path, is_default=is_default):
            return StagedOutput(path, cast("BinaryIO", tempfile.SpooledTemporaryFile(_HELD_IN_MEMORY)))
        target = _check_file(path, self._inputs, is_default=is_default)
        temporary = hidden_name(target)
        # The name is noted before the file exists, so that no interruption can come between the two and leave it behind.
        self._temporaries.append(temporary)
        return StagedOutput(path, create_private(temporary), temporary, target, is_default)

    def rewind(self) -> list[StagedOutput]:
        """Return the outputs that were written so far, each ready to be read from its beginning."""
        for output in self._staged:
            output.file.seek(0)
        return list(self._staged)

    def publish(self) -> None:
        """Rename the files and then write the streams, so that a closed pipe cannot prevent a file from being saved."""
        files = [output for output in self._staged if output.temporary]
        for output in files:
            # Some file systems report a full disk only now, and no file may be in place by then.
            with naming_failures(output.path):
                os.fsync(output.file.fileno())
        for output in files:
            with naming_failures(output.path):
                if not output.is_default:  # Somebody may have saved an edit while the analysis ran.
                    _protect_edits(output.path, output.target, is_for_postmortem=_is_postmortem(output))
                output.file.close()
        with holding_stops():
            for output in files:
                if output.is_default and (name := _move_aside(output)):
                    self.moved_aside[output.path] = name
            for output in files:
                _rename(output)
        for output in self._staged:
            if not output.temporary:
                _feed_stream(output)

    def discard(self) -> None:
        """Remove whatever has not been published."""
        for output in self._staged:
            # Closing fails on a full disk, and also if a stop arrives in the middle of a write.
            with suppress(OSError, RuntimeError):
                output.file.close()
        for temporary in self._temporaries:
            with suppress(OSError):
                temporary.unlink()


@contextmanager
def write_outputs(inputs: Sequence[str] = (), inspect: Inspection | None = None) -> Iterator[OutputSet]:
    """Collect the outputs of a run that read `inputs`, and publish all of them or none.

    `inspect` sees every output, standard output included, before the first one is published.
    """
    outputs = OutputSet(inputs)
    with cleaning_up(outputs.discard):
        yield outputs
        if inspect:
            inspect(outputs.rewind())
        outputs.publish()


def encode_text(text: str) -> bytes:
    """Return a text in UTF-8, with escapes for the bytes of the evidence that could not be decoded."""
    return text.encode("utf-8", "backslashreplace")


def write_file(path: str, data: str | bytes, inputs: Sequence[str] = ()) -> None:
    """Write a single output."""
    with write_outputs(inputs) as outputs:
        outputs.write(path, data)


def check_outputs(paths: Sequence[str | None], inputs: Sequence[str], default: str | None = None) -> None:
    """Raise UsageError before the analysis if an output cannot be written. `default` is a name that was not typed."""
    if list(paths).count(STDOUT) > 1:
        raise UsageError(
            "Only one output can be written to standard output ('-'). Specify file names for the other outputs."
        )
    taken = _resolve_inputs(inputs)
    wanted = [(default, True), *((path, False) for path in paths)]
    for path, is_default in wanted:
        if not path:
            continue
        with naming_failures(path):
            if not _is_pipe_or_device(path, is_default=is_default):
                taken[_check_file(path, taken, is_default=is_default)] = path


def check_postmortem_output(path: str | None) -> None:
    """Raise UsageError before the analysis if a post-mortem would replace something that a person wrote."""
    if path and path != STDOUT:
        with naming_failures(path):
            _protect_edits(path, Path(os.path.realpath(path)), is_for_postmortem=True)


def _resolve_inputs(inputs: Sequence[str]) -> dict[Path, str]:
    """Map the real path of each input to the name that was typed. Standard input (`-`) has no path."""
    return {Path(os.path.realpath(path)): path for path in inputs if path != "-"}


def _is_pipe_or_device(path: str, *, is_default: bool) -> bool:
    """Return whether a path is a pipe or device. It is never replaced, because root would destroy /dev/null."""
    if path == STDOUT:
        return True
    named = Path(path)
    return not is_default and named.exists() and not named.is_file() and not named.is_dir()


def _check_file(path: str, taken: dict[Path, str], *, is_default: bool) -> Path:
    """Return the file that an output replaces, or raise UsageError. `taken` maps the paths in use to their names."""
    target = Path(os.path.realpath(Path(path).parent), Path(path).name) if is_default else Path(os.path.realpath(path))
    if target.is_dir() and not target.is_symlink():
        raise UsageError(f"Cannot write {path} because it is a directory. Specify a file name.")
    if not target.parent.is_dir():
        raise UsageError(f"Cannot write {path} because the directory {target.parent} does not exist.")
    if not os.access(target.parent, os.W_OK):
        raise UsageError(f"Cannot write {path} because you have no write permission for {target.parent}.")
    if target in taken:
        raise UsageError(f"Writing {path} would overwrite {taken[target]}. Choose a different file name.")
    if is_default:
        return target  # Whatever has this name is moved aside.
    if target.is_file() and _is_evidence(target, taken):
        raise UsageError(f"Writing {path} would overwrite evidence. Choose a different file name.")
    _protect_edits(path, target, is_for_postmortem=False)
    return target


def _protect_edits(path: str, target: Path | None, *, is_for_postmortem: bool) -> None:
    """Raise UsageError if the target is an edited post-mortem, or a page that was saved from the editor.

    A post-mortem can be rewritten beyond recognition, so a new one replaces no text that pveforensics did not write.
    """
    if target is None or not target.is_file() or target.is_symlink():
        return
    with target.open("rb") as file:
        head = file.read(_HEAD_BYTES)
        is_postmortem = postmortems.is_own_postmortem(head) or postmortems.has_postmortem_sections(head)
        is_edited = is_postmortem and not postmortems.is_unedited(head + file.read())
    advice = "Choose a different file name, or move that file away."
    if is_edited:
        raise UsageError(f"Writing {path} would overwrite a post-mortem that has been edited. {advice}")
    if is_saved_by_editor(head):
        raise UsageError(f"Writing {path} would overwrite a page that was saved from the editor. {advice}")
    if is_for_postmortem and head.strip() and not is_own_output(head):
        raise UsageError(f"Writing {path} would overwrite a file that may be an edited post-mortem. {advice}")


def _is_postmortem(output: StagedOutput) -> bool:
    start = postmortems.SEAL_START.encode()
    output.file.seek(0)
    return output.file.read(len(start)) == start


def _is_evidence(target: Path, inputs: Iterable[Path]) -> bool:
    """Return whether a file is an archive, a log, command output or part of an input, and not an earlier output."""
    try:
        with target.open("rb") as file:
            head = file.read(_HEAD_BYTES)
    except OSError:
        return True  # An unreadable file is not replaced either.
    if not head or is_own_output(head):
        return False
    from pveforensics.sources.member_reader import may_be_evidence  # noqa: PLC0415 - it loads all readers

    is_in_input = any(target.is_relative_to(each) for each in inputs)
    return is_in_input or is_archive_name(target.name) or may_be_evidence(head, str(target))


def _move_aside(output: StagedOutput) -> str | None:
    """Give the file under a default name the next free number, unless the output supersedes it. Return its new name."""
    target = output.target
    if not output.temporary or not target or not target.is_file() or target.is_symlink():
        return None
    with suppress(OSError):  # A file that cannot be read is kept.
        earlier = target.read_bytes()
        if not earlier or supersedes(output.temporary.read_bytes(), earlier):
            return None
    with naming_failures(output.path):
        return target.rename(name_copy(str(target), is_taken=os.path.lexists)).name


def name_copy(name: str, is_taken: Callable[[str], bool]) -> str:
    """Return the name under which a file is kept when an output takes its place, which has the next free number."""
    stem, suffix = os.path.splitext(name)  # noqa: PTH122 - The name need not be a local path.
    numbered = (f"{stem}-{number}{suffix}" for number in itertools.count(1))
    return next(itertools.filterfalse(is_taken, numbered))


def _rename(output: StagedOutput) -> None:
    if output.temporary and output.target:
        with naming_failures(output.path):
            output.temporary.replace(output.target)
        note_published()


def _feed_stream(output: StagedOutput) -> None:
    """Copy a staged output to standard output, or to its pipe or device."""
    output.file.seek(0)
    if output.path == STDOUT:
        shutil.copyfileobj(output.file, sys.stdout.buffer)
        sys.stdout.buffer.flush()
        return
    with naming_failures(output.path), Path(output.path).open("wb") as stream:
        shutil.copyfileobj(output.file, stream)
