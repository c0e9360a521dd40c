"""Prints text and notices. Files are written by `pveforensics.report.output_files`."""

import codecs
import os
import sys
from collections.abc import Iterable, Sequence
from typing import TYPE_CHECKING

import typer

if TYPE_CHECKING:
    from pveforensics.model import NotRead, SourceInfo

EXIT_FOUND = 1
EXIT_PARTIAL = 4
"""The run finished, but a file in the bundle was damaged, exceeded a limit or was unsafe."""


def wants_colour() -> bool:
    """Return whether standard output is a terminal that should get color (see no-color.org)."""
    return sys.stdout.isatty() and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"


def print_text(text: str) -> None:
    """Print a text and a newline to standard output."""
    print_lines([f"{text}\n".encode("utf-8", "backslashreplace")])


def print_file_name(label: str, path: str) -> None:
    """Name a file of the run on standard output, with control characters neutralized."""
    from pveforensics.report.safe_text import show_whole_name

    print_text(f"{label}: {show_whole_name(path)}")


def print_lines(lines: Iterable[bytes | memoryview]) -> bool:
    """Print UTF-8 data in the encoding of standard output, with escapes for characters that it lacks.

    Return False if the pipe was closed (`| head`). That is not an error, because the output files are written and the
    exit code refers to them.
    """
    encoding = codecs.lookup(sys.stdout.encoding or "utf-8").name
    try:
        for chunk in lines:
            sys.stdout.buffer.write(
                chunk if encoding == "utf-8" else bytes(chunk).decode().encode(encoding, "backslashreplace")
            )
        sys.stdout.flush()
    except BrokenPipeError:
        drop_stdout()
        return False
    return True


def print_notices(lines: Iterable[str]) -> None:
    """Print lines to standard error, with secrets masked and control characters neutralized.

    If that fails, as on a full disk or a lost connection, only the exit code reports the result.
    """
    from pveforensics.common.masking import mask_secrets
    from pveforensics.report.safe_text import show_whole_name

    try:
        for line in lines:
            typer.echo(show_whole_name(mask_secrets(line)), err=True)
    except OSError:
        # Otherwise, flushing the buffered text would fail again at exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stderr.fileno())


def warn_about_archives(entries: Sequence["NotRead"]) -> None:
    """Name an empty or truncated archive on standard error, for a command whose result does not."""
    from pveforensics.model.evidence import describe_broken_archives

    print_notices(filter(None, [describe_broken_archives(entries)]))


def print_skipped(entries: Iterable["NotRead"], sources: Iterable["SourceInfo"], notes: Iterable[str] = ()) -> None:
    """Print what -v adds to standard error: the files that were not read in full, and the notes."""
    from pveforensics.report.inventory import describe_skipped

    print_notices([*describe_skipped(entries, sources), *(f"note: {note}" for note in notes)])


def drop_stdout() -> None:
    """Discard all further output to standard output, after a full disk or a closed pipe."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
