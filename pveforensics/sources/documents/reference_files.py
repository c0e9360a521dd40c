"""Files of a node that are known by their path and kept for the reader of a report. No finding is based on them."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.resources import read_table
from pveforensics.sources.documents.page import DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "reference_file"

_TABLE = read_table(__file__, "reference_files.toml")
_FILES, _LOGS = (LazyPattern(rf"(?:^|/)(?:{'|'.join(_TABLE[name])})$") for name in ("files", "logs"))


def is_known_log(path: str) -> bool:
    """Return whether the path is that of a known log, which may have no line that is read."""
    return _LOGS.search(path) is not None


# The score is the lowest that counts, so any reader that knows the content takes precedence.
READER = DocumentReader(KIND, lambda page: 0.5 if _FILES.search(page.path) else 0.0, lambda _: DocumentReading())
