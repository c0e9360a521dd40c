"""What the page answers: which incident leads, and how many nodes and guests are told."""

import copy
import re

import cases
from cases import first_sentence
from msgspec.structs import replace

from pveforensics.case import document, schema
from pveforensics.model import Headline, Link
from pveforensics.report.answers.cards import telling_lines
from pveforensics.report.answers.headline import plain_text
from pveforensics.report.answers.importance import IncidentView, find_risks, lead_incident, view_incidents
from pveforensics.report.answers.kinds import IncidentKind
from pveforensics.report.answers.moments import find_moments
from pveforensics.report.answers.older import complete_document
from pveforensics.report.answers.present import ClusterNow, count_nodes
from pveforensics.report.answers.summary import summarize
from pveforensics.report.phrases import count_named_nodes


def test_of_the_same_trouble_on_one_node_the_last_leads_even_if_it_hit_fewer_guests():
    views = view_incidents(document.make_document(cases.fenced()))
    first = lead_incident(views)
    later = copy.copy(first)
    later.start += 60_000_000
    later.weight -= 12
    assert lead_incident((*views, later)) is later
    later.weight -= 30
    assert lead_incident((*views, later)) is first


def test_a_long_row_of_node_names_is_counted():
    names = ["n1", "n10", *(f"n{k}" for k in range(2, 10))]
    assert (
        count_named_nodes("n1 and the others (n10 n2 n3 n4 n5 n6 n7) are apart", names)
        == "n1 and the others (7 nodes) are apart"
    )
    assert count_named_nodes("n1, n2, n3, n4, n5 and n6 run", names) == "6 nodes run"
    assert count_named_nodes("n1, n2 and n3 run", names) == "n1, n2 and n3 run"
    assert count_named_nodes("a, b, a, b, a, b, a", ["a", "b"]) == "a, b, a, b, a, b, a"


def test_the_logs_of_the_only_node_are_not_counted():
    whole = document.make_document(cases.fenced())

    def missing(*nodes):
        return summarize(
            replace(whole, nodes=[replace(whole.nodes[0], name=name, in_bundle=False) for name in nodes])
        ).answers[-1]

    assert (missing("unknown").short, missing("unknown").more) == ("The logs of this node.", "")
    assert (missing("a", "b").short, missing("a", "b").more) == ("The logs of a and b.", "0 of 2 nodes sent theirs.")


def test_a_node_without_a_log_runs_if_those_with_one_count_it_as_a_member_to_the_end():
    whole = document.make_document(cases.fenced())
    names = [node.name for node in whole.nodes]
    there = schema.Group(nodes=names, quorate=True)
    silent = replace(whole.nodes[-1], boots=[], coverage=[])

    def state(*groups, end=None, node=silent):
        parts = [schema.Partition(groups=list(groups), end=end)]
        return ClusterNow(replace(whole, nodes=[*whole.nodes[:-1], node], partitions=parts)).nodes[node.name]

    assert state(there) == "runs"
    assert state(schema.Group(nodes=names[:-1]), schema.Group(nodes=[silent.name])) == "unknown"
    assert state(replace(there, quorate=False)) == "unknown"
    assert state(there, end="2026-03-14T02:00:00Z") == "unknown"
    wrote = replace(silent, coverage=whole.nodes[0].coverage)
    assert state(there, node=wrote) == "unknown"  # it was a member when it wrote its last line


def test_nodes_that_lists_of_members_alone_tell_are_counted():
    whole = document.make_document(cases.fenced())
    apart = [schema.Group(nodes=["alpha", "node7"]), schema.Group(nodes=["node8", "node9"])]
    unnamed = replace(whole, nodes=whole.nodes[:1], partitions=[schema.Partition(groups=apart)])
    assert count_nodes(unnamed) == 1
    unnamed = replace(unnamed, cluster=schema.Cluster())
    assert count_nodes(unnamed) == 4
    assert "1 of 4 nodes sent logs." in summarize(unnamed).answers[-1].more


