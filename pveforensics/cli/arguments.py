"""Arguments and options that several commands share, each with the check of its value."""

import datetime
import os
from typing import Annotated

import typer

from pveforensics.errors import InputError, UsageError


def run_stamp(now: str | None) -> str:
    """The stamp of this run in the case document's form: what `--now` says, else the clock. Raises UsageError."""
    try:
        moment = (
            datetime.datetime.fromisoformat(now)
            if now is not None
            else datetime.datetime.now(datetime.UTC).replace(microsecond=0)
        )
    except ValueError as error:
        raise UsageError(f"--now {now}: expected a time such as 2026-11-22T09:00:00Z") from error
    moment = moment.replace(tzinfo=datetime.UTC) if moment.tzinfo is None else moment.astimezone(datetime.UTC)
    return moment.isoformat(timespec="milliseconds").replace("+00:00", "Z")


def check_zone(name: str | None) -> str | None:
    """Raise UsageError for a `--timezone` that there is not."""
    from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

    try:
        return ZoneInfo(name).key if name is not None else None
    except (ZoneInfoNotFoundError, ValueError, OSError) as error:
        raise UsageError(f"--timezone {name}: no such time zone; expected a name such as Europe/Berlin") from error


def check_inputs(bundles: list[str]) -> list[str]:
    """Raise InputError for a bundle that is not there: one that is misspelt among several must not be missing from the report."""
    for path in bundles:
        if path != "-" and not os.path.lexists(path):
            raise InputError(f"{path}: does not exist")
    return bundles


Bundles = Annotated[
    list[str],
    typer.Argument(
        metavar="BUNDLE...",
        help="An archive, a folder or one file; '-' reads an archive from stdin.",
        show_default=False,
        callback=check_inputs,
    ),
]
Timezone = Annotated[
    str | None,
    typer.Option(
        metavar="NAME",
        help="Time zone for timestamps without one, if the bundle does not show it.",
        callback=check_zone,
    ),
]
Jobs = Annotated[
    int | None,
    typer.Option(
        "--jobs", metavar="N", min=1, max=256, help="Worker processes for long files; default: the machine's cores."
    ),
]
Year = Annotated[
    int | None,
    typer.Option(
        metavar="N",
        min=1990,
        max=2200,
        help="Year of the newest timestamp without one, if the bundle does not show it.",
    ),
]
Since = Annotated[
    str | None, typer.Option(metavar="T", help="Look only from here: -2h, 'yesterday 22:00', 09:00, 2026-11-22T09:00Z.")
]
Until = Annotated[str | None, typer.Option(metavar="T", help="Look only up to here.")]
Now = Annotated[
    str | None,
    typer.Option(
        metavar="T", help="The run stamp to print; with it, two runs give the same bytes.", callback=run_stamp
    ),
]
Quiet = Annotated[
    bool, typer.Option("-q", "--quiet", help="Print nothing but errors, and what was asked for on stdout.")
]
RuleFolders = Annotated[
    list[str] | None, typer.Option("--rules", metavar="DIR", help="One more rule pack (repeatable).")
]
