"""With fewer files, a redacted report still has none of the names that the whole collection reveals."""

import functools
import json
import re

import pytest
from support.checks.less_evidence import is_in_plain_bundle, write_reduced
from support.recordings.index import recording_path

import pveforensics
from pveforensics.bundle.inputs import open_bundles
from pveforensics.redaction.name_map import read_map
from pveforensics.redaction.redactor import Redactor
from pveforensics.redaction.words import is_ordinary
from pveforensics.sources.read import read_sources

RECORDINGS = ("corosync-switch-rebooted", "fenced-after-corosync-stop")
KINDS = ("cluster", "host", "guest", "storage", "pool", "user", "group", "net")


def is_system_log(path):
    return "/var/log/journal/" in path or "/var/log/syslog" in path


@functools.cache
def names_in_collection(recording):
    redactor = Redactor(read_map(None))
    with open_bundles([str(recording_path(recording))]) as bundle:
        redactor.learn_sources(read_sources(bundle, (), skips_logs=True))
    found = redactor.collector.found
    assert found["cluster"]
    return {name for kind in KINDS for name in found[kind] if not is_ordinary(name)}


@pytest.mark.parametrize("keeps", [is_in_plain_bundle, is_system_log])
@pytest.mark.parametrize("recording", RECORDINGS)
def test_a_part_of_a_collection_leaks_no_name(tmp_path, recording, keeps):
    bundle = write_reduced(recording_path(recording), tmp_path / "part.tar", keeps)
    report = pveforensics.analyze(bundle, redact=True).to_json()
    assert json.loads(report)["evidence"]
    names = "|".join(map(re.escape, names_in_collection(recording)))
    assert set(re.findall(rf"(?<![a-z0-9])(?:{names})(?![a-z0-9])", report.lower())) == set()
