"""Runs the collection script on this node or through ssh, and stores the archive of the whole cluster.

    collected = collect_archive(Path("cluster.tgz"), CollectionRequest(host="root@pve1"))

The script goes to the standard input of `sh`, and the archive comes from its standard output.
"""

import os
import re
import selectors
import shlex
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import BinaryIO, Literal, NamedTuple

from msgspec import Struct

from pveforensics.collector.received_archive import ArchiveReceiver, MissingNode, private_archive_of, read_missing_nodes
from pveforensics.collector.script import collect_script
from pveforensics.common.disk import naming_failures, writing_atomically
from pveforensics.common.interrupts import cleaning_up, holding_stops
from pveforensics.errors import InputError, UsageError

_EXIT_USAGE, _EXIT_NODE_MISSING, _EXIT_SSH = 2, 4, 255
_POLL_S = 0.1
_STOP_S = 10
"""The script has this many seconds to stop its commands and remove its temporary directory."""

# A terminal would corrupt the archive, and a configured RemoteCommand would replace the script. The keepalive ends a
# connection that has silently died. Everything else is left to the user's configuration.
_SSH = ("ssh", "-T", "-o", "RemoteCommand=none", "-o", "ServerAliveInterval=30")
_DESTINATION = re.compile(r"(?:[\w.][\w.@\\+-]*@)?(?:[\w:][\w.:%+-]*|\[[\w.:%-]+\])")

_SCRIPT_PREFIX = "collect: "
_SCRIPT_LINES: dict["MessageKind", re.Pattern[str]] = {
    "started": re.compile(r"Collecting evidence from (?P<text>.+?)\. The commands .*"),
    "collected": re.compile(r"(?P<node>\S+): (?P<text>\d+ [KM]iB in \d+ s)"),
    "missing": re.compile(r"(?P<node>\S+): missing: (?P<text>.*)"),
    "warning": re.compile(r"(?:Warning|(?P<node>\S+)): (?P<text>.*)"),
}

MessageKind = Literal["started", "collected", "missing", "warning", "note", "login"]


class CollectionRequest(Struct, frozen=True):
    """What to collect. Without `host` ([USER@]HOST), the script runs on this node. None selects the script's default.

    `since_epoch_s` skips log files that were last modified earlier. `max_size_mib` limits the uncompressed logs of
    each node, `limit_s` all commands of a node together, and `node_limit_s` each node including its transfer.
    """

    host: str | None = None
    since_epoch_s: int | None = None
    max_size_mib: int | None = None
    limit_s: int | None = None
    node_limit_s: int | None = None


class CollectionMessage(NamedTuple):
    """One line of progress.

    The `text` of `started` lists the nodes, that of `collected` is the size and duration, and that of `missing` is the
    reason. A `note` is any other line of the script, and `login` is a line from ssh or from the login shell.
    """

    kind: MessageKind
    text: str
    node: str = ""


class CollectionResult(NamedTuple):
    """The nodes that the archive lacks, and the warnings of the script."""

    missing: tuple[MissingNode, ...]
    warnings: tuple[CollectionMessage, ...]


def collect_archive(
    archive: Path, request: CollectionRequest, show_progress: Callable[[CollectionMessage], None] = lambda _: None
) -> CollectionResult:
    """Collect all nodes into a new file with mode 0600, which appears only if it is complete.

    Logs that cannot be masked go into `private_archive_of(archive)`, which otherwise does not exist.

    Raises UsageError if the request is invalid or the file exists or cannot be written, and InputError if no complete
    archive arrives. A missing node is not an error.
    """
    command = _command(request)
    messages: list[CollectionMessage] = []

    def note_line(line: str) -> None:
        messages.append(_parse_message(line))
        show_progress(messages[-1])

    private = private_archive_of(archive)
    _require_unused(private)
    with _new_file(archive) as file, ExitStack() as later_files:
        receiver = ArchiveReceiver(file, lambda: later_files.enter_context(_new_file(private)))
        with _running(command) as process:
            _relay(process, receiver, note_line)
        if process.returncode not in (0, _EXIT_NODE_MISSING) or not receiver.is_complete:
            raise _failure(request.host or "this node", process.returncode, messages, has_data=receiver.has_begun)
    warnings = tuple(message for message in messages if message.kind == "warning")
    return CollectionResult(read_missing_nodes(archive), warnings)


def ssh_destination(host: str) -> str:
    """Return [USER@]HOST as ssh expects it. Raises UsageError for anything else, such as an option of ssh."""
    if not _DESTINATION.fullmatch(host):
        raise UsageError("The value of --ssh is not a host. Use [USER@]HOST, for example root@pve1.")
    user, at_sign, name = host.rpartition("@")
    if name.count(":") == 1:
        raise UsageError("The value of --ssh cannot contain a port. Set the Port of the host in ~/.ssh/config.")
    return f"{user}{at_sign}{name.strip('[]')}"


def _command(request: CollectionRequest) -> list[str]:
    options = {
        "--since": None if request.since_epoch_s is None else f"@{request.since_epoch_s}",
        "--max-size": request.max_size_mib,
        "--limit": request.limit_s,
        "--node-limit": request.node_limit_s,
    }
    shell = ["sh", "-s", "--", "--cluster", "-o", "-", "--heartbeat"]
    for option, value in options.items():
        if value is not None:
            shell += [option, str(value)]
    if request.host is None:
        return shell
    return [*_SSH, "--", ssh_destination(request.host), *map(shlex.quote, shell)]


