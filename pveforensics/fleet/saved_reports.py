"""Takes a JSON report in place of its bundle, for users who kept only the report."""

from collections.abc import Sequence
from pathlib import Path

from msgspec.structs import replace

from pveforensics.case.document import load_document
from pveforensics.case.recognize import is_json_report
from pveforensics.case.schema import Document
from pveforensics.errors import NewerFormatError, UsageError
from pveforensics.fleet.tasks import CaseProblem
from pveforensics.redaction.redactor import is_redacted
from pveforensics.summary.migration import complete_document


class UnusableReportError(UsageError):
    """A JSON report cannot be a case of the fleet. `problem` is the kind of the failure."""

    def __init__(self, problem: CaseProblem, reason: str) -> None:
        super().__init__(reason)
        self.problem: CaseProblem = problem


def are_json_reports(paths: Sequence[str]) -> bool:
    """Return whether a case has nothing but JSON reports. Next to a bundle, they are skipped."""
    return all(is_json_report(Path(path)) for path in paths)


def read_saved_report(paths: Sequence[str]) -> Document:
    """Return the report of a case with what an earlier release did not write. Raises UnusableReportError."""
    if len(paths) > 1:
        raise UnusableReportError("error", "several JSON reports cannot form one case, so use --case file for them")
    try:
        document = load_document(Path(paths[0]).read_bytes(), "the JSON report")
    except UsageError as error:
        raise UnusableReportError("error" if isinstance(error, NewerFormatError) else "damaged", str(error)) from error
    if is_redacted(document):
        # Every cluster gets the same pseudonyms, so the reports of different customers would count as one cluster.
        raise UnusableReportError("no_bundle", "the JSON report is redacted, so its cluster cannot be identified")
    return complete_document(replace(document, log_excerpts=[]))
