"""Checks the CPU features before a library is imported that would crash without them."""

import functools
import platform
import sys
from pathlib import Path

from pveforensics.common.install_advice import install_advice
from pveforensics.errors import UsageError

_X86 = frozenset({"x86_64", "amd64", "i386", "i686", "x86"})
_ARM = frozenset({"aarch64", "arm64"})
_NEEDED = frozenset({"sse4_2", "popcnt"})
_X86_64_V2 = _NEEDED | {"ssse3", "sse4_1"}
_FIRST_NUMPY_FOR_V2 = (2, 4)


@functools.cache
def flags() -> frozenset[str]:
    """Return the CPU feature flags that Linux lists, or an empty set if /proc cannot be read."""
    try:
        text = Path("/proc/cpuinfo").read_text(encoding="ascii", errors="replace")
    except OSError:
        return frozenset()
    line = next((line for line in text.splitlines() if line.lower().startswith(("flags", "features"))), "")
    return frozenset(line.partition(":")[2].split())


def runs_hyperscan() -> bool:
    """Return whether Hyperscan runs on this CPU. It needs 64-bit ARM, or SSE4.2 on x86, which a kvm64 guest lacks."""
    machine = platform.machine().lower()
    if machine in _ARM or sys.platform == "darwin":  # Every Mac with a supported Python qualifies.
        return True
    return machine in _X86 and flags() >= _NEEDED


def require_x86_64_v2() -> None:
    """Raise UsageError on a CPU on which importing pyarrow or pandas could end in "Illegal instruction"."""
    if missing := missing_for_x86_64_v2():
        raise UsageError(
            f"Parquet files and other tables need a CPU with x86-64-v2, but this one lacks {missing}. "
            "In a VM, set the CPU type to x86-64-v2-AES or host; otherwise use another machine."
        )


def require_cpu_for_numpy() -> None:
    """Raise UsageError on a CPU on which importing the installed numpy would end in "Illegal instruction"."""
    missing = missing_for_x86_64_v2()
    if missing and _numpy_needs_x86_64_v2():
        raise UsageError(
            "Large logs and journal files are read with numpy, which needs a CPU with x86-64-v2, but this one lacks "
            f"{missing}. {install_advice('numpy<2.4')} The .deb and the single file already contain that version. "
            "In a VM, you can also set the CPU type to x86-64-v2-AES or host."
        )


def missing_for_x86_64_v2() -> str:
    """Return the list of features that this CPU is known to lack, which is empty on other architectures."""
    is_known_x86 = platform.machine().lower() in _X86 and bool(flags())
    return ", ".join(sorted(_X86_64_V2 - flags())) if is_known_x86 else ""


@functools.cache
def _numpy_needs_x86_64_v2() -> bool:
    """Return whether the installed numpy needs x86-64-v2, without importing it. An unknown version is assumed to."""
    from importlib import metadata  # noqa: PLC0415 - slow to load, and needed only on an old CPU

    try:
        major, minor = metadata.version("numpy").split(".")[:2]
        return (int(major), int(minor)) >= _FIRST_NUMPY_FOR_V2
    except (metadata.PackageNotFoundError, ValueError):
        return True
