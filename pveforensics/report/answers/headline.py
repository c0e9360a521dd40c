"""The first sentence: who, what, when, because of what, whom it hit, and how it is now; at most thirty words."""

import re
from collections.abc import Iterable, Sequence

from msgspec import Struct
from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.model import join_names
from pveforensics.report.answers.importance import ENDS_OF_NODES, NO_FAILURE, IncidentView
from pveforensics.report.answers.present import ClusterNow, guest_name, is_end_unseen, span_of_logs
from pveforensics.report.phrases import (
    CAUSES,
    WallClock,
    begin_with_nodes,
    count_words,
    criticality_rank,
    downtime_words,
    duration_range,
    known_times,
    time_us,
)
from pveforensics.resources import read_table
from pveforensics.timebase import ordinal_word

MOST_WORDS = 30
SURE, PROBABLE = 0.95, 0.75
EQUAL = 0.4  # of causes that have so much each nothing tells which it was

_MOMENTS = ENDS_OF_NODES | {"task_failure", "hardware_error", "clock_jump"}
"""Classes that are told with the moment in which they happened; the others last from one to another."""


_PAST, _SINCE = read_table(__file__, "verbs.toml").values()
"""Verbs with which a sentence begins that tells what lasts: for what is over, and where it tells since when."""

_EVENT = re.compile(r"(?:lost|failed|crashed|vanished|went|ran|got|hung|stopped|refused|started|came)\b")
"""Begins what happened at a moment, also where it has not ended."""

_NAMES, _MEANING = re.compile(r" \([^()]*\)$"), re.compile(r", so [^,]*$")

UNKNOWN_NODE = "unknown"

_MINUTE_US = 60_000_000
_AROUND_US = 10 * _MINUTE_US
_HIGH = criticality_rank("high")


class Phrase(Struct, frozen=True):
    """A part of a sentence: `strong` tells it alone, `quiet` is the same once more for machines."""

    text: str
    strong: bool = False
    quiet: bool = False


Sentence = tuple[Phrase, ...]


def plain_text(sentence: Iterable[Phrase]) -> str:
    """The sentence without its weights."""
    return "".join(phrase.text for phrase in sentence)


def in_utc(clock: WallClock, us: int, until: str = "") -> Sentence:
    """The same moment once more in brackets, where the clock on the wall is another one."""
    return (
        ()
        if clock.is_utc or clock.time(us) == clock.utc(us)
        else (Phrase(f" ({clock.utc(us)}{until} UTC)", quiet=True),)
    )


def name_list(names: Sequence[str], *, among: int = 0, most: int = 3) -> str:
    """`alpha`, `alpha and beta`, `all 3 nodes`, `alpha, beta and 5 others`."""
    if among > 2 and len(names) == among:
        return f"all {among} nodes"
    if len(names) > most + 1:
        return f"{', '.join(names[:most])} and {len(names) - most} others"
    return join_names(names, None)


def plain_guests(text: str) -> str:
    """Guests as people write them: `vm 105` for `vm:105`."""
    return re.sub(r"\b(vm|ct):(\d+)\b", r"\1 \2", text)


def joint_claim(findings: Sequence[schema.Finding], every: int) -> str:
    """What equal findings of several nodes say, in one sentence that names all their nodes; what cannot be joined says the first."""
    first = findings[0]
    nodes = tuple(dict.fromkeys(node for each in findings for node in each.nodes))
    if len(nodes) < 2 or len(first.nodes) != 1:
        return first.claim
    return _with_all_nodes(first.claim, first.nodes[0], name_list(nodes, among=every))


def _with_all_nodes(text: str, node: str, names: str) -> str:
    return re.sub(rf"(?<![\w.-]){re.escape(node)}(?![\w-])", lambda _: names, text)


