"""No advice in the rule pack stops a guest without asking whether it can start again."""

import re

from pveforensics.advice.plan.effects import RESTART_GUARD, guards_of
from pveforensics.advice.restarts import restarts_guest
from pveforensics.model import RepairStep, StepRole
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.errors import error_meanings

PACK = load_pack(examples=False)
GUEST = r"(?:(?:guests?|VMs?|containers?)\b|\{(?:label|[\w.]*guests?)\})"
STOPS_A_GUEST = re.compile(
    rf"(?i)(?<!not )(?<!would )\b(?:restart|reboot|stop|shut(?: down)?) (?:[\w-]+ ){{0,3}}{GUEST}"
    r"|(?:qm|pct|\{tool\}) (?:reboot|shutdown|stop)\b|--restart|Back up \S+ in stop mode|shut [^.]*start it again|stopall"
)
EXCEPTIONS = {
    "The stop protects data, whether or not the guest can start again.": """
        both-halves-write guest-running-twice quorate-apart-by-status requirement-image
        runs-from-left-over-disk card-taken disk-controller-taken thin-pool-damaged
    """,
    "The node itself is failing, and its crash would stop the guests uncleanly.": """
        bmc-names-hardware cpu-lockup data-damaged-on-all-copies kernel-oops machine-check memory-uncorrected
        passed-device-stuck programs-crash-on-one-core zfs-panic card-hung
    """,
    "The guest is meant to stay stopped.": """
        memory-nearly-exhausted memory-short no-process-started swap-not-usable pci-in-use started-after-failed-restore
    """,
    "The administrator has already decided on the stop, and the advice only makes it clean.": """
        lock-holder leftover-pve-guests start-unblocked-units shutdown-hung shutdown-blocked-without-lock
        storage-offline nas-not-responding guest-powered-off-late
    """,
}


def unguarded_texts():
    """Yield the ID of each rule, error or procedure with each of its instructions that gets no guard."""
    owners = [(rule.id, rule.remedies) for rule in PACK.rules] + [(error.id, error.fix) for error in error_meanings()]
    for name, remedies in owners:
        for remedy in remedies:
            if remedy.step in ("press", "later") and not restarts_guest(remedy):
                yield name, f"{remedy.text}. {remedy.standalone}. {remedy.caution} {remedy.command}"
    for procedure in PACK.procedures:
        yield from ((procedure.id, sentence.text) for sentence in procedure.afterward)
        for step in procedure.steps:
            yield procedure.id, step.otherwise
            command = "; ".join(step.commands).replace("{tool}", "pct")
            guards = guards_of(RepairStep(step.role, step.text, command=command), step.acts)
            if step.role in (StepRole.PROTECT, StepRole.CHANGE) and RESTART_GUARD not in guards:
                yield procedure.id, f"{step.text} {command}"


def test_every_stop_of_a_guest_is_guarded_or_has_a_reason_not_to_be():
    stops = {
        name: text for name, text in unguarded_texts() if STOPS_A_GUEST.search(text) and "can start again" not in text
    }
    excepted = {name for names in EXCEPTIONS.values() for name in names.split()}
    assert {name: text for name, text in stops.items() if name not in excepted} == {}
    assert excepted <= stops.keys()
