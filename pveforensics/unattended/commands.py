"""Runs short queries that may hang on a node that is not healthy."""

import subprocess
from collections.abc import Sequence

from pveforensics.common.memory_files import open_memory_file


def query(command: Sequence[str], seconds: float = 20) -> str | None:
    """Return the output of a command, or None if it is missing, fails or times out.

    A command that timed out is not waited for, because a process that is blocked on /etc/pve cannot be killed.
    """
    try:
        with open_memory_file("output") as output:
            process = subprocess.Popen(  # noqa: S603 - no shell is involved
                command, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.DEVNULL
            )
            try:
                exit_code = process.wait(seconds)
            except subprocess.TimeoutExpired:
                process.kill()
                return None
            output.seek(0)
            return output.read().decode(errors="replace") if exit_code == 0 else None
    except OSError:
        return None
