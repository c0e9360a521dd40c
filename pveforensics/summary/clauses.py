"""Clauses about a group of equal findings: who or what, and the verb phrase in the tense that is needed."""

import re
from collections.abc import Container, Sequence
from typing import Literal

from pveforensics.incidents.failures import nodes_of
from pveforensics.incidents.log_context import LogContext
from pveforensics.model import Ending, Finding, join_names
from pveforensics.model.action_wording import name_resource
from pveforensics.model.outages import Aspect, Capability
from pveforensics.model.wording import list_guests, list_nodes, name_guests, start_with_nodes

Tense = Literal["past", "perfect", "present", "recovered"]

_COMMON_START = re.compile(
    r"(?:the|an?|its?|this|one|two|another|all|each|no|some|several|both|too|at|large"
    r"|power|quorum|storage|interface|disks?|packets|nodes|memory|replication|processes|backups"
    r"|hook|datastore|source|volume|snapshot|bridge|port|only|stop|thin|guest|node|just|job|bond) "
)
_CAPITALIZED_WORD = re.compile(r"[A-Z][a-z]*")
_PROPER_NOUNS = frozenset({"Ceph", "Debian", "Linux", "Pacemaker", "Proxmox"})
_WORKING_AGAIN = {
    Aspect.RUNNING: "{} {was} running again",
    Aspect.UNPAUSED: "{} {was} running again",
    Aspect.UNLOCKED: "{} {was} no longer locked",
    Aspect.OPERABLE: "{} could be started or stopped again",
    Aspect.MIGRATION: "{} could be migrated again",
    Aspect.HA_SERVICE: "{} {was} no longer in the HA error state",
    Aspect.BACKUP: "A backup of {} had succeeded",
    Aspect.BACKUPS: "A backup on {} had succeeded",
    Aspect.TASK: "The same task of {} had succeeded",
    Aspect.REPLICATION: "Replication of {} was working again",
    Aspect.PROCESSES: "{} had been restarted",
    Aspect.SPACE: "{} had free space again",
    Aspect.SYSTEM_DISK: "The root file system of {} had free space again",
    Aspect.QUORUM: "{} had quorum again",
    Aspect.MEMBER: "{} {was} in the cluster again",
    Aspect.LOGIN: "The login was working again",
}


def write_clause(group: Sequence[Finding], tense: Tense, logs: LogContext) -> str:
    """Return a clause such as `alpha and beta lost quorum`; empty if the rule has no phrase in that tense."""
    if tense == "present" and all(each.start is None and each.ending is Ending.RECOVERY for each in group):
        return ""  # A later output of the same session shows that this state is over.
    headline = group[0].headline
    singular, plural = {
        "past": (headline.says, headline.many),
        "perfect": (headline.since, headline.since_many),
        "present": (headline.now, headline.now_many),
        "recovered": (headline.recovered, ""),
    }[tense]
    if not singular:
        return ""
    cluster_size = logs.count_nodes(None if tense in ("present", "perfect") else group[0].start)
    subject, count = _subject(group, cluster_size)
    clause = f"{subject} {plural if plural and count > 1 else singular}"
    if headline.nodes_after and (nodes := nodes_of(group)):
        clause += f" {headline.nodes_after} {list_nodes(nodes, cluster_size)}"
    return start_with_nodes(name_guests(clause))


def describe(group: Sequence[Finding], logs: LogContext, *, is_state: bool = False) -> str:
    """Return a clause in the past tense, or for a state in the present if its rule has one, or else the title."""
    state = write_clause(group, "present", logs) if is_state else ""
    return state or write_clause(group, "past", logs) or title_of(group[0])


def describe_working_again(group: Sequence[Finding]) -> str:
    """Return a clause such as `CT 200 was running again` about what had failed, for a rule without such a phrase."""
    capabilities = [Capability.parse(thing) for finding in group for thing in finding.needs_working]
    if not capabilities:
        return f"The problem “{title_of(group[0])}” was resolved"
    aspect = capabilities[0].aspect
    names = sorted({name_resource(each.resource) for each in capabilities if each.aspect is aspect})
    pattern = _WORKING_AGAIN.get(aspect, "{} {was} working again")
    clause = pattern.format(join_names(names, 3), was="was" if len(names) == 1 else "were")
    return as_sentence(clause).removesuffix(".")


def title_of(finding: Finding) -> str:
    """Return the title as a part of a sentence."""
    return name_guests(finding.title.rstrip(". "))


def as_sentence(clause: str) -> str:
    """Return a clause as a sentence. Only common words are capitalized, because names such as osd.2 keep their case."""
    clause = name_guests(clause.strip())
    if _COMMON_START.match(clause):
        clause = clause[0].upper() + clause[1:]
    return clause if clause.endswith((".", ".”", "…”")) else f"{clause}."


def in_mid_sentence(clause: str, names: Container[str]) -> str:
    """Return a clause for use after a comma. A common word at its start loses its capital, and `names` keep theirs."""
    word = clause.partition(" ")[0].rstrip(",")
    is_common = _CAPITALIZED_WORD.fullmatch(word) and word not in _PROPER_NOUNS and word not in names
    return clause[0].lower() + clause[1:] if is_common else clause


def _subject(group: Sequence[Finding], cluster_size: int) -> tuple[str, int]:
    """Return the subject and how many things it names."""
    headline = group[0].headline
    guests = {guest for finding in group for guest in finding.guests}
    if headline.about == "guests" and guests:
        return list_guests(guests), len(guests)
    if headline.about != "nodes":
        return headline.subject, 1
    nodes = nodes_of(group)
    return list_nodes(nodes, cluster_size) or "The node", len(nodes)
