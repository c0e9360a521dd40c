"""The memory or a NIC of a node fails. The lab writes the kernel's messages and imitates the effect."""

import shlex

from drill.episode import Episode
from drill.needs import ONE_NODE, PLAIN_VM

from .interfaces import lan_port
from .kernel_log import CRITICAL, ERROR, INFO, WARNING, logging_command
from .registry import scenario
from .steps import cut_off_guests_with, wait_for_autostart

_NIC = "igb 0000:03:00.0"
_DIMM = "CPU_SrcID#0_Ha#0_Chan#1_DIMM#0"
_TX_HANG = (
    f"{_NIC}: Detected Tx Unit Hang",
    "  Tx Queue             <0>",
    "  TDH                  <4e>",
    "  TDT                  <71>",
    "  next_to_use          <71>",
    "  next_to_clean        <4e>",
)


def _memory_error(severity: str, page: int) -> str:
    """Return the shell command that logs a corrected (CE) or uncorrected (UE) error."""
    location = f"channel:1 slot:0 page:{page:#x} offset:0x2c0 grain:32"
    syndrome = " syndrome:0x0" if severity == "CE" else ""
    details = "area:DRAM err_code:0001:0091 socket:0 ha:0 channel_mask:2 rank:0"
    report = f"EDAC MC0: 1 {severity} memory read error on {_DIMM} ({location}{syndrome} - {details})"
    notice = "mce: [Hardware Error]: Machine check events logged"
    return logging_command((INFO, notice), (WARNING, report))


@scenario(PLAIN_VM)
def memory_error_kills_vm(episode: Episode) -> None:
    """A DIMM has corrected errors, and then an uncorrectable one in a page of a QEMU process."""
    guest, page = episode.pick(PLAIN_VM), episode.random.randrange(0x200000, 0x400000)
    node = guest.home
    episode.label(
        f"{guest} was down, because the kernel of {node} killed its process after an uncorrectable memory error on "
        f"{_DIMM}. That DIMM had corrected errors shortly before, and was not replaced.",
        f"{guest.name} was off around TIME, and nobody stopped it",
        [r"memory (error|failure|corruption|module)", r"\b(DIMM|ECC|EDAC|MCE)\b", r"machine.check"],
        [guest.subject],
    )
    process = int(episode.hardware.peek(node, f"cat /run/qemu-server/{guest.id}.pid").text)
    episode.begin_fault(node, "a DIMM fails")
    for _ in range(3):
        episode.hardware.happen(node, "a memory error is corrected", _memory_error("CE", page))
        episode.pause(5, 15)
    handling = logging_command(
        (ERROR, f"mce: Uncorrected hardware memory error in user-access at {page:x}2c0"),
        (ERROR, f"Memory failure: {page:#x}: Sending SIGBUS to kvm:{process} due to hardware memory corruption"),
        (ERROR, f"Memory failure: {page:#x}: recovery action for dirty LRU page: Recovered"),
    )
    failure = f"{_memory_error('UE', page)}; {handling}; kill -9 {process}"
    episode.hardware.happen(node, f"an uncorrectable memory error kills the process of {guest}", failure, guest.subject)
    episode.endure()
    episode.begin_repair(lambda: episode.guests.command(guest, "resume"))
    episode.guests.start(guest)


@scenario(ONE_NODE, without=("reboot",))
def nic_transmit_unit_hangs(episode: Episode) -> None:
    """The only NIC keeps its link but passes no packets, until the server is power-cycled."""
    node = episode.pick_node()
    port = lan_port(episode, node)
    episode.label(
        f"{node} and its guests were unreachable and cut off from the NAS, because the transmit unit of its NIC {port} "
        "hung. The NIC kept its link, and the resets by its driver did not help.",
        f"{node} and everything on it was unreachable around TIME",
        [r"unit hang|transmit (queue|unit)|NETDEV WATCHDOG", rf"(NIC|adapter|{port}).*(hung|hang|reset)"],
        [f"node:{node}"],
    )
    cut_off_guests_with(episode, node)
    timeout = f"{_NIC} {port}: NETDEV WATCHDOG: CPU: 1: transmit queue 0 timed out 5376 ms"
    messages = (
        logging_command(*((ERROR, line) for line in _TX_HANG)),
        "sleep 4",
        logging_command((CRITICAL, timeout), (ERROR, f"{_NIC} {port}: Reset adapter")),
    )
    repeated = shlex.quote(f"while :; do {'; '.join(messages)}; sleep 16; done")
    episode.begin_fault(node, "the transmit unit of the NIC hangs")
    # The switch port only imitates the effect, so its changes are not recorded as actions.
    episode.lab.link(node, "lan", "loss", 100)
    episode.hardware.happen(node, f"the NIC {port} hangs", f"setsid -f sh -c {repeated} > /dev/null 2>&1")
    episode.endure(node, on_console=True)
    episode.begin_repair(
        lambda: episode.admin.restart(node, "pveproxy", on_console=True),
        lambda: episode.admin.run(node, "ip link show", on_console=True),
    )
    episode.hardware.cut_power(node)
    episode.logbook.sequels.append(f"An admin power-cycled {node}, which revived the NIC.")
    episode.lab.link(node, "lan", "up", 0)
    episode.pause(8, 15)
    episode.hardware.power_on(node)
    wait_for_autostart(episode, node)
