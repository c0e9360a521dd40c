"""Each golden report has been judged, and `make golden` points out a verdict that may be out of date."""

from support.checks.report_verdicts import describe_verdicts, hash_reports, known_faults, sendable


def test_each_golden_report_has_exactly_one_verdict():
    assert sorted(verdict.report for verdict in (*known_faults(), *sendable())) == sorted(hash_reports())


def test_each_known_fault_has_a_reason_and_says_whether_a_statement_is_false():
    assert [fault for fault in known_faults() if not fault.reason or fault.false_statement not in ("yes", "no")] == []


def test_only_changed_and_new_reports_are_pointed_out(tmp_path):
    reports = tmp_path / "__snapshots__" / "test_reports"
    reports.mkdir(parents=True)
    for name in ("bad", "bad-changed", "good", "good-changed"):
        (reports / f"test_report[nodes.{name}].txt").write_text("As judged")
    judged = hash_reports(tmp_path)["nodes.bad"]
    (tmp_path / "sendable.tsv").write_text(f"report\tjudged\nnodes.good\t{judged}\nnodes.good-changed\t{judged}\n")
    (tmp_path / "known-faults.tsv").write_text(
        "report\tjudged\tfalse_statement\treason\n"
        f"nodes.bad\t{judged}\tno\tThe fix is missing.\n"
        f'nodes.bad-changed\t{judged}\tyes\t"Ongoing" is wrong.\n'
    )
    for path in (*reports.glob("*changed*"), reports / "test_report_with_ticket[added].txt"):
        path.write_text("Reworded")

    *stale, total = describe_verdicts(tmp_path)

    assert [line.split()[0] for line in stale] == ["nodes.bad-changed", "nodes.good-changed", "ticket.added"]
    assert stale[0].endswith('"Ongoing" is wrong.')
    assert total == "Known faults: 2 of 5 reports cannot be sent, 1 with a false statement."
