"""What a missing file in a copy of /etc/pve proves."""

import pytest
from support.bundles.pve import pack

from pveforensics.authoring.run_examples import MemoryBundle
from pveforensics.clocks import date_events
from pveforensics.history.indexing import index_configuration
from pveforensics.model import Options
from pveforensics.setup.collected.build import configuration_of_view
from pveforensics.sources.identity import name_nodes
from pveforensics.sources.read import read_sources

IDLE_LRM = '{"results":{},"timestamp":1773450000,"mode":"active","state":"wait_for_agent_lock"}'
ACTIVE_LRM = (
    '{"results":{"uxf4afkRg8y":{"exit_code":0,"state":"started","sid":"vm:100"}},'
    '"timestamp":1773450000,"mode":"active","state":"active"}'
)
MANAGER = (
    '{"service_status":{"vm:100":{"state":"started","node":"alpha","uid":"uxf4afkRg8y"}},'
    '"master_node":"alpha","timestamp":1773450000,"node_status":{"alpha":"online"}}'
)
WITHOUT_HA = {
    ".vmlist": '{"version":3,"ids":{"100":{"node":"alpha","type":"qemu","version":1}}}',
    "storage.cfg": "zfspool: data\n\tpool data\n\tcontent images\n",
    "nodes/alpha/lrm_status": IDLE_LRM,
    "nodes/alpha/qemu-server/100.conf": "memory: 512\nname: web\nscsi0: data:vm-100-disk-0,size=1G\n",
}


def configuration_of(files):
    bundle = MemoryBundle({f"alpha/etc/pve/{name}": text for name, text in files.items()})
    sources = read_sources(bundle, pack().signatures)
    names = name_nodes(sources.logs, sources.documents)
    timeline = date_events(sources, names, Options(timezone="UTC", year=2026)).common
    return configuration_of_view(index_configuration(timeline, names))


def test_a_recursive_copy_without_any_trace_of_ha_has_no_ha_guests():
    configuration = configuration_of(WITHOUT_HA)
    assert configuration.resources == ()
    assert configuration.whole


@pytest.mark.parametrize("trace", [{"nodes/alpha/lrm_status": ACTIVE_LRM}, {"ha/manager_status": MANAGER}])
def test_ha_guests_are_unknown_if_their_file_was_left_out(trace):
    # Otherwise, the repair of a replica would omit the warning that HA can migrate the guest and overwrite its data.
    configuration = configuration_of(WITHOUT_HA | trace)
    assert configuration.resources is None
    assert not configuration.whole
