"""The administrators, who act over SSH, with sudo, on the console or through the API."""

import shlex
import time
from collections.abc import Mapping
from pathlib import PurePosixPath
from random import Random
from typing import Literal

from .api_client import ApiClient
from .lab import Lab, Outcome, run_command
from .logbook import Logbook
from .probe.readings import OK
from .probe.watcher import Probe
from .waiting import wait_for_state

ShellChannel = Literal["ssh", "sudo", "console"]

_PATIENCE_S = 150
_ROOT_ONLY_ODDS = 0.75
_SHUTDOWNS = ("systemctl reboot", "systemctl poweroff")
_SHELL_SYNTAX = frozenset(";|&<>$*`")


class Admin:
    """Whoever is at work. Most teams share root. After each `hand_over`, the seed chooses an account and a tool."""

    def __init__(self, lab: Lab, probe: Probe, logbook: Logbook, random: Random) -> None:
        self._lab = lab
        self._probe = probe
        self._logbook = logbook
        self._random = random
        self._api = ApiClient(lab)
        only_root = random.random() < _ROOT_ONLY_ODDS
        self.shell_users = ["root"] if only_root else ["root", *lab.site.sudo_users]
        self.api_users = ["root@pam"] if only_root else list(lab.site.api_users)
        self.hand_over()

    def log_out(self) -> None:
        """Forget the API tickets, which expire after two hours."""
        self._api = ApiClient(self._lab)

    def hand_over(self) -> None:
        """Let another administrator take over."""
        self.api_user = self._random.choice(self.api_users)
        self.shell_user = self._random.choice(self.shell_users)
        self.likes_api = self._random.random() < 0.5

    @property
    def name(self) -> str:
        """The account under which `manage` acts while the web interface works."""
        return self.api_user if self.likes_api else self.shell_user

    def run(self, node: str, command: str, subject: str | None = None, *, on_console: bool = False) -> Outcome:
        """Run a shell command with the rights of root."""
        channel: ShellChannel
        if on_console:
            user, channel, arguments = "root", "console", self._lab.console(node, command)
        elif self.shell_user == "root":
            user, channel, arguments = "root", "ssh", self._lab.ssh(node, "root", command)
        else:
            user, channel = self.shell_user, "sudo"
            arguments = self._lab.ssh(node, user, _with_sudo(command))
        subject = subject or f"node:{node}"
        outcome = self._logbook.act(user, node, channel, command, subject, lambda: _run_remotely(command, arguments))
        self._pause()
        return outcome

    def write(self, node: str, path: str, *lines: str) -> Outcome:
        """Create a file, and its directory if necessary."""
        return self.run(node, f"mkdir -p {PurePosixPath(path).parent}; printf '%s\\n' {shlex.join(lines)} > {path}")

    def request(
        self,
        node: str,
        request: str,
        values: Mapping[str, object] | None = None,
        subject: str | None = None,
        *,
        awaits_task: bool = True,
    ) -> Outcome:
        """Make a request such as `GET /version`."""
        method, path = request.split()
        form = values or {}
        text = " ".join([request, *(f"{key}={value}" for key, value in form.items())])
        patience_s = _PATIENCE_S if awaits_task else 0
        outcome = self._logbook.act(
            self.api_user,
            node,
            "api",
            text,
            subject,
            lambda: self._api.call(node, self.api_user, method, path, form, patience_s),
        )
        self._pause()
        return outcome

    def manage(
        self,
        node: str,
        subject: str | None,
        command: str,
        request: str,
        arguments: Mapping[str, object] | None = None,
        **options: object,
    ) -> Outcome:
        """Use the command or the request, as this administrator prefers.

        `arguments` are the values of the request that are already part of the command. Both get the `options`.
        """
        if self.likes_api and self._probe.state(f"web:{node}") == OK:
            return self.request(node, request, {**(arguments or {}), **options}, subject)
        flags = "".join(f" --{key} {shlex.quote(str(value))}" for key, value in options.items())
        return self.run(node, command + flags, subject)

    def mistype_password(self, node: str) -> None:
        """Fail to log in to the web interface."""
        user = self.api_user
        text = "POST /access/ticket with a wrong password"
        self._logbook.act(user, node, "api", text, None, lambda: self._api.log_in(node, user, "mistyped"))

    def restart(self, node: str, units: str, *, on_console: bool = False) -> Outcome:
        """Restart services."""
        return self.run(node, f"systemctl restart {units}", on_console=on_console)

    def request_shutdown(self, node: str, command: Literal["reboot", "shutdown"]) -> None:
        """Tell a node to reboot or to power off."""
        verb = "reboot" if command == "reboot" else "poweroff"
        self.manage(node, f"node:{node}", f"systemctl {verb}", f"POST /nodes/{node}/status", {"command": command})

    def shut_down(self, node: str, command: Literal["reboot", "shutdown"]) -> None:
        """Reboot a node or power it off, and wait until it is down."""
        self.request_shutdown(node, command)
        self._logbook.require(wait_for_state(self._probe, f"node:{node}", "down", 240), f"{node} did not go down")

    def reboot(self, node: str) -> None:
        """Reboot a node, and wait until it is booting."""
        self.shut_down(node, "reboot")
        wait_for_state(self._probe, f"node:{node}")

    def _pause(self) -> None:
        time.sleep(self._random.uniform(1, 4))


def _run_remotely(command: str, arguments: list[str]) -> Outcome:
    outcome = run_command(arguments, _PATIENCE_S)
    has_ended_own_session = command in _SHUTDOWNS and "closed by remote host" in outcome.text
    return Outcome(True) if has_ended_own_session else outcome


def _with_sudo(command: str) -> str:
    """Return a command as people type it, because sudo logs it in that form."""
    if _SHELL_SYNTAX.isdisjoint(command):
        return f"sudo {command}"
    return f"sudo sh -c {shlex.quote(command)}"