@contextmanager
def _new_file(path: Path) -> Iterator[BinaryIO]:
    """Provide a hidden file that gets its name when the block succeeds. It never replaces another file."""
    _require_unused(path)
    with naming_failures(str(path)), writing_atomically(path, _publish_if_unused) as file:
        yield file


def _publish_if_unused(temporary: Path, path: Path) -> None:
    try:
        os.link(temporary, path)
    except OSError:
        # Either the name has been taken in the meantime, or the file system has no hard links.
        _require_unused(path)
        temporary.rename(path)


def _require_unused(path: Path) -> None:
    if os.path.lexists(path):
        raise UsageError(f"{path} already exists and may be evidence. Choose a different file name.")


@contextmanager
def _running(command: list[str]) -> Iterator["subprocess.Popen[bytes]"]:
    """Start the command with the script as its input, and stop it if the block or this process ends early.

    The command stays in our process group, because ssh can prompt on the terminal only from there.
    """
    started: list[subprocess.Popen[bytes]] = []

    def stop() -> None:
        for process in started:
            process.terminate()
            with suppress(subprocess.TimeoutExpired):
                process.wait(_STOP_S)
            process.kill()

    with cleaning_up(stop):
        with holding_stops():
            started.append(_start(command))
        yield started[0]


def _start(command: list[str]) -> "subprocess.Popen[bytes]":
    with tempfile.TemporaryFile() as script:
        script.write(collect_script())
        script.seek(0)
        try:
            # The only input of the user is the host, which has been validated.
            return subprocess.Popen(command, stdin=script, stdout=subprocess.PIPE, stderr=subprocess.PIPE)  # noqa: S603
        except OSError as error:
            advice = " Install the OpenSSH client (openssh-client on Debian)." if command[0] == "ssh" else ""
            raise UsageError(f"Cannot run {command[0]}: {error.strerror}.{advice}") from error


def _relay(process: "subprocess.Popen[bytes]", receiver: ArchiveReceiver, note_line: Callable[[str], None]) -> None:
    """Pass on the archive and the messages until the process has ended.

    The pipes can stay open for longer, because a master connection of ssh or a hung command may have inherited them.
    """
    assert process.stdout
    assert process.stderr
    unfinished_line = b""
    with process.stdout, process.stderr, selectors.DefaultSelector() as selector:
        selector.register(process.stdout, selectors.EVENT_READ)
        selector.register(process.stderr, selectors.EVENT_READ)
        while selector.get_map():
            has_ended = process.poll() is not None
            ready = selector.select(0 if has_ended else _POLL_S)
            if has_ended and not ready:
                break
            for key, _ in ready:
                data = os.read(key.fd, 2**20)
                if not data:
                    selector.unregister(key.fileobj)
                elif key.fileobj is process.stdout:
                    receiver.write(data)
                else:
                    lines, _newline, unfinished_line = (unfinished_line + data).rpartition(b"\n")
                    _note_lines(lines, note_line)
        _note_lines(unfinished_line, note_line)
        process.wait()


def _note_lines(data: bytes, note_line: Callable[[str], None]) -> None:
    for line in data.decode(errors="replace").splitlines():
        if line.strip():
            note_line(line.strip())


def _parse_message(line: str) -> CollectionMessage:
    if not line.startswith(_SCRIPT_PREFIX):
        return CollectionMessage("login", line)
    line = line.removeprefix(_SCRIPT_PREFIX)
    for kind, pattern in _SCRIPT_LINES.items():
        if found := pattern.fullmatch(line):
            return CollectionMessage(kind, found["text"], found.groupdict().get("node") or "")
    return CollectionMessage("note", line)


def _failure(host: str, code: int, messages: list[CollectionMessage], *, has_data: bool) -> InputError | UsageError:
    """Return the error for a run that gave no complete archive."""
    has_started = has_data or any(message.kind != "login" for message in messages)
    last_line = messages[-1].text.rstrip(".") if messages else f"exit code {code}"
    if code == _EXIT_SSH and not has_started:
        return InputError(f"Cannot connect to {host}: {_ssh_reason(messages)}. Check that `ssh {host}` works.")
    if not has_started:
        return InputError(f"The collection script did not run on {host} ({last_line}). Check the user's login shell.")
    if code == _EXIT_SSH:
        return InputError(f"The connection to {host} was lost, so no archive was written. Run the command again.")
    if code in (0, _EXIT_NODE_MISSING):
        return InputError(f"The archive from {host} is incomplete and was discarded. Run the command again.")
    if code == _EXIT_USAGE:
        return UsageError(f"The collection script rejected its options: {last_line}.")
    reason = (_reasons_of_all_nodes(messages) or last_line) if code == 1 else f"it ended with exit code {code}"
    return InputError(f"The collection on {host} failed, so no archive was written: {reason}.")


def _reasons_of_all_nodes(messages: list[CollectionMessage]) -> str:
    """Return why each node is missing, or nothing if any node was collected."""
    if any(message.kind == "collected" for message in messages):
        return ""
    return "; ".join(f"{message.node}: {message.text.rstrip('.')}" for message in messages if message.kind == "missing")


def _ssh_reason(messages: list[CollectionMessage]) -> str:
    """Return the line in which ssh states why it failed. After a failed ProxyJump, that is not the last one."""
    lines = [message.text.rstrip(".") for message in messages]
    reasons = [line for line in lines if not line.startswith(("Connection closed by UNKNOWN", "kex_exchange_ident"))]
    return (reasons or lines or ["ssh failed without a message"])[-1].removeprefix("ssh: ")
