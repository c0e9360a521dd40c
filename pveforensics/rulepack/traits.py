"""The traits of the shipped rules, for the findings of a JSON report, which does not store them."""

import functools

from pveforensics.model import RuleTraits
from pveforensics.rulepack import load_pack
from pveforensics.rulepack.taken_names import BUILTIN


def shipped_traits(rule_id: str) -> RuleTraits:
    """Return the traits of a shipped rule. Any other rule has none."""
    return _traits_by_rule().get(rule_id.removeprefix(BUILTIN), RuleTraits())


@functools.cache
def _traits_by_rule() -> dict[str, RuleTraits]:
    return {rule.id: rule.traits for rule in load_pack(examples=False).rules}
