"""Analyzes one case of `fleet --redact` in a worker process, and adds its names to the map of the fleet."""

from collections.abc import Sequence

from pveforensics.case.document import document_json
from pveforensics.case.schema import Document
from pveforensics.common.disk import naming_failures
from pveforensics.fleet.storage import LocalStorage
from pveforensics.model import Case, Options
from pveforensics.pipeline import analyze, finish_case
from pveforensics.redaction.name_map import NameMap, read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.report.html import report_html
from pveforensics.rulepack import RulePack


def analyze_redacted(
    paths: Sequence[str], pack: RulePack, options: Options, map_path: str, customer: str | None
) -> tuple[Case, Document]:
    """Return a case as `analyze --redact` makes it. Raises LeakError if its report would contain an original.

    Only one process may do this at a time, because each one reads and replaces the map.
    """
    redactor = Redactor(read_map(map_path))
    redactor.collector.add("person", customer or "")
    with redactor.learning_secrets():
        analyzed = analyze(paths, pack, options, redactor=redactor)
    case, document = finish_case(analyzed, redactor)
    _check_and_save(redactor, document, map_path)
    return case, document


def redact_saved_report(document: Document, map_path: str, customer: str | None) -> Document:
    """Return a JSON report as `render --redact` makes it. Raises LeakError if it would contain an original."""
    redactor = Redactor(read_map(map_path))
    redactor.collector.add("person", customer or "")
    redacted = redactor.redact_document(document)
    _check_and_save(redactor, redacted, map_path)
    return redacted


def _check_and_save(redactor: Redactor, document: Document, map_path: str) -> None:
    # Only this process knows the secrets of the bundle, so the check cannot wait until the report is written.
    redactor.check("the JSON report", document_json(document))
    redactor.check("the report", report_html(document))
    save_map(redactor.name_map, map_path)


def save_map(name_map: NameMap, path: str) -> None:
    """Replace the file of the map. Raises UsageError if it cannot be written."""
    with naming_failures(f"the redaction map {path}"):
        LocalStorage().write(path, name_map.to_json())
