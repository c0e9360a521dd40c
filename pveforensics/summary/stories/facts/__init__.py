"""The facts that stories can use. Each module describes its facts in `FACTS` and returns them from `find_facts`."""

import importlib
import pkgutil
from collections.abc import Sequence
from types import ModuleType

from pveforensics.summary.stories.context import StoryContext, StoryFact
from pveforensics.summary.stories.fill import KnownFacts


def list_fact_modules() -> list[str]:
    """Return the names that a story can give under `facts`."""
    return [module.name for module in pkgutil.iter_modules(__path__)]


def describe_facts(modules: Sequence[str]) -> dict[str, str]:
    """Return the description of each common fact and of each fact of these modules."""
    return {name: text for module in _load(modules) for name, text in module.FACTS.items()}


def gather_facts(modules: Sequence[str], context: StoryContext) -> KnownFacts:
    """Return the facts that are known. A later module overrides an earlier one, and all override the rule's steps."""
    derived: dict[str, StoryFact | None] = dict.fromkeys(describe_facts(modules))
    for module in _load(modules):
        for name, fact in module.find_facts(context).items():
            derived[name] = fact if isinstance(fact, StoryFact) else StoryFact(fact or False)

    def look_up(name: str) -> StoryFact | None:
        fact = derived[name] if name in derived else context.matched_fact(name)
        return fact if fact and fact.value else None

    return look_up


def _load(modules: Sequence[str]) -> list[ModuleType]:
    return [importlib.import_module(f"{__name__}.{name}") for name in ("common", *modules)]
