"""Warnings and notes that the commands print to standard error."""

import warnings
from collections.abc import Iterable, Mapping
from datetime import UTC
from pathlib import Path
from typing import TYPE_CHECKING

from pveforensics.cli import outputs

if TYPE_CHECKING:
    from pveforensics.model import Case, NodeClock, NodeInfo, NotRead, Options
    from pveforensics.rulepack import RulePack


def warn(text: str) -> None:
    """Print a warning, which does not change the exit code."""
    outputs.print_notices([f"pveforensics: warning: {text}"])


def announce_private_archives(paths: Iterable[str], *, is_redacted: bool) -> None:
    """Name the archives that were read although the user did not specify them."""
    names = ("the private archive" if is_redacted else path for path in paths)
    outputs.print_notices(f"Also analyzed {name}, which has the logs that could not be masked." for name in names)


def announce_moved_files(moved: Mapping[str, str]) -> None:
    """Name the earlier files that made room for the outputs."""
    outputs.print_notices(f"The earlier {name} was kept as {new_name}." for name, new_name in moved.items())


def print_warnings_in_one_line() -> None:
    """Print what the library reports with `warnings.warn` like any other warning, without a place in our code."""
    warnings.showwarning = lambda message, *_, **__: warn(str(message))


def warn_about_pack(pack: "RulePack") -> None:
    """Warn about an outdated copy of the built-in rules, unused files, and each name that nothing provides."""
    from pveforensics.rulepack import count_missing_files, find_unused_files

    main, *added = map(Path, pack.folders)
    if missing := count_missing_files(main):
        warn(
            f"{main} replaces the built-in rules, but this copy lacks {missing} of their files. Only the repairs "
            "are taken from the built-in rules. Move your own rules into a separate pack."
        )
    for path in find_unused_files(added):
        warn(f"{path} is not used, because an additional pack cannot add repairs.")
    for each in pack.unknown_names:
        warn(f"{each}.")


def warn_about_pdf_name(report: str) -> None:
    """Warn if the name of the HTML report promises a PDF file."""
    if report.lower().endswith(".pdf"):
        warn(
            f"{report} is an HTML file, not a PDF. To create a PDF, change the extension to .html, "
            "open the file in a web browser and print it to PDF."
        )


def warn_about_guessed_dates(not_read: Iterable["NotRead"]) -> None:
    """Warn if nothing in the bundle showed whether a date such as 03/12/2026 begins with the day."""
    from pveforensics.model import REMARK
    from pveforensics.model.evidence import GUESSED_DATES

    if reason := next((each.reason for each in not_read if each.reason.startswith(GUESSED_DATES)), None):
        warn(f"In a file, {reason.removeprefix(REMARK)}.")


def announce_window(typed: "Options", case: "Case") -> None:
    """State the period of `--since` and `--until` if one of them had a day such as `yesterday`."""
    if not (typed.since or typed.until):
        return
    from pveforensics.clocks.dating.window import has_relative_day, window_note
    from pveforensics.timebase import load_zone, parse_moment

    if any(map(has_relative_day, filter(None, (typed.since, typed.until)))):
        since, until = (parse_moment(edge) if edge else None for edge in (case.options.since, case.options.until))
        outputs.print_notices([f"{window_note(since, until, load_zone(case.summary.clock.zone) or UTC)}."])


def warn_about_missing_year(clocks: Iterable["NodeClock | NodeInfo"]) -> None:
    """Suggest `--year` if log lines are undated because their year is unknown."""
    from pveforensics.model import YearSource

    if any(YearSource.UNKNOWN in clock.year_sources for clock in clocks):
        warn(
            "Some log lines are undated because their timestamps have no year. "
            "Run the command again with --year YYYY, where YYYY is the year of the newest log line."
        )
