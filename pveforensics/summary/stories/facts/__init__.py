"""Gathers the facts of a story. Values come from `incidents.story_facts`, and the modules here add clauses.

Each module describes its facts in `FACTS` and returns them from `find_facts`.
"""

import functools
import importlib
import pkgutil
from collections.abc import Mapping, Sequence
from types import ModuleType

from pveforensics.incidents import story_facts
from pveforensics.incidents.circumstances.story_context import StoryContext, StoryFact
from pveforensics.summary.stories.fill import KnownFacts
from pveforensics.summary.stories.values import word_value


def list_fact_modules() -> list[str]:
    """Return the names that a story can give under `facts`."""
    return sorted(_find_modules())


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
        return fact if fact and word_value(fact.value) else None

    return look_up


def _load(modules: Sequence[str]) -> list[ModuleType]:
    return [importlib.import_module(_find_modules()[name]) for name in ("common", *modules)]


@functools.cache
def _find_modules() -> Mapping[str, str]:
    """Return the full name of each module by the name that a story gives."""
    packages = {story_facts.__name__: story_facts.__path__, __name__: __path__}
    return {
        module.name: f"{package}.{module.name}"
        for package, path in packages.items()
        for module in pkgutil.iter_modules(path)
    }