def test_a_document_without_steps_gets_them_from_its_findings():
    whole = document.make_document(cases.fenced())
    look = schema.Remedy(step="look", text="The links as corosync sees them", command="corosync-cfgtool -n")
    mend = schema.Remedy(step="press", text="Ask for a third vote", command="pvecm qdevice setup 192.0.2.50")
    findings = [replace(finding, headline=Headline(), remedies=[look, mend]) for finding in whole.findings]
    older = complete_document(replace(whole, findings=findings, steps=[]))
    assert [step.remedy.text for step in older.steps] == [
        "Look at the links as corosync sees them",
        "Ask for a third vote",
    ]
    assert older.steps[0].findings == [
        finding.id for finding in sorted(findings, key=lambda each: each.class_ == "misconfiguration")
    ]
    assert older.steps[1].remedy.command == ""
    assert complete_document(older) is older


def test_the_verb_tells_whether_it_was_or_still_is():
    whole = document.make_document(cases.fenced())

    def sentence(says):
        headline = Headline(subject="Disk sda of alpha", says=says)
        finding = replace(whole.findings[0], class_="hardware_error", headline=headline, end=None)
        return first_sentence(replace(whole, findings=[finding], incidents=[]))

    assert re.match(r"Disk sda of alpha has been failing since \d\d:\d\d ", sentence("is failing"))
    assert re.match(r"Disk sda of alpha failed at \d\d:\d\d ", sentence("failed"))


def test_lost_data_is_told_beside_a_guest_that_is_still_off():
    whole = document.make_document(cases.fenced())
    (incident,) = (each for each in whole.incidents if each.impact.guests)
    (files,) = incident.impact.guests
    old = replace(files, data_age_s=787_117.0)
    off = replace(files, guest="vm:105", name="", down_to=None, node_after="")
    impact = replace(incident.impact, guests=[old, off])
    told = first_sentence(
        replace(
            whole, incidents=[replace(each, impact=impact) if each is incident else each for each in whole.incidents]
        )
    )
    assert told.endswith("; files (vm 100) runs on data 9 days old, vm 105 is still off.")


def test_the_moments_of_an_old_cause_leave_out_what_lay_between():
    whole = document.make_document(cases.fenced())
    view = lead_incident(view_incidents(whole))
    cause = replace(
        whole.findings[0], id="f-old", class_="replication_failure", start="2026-03-05T02:00:00.000Z", end=None
    )
    between = replace(
        next(each for each in whole.intervals if each.state == "inquorate"),
        start="2026-03-09T02:00:00.000Z",
        end="2026-03-09T02:05:00.000Z",
    )
    doc = replace(whole, intervals=[*whole.intervals, between])
    found = find_moments(doc, IncidentView(view.incident, (*view.findings, cause)))
    assert len(found) == 1 + len(find_moments(whole, view))
    assert found[0].short == cause.title


def test_a_node_whose_corosync_stops_has_no_quorum_again():
    whole = document.make_document(cases.fenced())
    ends = {"stopped": "alpha stops corosync", "gained": "alpha has quorum again"}
    for closed_by, told in ends.items():
        intervals = [replace(each, fields={**each.fields, "closed_by": closed_by}) for each in whole.intervals]
        moments = {each.short for each in summarize(replace(whole, intervals=intervals)).moments}
        assert moments & set(ends.values()) == {told}


def test_one_storage_that_two_nodes_missed_is_one_moment_and_no_setting_of_corosync_is_its_risk():
    whole = document.make_document(cases.fenced())
    first, *_ = whole.findings
    missed = [
        replace(
            first,
            id=f"f-{node}",
            rule="nas",
            class_="storage_failure",
            title=f"nas did not respond to {node}",
            nodes=[node],
            headline=Headline(subject="Storage nas", says=f"did not respond to {node}"),
        )
        for node in ("alpha", "beta")
    ]
    setting = replace(
        first, id="f-ring", rule="ring", class_="misconfiguration", criticality="medium", start=None, end=None
    )
    incident = replace(whole.incidents[0], root=missed[0].id, findings=[each.id for each in missed])
    summary = summarize(replace(whole, findings=[*missed, setting], incidents=[incident]))
    assert [each.short for each in summary.moments if "nas" in each.short] == ["nas did not respond to alpha and beta"]
    assert find_risks(summary.doc, summary.lead) == ()
    assert find_risks(summary.doc, None) == (setting,)


