"""`make compare-release` prints each difference in findings, lead, status and downtime."""

from compare_release import describe_differences
from release_results import observe, sum_downtimes
from support.recordings.index import recording_path


def test_the_results_of_a_recording_are_its_findings_lead_statuses_and_downtimes():
    results = observe(recording_path("nas-dies"))
    assert results["lead"].startswith("storage-offline on storage:")
    assert results[f"finding {results['lead']} (high)"] == 1
    assert (results["status"], results["status of vm:810"]) == ("recovered", "running")
    assert "unplanned downtime of vm:810" in results


def test_losses_gains_and_changes_are_listed_and_equal_results_are_not():
    old = {"finding a on node:alpha (high)": 1, "lead": "a on node:alpha", "status": "ongoing"}
    new = {"finding b on node:alpha (low)": 2, "lead": "a on node:alpha", "status": "recovered"}
    assert list(describe_differences(old, new)) == [
        "finding a on node:alpha (high): 1 -> none",
        "finding b on node:alpha (low): none -> 2",
        "status: ongoing -> recovered",
    ]


def test_a_bundle_that_fails_in_both_versions_is_listed(tmp_path):
    failed = observe(tmp_path / "missing.tgz")
    (line,) = describe_differences(failed, failed)
    assert line.startswith("error: exit code ")


def test_planned_and_unplanned_periods_of_a_guest_are_summed_apart():
    periods = ((False, 60, 0), (False, 100, 10), (True, 30, 0))
    rows = [{"guest": "vm:100", "planned": plan, "duration_s": length, "uptime_s": up} for plan, length, up in periods]
    assert sum_downtimes({"downtimes": rows}) == {
        "unplanned downtime of vm:100": "150 s",
        "planned downtime of vm:100": "30 s",
    }
