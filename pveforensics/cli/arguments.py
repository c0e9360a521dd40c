"""Arguments and options that several commands share, each with the check of its value."""

import datetime
import os
from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated, Any

import typer

from pveforensics.errors import InputError, UsageError

if TYPE_CHECKING:
    from pveforensics.cli.redaction import Redaction
    from pveforensics.model import Options

LEVELS = ("info", "low", "medium", "high", "catastrophic")
"""The severities that `--fail-on` accepts, in ascending order."""


def run_stamp(now: str | None) -> str:
    """Return the time of this run as the JSON report writes it, from `--now` or the clock. Raises UsageError."""
    try:
        moment = (
            datetime.datetime.fromisoformat(now)
            if now is not None
            else datetime.datetime.now(datetime.UTC).replace(microsecond=0)
        )
    except ValueError as error:
        raise UsageError(f"--now {now}: The time is not valid. Use a format such as 2026-11-22T09:00:00Z.") from error
    moment = moment.replace(tzinfo=datetime.UTC) if moment.tzinfo is None else moment.astimezone(datetime.UTC)
    return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def check_zone(name: str | None) -> str | None:
    """Return the name of the time zone. Raises UsageError if it is unknown."""
    from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

    try:
        return ZoneInfo(name).key if name is not None else None
    except (ZoneInfoNotFoundError, ValueError, OSError) as error:
        raise UsageError(f"--timezone {name}: The time zone is unknown. Use a name such as Europe/Berlin.") from error


def add_clock_options(
    options: "Options", zones: Sequence[str] | None, offsets: Sequence[str] | None, redaction: "Redaction | None" = None
) -> "Options":
    """Return the options with the time zones and clock offsets. Of two values for the same thing, the last one counts.

    Raises UsageError for an invalid value. Whether the nodes exist is known only after the bundles have been read.
    """
    from msgspec.structs import replace

    from pveforensics.clocks.manual import check_clock_values, parse_clock_offset

    fallbacks = [check_zone(value) for value in zones or () if "=" not in value]
    timezones = dict(_split_at_node(value, "--timezone", "Europe/Berlin") for value in zones or () if "=" in value)
    written_offsets = dict(_split_at_node(value, "--clock-offset", "+90s") for value in offsets or ())
    options = replace(
        options,
        timezone=fallbacks[-1] if fallbacks else None,
        timezones=timezones,
        clock_offsets={node: parse_clock_offset(text) for node, text in written_offsets.items()},
    )
    check_clock_values(options)
    if redaction:
        redaction.hide_in_messages([*timezones, *written_offsets])
    return options


def _split_at_node(value: str, option: str, example: str) -> tuple[str, str]:
    """Return the two sides of `NODE=VALUE`. Raises UsageError if one is missing."""
    node, _, setting = (part.strip() for part in value.partition("="))
    if not node or not setting:
        raise UsageError(f"{option}: Specify both a node and a value, as in {option} NODE={example}.")
    return node, setting


def check_level(level: str | None) -> str | None:
    """Return the severity of `--fail-on` in lower case. Raises UsageError if it is unknown."""
    if level is None:
        return None
    if level.lower() not in LEVELS:
        raise UsageError(f"--fail-on {level}: The severity is not valid. Use one of {', '.join(LEVELS)}.")
    return level.lower()


def checked_notes(notes: Sequence[str] | None) -> tuple[str, ...]:
    """Return the notes. Raises UsageError for an invalid one, so that it does not have to wait for a collection."""
    from pveforensics.clocks.dating.typed_notes import check_notes

    check_notes(notes or ())
    return tuple(notes or ())


def check_statement(option: typer.CallbackParam, text: str | None) -> str | None:
    """Raise UsageError for an invalid cause or fix, so that it does not have to wait for a collection."""
    if text is None:
        return None
    from pveforensics.clocks.dating.typed_notes import clean_statement

    return clean_statement(str(option.name), text)


