"""Decides whether a step that can destroy data is recommended, replaced by a check, or omitted.

Only positive evidence establishes a precondition, so a bundle with less evidence never gets bolder advice.
"""

from collections.abc import Callable, Iterable, Iterator

from msgspec.structs import replace

from pveforensics.findings.conditions import Passes
from pveforensics.model import AtEnd, Finding, GuestState, History, Interval, Precondition, Remedy, join_names
from pveforensics.model.wording import sort_names

_ANSWERS = {"yes": Passes.YES, "no": Passes.NO}
_IS_STOPPED = {
    GuestState.DOWN: Passes.YES,
    GuestState.STOPPED: Passes.YES,
    GuestState.RUNNING: Passes.NO,
}


class PreconditionEvidence:
    """What a bundle shows about the entries of `rules/preconditions.yaml`."""

    def __init__(self, history: History, at_end: AtEnd) -> None:
        self._replicas: dict[str, Interval] = {}
        self._targets: dict[str, str] = {}
        self._locks: dict[str, Interval] = {}
        self._with_incomplete_snapshot: set[str] = set()
        for interval in history.intervals:
            if interval.fields.get("jobid") and interval.fields.get("target") and interval.state == "failing":
                self._targets[interval.fields["jobid"]] = interval.fields["target"]
            if interval.state == "replica":
                self._replicas[interval.fields["jobid"]] = interval
            elif interval.state == "set" and interval.is_about("lock"):
                self._locks[interval.fields["guest"]] = interval
            elif interval.state == "incomplete_snapshot":
                self._with_incomplete_snapshot.add(interval.fields["guest"])
        self._targets |= {job: replica.fields["target"] for job, replica in self._replicas.items()}
        self._configured = history.guest_nodes
        self._guest_states = {guest.guest: guest.state for guest in at_end.guests}
        self._tests: dict[str, Callable[[Finding], Iterable[Passes]]] = {
            "replica-unchanged": lambda finding: map(self._is_replica_unchanged, self._jobs_of(finding)),
            "lock-stale": lambda finding: map(self._is_lock_stale, finding.guests),
            "guest-stopped": lambda finding: map(self._is_guest_stopped, finding.guests),
            "guest-running": lambda finding: map(self._is_guest_running, finding.guests),
            "snapshot-incomplete": lambda finding: map(self._is_snapshot_incomplete, finding.guests),
        }

    def guard(self, remedy: Remedy, finding: Finding) -> Iterator[Remedy]:
        """Yield what the report recommends for a remedy: the remedy itself, the check of its precondition, or nothing.

        The check precedes the remedy even if the precondition holds, because a failover after the collection ends that.
        """
        precondition = remedy.requires
        if precondition is None:
            yield remedy
            return
        answer = self._holds(precondition, finding)
        if answer is Passes.NO:
            return
        check = self._check_for(remedy, precondition, finding)
        if answer is Passes.MAYBE:
            action = _describe_action(remedy, precondition)
            unproven = replace(precondition, withheld=remedy.command or remedy.text, action=action)
            yield replace(check, expect=precondition.outcomes([action]), requires=unproven)
            return
        yield check
        condition = f"The state may have changed since the bundle was collected. Proceed only if {check.expect}"
        yield replace(remedy, follows_check=True, caution=f"{remedy.caution} {condition}".strip())

    def _holds(self, precondition: Precondition, finding: Finding) -> Passes:
        """Return YES or NO if that is the answer for every subject of the finding, and MAYBE in any other case."""
        test = self._tests.get(precondition.id)
        answers = set(test(finding)) if test else set()
        return answers.pop() if len(answers) == 1 else Passes.MAYBE

    def _check_for(self, remedy: Remedy, precondition: Precondition, finding: Finding) -> Remedy:
        """Return the check of a precondition. It is as urgent as its remedy."""
        check = precondition.check
        if precondition.id == "replica-unchanged":
            check = replace(check, node=self._targets_of(finding) or check.node)
        haste = "again" if remedy.step == "later" else ""
        return replace(check, haste=remedy.haste or haste, requires=precondition, aim=remedy.aim)

    def _jobs_of(self, finding: Finding) -> list[str]:
        """Return the replication jobs that a finding names, or else those of its guests."""
        if finding.jobs:
            return list(finding.jobs)
        return [job for job, replica in self._replicas.items() if replica.fields["guest"] in finding.guests]

    def _targets_of(self, finding: Finding) -> str:
        """Return the target nodes of a finding's jobs, or an empty string unless all of them are known."""
        jobs = self._jobs_of(finding)
        if any(job not in self._targets for job in jobs):
            return ""
        return join_names(sort_names(self._targets[job] for job in jobs), None)

    def _is_replica_unchanged(self, job: str) -> Passes:
        replica = self._replicas.get(job)
        return _ANSWERS.get(replica.fields["unchanged"], Passes.MAYBE) if replica else Passes.MAYBE

    def _is_lock_stale(self, guest: str) -> Passes:
        """Return whether a guest has a lock that no task holds. A configuration without a lock needs no unlocking."""
        lock = self._locks.get(guest)
        if lock is None:
            return Passes.NO if guest in self._configured else Passes.MAYBE
        return {"no": Passes.YES, "yes": Passes.NO}.get(lock.fields["held"], Passes.MAYBE)

    def _is_guest_stopped(self, guest: str) -> Passes:
        return _IS_STOPPED.get(self._guest_states.get(guest, GuestState.UNKNOWN), Passes.MAYBE)

    def _is_guest_running(self, guest: str) -> Passes:
        return {Passes.YES: Passes.NO, Passes.NO: Passes.YES}.get(self._is_guest_stopped(guest), Passes.MAYBE)

    def _is_snapshot_incomplete(self, guest: str) -> Passes:
        return Passes.YES if guest in self._with_incomplete_snapshot else Passes.MAYBE


def _describe_action(remedy: Remedy, precondition: Precondition) -> str:
    """Return a remedy as the check that replaces it names it."""
    action = remedy.text[:1].lower() + remedy.text[1:]
    sentences = [f"{action}."]
    if precondition.quotes_command and remedy.command:
        where = f" on {remedy.node}" if remedy.node else ""
        sentences.append(f"The command{where} is `{remedy.command}`.")
    if remedy.caution:
        sentences.append(remedy.caution)
    return " ".join(sentences)
