"""What each incident records about each of its guests."""

from collections import defaultdict
from collections.abc import Mapping

from msgspec import Struct, field

from pveforensics.incidents.failures import is_failure
from pveforensics.model import Case, Finding, LastBackup


class Involvement(Struct, frozen=True):
    """The backups of one guest in one incident, and the failures there that name it."""

    backups: list[LastBackup] = field(default_factory=list)
    failures: list[Finding] = field(default_factory=list)


def find_involvements(case: Case, findings: Mapping[str, Finding]) -> Mapping[tuple[str, str], Involvement]:
    """Return the involvements by incident id and guest. `findings` holds the findings of the case by id."""
    involvements: defaultdict[tuple[str, str], Involvement] = defaultdict(Involvement)
    for incident in case.incidents:
        for backup in incident.backups:
            involvements[incident.id, backup.guest].backups.append(backup)
        for failure in filter(is_failure, (findings[key] for key in incident.findings if key in findings)):
            for guest in failure.guests:
                involvements[incident.id, guest].failures.append(failure)
    return involvements
