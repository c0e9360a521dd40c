"""Decides whether the edit of a guest's options can have removed its failure."""

from collections.abc import Sequence
from enum import IntEnum
from fnmatch import fnmatchcase
from typing import Literal

from msgspec import Struct, convert

from pveforensics.incidents.causes.prerequisites import terms_in
from pveforensics.incidents.disruptions import Disruption
from pveforensics.incidents.failures import is_failed_start, is_only_observed
from pveforensics.model import Change, Finding
from pveforensics.model.actions import Action
from pveforensics.model.outages import Aspect
from pveforensics.resources import read_table
from pveforensics.rulepack.errors import look_up_error

_WITHOUT_EFFECT = frozenset({"onboot", "startup"})
"""These decide when a guest is started, and not whether it then works."""
_OPTIONS_OF_SNIPPETS = frozenset({"cicustom", "hookscript"})


class OptionGroup(Struct, frozen=True, forbid_unknown_fields=True):
    """One entry of option_effects.toml, whose heading describes the keys."""

    options: tuple[str, ...]
    errors: tuple[str, ...] = ()
    rules: tuple[str, ...] = ()
    aspects: tuple[Aspect, ...] = ()
    absent: dict[str, str] = {}
    is_shared: bool = False
    amounts: tuple[str, ...] = ()
    needs: Literal["", "less", "more"] = ""

    def has_any(self, options: Sequence[str]) -> bool:
        """Return whether one of these options belongs to the group."""
        return any(fnmatchcase(option, pattern) for option in options for pattern in self.options)


OPTION_GROUPS = convert(read_table(__file__, "option_effects.toml"), dict[str, OptionGroup])


class EditFit(IntEnum):
    """How well an edit fits a failure."""

    NONE = 0
    """It cannot bear on the failure."""
    OPEN = 1
    """Its content is unknown, or the failure does not show what it would take."""
    CLOSE = 2
    """It changed the kind of thing that failed."""


def fit_of_options(options: Sequence[str], failures: Sequence[Finding], outage: Disruption) -> EditFit:
    """Return how well an edit fits the outage of its guest. Without `options`, its content is unknown."""
    if options and _WITHOUT_EFFECT.issuperset(options):
        return EditFit.NONE
    own = [failure for failure in failures if outage.guest in failure.guests and not failure.is_node_end]
    # An edit answers the last refusal. What an earlier one lacked has been supplied.
    refusals = _last_refusal(own)
    groups = _groups_of(refusals or own, outage.aspect)
    if not groups:
        # A guest that has merely gone down starts again without any edit.
        needs_repair = bool(refusals) or outage.aspect is not Aspect.RUNNING
        return EditFit.OPEN if needs_repair else EditFit.NONE
    return _fit_of_groups(options, groups)


def is_beside_failure(options: Sequence[str], failures: Sequence[Finding], outage: Disruption) -> bool:
    """Return whether it is known which options can matter to the outage of a guest, and these are others."""
    own = [failure for failure in failures if outage.guest in failure.guests and not failure.is_node_end]
    groups = _groups_of(own, outage.aspect)
    return bool(options and groups) and _fit_of_groups(options, groups) is EditFit.NONE


def can_rest_on_volumes(failures: Sequence[Finding]) -> bool:
    """Return whether failures can be due to a storage, because their errors point there or to nothing in particular."""
    groups = _groups_of(failures, Aspect.OTHER)
    return not groups or OPTION_GROUPS["volumes"] in groups


def is_made_by(change: Change, edit: Action) -> bool:
    """Return whether an edit set the new value of a change. Its further lines show the old one."""
    return change == edit.change or any(line in edit.evidence for line in change.evidence[:1])


def is_against_error(
    options: Sequence[str], changes: Sequence[Change], failures: Sequence[Finding], guest: str
) -> bool:
    """Return whether an edit keeps what was missing, concerns something else, or moves an amount the wrong way."""
    own = [failure for failure in failures if guest in failure.guests and not failure.is_node_end]
    answered = _last_refusal(own) or own
    if options and _keeps_what_was_lacking(options, changes, answered):
        return True
    missing = find_in_errors(answered, "volume-missing", "volume")
    if missing and options:
        return not any(_can_detach(volume, options, changes) for volume in missing)
    groups = _groups_of(answered, Aspect.OTHER)
    helps = [_has_helped(change, group) for group in groups for change in changes if change.key in group.amounts]
    return bool(helps) and not any(helps) and len(changes) == len(options)


