"""What Ceph says of its own health: in its monitors' log and in `ceph status`."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from pveforensics.history.by_node import group_neighbours
from pveforensics.history.evidence import distinct_lines, evidence_of_row, lines_of_rows
from pveforensics.history.meanings import MEANINGS, meaning_of
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.history.trackers.ceph_maintenance import find_maintenance
from pveforensics.history.trackers.episodes import FOREVER_US, NodeEpisodes, events_of_kinds
from pveforensics.history.trackers.storage import configured_storages
from pveforensics.model import Event, Evidence, Interval, Snapshot, join_names
from pveforensics.timebase import SECOND, Instant

_CLOCKS = re.compile(r"clock skew")
"""The one complaint that is no trouble of Ceph itself: monitors ask for clocks that differ by less than 0.05 s."""

_DAEMON = re.compile(r"\b(?:osd\.\d+|mon\.[\w-]+)")
_FULL_OSD = re.compile(r"(?P<osd>osd\.\d+) is full")
_QUOTA = re.compile(
    r"pool '(?P<pool>[^']+)' is full \((?:reached|running out of) quota(?:'s max_\w+: (?P<size>[^)]+))?\)"
)
_LOST_OSD = re.compile(r"^(?P<osd>osd\.\d+) (?:\((?:[^)]*\bhost=(?P<host>[\w.-]+))?[^)]*\) )?is down")
_FLAGS = re.compile(r"([\w,-]+) flag\(s\) set")
_COUNTS = {
    "osds_down": re.compile(r"\b(\d+) osds? down"),
    "hosts_down": re.compile(r"\b(\d+) hosts? \(\d+ osds?\) down"),
    "mons_down": re.compile(r"\b(\d+)/\d+ mons? down"),
    "mons": re.compile(r"\b\d+/(\d+) mons? down"),
}
_MOST_DAEMONS = 3
_OF_THE_WORST = ("how", "detail", "who", "lost", "flags", "quota_pool", "quota", "mon_quorum")
_LOGGED = (
    "storage.ceph_health",
    "storage.ceph_healthy",
    "storage.ceph_mon_alone",
    "storage.ceph_mon_quorum",
    "storage.ceph_osd_failed",
)
_ALL = "ALL"
"""The code of a line that sums up the whole health."""
_EARLY = frozenset({"filling", "crashed"})
"""Complaints before which all still works."""
_PASSING, _PASSES_US = frozenset({"inactive", "manager"}), 60 * SECOND
"""What Ceph says for some seconds whenever an OSD or manager comes or goes: others take over at once."""


FULL_PERCENT = 95.0
"""Ceph's own `mon_osd_full_ratio`: from there on an OSD takes no more writes."""

WORST_FIRST = tuple(MEANINGS["ceph"])

BLOCKING = frozenset({"silent", "full", "inactive"})
"""Complaints under which guest I/O waits."""

_NEARFULL = re.compile(r"(?:near|backfill) ?full")


def track(view: TimelineIndex) -> tuple[Interval, ...]:
    """Return `ceph:health@<n>` unhealthy (`how` by `meanings.toml`), blocked and nearfull, and `ceph:clocks@<n>` skewed.

    `who` names the daemons or nodes. The states blocked and nearfull share the field `episode` with the unhealthy state
    to which they belong.
    """
    health = (each for node in view.nodes for each in _health_of(view, node))
    return (*health, *(each for node in view.nodes for each in _clocks_of(view, node)))


