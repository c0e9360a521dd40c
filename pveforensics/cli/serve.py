"""The command that runs the web server."""

import os
from pathlib import Path
from typing import Annotated

import typer

from pveforensics.cli import arguments, notices, outputs
from pveforensics.errors import UsageError

_LIBRARIES = ("starlette", "uvicorn", "python_multipart")


def serve(
    listen: Annotated[
        str, typer.Option(metavar="ADDRESS:PORT", help="Address and port to listen on. Port 0 selects a free port.")
    ] = "127.0.0.1:8750",
    url: Annotated[
        str | None,
        typer.Option(
            "--url",
            metavar="URL",
            help="Address that users open, for example that of a reverse proxy (default: the listen address).",
        ),
    ] = None,
    data: Annotated[
        str | None,
        typer.Option(
            metavar="DIR",
            parser=os.path.expanduser,
            help="Store the cases and the access key in DIR (default: in the user's data directory).",
        ),
    ] = None,
    max_size: Annotated[str, typer.Option(metavar="SIZE", help="Size limit for all files of one case.")] = "4G",
    keep: Annotated[
        str | None,
        typer.Option(
            metavar="DURATION",
            help="Delete each case, new or stored, this long after its upload (units: s, m, h, d), or never with 0 "
            "(default: 30d for new cases).",
        ),
    ] = None,
    jobs: arguments.Jobs = None,
) -> None:
    """Run a web server for uploading bundles and reading reports.

    The server prints its address, which includes the access key. Anyone who has the key can view and delete all cases.
    """
    _require_libraries()
    import platformdirs

    from pveforensics.serve import settings
    from pveforensics.serve.server import open_server
    from pveforensics.sources.workers import default_workers

    host, port = settings.parse_listen(listen)
    wanted = settings.ServerSettings(
        data=Path(data or platformdirs.user_data_path("pveforensics") / "serve").absolute(),
        host=host,
        port=port,
        url=settings.parse_url(url, host),
        max_size_bytes=settings.parse_size(max_size),
        given_keep_s=None if keep is None else settings.parse_duration(keep, "--keep"),
        jobs=jobs or default_workers(),
    )
    _prepare_process()
    with open_server(wanted) as server:
        server.stop_on_signals()
        if not wanted.is_local and not wanted.is_https:
            notices.warn("The access key and the logs are sent unencrypted. Use a reverse proxy with HTTPS.")
        outputs.print_text(f"Open {server.settings.address}/?key={server.key}\nCases are stored in {wanted.data}")
        server.run_until_stopped()


def _require_libraries() -> None:
    from importlib.util import find_spec

    from pveforensics.common.install_advice import install_advice

    if os.name != "posix":
        raise UsageError("The server requires Linux or macOS.")
    if not all(map(find_spec, _LIBRARIES)):
        raise UsageError(f"The server needs additional packages. {install_advice('pveforensics[serve]')}")


def _prepare_process() -> None:
    import gc
    import logging

    os.umask(0o077)
    gc.set_threshold(2000)  # Unlike an analysis, a server runs for months and does create reference cycles.
    logging.basicConfig(format="pveforensics: %(message)s", level=logging.WARNING)