def reaches_level(severity: str, fail_on: str | None) -> bool:
    """Return whether a severity is that of `--fail-on` or higher. Without the option, none is."""
    return fail_on is not None and LEVELS.index(severity) >= LEVELS.index(fail_on)


def check_inputs(context: typer.Context, bundles: list[str] | None) -> list[str] | None:
    """Raise InputError for a bundle that does not exist, so that a misspelled name is not silently skipped."""
    is_redacted = context.params.get("redact") or context.params.get("redact_map")  # Both options are eager.
    for number, path in enumerate(bundles or (), 1):
        if path != "-" and not os.path.lexists(path):
            name = f"bundle{number}" if is_redacted else path
            raise InputError(f"{name} does not exist.")
    return bundles


def output_option(*names: str, text: str) -> Any:
    """Declare an option that names an output. It expands a leading `~`, which the shell keeps after `--json=`."""
    return typer.Option(*names, metavar="FILE", help=text, parser=os.path.expanduser)


def verbose_option(text: str) -> Any:
    """Declare `-v` with the help text of one command."""
    return typer.Option("-v", "--verbose", help=text)


def fail_on_option(subject: str) -> Any:
    """Declare `--fail-on` for a command that rates this kind of subject, such as `a finding`."""
    text = f"Exit with code 1 if {subject} has this severity or higher ({', '.join(LEVELS)})."
    return typer.Option("--fail-on", metavar="LEVEL", help=text, callback=check_level)


