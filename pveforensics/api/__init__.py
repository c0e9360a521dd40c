"""The Python API, which docs/reference/python.md describes. Its names are also attributes of `pveforensics`."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from os.path import realpath

from msgspec.structs import asdict

from pveforensics import pipeline
from pveforensics.api import arguments
from pveforensics.api.arguments import AnyPath
from pveforensics.api.cases import AnalyzedCase, LoadedCase
from pveforensics.api.prediction import Prediction
from pveforensics.case.document import document_json
from pveforensics.clocks.manual import check_clock_values
from pveforensics.migration.loading import read_document
from pveforensics.model import Options
from pveforensics.model.guest_logs import paths_of_guest_logs
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.report.output_files import check_outputs, write_file
from pveforensics.rulepack import load_pack

__all__ = ["AnalyzedCase", "LoadedCase", "Prediction", "analyze", "load", "whatif"]


def analyze(
    *bundles: AnyPath | Sequence[AnyPath],
    since: str | datetime | None = None,
    until: str | datetime | None = None,
    outage: str | int | Sequence[str | int] = (),
    at: str | datetime | None = None,
    ended: str | datetime | None = None,
    notes: str | Sequence[str] = (),
    cause: str | None = None,
    fix: str | None = None,
    timezone: str | None = None,
    year: int | None = None,
    rules: AnyPath | Sequence[AnyPath] = (),
    redact: bool = False,
    redact_map: AnyPath | None = None,
    guest: str | int | None = None,
    accept: AnyPath | None = None,
    baseline: AnyPath | None = None,
    guest_logs: Mapping[str | int, AnyPath | Sequence[AnyPath]] | None = None,
    timezones: Mapping[str, str] | None = None,
    clock_offsets: Mapping[str, float | timedelta | str] | None = None,
    now: str | datetime | None = None,
    jobs: int = 1,
    logs: bool = True,
) -> AnalyzedCase:
    """Analyze the archives, directories and files of one cluster, given singly or in lists, and return the case.

    The options are those of the `analyze` command. With `redact`, the case and its outputs have pseudonyms. They are
    kept in a file only if `redact_map` names one. `logs=False` keeps only the cited lines, like `--no-logs`.

    Raises InputError if nothing could be read, UsageError for an invalid option or for bundles of two clusters, and
    RulePackError for invalid rules. All three derive from PveForensicsError.
    """
    paths = arguments.bundle_paths(bundles)
    options = Options(
        since=arguments.window_edge("since", since),
        until=arguments.window_edge("until", until),
        outages=arguments.subject_list(outage),
        at=arguments.window_edge("at", at),
        ended=arguments.window_edge("ended", ended),
        notes=arguments.note_list(notes),
        cause=arguments.statement_text("cause", cause),
        fix=arguments.statement_text("fix", fix),
        timezone=timezone,
        year=year,
        rules=arguments.path_list(rules),
        now=arguments.run_time(now),
        jobs=arguments.worker_count(jobs),
        guest=None if guest is None else str(guest),
        accept=None if accept is None else arguments.path_text(accept),
        baseline=None if baseline is None else arguments.path_text(baseline),
        guest_logs=arguments.guest_log_options({} if guest_logs is None else guest_logs),
        timezones=dict(timezones or {}),
        clock_offsets={node: arguments.offset_seconds(offset) for node, offset in (clock_offsets or {}).items()},
        logs=logs,
    )
    check_clock_values(options)
    if redact or redact_map is not None:
        return _analyze_redacted(paths, options, redact_map)
    case = pipeline.analyze(paths, load_pack(options.rules, examples=False), options)
    return AnalyzedCase(**asdict(case), input_paths=_input_paths(paths, options))


def _analyze_redacted(paths: Sequence[str], options: Options, map_path: AnyPath | None) -> AnalyzedCase:
    """Return the case of the bundles with pseudonyms, and keep these in the file `map_path` if one is named."""
    redactor = _open_redactor(map_path, _input_paths(paths, options))
    plain = pipeline.analyze(paths, load_pack(options.rules, examples=False), options, redactor=redactor)
    case, document = pipeline.finish_case(plain, redactor)
    _finish_redaction(redactor, document_json(document), map_path, paths)
    return AnalyzedCase(**asdict(case), input_paths=_input_paths(paths, options), redacted_document=document)


def whatif(
    *bundles: AnyPath | Sequence[AnyPath],
    fail: str | Sequence[str] = (),
    accept: AnyPath | None = None,
    redact: bool = False,
    redact_map: AnyPath | None = None,
    now: str | datetime | None = None,
    jobs: int = 1,
) -> Prediction:
    """Predict what the cluster in the bundles would do after every single failure, or after those in `fail` together.

    The options are those of the `whatif` command. Raises InputError if the bundles have no cluster configuration, and
    UsageError for an invalid option or for a failure of something that the cluster does not have.
    """
    paths = arguments.bundle_paths(bundles)
    accept_path = None if accept is None else arguments.path_text(accept)
    options = Options(now=arguments.run_time(now), jobs=arguments.worker_count(jobs), accept=accept_path)
    inputs = _input_paths(paths, options)
    redactor = _open_redactor(redact_map, inputs) if redact or redact_map is not None else None
    failures = [fail] if isinstance(fail, str) else list(fail)
    document = pipeline.predict_failures(paths, load_pack((), examples=False), failures, options, redactor=redactor)
    if redactor:
        _finish_redaction(redactor, document_json(document), redact_map, paths)
    return Prediction(document=document, input_paths=inputs)


def _open_redactor(map_path: AnyPath | None, inputs: Sequence[str]) -> Redactor:
    """Return a redactor with the pseudonyms that the file `map_path` already has."""
    map_file = None if map_path is None else arguments.output_path(map_path)
    check_outputs([map_file], inputs)
    return Redactor(read_map(map_file))


def _finish_redaction(redactor: Redactor, document: bytes, map_path: AnyPath | None, inputs: Sequence[str]) -> None:
    """Check a redacted document for originals, and keep the pseudonyms in the file `map_path` if one is named."""
    redactor.check("the case", document)
    if map_path is not None:
        write_file(arguments.output_path(map_path), redactor.name_map.to_json(), inputs)


def _input_paths(bundles: Sequence[str], options: Options) -> tuple[str, ...]:
    """Return what no output may replace. The paths are absolute, because the working directory can change."""
    others = (*filter(None, [options.accept, options.baseline]), *paths_of_guest_logs(options.guest_logs))
    return tuple(map(realpath, [*bundles, *others]))


def load(path: AnyPath) -> LoadedCase:
    """Return the case in a JSON report of any release, which can be compressed with gzip.

    Raises InputError if the file cannot be read, and UsageError if it is damaged or is not a JSON report.
    """
    name = arguments.path_text(path)
    document = read_document(name, f"call pveforensics.analyze({name!r}).")
    return LoadedCase(document=document, input_paths=(realpath(name),))
