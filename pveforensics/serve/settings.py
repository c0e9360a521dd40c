"""The options and limits of a server, and how they are read from text."""

import ipaddress
import re
from pathlib import Path
from urllib.parse import urlsplit

from msgspec import Struct

from pveforensics.bundle.limits import GIB
from pveforensics.common.sizes import read_size
from pveforensics.errors import UsageError

DAY_S = 86_400
_LONGEST_S = 36_500 * DAY_S
_SECONDS = {"s": 1, "m": 60, "h": 3600, "d": DAY_S}
_HOST = r"(?:\[(?P<ipv6>[0-9A-Fa-f:.]+)\]|(?P<name>[\w.-]+))"


class ServerSettings(Struct, frozen=True, kw_only=True):
    """How a server runs. A `port` of 0 selects a free one.

    `given_keep_s` is the value of `--keep`. Without it, each stored case keeps the expiry that it has.
    """

    data: Path
    host: str = "127.0.0.1"
    port: int = 8750
    url: str = ""
    max_size_bytes: int = 4 * GIB
    given_keep_s: int | None = None
    jobs: int = 1
    reserve_bytes: int = GIB
    silence_s: float = 60
    abandoned_s: float = DAY_S
    analysis_s: int = 30 * 60
    analysis_bytes: int = 4 * GIB

    @property
    def keep_s(self) -> int:
        """How long a new case is kept, or 0 if it never expires."""
        return 30 * DAY_S if self.given_keep_s is None else self.given_keep_s

    @property
    def address(self) -> str:
        """The beginning of every link, without a trailing slash."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return self.url or f"http://{host}:{self.port}"

    @property
    def is_https(self) -> bool:
        """Whether users reach the server through a proxy that encrypts."""
        return self.address.startswith("https:")

    @property
    def is_local(self) -> bool:
        """Whether the server and its address can be reached from this machine only."""
        return _is_loopback(self.host) and _is_loopback(urlsplit(self.address).hostname or "")

    def case_address(self, case_id: str) -> str:
        """Return the address of a case's page."""
        return f"{self.address}/cases/{case_id}"


def parse_listen(text: str) -> tuple[str, int]:
    """Return the host and port of `--listen`. Raises UsageError."""
    found = re.fullmatch(rf"{_HOST}:(?P<port>[0-9]{{1,5}})", text)
    if not found or int(found["port"]) > 65_535:
        raise UsageError(f"--listen {text}: The address is not valid. Use a format such as 127.0.0.1:8750.")
    return (found["ipv6"] or found["name"]).lower(), int(found["port"])


def parse_url(text: str | None, host: str) -> str:
    """Return `--url` without a trailing slash, or an empty string if `host` can be used instead. Raises UsageError."""
    if text is None:
        if (address := _as_ip(host)) and address.is_unspecified:
            raise UsageError(
                "--url is required when the server listens on all addresses. "
                "Specify the address that users open, such as --url http://reports.example.com:8750."
            )
        return ""
    if not re.fullmatch(rf"https?://{_HOST}(?::[0-9]{{1,5}})?/?", text.lower()):
        raise UsageError(
            f"--url {text}: The URL is not valid. Use one without a path, such as https://reports.example.com."
        )
    return text.lower().removesuffix("/")


def parse_size(text: str) -> int:
    """Return the bytes of `--max-size`. The units are binary. Raises UsageError."""
    size = 0 if "," in text else int(read_size(text) or 0)  # A comma may separate thousands.
    if not size:
        raise UsageError(f"--max-size {text}: The size is not valid. Use a format such as 500M or 4G.")
    return size


def parse_duration(text: str, option: str) -> int:
    """Return the seconds of a duration such as `30d` or `0`. Raises UsageError."""
    if text == "0":
        return 0
    found = re.fullmatch(r"([0-9]{1,12})([smhd])", text)
    if not found:
        raise UsageError(f"{option} {text}: The duration is not valid. Use a number and s, m, h or d, such as 30d.")
    return min(int(found[1]) * _SECONDS[found[2]], _LONGEST_S)


def _is_loopback(host: str) -> bool:
    address = _as_ip(host)
    return address.is_loopback if address else host == "localhost"


def _as_ip(host: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    try:
        return ipaddress.ip_address(host)
    except ValueError:
        return None
