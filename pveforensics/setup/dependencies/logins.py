"""Finds the accounts that cannot log in although somebody tried. A mistyped password alone is no defect."""

from collections.abc import Iterator, Mapping
from itertools import islice

from msgspec.structs import replace

from pveforensics.common.marks import MASK, WITHHELD
from pveforensics.index.by_node import remembered
from pveforensics.index.evidence import distinct_lines, lines_of_rows, whole_number
from pveforensics.index.row_times import row_time
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Event, Evidence
from pveforensics.model.dependencies import DefectKind, Requirement, Resource, ResourceKind
from pveforensics.setup.collected.interfaces import parse_ip
from pveforensics.setup.dependencies.node_defects import (
    NodeDefect,
    NodeFunction,
    WebClients,
    epoch_time,
    is_in_this_boot,
    last_web_clients,
    newest_rows,
)
from pveforensics.timebase import HOUR, MINUTE, Instant

_LAST_ATTEMPT_US = HOUR
"""Somebody who is locked out collects the logs within this time of their last attempt."""
_TICKET_RENEWAL_US = 15 * MINUTE
"""An open web interface logs in again at this interval."""
_LOCK_S = 600
"""By default, pam_faillock lifts a lock after this time."""
_TOTP_STEP_S = 30
_FEWEST_REFUSALS = 3
_ROOT = "root@pam"
_PAM_FILES = ("/etc/pam.d/common-auth", "/etc/pam.d/common-account", "/etc/pam.d/proxmox-ve-auth")
_SUCCESS = "successful auth for user "

_STATED_PROBLEMS = {
    "' is disabled": "disabled",
    "' access expired": "expired",
    "User account has expired": "system_expired",
    "Authentication token is no longer valid": "password_expired",
    " limit reached, ": "second_factor",
}
"""The reasons in a refusal (pve-access-control:src/PVE/AccessControl.pm, linux-pam:libpam/pam_strerror.c)."""


def build(view: TimelineIndex) -> Iterator[Requirement]:
    """Yield an unmet requirement for each account that is locked out at the end of the logs."""
    for node in view.nodes:
        files = list(_find_broken_files(view, node))
        lockouts = _find_lockouts(view, node)
        if not files and not lockouts and (refusals := _find_repeated_refusals(view, node)):
            lockouts = {_ROOT: refusals}
        for user, defect in lockouts.items():
            yield NodeFunction.LOGIN.requires(Resource(ResourceKind.ACCOUNT, user or "unknown", node), defect)
        for defect in files:
            yield NodeFunction.LOGIN.requires(Resource(ResourceKind.FILE, defect.facts["file"], node), defect)


def _find_broken_files(view: TimelineIndex, node: str) -> Iterator[NodeDefect]:
    """Yield the PAM modules and ticket keys without which not even root can log in, whether or not anybody tried."""
    for row, lines in newest_rows(view, node, "login_faults"):
        if row["part"] == "pam_module":
            facts = {"account": _ROOT, "file": row["path"], "number": row["number"]}
            yield NodeDefect(DefectKind.MISSING, row["name"], evidence=lines, problem="pam_module", facts=facts)
    for row, lines in newest_rows(view, node, "ticket_keys"):
        # Proxmox VE replaces a missing key itself.
        if row["state"] in ("empty", "invalid", "mismatched"):
            facts = {"account": _ROOT, "file": row["path"]}
            yield NodeDefect(
                DefectKind.MISMATCH, "valid", row["state"], evidence=lines, problem="ticket_key", facts=facts
            )
            return


def _find_lockouts(view: TimelineIndex, node: str) -> dict[str, NodeDefect]:
    """Return the first refusal with a lasting reason of each user who has not logged in since, and has tried recently."""
    lockouts: dict[str, NodeDefect] = {}
    attempts: dict[str, Instant] = {}
    for at, event in view.dated_events(node, "auth.failure", "auth.locked"):
        user = account_of(view, event)
        attempts[user] = event.last or at
        defect = _read_refusal(view, user, event) if at.us > _last_logins_us(view, node).get(user, 0) else None
        if defect is not None and (user not in lockouts or event.kind == "auth.locked"):
            lockouts[user] = replace(defect, facts={"account": user, "login": user.rpartition("@")[0]})
    return {user: defect for user, defect in lockouts.items() if _persists(view, node, user, defect, attempts[user])}


def _find_repeated_refusals(view: TimelineIndex, node: str) -> NodeDefect | None:
    """Return the refusals of root since the last login of anybody, if they are several or follow an edit of PAM."""
    clients = last_web_clients(view, node)
    end = view.last_sign(node)
    if clients is None or end is None:
        return None
    since_us = max(_last_logins_us(view, node).get("", 0), clients.last_request.us, end.us - _LAST_ATTEMPT_US)
    recent = (event for _, event in view.events_between(node, since_us, end.us, "auth.failure"))
    refusals = [event for event in recent if account_of(view, event) == _ROOT and _comes_from(event, clients)]
    if not refusals:
        return None
    first = refusals[0]
    count = sum(refusal.count for refusal in refusals)
    facts = {"account": _ROOT, "login": "root", "number": str(count)}
    defect = NodeDefect(DefectKind.FAILED, evidence=first.evidence[:1], problem="refused", facts=facts, since=first.at)
    for row, lines in newest_rows(view, node, "file_times"):
        edited = epoch_time(row["modified"])
        if row["path"] in _PAM_FILES and edited and first.at and clients.last_request.us < edited.us <= first.at.us:
            facts = {**facts, "file": row["path"]}
            return replace(defect, problem="pam_edit", evidence=(*defect.evidence, *lines), facts=facts)
    return defect if count >= _FEWEST_REFUSALS else None


