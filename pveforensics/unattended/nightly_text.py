"""The mails of the nightly check. Each text is sufficient without its attachment."""

import textwrap
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.case.incident_lookup import UNRANKED
from pveforensics.case.schema import Document, Finding
from pveforensics.compare.reports import ComparedReport
from pveforensics.model.changes import ChangeRole
from pveforensics.model.wording import count_words, list_nodes, with_actor
from pveforensics.report.clock import ReportClock
from pveforensics.report.labels import KNOWN_PROBLEMS, OTHER_PROBLEMS
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.problems import list_problems
from pveforensics.report.prose import plain_prose
from pveforensics.report.repairs import RepairSelection, display_repairs, select_repairs
from pveforensics.report.text_screen import BULLET, INDENT, TextScreen
from pveforensics.report.what_to_do import AdvisedAction, action_of
from pveforensics.unattended.accept_file import describe_accept_warnings
from pveforensics.unattended.advice_text import advice_part
from pveforensics.unattended.mail_text import MAIL_WIDTH, Mail, MailPart, join_paragraphs, paragraphs_of
from pveforensics.unattended.nightly_items import NewsItem, NewsKind
from pveforensics.unattended.nightly_memory import CheckMemory
from pveforensics.unattended.nightly_news import CheckNews

_MOST_ITEMS = 15
_MOST_SUMMARIES = 4
_MOST_TITLES = 5
_MOST_RELATED = 3
_MOST_ACTIONS = 6
_LONGEST_SUBJECT = 160
_KINDS: tuple[NewsKind, ...] = ("new", "worse", "resolved")


def news_mail(
    news: CheckNews, before: CheckMemory, document: Document, reasons: Mapping[str, str], now_us: int
) -> Mail | None:
    """Return the mail of a run, or None if it has nothing to report. `reasons` says why each node is missing."""
    notices = list(_notices(news.memory, before))
    if not (news.items or news.lost_nodes or news.returned_nodes or notices):
        return None
    screen = _NewsScreen(news, document, now_us)
    if news.items and before.result and before.rules_sha256 != news.memory.rules_sha256:
        notices.append("The rules have changed since the previous check, so a new finding may be an older problem.")
    parts = (
        MailPart("\n".join(screen.introduction(before, notices))),
        *(screen.section_part(kind, reasons) for kind in _KINDS),
        MailPart("\n".join(screen.other_problems()), is_optional=True),
        screen.advice(),
        MailPart("\n".join(screen.status())),
    )
    return Mail(screen.subject(notices), join_paragraphs(*(part.text for part in parts)), parts)


def failure_mail(node: str, problem: str) -> Mail:
    """Return the mail about a run without a result."""
    paragraphs = (
        f"The nightly check on {node} failed, so the cluster was not checked. {problem}",
        "This message is not repeated. The next successful check sends a mail and reports what has changed.",
    )
    text = "\n\n".join(textwrap.fill(paragraph, MAIL_WIDTH, break_on_hyphens=False) for paragraph in paragraphs)
    steps = f"Read the log on {node}:\n    journalctl -u pveforensics-check.service\n"
    steps += "After you have fixed the cause, run the check again:\n    systemctl start pveforensics-check.service"
    return Mail(f"Nightly check on {node} failed", f"{text}\n\n{steps}", (*paragraphs_of(text), MailPart(steps)))


def settings_mail(node: str) -> Mail:
    """Return the mail for a night on which invalid settings are the only news. Every mail lists them at its end."""
    text = f"Some settings of pveforensics on {node} are ignored."
    return Mail(f"Invalid settings of pveforensics on {node}", text, paragraphs_of(text))


def delayed_mail(mail: Mail) -> Mail:
    """Return a mail as it is sent again. One of an earlier release gets parts, because it may have been too long."""
    subject = f"Delayed: {mail.subject.removeprefix('Delayed: ')}"
    before_advice = mail.text.partition("\n\nWHAT TO DO\n")[0]
    return replace(mail, subject=subject, parts=mail.parts or paragraphs_of(before_advice))


