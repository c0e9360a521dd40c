"""Tells paths from URLs, and brings both into the form that their storage lists."""

import os
import re

from pveforensics.errors import UsageError

CHAIN = "::"
"""In fsspec, it separates a path in an archive from the location of the archive: `zip://acme/a.tgz::/srv/all.zip`."""

_ARCHIVE_END = "!"
"""A run writes that as `zip://::/srv/all.zip!/acme/a.tgz`, because it expects a location to begin with its directory."""

_URL = re.compile(r"[A-Za-z][A-Za-z0-9+.-]+://")
_CREDENTIALS = re.compile(
    r"://[^/@:]*:(?!\d+(?:/|$)|:)[^@]*@"  # A password, which may contain a slash, but not a port.
    r"|https?://[^/]*@"  # A token in place of the user name.
    r"|[?&][\w-]*(?:sig|token|key|secret|pass|credential|auth)[\w-]*=",
    re.IGNORECASE,
)


def is_remote(location: str) -> bool:
    """Return whether a location is a URL and not a path of this machine."""
    return _URL.match(location) is not None


def refuse_credentials(url: str) -> None:
    """Raise UsageError if a URL contains a secret, because URLs appear in messages, reports and tables."""
    if _CREDENTIALS.search(url):
        raise UsageError(
            f"A {url.partition('://')[0]}:// URL contains a password, key or token, which would appear in the results. "
            "Remove it from the URL, and put it in the configuration of fsspec or Dask."
        )


def normalize_location(typed: str) -> str:
    """Return a location in the form that its storage lists: an absolute path, or a URL without a final slash."""
    typed = typed.removeprefix("file://")
    if not is_remote(typed):
        return os.path.abspath(typed)  # noqa: PTH100 - Links keep their names.
    refuse_credentials(typed)
    inner, _, archive = fsspec_url(typed).partition(CHAIN)
    if not archive:
        return typed.rstrip("/")
    protocol, _, path = inner.partition("://")
    return f"{protocol}://{CHAIN}{normalize_location(archive)}{_ARCHIVE_END}/{path.lstrip('/')}".rstrip("/")


def fsspec_url(location: str) -> str:
    """Return a URL in the form that fsspec understands. Only a location in an archive has another form."""
    protocol, _, rest = location.partition(f"://{CHAIN}")
    archive, is_in_archive, path = f"{rest}/".rpartition(f"{_ARCHIVE_END}/")
    return f"{protocol}://{path.rstrip('/')}{CHAIN}{fsspec_url(archive)}" if is_in_archive else location
