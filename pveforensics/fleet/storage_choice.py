"""Selects the storage that serves a location."""

from importlib.util import find_spec

from pveforensics.common.install_advice import install_advice
from pveforensics.errors import UsageError
from pveforensics.fleet.locations import is_remote
from pveforensics.fleet.storage import FleetStorage, LocalStorage


def storage_for(location: str) -> FleetStorage:
    """Return the storage of a location. Raises UsageError if it needs a library that is not installed."""
    if not is_remote(location):
        return LocalStorage()
    if not find_spec("fsspec"):
        raise UsageError(f"URLs need additional packages. {install_advice('pveforensics[remote]')}")
    from pveforensics.fleet import remote  # noqa: PLC0415 - fsspec is optional.

    remote.require_drivers(location)
    return remote.RemoteStorage()
