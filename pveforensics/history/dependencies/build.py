"""Joins the parts of the dependency model."""

from collections.abc import Callable, Iterable, Iterator, Mapping

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.history.by_node import remembered
from pveforensics.history.cluster_config.build import configuration_of_view
from pveforensics.history.dependencies import guests
from pveforensics.history.timeline_index import TimelineIndex
from pveforensics.model.dependencies import Dependencies, Requirement, Resource, ResourceKind, ResourceState

BUILDERS: tuple[Callable[[TimelineIndex], Iterable[Requirement]], ...] = ()
"""The functions that list requirements outright. Their users become users of the model."""

DESCRIBERS: Mapping[ResourceKind, Callable[[TimelineIndex, Resource], ResourceState]] = {
    ResourceKind.GUEST: guests.describe_guest,
    ResourceKind.VOLUME: guests.describe_volume,
    ResourceKind.STORAGE: guests.describe_storage,
    ResourceKind.BRIDGE: guests.describe_bridge,
}
"""The function that looks up a resource of each kind, on any node."""


@remembered
def dependencies_of_view(view: TimelineIndex) -> Dependencies:
    """Return what the guests, storages, jobs and nodes of a bundle need."""
    listed = group_by_key((requirement.user, requirement) for build in BUILDERS for requirement in build(view))

    def describe(resource: Resource) -> ResourceState:
        describer = DESCRIBERS.get(resource.kind)
        state = describer(view, resource) if describer else ResourceState()
        if resource not in listed:
            return state
        return replace(state, requirements=(*state.requirements, *listed[resource]))

    return Dependencies((*_configured_users(view), *listed), describe)


def _configured_users(view: TimelineIndex) -> Iterator[Resource]:
    """Yield each guest on its node, and each enabled storage on the nodes that may use it."""
    configuration = configuration_of_view(view)
    for guest in configuration.guests.values():
        yield Resource(ResourceKind.GUEST, guest.sid, guest.node)
    for storage in (configuration.storages or {}).values():
        for node in configuration.nodes:
            if storage.is_usable_on(node) and not storage.disabled:
                yield Resource(ResourceKind.STORAGE, storage.id, node)
