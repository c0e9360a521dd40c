"""The options --ssh and --local of `analyze`, which collect the bundle before it is analyzed."""

import datetime
import itertools
import os
import re
import shlex
import shutil
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, NamedTuple

import typer

from pveforensics.cli import arguments, notices, outputs
from pveforensics.cli.progress import ERASE_LINE, write_status
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.errors import InputError, UsageError
from pveforensics.report.output_files import STDOUT

if TYPE_CHECKING:
    from pveforensics.collector.collection import CollectionMessage, CollectionResult
    from pveforensics.model import Case, Options

_DAY_S = 86_400
_DEFAULT_SPAN_S = 14 * _DAY_S
"""Without --since, the script collects this period."""
_MARGIN_S = 2 * _DAY_S
"""The cluster's time zone is not known before the collection, and it can move a time such as 09:00 by over a day."""

_FATAL_SSH_LINE = LazyPattern(r"^ssh: |: Permission denied \(|^Host key verification failed")
_REASON_WITHOUT_NAMES = LazyPattern(
    r"Connection refused|Connection timed out|No route to host|Network is unreachable|Permission denied"
    r"|Could not resolve hostname|Host key verification failed|not running as root|not a Proxmox VE node"
)
"""The parts of a message that --redact can show. The rest can contain any host, address or user."""


def _configured_hosts(incomplete: str) -> list[str]:
    """Complete [USER@]HOST with the hosts in the user's ssh configuration."""
    try:
        configuration = Path("~/.ssh/config").expanduser().read_text(encoding="utf-8", errors="replace")
    except OSError:
        return []
    user, at_sign, start = incomplete.rpartition("@")
    patterns = " ".join(re.findall(r"(?im)^[ \t]*Host[ \t=]+([^#\n]*)", configuration)).split()
    hosts = (pattern for pattern in patterns if re.fullmatch(r"[\w.-]+", pattern))
    return [f"{user}{at_sign}{host}" for host in hosts if host.startswith(start)]


Ssh = Annotated[
    str | None,
    typer.Option(
        "--ssh",
        metavar="[USER@]HOST",
        help="Collect the whole cluster through this node instead of reading a BUNDLE. "
        "Log in as root. The archive is saved next to the report.",
        autocompletion=_configured_hosts,
    ),
]
Local = Annotated[
    bool, typer.Option("--local", help="Like --ssh, but collect the cluster from the node that runs this command.")
]


class PlannedCollection(NamedTuple):
    """The path of the archive, and the node to log in to, which is None for --local."""

    archive: str
    host: str | None
    is_redacted: bool


def plan_collection(
    bundles: Sequence[str] | None,
    ssh: str | None,
    report: str | None,
    now: str | None,
    *,
    local: bool,
    is_redacted: bool,
) -> PlannedCollection | None:
    """Return what to collect, or None if bundles were given. Raises UsageError unless there is exactly one source."""
    sources = {"BUNDLE": bool(bundles), "--ssh": ssh is not None, "--local": local}
    chosen = [name for name, is_given in sources.items() if is_given]
    if not chosen:
        usage = "Run `pveforensics analyze --help` for usage information."
        raise UsageError(f"Missing argument 'BUNDLE...'. {_source_advice()} {usage}")
    if len(chosen) > 1:
        raise UsageError(f"{chosen[0]} and {chosen[1]} cannot be combined, because each selects what to analyze.")
    if bundles:
        return None
    import platform

    from pveforensics.collector.collection import ssh_destination

    host = None if ssh is None else ssh_destination(ssh)
    label = "PRIVATE" if is_redacted else _file_label(host or platform.node())
    created = datetime.datetime.fromisoformat(arguments.run_stamp(now))
    archive = _unused_path(_directory_of(report), f"{label}-evidence-{created:%Y%m%dT%H%M%SZ}")
    return PlannedCollection(str(archive), host, is_redacted)


def bundles_to_read(bundles: Sequence[str] | None, plan: PlannedCollection | None) -> list[str]:
    """Return the inputs of the analysis. A planned archive does not exist yet, but no output may take its name."""
    return [plan.archive] if plan else list(bundles or ())


