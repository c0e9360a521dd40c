"""The part of the nightly check that runs in a child process: the analysis, its news and its pages."""

import os
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from msgspec.structs import replace

from pveforensics.case.document import document_json, make_document
from pveforensics.case.incident_lookup import has_only_findings
from pveforensics.case.schema import Document
from pveforensics.collector.received_archive import collected_archives
from pveforensics.common.disk import replace_file
from pveforensics.compare.baselines import read_configuration
from pveforensics.compare.document import make_comparison
from pveforensics.compare.reports import ComparedReport
from pveforensics.errors import PveForensicsError
from pveforensics.migration.loading import load_document
from pveforensics.model import Options
from pveforensics.pipeline import analyze
from pveforensics.report.compare.html import compare_html
from pveforensics.report.html import report_html
from pveforensics.report.labels import TOPICS, label_of
from pveforensics.report.phrases import as_sentence
from pveforensics.report.safe_text import as_one_line
from pveforensics.report.story.compose import StoryReport
from pveforensics.rulepack import load_pack
from pveforensics.setup.versions.baselines import files_to_store
from pveforensics.sources.documents import read_page_with
from pveforensics.sources.documents.baseline import READER, STORED, SUFFIX, BaselineFile, stored_files, write_baseline
from pveforensics.sources.documents.page import make_page
from pveforensics.timebase import SECOND
from pveforensics.unattended.accept_file import add_accept_file, collect_accept_warnings
from pveforensics.unattended.boot_state import MailedFinding
from pveforensics.unattended.journal import log_warning
from pveforensics.unattended.limited import AnalysisFailedError
from pveforensics.unattended.mail_text import Mail
from pveforensics.unattended.nightly_memory import CheckMemory
from pveforensics.unattended.nightly_news import find_news
from pveforensics.unattended.nightly_text import news_mail
from pveforensics.unattended.store import ARCHIVE, HTML_CHANGES, HTML_REPORT, JSON_REPORT

DIRECTORY = "baselines"
MOST_BASELINES = 30
MOST_BYTES = 4 << 20
LONGEST_KEPT_S = 90 * 86_400


def examine_result(
    result: Path, memory: CheckMemory, accept_file: str, reasons: Mapping[str, str], mailed: Sequence[MailedFinding]
) -> tuple[CheckMemory, Mail | None]:
    """Analyze the archive of a result and write its pages. Return the new state and the mail, if there is news."""
    with collect_accept_warnings() as accept_warnings:
        document, accept_error = _analyze(result / ARCHIVE, accept_file)
    report = StoryReport(document)
    (result / JSON_REPORT).write_bytes(document_json(report.with_stories(document)))
    (result / HTML_REPORT).write_text(report_html(report), encoding="utf-8", errors="backslashreplace")
    if has_only_findings(document.summary):
        # Nothing is known to last or to have ended, so the next check must begin where this one did.
        raise AnalysisFailedError(_describe_findings(document))
    now_us = time.time_ns() // 1000
    news = find_news(
        replace(memory, accept_error=accept_error, accept_warnings=accept_warnings), document, now_us, mailed
    )
    mail = news_mail(news, memory, document, reasons, now_us)
    if mail and memory.result:
        _write_changes(result.with_name(memory.result), result, document)
    _keep_baseline(result, now_us // SECOND)
    return news.memory, mail


def _describe_findings(document: Document) -> str:
    """Return the top of a report that has only findings as one paragraph."""
    cautions = (as_sentence(step.remedy.text) for step in document.steps if step.immediate)
    facts = (f"{label_of(TOPICS, fact.topic)}: {fact.answer}" for fact in document.summary.facts)
    return as_one_line(" ".join(["The report has only the findings.", *cautions, *facts]))


def _keep_baseline(result: Path, now_s: int) -> None:
    """Store the configuration for later analyses. A failure here must not cost the mail."""
    try:
        configuration = read_configuration(str(result / ARCHIVE))
        if files := files_to_store(configuration.view):
            store_baseline(result.with_name(DIRECTORY), files, configuration.collected_s or now_s)
    except (PveForensicsError, OSError) as error:
        log_warning(f"No baseline of the configuration was stored: {error}")


def _analyze(archive: Path, accept_file: str) -> tuple[Document, str]:
    """Return the report, and the error in the file of accepted findings. That error must not stop the checks."""
    pack = load_pack((), examples=False)
    options, accept_error = add_accept_file(Options(), accept_file, pack)
    return make_document(analyze(collected_archives(archive), pack, options)), accept_error


def _write_changes(previous: Path, result: Path, document: Document) -> None:
    """Write the comparison with the previous result. The news does not depend on it, so that result may be gone."""
    try:
        old = load_document((previous / JSON_REPORT).read_bytes(), str(previous / JSON_REPORT))
    except (PveForensicsError, OSError) as error:
        log_warning(f"There is no comparison page, because the previous report cannot be read: {error}")
        return
    comparison = make_comparison(ComparedReport(old, previous.name), ComparedReport(document, result.name), anyway=True)
    (result / HTML_CHANGES).write_text(compare_html(comparison), encoding="utf-8", errors="backslashreplace")


def store_baseline(directory: Path, files: Sequence[BaselineFile], now_s: int) -> None:
    """Store the files if they differ from the newest baseline. Otherwise, record that it still holds.

    `collect` includes the stored baselines.
    """
    directory.mkdir(mode=0o700, exist_ok=True)
    path = directory / time.strftime(f"%Y%m%dT%H%M%SZ{SUFFIX}", time.gmtime(now_s))
    content = write_baseline(files, now_s, now_s)
    for newest in _list_baselines(directory)[:1]:
        if extended := _extend(newest, files, now_s):
            path, content = newest, extended
    replace_file(path, content)
    os.utime(path, (now_s, now_s))
    _remove_old_baselines(directory, path, now_s)


def _list_baselines(directory: Path) -> list[Path]:
    """Return the baselines, the newest first."""
    return sorted(
        (path for path in directory.iterdir() if STORED.fullmatch(path.name) and path.is_file()), reverse=True
    )


def _extend(path: Path, files: Sequence[BaselineFile], now_s: int) -> bytes | None:
    """Return a baseline with its period extended to now, or None if it is damaged or has other settings."""
    for dump in read_page_with(READER, make_page(path.name, path.read_bytes())).snapshots:
        stored = [file for file, _ in stored_files(dump.rows)]
        # A backup rewrites the file of a guest without changing a setting.
        if [file._replace(modified_s=0) for file in stored] == [file._replace(modified_s=0) for file in files]:
            return write_baseline(stored, int(dump.fields["first"]), now_s)
    return None


def _remove_old_baselines(directory: Path, current: Path, now_s: int) -> None:
    total_bytes = 0
    for count, path in enumerate(_list_baselines(directory), start=1):
        status = path.stat()
        total_bytes += status.st_size
        is_beyond_limits = (
            count > MOST_BASELINES or total_bytes > MOST_BYTES or now_s - status.st_mtime > LONGEST_KEPT_S
        )
        if is_beyond_limits and path != current:
            path.unlink()