class SentenceMaker:
    """Writes the sentence about one incident."""

    def __init__(
        self, doc: schema.Document, clock: WallClock, now: ClusterNow, view: IncidentView, times: int, *, dated: bool
    ) -> None:
        """`times` is how often the same happened in these logs; `dated` if the day belongs into the sentence."""
        self.doc, self.clock, self.now, self.view, self.times, self.dated = doc, clock, now, view, times, dated
        in_turn = " in turn" in view.head.headline.many
        self.at_once = (view.head.class_ in _MOMENTS and not in_turn) or view.head.headline.says.startswith(
            ("got into ", "could not start ")
        )
        self.in_a_dump = span_of_logs(doc) is None  # which may be of any year
        self.group = (
            [each for each in view.findings if each.rule == view.head.rule] if view.head.headline.says else [view.head]
        )
        named = {node for each in self.group for node in each.nodes}
        known = [node.name for node in doc.nodes if node.name in named]
        self.goes_on = is_still_so(view.head) if self.at_once else any(each.end is None for each in self.group)
        self.is_event = _EVENT.match(view.head.headline.says) is not None
        self.nodes = (*known, *sorted(named.difference(known)))
        if self.nodes == (UNKNOWN_NODE,):
            self.nodes = ()  # a log that nothing names
        self.are_away = bool(self.nodes) and view.head.class_ in ENDS_OF_NODES and now.away.issuperset(self.nodes)
        self.root = next((each for each in view.findings if view.incident and each.id == view.incident.root), None)
        if self.root and view.incident and (not self.root.headline.reason or is_over(self.root, view.head)):
            # Something else broke after it, and not through it.
            own = {self.root.id} if self.root.class_ not in NO_FAILURE else set()
            for link in view.incident.links:  # causes stand before their effects
                own |= {link.effect} if link.cause in own else set()
            near = {link.cause for link in view.incident.links if link.effect == view.head.id} - own
            reasons = [
                each
                for each in view.findings
                if each.id in near and each.headline.reason and not is_over(each, view.head)
            ]
            self.root = max(
                reasons, key=lambda each: (each.class_ != "planned_shutdown", each.start or ""), default=self.root
            )

    def write(self) -> Sentence:
        """As much as thirty words hold, the least needed left out first."""
        reason, impacts, guests = self._reason(), self._impacts(), self.view.guests
        begin = self._begin(reason)
        again = (Phrase(f", for the {ordinal_word(self.times)} time in these logs"),) if self.times > 1 else ()
        # Without guests to speak of, that they never joined the cluster again stands at the end.
        come = f" and {'has' if len(self.nodes) == 1 else 'have'} not come back"
        away = (Phrase(come, strong=True),) if guests and self.are_away else ()
        ends: list[Sentence] = [(*away, *impact) for impact in impacts] if away else []
        if len(impacts) > 1 and any(guest.down_to is None for guest in guests):
            ends = [
                (*away, *impacts[0]),
                impacts[0],
            ]  # lost data and guests that are off are both told, before that the node is away
        ends += [(*fault, *impacts[0]) for fault in self._known_faults(reason)]
        # how often it came back says more than that it is over for now
        ends += [
            (*reason, *more, *impact)
            for more in (again, ())
            for impact in (*impacts, *([()] if more and not guests else ()))
        ]
        # why it happened says more than that the node is back, and than for how long guests were off that run again
        ends += [] if any(guest.down_to is None or guest.data_age_s for guest in guests) else [reason]
        ends += [*((*again, *impact) for impact in impacts), reason, ()]
        # What the log itself says of one event, as far as there is room for it.
        detail, spare = (
            plain_guests(self.view.head.headline.detail).split(),
            MOST_WORDS - 1 - len(plain_text(begin).split()),
        )
        # fewer than three words of a log line tell nothing
        if not reason and impacts == [()] and detail and len(self.group) == 1 and spare >= 3:
            ends.insert(0, (Phrase(f": {' '.join(detail[:spare])}{'…' if len(detail) > spare else ''}"),))
        tries = ((*begin, *end) for end in ends)
        *fitting, last = next((each for each in tries if len(plain_text(each).split()) <= MOST_WORDS), begin)
        return (*fitting, replace(last, text=f"{last.text.rstrip()}."))

    def _begin(self, reason: Sentence) -> Sentence:
        """What happened when; names in brackets and what it means go where the reason has no room beside them, as it says more."""
        *first, last = self._what()
        without_names = _NAMES.sub("", last.text)
        texts = (last.text, without_names, _MEANING.sub("", without_names)) if "because" in plain_text(reason) else ()
        tries = [(*first, replace(last, text=text), *self._when()) for text in texts]
        fitting = (each for each in tries if len(plain_text((*each, *reason)).split()) <= MOST_WORDS)
        return next(fitting, (*first, last, *self._when()))

    def _what(self) -> Sentence:
        head = self.view.head
        if not head.headline.says:
            return (Phrase(plain_guests(head.claim), strong=True),)
        every = self.now.every
        subjects = tuple(dict.fromkeys(each.headline.subject for each in (head, *self.group) if each.headline.subject))
        subject = name_list(subjects, most=2) if head.headline.subject else name_list(self.nodes, among=every)
        several = len(subjects or self.nodes) > 1 or (subject.startswith(("vm:", "ct:")) and " and " in subject)
        says = head.headline.many if several and head.headline.many else head.headline.says
        if (
            len(subjects) == 1 and len(self.nodes) > 1 and head.nodes
        ):  # one storage that several nodes missed: all of them are named
            says = _with_all_nodes(says, head.nodes[0], name_list(self.nodes, among=every))
        if head.class_ not in _MOMENTS and all(each.start and each.end for each in self.group):
            lasted = any((time_us(each.end) or 0) > (time_us(each.start) or 0) for each in self.group)
            verb = r"^\w+\b" if lasted else r"^(?:is|are)\b"
            says = re.sub(verb, lambda found: _PAST.get(found[0], found[0]), says)  # it is over
        elif self.goes_on and any(each.start for each in self.group):
            says = re.sub(r"^(?!has not )\w+\b", lambda found: _SINCE.get(found[0], found[0]), says)
        return (Phrase(begin_with_nodes(plain_guests(f"{subject or 'This node'} {says}")), strong=True),)

    def _when(self) -> Sentence:
        """The moment of what happens at once, the span of what lasts."""
        starts = sorted(known_times(*(each.start for each in self.group)))
        known = known_times(*(each.end for each in self.group))
        if not starts:
            # When a status dump showed it, where nothing tells since when.
            lines = (self.doc.evidence.get(each) for finding in self.group for each in finding.evidence)
            seen = known_times(*(line.at for line in lines if line))
            if known and self.at_once:
                return self._at(" ", "before", min(known))
            return self._at(", seen ", "at", min(seen), strong=False) if seen else ()
        first = starts[0]
        if self.goes_on and not self.is_event:  # "has been failing since", not "is failing at"
            day = f"{self.clock.day(first, year=self.in_a_dump)}, " if self.dated else ""
            return (Phrase(f" since {day}{self.clock.time(first)}", strong=True), *in_utc(self.clock, first))
        if self.at_once or self.goes_on:
            unseen = [each for each in self.group if is_end_unseen(self.doc, each)]
            # A reset by the watchdog follows soon, whenever the next sign comes.
            last = max(starts[-1], *known_times(*(each.end for each in unseen if each.class_ != "fencing")), 0)
            if last - first >= _MINUTE_US:
                return self._between("between", first, "and", last)
            return self._at(" ", "at about" if self.view.head in unseen else "at", first)
        last = max(known)
        if last - first >= _MINUTE_US:
            return self._between("from", first, "to", last)
        length = duration_range((last - first) / 1e6) if last > first else ""
        lasted = (Phrase(f" for {length}"),) if length and not length.startswith(("0 ", "up to")) else ()
        return (*self._at(" ", "at", first), *lasted)

    def _at(self, begin: str, word: str, us: int, *, strong: bool = True) -> Sentence:
        day = f"on {self.clock.day(us, year=self.in_a_dump)} " if self.dated else ""
        return (Phrase(f"{begin}{day}{word} {self.clock.time(us)}", strong=strong), *in_utc(self.clock, us))

    def _between(self, one: str, first: int, other: str, last: int) -> Sentence:
        is_one_day = self.clock.same_day(first, last)
        on = f"on {self.clock.day(first, year=self.in_a_dump)} " if self.dated and is_one_day else ""
        begin, end = (
            ("" if is_one_day else f"{self.clock.day(us, year=self.in_a_dump)} ") + self.clock.time(us)
            for us in (first, last)
        )
        return (
            Phrase(f" {on}{one} {begin} {other} {end}", strong=True),
            *in_utc(self.clock, first, f" {other} {self.clock.utc(last)}"),
        )

    def _reason(self) -> Sentence:
        """The reason, where one is known well enough to say it."""
        head, root, best = self.view.head, self.root, self.view.head.best_cause
        is_known = best and best.confidence >= PROBABLE and best.cause != "unknown"
        cause, sure = (best.cause, best.confidence) if best and is_known else ("", 0.0)
        known = CAUSES.get(cause, {})
        because, classes = known.get("because", ""), known.get("told_by", "")
        if head.class_ in classes.split():
            because = ""
        if because and cause == "hardware":
            because = self._failed_part() or because
        if root and _is_news(root, head) and root.headline.reason and (not classes or root.class_ in classes.split()):
            alike = {node for each in self.view.findings if each.rule == root.rule for node in each.nodes}
            is_own = bool(alike & set(self.nodes))  # the same trouble, told of each part of the cluster
            because, sure = root.headline.reason if is_own else _reason_of(root, self.nodes), max(root.confidence, sure)
            # What somebody did while another thing was amiss already.
            straw = next(
                (each for each in self.view.findings if self.view.incident and each.id == self.view.incident.trigger),
                root,
            )
            if straw.class_ == "planned_shutdown" != root.class_ and straw.headline.reason:
                because = f"{_reason_of(straw, self.nodes)} while {because}"
        if not because or sure < PROBABLE:
            equal = sorted(each.cause for each in head.causes if each.confidence >= EQUAL)
            if head.class_ == "storage_failure" and equal == ["network", "storage_stall"]:
                return (Phrase(" because it or the network to it failed"),)
            is_told = is_known or head.headline.detail
            return (
                (Phrase(" for a reason that is not in these logs"),)
                if head.class_ == "node_lost" and not is_told
                else ()
            )
        if len(self.nodes) > 1 and not head.headline.subject:
            because = re.sub(
                r"^it (was|is) ", lambda found: {"was": "they were ", "is": "they are "}[found[1]], because
            )
            because = re.sub(r"\bits\b", "their", re.sub(r"^it\b", "they", because))
        return (Phrase(f" {'' if sure >= SURE else 'probably '}because {because}"),)

    def _failed_part(self) -> str:
        """What of the hardware failed, by the first finding around that names it: a BMC has a clock of its own."""
        near = known_times(self.view.head.start, self.view.head.end)
        grave = (
            each
            for each in self.doc.findings
            if each.class_ == "hardware_error" and criticality_rank(each.criticality) >= _HIGH
        )
        parts = [
            (at, each.headline.reason)
            for each in grave
            if each.headline.reason and set(each.nodes) & set(self.nodes)
            for at in known_times(each.start)
            if near and min(near) - _AROUND_US <= at <= max(near) + _AROUND_US
        ]
        return min(parts, default=(0, ""))[1]

    def _known_faults(self, reason: Sentence) -> list[Sentence]:
        """That it is a known fault, or that its reason is one, with the reason and, where that can be, without."""
        if own := self.view.head.headline.known:
            return [(*reason, Phrase(f", {own}")), (Phrase(f", {own}"),)]
        return (
            [(*reason, Phrase(f", {self.root.headline.known}"))]
            if reason and self.root and self.root.headline.known
            else []
        )

    def _impacts(self) -> list[Sentence]:
        """Whom it hit and how it is now, the fullest form first."""
        guests = self.view.guests
        if self.view.head.headline.subject and {guest.guest for guest in guests} <= set(
            self.view.head.guests
        ):  # the sentence is about them already
            one, length = len(guests) == 1, _time_off(guests)
            if self.at_once and guests and all(guest.down_to is None for guest in guests):
                return [(Phrase("; "), Phrase(f"{'it is' if one else 'they are'} still off", strong=True)), ()]
            return (
                [(Phrase(f"; {'it was' if one else 'they were'} off for {length}"),), ()]
                if length and self.at_once
                else [()]
            )
        off = [guest for guest in guests if guest.down_to is None]
        back = [guest for guest in guests if guest.down_to is not None]
        old = [guest for guest in back if guest.data_age_s]
        if off or old:
            ages = [guest.data_age_s or 0 for guest in old]
            age = duration_range(min(ages), max(ages)) if old else ""
            aged = f"{_guests(old)} {'runs' if len(old) == 1 else 'run'} on data {age} old" if old else ""
            still = f"{_guests(off)} {'is' if len(off) == 1 else 'are'} still off" if off else ""
            impacts = (
                [f"{aged}, {still}", aged] if old and off else [aged or still]
            )  # what was written since is lost: that goes first
            return [(Phrase("; "), Phrase(each, strong=True)) for each in impacts]
        state = self._node_state()
        if not back:
            return [(Phrase("; "), Phrase(state, strong=True))] if state else [()]
        length, names = _time_off(back), _guests(back)
        places = sorted({guest.node_after for guest in back if guest.node_after})
        hit = len({guest.guest for guest in back})  # a guest may have been off several times
        now = f"now {'runs' if hit == 1 else 'run'}" + (f" on {name_list(places)}" if places else " again")
        lasted = f" {'was' if hit == 1 else 'were'} off" + (f" for {length}" if length else "")
        full: Sentence = (Phrase(f"; {names}{lasted} and "), Phrase(now, strong=True))
        short: Sentence = (Phrase(f"; {names} "), Phrase(now, strong=True))
        long = (Phrase(f"; {names}"), Phrase(lasted, strong=True))
        if {guest.node_after for guest in back} == {guest.node_before for guest in back}:
            short = (
                Phrase(f"; {names} "),
                Phrase("was off" if hit == 1 else "were off", strong=True),
            )  # where they run is no news
        # for how long they were off says more than their names, which stand below
        counted = [(Phrase(f"; {count_words(hit, 'guest')}"), Phrase(lasted, strong=True))] if hit > 1 else []
        return [full, long, *counted, short] if length else [full, short]

    def _node_state(self) -> str:
        """How the nodes are when the logs end, where that is news."""
        head, one = self.view.head, len(self.nodes) == 1
        if (
            not self.nodes
            or (head.end is None and head.class_ not in _MOMENTS and not self.is_event)
            or head.class_ == "task_failure"
        ):
            return ""
        states = {node: self.now.nodes.get(node, "unknown") for node in self.nodes}
        off, cut = ([node for node, state in states.items() if state == wanted] for wanted in ("off", "no quorum"))
        if off and self.now.stopped.issuperset(off) and head.class_ != "planned_shutdown":
            return ""  # they came back, and somebody switched them off later
        if off:
            return f"{name_list(off)} {'is' if len(off) == 1 else 'are'} still off"
        if cut:
            who = name_list(cut) if len(cut) < len(self.nodes) else "it" if one else "they"
            return f"{who} still {'has' if len(cut) == 1 else 'have'} no quorum"
        if self.are_away:
            return f"{'it has' if one else 'they have'} not come back"
        if head.class_ == "node_lost" and head.end is None:
            return ""  # it may run, and is no member yet
        if "unknown" in states.values():
            is_told = one and not head.headline.subject and head.class_ in {*ENDS_OF_NODES, "network_failure"}
            return "whether it is back is not known" if is_told else ""
        who = "it" if one else "both" if len(self.nodes) == 2 else "all"
        again = (
            f"{'has' if one else 'have'} quorum again"
            if head.class_ == "quorum_loss"
            else f"{'is' if one else 'are'} back"
        )
        return f"{who} {again}" if head.class_ in {*ENDS_OF_NODES, "quorum_loss"} and not is_still_so(head) else ""