def _health_of(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Yield each unhealthy period, with the part of it in which I/O was blocked and the warnings before it."""
    status, spells = _from_status(view, node), _spells_of_complaints(view, node)
    for number, found in enumerate(_join_sources(_from_log(view, node), status)):
        health = _add_knowledge(view, found)
        own = _spells_during(health, spells)
        # The status shows the complaint although the log has cleared it, so the log misses its return.
        if own and own[-1].end and health.end is None and status and status.fields["how"] == health.fields["how"]:
            own = []
        is_over = (own[-1] if own else health).end is not None
        episode = {"episode": str(number)}
        fields = {**health.fields, **episode, **_describe_effect(health, is_over=is_over), "spells": str(len(own))}
        yield replace(health, fields=fields)
        if own:
            ending = {"closed_by": own[-1].fields["closed_by"]}
            lines = distinct_lines(*(line for spell in own for line in spell.evidence))
            yield Interval(health.subject, "blocked", own[0].start, own[-1].end, episode | ending, lines)
            yield from _warnings_before(own[0], spells, episode)


def _spells_during(health: Interval, spells: Sequence[Interval]) -> list[Interval]:
    """Return the spells in which the worst complaint of an unhealthy period held, if that complaint blocks I/O."""
    start, end, how = health.start, health.end, health.fields["how"]
    if start is None or how not in BLOCKING:
        return []
    alike = (spell for spell in spells if spell.state == how)
    return [spell for spell in alike if spell.start and start <= spell.start and (end is None or spell.start <= end)]


def _warnings_before(blocked: Interval, spells: Sequence[Interval], episode: dict[str, str]) -> Iterator[Interval]:
    """Yield the time from the first nearfull warning until Ceph was full."""
    if blocked.state != "full" or blocked.start is None:
        return
    for spell in spells:
        is_earlier = spell.state == "nearfull" and spell.start is not None and spell.start < blocked.start
        if is_earlier and (spell.end is None or spell.end >= blocked.start):
            yield replace(spell, end=blocked.start, fields=episode)


def _spells_of_complaints(view: TimelineIndex, node: str) -> list[Interval]:
    """Return how long each blocking complaint and the nearfull warnings held; the state is the kind of complaint."""
    subject = f"ceph:health@{node}"
    episodes = NodeEpisodes(view, node, FOREVER_US, outlives_boot=True)
    active: set[tuple[str, str]] = set()
    for at, event in view.dated_events(node, *_LOGGED):
        code, what = _read_complaint(event)
        kinds = {_kind_of_spell(text, how) for text, how in _complaints_of_event(event).items()} - {""}
        if _is_passing(view, node, event, _describe_event(view, event)):
            continue
        if code == _ALL:
            active = {(kind, check) for kind, check in active if kind in kinds}
        elif not what:
            active = {(kind, check) for kind, check in active if check != code}
            active -= {(_kind_of_spell(line.text, meaning_of("ceph", line.text)), _ALL) for line in event.evidence[:1]}
        for kind in sorted(kinds):
            active.add((kind, code))
            episodes.add(at, event, subject, kind, {})
        _end_cleared_spells(episodes, event, {kind for kind, _ in active})
    return episodes.leave_open()


def _end_cleared_spells(episodes: NodeEpisodes, event: Event, active: set[str]) -> None:
    for key in [key for key, episode in episodes.going_on.items() if episode.state not in active]:
        episodes.going_on[key].evidence += event.evidence[:1]
        episodes.end(key, event.at, "back")


def _kind_of_spell(text: str, how: str) -> str:
    if how in BLOCKING:
        return how
    return "nearfull" if _NEARFULL.search(text) else ""


def _is_passing(view: TimelineIndex, node: str, event: Event, details: dict[str, str]) -> bool:
    """Return whether the complaint is one of those that Ceph clears within seconds when a daemon starts or stops."""
    if details.get("how") not in _PASSING or event.at is None:
        return False
    code, _ = _read_complaint(event)
    cleared = view.events_between(node, event.at.us, event.at.us + _PASSES_US, "storage.ceph_healthy")
    return any(over.fields.get("code") == code for _, over in cleared)


def _describe_effect(health: Interval, *, is_over: bool) -> dict[str, str]:
    """Return what Ceph `blocks`, or else its `condition`, and the `cause` that its own messages state."""
    fields = health.fields
    how, lost = fields["how"], _loss_of_osds(fields)
    known = {"io": "blocked" if how in BLOCKING else "served"}
    if how == "inactive":
        return {**known, "blocks": "some_io", "cause": lost}
    if how == "silent":  # A command that times out does not show why the monitors did not respond.
        return {**known, "condition": how, "cause": "no_quorum" if fields["mon_quorum"] == "lost" else ""}
    if how != "full":
        return {**known, "condition": how, "cause": lost}
    if fields["quota_pool"]:
        return {**known, "blocks": "pool_writes", "cause": "quota"}
    if _DAEMON.fullmatch(fields["who"]) and not is_over:
        return {**known, "blocks": "all_writes", "cause": "osd_is_full"}
    if fields["who"] or "full osd" in fields["detail"]:
        return {**known, "blocks": "all_writes", "cause": "osds_filled" if fields["who"] else "osd_filled"}
    return {**known, "blocks": "writes", "cause": "pool_filled"}


def _loss_of_osds(fields: Mapping[str, str]) -> str:
    """Return the `cause` for OSDs that are down, by their names or else by their number. It is empty if there are none."""
    if fields["lost"]:
        return "osds_down"
    if not fields["osds_down"] or fields["how"] not in ("osd", "inactive"):
        return ""
    return "one_osd_down" if fields["osds_down"] == "1" else "several_osds_down"


def _add_knowledge(view: TimelineIndex, health: Interval) -> Interval:
    """Which OSDs are full, whether somebody had planned it, and of many lost OSDs their number and the hosts that they are on."""
    who, lines, lost = health.fields["who"], health.evidence, health.fields["lost"].split(", ")
    if health.fields["how"] == "full" and not who:
        shown = _full_osds(view)
        who, lines = (
            _join_daemons(osd for osd, _ in shown),
            distinct_lines(*lines, *(line for _, line in shown[:_MOST_DAEMONS])),
        )
    if len(lost) > _MOST_DAEMONS:
        hosts = [each.partition(" on ")[2] for each in lost]
        lost = [f"{len(lost)} OSDs{f' on {join_names(tuple(dict.fromkeys(hosts)))}' if all(hosts) else ''}"]
    maintenance = find_maintenance(view, health)
    planned = {"planned": "yes" if maintenance else "no", "maintenance": maintenance}
    return replace(health, fields={**health.fields, "who": who, "lost": ", ".join(lost), **planned}, evidence=lines)


def _clocks_of(view: TimelineIndex, node: str) -> Iterator[Interval]:
    """Clocks that Ceph calls different, by its log from the first complaint until it is cleared, else by the last status."""
    subject, code = f"ceph:clocks@{node}", "MON_CLOCK_SKEW"
    episodes = NodeEpisodes(view, node, FOREVER_US, outlives_boot=True)
    for at, event in events_of_kinds(view, node, "storage.ceph_health", "storage.ceph_healthy"):
        what = event.fields.get("what", "")
        if event.kind == "storage.ceph_healthy":
            if event.fields.get("code", code) == code:
                episodes.end((subject, "skewed"), at, "back")
        elif _CLOCKS.search(what):
            who = _nodes_of_monitors([what])
            fields = episodes.add(at, event, subject, "skewed", {"detail": what, "who": who}).fields
            if who and not fields["who"]:
                fields |= {"detail": what, "who": who}
    logged = episodes.leave_open()
    yield from logged
    for dump in view.snapshots_of(node, "ceph_status")[-1:]:
        rows = [row for row in dump.rows if _CLOCKS.search(row["what"])]
        if rows and not logged:
            who, lines = _nodes_of_monitors(row["what"] for row in rows), lines_of_rows(dump, *rows)
            fields = {"detail": rows[0]["what"], "who": who, "count": "1", "closed_by": ""}
            yield Interval(subject, "skewed", None, None, fields, lines)


def _nodes_of_monitors(texts: Iterable[str]) -> str:
    """Monitors are called by their nodes; a mere rank names none."""
    found = (name.removeprefix("mon.") for text in texts for name in _DAEMON.findall(text) if name.startswith("mon."))
    return _join_daemons(name for name in found if not name.isdecimal())


def _full_osds(view: TimelineIndex) -> list[tuple[str, Evidence | None]]:
    """Ceph's log and status only count the OSDs that are full; `ceph health detail` and `ceph osd df` show which they are."""
    shown = []
    for dump in (*view.dumps("ceph_status"), *view.dumps("ceph_osds")):
        for row in dump.rows:
            found = _FULL_OSD.fullmatch(row.get("what", ""))
            if found or ("osd" in row and float(row["use"]) >= FULL_PERCENT):
                shown.append((found["osd"] if found else row["osd"], evidence_of_row(dump, row)))
    return shown


def _join_sources(logged: list[Interval], status: Interval | None) -> list[Interval]:
    """The log tells since when, the status how it is now: if both know of trouble that lasts, it is one."""
    if status is None or not logged or logged[-1].end is not None:
        return logged if status is None else [*logged, status]
    last = logged[-1]
    worst = min((last, status), key=lambda each: WORST_FIRST.index(each.fields["how"]))
    fields = {**last.fields, **{key: worst.fields[key] for key in _OF_THE_WORST}}
    fields |= _highest_counts(last.fields, status.fields)
    return [*logged[:-1], replace(last, fields=fields, evidence=(*last.evidence, *status.evidence))]


def _complaints_of_event(event: Event) -> dict[str, str]:
    """Return the kind of each complaint in a log line, by its text."""
    _, what = _read_complaint(event)
    if event.kind == "storage.ceph_mon_alone":
        return {what: "silent"}
    return {text: meaning_of("ceph", text) for text in what.split("; ")}


def _describe_event(view: TimelineIndex, event: Event) -> dict[str, str]:
    details = _describe_complaints(view, _complaints_of_event(event))
    return {**details, "mon_quorum": "lost"} if event.kind == "storage.ceph_mon_alone" else details


def _kind_of_row(dump: Snapshot, row: Mapping[str, str]) -> str:
    """Return the kind of complaint in a row of `ceph status`. Only the quoted line has Ceph's words for a timeout."""
    line = evidence_of_row(dump, row)
    has_timed_out = line is not None and meaning_of("ceph", line.text) == "silent"
    return "silent" if has_timed_out else meaning_of("ceph", row["what"])


def _describe_complaints(view: TimelineIndex, kinds: Mapping[str, str]) -> dict[str, str]:
    """The worst of some complaints, what they say, and the daemons that the worst ones name; empty if none puts data in danger."""
    ranks = {text: WORST_FIRST.index(how) for text, how in kinds.items() if how}
    if not ranks:
        return {}
    worst, by_rank = min(ranks.values()), sorted(ranks, key=lambda text: ranks[text])
    pool, quota = _exceeded_quota(by_rank)
    return {
        "how": WORST_FIRST[worst],
        "detail": "; ".join(by_rank[:4]),
        "who": f"pool {pool}"
        if pool
        else _join_daemons(name for text in by_rank if ranks[text] == worst for name in _DAEMON.findall(text)),
        "quota_pool": pool,
        "quota": quota,
        "mon_quorum": "",
        **_read_counts("; ".join(kinds)),
        "lost": ", ".join(
            " on ".join(filter(None, found.groups())) for found in map(_LOST_OSD.match, by_rank) if found
        ),
        "flags": next((found[1] for found in map(_FLAGS.search, kinds) if found), ""),
        "ids": " ".join(name for name, keys in configured_storages(view).items() if keys["type"] in ("rbd", "cephfs")),
    }


def _read_counts(text: str) -> dict[str, str]:
    """Return how many OSDs, hosts and monitors Ceph reports as down. A count is empty if it is not stated."""
    return {name: max(pattern.findall(text), key=int, default="") for name, pattern in _COUNTS.items()}


def _highest_counts(*reports: Mapping[str, str]) -> dict[str, str]:
    """Return the highest of each count, because Ceph logs each of them in a line of its own."""
    return {name: max((each[name] for each in reports), key=lambda count: int(count or 0)) for name in _COUNTS}


def _exceeded_quota(texts: Iterable[str]) -> tuple[str, str]:
    """Return the first pool that reached its quota, and that quota; both are empty if unknown."""
    found = next(filter(None, map(_QUOTA.search, texts)), None)
    return (found["pool"], found["size"] or "") if found else ("", "")


def _join_daemons(names: Iterable[str]) -> str:
    """Return `osd.1, osd.4`; a long list ends with the number of the others."""
    every = list(dict.fromkeys(names))
    return join_names(every, _MOST_DAEMONS) if len(every) > _MOST_DAEMONS else ", ".join(every)


def _from_log(view: TimelineIndex, node: str) -> list[Interval]:
    """From the first grave complaint until the last of them is cleared."""
    subject, complaints = f"ceph:health@{node}", set[str]()
    episodes = NodeEpisodes(view, node, FOREVER_US, outlives_boot=True)
    for at, event in events_of_kinds(view, node, *_LOGGED):
        code, what = _read_complaint(event)
        details = _describe_event(view, event)
        if _is_passing(view, node, event, details):
            continue
        if details:
            complaints.add(code)
            known = episodes.going_on.get((subject, "unhealthy"))
            if known is not None and known.fields["how"] in _EARLY and details["how"] not in _EARLY:
                del episodes.going_on[subject, "unhealthy"]  # since when it hurts is the news
            fields = episodes.add(at, event, subject, "unhealthy", dict(details)).fields
            lost = ", ".join(dict.fromkeys(filter(None, (*fields["lost"].split(", "), *details["lost"].split(", ")))))
            counts = _highest_counts(fields, details)
            if WORST_FIRST.index(details["how"]) < WORST_FIRST.index(fields["how"]):
                fields.update(details)
            fields.update(counts, lost=lost)
            if code == _ALL:  # a summary tells all flags
                fields["flags"] = details["flags"]
        elif not what or code == _ALL:
            complaints = set() if code == _ALL else complaints - {code, _ALL}
            if not complaints:
                episodes.end((subject, "unhealthy"), at, "back")
    return [_join(group) for group in group_neighbours(episodes.leave_open(), _is_soon_after)]


def _read_complaint(event: Event) -> tuple[str, str]:
    """The code of a complaint and what it says; nothing if it is over. A summary of the health is about all complaints."""
    fields = event.fields
    if _QUOTA.search(fields.get("what", "")):
        return "POOL_FULL", fields["what"]
    match event.kind:
        case "storage.ceph_healthy":
            return fields.get("code") or _ALL, ""
        case "storage.ceph_mon_quorum":
            return "MON_ALONE", ""
        case "storage.ceph_mon_alone":
            # what monitors say without a majority stands in no health check, as none is made then
            return "MON_ALONE", f"mon.{fields.get('mon')} is not in a quorum"
        case "storage.ceph_osd_failed":
            return "OSD_DOWN", f"{fields['osd']} (host={fields.get('host', '')}) is down"
    return fields.get("code") or _ALL, fields.get("what", "")


def _is_soon_after(group: Sequence[Interval], each: Interval) -> bool:
    """True for complaints that go and come within minutes."""
    return group[-1].end is not None and each.start is not None and each.start.seconds_since(group[-1].end) <= 600


def _join(group: Sequence[Interval]) -> Interval:
    """One trouble, called by its worst part."""
    worst = min(group, key=lambda each: (WORST_FIRST.index(each.fields["how"]), not each.fields["lost"]))
    count = str(sum(int(each.fields["count"]) for each in group))
    fields = {**worst.fields, "count": count, "closed_by": group[-1].fields["closed_by"]}
    return replace(
        group[0],
        end=group[-1].end,
        fields=fields,
        evidence=distinct_lines(*(line for each in group for line in each.evidence)),
    )


def _from_status(view: TimelineIndex, node: str) -> Interval | None:
    """The last status that the node's files show. Since when is not known, unless the kernel's client lost its monitor and found no other."""
    every = view.snapshots_of(node, "ceph_status")
    # `ceph osd tree` knows OSDs alone, so it stands beside the last status, not in its place
    dumps = [
        dump
        for matching in (True, False)
        for dump in [each for each in every if bool(each.fields["health"]) is matching][-1:]
    ]
    rows = [(dump, row) for dump in dumps for row in dump.rows]
    fields = _describe_complaints(view, {row["what"]: _kind_of_row(dump, row) for dump, row in rows})
    if not fields:
        return None
    matching = ((dump, row) for dump, row in rows if row["what"] in fields["detail"])
    bad = sorted(matching, key=lambda each: fields["detail"].index(each[1]["what"]))
    lost: Instant | None = None
    for at, event in view.dated_events(node, "storage.ceph_down", "storage.ceph_session_established"):
        lost = None if event.kind == "storage.ceph_session_established" else lost or at
    since, fields = lost if fields["how"] == "silent" else None, {**fields, "count": "1", "closed_by": ""}
    lines = distinct_lines(*dumps[0].evidence, *(evidence_of_row(dump, row) for dump, row in bad))
    return Interval(f"ceph:health@{node}", "unhealthy", since, None, fields, lines)
