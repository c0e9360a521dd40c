"""The work of a worker process: identifying a bundle, analyzing it or reading its report, and rendering its page."""

import errno
import functools
import hashlib
import json
import posixpath
import time
import warnings
from collections.abc import Iterable, Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

import msgspec
from msgspec.structs import replace

from pveforensics.bundle.limits import Limits
from pveforensics.case.recognize import is_json_report
from pveforensics.case.restore import restore_case
from pveforensics.case.schema import Document
from pveforensics.common.masking import mask_secrets
from pveforensics.errors import (
    NO_MEMORY,
    NewerFormatError,
    PveForensicsError,
    PveForensicsWarning,
    UsageError,
    is_out_of_memory,
)
from pveforensics.fleet.node_archives import find_share
from pveforensics.fleet.rows import rows_of_document
from pveforensics.fleet.storage_choice import storage_for
from pveforensics.fleet.store import OutputStore, name_document
from pveforensics.fleet.tasks import BundleSource, CaseProblem, Examination, RunOptions
from pveforensics.migration.loading import load_document
from pveforensics.model import Case, NotRead
from pveforensics.model.wording import count_words
from pveforensics.pipeline import analyze, finish_case
from pveforensics.redaction.redactor import is_redacted
from pveforensics.report.html import report_html
from pveforensics.report.output_files import encode_text
from pveforensics.report.safe_text import shorten, show_whole_name
from pveforensics.rulepack import RulePack, load_pack
from pveforensics.sources.read import NothingRecognizedError
from pveforensics.version import __version__

CASE_ID_LENGTH = 20
_LONGEST_REASON = 400


class ReportOrder(msgspec.Struct, frozen=True):
    """The names of a JSON report and of the page to render from it."""

    document: str
    report: str


class UnusableReportError(UsageError):
    """A JSON report cannot be a case of the fleet. `problem` is the kind of the failure."""

    def __init__(self, problem: CaseProblem, reason: str) -> None:
        super().__init__(reason)
        self.problem: CaseProblem = problem


_OUT_OF_MEMORY: tuple[CaseProblem, str] = ("killed", "worker process ran out of memory")


def settings_key(options: RunOptions) -> str:
    """Return a hash of everything except the bundle that changes a result: the program, the rules and the options."""
    analysis = replace(options.analysis, rules=(), now=None, jobs=1, accept=options.accepted or None)
    return _hash_values(__version__, options.rules_sha256, msgspec.to_builtins(analysis))


def identify(source: BundleSource, _: RunOptions) -> str:
    """Return the case id, which depends on the content alone, or an empty string if a file cannot be read."""
    try:
        with _local_paths(source) as paths:
            return _hash_content(paths)
    except OSError:
        return ""


def examine(source: BundleSource, options: RunOptions) -> Examination:
    """Analyze a bundle as `analyze` does, and save its JSON report and rows, unless they exist already.

    No bundle makes it raise an exception. It raises PveForensicsError only if the whole run cannot continue, because
    the rules have changed or the output cannot be written.
    """
    pack = _load_rules(options.analysis.rules, options.rules_sha256)
    store = OutputStore(options.output)
    started = time.monotonic()
    case_id = ""
    try:
        with _local_paths(source) as paths:
            case_id = _hash_content(paths)
            # File names are part of the key, because the report shows them and may derive node names from them.
            names = [posixpath.basename(file.location) for file in source.files]
            name = name_document(_hash_values(case_id, settings_key(options), names))
            if earlier := store.find_result(name):
                return earlier
            is_report = are_json_reports(paths)
            if is_report:
                case, document = _take_report(paths, options, source.customer)
            else:
                case, document = _analyze_bundle(paths, pack, options, source.customer)
        rows = rows_of_document(document)
    except Exception as error:  # noqa: BLE001 - Whatever goes wrong with one bundle, the others are still analyzed.
        problem, reason = _explain_failure(error)
        return Examination(case_id, "not_analyzed", problem, _as_reason(reason), seconds=time.monotonic() - started)
    if not is_report and _lacked_memory(case.not_read):
        # A saved case is final, whereas this one may be complete when it is tried again.
        return Examination(case_id, "not_analyzed", *_OUT_OF_MEMORY, seconds=time.monotonic() - started)
    result = Examination(case_id, "analyzed", document=name, seconds=time.monotonic() - started)
    if worst := max(case.rated_findings, key=lambda finding: finding.criticality.rank, default=None):
        result = replace(result, severity=worst.criticality.value, worst_rule=worst.rule)
    if is_report:
        result = replace(result, rules=document.generator.rules_sha256)
    else:
        result = replace(result, share=find_share(document, case.events))
    if not document.complete:
        has_bug = any(entry.is_internal_error for entry in document.not_read)
        result = replace(
            result, status="partial", problem="error" if has_bug else "damaged", reason=_describe_damage(document)
        )
    store.save_case(result, document, rows)
    return result


def _analyze_bundle(
    paths: Sequence[str], pack: RulePack, options: RunOptions, customer: str | None
) -> tuple[Case, Document]:
    analysis = replace(options.analysis, jobs=1, logs=False)
    # The run has already warned about the accept file, which need not be repeated for every bundle.
    with warnings.catch_warnings(action="ignore", category=PveForensicsWarning):
        if options.redact_map is None:
            return finish_case(analyze(paths, pack, analysis), None)
        from pveforensics.fleet.redacted_case import analyze_redacted  # noqa: PLC0415 - A plain run does not need it.

        return analyze_redacted(paths, pack, analysis, options.redact_map, customer)


