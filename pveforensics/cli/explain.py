"""The `explain` command."""

import itertools
import os
import re
import shlex
import shutil
import sys
from collections.abc import Iterable, Iterator
from typing import Annotated

import typer

from pveforensics.cli import arguments, outputs
from pveforensics.errors import UsageError
from pveforensics.report.output_files import STDOUT, check_outputs, write_file

EXIT_ALL_UNKNOWN = 3

_LONGEST_LINE = 65_536
"""Only this many characters of a line are read, so that input without line breaks cannot exhaust the memory."""

_LINE_END = re.compile(r"[\r\n]")
_UNDECODED = re.compile(r"[\udc80-\udcff]")


def explain(
    line_parts: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="LINE",
            help="A log line. The timestamp, host and program are optional. "
            "Without a line, or with -, lines are read from standard input.",
            show_default=False,
        ),
    ] = None,
    json: arguments.Json = None,
    rules: arguments.RuleFolders = None,
) -> None:
    """Explain a log line: its meaning, whether it is harmless and what to check.

    No bundle is required. The exit code is 3 if none of the lines is known.
    """
    from pveforensics.authoring.line_answers import LineExplainer
    from pveforensics.authoring.message_page import answers_document, answers_page
    from pveforensics.case.document import document_json
    from pveforensics.sources.saved_text.typography import plain_characters

    lines = _given_lines(line_parts or [])
    check_outputs([json], [])
    answers = LineExplainer(rules or ()).explain(filter(None, (plain_characters(line).strip() for line in lines)))
    if not answers:
        raise UsageError('No log line was given. Run `pveforensics explain "LINE"`, or pipe lines into the command.')
    if json:
        write_file(json, document_json(answers_document(answers)))
    if json != STDOUT:
        outputs.print_text(answers_page(answers, shutil.get_terminal_size().columns))
    raise typer.Exit(0 if any(answer.signature for answer in answers) else EXIT_ALL_UNKNOWN)


def _given_lines(line_parts: list[str]) -> Iterable[str]:
    """Return the lines in the arguments or on standard input. Raises UsageError for the name of a file."""
    if line_parts in ([], ["-"]):
        return _read_standard_input()
    # Unlike Path.is_file, this function accepts a log line that is too long to be a file name.
    if len(line_parts) == 1 and os.path.isfile(line_parts[0]):  # noqa: PTH113
        name = shlex.quote(line_parts[0])
        raise UsageError(
            f"{line_parts[0]} is a file, not a log line. To explain its lines, run `pveforensics explain < {name}`. "
            f"For a report, run `pveforensics analyze {name}`."
        )
    return " ".join(line_parts).split("\n")


def _read_standard_input() -> Iterator[str]:
    """Yield the lines on standard input, without the NUL bytes that an unclean shutdown leaves in a log."""
    from pveforensics.common.text_encodings import decode_pieces
    from pveforensics.sources.saved_text.encodings import log_encoding

    if sys.stdin is None:
        return
    if sys.stdin.isatty():
        outputs.print_notices(["Paste the log lines, then press Ctrl-D on an empty line."])
    pieces = _read_pieces()
    head = next(pieces)
    encoding = log_encoding(head)
    unfinished = ""
    for text in decode_pieces(itertools.chain([head], pieces), "utf-8" if encoding in ("", "binary") else encoding):
        readable = _UNDECODED.sub("\ufffd", text.replace("\0", ""))
        *lines, unfinished = (line[:_LONGEST_LINE] for line in _LINE_END.split(unfinished + readable))
        yield from lines
    yield unfinished


def _read_pieces() -> Iterator[bytes]:
    """Yield standard input in pieces. A short piece is the last one, so that one Ctrl-D ends the input."""
    while len(piece := sys.stdin.buffer.read(_LONGEST_LINE)) == _LONGEST_LINE:
        yield piece
    yield piece