def find_private_archives(bundles: Sequence[str]) -> list[str]:
    """Return the private archives that `collect` wrote beside these bundles, unless they are among them."""
    from pveforensics.bundle.names import is_archive_name
    from pveforensics.collector.received_archive import private_name_of

    given = set(map(os.path.realpath, bundles))
    names = dict.fromkeys(private_name_of(bundle) for bundle in bundles if is_archive_name(bundle))
    return [name for name in names if os.path.isfile(name) and os.path.realpath(name) not in given]  # noqa: PTH113 - A name may be too long for Path.is_file.


def collected_bundles(plan: PlannedCollection) -> list[str]:
    """Return the archives that the collection has written."""
    from pveforensics.collector.received_archive import collected_archives

    return collected_archives(Path(plan.archive))


def _source_advice() -> str:
    if shutil.which("pveversion"):
        return "This is a Proxmox VE node. To collect and analyze its cluster, run `pveforensics analyze --local`."
    return "Specify a bundle, or collect a cluster with --ssh root@NODE (on a node: --local)."


def _file_label(host: str) -> str:
    """Return the short name or the address of a host for use in a file name."""
    name = host.rpartition("@")[2]
    is_address = ":" in name or name.replace(".", "").isdigit()
    label = name if is_address else name.partition(".")[0]
    return re.sub(r"[^\w.]+", "-", label).strip("-.")[:63] or "cluster"


def _directory_of(report: str | None) -> Path:
    """Return the directory of the report, or the current directory if the report goes to a stream or a device."""
    if not report or report == STDOUT:
        return Path()
    path = Path(report)
    is_stream = path.parent in (Path("/dev"), Path("/dev/fd")) or (path.exists() and not path.is_file())
    return Path() if is_stream else path.parent


def _unused_path(directory: Path, stem: str) -> Path:
    from pveforensics.collector.received_archive import private_archive_of

    paths = (directory / (f"{stem}.tgz" if number == 1 else f"{stem}-{number}.tgz") for number in itertools.count(1))
    return next(path for path in paths if not os.path.lexists(path) and not os.path.lexists(private_archive_of(path)))


def run_collection(plan: PlannedCollection, options: "Options", *, quiet: bool) -> None:
    """Collect the archive, with progress on a terminal, and warn about whatever it lacks."""
    from pveforensics.collector.collection import CollectionRequest, collect_archive

    request = CollectionRequest(plan.host, since_epoch_s=_collection_start(options))
    progress = _NodeProgress(is_visible=not quiet and sys.stderr.isatty(), shows_names=not plan.is_redacted)
    if plan.host:
        progress.print_line(f"Connecting to {'the node' if plan.is_redacted else plan.host}.")
    try:
        result = collect_archive(Path(plan.archive), request, progress.show)
    except InputError as error:
        if not plan.is_redacted:
            raise
        raise InputError(f"The collection failed: {_without_names(str(error))}.") from None
    finally:
        progress.erase()
    progress.print_line(f"Saved {plan.archive}.")
    for warning in _redacted_warnings(result) if plan.is_redacted else _warnings(result, plan.archive):
        notices.warn(warning)


def command_after_repair(
    plan: PlannedCollection | None, bundles: Sequence[str], case: "Case", *, is_redacted: bool
) -> str:
    """Return the command that makes the post-mortem of an ongoing outage, if the bundle can serve as its baseline."""
    lead = next((row for row in case.summary.incidents if row.incident == case.summary.incident), None)
    is_ongoing = lead is not None and (lead.status, lead.category) == ("ongoing", "outage")
    nodes = [source.node for source in case.sources if source.kind == "collect_manifest"]
    if not is_ongoing or not nodes:
        return ""
    host = plan.host if plan else f"root@{nodes[0]}"
    archive = bundles[0] if len(bundles) == 1 and bundles[0] != STDOUT else "THIS_BUNDLE"
    if is_redacted:
        host, archive = host and "root@NODE", "THIS_BUNDLE"
    source = ["--ssh", host] if host else ["--local"]
    return shlex.join(
        ["pveforensics", "analyze", *source, "--baseline", archive, *(["--redact"] if is_redacted else [])]
    )


def announce_archive(plan: PlannedCollection | None, *, is_stdout_taken: bool) -> None:
    """Name the archive, if one was collected, after the other files of the run."""
    if plan is None:
        return
    archive, *private = collected_bundles(plan)
    files = [("archive (not redacted, do not share)" if plan.is_redacted else "archive", archive)]
    files += [("logs that could not be masked (do not share)", path) for path in private]
    for label, path in files:
        if is_stdout_taken:
            outputs.print_notices([f"{label}: {path}"])
        else:
            outputs.print_file_name(label, path)


