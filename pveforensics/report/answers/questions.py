"""The five questions, always in their place: again tonight, changed before, who was hit, how sure, what is missing."""

import re
from collections.abc import Iterable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import join_names
from pveforensics.report.answers.headline import (
    EQUAL,
    PROBABLE,
    SURE,
    UNKNOWN_NODE,
    is_still_so,
    joint_claim,
    name_list,
    plain_guests,
)
from pveforensics.report.answers.importance import IncidentView, find_risks
from pveforensics.report.answers.present import backup_words, count_nodes, guest_name, is_end_unseen, span_of_logs
from pveforensics.report.phrases import (
    WallClock,
    all_of,
    begin_sentence,
    cause_word,
    count_words,
    downtime_words,
    duration_range,
    known_times,
    time_us,
)

_TOGETHER_US = 3_600_000_000  # changes of one hour are told together
_BACKUPS_TOLD = 4


class Answer(Struct, frozen=True):
    """What is said to one question, the short answer first; `findings` and `evidence` lead to its lines."""

    short: str
    more: str = ""
    findings: tuple[str, ...] = ()
    evidence: Sequence[str] = ()
    question: str = ""


def answer_questions(
    doc: schema.Document, clock: WallClock, views: Sequence[IncidentView], lead: IncidentView | None
) -> tuple[Answer, ...]:
    """All five, whatever is known."""
    answers = {
        "Can it happen again tonight?": _again(doc, lead, sum(view.key == lead.key for view in views) if lead else 0),
        "What changed before?": _changed(doc, clock, views, lead),
        "Who was hit, and for how long?": _hit(doc, clock, lead, views),
        "How sure is this?": _how_sure(doc, lead),
        "What is missing?": _missing(doc, lead),
    }
    return tuple(replace(answer, question=question) for question, answer in answers.items())


_PREPARED_US = 7_200_000_000


def _again(doc: schema.Document, lead: IncidentView | None, times: int) -> Answer:
    risks = find_risks(doc, lead)
    risk, ids = (f"{risks[0].claim}.", (risks[0].id,)) if risks else ("", ())
    if lead is None:
        return Answer("Nothing failed, but there is a risk.", risk, ids) if risks else Answer("Nothing failed.")
    cause = lead.head.best_cause
    if _goes_on(doc, lead):
        return Answer("It has not ended yet.", risk, ids)
    if times > 1:
        return Answer("Yes.", f"It happened {times} times in these logs. {risk}".strip(), ids)
    if lead.head.class_ == "ha_replication_mismatch" and cause is None:
        return Answer("Yes.", "HA moves a guest without a look at its disks.", ids)
    disarmed = known_times(
        *(each.start for each in doc.intervals if (each.subject, each.state) == ("ha:cluster", "disarmed"))
    )
    if lead.start and any(0 <= lead.start - at <= _PREPARED_US for at in disarmed):
        return Answer(
            "Not known.", f"HA had been disarmed by hand shortly before, as for planned work. {risk}".strip(), ids
        )
    if cause is None or cause.cause == "unknown":
        detail = lead.head.class_ == "task_failure" and lead.head.headline.detail
        why = "Nothing in the logs shows that the cause was mended." if detail else "What broke is not known."
        return Answer("Yes." if risks else "Possibly.", f"{why} {risk}".strip(), ids)
    # these may come back as long as nobody mends them
    if cause.cause in {
        "network",
        "hardware",
        "storage_stall",
        "starved_host",
        "out_of_memory",
        "thermal",
        "power_loss",
        "disk_full",
    }:
        return Answer(
            "Yes." if risks else "Possibly.",
            f"Nothing in the logs shows that the cause was mended. {risk}".strip(),
            ids,
        )
    return Answer("Not known.", risk or "The logs do not show whether the cause was mended.", ids)


def _goes_on(doc: schema.Document, lead: IncidentView) -> bool:
    """True for trouble without an end. Where nothing has a time, its verb tells, or a status dump that shows how it was at the last."""
    if lead.end is not None:
        return lead.head.end is None and lead.head.class_ in (
            "quorum_loss",
            "storage_failure",
            "stuck_lock",
            "replication_failure",
        )
    logs = {source.path for source in doc.sources if source.format}
    is_logged = any(doc.evidence[key].path in logs for key in lead.head.evidence if key in doc.evidence)
    return is_still_so(lead.head) or not (is_logged or lead.head.class_ == "task_failure")


