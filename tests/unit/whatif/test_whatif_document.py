"""The document of `whatif` and the post-mortem's line: titles, severities, steps, order and what is unknown."""

import json
from types import SimpleNamespace

import pytest
from msgspec.structs import replace
from support.bundles.whatif_clusters import SampleCluster, SampleGuest

import pveforensics as pf
from pveforensics.common.attempts import STRICT
from pveforensics.outlook.placement.checks import PlacementRow
from pveforensics.report.terminal import terminal_summary
from pveforensics.report.whatif.terminal import whatif_terminal
from pveforensics.whatif.outcome import Fate, GuestOutcome, StartAttempt
from pveforensics.whatif.phrases import count_bad_failures, describe_cell
from pveforensics.whatif.play import ScenarioPlayer

DAY = 86_400
GUESTS = (
    SampleGuest("vm:100", "pve2", "db", storage="local-zfs", replicas={"pve3": 540}),
    SampleGuest("vm:101", "pve3", "web"),
    SampleGuest("ct:200", "pve3", "dns", ha=""),
)
REPLICATED = SampleGuest("vm:100", "pve2", "db", storage="local-zfs", replicas={"pve1": 540, "pve3": 540})
WITHOUT_NAS = "zfspool: local-zfs\n\tpool rpool/data\n\tcontent images,rootdir\n"
LINE = "If corosync link 0 fails on all nodes, the cluster loses quorum"


@pytest.fixture(scope="module")
def bundle(tmp_path_factory):
    return SampleCluster(guests=GUESTS).write(tmp_path_factory.mktemp("bundle"))


@pytest.fixture(scope="module")
def document(bundle):
    return pf.whatif(bundle).document


def scenario_of(document, failure):
    return next(each for each in document.scenarios if each.id == failure)


def test_the_worst_scenario_comes_first_and_the_headline_counts_the_bad_ones(document):
    bad = [each.id for each in document.scenarios if each.ends_badly]
    assert bad == ["link:0", "node:pve2", "cut:pve2", "storage:nas"]
    assert [each.id for each in document.scenarios[:4]] == bad
    assert (
        document.headline
        == "3 of 11 single failures would cause an outage or data loss, not counting the loss of storage nas"
    )
    assert (document.criticality, document.as_of) == ("catastrophic", "2026-03-02T14:07:00.000Z")


def test_a_failing_start_has_a_title_a_cell_and_the_lines_that_prove_it(document):
    scenario = scenario_of(document, "node:pve2")
    [guest] = scenario.guests
    assert scenario.title == "If pve2 fails, VM 100 (db) stays down (no disk on pve1)"
    assert (guest.fate, guest.cause, guest.cell) == ("down", "start_fails", "DOWN: no disk on pve1")
    assert (scenario.votes.quorum, scenario.votes.remaining, scenario.votes.total) == ("kept", 2, 3)
    lines = [document.evidence[key].text for step in guest.steps for key in step.evidence]
    assert any("local-zfs:vm-100-disk-0" in line for line in lines)


def test_a_recovery_and_a_guest_without_ha_are_medium(document):
    scenario = scenario_of(document, "node:pve3")
    assert scenario.criticality == "medium"
    assert {guest.guest: guest.cell for guest in scenario.guests} == {"ct:200": "down, no HA", "vm:101": "pve1, 2 min"}


def test_only_nodes_with_active_ha_are_reset_without_quorum(document):
    steps = [(step.after_s, step.text) for step in scenario_of(document, "link:0").steps]
    assert (0, "All 3 nodes lose quorum with 1 of 3 votes each (2 needed).") in steps
    assert (60, "pve2 and pve3 are fenced by their watchdogs, because HA is active there without quorum.") in steps


@pytest.mark.parametrize(("age_s", "severity", "cell"), [(540, "medium", "9 min"), (40 * DAY, "high", "40 d")])
def test_a_replica_is_bad_once_it_is_older_than_a_day(tmp_path, age_s, severity, cell):
    guest = SampleGuest("vm:100", "pve2", storage="local-zfs", replicas={"pve1": age_s})
    [scenario] = pf.whatif(SampleCluster(guests=(guest,)).write(tmp_path), fail="node:pve2").scenarios
    assert (scenario.criticality, scenario.guests[0].cell) == (severity, f"pve1, 2 min, data {cell} old")


def test_a_start_that_fails_on_only_one_candidate_is_not_stated_as_a_fact(tmp_path):
    cluster = SampleCluster(guests=GUESTS[:1], datacenter="crs: ha=static\n")
    [scenario] = pf.whatif(cluster.write(tmp_path), fail="node:pve2").scenarios
    assert scenario.title == "If pve2 fails, VM 100 (db) may stay down (no disk on pve1)"
    assert (scenario.criticality, scenario.guests[0].candidates) == ("high", ["pve1", "pve3"])
    assert any("static scheduler" in sentence for sentence in scenario.not_known)


