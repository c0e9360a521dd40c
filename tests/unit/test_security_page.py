"""The limits that SECURITY.md states are those that the code applies."""

import re
from pathlib import Path

from pveforensics.bundle import mail
from pveforensics.bundle.limits import Limits, size_words
from pveforensics.sources.documents import config_db, page
from pveforensics.sources.documents.settings.corosync_conf import MOST_NODES
from pveforensics.sources.logs import journal
from pveforensics.sources.logs.scan import line_batches
from pveforensics.sources.waiting_parts import MOST_WAITING

SECURITY = Path(__file__).parents[2] / "SECURITY.md"


def test_the_stated_limits_equal_the_constants():
    limits = Limits()
    rows = re.findall(r"^\| (.+) \| (.+) \|$", SECURITY.read_text(encoding="utf-8"), re.MULTILINE)
    assert dict(rows[1:]) == {
        "Files of any kind in a run": f"{limits.members:,}",
        "Logs, archives and configuration files beyond those": f"{limits.members:,}",
        "Files of an unknown type, before small files like them are skipped": f"{limits.unknown:,}",
        "Archive and directory entries examined": f"{limits.entries:,}",
        "Unpacked data in total": size_words(limits.total),
        "One file": size_words(limits.member),
        "Levels of nested archives": f"{limits.depth:,}",
        "Compression ratio": f"{limits.ratio:,}",
        "Data unpacked from a stream before its ratio is checked": size_words(limits.ratio_from),
        "Memory for xz decompression": size_words(limits.xz_memory),
        "One binary journal": size_words(journal.MOST),
        "One log line": size_words(line_batches.LONGEST_LINE),
        "One configuration file or command output": size_words(page.LONGEST_DOCUMENT),
        "Lines in a configuration file or command output": f"{page.MOST_LINES:,}",
        "One email": size_words(mail._LONGEST),
        "One `config.db`": size_words(config_db.MOST_BYTES),
        "Rows in a `config.db`": f"{config_db.MOST_ROWS:,}",
        "Other databases or workbooks between a `config.db` and its write-ahead log": size_words(MOST_WAITING),
        "Nodes in a `corosync.conf`": f"{MOST_NODES:,}",
    }
