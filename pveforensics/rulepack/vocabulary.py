"""The names that rules may use: classes, causes, states with their fields, components and urgencies."""

import functools
from collections.abc import Iterable, Mapping

import msgspec
from msgspec import Struct

from pveforensics.resources import rules_folder
from pveforensics.rulepack.older_fields import older_fields

KINDS_WITH_VM = frozenset({"guest.vcpu_stopped", "host.oom_detail", "oom_kill", "process.segfault", "process.trap"})
"""These events get the field `vm`, such as `vm:100`, if their PID is that of a known VM."""
KINDS_WITH_PROGRAM = frozenset({"service.daemon_error", "service.proxy_error", "corosync_fatal_exit", "pmxcfs_stopped"})
"""The errors of daemons whose text does not name them. Rules read the name as the field `program`."""

HASTES = ("overwritten", "off", "doubtful", "unprotected", "again", "cause")
"""The reasons why a step is urgent, the most urgent first.

Data will soon be lost, a guest is down, data may be outdated, protection is missing, the failure would recur, and
finally the step helps to find the cause.
"""

SERVICES = ("cluster", "ha", "replication", "backups")
"""What a failure can interrupt while the guests keep running."""

PREDICTIONS = (
    "link_loss",
    "no_quorum",
    "no_rejoin",
    "slow_membership",
    "no_node",
    "start_fails",
    "wrong_data",
    "old_replica",
)
"""The harms in `whatif` that a risk can predict. `link_loss` stands for all that follows from a failed link."""

COMPONENTS = (
    "cluster",
    "ha",
    "qdevice",
    "replication",
    "ceph",
    "zfs",
    "lvm",
    "nas",
    "san",
    "raid",
    "drbd",
    "pbs",
    "bond",
    "ups",
    "bmc",
)
"""The optional parts of an installation. A check that names one applies only where the bundle shows that part."""


class KnownState(Struct, frozen=True):
    """A state that a tracker produces: its fields, whose log shows it, and the other files that show it.

    `start_is_bound` is set if its start can be a bound or an estimate, such as the last line of a log.
    """

    fields: str = ""
    seen_by: str = "self"
    shown_by: str = ""
    start_is_bound: bool = False


class Vocabulary(Struct, frozen=True):
    """The content of `rules/vocabulary.yaml`. `states` is keyed by subject and name, and `files` has display names."""

    classes: tuple[str, ...]
    causes: tuple[str, ...]
    files: Mapping[str, str]
    states: Mapping[str, Mapping[str, KnownState]]

    def find_states(self, states: Iterable[str]) -> list[KnownState]:
        """Return the definitions of states such as `node.inquorate`, and skip the unknown ones."""
        definitions = []
        for state in states:
            kind, _, name = state.partition(".")
            if known := self.states.get(kind, {}).get(name):
                definitions.append(known)
        return definitions


@functools.cache
def vocabulary() -> Vocabulary:
    """Return the vocabulary that this version ships."""
    from pveforensics.rulepack.yamlfile import load_yaml  # noqa: PLC0415 - an analysis reads rules from the cache

    return msgspec.convert(load_yaml(rules_folder() / "vocabulary.yaml"), Vocabulary)


def fields_of_state(state: str) -> frozenset[str] | None:
    """Return the fields that a rule may name, including those of the first release, or None for an unknown state."""
    for known in vocabulary().find_states([state]):
        return frozenset({"state", *known.fields.split(), *older_fields().get(state, ())})
    return None


def state_problem(kind: str, state: str, field_names: frozenset[str]) -> str:
    """Return the error message for an unknown state or field, or an empty string."""
    if kind == "setting":
        return ""
    if kind not in vocabulary().states:
        return f"unknown subject kind '{kind}'; valid values: {', '.join(sorted(vocabulary().states))}"
    known = vocabulary().states[kind]
    if state not in known:
        return f"unknown state '{kind}.{state}'; valid values: {', '.join(sorted(known))}"
    unknown = sorted(field_names.difference(fields_of_state(f"{kind}.{state}") or ()))
    available = ", ".join(sorted(known[state].fields.split())) or "none"
    return f"{kind}.{state} has no field '{unknown[0]}'; available fields: {available}" if unknown else ""
