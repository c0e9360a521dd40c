"""The files of /etc/pve that lead to the other nodes, which are needed most when pmxcfs is not running."""

import re
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path
from tempfile import TemporaryDirectory

from pveforensics.unattended.commands import query

DATABASE = Path("/var/lib/pve-cluster/config.db")

_OPENSSL_LIMIT_S = 5
_LOOPBACK = re.compile(r"127\..*|[0:]+1")
_PEER_FILES = """
    SELECT 'nodes/' || node.name || '/' || file.name, CAST(file.data AS BLOB)
    FROM tree file JOIN tree node ON file.parent = node.inode JOIN tree top ON node.parent = top.inode
    WHERE top.parent = 0 AND top.name = 'nodes' AND file.name IN ('ssh_known_hosts', 'pve-ssl.pem')
    UNION ALL
    SELECT 'priv/known_hosts', CAST(file.data AS BLOB) FROM tree file JOIN tree top ON file.parent = top.inode
    WHERE top.parent = 0 AND top.name = 'priv' AND file.name = 'known_hosts'
"""


@contextmanager
def files_from_database() -> Iterator[Path | None]:
    """Provide a temporary /etc/pve with the host keys and certificates, or None if config.db cannot be read."""
    with ExitStack() as stack:
        try:
            directory = Path(stack.enter_context(TemporaryDirectory(prefix="pveforensics-")))
            _extract_files(directory)
        except (OSError, sqlite3.Error):
            yield None
        else:
            yield directory


def _extract_files(directory: Path) -> None:
    # Reading a copy takes no lock that pmxcfs would have to wait for.
    copy = shutil.copy(DATABASE, directory)
    with suppress(FileNotFoundError):
        shutil.copy(f"{DATABASE}-wal", directory)
    with closing(sqlite3.connect(copy)) as database:
        for path, content in database.execute(_PEER_FILES):
            if content and ".." not in path:
                (directory / path).parent.mkdir(parents=True, exist_ok=True)
                (directory / path).write_bytes(content)


def certified_addresses(certificate: Path) -> list[str]:
    """Return the management addresses for which the cluster issued the certificate of a node."""
    output = query(["openssl", "x509", "-noout", "-ext", "subjectAltName", "-in", str(certificate)], _OPENSSL_LIMIT_S)
    addresses = re.findall(r"IP Address:([0-9A-F.:]+)", output or "")
    return [address for address in addresses if not _LOOPBACK.fullmatch(address)]
