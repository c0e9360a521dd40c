"""The failures in "What happened", and the sentences that follow its list."""

from msgspec.structs import replace
from small_cases import NIC_HANG, NO_QUORUM, account, at, chain, downtime, finding, line, meant, node, rebooted, reset
from support.checks.case_facts import explanation_of, listed_row, listed_rows, time_of_day

from pveforensics.model import Cause, Course, Criticality, GuestEffect, Headline, Interval, Reason
from pveforensics.rulepack.traits import shipped_traits
from pveforensics.summary.clauses import in_mid_sentence
from pveforensics.timebase import Meaning


def nic_hang(start=540, **keys):
    return finding(
        start=start, end=start, rule="nic", class_="network_failure", course=Course.EVENT, headline=NIC_HANG, **keys
    )


def single_link():
    setting = (line("alpha", None, "corosync.conf"),)
    return finding(
        start=None,
        end=None,
        rule="one-corosync-link",
        class_="misconfiguration",
        criticality=Criticality.MEDIUM,
        title="Corosync has only one link",
        headline=Headline(),
        evidence=setting,
        proof=setting,
    )


def listed(case):
    return [(time_of_day(row.at), row.bound, row.text) for row in listed_rows(case) if row.kind == "failure"]


def unknown(case):
    return [*explanation_of(case, "question", "next_test"), *case.summary.gaps]


def test_the_chain_runs_from_the_first_fault_to_the_failure():
    case = account(nic_hang(), finding(start=560, end=700))
    assert listed(case) == [("02:09:00", "exact", "NIC eno1 hung."), ("02:09:20", "exact", "alpha lost quorum.")]
    assert [row.evidence[0] for row in listed_rows(case)[:2]] == [line("alpha", 540), line("alpha", 560)]


def test_a_time_that_is_only_a_bound_leaves_the_sentence_plain():
    fence = account(meant(reset(), Meaning.LAST_LINE_BEFORE_LOSS), nodes=[rebooted("alpha")])
    assert listed(fence) == [("02:10:00", "earliest", "alpha was reset by its watchdog.")]
    timeout = account(meant(finding(), Meaning.DETECTED))
    assert listed(timeout) == [("02:10:00", "latest", "alpha lost quorum.")]


def test_a_hedged_row_is_only_a_guess():
    case = account(nic_hang(), finding(start=560, end=700, confidence=0.7))
    assert [row.basis for row in listed_rows(case)[:2]] == ["logged", "inferred"]


def test_only_the_main_failure_adds_its_consequence_and_its_mechanism():
    def with_sentences(failure, name):
        return replace(
            failure, headline=replace(failure.headline, consequence=f"{name} hurt.", mechanism=f"{name} works.")
        )

    case = account(with_sentences(nic_hang(), "Cause"), with_sentences(finding(start=560, end=700), "Effect"))
    assert [text for _, _, text in listed(case)] == ["NIC eno1 hung.", "alpha lost quorum. Effect hurt."]
    assert explanation_of(case, "mechanism") == ["Effect works."]


def test_the_question_of_a_rule_replaces_the_general_one():
    causes = (Cause("unknown", 0.5, decided_by="the switch log"),)
    case = account(finding(causes=causes, headline=replace(NO_QUORUM, question="Who pulled the cable.")))
    assert unknown(case) == ["Who pulled the cable."]


def test_a_failed_first_start_is_told_with_its_reason():
    headline = Headline(about="guests", says="could not be started", because="bridge vmbr1 did not exist")
    keys = {"rule": "start-fails", "class_": "ha_failure", "course": Course.EVENT, "guests": ("vm:105",)}
    findings = (reset(), finding("gamma", 650, 650, headline=headline, **keys))
    case = account(
        *findings, incidents=chain(*findings), intervals=downtime("vm:105", 600, 680), nodes=[rebooted("alpha")]
    )
    assert listed_row(case, "VM 105 could not be started because bridge vmbr1 did not exist").at == at(650)


