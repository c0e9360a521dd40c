"""A trial compares the leading incident of a recording with that of one rewrite, or of a pair of them."""

import functools
import json
import random
import re
import tempfile
from collections.abc import Sequence
from itertools import combinations, product
from pathlib import Path
from typing import NamedTuple

from pveforensics.case.document import make_document
from pveforensics.model import LIKELY, Options
from pveforensics.model.wording import guest_label
from pveforensics.outages.fold import RELAPSE_WINDOW_US
from pveforensics.pipeline import analyze
from pveforensics.report.story.compose import tell_report
from pveforensics.rulepack import load_pack
from support.checks.case_facts import (
    cause_rule,
    leading_impact,
    leading_incident,
    leading_rows,
    main_failure,
    sequence_of,
)
from support.checks.less_evidence import find_added_claims, is_in_plain_bundle, write_reduced
from support.checks.same_figures import find_differing_figures
from support.recordings.cuts import CUTS, MeasuredOutage, RecordingToCut, read_measured_outages
from support.recordings.index import RECORDINGS, names_with_file, recording_file, recording_path
from support.recordings.rewrites import COMBINABLE, REWRITES, UNRELATED_VMID, VAIN_ADMIN
from support.recordings.text_episodes import TextEpisode, read_episode

PAIRS = list(combinations(COMBINABLE, 2))
_LESS_EVIDENCE = ("less",)
"""This rewrite applies to the archive, because the text form already lacks the collected state."""
SINGLES = [*zip(REWRITES), _LESS_EVIDENCE, *zip(CUTS)]


class Baseline(NamedTuple):
    """A recording in text form, before any rewrite. It has no facts unless it leads with the outage of its truth."""

    archive: Path
    episode: TextEpisode
    facts: dict | None
    headline: str
    outages: Sequence[MeasuredOutage] = ()


def read_baseline(archive, truth_file):
    episode = read_episode(archive, truth_file)
    case = analyze_episode(episode)
    is_true_outage = any(row.subject in episode.subjects for row in leading_rows(case))
    facts = facts_of(case, episode.fault) if is_true_outage else None
    return Baseline(archive, episode, facts, case.summary.headline, read_measured_outages(truth_file, episode))


def trial_label(recording, names):
    return f"{recording}/{'+'.join(names)}"


def trials_of(recordings):
    """Return the recording and the names of the rewrites of every trial, by its label."""
    trials = product(recordings, (*SINGLES, *PAIRS))
    return {trial_label(*trial): trial for trial in trials}


def run_trial(baseline, names, seed):
    """Return the details of each fact that changes although it must not, or None if the trial does not apply."""
    if baseline.facts is None:
        return None
    if names == _LESS_EVIDENCE:
        return _find_claims_of_less_evidence(baseline.archive, baseline.episode, seed)
    if names[0] in CUTS:
        recording = RecordingToCut(baseline.archive, baseline.episode, baseline.outages, analyze_bundle)
        return CUTS[names[0]](recording) if baseline.outages else None
    return _find_changes(baseline.episode, baseline.facts, names, seed)


def find_recordings(folders=()):
    """Return the archive and the truth of each repaired outage, by name. The default is those that the tests keep."""
    kept = () if folders else names_with_file(".truth.json")
    # The rewrites start from the journal files, which the plain bundles lack.
    collected = (name for name in kept if RECORDINGS[name].form == "collected")
    found = {name: (recording_path(name), recording_file(name, ".truth.json")) for name in collected}
    for truth in (truth for folder in folders for truth in folder.rglob("truth.json")):
        found[truth.parent.name] = (truth.with_name("cluster.tgz"), truth)
    return {
        name: paths for name, paths in sorted(found.items()) if _is_repaired_outage(json.loads(paths[1].read_text()))
    }


def _is_repaired_outage(truth):
    return truth["kind"] != "healthy" and truth["healthy_at_end"]


def analyze_episode(episode, at=None):
    with tempfile.TemporaryDirectory() as folder:
        return analyze_bundle(episode.write(Path(folder)), at=at)


def analyze_bundle(bundle, **options):
    return analyze([str(bundle)], _shipped_pack(), Options(logs=False, jobs=1, **options))


@functools.cache
def _shipped_pack():
    return load_pack(examples=False)


def facts_of(case, fault):
    """Return what a ticket needs to know of the leading incident, or None unless that is a failure since the fault."""
    leader = leading_incident(case)
    if leader is None or leader.long_standing or leader.category not in ("outage", "warning"):
        return None
    if leader.end and leader.status != "ongoing" and leader.end.us < fault.timestamp() * 1e6:
        return None
    steps = [step for step in leader.response if not step.automatic]
    return {
        "subject": (main_failure(case).class_, main_failure(case).subject),
        "start": leader.start and leader.start.iso()[:19],
        "guests": sorted(leading_impact(case)),
        "cause": (cause_rule(case), [cause.cause for cause in main_failure(case).causes if cause.confidence >= LIKELY]),
        "status": str(leader.status),
        "steps": [
            (step.actor, str(step.result))
            for step in steps
            if step.actor != VAIN_ADMIN or step.result in ("ended", "prepared")
        ],
        "sequence": [sequence_fact(row) for row in sequence_of(case).rows],
    }


def sequence_fact(row):
    """Return what a row of the timed list states, without its words."""
    return row.at and row.at.iso()[:19], str(row.kind), str(row.mark), row.node, row.actor, row.guests, row.count