def test_a_node_is_not_back_because_the_corosync_that_missed_it_ended():
    whole = document.make_document(cases.fenced())
    silent = replace(whole.nodes[-1], boots=[], coverage=[])
    end = "2026-03-14T02:30:00.000Z"
    loss = schema.Interval(
        subject=f"node:{silent.name}",
        state="unreachable",
        node=silent.name,
        start="2026-03-14T02:13:00.000Z",
        end=end,
        fields={"side": "quorate"},
    )
    run = schema.Interval(subject="service:corosync@alpha", state="running", node="alpha", end=end)

    def state(*intervals):
        return ClusterNow(
            replace(whole, nodes=[*whole.nodes[:-1], silent], partitions=[], intervals=list(intervals))
        ).nodes[silent.name]

    assert state(loss) == "runs"
    assert state(loss, run) == "unknown"


def test_a_node_that_only_a_lonely_one_misses_still_runs():
    whole = document.make_document(cases.fenced())
    gone = schema.Interval(
        subject="node:beta",
        state="unreachable",
        node="beta",
        start="2026-03-14T02:50:00.000Z",
        end=None,
        fields={"side": "inquorate"},
    )
    assert ClusterNow(replace(whole, intervals=[*whole.intervals, gone])).nodes["beta"] == "runs"
    gone = replace(gone, fields={"side": "quorate"})
    assert (
        ClusterNow(replace(whole, intervals=[*whole.intervals, gone])).nodes["beta"] == "runs"
    )  # its own log goes on for long
    gone = replace(gone, start=next(node.coverage[-1].end for node in whole.nodes if node.name == "beta"))
    assert ClusterNow(replace(whole, intervals=[*whole.intervals, gone])).nodes["beta"] == "unknown"


def row_of(summary, fold, what):
    (found,) = (row.more for each in summary.rest if each.title == fold for row in each.rows if row.what == what)
    return found


def test_what_lines_without_a_time_tell_is_not_said_to_go_on():
    whole = document.make_document(cases.fenced())

    def again(says):
        headline = Headline(subject="Storage nas", says=says)
        finding = replace(whole.findings[0], class_="storage_failure", headline=headline, start=None, end=None)
        return summarize(replace(whole, findings=[finding], incidents=[])).answers[0].short

    assert again("is offline") == "It has not ended yet."
    assert again("was offline") != "It has not ended yet."


def test_trouble_that_goes_on_is_no_moment_in_the_form():
    whole = document.make_document(cases.fenced())
    finding = replace(whole.findings[0], class_="storage_failure", end=None)
    summary = summarize(replace(whole, findings=[finding], incidents=[]))
    assert row_of(summary, "Post-mortem form", "Impact").endswith("; no end in the logs")


def test_a_guest_that_somebody_rolled_back_is_told_where_nothing_failed():
    back = schema.Change(
        at="2026-03-14T02:12:03.000Z", node="alpha", what="vm 101 rolled back to a snapshot", kind="task"
    )
    other = replace(back, what="vm 102 rolled back to a snapshot")
    calm = replace(document.make_document(cases.fenced()), findings=[], incidents=[], unexplained=[])
    assert "; vm 101 was rolled back to a snapshot on 14 March at 03:12" in plain_text(
        summarize(replace(calm, changes=[back])).sentence
    )
    assert "rolled back" not in plain_text(
        summarize(replace(calm, changes=[back, other])).sentence
    )  # tests do so with many