def _take_report(paths: Sequence[str], options: RunOptions, customer: str | None) -> tuple[Case, Document]:
    document = read_saved_report(paths)
    if options.redact_map is not None:
        from pveforensics.fleet.redacted_case import redact_saved_report  # noqa: PLC0415 - As above.

        document = redact_saved_report(document, options.redact_map, customer)
    return restore_case(document), document


def result_of_damaged_case(result: Examination, damage: str) -> Examination:
    """Return what is listed for a stored case that is damaged and cannot be analyzed again."""
    advice = "Restore that file, give the bundle again, or remove the case with --forget."
    return Examination(result.case_id, "not_analyzed", "damaged", _as_reason(f"{damage.rstrip('.')}. {advice}"))


def render_report(order: ReportOrder, options: RunOptions) -> str | None:
    """Write the HTML report of a case. Return the reason if it cannot be rendered."""
    store = OutputStore(options.output)
    try:
        page = report_html(store.read_document(order.document))
    except Exception as error:  # noqa: BLE001 - The overview is still useful without this report.
        return _as_reason(_explain_failure(error)[1])
    store.write(order.report, encode_text(page))
    return None


@functools.lru_cache(maxsize=1)
def _load_rules(folders: tuple[str, ...], sha256: str) -> RulePack:
    """Return the rule pack, which each process loads once. Raises UsageError if it is not that of the run."""
    pack = load_pack(folders, examples=False)
    if pack.sha256 != sha256:
        raise UsageError("A worker process found different rules than the run started with. Run the command again.")
    return pack


@contextmanager
def _local_paths(source: BundleSource) -> Iterator[list[str]]:
    """Provide a local path for each file of a case. Raises OSError."""
    with ExitStack() as copies:
        paths = []
        for file in source.files:
            if file.error:
                raise OSError(file.error)
            paths.append(copies.enter_context(storage_for(file.location).local_copy(file.location, Limits().total)))
        yield paths


def _hash_content(paths: Sequence[str]) -> str:
    """Return the start of the SHA-256 of a single file, or of the sorted hashes of several."""
    digests = []
    for path in paths:
        with Path(path).open("rb") as file:
            digests.append(hashlib.file_digest(file, "sha256").hexdigest())
    digest = digests[0] if len(digests) == 1 else _hash_values(*sorted(digests))
    return digest[:CASE_ID_LENGTH]


def _hash_values(*values: object) -> str:
    return hashlib.sha256(json.dumps(values, sort_keys=True).encode()).hexdigest()


def _explain_failure(error: Exception) -> tuple[CaseProblem, str]:
    """Return the kind of a failure and its description. It omits the name of the bundle, which stands next to it."""
    if is_out_of_memory(error):
        return _OUT_OF_MEMORY
    match error:
        case NothingRecognizedError():
            return _explain_unrecognized(error)
        case UnusableReportError():
            return error.problem, str(error)
        case PveForensicsError():
            return "error", str(error)
        case OSError():
            problem: CaseProblem = "damaged" if error.errno == errno.EFBIG else "unreadable"
            return problem, f"cannot be read: {error.strerror or error}"
        case _:
            return "error", f"internal error ({type(error).__name__}: {error}), please report this bug"


def _lacked_memory(not_read: Iterable[NotRead]) -> bool:
    return any(entry.reason == NO_MEMORY for entry in not_read)


def _explain_unrecognized(error: NothingRecognizedError) -> tuple[CaseProblem, str]:
    if _lacked_memory(error.not_read):
        return _OUT_OF_MEMORY
    # An empty archive alone is no bundle, so no later run could make more of it.
    damaged = (entry for entry in error.not_read if entry.damage and entry.archive_fault != "empty")
    damage = next((entry.reason for entry in damaged), None)
    if damage:
        return "damaged", f"no file could be read ({damage})"
    if len(error.not_read) == 1:
        return "no_bundle", f"no log or configuration file was found ({error.not_read[0].reason})"
    return "no_bundle", f"no log or configuration file was found among {count_words(len(error.not_read), 'file')}"


def _describe_damage(document: Document) -> str:
    damaged = [entry for entry in document.not_read if entry.damage]
    if not damaged:
        return "the JSON report states that its bundle was not read completely"
    first, *others = damaged
    more = f" (and {count_words(len(others), 'more problem')})" if others else ""
    return _as_reason(f"{first.path}: {first.reason}{more}")


def _as_reason(text: str) -> str:
    """Return foreign text as one short line without secrets and control characters."""
    return shorten(show_whole_name(mask_secrets(" ".join(text.split()))), _LONGEST_REASON)


def are_json_reports(paths: Sequence[str]) -> bool:
    """Return whether a case has nothing but JSON reports. Next to a bundle, they are skipped."""
    return all(is_json_report(Path(path)) for path in paths)


def read_saved_report(paths: Sequence[str]) -> Document:
    """Return the report of a case without its log excerpts. Raises UnusableReportError."""
    if len(paths) > 1:
        raise UnusableReportError("error", "several JSON reports cannot form one case, so use --case file for them")
    try:
        document = load_document(Path(paths[0]).read_bytes(), "the JSON report")
    except UsageError as error:
        raise UnusableReportError("error" if isinstance(error, NewerFormatError) else "damaged", str(error)) from error
    if is_redacted(document):
        # Every cluster gets the same pseudonyms, so the reports of different customers would count as one cluster.
        raise UnusableReportError("no_bundle", "the JSON report is redacted, so its cluster cannot be identified")
    return replace(document, log_excerpts=[])