def _changed(
    doc: schema.Document, clock: WallClock, views: Sequence[IncidentView], lead: IncidentView | None
) -> Answer:
    """The most telling change in the week before it happened first, and how many others there were."""
    _, end = span_of_logs(doc) or (None, None)
    until = min(
        (at for view in views if lead and view.key == lead.key and (at := _latest_start(doc, view)) is not None),
        default=end,
    )
    dated = [(us, change) for change in doc.changes if (us := time_us(change.at)) is not None]
    near = [(us, change) for us, change in dated if until is None or until - 7 * 86_400_000_000 <= us <= until]
    if not near:
        unseen = [label for kind, label in _LOGS_OF_CHANGES if not any(kind in source.kind for source in doc.sources)]
        if unseen:
            return Answer("Not known.", f"The bundle has no {' and no '.join(unseen)}.")
        return Answer("Nothing", "that the logs of packages, tasks and settings show.")
    us, telling = min(near, key=lambda pair: (_place_of_change(pair[1]), -pair[0]))
    # The same change on several nodes is one, and so is what was changed with it.
    same = [
        each
        for moment, each in near
        if abs(us - moment) <= _TOGETHER_US and _place_of_change(each) == _place_of_change(telling)
    ]
    what = join_names(tuple(dict.fromkeys((telling.what, *(change.what for change in same)))), 3)
    nodes = name_list(tuple(dict.fromkeys(change.node for change in same if change.node)), among=len(doc.nodes))
    others = (
        f" {count_words(len(near) - len(same), 'more change')} in the week before." if len(near) > len(same) else ""
    )
    when = f"on {clock.day(us, year=False)} at {clock.time(us)}"
    return Answer(begin_sentence(f"{what},"), f"{when}, on {nodes or 'a node'}.{others}", evidence=telling.evidence[:1])


def _latest_start(doc: schema.Document, view: IncidentView) -> int | None:
    """When it began, at the latest: a node that went down unseen may have been at work after its last line, until it started again."""
    back = time_us(view.head.end) if is_end_unseen(doc, view.head) else None
    return view.start if back is None else back - 1


def _place_of_change(change: schema.Change) -> int:
    """How much a change tells: what the whole cluster hangs on first, everyday work last."""
    if _OF_THE_CLUSTER.search(change.what):
        return 0
    if " more packages" in change.what or " packages changed" in change.what:
        return 4
    return {"kernel": 1, "config": 2, "package": 2, "task": 3, "login": 5}.get(change.kind, 2)


_OF_THE_CLUSTER = re.compile(
    r"corosync|network settings|/etc/pve/ha/|^knet|^pve-ha-manager|node joined|^node \S+ removed|^`.* typed by"
)
_LOGS_OF_CHANGES = (("apt", "log of packages"), ("task", "log of tasks"))


def _hit(doc: schema.Document, clock: WallClock, lead: IncidentView | None, views: Sequence[IncidentView]) -> Answer:
    if lead is None:
        return _recovered_without_failure(doc)
    backups = _backups(lead, clock)
    if not lead.guests:
        if named := _guest_names(each for finding in lead.findings for each in finding.guests):
            # a task that failed hurts its guest only if that is what the sentence is about: it was to start
            is_off = lead.head.class_ != "task_failure" or plain_guests(lead.head.headline.subject) in named
            return Answer(
                f"{name_list(named)}.", f"{'For how long is not in the logs. ' if is_off else ''}{backups}".strip()
            )
        if before := {guest.guest for view in views if view.key == lead.key for guest in view.guests}:
            return Answer("No guest this time,", f"{count_words(len(before), 'guest')} in the times before.")
        return Answer("Not known:", "the logs name no guest that it hit.")
    spans: dict[str, list[schema.GuestImpact]] = {}
    for guest in lead.guests:
        spans.setdefault(guest_name(guest.guest, guest.name), []).append(guest)
    alike: dict[str, dict[str, None]] = {}
    for name, times in spans.items():
        alike.setdefault(_harm_words(times, clock), {})[name] = None
    first, *parts = [f"{name_list(tuple(names))}{harm}" for harm, names in list(alike.items())[:3]]
    if untold := sum(map(len, list(alike.values())[3:])):
        parts.append(f"{count_words(untold, 'more guest')}.")
    return Answer(first, " ".join(filter(None, (*parts, backups))))


def _recovered_without_failure(doc: schema.Document) -> Answer:
    """HA starts the guests of a node elsewhere, too, if it is off on purpose."""
    waited = [each for each in doc.intervals if each.state == "down" and each.fields.get("state") == "recovery"]
    if waiting := _guest_names(each.subject.removeprefix("guest:") for each in waited if each.end is None):
        return Answer("Not known:", f"the logs do not show that HA started {name_list(waiting)} again.")
    moved = (each for each in waited if each.fields.get("node_after", "") not in ("", each.fields.get("node_before")))
    if names := _guest_names(each.subject.removeprefix("guest:") for each in moved):
        return Answer("Nobody for long:", f"HA started {name_list(names)} on other nodes.")
    return Answer("Nobody,", "as far as the logs show.")


def _guest_names(guests: Iterable[str]) -> tuple[str, ...]:
    """What each is called, by number."""
    return tuple(guest_name(each) for each in sorted(set(guests), key=lambda each: (len(each), each)))


