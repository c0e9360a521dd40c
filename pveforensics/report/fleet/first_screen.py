"""The headline and the key facts of a fleet, which the page, the terminal and the copied summary share."""

from collections import Counter

from msgspec import Struct

from pveforensics.model.basics import severity_rank
from pveforensics.model.wording import count_words
from pveforensics.report.fleet.content import FleetContent, version_name

ENOUGH_CLUSTERS = 30  # With fewer clusters, the test for correlations rarely finds a version.


class FleetStatement(Struct, frozen=True):
    """An answer and the sentences that explain it. `anchor` names the part of the page with the details, if any."""

    answer: str
    detail: str = ""
    topic: str = ""
    anchor: str = ""

    @property
    def text(self) -> str:
        """The answer followed by its explanation."""
        return f"{self.answer} {self.detail}".rstrip()


def describe_scope(content: FleetContent) -> str:
    """Return `235 clusters at 176 customers, from 960 of 1,000 files`."""
    totals = content.totals
    if not totals.clusters:
        return count_words(totals.files, "file")
    customers = f" at {count_words(totals.customers, 'customer')}" if totals.customers > 1 else ""
    used = totals.analyzed + totals.partial
    share = "" if used == totals.files else f"{used:,} of "
    return f"{count_words(totals.clusters, 'cluster')}{customers}, from {share}{count_words(totals.files, 'file')}"


def headline(content: FleetContent) -> FleetStatement:
    """Return the most important statement. It contains no names, so its length is limited."""
    totals = content.totals
    if not totals.clusters:
        return FleetStatement("No bundle was analyzed.", "Nothing is known about any cluster.")
    recurring = totals.clusters_with_recurrences
    if content.ongoing or content.formerly_ongoing:
        return _ongoing_failures(content)
    outlook = _describe_no_ongoing_failure(content)
    if recurring:
        return FleetStatement(f"{_share(content, recurring)} had a recurring fault.", outlook)
    if affected := sum(bool(cluster.faults) for cluster in content.document.clusters):
        return FleetStatement(f"{_share(content, affected)} had a fault.", outlook)
    if totals.clusters_with_risks:
        return FleetStatement(f"{_share(content, totals.clusters_with_risks)} had a configuration risk.", outlook)
    if content.without_findings:
        answer = f"{_share(content, len(content.without_findings))} had no findings in the logs provided."
        return FleetStatement(answer, outlook if totals.stale_clusters else "")
    return FleetStatement("No fault was established from the evidence provided.", outlook)


def _ongoing_failures(content: FleetContent) -> FleetStatement:
    """Return how many clusters had an ongoing failure, including those whose logs say nothing about today."""
    outdated = len(content.formerly_ongoing)
    count = len(content.ongoing) + outdated
    ending = "its newest logs" if count == 1 else "their newest logs"
    answer = f"{_share(content, count)} had an ongoing failure at the end of {ending}."
    details = []
    if outdated:
        whose = "These logs" if outdated == count else f"For {outdated:,} of them, the logs"
        age = f"undated or more than {content.totals.stale_days} days old"
        details.append(f"{whose} are {age}, so the current state is unknown.")
    if recurring := content.totals.clusters_with_recurrences:
        details.append(f"Faults recur in {count_words(recurring, 'cluster')}.")
    return FleetStatement(answer, " ".join(details))


def _share(content: FleetContent, count: int) -> str:
    """Return `3 of 8 clusters` for the start of a sentence."""
    total = content.totals.clusters
    if count != total:
        return f"{count:,} of {total:,} clusters"
    return {1: "The cluster", 2: "Both clusters"}.get(total, f"All {total:,} clusters")


def _describe_no_ongoing_failure(content: FleetContent) -> str:
    totals = content.totals
    if totals.stale_clusters == totals.clusters:
        return f"There are no logs from the last {totals.stale_days} days, so the current state is unknown."
    if unknown := sum(cluster.stale or cluster.status == "unknown" for cluster in content.document.clusters):
        return f"No ongoing failure was found, but the state of {count_words(unknown, 'cluster')} is unknown."
    return "No ongoing failure was found at the end of the newest logs."


