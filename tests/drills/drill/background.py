"""What goes on throughout an episode: an open shell, an open browser tab, and monitoring."""

import subprocess
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from .api_client import ApiClient
from .episode import Episode
from .lab import run_command

_BROWSER_PERIOD_S = 15
_MONITORING_PERIOD_S = 60
_AGENT_COMMAND = "sudo /usr/bin/df -Pl"


@contextmanager
def background_activity(episode: Episode) -> Iterator[None]:
    """Keep the activity going during the block. The truth lists only the beginning of each kind."""
    done = threading.Event()
    shell = _open_shell(episode)
    _repeat(_open_browser(episode), _BROWSER_PERIOD_S, done)
    _repeat(_start_monitoring(episode), _MONITORING_PERIOD_S, done)
    try:
        yield
    finally:
        done.set()
        shell.kill()
        shell.communicate()


def _open_shell(episode: Episode) -> subprocess.Popen[bytes]:
    node, user = episode.pick_node(), episode.random.choice(episode.admin.shell_users)
    episode.logbook.act(user, node, "ssh", "logs in and stays logged in", None, lambda: None)
    arguments = episode.lab.ssh(node, user, "cat")
    return subprocess.Popen(arguments, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def _open_browser(episode: Episode) -> Callable[[], object]:
    client = ApiClient(episode.lab)
    node, user = episode.pick_node(), episode.random.choice(episode.admin.api_users)
    episode.logbook.act(user, node, "api", "opens the web interface", None, lambda: client.log_in(node, user))
    return lambda: client.call(node, user, "GET", "/cluster/resources", {})


def _start_monitoring(episode: Episode) -> Callable[[], object]:
    client = ApiClient(episode.lab)
    node = episode.pick_node()
    api_user = episode.random.choice(list(episode.site.api_users))
    agent_user = episode.random.choice(episode.site.sudo_users)
    episode.logbook.act(api_user, node, "api", "monitors the node every minute", None, lambda: None)
    episode.logbook.act(agent_user, node, "sudo", f"runs `{_AGENT_COMMAND}` every minute", None, lambda: None)

    def poll() -> None:
        if client.log_in(node, api_user).ok:
            client.call(node, api_user, "GET", f"/nodes/{node}/status", {})
        run_command(episode.lab.ssh(node, agent_user, _AGENT_COMMAND), 30)

    return poll


def _repeat(poll: Callable[[], object], period_s: float, done: threading.Event) -> None:
    def loop() -> None:
        while not done.wait(period_s):
            poll()

    threading.Thread(target=loop, daemon=True).start()
