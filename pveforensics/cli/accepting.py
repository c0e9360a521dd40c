"""The option `--write-accept`, and the explanation of exit code 1 for `--fail-on`."""

import os
import shutil
from collections.abc import Iterable
from typing import TYPE_CHECKING, Annotated, Protocol

from pveforensics.cli import arguments, outputs
from pveforensics.errors import UsageError
from pveforensics.report.output_files import STDOUT, OutputSet

if TYPE_CHECKING:
    from pveforensics.fleet.run import WorstFinding
    from pveforensics.model import Case

_MOST_LISTED = 10

WriteAccept = Annotated[
    str | None,
    arguments.output_option(
        "--write-accept",
        text="Write a first file for --accept, with an entry for each finding. An existing FILE is never overwritten.",
    ),
]


class Rated(Protocol):
    """A finding, or a row of a comparison."""

    @property
    def rule(self) -> str:
        """The ID of its rule."""

    @property
    def criticality(self) -> str:
        """Its severity."""

    @property
    def title(self) -> str:
        """Its title."""


def check_accept_output(path: str | None, *, is_redacted: bool = False) -> None:
    """Raise UsageError if the file of `--write-accept` exists, or if its names would be pseudonyms."""
    if path and is_redacted:
        raise UsageError("--write-accept needs the real names of nodes and guests. Run it without --redact.")
    if path and path != STDOUT and os.path.isfile(path) and os.path.getsize(path):  # noqa: PTH113, PTH202 - Path raises for a name that is too long.
        raise UsageError(f"--write-accept does not overwrite {path}. Choose a different file name, and merge the two.")


def write_accept_file(files: OutputSet, path: str | None, case: "Case") -> str:
    """Add the file of `--write-accept` to the outputs, and return a notice about it. Without a path, do nothing."""
    if not path:
        return ""
    from pveforensics.findings.acceptance.first_accept_file import FirstAcceptFile
    from pveforensics.incidents.assess import findings_of_outages

    check_accept_output(path)  # Somebody may have saved a file while the analysis ran.
    first_file = FirstAcceptFile(case, findings_of_outages(case))
    files.write(path, first_file.text().encode())
    return "" if path == STDOUT else f"Wrote {path}. {first_file.describe()}"


def print_wrapped(text: str, label: str = "") -> None:
    """Print a notice to standard error in the width of the terminal. An empty text prints nothing."""
    from pveforensics.report.safe_text import wrap_behind

    width = max(40, shutil.get_terminal_size().columns)
    outputs.print_notices(wrap_behind(label, text, width))


def report_reached_level(findings: Iterable[Rated], fail_on: str | None, *, quiet: bool) -> bool:
    """Return whether any finding reaches the level of `--fail-on`, and name those that do unless `quiet`."""
    from pveforensics.common.grouping import group_by_key
    from pveforensics.common.masking import mask_secrets
    from pveforensics.model.wording import count_words

    reached = [finding for finding in findings if arguments.reaches_level(finding.criticality, fail_on)]
    if quiet or not reached:
        return bool(reached)
    reached.sort(key=lambda finding: -arguments.LEVELS.index(finding.criticality))
    groups = list(group_by_key((finding.rule, finding) for finding in reached).values())
    print_wrapped(f"Exit code 1: {count_words(len(reached), 'finding')} reached --fail-on {fail_on}.")
    for worst, *similar in groups[:_MOST_LISTED]:
        more = f", and {len(similar):,} similar" if similar else ""
        title = mask_secrets(worst.title).rstrip(".")
        print_wrapped(f"{title} ({worst.criticality}, rule {worst.rule}{more}).", "-  ")
    if left_out := sum(map(len, groups[_MOST_LISTED:])):
        print_wrapped(f"The report lists {count_words(left_out, 'more finding')}.")
    return True


def report_reached_cases(cases: Iterable["WorstFinding"], fail_on: str | None, *, quiet: bool) -> bool:
    """Return whether any case of a fleet reaches the level of `--fail-on`, and name those that do unless `quiet`."""
    from pveforensics.model.wording import count_words

    reached = [case for case in cases if arguments.reaches_level(case.criticality, fail_on)]
    if quiet or not reached:
        return bool(reached)
    reached.sort(key=lambda case: (-arguments.LEVELS.index(case.criticality), case.location))
    print_wrapped(f"Exit code 1: {count_words(len(reached), 'case')} reached --fail-on {fail_on}.")
    for case in reached[:_MOST_LISTED]:
        rule = f", rule {case.rule}" if case.rule else ""
        outputs.print_notices([f"-  {case.location} ({case.criticality}{rule})"])
    if left_out := len(reached[_MOST_LISTED:]):
        print_wrapped(f"The tables list {count_words(left_out, 'more case')}.")
    return True
