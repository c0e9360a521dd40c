"""The kernel messages of faults that a lab can only imitate. The lab provides the command that logs them."""

import shlex
from pathlib import PurePosixPath

from drill.episode import Episode

CRITICAL, ERROR, WARNING, INFO = 2, 3, 4, 6

_LOG_COMMAND = "/dev/.hw/bin/kmsg"

KernelLine = tuple[int, str]


def logging_command(*lines: KernelLine) -> str:
    """Return a shell command that logs lines, each with its priority, as messages of the kernel."""
    return " && ".join(f"{_LOG_COMMAND} {priority} {shlex.quote(text)}" for priority, text in lines)


def log_as_kernel(episode: Episode, node: str, *lines: KernelLine) -> None:
    """Log lines that accompany a fault, without an action in the truth."""
    logged = episode.hardware.peek(node, logging_command(*lines))
    episode.logbook.require(logged.ok, "the kernel messages were not logged")


def device_of(episode: Episode, node: str, mount_point: str) -> str:
    """Return the kernel's name for the device of a file system."""
    return PurePosixPath(episode.hardware.peek(node, f"findmnt -fno SOURCE {mount_point}").text).name


def report_hung_task(episode: Episode, node: str, name: str, pid: str, *frames: str) -> None:
    """Log what the kernel reports about a task that has waited for two minutes."""
    release = episode.hardware.peek(node, "uname -r").text
    log_as_kernel(
        episode,
        node,
        (ERROR, f"INFO: task {name}:{pid} blocked for more than 122 seconds."),
        (ERROR, f"      Tainted: P           O        {release} #1"),
        (ERROR, '"echo 0 > /proc/sys/kernel/hung_task_timeout_secs" disables this message.'),
        (INFO, f"task:{name:<15} state:D stack:0     pid:{pid:<5} tgid:{pid:<5} ppid:2      flags:0x00004000"),
        (INFO, "Call Trace:"),
        *((INFO, f" {frame}") for frame in ("<TASK>", "__schedule+0x468/0x1310", "schedule+0x27/0xf0", *frames)),
        (INFO, " </TASK>"),
    )