def _collection_start(options: "Options") -> int | None:
    """Return the time from which logs are needed, or None for the script's default. Raises UsageError."""
    if not options.since and not options.until and not options.at and not options.ended:
        return None
    from pveforensics.clocks.dating.window import check_ticket_options, check_window, parse_incident_time, parse_window
    from pveforensics.model import Options
    from pveforensics.timebase import Instant

    check_window(options)
    check_ticket_options(options)
    # On a running node, the last log line is about as old as the present.
    now = Instant.of_datetime(datetime.datetime.fromisoformat(arguments.run_stamp(None)))
    if options.at and not options.since and not options.until:
        needed_from = parse_incident_time(options.at, now).plus(-_MARGIN_S)
        is_covered_by_default = now.seconds_since(needed_from) <= _DEFAULT_SPAN_S
        return None if is_covered_by_default else max(0, int(needed_from.as_datetime().timestamp()))
    edge, _ = parse_window(Options(since=options.since or options.until), now)
    if edge is None:
        return 0  # The time is before any log.
    lead_s = _MARGIN_S if options.since else _DEFAULT_SPAN_S
    return max(0, int(min(edge, now).as_datetime().timestamp()) - lead_s)


def _warnings(result: "CollectionResult", archive: str) -> list[str]:
    general = {warning.text for warning in result.warnings if not warning.node}
    lines = [
        f"{warning.node}: {warning.text}" if warning.node else warning.text
        for warning in result.warnings
        if not (warning.node and warning.text in general)
    ]
    advice = f"To see how to collect it, run: pveforensics inventory {shlex.quote(archive)}"
    return lines + [
        f"{node.name} could not be collected ({node.reason.rstrip('.')}). {advice}" for node in result.missing
    ]


def _redacted_warnings(result: "CollectionResult") -> list[str]:
    problems = dict.fromkeys(_without_names(warning.text) for warning in result.warnings)
    return [
        *(f"The collection may be incomplete: {problem}." for problem in problems),
        *(f"A node could not be collected: {_without_names(node.reason)}." for node in result.missing),
    ]


def _without_names(message: str) -> str:
    reason = _REASON_WITHOUT_NAMES.search(message)
    return reason[0] if reason else "the reason can contain names, so it is shown only without --redact"


class _NodeProgress:
    """One line for each node that has finished, above a status line with the remaining nodes.

    The status line appears only after the login, so that it cannot overwrite a prompt of ssh.
    """

    def __init__(self, *, is_visible: bool, shows_names: bool) -> None:
        self._is_visible = is_visible
        self._shows_names = shows_names
        self._has_started = False
        self._labels: dict[str, str] = {}

    def show(self, message: "CollectionMessage") -> None:
        """Show a message of the collection. Warnings and reasons are printed at the end."""
        if message.kind == "started":
            self._has_started = True
            nodes = enumerate(message.text.split(", "), 1)
            self._labels = {node: node if self._shows_names else f"node #{number}" for number, node in nodes}
            self._draw_status()
        elif message.kind in ("collected", "missing") and message.node in self._labels:
            outcome = message.text if message.kind == "collected" else "missing"
            self.print_line(f"{self._labels.pop(message.node)}: {outcome}")
            self._draw_status()
        elif message.kind == "login" and self._shows_names and not self._has_started:
            # Such a line can ask for an action, such as another password. The error message repeats a fatal one.
            is_fatal = _FATAL_SSH_LINE.search(message.text)
            if not is_fatal:
                self.print_line(message.text)

    def print_line(self, text: str) -> None:
        """Print a line that stays on the terminal."""
        if self._is_visible:
            self.erase()
            outputs.print_notices([text])

    def erase(self) -> None:
        """Remove the status line."""
        if self._is_visible and self._has_started:
            write_status(ERASE_LINE)

    def _draw_status(self) -> None:
        if not self._is_visible:
            return
        status = f"Collecting {', '.join(self._labels.values())} ..." if self._labels else "Receiving the archive ..."
        printable = "".join(filter(str.isprintable, status))
        write_status(ERASE_LINE + printable[: shutil.get_terminal_size().columns - 1])