_BUNDLE_HELP = "An archive, a directory or a single file. Use '-' to read an archive or a log file from standard input."
Bundles = Annotated[
    list[str], typer.Argument(metavar="BUNDLE", help=_BUNDLE_HELP, show_default=False, callback=check_inputs)
]
OptionalBundles = Annotated[
    list[str] | None,
    typer.Argument(metavar="BUNDLE", help=_BUNDLE_HELP, show_default=False, callback=check_inputs),
]
Timezone = Annotated[
    str | None,
    typer.Option(
        metavar="NAME",
        help="Time zone for timestamps without one, used if it cannot be detected from the bundle (default: UTC).",
        callback=check_zone,
    ),
]
Timezones = Annotated[
    list[str] | None,
    typer.Option(
        "--timezone",
        metavar="NAME",
        help="Time zone for timestamps without one, used if it cannot be detected from the bundle (default: UTC). "
        "Use NODE=ZONE to override the bundle for one node. This option can be repeated.",
    ),
]
ClockOffsets = Annotated[
    list[str] | None,
    typer.Option(
        "--clock-offset",
        metavar="NODE=OFFSET",
        help="How far the clock of a node was ahead, for example pve2=+90s, pve2=-2m or pve2=+1h30m. "
        "This replaces the measured offset. This option can be repeated.",
    ),
]
Jobs = Annotated[
    int | None,
    typer.Option(
        "--jobs",
        metavar="N",
        min=1,
        max=256,
        help="Number of worker processes (default: one per CPU core, but at most one per 512 MiB of available memory).",
    ),
]
Year = Annotated[
    int | None,
    typer.Option(
        metavar="N",
        min=1990,
        max=2200,
        help="Year of the newest log line, used if the year is missing from the timestamps and cannot be detected.",
    ),
]
Since = Annotated[
    str | None,
    typer.Option(
        metavar="T",
        help="Start of the time range, for example -2h, 'yesterday 22:00', 09:00 or 2026-11-22T09:00Z. "
        "-2h counts from the last log line.",
    ),
]
Until = Annotated[str | None, typer.Option(metavar="T", help="End of the time range, in the same formats as --since.")]
At = Annotated[
    str | None,
    typer.Option(
        metavar="T",
        help="Lead with the incident that was in progress at T, or else the nearest one. "
        "Examples: -2h, 'yesterday 22:00', 2026-11-22T09:00Z. No evidence is discarded.",
    ),
]
Outages = Annotated[
    list[str] | None,
    typer.Option(
        "--outage",
        metavar="SUBJECT",
        help="Answer a ticket about this guest, node, or subject such as web:pve1 or storage:nas. "
        "--at gives its rough start. Can be repeated.",
    ),
]
Ended = Annotated[str | None, typer.Option(metavar="T", help="The rough end of the outage of --outage and --at.")]
Now = Annotated[
    str | None,
    typer.Option(
        metavar="T",
        help="Time of the analysis, from which 'yesterday' counts. Set this option to make the output reproducible.",
        callback=run_stamp,
    ),
]
AllSections = Annotated[bool, verbose_option("Print all sections of the summary, also on a terminal.")]
Quiet = Annotated[
    bool,
    typer.Option("-q", "--quiet", help="Print only errors and any output that is explicitly sent to standard output."),
]
Report = Annotated[
    str | None,
    output_option(
        "-o",
        "--output",
        text="Write the report to FILE (default: <input name>-postmortem.html). "
        "If FILE ends in .md, it receives the summary instead.",
    ),
]
Page = Annotated[
    str | None,
    output_option(
        "-o", "--output", text="Write an HTML page to FILE. If FILE ends in .md, it receives Markdown instead."
    ),
]
Json = Annotated[str | None, output_option("--json", text="Write the result as JSON to FILE ('-' is standard output).")]
Ticket = Annotated[
    str | None, output_option("--markdown", text="Write the summary to FILE in Markdown, with up to 4,000 characters.")
]
FailOn = Annotated[str | None, fail_on_option("a finding")]
Downtime = Annotated[str | None, output_option("--downtime", text="Write the downtime of each guest to FILE as CSV.")]
Postmortem = Annotated[
    str | None,
    output_option(
        "--postmortem",
        text="Write the post-mortem draft to FILE in Markdown, for your team to complete. "
        "Once you have edited it, it is never overwritten.",
    ),
]
BriefPage = Annotated[
    str | None,
    output_option(
        "--brief", text="Write the brief to FILE: one HTML page without accounts, for readers outside the team."
    ),
]
Jira = Annotated[str | None, output_option("--jira", text="Write the summary to FILE in Jira's wiki markup.")]
NoLogs = Annotated[bool, typer.Option("--no-logs", help="Include only the cited log lines.")]
Open = Annotated[bool, typer.Option("--open", help="Open the HTML page in a web browser.")]
Guest = Annotated[
    str | None,
    typer.Option(
        "--guest",
        metavar="GUEST",
        help="Follow one guest, given as 105, vm:105, ct:200 or its name. "
        "Only the brief leaves out other guests and accounts, so send only that to the owner.",
    ),
]
Accept = Annotated[
    str | None,
    typer.Option(
        "--accept",
        metavar="FILE",
        help="Accept the known findings that FILE lists. They stay in the output, but do not count for --fail-on.",
    ),
]
Baseline = Annotated[
    str | None,
    typer.Option(
        "--baseline",
        metavar="BUNDLE",
        help="Use an earlier bundle for old settings, and for the faults that have since been repaired.",
    ),
]
GuestLogs = Annotated[
    list[str] | None,
    typer.Option(
        "--guest-log",
        metavar="GUEST=FILE",
        help="Read the journal or syslog that was saved inside a guest. This option can be repeated.",
    ),
]
RuleFolders = Annotated[
    list[str] | None,
    typer.Option("--rules", metavar="DIR", help="Load an additional rule pack. This option can be repeated."),
]


Notes = Annotated[
    list[str] | None,
    typer.Option(
        "--note",
        metavar="TEXT",
        help="Add what no log shows, such as '01:05 Replaced the cable'. The time is optional. Can be repeated.",
    ),
]
Cause = Annotated[
    str | None,
    typer.Option(
        "--cause",
        metavar="TEXT",
        callback=check_statement,
        help="State the cause that you found, such as 'The switch rebooted.' It replaces the search for the cause.",
    ),
]
Fix = Annotated[
    str | None,
    typer.Option(
        "--fix",
        metavar="TEXT",
        callback=check_statement,
        help="State what repaired the outage, such as 'Replaced the switch.' It is only quoted, and nothing is run.",
    ),
]
