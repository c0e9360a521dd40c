"""Compares the samples with `rrdtool fetch`, on files that rrdtool creates with the definitions of Proxmox VE."""

import math
import random
import shutil
import subprocess

import pytest
from support.bundles.metric_files import DB, archives_of, columns_of, store_from

from pveforensics.metrics.columns import COLUMNS, find_subject

pytestmark = pytest.mark.skipif(not shutil.which("rrdtool"), reason="rrdtool is not installed")

START = 1_773_273_600
END = START + 8 * 86_400
COUNTERS = ("netin", "netout", "diskread", "diskwrite")
SERIES = "pve2-node/a pve2-vm/100 pve2-storage/a/nas pve-node-9.0/a pve-vm-9.0/100 pve-storage-9.0/a/nas"


def rrdtool(command):
    """Run a command of rrdtool and return the lines of its output."""
    output = subprocess.run(["rrdtool", "-"], input=f"{command}\n", capture_output=True, text=True, check=True).stdout
    assert "ERROR" not in output
    return output.splitlines()[:-1]


def record(path, series):
    """Record eight days with a gap, so that the fine archives wrap around and the coarsest has a row."""
    columns = columns_of(series)
    definitions = [f"DS:{name}:{'DERIVE' if name in COUNTERS else 'GAUGE'}:120:0:U" for name in columns]
    definitions += [f"RRA:{function}:0.5:{minutes}:{rows}" for function, minutes, rows in archives_of(series)]
    rrdtool(f"create {path} --start {START} --step 60 {' '.join(definitions)}")
    chance = random.Random(series)
    rows = [
        ":".join([str(at), *(str(chance.getrandbits(10) + 50 * at * (name in COUNTERS)) for name in columns)])
        for at in range(START + 7, END + 119, 119)
        if not END - 1800 < at < END - 1200
    ]
    rrdtool(f"update {path} {' '.join(rows)}")
    return int(rows[-1].partition(":")[0])


def fetch(path, function, step, start, end):
    """Return the known values by time and column."""
    heading, _, *lines = rrdtool(f"fetch {path} {function} -r {step} -s {start} -e {end - 1}")
    return {
        (int(at.rstrip(":")), name): float(number)
        for at, *numbers in map(str.split, lines)
        for name, number in zip(heading.split(), numbers, strict=True)
        if not math.isnan(float(number))
    }


@pytest.mark.parametrize("series", SERIES.split())
def test_values_equal_those_of_rrdtool_fetch(series, tmp_path):
    path = tmp_path / "series"
    updated = record(path, series)
    subject = find_subject(series)
    store = store_from({f"a/{DB}/{series}": path.read_bytes()})
    assert list(COLUMNS[subject.kind])[: len(columns_of(series))] == columns_of(series)
    for function, minutes, rows in archives_of(series):
        if subject.kind == "guest" and (function == "MAX" or minutes > 180):
            continue
        step = 60 * minutes
        end = updated - updated % step
        expected = fetch(path, function, step, end - rows * step, end)
        found = {
            (sample.at.us // 10**6, name): sample.values[quantity] / (100 if name in ("cpu", "iowait") else 1)
            for sample in store.samples(subject, finest_s=step, coarsest_s=step, peaks=function == "MAX")
            for name, quantity in COLUMNS[subject.kind].items()
            if quantity in sample.values
        }
        assert expected
        assert found.keys() == expected.keys()
        assert all(math.isclose(found[key], value, rel_tol=1e-9) for key, value in expected.items())
