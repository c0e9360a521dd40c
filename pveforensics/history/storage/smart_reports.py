"""Decides which values of a SMART report show a damaged or worn-out disk."""

import re
from collections.abc import Iterator, Mapping
from itertools import islice
from typing import NamedTuple

SECTORS = {"pending": "pending sectors", "uncorrectable": "offline uncorrectable sectors"}

_MANY = 100
_VERY_MANY = 500
"""Working disks often have some reallocated sectors. Below this count, the disk's own rating must have fallen too."""
_PACKED = 1 << 16
"""From this size on, a raw value may be several numbers in one."""
_UNWORN_VALUES = (0, 100, 120, 200, 252, 253)
"""The normalized values with which attributes begin. 0 stands for one that is not rated."""
_HALF_WORN = 50
_IMPOSSIBLE = 1 << 32
"""No disk that still responds has counted this many bad sectors."""
_GOOD_RATES = range(100, 121)
"""The normalized values of a healthy SSD that stores an error rate instead of a count."""
_UNRATED = 255
"""Older Intel SSDs have this percentage in their device statistics, however little they are worn."""
_COUNT_USED_LIFE = ("UV400", "UV500")
"""In these Kingston models, the raw value of attribute 231 is the used life. In others, it is the remaining life."""


class SmartProblem(NamedTuple):
    """A bad value in a SMART report: its `name`, its kind, and a description."""

    name: str
    how: str
    detail: str


def smart_problems(fields: Mapping[str, str]) -> Iterator[SmartProblem]:
    """Yield the values of a SMART report that indicate a problem."""
    health = fields.get("health", "")
    if health and not health.upper().startswith(("PASSED", "OK", "UNKNOWN")):
        yield SmartProblem("health", "failing", f"SMART health {health.rstrip('!')}")
    if fields.get("failing"):
        yield SmartProblem("failing", "failing", f"{fields['failing']} has crossed its failure threshold")
    if int(fields.get("warning") or "0", 0):
        yield SmartProblem("warning", "failing", f"critical warning {fields['warning']}")
    if _number(fields, "used") >= 100:
        yield SmartProblem("used", "worn", f"{fields['used']}% of rated endurance used")
    for name in ("pending", "uncorrectable"):
        if _count(fields, name):
            yield SmartProblem(name, "sectors", f"{fields[name]} {SECTORS[name]}")
    yield from _past_damage(fields)
    yield from islice(_wear_of_sata_ssd(fields), 1)
    if fields.get("self_test"):
        # A self-test also fails for electrical and servo faults, which say nothing about sectors.
        if "read failure" in fields["self_test"].lower():
            yield SmartProblem("self_test", "sectors", "a failed self-test")
        else:
            yield SmartProblem("self_test", "self_test", fields["self_test"])
    if _number(fields, "media_errors"):
        yield SmartProblem("media_errors", "errors", f"{fields['media_errors']} media errors")


def _past_damage(fields: Mapping[str, str]) -> Iterator[SmartProblem]:
    """Yield the counts of sectors that have been replaced or could not be read, if they are large."""
    reallocated = _count(fields, "reallocated")
    # Some SSDs count every sector of a retired flash block, so that a few events look like thousands.
    has_few_events = 0 < _number(fields, "reallocations") < _MANY
    is_high_by_itself = reallocated >= _VERY_MANY and not has_few_events
    if is_high_by_itself or (reallocated >= _MANY and _has_fallen(fields, "reallocated")):
        yield SmartProblem("reallocated", "damaged", f"{reallocated:,} reallocated sectors")
    for name in ("reallocated", "uncorrectable"):
        rating = _number(fields, f"{name}_value")
        if _number(fields, name) >= _IMPOSSIBLE and 0 < rating <= _HALF_WORN:
            yield SmartProblem(name, "damaged", f"a normalized value of only {rating} for {name} sectors")
    if (defects := _number(fields, "grown_defects")) >= _MANY:
        yield SmartProblem("grown_defects", "damaged", f"{defects:,} grown defects")
    errors = _number(fields, "reported_errors")
    if _HALF_WORN <= errors < _PACKED and 0 < _number(fields, "reported_errors_value") <= _HALF_WORN:
        yield SmartProblem("reported_errors", "damaged", f"{errors:,} uncorrectable errors")


def _wear_of_sata_ssd(fields: Mapping[str, str]) -> Iterator[SmartProblem]:
    """Yield the wear indicators that are at their end. Some count upward, so the raw value must agree."""
    if 100 <= _number(fields, "endurance_used") < _UNRATED:
        yield SmartProblem("endurance_used", "worn", f"{fields['endurance_used']}% of rated endurance used")
    used = _number(fields, "lifetime_used")
    # The normalized value is one byte, which wraps from 0 to 255.
    has_wrapped = _number(fields, "lifetime_used_value") == (100 - used) % 256
    if 100 < used < _PACKED and has_wrapped:
        yield SmartProblem("lifetime_used", "worn", f"{used}% of rated endurance used")
    counts_used_life = any(model in fields.get("model", "") for model in _COUNT_USED_LIFE)
    if counts_used_life and _number(fields, "life_left") >= 99 and _number(fields, "life_left_value") <= 2:
        yield SmartProblem("life_left", "worn", f"{fields['life_left']}% of rated endurance used")
    is_used_up = {
        "erase_cycles_value": _number(fields, "erase_cycles") >= _VERY_MANY,
        "lifetime_used_value": 99 <= _number(fields, "lifetime_used") < _PACKED,
        "life_left_value": fields.get("life_left") == "1",
        "wearout_value": _number(fields, "wearout_value") == 1,
    }
    at_end = [name for name, agrees in is_used_up.items() if agrees and name in fields and _number(fields, name) <= 1]
    for name in at_end:
        yield SmartProblem(name, "worn", "at most 1% of rated endurance left")


def _has_fallen(fields: Mapping[str, str], name: str) -> bool:
    return _number(fields, f"{name}_value") not in _UNWORN_VALUES


def _count(fields: Mapping[str, str], name: str) -> int:
    """Return a raw value, or 0 if it is too large for a count or for its good normalized value."""
    count = _number(fields, name)
    is_rated_good = not _has_fallen(fields, name) or _number(fields, f"{name}_value") in _GOOD_RATES
    is_packed = count >= _IMPOSSIBLE or (count >= _PACKED and f"{name}_value" in fields and is_rated_good)
    return 0 if is_packed else count


def _number(fields: Mapping[str, str], name: str) -> int:
    """Return a counter of a SMART report without its thousands separators, or 0 if it is not a number."""
    digits = re.sub(r"[,.]", "", fields.get(name) or "0")
    return int(digits) if digits.isdecimal() else 0
