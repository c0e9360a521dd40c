"""Reads the output of `qm status`, whose VM is named only in the command or in the file name."""

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import CommandOutput, DumpDraft, plain_lines
from pveforensics.sources.documents.page import DocumentPage, DocumentReader
from pveforensics.sources.readings import DocumentReading

KIND = "qm_status"

_COMMAND = LazyPattern(r"(?a)\bqm[-_ ]+status[-_ ]+(?P<vmid>[1-9]\d{2,8})(?!\d)")
_STATUS = LazyPattern(r"(?a)status: (?P<status>[a-z-]{3,20})\s*$")


def _score(page: DocumentPage) -> float:
    """Recognize a `status:` line, provided that a command or the path names the VM, as in `qm status 101`."""
    lines = plain_lines(page)
    if not any(map(_STATUS.match, lines)):
        return 0.0
    return 0.9 if any(map(_COMMAND.search, (page.path, *lines))) else 0.0


def _read(page: DocumentPage) -> DocumentReading:
    """Return one snapshot for each status whose VM is known."""
    output, command = CommandOutput(page), _COMMAND.search(page.path)
    for text in output:
        if named := _COMMAND.search(text):
            command = named
        elif output.command is not None:
            command = None
        elif command and (found := _STATUS.match(text)):
            output.dumps.append(DumpDraft(node=output.node))
            output.add({"vmid": command["vmid"], "status": found["status"]})
            command = None
    return output.reading(KIND)


READERS = (DocumentReader(KIND, _score, _read, pasted=True),)
