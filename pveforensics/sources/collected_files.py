"""Knows which files are exactly as `pveforensics collect` wrote them, so that nothing is guessed about their form."""

import re

from pveforensics.bundle.member import HEAD
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.common.text_encodings import is_saved_again
from pveforensics.sources.documents.dumps import collect_manifest
from pveforensics.sources.members import MadeMember, TextMember
from pveforensics.sources.readings import Document

_STORED_OUTPUT = LazyPattern(r"(?:^|/)commands/[^/]+\.txt$")
_HEADING_OF_LOG = re.compile(rb"### \[[^]]+\] (?:journalctl|dmesg)(?! --list-boots)")
_SPLIT_LINE = LazyPattern(r"(?<=.)(?P<errors>(?:Unit [\w-]+\.service could not be found\.\n)+)(?P<rest>.*\n)")


class CollectedFiles:
    """Remembers the files that the manifests list. A manifest precedes its files in an archive and in a directory."""

    def __init__(self) -> None:
        self._paths: set[str] = set()

    def remember(self, manifest: Document) -> None:
        """Add the files that a manifest lists, which are relative to the directory of its node."""
        folder = collect_manifest.STORED.sub("", manifest.path)
        for dump in manifest.snapshots:
            self._paths.update(folder + row["what"] for row in dump.rows if row["outcome"] in ("taken", "masked"))

    def is_copied_file(self, path: str, head: bytes) -> bool:
        """Return whether a file is an unchanged copy of a log or a configuration file of a node."""
        return path in self._paths and not is_saved_again(head)


def is_collected_output(path: str, head: bytes) -> bool:
    """Return whether a file is the unchanged output of a command that `collect` ran.

    The heading shows this, so it also holds for a file that precedes its manifest or has lost its directory. Outside
    that directory, a log may have been copied from a terminal, and several outputs may have been joined.
    """
    may_be_pasted = _HEADING_OF_LOG.match(head) or b"\n### [" in head or not path.endswith(".txt")
    if (may_be_pasted and not _STORED_OUTPUT.search(path)) or is_saved_again(head):
        return False
    first_lines = head.split(b"\n", 2)[:2]
    return collect_manifest.is_heading([line.decode(errors="replace") for line in first_lines])


def rejoin_split_lines(output: TextMember, head: bytes) -> TextMember:
    """Return the output of a command with whole lines. Up to 0.4.0, `collect` let the errors of systemctl split them."""
    if not output.path.endswith("/systemctl-status.txt") or len(head) >= HEAD:
        return output
    text = _SPLIT_LINE.sub(r"\g<rest>\g<errors>", output.read(HEAD).decode("latin-1"))
    return MadeMember(output.path, text.encode("latin-1"), output.mtime, "")
