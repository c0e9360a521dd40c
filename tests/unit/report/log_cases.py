"""Handwritten cases with merged logs."""

from __future__ import annotations

from cases import fenced, many, t
from msgspec.structs import replace

from pveforensics.model import Case, ExcerptLine, LogExcerpt

LINK_DOWN = "[KNET  ] link: host: 2 link: 0 is down"


def excerpt_line(node: str, seconds: float, number: int, text: str, program: str = "corosync", **more) -> ExcerptLine:
    return ExcerptLine(t(seconds), node, f"{node}/var/log/syslog", number, program, text, **more)


def fenced_with_logs(text: str = "unable to write lrm status file") -> Case:
    """Two excerpts with 60 errors before the first cited line, 30 routine lines, and `text` on beta."""
    case = fenced()
    incident = case.incidents[0].id
    routine = [excerpt_line("beta", 500 + k, 700 + k, "received log", "pmxcfs", routine=True) for k in range(30)]
    errors = [excerpt_line("beta", 540 + k, 740 + k, f"Retransmit List: {k}") for k in range(60)]
    first = (
        *routine,
        *errors,
        excerpt_line("alpha", 600, 4711, LINK_DOWN, note="Host 2 is beta"),
        excerpt_line("beta", 601, 810, text, text[:40], note=text[:40]),
        excerpt_line("alpha", 611, 4720, "[QUORUM] This node is within the non-primary component"),
    )
    second = (excerpt_line("beta", 730, 880, "fencing: acknowledged - got agent lock", "pve-ha-crm"),)
    excerpts = (
        LogExcerpt(incident, t(500), t(620), first),
        LogExcerpt(incident, t(720), t(740.5), second, omitted=12, incomplete_nodes=("beta",)),
    )
    return replace(case, log_excerpts=excerpts)


def many_with_logs() -> Case:
    """Each incident has an excerpt with the lines that its findings cite."""
    case = many()
    excerpts = []
    for incident in case.incidents:
        cited = [line for finding in case.findings if finding.id in incident.findings for line in finding.evidence]
        lines = tuple(ExcerptLine(line.at, line.node, line.path, line.line, "kernel", line.text) for line in cited)
        excerpts.append(LogExcerpt(incident.id, incident.start, incident.end, lines))
    return replace(case, log_excerpts=tuple(excerpts))
