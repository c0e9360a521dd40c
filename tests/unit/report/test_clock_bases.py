"""The sentence on the year names every source, also for the JSON report of an earlier release."""

import pytest

from pveforensics.case import schema
from pveforensics.migration.loading import parse_document
from pveforensics.report.labels import describe_year


def test_files_with_different_sources_of_the_year_are_both_named():
    sentence = describe_year(schema.Node(name="alpha", year_sources=["other_dates", "file_time"]))
    assert "inferred from other dates in the bundle or assumed from the modification time" in sentence


@pytest.mark.parametrize(
    ("basis", "words"),
    [("stated", "include the year"), ("file time", "assumed"), ("upid in line 3", "inferred"), ("unknown", "unknown")],
)
def test_an_older_report_has_only_the_basis(basis, words):
    stored = {"schema": schema.SCHEMA, "nodes": [{"name": "alpha", "year_basis": basis}]}
    assert words in describe_year(parse_document(stored).nodes[0])