def test_changes_are_counted_from_the_week_before_the_end_of_logs_in_which_nothing_failed():
    whole = document.make_document(cases.fenced())
    old, new = (
        schema.Change(at=f"2026-{day}T10:00:00.000Z", node="alpha", what=f"corosync {day}")
        for day in ("01-05", "03-12")
    )
    changed = summarize(replace(whole, findings=[], incidents=[], changes=[old, new])).answers[1]
    assert changed.short == "Corosync 03-12,"
    assert "more change" not in changed.more


def test_data_of_guests_that_are_old_in_different_ways_is_told_as_a_range():
    whole = document.make_document(cases.fenced())
    (incident,) = (each for each in whole.incidents if each.impact.guests)
    (files,) = incident.impact.guests
    old = [replace(files, guest=f"vm:{100 + k}", data_age_s=age) for k, age in enumerate((600.0, 10_000.0))]
    hit = replace(incident, impact=replace(incident.impact, guests=old))
    told = first_sentence(replace(whole, incidents=[hit if each is incident else each for each in whole.incidents]))
    assert "run on data up to 3 hours old" in told


def test_a_fenced_node_that_is_restarted_on_purpose_soon_after_is_not_reset_twice():
    whole = document.make_document(cases.fenced())
    ends = [
        schema.Interval(
            subject="node:alpha",
            state="ended",
            node="alpha",
            start=f"2026-03-14T02:{minute}:11.000Z",
            fields={"manner": manner},
        )
        for minute, manner in (("11", "unclean"), ("17", "clean"))
    ]
    told = [each.short for each in summarize(replace(whole, intervals=[*whole.intervals, *ends])).moments]
    assert told.count("alpha is reset (fenced)") == 1
    assert "alpha goes off" in told


def test_a_node_whose_log_ends_with_its_reset_is_not_called_back():
    boot = schema.Boot(start=None, end="2026-03-14T02:14:09.000Z", manner="open")
    found = schema.Event(id="ev-1", kind="softdog_reboot", node="alpha", at="2026-03-14T02:14:09.000Z")
    whole = document.make_document(cases.fenced())
    node = replace(next(each for each in whole.nodes if each.name == "alpha"), boots=[boot])
    others = [each for each in whole.nodes if each.name != "alpha"]
    assert ClusterNow(replace(whole, nodes=[node, *others], events=[found], findings=[])).nodes["alpha"] == "unknown"
    assert ClusterNow(replace(whole, nodes=[node, *others], events=[], findings=[])).nodes["alpha"] == "runs"


def test_nodes_that_were_stopped_one_after_the_other_were_not_all_stopped_when_the_last_one_was():
    whole = document.make_document(cases.planned())
    stop = whole.findings[0]
    at = {"beta": "2026-03-01T02:10:00.000Z", "alpha": "2026-03-14T02:10:00.000Z", "gamma": "2026-03-14T02:18:00.000Z"}
    told = first_sentence(
        replace(whole, findings=[replace(stop, nodes=[node], start=start) for node, start in at.items()])
    )
    assert "between" in told
    assert "gamma" in told
    assert "beta" not in told


def test_what_fails_only_as_long_as_a_node_is_off_on_purpose_does_not_lead():
    whole = document.make_document(cases.planned())
    stop = whole.findings[0]

    def told(**more):
        cost = {
            "class_": "replication_failure",
            "criticality": "medium",
            "start": "2026-03-14T02:11:00.000Z",
            "end": "2026-03-14T02:12:00.000Z",
        }
        found = replace(stop, id="f-cost", rule="cost", title="The copy failed", **{**cost, **more})
        incident = replace(whole.incidents[0], findings=[stop.id, found.id], links=[Link(stop.id, found.id)])
        return first_sentence(replace(whole, findings=[stop, found], incidents=[incident]))

    assert told().startswith("Nothing failed: alpha ")
    for grave in (
        {"end": None},
        {"end": "2026-03-14T02:50:00.000Z"},
        {"criticality": "high"},
        {"class_": "quorum_loss"},
    ):
        assert told(**grave).startswith("The copy failed")


