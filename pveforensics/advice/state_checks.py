"""Steps for the guests and nodes whose return the logs do not show. An unknown state is no reason to do nothing."""

from collections.abc import Collection, Iterator, Mapping, Sequence

from pveforensics.advice.recovery_steps import ENDS_A_NODE
from pveforensics.findings.same_steps import ANY_NODE
from pveforensics.findings.sentences import UNKNOWN_NODE
from pveforensics.model import AdvisedStep, AtEnd, Finding, GuestState, NodeState, Remedy, join_names
from pveforensics.wording import guest_label, sort_names

_MOST_GUESTS_NAMED = 8
_LIST_GUESTS = "pvesh get /cluster/resources --type vm"


def write_state_checks(
    steps: Sequence[AdvisedStep],
    leading: Sequence[Finding],
    at_end: AtEnd,
    not_restarted: Collection[str],
    left_stopped: Mapping[str, str],
) -> Iterator[AdvisedStep]:
    """Yield the checks of what the leading findings took down, if its state at the end of the logs is unknown.

    `not_restarted` holds the guests that went down and have no logged start. `left_stopped` maps those that stayed
    down after a planned shutdown to its id. One step names them all, because steps with the same command are merged.
    """
    if not any(step.remedy.restores == "node" for step in steps):
        yield from _node_check(leading, at_end)
    unknown = [guest.guest for guest in at_end.guests if guest.state is GuestState.UNKNOWN]
    already_checked = _guests_with_check(steps, leading)
    in_doubt = {guest for guest in unknown if guest in not_restarted and guest not in already_checked}
    if guests := sort_names({*in_doubt, *left_stopped}):
        ids = (*_ids_of_failures(leading, in_doubt), *left_stopped.values())
        yield AdvisedStep(_guest_check(guests), "off", tuple(dict.fromkeys(ids)))


def _ids_of_failures(leading: Sequence[Finding], guests: set[str]) -> list[str]:
    """Return the ids of the leading findings that name one of the guests, or else that of the first one."""
    if not guests:
        return []
    naming = [finding for finding in leading if not guests.isdisjoint(finding.guests)] or leading[:1]
    return [finding.id for finding in naming]


def _guests_with_check(steps: Sequence[AdvisedStep], leading: Sequence[Finding]) -> set[str]:
    """Return the guests for which a step already lists the state of all guests."""
    with_listing = {key for step in steps if step.remedy.command == _LIST_GUESTS for key in step.findings}
    return {guest for finding in leading if finding.id in with_listing for guest in finding.guests}


def _node_check(leading: Sequence[Finding], at_end: AtEnd) -> Iterator[AdvisedStep]:
    unknown = {node.name for node in at_end.nodes if node.state is NodeState.UNKNOWN} - {UNKNOWN_NODE}
    endings = (finding for finding in leading if finding.class_ in ENDS_A_NODE - {"hardware_error"})
    losses = [finding for finding in endings if not unknown.isdisjoint(finding.nodes)]
    if nodes := sort_names(node for finding in losses for node in finding.nodes if node in unknown):
        text = f"Check that {join_names(nodes)} {'is' if len(nodes) == 1 else 'are'} online again"
        yield AdvisedStep(Remedy(text, "look", restores="node"), "unprotected", tuple(loss.id for loss in losses))


def _guest_check(guests: Sequence[str]) -> Remedy:
    labels = join_names([guest_label(guest) for guest in guests], _MOST_GUESTS_NAMED)
    return Remedy(
        f"Check that {labels} {'is' if len(guests) == 1 else 'are'} running, because the logs show no restart",
        "look",
        command=_LIST_GUESTS,
        node=ANY_NODE,
        expect="the status is `running`. Before you start a stopped guest, make sure that no other node runs it.",
        restores="guest",
    )
