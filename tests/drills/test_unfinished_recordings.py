"""A recording that is cut off during a fault shows no recovery from it."""

import pytest
from support.bundles.pve import pack
from support.recordings.index import recording_path

from pveforensics.pipeline import Options, analyze


@pytest.mark.parametrize(
    ("recording", "until", "rule"),
    [
        # pve-cluster starts three seconds after the node has entered emergency mode.
        ("emergency-mode", "2026-12-17T14:24:05Z", "emergency-mode"),
        # The nodes booted after the first errors of the storage, and the errors then resumed.
        ("power-cut-one-node-returns", "2026-12-30T22:57:08Z", "storage-offline"),
    ],
)
def test_a_fault_is_not_over_before_its_repair(recording, until, rule):
    case = analyze([str(recording_path(recording))], pack(), Options(until=until, logs=False))
    (status,) = (incident.status for incident in case.summary.incidents if incident.kind == rule)
    assert status != "recovered"