def test_a_missing_file_is_named_and_the_line_does_not_claim_that_all_is_well(tmp_path):
    cluster = SampleCluster(guests=(REPLICATED,), links=2, files={"pve1/etc/pve/storage.cfg": None})
    [scenario] = pf.whatif(cluster.write(tmp_path), fail="node:pve2").scenarios
    assert scenario.is_uncertain
    assert any("storage.cfg" in sentence for sentence in scenario.not_known)
    assert "is not certain" in pf.analyze(tmp_path).document.next_failure.text


@pytest.mark.parametrize(
    ("bad", "uncertain", "sentence"),
    [
        (1, 0, "1 of 9 single failures would cause an outage or data loss"),
        (2, 3, "2 of 9 single failures would cause an outage or data loss, and the outcome of 3 more is not certain"),
        (0, 3, "The outcome of 3 of 9 single failures is not certain, and none is known to cause harm"),
    ],
)
def test_uncertain_failures_are_counted_separately(bad, uncertain, sentence):
    assert count_bad_failures(bad, uncertain, 9) == sentence


def test_every_long_output_has_the_line(bundle):
    case = pf.analyze(bundle)
    assert json.loads(case.to_json())["next_failure"]["fail"] == ["link:0"]
    terminal = " ".join(terminal_summary(case.document).split())
    for text in (case.to_html(), case.to_postmortem(), terminal):
        assert LINE in text
    assert "Next time" not in terminal_summary(replace(case.document, next_failure=None))


def test_the_line_says_so_if_every_failure_is_tolerated(tmp_path):
    SampleCluster(guests=(REPLICATED,), links=2, storages=WITHOUT_NAS).write(tmp_path)
    assert pf.analyze(tmp_path).document.next_failure.text == "The cluster tolerates all 11 single failures."


def test_there_is_no_line_without_the_ha_configuration(tmp_path):
    missing = dict.fromkeys(("pve1/etc/pve/ha/resources.cfg", "pve1/etc/pve/ha/manager_status"))
    assert pf.analyze(SampleCluster(guests=GUESTS, files=missing).write(tmp_path)).document.next_failure is None


def test_a_failure_of_the_engine_only_adds_a_note(bundle, monkeypatch):
    monkeypatch.delenv(STRICT, raising=False)
    monkeypatch.setattr(ScenarioPlayer, "play", lambda *_: 1 / 0)
    document = pf.analyze(bundle).document
    assert document.next_failure is None
    assert any("the next failure was not predicted" in note for note in document.notes)


def test_unchecked_memory_is_stated_once_and_makes_no_scenario_uncertain(tmp_path):
    missing = dict.fromkeys(f"pve{number}/proc/meminfo" for number in (1, 2, 3))
    guests = (REPLICATED, SampleGuest("vm:101", "pve1", storage="local-zfs", replicas={"pve2": 540, "pve3": 540}))
    SampleCluster(guests=guests, links=2, storages=WITHOUT_NAS, files=missing).write(tmp_path)
    document = pf.whatif(tmp_path).document
    [note] = [note for note in document.notes if "meminfo" in note]
    assert not any(each.is_uncertain for each in document.scenarios)
    assert any("meminfo" in text for text in scenario_of(document, "node:pve2").not_known)
    assert whatif_terminal(document).count("meminfo") == 1
    assert document.headline == "None of 11 single failures is known to cause harm"
    assert pf.analyze(tmp_path).document.next_failure.text == f"{document.headline}. {note}"


def test_unknowns_of_one_kind_share_a_sentence_in_the_summary(tmp_path):
    guests = (SampleGuest("vm:100", "pve2"), SampleGuest("vm:101", "pve3"))
    document = pf.whatif(SampleCluster(guests=guests, datacenter="crs: ha=static\n").write(tmp_path)).document
    [sentence] = [text for text in document.not_known if "scheduler" in text]
    assert "VM 100 and VM 101" in sentence


def test_the_first_fix_is_for_the_first_scenario_and_a_node_is_named_once(document):
    assert document.scenarios[0].id in document.fixes[0].scenarios
    assert "if pve2 fails or is cut off." in " ".join(whatif_terminal(document).split())


def test_a_step_gives_a_reason_once(document):
    [step] = scenario_of(document, "node:pve2").guest_steps
    assert step.text.count("is replicated to pve3") == 1
    assert "fails for the same reason" in step.text