def _keeps_what_was_lacking(options: Sequence[str], changes: Sequence[Change], failures: Sequence[Finding]) -> bool:
    """Return whether each edited option that can refer to an absent object still does."""
    for group in OPTION_GROUPS.values():
        names = {name for error, field in group.absent.items() for name in find_in_errors(failures, error, field)}
        edited = {option for option in options if group.has_any([option])}
        keeping = {change.key for change in changes if any(_still_names(change, name) for name in names)}
        if edited and edited <= keeping:
            return True
    return False


def _still_names(change: Change, name: str) -> bool:
    """Return whether the new value of an option refers to an object."""
    terms = terms_in(name)
    return bool(terms) and terms <= terms_in(change.new)


def _can_detach(volume: str, options: Sequence[str], changes: Sequence[Change]) -> bool:
    """Return whether one of the edited options can have referred to a volume."""
    is_snippet = ":snippets/" in volume
    of_volumes = (option for option in options if OPTION_GROUPS["volumes"].has_any([option]))
    possible = {option for option in of_volumes if (option in _OPTIONS_OF_SNIPPETS) == is_snippet}
    # The tools of a storage have other names for a volume than the configuration does, but its file name stays.
    name = volume.rpartition("/")[2].rpartition(":")[2]
    others = {change.key for change in changes if ":" in change.old and name not in change.old}
    return bool(possible - others)


def _has_helped(change: Change, group: OptionGroup) -> bool:
    """Return False if both values of an amount are known, and the new one is no nearer to what was needed."""
    if not (change.old.isdecimal() and change.new.isdecimal()):
        return True
    return int(change.new) > int(change.old) if group.needs == "more" else int(change.new) < int(change.old)


def _last_refusal(failures: Sequence[Finding]) -> list[Finding]:
    logged = (failure for failure in failures if is_failed_start(failure) and not is_only_observed(failure))
    return sorted(logged, key=lambda refusal: refusal.start.us if refusal.start else 0)[-1:]


def _fit_of_groups(options: Sequence[str], groups: Sequence[OptionGroup]) -> EditFit:
    if not options:
        return EditFit.OPEN if any(group.options for group in groups) else EditFit.NONE
    return EditFit.CLOSE if any(group.has_any(options) for group in groups) else EditFit.NONE


def is_held_by_others(failures: Sequence[Finding]) -> bool:
    """Return whether something was lacking that any other guest of the node can have been using."""
    return any(group.is_shared for group in _groups_of(failures, Aspect.OTHER))


def errors_of(failures: Sequence[Finding]) -> list[str]:
    """Return the texts of the failures that can be error messages."""
    steps = (step for failure in failures for match in failure.facts for step in match.steps.values())
    texts = {text for step in steps for text in step.fields.values() if " " in text}
    return sorted(texts.union(failure.headline.detail for failure in failures))


def ids_of_errors(failures: Sequence[Finding]) -> set[str]:
    """Return the IDs that the errors of the failures have in rules/errors.yaml."""
    return {known.meaning.id for known in map(look_up_error, errors_of(failures)) if known}


def find_in_errors(failures: Sequence[Finding], error: str, field: str) -> list[str]:
    """Return the values that a field has in the errors of one kind."""
    known = filter(None, map(look_up_error, errors_of(failures)))
    return sorted({each.fields[field] for each in known if each.meaning.id == error})


def _groups_of(failures: Sequence[Finding], aspect: Aspect) -> list[OptionGroup]:
    """Return the groups of options that these failures, or the loss of a function, point to."""
    errors = ids_of_errors(failures)
    rules = {failure.rule for failure in failures}
    return [
        group
        for group in OPTION_GROUPS.values()
        if aspect in group.aspects or errors.intersection(group.errors) or rules.intersection(group.rules)
    ]
