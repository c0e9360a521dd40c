"""Chooses the tests of the short suite from their measurements.

A scenario runs the whole analysis, and most fixes have no other test. Scenarios are therefore chosen by the branches
that they add per second. All other tests are chosen by their cost alone, beginning with the cheapest.
"""

import heapq
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

import numpy

SHARE = 1 / 8
"""The short suite gets this share of the time of all scenarios, and of that of all other tests, on any machine."""

_WORTH_OF_REPEAT = 0.5
"""A scenario can take a branch without asserting its result, so each further one that takes it is still worth this share."""


@dataclass
class Work:
    """A test function, or a case or fixture that tests share. `needs` names the shared work that it uses."""

    seconds: float = 0.0
    needs: set[str] = field(default_factory=set)
    branches: numpy.ndarray = field(default_factory=lambda: numpy.empty(0, numpy.uint32))

    def add_branches(self, branches: numpy.ndarray) -> None:
        """Note that the work also takes these branches."""
        if branches.size:
            self.branches = numpy.union1d(self.branches, branches)


def is_scenario(function: str) -> bool:
    """Return whether a test function is chosen by its branches."""
    return function.startswith("tests/scenario/")


def choose_tests(functions: list[str], works: Mapping[str, Work], required: str) -> set[str]:
    """Return the test functions of the short suite. It has the work that is named `required` in any case."""
    paid = _with_needs(required, works)
    scenarios = {function: _with_needs(function, works) for function in functions if is_scenario(function)}
    others = {function: _with_needs(function, works) for function in functions if not is_scenario(function)}
    chosen = _choose_scenarios(scenarios, works, paid)
    paid = paid.union(*(scenarios[scenario] for scenario in chosen))
    return chosen | _choose_cheapest(others, works, paid)


def _choose_cheapest(parts: Mapping[str, set[str]], works: Mapping[str, Work], paid: set[str]) -> set[str]:
    """Take the cheapest functions that fit the budget. `parts` has the work of each, and `paid` costs nothing."""
    costs_s = {function: _seconds(names - paid, works) for function, names in parts.items()}
    chosen, left_s = set(), _budget_s(parts, works, paid)
    for function in sorted(costs_s, key=costs_s.get):
        left_s -= costs_s[function]
        if left_s >= 0:
            chosen.add(function)
    return chosen


def _choose_scenarios(parts: Mapping[str, set[str]], works: Mapping[str, Work], paid: set[str]) -> set[str]:
    """Take the scenario that adds the most per second, and repeat that until the budget is spent."""
    all_branches = _branches(works, works)
    indexes = {scenario: all_branches.searchsorted(_branches(names, works)) for scenario, names in parts.items()}
    worth = numpy.ones(all_branches.size)
    chosen, left_s = set(), _budget_s(parts, works, paid)
    # A branch only loses worth, so an older rating is an upper bound, and only the best one needs to be renewed.
    queue = [(-numpy.inf, scenario) for scenario in sorted(parts)]
    while queue:
        _, scenario = heapq.heappop(queue)
        cost_s = _seconds(parts[scenario] - paid, works)
        if cost_s > left_s:
            continue
        rating = (-worth[indexes[scenario]].sum() / max(cost_s, 0.01), scenario)
        if queue and rating > queue[0]:
            heapq.heappush(queue, rating)
            continue
        chosen.add(scenario)
        paid = paid | parts[scenario]
        left_s -= cost_s
        worth[indexes[scenario]] *= _WORTH_OF_REPEAT
    return chosen


def _budget_s(parts: Mapping[str, set[str]], works: Mapping[str, Work], paid: set[str]) -> float:
    return SHARE * _seconds(set().union(*parts.values()) - paid, works)


def _with_needs(name: str, works: Mapping[str, Work]) -> set[str]:
    """Return the names of a piece of work and of all that it uses."""
    return {name}.union(*(_with_needs(need, works) for need in works[name].needs))


def _seconds(names: Iterable[str], works: Mapping[str, Work]) -> float:
    return sum(works[name].seconds for name in names)


def _branches(names: Iterable[str], works: Mapping[str, Work]) -> numpy.ndarray:
    return numpy.unique(numpy.concatenate([works[name].branches for name in names]))