@pytest.mark.parametrize(("failure", "after_s"), [("node:pve3", 0), ("cut:pve3", 60), ("storage:nas", 0)])
def test_a_guest_that_ha_does_not_move_has_a_time(document, failure, after_s):
    [step] = [step for step in scenario_of(document, failure).guest_steps if "CT 200" in step.text]
    assert step.after_s == after_s


@pytest.mark.parametrize(
    ("row", "cell"), [(PlacementRow.OTHER_PCI_DEVICE, "WRONG DEVICE"), (PlacementRow.FOREIGN_VOLUME, "WRONG DATA")]
)
def test_a_wrong_device_is_told_from_a_wrong_disk(row, cell):
    start = StartAttempt("pve1", SimpleNamespace(row=row, verdict="wrong_data"))
    assert describe_cell(GuestOutcome("vm:100", "pve2", Fate.RESTARTS, "pve1", starts=(start,))) == f"pve1, {cell}"


def test_the_fix_that_keeps_the_most_guests_from_staying_down_comes_first(tmp_path):
    old = SampleGuest("vm:100", "pve2", storage="local-zfs", replicas={"pve1": 40 * DAY, "pve3": 40 * DAY})
    without_disk = [SampleGuest(f"vm:{vmid}", "pve2", storage="local-zfs") for vmid in (101, 102)]
    cluster = SampleCluster(guests=(old, *without_disk), maintenance=("pve3",))
    fixes = pf.whatif(cluster.write(tmp_path), fail="node:pve2").document.fixes
    assert [fix.defuses for fix in fixes] == [["vm:101", "vm:102"], ["vm:100"]]


def test_the_line_names_the_most_urgent_scenario_even_if_only_another_has_a_proven_fix(tmp_path):
    stuck = [SampleGuest(f"vm:{vmid}", "pve2", storage="undefined") for vmid in (101, 102)]
    SampleCluster(guests=(SampleGuest("vm:100", "pve3", storage="local-zfs"), *stuck), links=2).write(tmp_path)
    first = pf.whatif(tmp_path).scenarios[0]
    assert (first.id, any(fix.proven for fix in first.fixes)) == ("node:pve2", False)
    assert pf.analyze(tmp_path).document.next_failure.text.startswith(first.title)


@pytest.mark.parametrize(
    ("options", "ending"),
    [({"onboot": 1}, ""), ({}, " It must then be started manually, because `onboot` is not set.")],
)
def test_a_guest_without_ha_is_down_during_a_reboot(tmp_path, options, ending):
    cluster = SampleCluster(guests=(SampleGuest("vm:100", "pve2", "db", ha="", options=options),))
    [step] = pf.whatif(cluster.write(tmp_path), fail="reboot:pve2").scenarios[0].guest_steps
    assert step.text == f"VM 100 (db): The guest is down during the reboot of pve2.{ending}"


def test_frozen_guests_share_a_sentence_that_holds_for_each(tmp_path):
    cluster = SampleCluster(guests=(SampleGuest("vm:100", "pve2"), SampleGuest("vm:101", "pve2")))
    [step] = pf.whatif(cluster.write(tmp_path), fail="reboot:pve2").scenarios[0].guest_steps
    assert step.text.endswith("Each guest stays down until pve2 is back, because HA has frozen it.")


def test_a_node_that_is_only_assumed_to_be_online_is_named(document, tmp_path):
    without_status = SampleCluster(files={"pve1/etc/pve/ha/manager_status": None}).write(tmp_path)
    assumption = "pve1, pve2 and pve3 are assumed to be online"
    assert assumption in repr(pf.whatif(without_status).document)
    assert assumption not in repr(document)


def predict_with_accepted(folder, cluster, entries):
    (folder / "ok.yaml").write_text(entries)
    return pf.analyze(cluster.write(folder / "bundle"), accept=folder / "ok.yaml").document.next_failure.text


def test_the_line_leaves_out_accepted_risks_and_names_the_next_worst(tmp_path):
    guests = (SampleGuest(sid, "pve2", storage="local-zfs") for sid in ("vm:100", "vm:101"))
    cluster = SampleCluster(guests=tuple(guests), storages=WITHOUT_NAS)
    link = "- {rule: one-corosync-link, reason: known}\n"
    disks = "- {rule: no-disk-on-candidate, reason: known}\n"
    text = predict_with_accepted(tmp_path, cluster, link)
    assert text.startswith("If pve2 fails, VM 100 and VM 101")
    assert text.endswith("not counting accepted risks.")
    text = predict_with_accepted(tmp_path, cluster, link + disks)
    assert text == "The cluster tolerates all 10 single failures, except for accepted risks."
