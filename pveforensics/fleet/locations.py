"""Tells paths from URLs, and selects the storage that serves a location."""

import os
import re
from importlib.util import find_spec

from pveforensics.errors import UsageError
from pveforensics.fleet.storage import LocalStorage, Storage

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
    if is_remote(typed):
        refuse_credentials(typed)
    return typed.rstrip("/") if is_remote(typed) else os.path.abspath(typed)  # noqa: PTH100 - Links keep their names.


def storage_for(location: str) -> Storage:
    """Return the storage of a location. Raises UsageError if it needs a library that is not installed."""
    if not is_remote(location):
        return LocalStorage()
    if not find_spec("fsspec"):
        raise UsageError("URLs need additional packages. To install them, run: pip install 'pveforensics[remote]'")
    from pveforensics.fleet import remote  # noqa: PLC0415 - fsspec is optional.

    remote.require_drivers(location)
    return remote.RemoteStorage()
