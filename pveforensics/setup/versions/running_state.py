"""The values that a node and its guests are running with, which an edit of their files has not reached yet."""

from collections.abc import Iterator, Sequence

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.index.command_outputs import listed_as_running
from pveforensics.index.finished_tasks import finished_tasks
from pveforensics.index.timeline_index import TimelineIndex
from pveforensics.model import Evidence
from pveforensics.model.changes import SECTION_KEY, ValueSource
from pveforensics.setup.collected.interfaces import network_of
from pveforensics.setup.parts import GUEST_PORT, port_names
from pveforensics.setup.versions.differences import FileVersion
from pveforensics.setup.versions.settings import FileId, SettingKey, Settings, SettingValue

# A baseline stores these states like files.
RUNNING_GUESTS = "running guests"
NIC_NAMES = "NIC names"
PACKAGES = "packages"

_BRIDGE = LazyPattern(r"(?<=\bbridge=)[\w.-]+")
_BRIDGE_NAME = LazyPattern(r"vmbr\d+")
_VLAN_SUFFIX = LazyPattern(r"(?<=\d)v\d+$")


def find_live_bridges(view: TimelineIndex, node: str, guest: str, settings: Settings) -> dict[SettingKey, SettingValue]:
    """Return the network devices of a guest that are attached to another bridge than its file names."""
    live = network_of(view, node).live
    vmid = guest.partition(":")[2]
    found = {}
    for (subject, key), value in settings.items():
        configured = _BRIDGE.search(value.text) if key.startswith("net") else None
        port = next((live[name] for name in port_names(vmid, key) if name in live), None)
        if not configured or port is None or port.master in ("", "ovs-system") or GUEST_PORT.fullmatch(port.master):
            continue
        # A tag on a bridge that is not VLAN aware creates a bridge such as vmbr0v20.
        if port.master != configured[0] and not port.master.startswith(f"{configured[0]}v"):
            running = value.text.replace(f"bridge={configured[0]}", f"bridge={_VLAN_SUFFIX.sub('', port.master)}")
            found[subject, key] = SettingValue(running, port.evidence)
    return found


def find_live_network(view: TimelineIndex, node: str, file: FileVersion) -> Settings:
    """Return the addresses, ports and gateway in use, if the file was saved after it was last applied."""
    reloads = (task.start for task in finished_tasks(view, "srvreload").get("networking", ()) if task.node == node)
    applied = max(filter(None, (*reloads, *(boot.start for boot in view.boots_of(node)))), default=None)
    if file.since is None or (applied and file.since.us <= applied.us):
        return {}
    found = dict(_unconfigured_bridges(view, node)) if ("interface:lo", SECTION_KEY) in file.settings else {}
    for (subject, key), value in file.settings.items():
        live, line = _live_values(view, node, subject.removeprefix("interface:"), key)
        # The kernel writes IPv6 addresses in its own way, and older files have the netmask apart.
        configured = {word.partition("/")[0] for word in value.text.split() if ":" not in word} - {"none"}
        if live and configured and configured.isdisjoint(word.partition("/")[0] for word in live):
            found[subject, key] = SettingValue(" ".join(live), line)
    return found


def _unconfigured_bridges(view: TimelineIndex, node: str) -> Iterator[tuple[SettingKey, SettingValue]]:
    """Yield the settings of the bridges that exist although no file has them any longer."""
    network = network_of(view, node)
    for name, live in network.live.items() if network.listing else ():
        if _BRIDGE_NAME.fullmatch(name) and live.type == "bridge" and name not in network.stanzas:
            values = {key: " ".join(_live_values(view, node, name, key)[0]) for key in ("address", "gateway")}
            values["bridge-ports"] = " ".join(network.live_ports(name)) or "none"
            values["bridge-vlan-aware"] = "yes" if live.is_vlan_aware else ""
            values[SECTION_KEY] = "interface"
            yield from (((f"interface:{name}", key), SettingValue(text, live.evidence)) for key, text in values.items())


def _live_values(view: TimelineIndex, node: str, name: str, key: str) -> tuple[Sequence[str], Evidence | None]:
    network = network_of(view, node)
    if key == "address" and (live := network.live.get(name)):
        return [address for address in live.addresses if ":" not in address], live.evidence
    if key in ("bridge-ports", "bond-slaves") and network.listing and (ports := network.live_ports(name)):
        return ports, next((network.live[port].evidence for port in ports if port in network.live), None)
    for dump in view.snapshots_of(node, "ip_routes") if key == "gateway" else ():
        for route in dump.rows:
            if (route["destination"], route["dev"]) == ("default", name) and "." in route["via"]:
                return [route["via"]], dump.line_of_row(route)
    return [], None


def list_state(view: TimelineIndex) -> Iterator[tuple[FileId, FileVersion]]:
    """Yield the running guests, and the NIC names and package versions of each node."""
    running = {(f"guest:{guest}", "status"): SettingValue("running") for guest, _ in sorted(listed_as_running(view))}
    states: dict[FileId, Settings] = {FileId(RUNNING_GUESTS): running}
    for node in view.nodes:
        states[FileId(NIC_NAMES, node)] = _nic_names(view, node)
        states[FileId(PACKAGES, node)] = {
            (f"package:{row['package']}", "version"): SettingValue(row["version"].split()[0], dump.line_of_row(row))
            for dump in view.snapshots_of(node, "pveversion")
            for row in dump.rows
            if row["version"][:1].isdigit()
        }
    yield from ((file, FileVersion(ValueSource.FILE, settings, None)) for file, settings in states.items() if settings)


def has_other_nics_than_configured(view: TimelineIndex, node: str, file: Settings) -> bool:
    """Return whether NICs with a stanza are gone while others have none. Proxmox VE writes a stanza for every NIC."""
    stanzas = {subject.removeprefix("interface:") for subject, _ in file}
    present = {name.text for name in _nic_names(view, node).values()}
    gone = (name for name in stanzas - network_of(view, node).live.keys() if name.startswith(("en", "eth", "nic")))
    return any(gone) and bool(present - stanzas)


def _nic_names(view: TimelineIndex, node: str) -> Settings:
    """Return the name of each NIC by its MAC address. The ports of a bond share one, so they cannot be distinguished."""
    network = network_of(view, node)
    interfaces = network.live.values() if network.listing else ()
    bonds = {interface.name for interface in interfaces if interface.type == "bond"}
    return {
        (f"nic:{nic.mac}", "name"): SettingValue(nic.name, nic.evidence)
        for nic in interfaces
        if nic.mac and nic.type in ("", "veth") and not nic.parent
        if nic.master not in bonds and not GUEST_PORT.fullmatch(nic.name)
    }