def _comes_from(refusal: Event, clients: WebClients) -> bool:
    """Return whether an attempt came from the network of the users. Behind a proxy, it may be that of any scanner."""
    address = parse_ip(refusal.fields.get("rhost", "").removeprefix("::ffff:"))
    return address is not None and address in clients.network and not clients.is_local


def account_of(view: TimelineIndex, refusal: Event) -> str:
    """Return the account of a refused login, or the empty text if it is unknown.

    Names other than root are masked, because people mistype passwords there. The only blocked account is then meant.
    """
    name = refusal.fields.get("user", "")
    if name and name not in (MASK, WITHHELD):
        return name if "@" in name else f"{name}@pam"
    blocked = [*islice((user for user in _accounts(view, refusal.node) if user != _ROOT), 2)]
    return blocked[0] if len(blocked) == 1 and stated_problem(refusal) in ("disabled", "expired") else ""


def stated_problem(refusal: Event) -> str:
    """Return the lasting reason that a refusal states, or the empty text."""
    message = refusal.fields.get("msg", "")
    return next((problem for text, problem in _STATED_PROBLEMS.items() if text in message), "")


@remembered
def web_logins(view: TimelineIndex, node: str) -> list[tuple[Instant, str, tuple[Evidence, ...]]]:
    """Return the time, user and line of each login. Long logs are not searched for them, but the cluster log has them too."""
    events = view.dated_events(node, "auth.success")
    logins = [(event.last or at, event.fields["user"], event.evidence[:1]) for at, event in events]
    for log in view.snapshots_of(node, "clusterlog"):
        for entry in log.rows:
            is_login = entry.get("node") == node and entry["msg"].startswith(_SUCCESS)
            if is_login and (written := row_time(view, node, entry["time"])):
                user = entry["msg"].removeprefix(_SUCCESS).strip("'")
                logins.append((written, user, lines_of_rows(log, entry)))
    return sorted(logins, key=lambda login: login[0].us)


@remembered
def _last_logins_us(view: TimelineIndex, node: str) -> Mapping[str, int]:
    """Return when each user last logged in. The empty name stands for any user."""
    return {key: at.us for at, user, _ in web_logins(view, node) for key in (user, "")}


def _read_refusal(view: TimelineIndex, user: str, event: Event) -> NodeDefect | None:
    """Return the lasting reason for a refused login, from its message or from the state of the node."""
    problem = stated_problem(event)
    account, lines = _accounts(view, event.node).get(user, ({}, ()))
    actual = ""
    if event.kind == "auth.locked":
        problem = "locked"
    elif not problem and account.get("login") == "locked":
        problem = "password_locked"
    elif not problem and "2nd factor" in event.fields.get("msg", ""):
        actual, lines = _clock_error(view, event.node)
        problem = "clock" if actual else ""
    if not problem:
        return None
    evidence = distinct_lines(*event.evidence[:1], *lines)
    return NodeDefect(DefectKind.DISABLED, actual=actual, evidence=evidence, problem=problem, since=event.at)


@remembered
def _accounts(view: TimelineIndex, node: str) -> Mapping[str, tuple[Mapping[str, str], tuple[Evidence, ...]]]:
    """Return root and the accounts that are disabled or have expired."""
    return {row["user"]: (row, lines) for row, lines in newest_rows(view, node, "accounts")}


def _clock_error(view: TimelineIndex, node: str) -> tuple[str, tuple[Evidence, ...]]:
    """Return an error of the clock, such as `95.0 s fast`, if it is large enough to invalidate TOTP codes."""
    for dump in view.snapshots_of(node, "chrony_tracking")[-1:]:
        if float(dump.fields.get("offset_s", 0)) > _TOTP_STEP_S:
            return f"{dump.fields['offset_s']} s {dump.fields['side']}", dump.evidence[:1]
    return "", ()


def _persists(view: TimelineIndex, node: str, user: str, defect: NodeDefect, attempt: Instant) -> bool:
    """Return whether a lockout is still in effect and is unintended, as far as the bundle shows."""
    end = view.last_sign(node)
    if end is None or defect.since is None or end.us - attempt.us > _LAST_ATTEMPT_US:
        return False
    account, _ = _accounts(view, node).get(user, ({}, ()))
    if defect.problem == "locked":
        # The tally is in /run, so a reboot clears it.
        is_cleared = account.get("failures") == "0" or not is_in_this_boot(view, node, defect.since)
        lock_s = whole_number(account["unlock_s"]) if account.get("unlock_s") else _LOCK_S  # Zero stands for never.
        return not is_cleared and (lock_s == 0 or end.seconds_since(attempt) <= lock_s)
    # Accounts are disabled on purpose too. Somebody who can still log in is able to undo that.
    if defect.problem in ("disabled", "password_locked"):
        is_enabled = defect.problem == "disabled" and account.get("enabled") == "yes"
        return not is_enabled and not _has_other_session(view, node, user, defect.since)
    return True


def _has_other_session(view: TimelineIndex, node: str, user: str, refused: Instant) -> bool:
    """Return whether anybody logged in after a refusal, or another user shortly before it."""
    logins = _last_logins_us(view, node)
    others = (at_us for name, at_us in logins.items() if user and name not in (user, ""))
    return logins.get("", 0) >= refused.us or max(others, default=0) >= refused.us - _TICKET_RENEWAL_US
