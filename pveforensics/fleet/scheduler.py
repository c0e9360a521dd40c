"""Creates the engine for `--scheduler`, or says what to install."""

from collections.abc import Callable
from importlib.util import find_spec

from pveforensics.common.install_advice import install_advice
from pveforensics.errors import UsageError
from pveforensics.fleet.engine import Engine
from pveforensics.fleet.locations import refuse_credentials


def make_dask_engine(address: str, warn: Callable[[str], None]) -> Engine:
    """Return the engine of the Dask scheduler at `address`. `warn` receives lines that the user should see at once."""
    if not address.strip():  # Without an address, Dask would start a cluster of its own.
        raise UsageError("--scheduler: The address is empty. Use a value such as tls://dask:8786.")
    refuse_credentials(address if "://" in address else f"tcp://{address}")
    if not find_spec("distributed"):
        raise UsageError(f"--scheduler needs additional packages. {install_advice('pveforensics[dask]')}")
    from pveforensics.fleet.dask_engine import DaskEngine  # noqa: PLC0415 - Dask is optional.

    return DaskEngine(address, warn)
