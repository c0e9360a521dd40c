"""Reader of /var/lib/pve-zsync/sync_state. pve-zsync runs from cron, so only this file records a failed job."""

import json
from collections.abc import Iterator, Mapping

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.json_state import as_texts
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading, UndatedSnapshot

KIND = "zsync_state"

_LAST_SYNC = LazyPattern(r"\d{4}-\d\d-\d\d_\d\d:\d\d:\d\d")
_GUEST_TYPES = {"qemu": "vm", "lxc": "ct"}


def _jobs(page: DocumentPage) -> Iterator[dict[str, str]]:
    """Yield the fields of each job. The file has the jobs by their source, and then by their name."""
    by_source = page.parse_json()
    if not isinstance(by_source, dict):
        return
    for source, by_name in by_source.items():
        for name, job in by_name.items() if isinstance(by_name, dict) else ():
            recorded = as_texts(job)
            if recorded.keys() >= {"state", "lsync"}:
                yield _describe_job(source, name, recorded)


def _describe_job(source: str, name: str, recorded: Mapping[str, str]) -> dict[str, str]:
    """Return the fields of a job. A source is a VMID or a dataset, which may follow the address of another host."""
    guest_type = _GUEST_TYPES.get(recorded.get("vm_type", ""))
    last_sync = recorded["lsync"]
    return {
        "source": source,
        "name": name,
        "jobid": f"{name}/{source}",
        "state": recorded["state"],
        "guest": f"{guest_type}:{source}" if guest_type and source.isdecimal() else "",
        "last_sync": last_sync.replace("_", " ") if _LAST_SYNC.fullmatch(last_sync) else "",
    }


def _locate_source(page: DocumentPage, source: str) -> tuple[int, str]:
    """Return the number of the line that has a source, and the part of that line with its jobs."""
    for number, line in enumerate(page.lines, 1):
        _, key, rest = line.partition(json.dumps(source))
        if key:
            jobs, closing, _ = rest.partition("}}")
            return number, key + jobs + closing
    return 1, ""


def score(page: DocumentPage) -> float:
    """Recognize the file by the keys of its jobs."""
    return 0.96 if b'"lsync"' in page.data and any(_jobs(page)) else 0.0


def read(page: DocumentPage) -> DocumentReading:
    """Return a snapshot for each job. Its `last_sync` is in the local time of the node."""
    snapshots = (UndatedSnapshot(KIND, *_locate_source(page, job["source"]), fields=job) for job in _jobs(page))
    return DocumentReading(snapshots=tuple(snapshots))


READERS = (DocumentReader(KIND, score, read),)