def recent_activity(content: FleetContent) -> FleetStatement:
    """Return the most severe fault of the last days, with the number of clusters that it affected."""
    totals = content.totals
    topic = f"Last {totals.recent_days} days"
    if not totals.recent_clusters:
        return FleetStatement("No logs cover this period.", topic=topic)
    clusters: Counter[str] = Counter()
    ranks: Counter[str] = Counter()
    for faults in map(content.recent_faults, content.recently_affected):
        clusters.update({fault.rule for fault in faults})
        for fault in faults:
            ranks[fault.rule] = max(ranks[fault.rule], severity_rank(fault.criticality))
    covered = f"{count_words(totals.recent_clusters, 'cluster')} with logs from this period"
    if not clusters:
        return FleetStatement("No fault was found that began in this period.", f"This applies to the {covered}.", topic)
    rule = max(sorted(clusters), key=lambda each: (ranks[each], clusters[each]))
    share = "the" if totals.recent_clusters == 1 else f"{clusters[rule]:,} of the"
    is_tie = list(ranks.values()).count(ranks[rule]) > 1
    subject = "One of the most severe faults" if is_tie else "The most severe fault"
    answer = f"{subject} was “{content.rule_title(rule)}”."
    return FleetStatement(answer, f"It was found in {share} {covered}.", topic, "recent")


def key_facts(content: FleetContent) -> list[FleetStatement]:
    """Return the facts that stand next to the contacts."""
    if not content.totals.clusters:
        return [_missing_evidence(content)]
    return [_recurrences(content), correlations(content), _risks(content), _missing_evidence(content)]


def _recurrences(content: FleetContent) -> FleetStatement:
    topic, rules = "Recurring faults", content.document.recurring_rules
    if rules:
        worst = max(rules, key=lambda each: (severity_rank(each.criticality), each.clusters))
        answer = f"{_share(content, content.totals.clusters_with_recurrences)} had at least one."
        detail = f"“{content.rule_title(worst.rule)}” recurs in {count_words(worst.clusters, 'cluster')}."
        return FleetStatement(answer, detail, topic, "recurring")
    if all(cluster.cases < 2 for cluster in content.document.clusters):
        return FleetStatement("Unknown.", "It takes two bundles of one cluster to show a recurrence.", topic)
    return FleetStatement("None found.", "No fault recurs across the bundles of a cluster.", topic)


def correlations(content: FleetContent) -> FleetStatement:
    """Return which versions correlate with a fault, or why none does."""
    topic = "Versions"
    names = {version_name(version) for version in content.document.versions}
    if names:
        subject = f"{len(names):,} versions correlate" if len(names) > 1 else "1 version correlates"
        return FleetStatement(f"{subject} with a fault.", "This does not prove a cause.", topic, "versions")
    if content.totals.clusters < ENOUGH_CLUSTERS:
        detail = f"It takes about {ENOUGH_CLUSTERS} clusters to show that a version correlates with a fault."
        return FleetStatement("There are too few clusters to tell.", detail, topic)
    detail = "Versions that are rare, nearly universal or not in the bundles cannot be tested."
    return FleetStatement("No version was found to correlate with a fault.", detail, topic)


def _risks(content: FleetContent) -> FleetStatement:
    topic, totals = "Configuration risks", content.totals
    outdated = len({risk.cluster_id for risk in content.document.risks if risk.status != "present"})
    source = "This is based on the newest complete bundle of each cluster."
    too_old = f"the evidence is undated or more than {totals.stale_days} days old"
    if totals.clusters_with_risks:
        answer = f"{_share(content, totals.clusters_with_risks)} had at least one."
        detail = f"For {outdated:,} more, {too_old}." if outdated else source
        return FleetStatement(answer, detail, topic, "risks")
    if outdated:
        return FleetStatement("Unknown.", f"{count_words(outdated, 'cluster')} had one, but {too_old}.", topic, "risks")
    return FleetStatement("None found.", source, topic)


def _missing_evidence(content: FleetContent) -> FleetStatement:
    totals = content.totals
    sentences = []
    if totals.not_analyzed:
        sentences.append(f"{_files_were(totals.not_analyzed)} not analyzed.")
    if totals.partial:
        sentences.append(f"{_files_were(totals.partial)} read only in part.")
    anchor = "unread" if totals.not_analyzed else "partial" if totals.partial else ""
    if not sentences:
        sentences.append("Every file was read." if totals.files else "No file was found.")
    if totals.stale_clusters:
        clusters = _share(content, totals.stale_clusters)
        verb = "has" if totals.stale_clusters == 1 else "have"
        sentences.append(f"{clusters} {verb} no logs from the last {totals.stale_days} days.")
    return FleetStatement(sentences[0], " ".join(sentences[1:]), "Missing evidence", anchor)


def _files_were(count: int) -> str:
    return f"{count_words(count, 'file')} {'was' if count == 1 else 'were'}"
