"""The Debian releases and architectures for which packages are built."""

from typing import NamedTuple

MACHINES = {"amd64": "x86_64", "arm64": "aarch64"}
"""The name that the kernel and wheels use for each Debian architecture."""


class DebianRelease(NamedTuple):
    """A Debian release on one architecture, with the version of its own Python and the minor version of its glibc."""

    number: int
    python: str
    glibc_minor: int
    architecture: str = "amd64"

    @property
    def machine(self) -> str:
        """The architecture as `uname -m` prints it."""
        return MACHINES[self.architecture]

    @property
    def platforms(self) -> list[str]:
        """The platform tags of the wheels that run on this release, newest first."""
        versioned = [f"manylinux_2_{minor}_{self.machine}" for minor in range(self.glibc_minor, 16, -1)]
        return [*versioned, f"manylinux2014_{self.machine}"]

    @property
    def markers(self) -> dict[str, str]:
        """The values that the environment markers of a requirement have on this release."""
        return {
            "python_version": self.python,
            "python_full_version": f"{self.python}.0",
            "os_name": "posix",
            "sys_platform": "linux",
            "platform_system": "Linux",
            "platform_machine": self.machine,
            "extra": "",
        }


RELEASES = (
    DebianRelease(number=12, python="3.11", glibc_minor=36),
    DebianRelease(number=13, python="3.13", glibc_minor=41),
    # Proxmox VE runs on arm64 only since version 9.
    DebianRelease(number=13, python="3.13", glibc_minor=41, architecture="arm64"),
)
