"""Words the advice to install a library, with a command that works for this installation."""

import shlex
import sys
import sysconfig
from pathlib import Path

_WITH_PIPX = "`apt install pipx` and `pipx install ./pveforensics-*.whl`"


def install_advice(*requirements: str, is_optional: bool = True) -> str:
    """Return sentences on how to install the requirements. Those that are not optional come with the wheel."""
    wanted = shlex.join(requirements)
    in_pipx = f"`pipx runpip pveforensics install {wanted}`"
    if Path(sys.prefix, "pipx_metadata.json").is_file():
        return f"Run {in_pipx}."
    if not _refuses_pip():
        return f"Run `{shlex.quote(sys.executable)} -m pip install {wanted}`."
    advice = f"Install the pveforensics wheel on this or another machine. On Debian, run {_WITH_PIPX}."
    return f"{advice} Then run {in_pipx}." if is_optional else advice


def _refuses_pip() -> bool:
    """Return whether this is a system's own Python that pip must not change (PEP 668), as with the .deb."""
    is_virtual_environment = sys.prefix != sys.base_prefix
    return not is_virtual_environment and Path(sysconfig.get_path("stdlib"), "EXTERNALLY-MANAGED").is_file()