def test_rows_of_one_second_stand_alone_and_the_cause_comes_first():
    rows = listed_rows(account(nic_hang(), finding(start=540)))
    assert [row.text for row in rows] == ["NIC eno1 hung.", "alpha lost quorum.", "alpha regained quorum."]


def test_a_hang_of_guests_is_told_once():
    headline = Headline(about="guests", says="stopped responding")
    hang = finding(class_="service_failure", guests=("vm:105",), headline=headline, impact=GuestEffect("hung"))
    assert listed(account(hang)) == [("02:10:00", "exact", "VM 105 stopped responding.")]


def test_a_logged_event_is_a_fact_whatever_it_means():
    doubtful = finding(confidence=0.6)
    logged = replace(doubtful, headline=replace(NO_QUORUM, logged=True))
    assert listed_rows(account(doubtful))[0].text == "It is possible that alpha lost quorum."
    assert listed_rows(account(logged))[0].text == "alpha lost quorum."
    assert account(logged).summary.headline.startswith("alpha lost quorum")


def test_an_open_cause_is_named_with_what_would_settle_it():
    causes = (Cause("unknown", 0.5, decided_by="the switch log"),)
    case = account(finding(causes=causes))
    assert unknown(case) == ["Why alpha lost quorum.", "To determine the cause, check the switch log."]


def test_advice_on_a_likely_cause_follows_the_name_of_what_is_unknown():
    link_errors = Reason("the NIC had errors", 3.0, (line("alpha", 590),))
    case = account(finding(causes=(Cause("network", 0.8, (link_errors,), decided_by="the switch log"),)))
    assert unknown(case) == ["The exact cause.", "To determine the cause, check the switch log."]


def test_a_missing_log_is_among_the_unknowns():
    no_log = Interval("node:gamma", "no_log", None, None, {"logs": "none"})
    case = account(finding(), nodes=[node("gamma", log_end=None)], intervals=[no_log])
    assert unknown(case) == ["Whether anything else failed at that time.", "The bundle has no logs from gamma."]


def test_a_risk_explains_an_outage_but_not_a_fault_without_one():
    with_outage = account(nic_hang(), finding(start=560), single_link())
    assert explanation_of(with_outage, "contributing") == ["Corosync has only one link."]
    assert explanation_of(account(nic_hang(), single_link()), "contributing") == []


def test_a_second_link_would_not_have_helped_against_a_wrong_key():
    wrong_key = replace(nic_hang(), traits=shipped_traits("corosync-key-differs"))
    assert explanation_of(account(wrong_key, finding(start=560), single_link()), "contributing") == []


def test_only_a_common_word_loses_its_capital():
    clauses = ("Storage nas was offline", "NIC eno1 hung", "Ceph was full", "Merlin lost quorum")
    lowered = [in_mid_sentence(clause, {"Merlin"}) for clause in clauses]
    assert lowered == ["storage nas was offline", *clauses[1:]]


def test_failed_replication_explains_the_old_data_and_not_the_outage():
    keys = {"course": Course.EVENT, "criticality": Criticality.MEDIUM}
    job = finding(
        start=10,
        end=10,
        rule="job",
        class_="replication_failure",
        headline=Headline(subject="Job 7-0", about="thing", says="failed"),
        **keys,
    )
    fence = reset(start=3000, end=3100)
    old_data = finding("beta", 3080, 3080, rule="old-data", class_="ha_replication_mismatch", **keys)
    incidents = chain(job, fence, old_data, links=[(job, old_data), (fence, old_data)])
    case = account(job, fence, old_data, incidents=incidents, nodes=[rebooted("alpha", 3000, 3100)])
    assert explanation_of(case, "contributing") == []
    assert any(
        text.startswith("The replica was out of date because job 7-0 failed") for text in explanation_of(case, "data")
    )
