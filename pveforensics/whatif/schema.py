"""The schema pveforensics.whatif/1: what the cluster would do after each failure.

The document contains every sentence and every order, so that the terminal, the page and Markdown only format it. Keys
are only ever added. Each `evidence` list holds keys of `WhatIfDocument.evidence`.
"""

# This module avoids `from __future__ import annotations`, which would make msgspec parse every type again.
import msgspec

from pveforensics.case.schema import Cluster, Evidence, Generator, Redaction, Time
from pveforensics.model import BundleInfo, NotRead

SCHEMA = "pveforensics.whatif/1"
BAD_SEVERITIES = ("high", "catastrophic")


class ScenarioStep(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One thing that happens, about `after_s` seconds after the failure. None means that it has no known time."""

    after_s: int | None = None
    text: str
    evidence: list[str] = []


class ScenarioVotes(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The votes of the largest partition, the votes needed for quorum, and the votes of the whole cluster.

    `quorum` is kept, lost, split (several partitions are quorate) or unknown.
    """

    quorum: str = "unknown"
    remaining: int | None = None
    needed: int | None = None
    total: int | None = None
    evidence: list[str] = []


class PredictedStart(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One attempt of HA to start a guest. `verdict` and `row` are those of `placement` in the JSON report."""

    node: str
    verdict: str = "unknown"
    row: int | None = None
    data_age_s: float | None = None
    why: str = ""
    evidence: list[str] = []


class PredictedGuest(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """What happens to one guest. If its final `node` cannot be determined, `candidates` lists the possible nodes.

    `cell` is a short text for the matrix, such as "DOWN: no disk on pve1". Neither it nor `steps` names the guest, so
    guests with the same result have equal texts. The steps follow those of the scenario.
    """

    guest: str
    name: str = ""
    from_: str = msgspec.field(name="from", default="")
    fate: str = "unknown"
    cause: str | None = None
    after_s: int | None = None
    node: str | None = None
    candidates: list[str] = []
    starts: list[PredictedStart] = []
    criticality: str = "info"
    cell: str = ""
    has_wrong_device: bool = False  # The verdict `wrong_data` concerns a PCI device, and not a disk.
    steps: list[ScenarioStep] = []


class ScenarioFix(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A change that helps in one scenario. `defuses` lists the guests that it saves.

    A `proven` fix was applied to a copy of the configuration, where it cured the scenario and worsened no other.
    `number` is that of the same fix in `WhatIfDocument.fixes`.
    """

    text: str
    node: str = ""
    command: str = ""
    caution: str = ""
    defuses: list[str] = []
    proven: bool = False
    number: int = 0


class RankedFix(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One distinct fix, numbered from 1. `scenarios` has the `id` of each scenario that it helps in, the worst first."""

    number: int
    text: str
    node: str = ""
    command: str = ""
    caution: str = ""
    proven: bool = False
    criticality: str = "info"
    scenarios: list[str] = []
    defuses: list[str] = []


class AcceptedRisk(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The rule of an accepted finding that predicts a harm, with the reason and the last day of its entry."""

    rule: str
    reason: str = ""
    expires: str | None = None


class Scenario(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """One or several failures and their result. `id` joins the failures with " + ".

    `guests` has the affected guests, the worst first. `steps` is what happens to the nodes and the cluster.
    `guest_steps` continues it with the guests, where those with the same result share a sentence.
    """

    id: str = ""
    fail: list[str]
    criticality: str = "info"
    title: str = ""
    not_known: list[str] = []
    votes: ScenarioVotes = ScenarioVotes()
    quorate: list[str] = []
    fenced: list[str] = []
    waits: list[str] = []
    overcommitted: list[str] = []
    cannot_rejoin: list[str] = []
    steps: list[ScenarioStep] = []
    guest_steps: list[ScenarioStep] = []
    guests: list[PredictedGuest] = []
    fixes: list[ScenarioFix] = []
    is_uncertain: bool = False  # The scenario could cause harm, and the bundle does not show whether it does.
    is_inherent_risk: bool = False  # Among all single failures, this is that of a shared storage without a weak point.
    accepted: list[AcceptedRisk] = []
    is_accepted: bool = False  # The accepted risks cover every harm, and not only those of some guests.

    @property
    def counts(self) -> bool:
        """Whether the scenario counts for the headline, the severity of the document and --fail-on."""
        return not self.is_inherent_risk and not self.is_accepted

    @property
    def ends_badly(self) -> bool:
        """Whether the severity is at least high."""
        return self.criticality in BAD_SEVERITIES


class ListedGuest(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """A guest of the cluster before any failure."""

    guest: str
    name: str = ""
    node: str = ""


class WhatIfDocument(msgspec.Struct, frozen=True, kw_only=True, gc=False):
    """The scenarios, the worst first, and the fixes in the order in which to apply them.

    `mode` is `single_failures`, or `chosen` for the one scenario of --fail. `headline` is a sentence without a final
    period, such as "3 of 11 single failures would cause an outage or data loss". `timezone` is the zone in which to show `as_of`.
    """

    schema: str
    generator: Generator = Generator()
    complete: bool = True
    as_of: Time = None
    timezone: str | None = None
    mode: str = "single_failures"
    headline: str = ""
    criticality: str = "info"
    starting_state: list[str] = []  # The sentences on what is already down or switched off before any failure.
    bundles: list[BundleInfo] = []
    cluster: Cluster = Cluster()
    guests: list[ListedGuest] = []
    scenarios: list[Scenario] = []
    fixes: list[RankedFix] = []
    not_known: list[str] = []  # That of all scenarios, merged by kind. Unchecked memory is in `notes` instead.
    not_read: list[NotRead] = []
    notes: list[str] = []
    redaction: Redaction | None = None
    evidence: dict[str, Evidence] = {}
