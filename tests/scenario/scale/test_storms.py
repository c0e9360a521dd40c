"""A storm changes no fact: folding keeps the order of states, the last state and the true count."""

import random
from datetime import UTC, datetime, timedelta

import pytest
from support.bundles.pve import NODES, case_on_disk, corosync
from support.checks.case_facts import fields_of, leading_incident, main_failure, printed_headline
from support.variations import seeds

from pveforensics.case.document import make_document
from pveforensics.report.story.compose import tell_report

START = datetime(2026, 3, 14, 1, tzinfo=UTC)
KERNEL = "kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP"
CRON = "CRON[2201]: (root) CMD (cd / && run-parts --report /etc/cron.hourly)"
QUORUM = "corosync[9]:   [QUORUM] This node is within the {}"
NUMBERS = {node: number for number, node in enumerate(NODES, 1)}
PEERS = ("alpha", "beta")
SCAN = "pveforensics.sources.logs.scan"


class Cluster:
    """The logs of three nodes, in which gamma has the faults. Times are seconds after `START`."""

    def __init__(self):
        self.lines = {node: [] for node in NODES}
        self.rings = 16
        self.form_ring(0, NODES, "joined: 1 2 3")

    def say(self, node, at, *texts):
        self.lines[node] += ((at, text) for text in texts)

    def link(self, at, *texts):
        for peer in PEERS:
            for node, other in (("gamma", peer), (peer, "gamma")):
                self.say(node, at, *(f"corosync[9]:   [KNET  ] {text.format(NUMBERS[other])}" for text in texts))

    def flap(self, at, seconds):
        """Take the link of gamma down. Without a length, it stays down."""
        self.link(at, "link: host: {} link: 0 is down", "host: host: {} has no active links")
        if seconds is not None:
            self.link(at + seconds, "rx: host: {} link: 0 is up", "host: host: {} (passive) best link: 0 (pri: 1)")

    def form_ring(self, at, members, change):
        self.rings += 4
        ids = " ".join(str(NUMBERS[node]) for node in members)
        texts = [f"[TOTEM ] A new membership ({ids[0]}.{self.rings:x}) was formed. Members {change}"]
        if change.startswith("left"):
            texts.append(f"[TOTEM ] Failed to receive the leave message. failed: {change.partition(': ')[2]}")
        texts.append(f"[QUORUM] Members[{len(members)}]: {ids}")
        for node in members:
            self.say(node, at, *(f"corosync[9]:   {text}" for text in texts))

    def isolate(self, at, seconds):
        """Let gamma lose its quorum six seconds after its link."""
        self.flap(at, seconds)
        self.form_ring(at + 6, PEERS, "left: 3")
        self.form_ring(at + 6, ("gamma",), "left: 1 2")
        self.say("gamma", at + 6, QUORUM.format("non-primary component and will NOT provide any services."))
        if seconds is not None:
            self.form_ring(at + seconds + 1, NODES, "joined: 1 2 3")
            self.say("gamma", at + seconds + 1, QUORUM.format("primary component and will provide service."))

    def analyze(self, folder, end):
        files = {"alpha/etc/corosync/corosync.conf": corosync()}
        for node, lines in self.lines.items():
            in_order = sorted((*lines, *((at, CRON) for at in (*range(0, end, 600), end))), key=lambda line: line[0])
            texts = (f"{(START + timedelta(seconds=at)).isoformat()} {node} {text}\n" for at, text in in_order)
            files[f"{node}/syslog"] = "".join(texts)
        return case_on_disk(folder, files, logs=False)


def random_storm(chance):
    """Return series of equal flaps with longer ones and isolations in between, and the time at which the logs end."""
    cluster, at = Cluster(), 600
    for _ in range(4):
        seconds, pause = chance.choice((1, 1, 4)), chance.choice((7, 15, 50, 58, 200))
        for _ in range(chance.randrange(1, 25)):
            cluster.flap(at, seconds)
            at += seconds + pause + chance.randrange(3)
        for _ in range(chance.randrange(4)):
            cluster.isolate(at, 12)
            at += chance.choice((20, 45))
        at += chance.choice((0, 0, 900))
    if chance.random() < 0.5:
        cluster.isolate(at, None)
    return cluster, at + 300