def _find_changes(episode, before, names, seed):
    """Return the facts that some rewrites change although they must not, or None if one of them does not apply."""
    chance = random.Random(f"{seed} {episode.fault} {names}")
    allowed = {fact for name in names for fact in REWRITES[name].may_change}
    if not all(REWRITES[name].keeps_sequence for name in names):
        allowed.add("sequence")
    if "delay" in names and episode.response and (before["start"] or "") >= episode.response.isoformat()[:19]:
        allowed.add("start")  # The first trace of this fault is the response to it, which moves.
    for name in names:
        episode = episode and REWRITES[name].apply(episode, chance)
    if episode is None:
        return None
    if "cut" in names:
        return _find_false_recovery(episode, before)
    # Either of two outages at the same time may lead, so the recorded one is selected by its time.
    is_second = "unrelated" in names
    case = analyze_episode(episode, at=f"{before['start']}Z" if is_second and before["start"] else None)
    if figures := find_differing_figures(tell_report(make_document(case))):
        return {"figures": figures}
    if is_second and not _are_both_outages_first(case):
        return {"other outage": case.summary.headline}
    after = facts_of(case, episode.fault)
    if after is None:
        return {"lead": case.summary.headline}
    if "uptime" in names:
        # The text form has no collected state, so a guest without a line of its own is not known to have run.
        shown = [guest for guest in before["guests"] if guest in after["guests"] or _has_own_lines(episode, guest)]
        before = before | {"guests": shown}
    allowed |= _explained_changes(case, before, after, names)
    return {fact: (before[fact], after[fact]) for fact in before if fact not in allowed and before[fact] != after[fact]}


def _explained_changes(case, before, after, names):
    """Return the facts that may change because the rewritten logs really show something else."""
    allowed = set()
    if after["status"] == "recovered" != before["status"]:
        # Each of these outages was repaired. More lines may prove that, and with it the results of the steps.
        allowed |= {"status", "steps", "sequence"}
    if before["status"] == "ongoing":
        # The recording ends too soon after its repair, so any other status is closer to the truth.
        allowed.add("status")
    if "delay" in names and _only_gains_actors(before["steps"], after["steps"]):
        # The responder logs in again, when other sessions that left the actor in doubt have expired.
        allowed.add("steps")
    if "repeat" in names and _is_too_late_for_relapse(case, before["start"]):
        allowed.add("start")
    return allowed


def _only_gains_actors(before, after):
    if len(before) != len(after):
        return False
    return all(old in ((actor, result), (None, result)) for old, (actor, result) in zip(before, after, strict=True))


def _is_too_late_for_relapse(case, first_start):
    """Return whether the first outage ended long before its repetition, as when HA ends it before a delayed response."""
    repeated = leading_incident(case).start
    firsts = (each for each in case.summary.incidents if each.start and each.start.iso()[:19] == first_start)
    return any(repeated and first.end and repeated.us - first.end.us > RELAPSE_WINDOW_US for first in firsts)


def _has_own_lines(episode, guest):
    vmid = guest.partition(":")[2]
    start_or_end = re.compile(rf":(qm|vz)(start|stop|shutdown):{vmid}:|\b{vmid}\.scope|pve-container@{vmid}\.")
    return any(start_or_end.search(line.text) for line in episode.lines)


def _are_both_outages_first(case):
    """Return whether the selected outage and the unrelated one are two incidents that precede all others."""
    unrelated = {row.incident for row in case.impact if row.guest == f"vm:{UNRELATED_VMID}"}
    first_two = {incident.incident for incident in case.summary.incidents if incident.rank <= 2}
    return len(first_two) == 2 and first_two == {case.summary.incident, *unrelated}


def _find_claims_of_less_evidence(archive, episode, seed):
    """Return what a recording reports only as a plain bundle, or only without one of its nodes."""
    chance = random.Random(f"{seed} {episode.fault}")
    omits_node = len(episode.nodes) > 1 and chance.choice((True, False))
    omitted = f"{chance.choice(episode.nodes)}/"

    def keeps(path):
        return not path.startswith(omitted) if omits_node else is_in_plain_bundle(path)

    with tempfile.TemporaryDirectory() as folder:
        reduced = analyze_bundle(write_reduced(archive, Path(folder, "reduced.tar"), keeps))
    return dict.fromkeys(
        find_added_claims(analyze_bundle(archive), reduced), f"without {omitted}" if omits_node else "plain"
    )


def _find_false_recovery(episode, before):
    """Return the headline if an unrepaired outage is called recovered or is displaced. None if it has no trace yet."""
    if (before["start"] or "") >= episode.response.isoformat()[:19]:
        return None
    case = analyze_episode(episode)
    after = facts_of(case, episode.fault)
    is_same_outage = after and (after["subject"] == before["subject"] or set(after["guests"]) & set(before["guests"]))
    if not is_same_outage:
        return {} if _opens_with_guest_left_down(case, before["guests"]) else {"lead": case.summary.headline}
    return {"status": case.summary.headline} if after["status"] == "recovered" else {}


def _opens_with_guest_left_down(case, guests):
    """Return whether the headline names a stopped guest. Only the repair may show that its stop was a failure."""
    left_down = {down.guest for down in case.guest_outages if down.down_to is None}
    return any(guest_label(guest) in case.summary.headline for guest in left_down.intersection(guests))
