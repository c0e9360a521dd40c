"""The JSON Schema accepts the reports of all releases and rejects damaged ones."""

import json

import pytest
from jsonschema import Draft202012Validator
from support.shared_cases import demo_json
from typer.testing import CliRunner

from pveforensics.cli import app

LATER_KEYS = ("summary", "at_end", "impact", "story", "steps", "unexplained", "redaction")


@pytest.fixture(scope="module")
def validator():
    return Draft202012Validator(json.loads(CliRunner().invoke(app, ["schema"]).stdout))


@pytest.fixture(scope="module")
def report():
    return json.loads(demo_json())


def shortened(report):
    """Return the report without the long lists that take most of the time to validate."""
    return report | {"events": [], "checks": [], "log_excerpts": [], "sources": [], "evidence": {}, "intervals": []}


def test_the_schema_is_valid_and_describes_every_object(validator):
    schema = validator.schema
    Draft202012Validator.check_schema(schema)
    parts = schema["$defs"] | schema["properties"]
    assert [name for name, part in parts.items() if "description" not in part] == []


def test_a_report_is_valid_also_with_fewer_or_more_keys_of_other_releases(validator, report):
    validator.validate(report)
    validator.validate({key: value for key, value in shortened(report).items() if key not in LATER_KEYS} | {"later": 1})


@pytest.mark.parametrize(
    "damage", [{"confidence": "sure"}, {"confidence": 2}, {"criticality": "bad"}, {"class": "x"}, {"start": "today"}]
)
def test_a_wrong_value_is_rejected(validator, report, damage):
    (error,) = validator.iter_errors(shortened(report) | {"findings": [report["findings"][0] | damage]})
    assert list(error.path) == ["findings", 0, *damage]


def test_a_missing_key_is_rejected(validator, report):
    assert not validator.is_valid({key: value for key, value in shortened(report).items() if key != "findings"})
    assert not validator.is_valid(shortened(report) | {"findings": [{"id": "f-1"}]})
