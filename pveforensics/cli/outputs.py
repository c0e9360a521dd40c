"""What commands write: files, whole or not at all, what is printed, and the progress."""

import codecs
import os
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import BinaryIO

import typer

from pveforensics.bundle.names import is_archive_name
from pveforensics.errors import UsageError
from pveforensics.sources.saved_text.own_outputs import is_own_output

EXIT_PARTIAL = 4
"""Done, but a member was damaged, hit a limit, or was unsafe."""

STDOUT = "-"
"""In place of a file's name: the output goes to stdout, and nothing else does."""


def check_outputs(outputs: Sequence[str | None], inputs: Sequence[str], default: str | None = None) -> None:
    """Raise UsageError before the long work for what must not be written after it. `default` is the output whose name nobody typed."""
    if list(outputs).count(STDOUT) > 1:
        raise UsageError(
            "Only one output can be written to standard output ('-'). Specify file names for the other outputs."
        )
    seen = {os.path.realpath(path): path for path in inputs if path != "-"}
    for path in filter(None, (default, *outputs)):
        if path == STDOUT:
            continue
        follow = path is not default
        target = _target(path, follow=follow)
        if target.is_dir() and (follow or not target.is_symlink()):
            raise UsageError(f"Cannot write {path} because it is a directory. Specify a file name.")
        if not target.parent.is_dir() and not Path(path).exists():
            raise UsageError(f"Cannot write {path} because the directory {target.parent} does not exist.")
        if _is_special(path, follow=follow):
            continue
        if not os.access(target.parent, os.W_OK):
            raise UsageError(f"Cannot write {path} because you have no write permission for {target.parent}.")
        if str(target) in seen:
            raise UsageError(f"Writing {path} would overwrite {seen[str(target)]}. Choose a different file name.")
        if not target.is_symlink() and _is_evidence(target, seen):
            raise UsageError(f"Writing {path} would overwrite evidence. Choose a different file name.")
        seen[str(target)] = path


def _target(path: str, *, follow: bool) -> Path:
    """The file that is replaced: a link that somebody typed is followed; one that lies where an output goes by default is not."""
    return Path(os.path.realpath(path)) if follow else Path(os.path.realpath(Path(path).parent), Path(path).name)


def _is_special(path: str, *, follow: bool) -> bool:
    """Whether it is a pipe, a device or the like: written into, never replaced (a root user would lose /dev/null)."""
    return Path(path).exists() and not Path(path).is_file() and (follow or not Path(path).is_symlink())


def _is_evidence(target: Path, inputs: Iterable[str]) -> bool:
    """Whether it is no output of ours but an archive, a log, a status dump, or any file of an input folder."""
    try:
        with target.open("rb") as file:
            head = file.read(65_536)
    except FileNotFoundError:
        return False
    except OSError:
        return True  # what cannot be looked at is not replaced either
    if not head or is_own_output(head):
        return False
    from pveforensics.sources.read import may_be_evidence  # only where a file is in the way: it loads all readers

    inside = any(target.is_relative_to(each) for each in inputs)
    return inside or is_archive_name(target.name) or may_be_evidence(head, str(target))


def write(path: str, data: bytes | Iterator[bytes | memoryview], *, follow: bool = True) -> None:
    """Write a whole file or nothing: to a temporary name beside it first, readable by its owner alone."""
    with open_output(path, follow=follow) as file:
        file.writelines([data] if isinstance(data, bytes) else data)


@contextmanager
def open_output(path: str, *, follow: bool = True) -> Iterator[BinaryIO]:
    """A file to write to, which takes the place of the one at `path` once all is written. Raises UsageError where that fails.

    `follow` is False for a name that nobody typed: a link there is replaced, and what it points to stays as it was.
    """
    import tempfile

    if path == STDOUT:
        yield sys.stdout.buffer
        sys.stdout.buffer.flush()
        return
    try:
        target = _target(path, follow=follow)
        if _is_special(path, follow=follow):
            with Path(path).open("wb") as file:
                yield file
            return
        handle, temporary = tempfile.mkstemp(prefix=f".{target.name[:100]}.", dir=target.parent)
        try:
            with os.fdopen(handle, "wb") as file:
                yield file
            Path(temporary).replace(target)
        except BaseException:
            Path(temporary).unlink(missing_ok=True)
            raise
    except OSError as error:
        raise UsageError(f"Cannot write {path}: {error.strerror or error}") from error


def home_of(path: str | None) -> str | None:
    """The path with a `~` that the shell left to us, as it does behind `--json=`."""
    return os.path.expanduser(path) if path else path  # noqa: PTH111 - "" and "-" stay as they are


def wants_colour() -> bool:
    """Colour is for people: no-color.org."""
    return sys.stdout.isatty() and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"


def print_text(text: str) -> None:
    """Print to stdout, with a newline behind it."""
    print_lines([f"{text}\n".encode("utf-8", "backslashreplace")])


def print_lines(lines: Iterable[bytes | memoryview]) -> None:
    """Print UTF-8 to stdout, in its own encoding as far as that goes.

    A reader who has left (`| head`) is no error: the outputs are written, and the exit code speaks for them.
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


def print_notices(lines: Iterable[str]) -> None:
    """Print to stderr without secrets, each in one line that a terminal does not obey.

    Where that fails (a full disk, a lost connection) the exit code speaks alone.
    """
    from pveforensics.masking import mask_secrets
    from pveforensics.report.safe_text import show_whole_name

    try:
        for line in lines:
            typer.echo(show_whole_name(mask_secrets(line)), err=True)
    except OSError:
        os.dup2(
            os.open(os.devnull, os.O_WRONLY), sys.stderr.fileno()
        )  # else what is still held back fails again at the end


def drop_stdout() -> None:
    """Let nothing more be written to a stdout whose reader has left."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


@contextmanager
def show_progress(*, quiet: bool) -> Iterator[Callable[[str], None]]:
    """What names the file being read, on one line of a terminal; silent anywhere else."""
    is_shown = not quiet and sys.stderr.isatty()

    def show(text: str) -> None:
        if is_shown:
            printable = "".join(char if char.isprintable() else "?" for char in text)
            sys.stderr.write(f"\r\x1b[K{printable[:78]}")
            sys.stderr.flush()

    try:
        yield show
    finally:
        show("")  # also before an error is told
