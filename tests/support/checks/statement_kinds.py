"""Prints each kind of statement with its highest basis, and the number of recorded outages whose story has it.

`make statements` runs this module. Further bundles are counted in a column of their own.
"""

import argparse
import functools
import hashlib
import re
from collections import defaultdict
from pathlib import Path

import msgspec

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.model.hedges import GUESSES, lowest_basis
from pveforensics.pipeline import analyze
from pveforensics.report.story.compose import add_stories
from pveforensics.rulepack import load_pack
from pveforensics.summary.stories import kinds
from support.recordings.index import RECORDINGS, names_with_ticket, recording_bundles, ticket_options

FEWEST_OUTAGES = 3
_TWIN = re.compile(r"(?:-(?:after|collected|during|plain|repaired))+$")


def outage_of(recording):
    """Return the name that the recordings of one outage share."""
    return _TWIN.sub("", recording)


@functools.cache
def highest_bases():
    """Return the highest basis by the name of a kind, including those of the shipped stories."""
    listed = [kind for kind in vars(kinds).values() if isinstance(kind, kinds.SentenceKind)]
    stories = load_pack(examples=False).stories
    listed += (kinds.kind_in_story(story, sentence) for story in stories for sentence in story.sentences)
    highest = dict(kinds.OF_PAGES)
    for kind in listed:
        known = highest.get(kind.name, kind.basis)
        highest[kind.name] = kind.basis if lowest_basis(known, kind.basis) is known else known
    return highest


def guess_kinds():
    return {name for name, basis in highest_bases().items() if basis in GUESSES}


def statements_of(document):
    """Return the statements of the stories in a JSON report, and the sentences from which they were selected."""
    shown = {story.incident for story in document.stories}
    incidents = (incident for incident in document.summary.incidents if incident.incident in shown)
    sentences = [sentence for incident in incidents for sentence in incident.narrative]
    return [*sentences, *(statement for story in document.stories for statement in story.statements)]


def _load_report(folder, bundles, *options):
    """Return the JSON report of some bundles, which is analyzed only if the folder lacks it."""
    name = hashlib.sha256(repr((bundles, options)).encode()).hexdigest()[:16]
    file = folder / f"{name}.json"
    if not file.exists():
        case = analyze(list(map(str, bundles)), load_pack(examples=False), *options)
        file.write_bytes(msgspec.json.encode(add_stories(make_document(case))))
    return msgspec.json.decode(file.read_bytes(), type=schema.Document)


def _recorded_reports(folder):
    for name in RECORDINGS:
        yield outage_of(name), _load_report(folder, recording_bundles(name))
    for name in names_with_ticket():
        yield outage_of(name), _load_report(folder, recording_bundles(name), ticket_options(name))


def _other_reports(folder, bundles):
    for bundle in bundles:
        name = bundle.parent.name if bundle.name == "cluster.tgz" else bundle.name.partition(".")[0]
        yield outage_of(name), _load_report(folder, [bundle.resolve()])


def outages_by_kind(reports):
    """Return the names of the outages by kind of statement, for pairs of such a name and a JSON report."""
    outages = defaultdict(set)
    for outage, document in reports:
        for statement in statements_of(document):
            outages[statement.kind].add(outage)
    return outages


def describe_counts(recorded, others):
    """Yield the lines of the table. That of a rare guess names its outages."""
    yield f"{'Kind':44} {'Basis':8} Recorded Others"
    for kind, basis in sorted(highest_bases().items()):
        is_rare_guess = basis in GUESSES and len(recorded[kind]) < FEWEST_OUTAGES
        names = " ".join(sorted(recorded[kind] | others[kind])) if is_rare_guess else ""
        yield f"{kind:44} {basis:8} {len(recorded[kind]):8} {len(others[kind]):6}  {names}".rstrip()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="The directory that keeps the JSON reports for the next run")
    parser.add_argument("bundles", type=Path, nargs="*", help="Further bundles, each with one outage")
    arguments = parser.parse_args()
    arguments.folder.mkdir(parents=True, exist_ok=True)
    others = outages_by_kind(_other_reports(arguments.folder, arguments.bundles))
    recorded = outages_by_kind(_recorded_reports(arguments.folder))
    print(*describe_counts(recorded, others), sep="\n")


if __name__ == "__main__":
    main()
