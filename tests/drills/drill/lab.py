"""Operates one instance of a lab, through the commands of the settings file and over SSH."""

import shlex
import subprocess
import tempfile
import time
from typing import NamedTuple

from .errors import DrillError, UnmarkedNodeError
from .settings import LabSettings, fill_command
from .site import Network, Site, SiteGuest

MARKER = "/etc/pveforensics-drill-node"

_NO_CONNECTION = 255
_TIMED_OUT = 124
_LAB_COMMAND_LIMIT_S = 180
_AGING_LIMIT_S = 900
_BOOT_LIMIT_S = 240
_SSH_OPTIONS = ("-o", "BatchMode=yes", "-o", "ConnectTimeout=15", "-o", "ServerAliveInterval=10")


class Outcome(NamedTuple):
    """Whether a command or request succeeded, and its output or error."""

    ok: bool
    text: str = ""


class Lab:
    """One instance of a lab. It runs no command on a machine until `admit` has found the marker there."""

    def __init__(self, settings: LabSettings, instance: str, site: Site) -> None:
        self.settings = settings
        self.site = site
        self._instance = instance
        self._admitted: set[str] = set()

    def with_site(self, site: Site) -> "Lab":
        """Return the same instance with another description. Its machines must be admitted again."""
        return Lab(self.settings, self._instance, site)

    def set_clocks_back(self, hours: int) -> None:
        """Let all machines, which must be off, run this far behind the real time from their next boot."""
        self._operate(self.settings.commands.clock, hours=hours)

    def age(self, hours: int) -> None:
        """Move the clocks forward, and run the scheduled jobs on the way."""
        self._operate(self.settings.commands.age, _AGING_LIMIT_S, hours=hours)

    def reset(self, base: str) -> None:
        """Start from a fresh copy of a base, with every machine off."""
        self._admitted.clear()
        self._operate(self.settings.commands.reset, base=base)

    def stop(self) -> None:
        """Switch the whole instance off."""
        self._operate(self.settings.commands.stop)

    def power(self, machine: str, state: str) -> None:
        """Switch a machine `on`, or cut its power with `off`."""
        self._operate(self.settings.commands.power, node=machine, state=state)

    def link(self, node: str, network: Network, state: str, amount: int) -> None:
        """Set a switch port to `up`, `down`, `deaf` (it only sends), `loss` (in percent) or `mtu` (in bytes)."""
        self._operate(self.settings.commands.link, node=node, net=network, state=state, amount=amount)

    def nas(self, state: str, export: str) -> None:
        """Set the NAS to `ok` or `off`, or the export of one storage to `ok`, `denied` or `full`."""
        self._operate(self.settings.commands.nas, state=state, export=export)

    def admit(self, machine: str) -> None:
        """Wait for a machine to boot. Raises UnmarkedNodeError unless it has the marker.

        The console and the address are configured separately, so each could lead to the wrong machine.
        """
        test = f"test -e {MARKER}"
        _require_marker(machine, self._console(machine, test))
        if machine in self.site.nodes:
            _require_marker(f"{machine} ({self.site.nodes[machine]})", self._ssh(machine, "root", test))
        self._admitted.add(machine)

    def address_of(self, node: str) -> str:
        """Return the address of an admitted node."""
        self._require_admission(node)
        return self.site.nodes[node]

    def address_of_guest(self, guest: SiteGuest) -> str:
        """Return the address of a guest. It can run on any node, so all must be admitted."""
        for node in self.site.nodes:
            self._require_admission(node)
        if guest.address is None:
            raise DrillError(f"{guest} has no address.")
        return guest.address

    def console(self, machine: str, command: str) -> list[str]:
        """Return the arguments that run a shell command as root, without a login or a network."""
        self._require_admission(machine)
        return self._console(machine, command)

    def early_console(self, machine: str, command: str) -> list[str]:
        """Return the same for a machine that may not be admitted yet. The command runs only if the marker is there."""
        return self._console(machine, f"test -e {MARKER} && {command}")

    def ssh(self, node: str, user: str, command: str) -> list[str]:
        """Return the arguments that run a shell command as a user, with one login."""
        self._require_admission(node)
        return self._ssh(node, user, command)

    def _require_admission(self, machine: str) -> None:
        if machine not in self._admitted:
            raise UnmarkedNodeError(f"{machine} has not been checked for the file {MARKER}.")

    def _console(self, machine: str, command: str) -> list[str]:
        return fill_command(self.settings.commands.console, instance=self._instance, node=machine, command=command)

    def _ssh(self, node: str, user: str, command: str) -> list[str]:
        client = fill_command(self.settings.ssh, instance=self._instance)
        return [*client, *_SSH_OPTIONS, f"{user}@{self.site.nodes[node]}", command]

    def _operate(self, template: str, limit_s: float = _LAB_COMMAND_LIMIT_S, /, **values: object) -> None:
        arguments = fill_command(template, instance=self._instance, **values)
        outcome = run_command(arguments, limit_s)
        if not outcome.ok:
            raise DrillError(f"`{shlex.join(arguments)}` failed: {outcome.text}")


def run_command(arguments: list[str], limit_s: float) -> Outcome:
    """Run a program without input."""
    code, output = _run(arguments, limit_s)
    return Outcome(code == 0, output)


def _run(arguments: list[str], limit_s: float) -> tuple[int, str]:
    # A pipe would stay open for as long as a daemon lives that the program has started.
    with tempfile.TemporaryFile("w+", errors="replace") as output:
        try:
            code = subprocess.call(arguments, stdin=subprocess.DEVNULL, stdout=output, stderr=output, timeout=limit_s)
        except subprocess.TimeoutExpired:
            code = _TIMED_OUT
        except OSError as error:
            raise DrillError(f"Cannot run {arguments[0]}: {error.strerror}") from error
        output.seek(0)
        return code, output.read().strip()


def _require_marker(machine: str, test: list[str]) -> None:
    deadline = time.monotonic() + _BOOT_LIMIT_S
    while True:
        code, output = _run(test, 30)
        if code == 0:
            return
        if code not in (_NO_CONNECTION, _TIMED_OUT):
            raise UnmarkedNodeError(f"{machine} lacks the file {MARKER}, so no drill runs on it.")
        if time.monotonic() > deadline:
            raise DrillError(f"{machine} does not answer: {output}")
        time.sleep(2)
