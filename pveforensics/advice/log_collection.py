"""The steps that collect the system logs, for a bundle that has none."""

from collections.abc import Sequence

from pveforensics.findings.same_steps import ANY_NODE
from pveforensics.model import AdvisedStep, Purpose, Remedy

_WITH_PROGRAM = Remedy(
    "Collect and analyze the logs of all nodes. From a workstation, use `--ssh root@NODE` instead of `--local`",
    "look",
    command="pveforensics analyze --local",
    node=ANY_NODE,
)
_PRINT_JOURNAL = "journalctl --since=-14d -o short-iso-precise --no-pager"
"""This is the period that `collect` takes. Unlike the default format, this one has the year and the time zone."""
SAVE_JOURNAL = f'(umask 077; set -C; {_PRINT_JOURNAL} > "journal-$(hostname).log")'
_WITHOUT_PROGRAM = Remedy(
    "Alternatively, save the journal of each node, and analyze those files together with this bundle",
    "look",
    command=SAVE_JOURNAL,
    node="each node",
)
_REMEDIES = (_WITH_PROGRAM, _WITHOUT_PROGRAM)


def is_log_collection(command: str) -> bool:
    """Return whether a command is that of a step which collects the missing system logs."""
    return command == _WITH_PROGRAM.command or f"{_PRINT_JOURNAL} > " in command


def add_log_collection(steps: Sequence[AdvisedStep], *, has_failure: bool) -> tuple[AdvisedStep, ...]:
    """Return the steps with those that collect the logs. They come first, unless a failure needs something now."""
    purpose = Purpose.DIAGNOSE if has_failure else Purpose.NOW
    collection = [AdvisedStep(remedy, "cause", (), immediate=True, purpose=purpose) for remedy in _REMEDIES]
    # A stored report that gets another lead already has them.
    others = [step for step in steps if not is_log_collection(step.remedy.command)]
    urgent = [step for step in others if step.immediate and step.purpose == Purpose.NOW]
    remaining = [step for step in others if step not in urgent]
    return (*urgent, *collection, *remaining)
