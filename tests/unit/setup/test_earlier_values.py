"""The value of a setting at a time follows from the versions of its file on both sides."""

import pytest

from pveforensics.model.changes import ValueSource
from pveforensics.setup.basis import Basis
from pveforensics.setup.versions.differences import FileVersion
from pveforensics.setup.versions.earlier_values import FileHistory
from pveforensics.setup.versions.settings import SettingValue
from pveforensics.timebase import Instant

KEY = ("guest:vm:100", "cores")


def version(source, value, since, until=None):
    return FileVersion(ValueSource(source), {KEY: SettingValue(value)}, Instant(since), Instant(until or since))


@pytest.mark.parametrize(
    ("earlier", "at", "value", "basis"),
    [
        ([], 100, "2", Basis.SHOWN),
        ([], 50, "2", Basis.ASSUMED),
        ([version("baseline", "8", 10, 60)], 50, "8", Basis.SHOWN),
        ([version("baseline", "2", 10, 20)], 50, "2", Basis.SHOWN),
        ([version("baseline", "8", 10, 20)], 50, None, Basis.UNKNOWN),
        ([version("baseline", "8", 60, 70)], 50, "8", Basis.ASSUMED),
        ([version("snapshot", "8", 10)], 50, "2", Basis.ASSUMED),
        ([version("log", "2", 99)], 50, None, Basis.UNKNOWN),
        ([version("log", "8", 10), version("log", "2", 99)], 50, "8", Basis.ASSUMED),
    ],
)
def test_a_value_is_shown_assumed_or_unknown(earlier, at, value, basis):
    collected = FileVersion(ValueSource.FILE, {KEY: SettingValue("2")}, Instant(100))
    history = FileHistory(earlier, collected)

    dated = history.value(KEY, Instant(at))
    assert (dated.value, dated.basis) == (value, basis)
    assert (KEY in history.differences(Instant(at))) is (value != "2")