def _notices(after: CheckMemory, before: CheckMemory) -> Iterator[str]:
    """Yield the news about the check itself."""
    if before.failure:
        yield "The nightly check works again."
    if before.was_damaged:
        yield "The state of the previous check could not be read, so all current problems are listed as new."
    elif not before.result:
        # The first run always sends a mail, which shows that the delivery works.
        yield "This is the first check on this node. It covers all current problems and the events of the last day."
    if after.accept_error and after.accept_error != before.accept_error:
        yield f"ACCEPT_FILE is ignored until it is fixed. {as_sentence(after.accept_error)}"
    if new_warnings := [text for key, text in after.accept_warnings.items() if key not in before.accept_warnings]:
        yield describe_accept_warnings(new_warnings)
    if after.is_partial and not before.is_partial:
        yield "Some files could not be analyzed, so findings may be missing."


class _NewsScreen(TextScreen):
    """Writes the sections of the mail, each as lines."""

    def __init__(self, news: CheckNews, document: Document, now_us: int) -> None:
        # The mail may be read days later, so every time in a sentence gets its date.
        clock = ReportClock(document.summary.clock, now_us, (now_us, now_us)).for_list([0])
        super().__init__(clock, MAIL_WIDTH)
        self.news = news
        self.document = document
        causes = {change.incident: change for change in document.changes if change.role == ChangeRole.CAUSE}
        self.cause_of = {key: causes.get(incident.id) for incident in document.incidents for key in incident.findings}
        self.now_us = now_us
        nodes = list_nodes(node.name for node in document.nodes)
        self.scope = f"cluster {document.cluster.name}" if document.cluster.name else nodes
        self.report = ComparedReport(document, "new")
        self.items = sorted(news.items, key=self._order)
        self.problems = [item for item in self.items if item.kind != "resolved"]

    def _order(self, item: NewsItem) -> tuple[bool, int, int]:
        """Return a sort key that puts the main failures first, in the order of their incidents."""
        is_main = any(map(self.report.is_main, item.findings))
        return not is_main, self.report.best_rank(item.findings) or UNRANKED, -item.rank

    def subject(self, notices: Sequence[str]) -> str:
        counts = Counter(item.kind for item in self.items)
        counts["new"] += len(self.news.lost_nodes)
        counts["resolved"] += len(self.news.returned_nodes)
        tally = ", ".join(f"{counts[kind]} {kind}" for kind in _KINDS if counts[kind])
        leads = [
            *(self._title(item) for item in self.problems),
            *(f"{node} could not be collected" for node in self.news.lost_nodes),
            *(f"Resolved: {self._title(item)}" for item in self.items),
            *(f"{node} was collected again" for node in self.news.returned_nodes),
            *(notice.partition(". ")[0] for notice in notices),
        ]
        subject = f"Check of {self.scope} ({tally}): {leads[0]}" if tally else f"Check of {self.scope}: {leads[0]}"
        return textwrap.shorten(subject.rstrip("."), _LONGEST_SUBJECT, placeholder=" ...")

    def introduction(self, before: CheckMemory, notices: Sequence[str]) -> Iterator[str]:
        sentences = [f"Nightly check of {self.scope}, {self.clock.with_utc(self.now_us)}. {self.clock.zone_line}."]
        if before.read_until_us:
            sentences.append(f"The previous check was on {self.clock.with_utc(max(before.read_until_us.values()))}.")
        yield from self._wrap(" ".join([*sentences, *notices]))

    def section(self, kind: NewsKind, reasons: Mapping[str, str]) -> list[str]:
        lines = list(self._node_lines(kind, reasons))
        items = [item for item in self.items if item.kind == kind]
        for item in items[:_MOST_ITEMS]:
            lines += self._item_lines(item)
        if omitted := items[_MOST_ITEMS:]:
            lines += self._wrap(f"The report has {count_words(len(omitted), 'more finding')}.", BULLET)
        return [kind.upper(), *lines] if lines else []

    def section_part(self, kind: NewsKind, reasons: Mapping[str, str]) -> MailPart:
        """Return a section with shorter forms, which have fewer and fewer of its titles."""
        nodes = {
            "new": [f"{node} could not be collected." for node in self.news.lost_nodes],
            "resolved": [f"{node} was collected again." for node in self.news.returned_nodes],
        }
        titles = [*nodes.get(kind, ()), *(self._short_title(item) for item in self.items if item.kind == kind)]
        forms = []
        for count in range(min(len(titles), _MOST_TITLES), 0, -1):
            lines = [line for title in titles[:count] for line in self._wrap(title, BULLET)]
            if omitted := titles[count:]:
                lines.append(f"{BULLET}The report has {count_words(len(omitted), 'more finding')}.")
            forms.append("\n".join([kind.upper(), *lines]))
        return MailPart("\n".join(self.section(kind, reasons)), tuple(forms))

    def _short_title(self, item: NewsItem) -> str:
        if item.kind == "resolved":
            return as_sentence(f"Resolved: {item.main.title}")
        return f"{self._title(item)} ({self._describe(item)})"

    def advice(self) -> MailPart:
        holds = (step for step in self._steps() if step.is_caution)
        cautions = (plain_prose(step.text_with_caution, self.clock, step.near) for step in holds)
        return advice_part("\n".join(self.actions()), self._repairs(), cautions, self.clock)

    def other_problems(self) -> Iterator[str]:
        """Yield what is wrong now although it is not among the news."""
        reported = {finding.id for item in self.problems for finding in item.findings}
        unreported = [problem for problem in list_problems(self.document) if reported.isdisjoint(problem.findings)]
        problems = [problem for problem in unreported if not problem.long_standing]
        if unreported:
            yield OTHER_PROBLEMS.upper()
        for problem in problems[:_MOST_ITEMS]:
            yield from self._wrap(problem.text, BULLET)
        if omitted := problems[_MOST_ITEMS:]:
            yield from self._wrap(f"The report has {count_words(len(omitted), 'more problem')}.", BULLET)
        if known := [problem.text for problem in unreported if problem.long_standing][:_MOST_TITLES]:
            yield from self._wrap(f"{KNOWN_PROBLEMS}: {' '.join(known)}", BULLET)

    def actions(self) -> Iterator[str]:
        steps = self._steps()
        actions = [step for step in steps if not step.is_caution]
        repairs = self._repairs()
        if steps or repairs.whole or repairs.by_goal:
            yield "WHAT TO DO"
        yield from self._plan(repairs)
        for number, step in enumerate(actions[:_MOST_ACTIONS], repairs.next_number):
            yield from self._action(number, step)
        for step in steps:
            if step.is_caution:
                yield from self._wrap(step.text_with_caution, "Caution: ", step.near)
        yield from self._after_plan(repairs.without_alternatives())
        if omitted := actions[_MOST_ACTIONS:]:
            yield f"The report has {count_words(len(omitted), 'more action')}."

    def status(self) -> Iterator[str]:
        at_end = self.document.at_end
        sentences = [at_end.statement, at_end.detail]
        if self.news.unchanged:
            verb = "is" if self.news.unchanged == 1 else "are"
            sentences.append(f"{count_words(self.news.unchanged, 'finding')} from earlier checks {verb} unchanged.")
        if still_missing := self.news.memory.missing_nodes.difference(self.news.lost_nodes):
            sentences.append(f"{list_nodes(still_missing)} still could not be collected.")
        if any(sentences):
            yield "STATUS"
            yield from self._wrap(" ".join(filter(None, sentences)), near=time_us(at_end.at))

    def _node_lines(self, kind: NewsKind, reasons: Mapping[str, str]) -> Iterator[str]:
        for node in self.news.lost_nodes if kind == "new" else ():
            reason = f" ({reasons[node].rstrip('.')})" if reasons.get(node) else ""
            yield from self._wrap(f"{node} could not be collected{reason}.", BULLET)
            yield from self._wrap(f"The earlier findings of {node} are not rechecked until it is reachable.", INDENT)
        for node in self.news.returned_nodes if kind == "resolved" else ():
            yield from self._wrap(f"{node} was collected again.", BULLET)

    def _item_lines(self, item: NewsItem) -> Iterator[str]:
        main = item.main
        near = time_us(main.start)
        if item.kind == "resolved":
            yield from self._wrap(self._short_title(item), BULLET, near)
            yield from self._wrap(item.remark, INDENT, near)
            return
        yield from self._wrap(self._short_title(item), BULLET)
        summary = main.summary if item in self.problems[:_MOST_SUMMARIES] else ""
        yield from self._wrap(f"{item.remark} {summary}".strip(), INDENT, near)
        incident = self.report.incident_of.get(main.id)
        if incident and incident.kind == main.rule and incident.cause.brief:
            yield from self._wrap(f"Cause: {as_sentence(incident.cause.brief)}", INDENT, near)
        if change := self.cause_of.get(main.id):
            yield from self._wrap(f"Change: {as_sentence(with_actor(change.what, change.actor))}", INDENT, near)
        if item.related:
            yield from self._wrap(self._describe_related(item.related), INDENT, near)

    def _describe_related(self, related: Sequence[Finding]) -> str:
        sentences = [as_sentence(finding.claim) for finding in related[:_MOST_RELATED]]
        if omitted := related[_MOST_RELATED:]:
            sentences.append(f"The report has {count_words(len(omitted), 'more finding')}.")
        return f"In the same incident: {' '.join(sentences)}"

    def _title(self, item: NewsItem) -> str:
        return plain_prose(item.main.claim, self.clock, time_us(item.main.start))

    def _describe(self, item: NewsItem) -> str:
        """Return the severity, and for an event its time and whether it is ongoing."""
        main = item.main
        parts = [main.criticality]
        start = time_us(main.start)
        if main.kind != "state" and start is not None:
            parts.append(f"{self.clock.date(start)} {self.clock.time(start)}")
        if len(item.findings) > 1:
            parts.append(count_words(len(item.findings), "finding"))
        if ongoing_rules := {finding.rule for finding in item.findings if finding.id in self.report.ongoing}:
            parts.append("ongoing" if main.rule in ongoing_rules else "partly ongoing")
        return ", ".join(parts)

    def _addressed_findings(self) -> set[str]:
        """Return the ids of the news and of the rest of their incidents, because their steps depend on each other."""
        reported = {finding.id for item in self.problems for finding in item.findings}
        incidents = (incident for incident in self.document.incidents if not reported.isdisjoint(incident.findings))
        return reported.union(*(incident.findings for incident in incidents))

    def _repairs(self) -> RepairSelection:
        """Return the repairs for the news and those that protect data whole. The others were mailed before."""
        addressed = self._addressed_findings()
        repairs = display_repairs(self.document.repairs) if addressed else []
        return select_repairs(repairs, lambda repair: repair.protects_data or not addressed.isdisjoint(repair.findings))

    def _steps(self) -> list[AdvisedAction]:
        """Return the steps for the news that are not part of a repair."""
        addressed = self._addressed_findings()
        findings: dict[str, Finding] = {finding.id: finding for finding in self.document.findings}
        steps = []
        for step in self.document.steps:
            # What must not be done about an earlier problem still applies.
            is_standing_caution = bool(addressed) and step.immediate and step.remedy.step == "hold"
            if step.findings and not step.repair and (is_standing_caution or not addressed.isdisjoint(step.findings)):
                near = time_us(findings[step.findings[0]].start)
                steps.append(action_of(step.remedy, near, is_immediate=step.immediate))
        return sorted(steps, key=lambda step: not step.is_immediate)
