"""The Debian releases for which packages are built."""

from typing import NamedTuple


class DebianRelease(NamedTuple):
    """A Debian release on amd64, with the version of its own Python and the minor version of its glibc."""

    number: int
    python: str
    glibc_minor: int

    @property
    def platforms(self) -> list[str]:
        """The platform tags of the wheels that run on this release, newest first."""
        versioned = [f"manylinux_2_{minor}_x86_64" for minor in range(self.glibc_minor, 16, -1)]
        return [*versioned, "manylinux2014_x86_64"]

    @property
    def markers(self) -> dict[str, str]:
        """The values that the environment markers of a requirement have on this release."""
        return {
            "python_version": self.python,
            "python_full_version": f"{self.python}.0",
            "os_name": "posix",
            "sys_platform": "linux",
            "platform_system": "Linux",
            "platform_machine": "x86_64",
            "extra": "",
        }


RELEASES = (
    DebianRelease(number=12, python="3.11", glibc_minor=36),
    DebianRelease(number=13, python="3.13", glibc_minor=41),
)
