"""Measures what the terminal summary says about a recorded fault once the analysis no longer knows that fault.

`unknown_faults.toml` lists the recordings, the knowledge that is left out for each, and the words of its true cause.
"""

import argparse
import re
from collections.abc import Iterable
from fnmatch import fnmatch
from pathlib import Path
from unittest.mock import patch

import msgspec
from msgspec.structs import replace

from pveforensics import pipeline
from pveforensics.case.document import make_document
from pveforensics.model import Case, Options, Status
from pveforensics.model.dependencies import Dependencies
from pveforensics.report.terminal import terminal_answer
from pveforensics.rulepack import RulePack, errors, load_pack
from pveforensics.stages.observe import Observed, observe
from pveforensics.stages.reconstruct import Reconstruction

RECORDINGS = Path(__file__).parents[1] / "tests/fixtures/recordings"
ADVICE = re.compile(r"^(?:WHAT TO DO|FOLLOW-UP)\n.*?\n\n", re.MULTILINE | re.DOTALL)


class Fault(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """One recording. `rules`, `signatures` and `states` are patterns for what explains its fault."""

    recording: str
    cause: str
    rules: tuple[str, ...] = ()
    signatures: tuple[str, ...] = ()
    states: tuple[str, ...] = ()


def is_listed(name: str, patterns: Iterable[str]) -> bool:
    """Return whether a name matches one of the patterns."""
    return any(fnmatch(name, pattern) for pattern in patterns)


def analyze_without(fault: Fault, pack: RulePack) -> Case:
    """Return the case without the knowledge of the fault, the table of errors and the unmet requirements."""

    def observe_without_checks(reconstruction: Reconstruction, options: Options) -> Observed:
        whole = observe(reconstruction, options)
        left_out = ("unmet", *fault.states)
        intervals = tuple(interval for interval in whole.history.intervals if not is_listed(interval.state, left_out))
        return replace(whole, history=replace(whole.history, intervals=intervals, dependencies=Dependencies()))

    reduced = pack._replace(
        rules=tuple(rule for rule in pack.rules if not is_listed(rule.id, fault.rules)),
        signatures=tuple(signature for signature in pack.signatures if not is_listed(signature.id, fault.signatures)),
    )
    with (
        patch("pveforensics.stages.observe.observe", observe_without_checks),
        patch.object(errors, "_look_up_shipped", return_value=None),
    ):
        return pipeline.analyze([str(RECORDINGS / fault.recording)], reduced)


def main() -> None:
    """Print the result for each recording, and the totals."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("names", nargs="*", default=[""], help="parts of the names of recordings (default: all)")
    parser.add_argument("--verbose", action="store_true", help="print each summary")
    arguments = parser.parse_args()
    table = msgspec.toml.decode(Path(__file__).with_suffix(".toml").read_bytes(), type=dict[str, list[Fault]])
    faults = [fault for fault in table["fault"] if any(name in fault.recording for name in arguments.names)]
    pack = load_pack(examples=False)
    shown = all_clears = 0
    for fault in faults:
        case = analyze_without(fault, pack)
        # A general step may name the cause by chance.
        summary = ADVICE.sub("", terminal_answer(make_document(case), width=100))
        is_shown = re.search(fault.cause, " ".join(summary.split())) is not None
        shown += is_shown
        all_clears += case.summary.status is Status.NO_FAILURE
        print(f"{'shown' if is_shown else 'missed':7}{case.summary.status:11}{fault.recording}", flush=True)
        if arguments.verbose:
            print(summary, end="\n\n")
    print(f"Cause in the summary: {shown} of {len(faults)}. All-clears: {all_clears}.")


if __name__ == "__main__":
    main()