def _backups(lead: IncidentView, clock: WallClock) -> str:
    """`Last good backup: vm 101 on 13 March at 22:00 (4 h before); vm 102 none in the bundle.`; empty where no guest was hit."""
    if lead.backups and all(each.at is None for each in lead.backups):
        return "Last good backup: none in the bundle."
    oldest_first = sorted(lead.backups, key=lambda each: (each.at is not None, each.at or ""))
    parts = [f"{guest_name(each.guest)} {backup_words(each, clock)}" for each in oldest_first[:_BACKUPS_TOLD]]
    more = (
        f"; {count_words(len(oldest_first) - _BACKUPS_TOLD, 'more guest')} later"
        if len(oldest_first) > _BACKUPS_TOLD
        else ""
    )
    return f"Last good backup: {'; '.join(parts)}{more}." if parts else ""


def _harm_words(times: Sequence[schema.GuestImpact], clock: WallClock) -> str:
    """What follows a guest's name: how long it was off, and what it lost."""
    guest = times[-1]
    start, end = time_us(guest.down_from), time_us(guest.down_to)
    known = [known_times(each.down_from, each.down_to) for each in times]
    if len(times) > 1 and not any(each.data_age_s for each in times) and all(len(span) == 2 for span in known):
        seconds = sum(span[1] - span[0] for span in known) / 1e6
        return f", {count_words(len(times), 'time')}, for {downtime_words(seconds, seconds)} in all."
    if end is None:
        return ": still off." if start is None else f": since {clock.time(start)}, still off."
    length = "an unknown time" if start is None else downtime_words((end - start) / 1e6, (end - start) / 1e6)
    old = f", and its last {duration_range(guest.data_age_s)} of data" if guest.data_age_s else ""
    return f", for {length}{old}."


def _how_sure(doc: schema.Document, lead: IncidentView | None) -> Answer:
    if lead is None:
        return Answer("As sure as the logs are whole:", "what they do not hold is named below.")
    head = lead.head
    word = "Sure" if head.confidence >= SURE else "Probably" if head.confidence >= PROBABLE else "Possible:"
    thing = head.headline.subject
    alike = [each for each in lead.findings if thing and (each.rule, each.headline.subject) == (head.rule, thing)]
    title = plain_guests(joint_claim([head, *alike], len(doc.nodes)))
    if title[:2].istitle() and title.split()[0] not in (*head.nodes, "Ceph"):
        title = title[0].lower() + title[1:]
    what = f"{word} {'that ' if word == 'Sure' else ''}{title}."
    best = head.best_cause
    if best is None:
        return Answer(what)
    if best.cause == "unknown" or best.confidence < 0.4:
        tells = f" {begin_sentence(best.decided_by)} would tell." if best.decided_by else ""
        return Answer(what, f"Why is not known.{tells}")
    equal = [cause_word(each.cause) for each in head.causes if each.confidence >= EQUAL]
    if len(equal) > 1:
        return Answer(what, f"Possible causes: {' or '.join(equal)}; these logs do not tell which.")
    sure = "Known" if best.confidence >= SURE else "Probable" if best.confidence >= PROBABLE else "Possible"
    return Answer(what, f"{sure} cause: {cause_word(best.cause)}.")


def _missing(doc: schema.Document, lead: IncidentView | None) -> Answer:
    absent = ["this node" if node.name == UNKNOWN_NODE else node.name for node in doc.nodes if not node.in_bundle]
    damaged = [each for each in doc.not_read if each.damage]
    every, sent = count_nodes(doc), len(doc.nodes) - len(absent)
    if absent:
        return Answer(
            f"The logs of {join_names(absent)}.", f"{sent} of {every} nodes sent theirs." if every > 1 else ""
        )
    if damaged:
        return Answer(f"{count_words(len(damaged), 'damaged file')},", f"first {damaged[0].path}: {damaged[0].reason}.")
    wanted = next(
        (
            cause.decided_by
            for cause in (lead.head.causes if lead else ())
            if cause.cause == "unknown" and cause.decided_by
        ),
        "",
    )
    best = lead.head.best_cause if lead else None
    senders = (
        f"{all_of(every, 'nodes') if sent == every else f'{sent} of {every} nodes'} sent logs." if every > 1 else ""
    )
    open_checks = {check.rule for check in doc.checks if check.outcome == "could_not_check"}
    if lead is None and len(open_checks) > sum(check.outcome == "clear" for check in doc.checks):
        return Answer("Whole logs:", f"{len(open_checks)} checks need more than what was read.")
    if best is not None and best.confidence < SURE and (best.decided_by or wanted):
        return Answer(f"For the cause: {best.decided_by or wanted}.", senders)
    return Answer("Nothing for the answer above.", senders)
