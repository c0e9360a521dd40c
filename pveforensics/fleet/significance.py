"""The two statistical tests behind the correlations of versions and faults."""

import math
from collections.abc import Sequence


def fisher_p_value(exposed: tuple[int, int], unexposed: tuple[int, int]) -> float:
    """Return the p-value of Fisher's exact test that the first group is affected more often than the second.

    Each group is given as the number of affected members and the number of all members.
    """
    exposed_affected, exposed_size = exposed
    unexposed_affected, unexposed_size = unexposed
    affected = exposed_affected + unexposed_affected
    log_all = _log_choose(exposed_size + unexposed_size, affected)
    tail = (
        math.exp(_log_choose(exposed_size, count) + _log_choose(unexposed_size, affected - count) - log_all)
        for count in range(exposed_affected, min(exposed_size, affected) + 1)
    )
    return min(1.0, math.fsum(tail))


def discovery_threshold(p_values: Sequence[float], rate: float) -> float | None:
    """Return the highest p-value that the Benjamini-Hochberg procedure accepts at a false discovery rate, if any."""
    ranked = enumerate(sorted(p_values), start=1)
    return max((p_value for rank, p_value in ranked if p_value <= rate * rank / len(p_values)), default=None)


def _log_choose(total: int, chosen: int) -> float:
    return math.lgamma(total + 1) - math.lgamma(chosen + 1) - math.lgamma(total - chosen + 1)
