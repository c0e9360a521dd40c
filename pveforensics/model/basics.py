"""The scales and small helpers that every part of the model uses."""

import enum
import functools
import hashlib
import re
from collections.abc import Mapping, Sequence


class _NoFields(dict[str, str]):
    """An empty dictionary that is hashable, as Python 3.11 requires of a field's default. It must not be modified."""

    def __hash__(self) -> int:  # type: ignore[override]
        return 0


NO_FIELDS: Mapping[str, str] = _NoFields()

# These are the lowest confidences at which a finding or a cause is called confirmed, likely and possible.
CONFIRMED = 0.95
LIKELY = 0.75
POSSIBLE = 0.4


def content_id(prefix: str, *parts: object) -> str:
    """Return an id that is derived from content, so that it stays the same when unrelated logs are added."""
    digest = hashlib.sha256("\x1f".join(map(str, parts)).encode("utf-8", "surrogatepass")).hexdigest()
    return f"{prefix}-{digest[:12]}"


class Criticality(enum.StrEnum):
    """The severity of a finding. Use `rank` to compare two values."""

    INFO = "info"
    LOW = "low"
    MEDIUM = "medium"
    HIGH = "high"
    CATASTROPHIC = "catastrophic"

    @functools.cached_property
    def rank(self) -> int:
        """The position from 0 for info to 4 for catastrophic."""
        return list(Criticality).index(self)


SEVERITY_RANKS = {level.value: level.rank for level in Criticality}
"""The rank of each severity as a JSON report writes it."""


def severity_rank(severity: str) -> int:
    """Return the rank of a severity as a JSON report writes it. One that a later release added counts as info."""
    return SEVERITY_RANKS.get(severity, 0)


def join_names(names: Sequence[str], most: int | None = 4) -> str:
    """Return `alpha, beta and gamma`, or `alpha, beta, gamma and 5 more` if there are more than `most` names."""
    shown = names if most is None or len(names) <= most else (*names[: most - 1], f"{len(names) - most + 1} more")
    return " and ".join(filter(None, (", ".join(shown[:-1]), *shown[-1:])))


def is_id_name(name: str) -> bool:
    """Return whether a name has the form `node2`, which a node gets if only its corosync ID is known."""
    return re.fullmatch(r"node\d+", name) is not None
