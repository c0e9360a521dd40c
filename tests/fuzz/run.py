"""The fuzzer: feeds each target for its share of the time, and stops with an error at the first input that breaks a promise.

    python tests/fuzz/run.py [--seconds 600] [--memory 700] [--seed N] [TARGET...]

With --seed, valid inputs are damaged in a repeatable order, as in the tests. Without it, atheris (requirements-fuzz.txt; Linux)
searches by coverage.
What breaks a target is kept in fuzz-findings/TARGET/, to become a small regression test;
what taught the fuzzer something is kept in fuzz-corpus/TARGET/ for the next run.
"""

from __future__ import annotations

import argparse
import faulthandler
import subprocess
import sys
import time
import traceback
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent))

LONGEST = 32_768
"""Bytes of an input; longer ones teach nothing that shorter ones do not."""

HANGS_AFTER = 25
"""Seconds; instrumented code is some ten times slower."""


SLICE = 15
"""Seconds of one process. What it learned lies in the corpus for the next one; atheris itself takes 14 KB more with each run of some targets,
which lose nothing when they are run without it."""


def feed(target: str, seconds: int, memory: int) -> None:
    """Fuzz one target in this process. Atheris exits the process when it is done."""
    import atheris

    with atheris.instrument_imports(include=["pveforensics"], enable_loader_override=False):
        import targets
    corpus, findings = Path("fuzz-corpus", target), Path("fuzz-findings", target)
    for folder in (corpus, findings):
        folder.mkdir(parents=True, exist_ok=True)
    for number, seed in enumerate(targets.TARGETS[target].seeds()):
        (corpus / f"seed-{number:03}").write_bytes(seed)
    options = [
        f"-max_total_time={seconds}",
        f"-rss_limit_mb={memory}",
        f"-timeout={HANGS_AFTER}",
        f"-max_len={LONGEST}",
        "-print_final_stats=1",
        f"-artifact_prefix={findings}/",
        "-verbosity=1",
        str(corpus),
    ]
    atheris.Setup([sys.argv[0], *options], targets.TARGETS[target].check)
    atheris.Fuzz()


def feed_seeded(name: str, seconds: float, seed: int) -> bool:
    """Feed one target for some CPU seconds, and keep one input for each place that fails. Return whether all held."""
    import targets

    target, findings = targets.TARGETS[name], Path("fuzz-findings", name)
    inputs = target.vary(list(target.seeds()), seed)
    places: set[tuple[str, int | None]] = set()
    end, count = time.process_time() + seconds, 0
    while time.process_time() < end:
        data, count = next(inputs), count + 1
        faulthandler.dump_traceback_later(HANGS_AFTER, exit=True)
        try:
            target.check(data)
        except Exception as error:  # noqa: BLE001 - Every error is a finding.
            frames = traceback.extract_tb(error.__traceback__)
            place = (frames[-1].filename, frames[-1].lineno)
            if place not in places:
                places.add(place)
                findings.mkdir(parents=True, exist_ok=True)
                saved = findings / f"seed-{seed}-input-{count}"
                saved.write_bytes(data)
                print(f"{saved}: {error!r:.200}", *traceback.format_list(frames[-3:]), sep="\n")
    faulthandler.cancel_dump_traceback_later()
    print(f"{count} inputs")
    return not places


def _feed_in_slices(target: str, seconds: int, memory: int) -> bool:
    """Let atheris feed one target, in one process after the other. Return whether all held."""
    for share in _slices(seconds):
        options = ["--alone", target, "--seconds", str(share), "--memory", str(memory)]
        if subprocess.run([sys.executable, "-P", __file__, *options], check=False).returncode:
            return False
    return True


def _slices(seconds: int) -> list[int]:
    """The time of one target in the times of its processes."""
    return [SLICE] * (seconds // SLICE) + ([seconds % SLICE] if seconds % SLICE else [])


def main() -> int:
    """Feed the targets one after the other; 1 if one of them was broken."""
    ask = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    ask.add_argument("targets", nargs="*", help="names from targets.py; default: all")
    ask.add_argument("--seconds", type=int, default=600, help="in all")
    ask.add_argument("--memory", type=int, default=700, help="MiB that a process may take, the fuzzer's own included")
    ask.add_argument("--seed", type=int, help="damage valid inputs in the order of this seed, without atheris")
    ask.add_argument("--alone", action="store_true", help=argparse.SUPPRESS)
    args = ask.parse_args()
    if args.alone:
        feed(args.targets[0], args.seconds, args.memory)
        return 0
    import targets  # Atheris must be the first to import it in the processes above.

    chosen = args.targets or list(targets.TARGETS)
    if unknown := set(chosen) - set(targets.TARGETS):
        ask.error(f"unknown target {min(unknown)}; choose from {', '.join(targets.TARGETS)}")
    broken = []
    for target in chosen:
        print(f"== {target}", flush=True)
        if args.seed is None:
            has_held = _feed_in_slices(target, max(args.seconds // len(chosen), 1), args.memory)
        else:
            has_held = feed_seeded(target, args.seconds / len(chosen), args.seed)
        if not has_held:
            broken.append(target)
    print("broken: " + ", ".join(broken) if broken else f"{', '.join(chosen)}: every promise held")
    return 1 if broken else 0


if __name__ == "__main__":
    sys.exit(main())
