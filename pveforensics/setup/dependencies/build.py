"""Joins the parts of the dependency model."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial

from msgspec.structs import replace

from pveforensics.common.grouping import group_by_key
from pveforensics.index.by_node import remembered
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model.dependencies import Dependencies, Requirement, Resource, ResourceKind, ResourceState
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.dependencies import (
    corosync_addresses,
    corosync_paths,
    corosync_setup,
    devices,
    disks,
    forwarding,
    guests,
    jobs,
    logins,
    mounts,
    network,
    node_name,
    node_network,
    remote_access,
    services,
    storage,
)
from pveforensics.setup.earlier.requirements import earlier_state

BUILDERS: tuple[Callable[[TimelineIndex], Iterable[Requirement]], ...] = (
    jobs.build,
    services.build,
    node_name.build,
    node_network.build,
    corosync_addresses.build,
    corosync_paths.build,
    corosync_setup.build,
    remote_access.build,
    logins.build,
    node_network.build_name_servers,
    forwarding.build,
)
"""The functions that list requirements outright. Their users become users of the model."""

DESCRIBERS: Mapping[ResourceKind, Callable[[TimelineIndex, Resource], ResourceState]] = {
    ResourceKind.GUEST: guests.describe_guest,
    ResourceKind.VOLUME: storage.describe_volume,
    ResourceKind.STORAGE: storage.describe_storage,
    ResourceKind.MOUNT: mounts.describe_mount,
    ResourceKind.PATH: mounts.describe_path,
    ResourceKind.DEVICE: mounts.describe_path,
    ResourceKind.DATASET: disks.describe_dataset,
    ResourceKind.POOL: disks.describe_pool,
    ResourceKind.THIN_POOL: disks.describe_thin_pool,
    ResourceKind.VOLUME_GROUP: disks.describe_volume_group,
    ResourceKind.DISK: disks.describe_disk,
    ResourceKind.MAPPING: devices.describe_mapping,
    ResourceKind.PCI_DEVICE: devices.describe_pci_device,
    ResourceKind.USB_DEVICE: devices.describe_usb_device,
    ResourceKind.SERVER: network.describe_server,
    ResourceKind.ROUTE: network.describe_route,
    ResourceKind.VNET: network.describe_vnet,
    ResourceKind.ZONE: network.describe_zone,
    ResourceKind.BRIDGE: network.describe_interface,
    ResourceKind.BOND: network.describe_interface,
    ResourceKind.VLAN: network.describe_interface,
    ResourceKind.NIC: network.describe_interface,
    ResourceKind.SERVICE: services.describe_service,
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

    return Dependencies(
        (*_configured_users(view), *listed), describe, _parts_of_nodes(view), partial(earlier_state, view)
    )


def _configured_users(view: TimelineIndex) -> Iterator[Resource]:
    """Yield each guest on its node, and each enabled storage on the nodes that may use it."""
    configuration = configuration_of_view(view)
    for guest in configuration.guests.values():
        yield Resource(ResourceKind.GUEST, guest.sid, guest.node)
    for node in dict.fromkeys((*configuration.nodes, *view.nodes)):
        yield from (Resource(ResourceKind.STORAGE, section.id, node) for section in configuration.storages_on(node))


def _parts_of_nodes(view: TimelineIndex) -> Iterator[Resource]:
    """Yield the interfaces, VNets and mount points of all nodes, whether or not anything uses them."""
    for node in view.nodes:
        interfaces = network_of(view, node)
        yield from map(interfaces.resource, (*interfaces.stanzas, *interfaces.bridges))
        yield from (Resource(ResourceKind.VNET, name, node) for name in sorted(configuration_of_view(view).vnets))
        yield from (Resource(ResourceKind.MOUNT, path, node) for path in mounts.known_mounts(view, node))