def test_guests_that_ha_started_elsewhere_are_told_where_nothing_failed():
    whole = document.make_document(cases.planned())

    def told(after, end="2026-03-14T02:16:00.000Z"):
        fields = {"state": "recovery", "node_before": "alpha", "node_after": after}
        down = [
            schema.Interval(subject=f"guest:vm:{number}", state="down", end=end, fields=fields) for number in (110, 20)
        ]
        hit = summarize(replace(whole, intervals=down)).answers[2]
        return f"{hit.short} {hit.more}"

    assert told("beta") == "Nobody for long: HA started vm 20 and vm 110 on other nodes."
    assert told("alpha") == "Nobody, as far as the logs show."
    assert told("", end=None) == "Not known: the logs do not show that HA started vm 20 and vm 110 again."


def test_a_change_after_the_last_line_of_a_node_that_went_down_came_before_its_end():
    whole = document.make_document(cases.fenced())
    lost = replace(
        whole.findings[0],
        class_="unclean_boot",
        nodes=["alpha"],
        start="2026-03-14T02:12:00.000Z",
        end="2026-03-14T02:40:00.000Z",
    )
    died = schema.Boot(start=None, end=lost.start, next_start=lost.end, manner="unclean")
    nodes = [replace(each, boots=[died]) if each.name == "alpha" else each for each in whole.nodes]
    changes = [schema.Change(at="2026-03-14T02:12:03.000Z", node="alpha", what="kernel 6.8 installed", kind="kernel")]
    changed = summarize(replace(whole, nodes=nodes, events=[], findings=[lost], incidents=[], changes=changes)).answers[
        1
    ]
    assert changed.short == "Kernel 6.8 installed,"


def test_a_sentence_about_all_nodes_begins_with_a_capital_and_one_about_a_node_with_its_name():
    whole = document.make_document(cases.fenced())
    names = [node.name for node in whole.nodes]
    lost = replace(
        whole.findings[0],
        class_="quorum_loss",
        guests=[],
        headline=Headline(says="has no quorum", many="have no quorum"),
    )

    def told(*nodes):
        return first_sentence(replace(whole, findings=[replace(lost, nodes=list(nodes))], incidents=[]))

    assert len(names) == 3
    assert told(*names).startswith("All 3 nodes ")
    assert told(names[0]).startswith(f"{names[0]} ")


def test_a_row_of_incidents_names_whom_it_is_about():
    view = lead_incident(view_incidents(document.make_document(cases.fenced())))

    def row(subject):
        told = copy.copy(view)
        told.head = replace(
            view.head,
            nodes=["beta"],
            title="a claim",
            headline=schema.Headline(subject=subject, says="runs on old data"),
        )
        return told

    assert IncidentKind([row("vm:100")], None).what == "vm 100 runs on old data"
    assert IncidentKind([row("vm:100"), row("vm:101")], None).what == "a claim"
    assert IncidentKind([row("")], None).what == "beta runs on old data"


def test_a_node_that_was_switched_off_and_taken_out_of_the_cluster_is_not_missing():
    whole = document.make_document(cases.fenced())
    off = schema.Boot(start=None, end="2026-03-14T02:14:09.000Z", manner="clean")
    nodes = [replace(each, boots=[off]) if each.name == "alpha" else each for each in whole.nodes]
    members = [schema.Member(name=each.name) for each in nodes]
    there = ClusterNow(replace(whole, nodes=nodes, cluster=replace(whole.cluster, members=members)))
    removed = ClusterNow(replace(whole, nodes=nodes, cluster=replace(whole.cluster, members=members[1:])))
    assert members[0].name == "alpha"
    assert (there.nodes["alpha"], "alpha" in removed.nodes, there.every - removed.every) == ("off", False, 1)


def test_a_line_that_proves_two_findings_is_shown_once():
    whole = document.make_document(cases.fenced())
    for finding in whole.findings:
        assert telling_lines(whole, [finding, finding]) == telling_lines(whole, [finding])
