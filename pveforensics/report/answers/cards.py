"""The findings of the incident that leads, cause first: each with its part in the story and the lines that prove it."""

from collections.abc import Sequence
from string import ascii_uppercase

from pveforensics.case import schema
from pveforensics.report.answers.importance import IncidentView, find_risks, is_failure, weigh_finding
from pveforensics.report.phrases import time_us
from pveforensics.report.safe_text import split_at_match

MOST_CARDS = 5
OPEN_LINES = 3
_ROLES = {
    **dict.fromkeys(("replication_divergence", "ha_replication_mismatch", "replication_failure"), "data at risk"),
    "misconfiguration": "the risk",
    "planned_shutdown": "on purpose",
    "near_miss": "nearly",
    "evidence_gap": "not in the logs",
}


class LogLine:
    """One line of evidence in three parts, the telling one in the middle; an overlong one is cut around it."""

    def __init__(self, doc: schema.Document, key: str) -> None:
        line = doc.evidence[key]
        self.id, self.location = key, f"{line.path}, line {line.line}" if line.line else line.path
        self.before, self.telling, self.after = split_at_match(line.text, line.match, 600)


class Card:
    """One finding as the page shows it; `others` are equal findings that it stands for."""

    def __init__(
        self,
        view: IncidentView,
        letter: str,
        group: Sequence[schema.Finding],
        lines: Sequence[LogLine],
        open_lines: int,
    ) -> None:
        self.letter, self.role = letter, _role(view, group[0])
        self.finding, *self.others = group
        self.lines, self.folded = lines[:open_lines], lines[open_lines:]
        self.fix = next((each for each in self.finding.remedies if each.step in ("press", "later")), None)


def make_cards(doc: schema.Document, view: IncidentView | None) -> tuple[Card, ...]:
    """The findings of the story, equal ones as one, and the risk that would repeat it. A line that one card shows is not shown again."""
    if view is None:
        return ()
    by_rule: dict[str, list[schema.Finding]] = {}
    for finding in view.findings:
        by_rule.setdefault(finding.rule or finding.id, []).append(finding)
    groups, root = list(by_rule.values()), view.incident.root if view.incident else view.head.id
    if len(groups) > MOST_CARDS:
        heavy = sorted(groups, key=lambda group: (group[0].id == root, weigh_finding(group[0])), reverse=True)[
            :MOST_CARDS
        ]
        groups = [group for group in groups if group in heavy]
    elif len(groups) < MOST_CARDS and all(each.class_ != "misconfiguration" for each in view.findings):
        groups += [[risk] for risk in find_risks(doc, view)[:1]]
    groups.sort(key=lambda group: group[0].class_ == "misconfiguration")
    open_lines = OPEN_LINES if len(groups) <= OPEN_LINES else OPEN_LINES - 1
    shown: set[str] = set()
    cards = []
    for letter, group in zip(ascii_uppercase, groups, strict=False):
        keys = [key for key in telling_lines(doc, group) if key not in shown][:12]
        shown.update(keys)
        cards.append(Card(view, letter, group, [LogLine(doc, key) for key in keys], open_lines))
    return tuple(cards)


def _role(view: IncidentView, finding: schema.Finding) -> str:
    if finding.class_ in _ROLES:
        return _ROLES[finding.class_]
    if view.incident is not None and finding.id == view.incident.root and len(view.findings) > 1:
        return "the cause"
    if (
        is_failure(finding)
        and finding.end is None
        and finding.class_ in ("ha_failure", "stuck_lock", "storage_failure", "service_failure")
    ):
        return "still so"
    return "the effect" if sum(map(is_failure, view.findings)) > 1 else "what happened"


def telling_lines(doc: schema.Document, findings: Sequence[schema.Finding]) -> list[str]:
    """Ids of evidence, the most telling first: near the beginning, from different nodes, and of copies in several files one."""
    found: list[tuple[bool, bool, int, int, str]] = []
    seen: set[tuple[str, str]] = set()
    nodes: set[str] = set()
    for finding in findings:
        start = time_us(finding.start) or 0
        for k, key in enumerate(key for key in dict.fromkeys(finding.evidence) if key in doc.evidence):
            line = doc.evidence[key]
            matched = line.text[slice(*line.match)] if line.match else line.text
            away = abs((time_us(line.at) or 0) - start) // 1_000_000
            found.append(((line.node, matched) in seen, line.node in nodes, away, k, key))
            seen.add((line.node, matched))
            nodes.add(line.node)
    return list(dict.fromkeys(key for *_, key in sorted(found)))
