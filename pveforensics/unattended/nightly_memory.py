"""What the nightly check remembers between runs. The previous report alone would forget whatever it could not see."""

# This module avoids `from __future__ import annotations`, which would make msgspec parse every type again.
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import msgspec
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.disk import replace_file
from pveforensics.compare.reports import ComparedReport
from pveforensics.migration.older_keys import OlderKeys, without_nulls
from pveforensics.unattended.journal import log_warning
from pveforensics.unattended.mail_text import Mail

SCHEMA = "pveforensics.check/1"
MEMORY_FILE = "state.json"


class KnownProblem(msgspec.Struct, frozen=True, kw_only=True):
    """A problem that needs no further mail until it changes.

    `report` has only its findings and what `compare` needs to judge them. `is_open` is True until a run proves that a
    state or an ongoing failure is over, and `is_confirmed` if the last run still showed it. `severity` and `affected`
    are the most that it has reached, so a value that moves back and forth is worse only once.
    """

    report: schema.Document
    is_open: bool = False
    is_confirmed: bool = False
    severity: str = "info"
    affected: frozenset[str] = frozenset()
    seen_us: int = 0


class CheckMemory(msgspec.Struct, frozen=True, kw_only=True):
    """The state file.

    `result` names the directory of the last analysis, and is empty before the first one. `read_until_us` has the end of
    the logs that were checked for each node. `failure` is the stage at which the last run failed. `accept_error` says
    why it ignored the accepted findings. `unsent` has the mails that nobody has received yet.
    """

    schema: str = SCHEMA
    result: str = ""
    rules_sha256: str = ""
    problems: tuple[KnownProblem, ...] = ()
    read_until_us: dict[str, int] = {}
    missing_nodes: frozenset[str] = frozenset()
    is_partial: bool = False
    accept_error: str = ""
    accept_warnings: dict[str, str] = {}
    was_damaged: bool = False
    is_running: bool = False
    failure: str = ""
    settings_problems: tuple[str, ...] = ()
    unsent: tuple[Mail, ...] = ()


def excerpt_report(report: ComparedReport, findings: Sequence[schema.Finding]) -> schema.Document:
    """Return a report with only these findings, the files and lines that they cite, and the checks of their rules."""
    document = report.document
    cited = {key for finding in findings for key in (*finding.evidence, *finding.proof)} & document.evidence.keys()
    lines = {key: replace(document.evidence[key], text="", before=(), after=(), match=None) for key in sorted(cited)}
    paths = {line.path for line in lines.values()}
    rules = {finding.rule for finding in findings}
    return schema.Document(
        schema=document.schema,
        generator=document.generator,
        at_end=schema.AtEnd(ongoing=[finding.id for finding in findings if finding.id in report.ongoing]),
        nodes=[
            schema.Node(name=node.name, in_bundle=node.in_bundle, coverage=node.coverage) for node in document.nodes
        ],
        sources=[source for source in document.sources if source.path in paths],
        findings=[replace(finding, causes=[], ruled_out=[], remedies=[]) for finding in findings],
        checks=[check for check in document.checks if check.rule in rules],
        evidence=lines,
    )


def load_memory(directory: Path) -> CheckMemory:
    """Return the stored state. One that cannot be read gives an empty state, so that every problem is mailed again."""
    path = directory / MEMORY_FILE
    try:
        memory = _decode_memory(path.read_bytes())
    except FileNotFoundError:
        return CheckMemory()
    except (OSError, ValueError) as error:
        log_warning(f"Cannot read {path}: {error}. The check starts over.")
        return CheckMemory(was_damaged=True)
    if memory.schema != SCHEMA:
        log_warning(f"{path} is from another version of pveforensics. The check starts over.")
        return CheckMemory(was_damaged=True)
    return memory


def _decode_memory(data: bytes) -> CheckMemory:
    """Return the state in a file. The reports in one of an earlier release have nulls for the parts that they lack."""
    stored = msgspec.json.decode(data, type=dict[str, Any])
    problems = []
    for problem in msgspec.convert(stored.get("problems", []), list[dict[str, Any]]):
        msgspec.convert(problem.get("report"), OlderKeys)  # This raises an error for a report of another shape.
        problems.append({**problem, "report": without_nulls(problem["report"])})
    return msgspec.convert({**stored, "problems": problems}, CheckMemory)


def save_memory(directory: Path, memory: CheckMemory) -> None:
    """Replace the stored state in one step. A full disk is only logged, because it must not prevent the mail."""
    try:
        replace_file(directory / MEMORY_FILE, msgspec.json.encode(memory))
    except OSError as error:
        log_warning(f"Cannot write {directory / MEMORY_FILE}: {error.strerror}. The next run may repeat this mail.")