def facts_of(case):
    states = (
        state for state in case.history.intervals if state.state in ("inquorate", "unreachable", "network_trouble")
    )
    return {
        "states": [(each.subject, each.state, each.start, each.end, each.fields.get("flaps")) for each in states],
        "findings": [(each.rule, each.nodes, each.start, each.end, each.criticality) for each in case.findings],
        "nodes": [(node.name, node.state) for node in case.at_end.nodes],
        "status": case.summary.status,
        "lines": sum(event.count for event in case.events if event.kind.startswith("knet_link_")),
    }


def fold_early(monkeypatch):
    monkeypatch.setattr(f"{SCAN}.records.HABIT", 2)
    monkeypatch.setattr(f"{SCAN}.state_lines.FEW_FLAPS", 0)


@pytest.mark.parametrize("seed", seeds(12))
def test_folding_changes_no_fact(tmp_path, monkeypatch, seed):
    cluster, end = random_storm(random.Random(seed))
    monkeypatch.setattr(f"{SCAN}.state_lines.FEW_FLAPS", 10**9)
    whole = cluster.analyze(tmp_path / "whole", end)
    fold_early(monkeypatch)
    folded = cluster.analyze(tmp_path / "folded", end)
    assert len(folded.events) < len(whole.events)
    assert facts_of(folded) == facts_of(whole)


@pytest.mark.parametrize("pause", [8, 90])
def test_all_flaps_are_one_finding_with_their_count_and_end(tmp_path, pause):
    cluster = Cluster()
    for number in range(1200):
        cluster.flap(600 + number * pause, 1)
    case = cluster.analyze(tmp_path, 900 + 1200 * pause)
    assert [fields["repeated"] for fields in fields_of(case, "network_trouble")] == ["1200"]
    assert main_failure(case).end.as_datetime() == START + timedelta(seconds=601 + 1199 * pause)
    is_folded = sum(event.kind == "knet_link_down" for event in case.events) < 1200
    assert is_folded == (pause < 60)


def test_two_flaps_minutes_apart_are_no_failure(tmp_path):
    cluster = Cluster()
    for at in (600, 900):
        cluster.flap(at, 1)
    assert cluster.analyze(tmp_path, 1800).summary.status == "no_failure"


def test_a_limit_on_findings_keeps_the_count_and_is_no_damage(tmp_path, monkeypatch):
    monkeypatch.setattr("pveforensics.findings.detect.FINDINGS_PER_RULE", 5)
    cluster = Cluster()
    for number in range(12):
        cluster.isolate(600 + number * 200, 50)
    case = cluster.analyze(tmp_path, 3600)
    assert " 12 times between 01:10 and 01:47" in printed_headline(case)
    assert [incident for incident in case.summary.incidents if incident.category != "risk"] == [leading_incident(case)]
    gaps = [each.text for each in tell_report(make_document(case)).story.statements if each.kind == "unread"]
    assert gaps == ["Not all results are listed, because there are too many."]


def test_losses_around_the_clock_are_no_habit(tmp_path):
    cluster = Cluster()
    for number in range(110):
        cluster.isolate(600 + number * 840, 12)
    case = cluster.analyze(tmp_path, 900 + 110 * 840)
    assert " 110 times between" in case.summary.headline


@pytest.mark.parametrize("crash", [3_000, 9_000], ids=["during the storm", "after it"])
def test_oom_kills_in_a_container_do_not_outrank_a_crash(tmp_path, crash):
    cluster = Cluster()
    for number, at in enumerate(range(600, 8_400, 60), 5000):
        cluster.say(
            "alpha",
            at,
            "kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/150,"
            f"task_memcg=/lxc/150/ns/system.slice/php-fpm.service,task=php-fpm,pid={number},uid=100033",
            f"kernel: Memory cgroup out of memory: Killed process {number} (php-fpm) total-vm:912340kB, anon-rss:498120kB",
        )
    journal = "File /var/log/journal/6204cbff/system.journal corrupted or uncleanly shut down, renaming and replacing."
    cluster.say("gamma", crash + 120, KERNEL, f"systemd-journald[311]: {journal}")
    case = cluster.analyze(tmp_path, 9_600)
    assert "guest-out-of-memory" in {finding.rule for finding in case.findings}
    assert main_failure(case).class_ == "unclean_boot"