def _time_off(guests: Sequence[schema.GuestImpact]) -> str:
    """For how long the guests were off; empty where that is not known of all."""
    spans = [span for each in guests if len(span := known_times(each.down_from, each.down_to)) == 2]
    lengths = [(end - start) / 1e6 for start, end in spans]
    return downtime_words(min(lengths), max(lengths)) if lengths and len(lengths) == len(guests) else ""


def is_over(cause: schema.Finding, head: schema.Finding) -> bool:
    """True for a cause that had ended when its effect began: then something between the two says more."""
    return bool(cause.end and head.start and cause.end <= head.start)


def _is_news(root: schema.Finding, head: schema.Finding) -> bool:
    """True if a reason says more than what is told already: of one class only one that names more than the class does."""
    if root.class_ == "planned_shutdown" and is_over(root, head):
        return False  # the node was up again when it began
    if root.class_ == head.class_ and root.headline.reason.rpartition(" ")[2] in head.headline.says:
        return False  # `crashed (kernel panic in tg3)` names the place already
    if root.class_ == head.class_ and set(root.storages) & set(head.storages):
        return False  # one storage that several nodes miss is no reason for itself
    return root.class_ != head.class_ or (
        root.rule != head.rule and root.headline.reason not in {cause.get("because") for cause in CAUSES.values()}
    )


def _reason_of(root: schema.Finding, nodes: Sequence[str]) -> str:
    """A finding as a reason: of the same nodes as it stands, of others by their names."""
    reason = root.headline.reason
    if not root.nodes or set(root.nodes) & {*nodes, UNKNOWN_NODE}:
        return reason
    names = name_list(root.nodes)
    if reason.startswith("its "):
        return f"{names}'s {reason.removeprefix('its ')}"
    return names + reason.removeprefix("it") if reason.startswith("it ") else reason


def _guests(guests: Sequence[schema.GuestImpact]) -> str:
    names = list(dict.fromkeys(guest_name(guest.guest, guest.name) for guest in guests))
    return name_list(names, most=2) if len(names) <= 3 else count_words(len(names), "guest")


def is_still_so(finding: schema.Finding) -> bool:
    """True if it is told as something that lasts: the first word is the verb, and verbs of one who does something now end in s."""
    verb = finding.headline.says.partition(" ")[0]
    return verb in {"are", "have", "can", "cannot", "do", "may", "run"} or (verb.endswith("s") and verb != "was")
