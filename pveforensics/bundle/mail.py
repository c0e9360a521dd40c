"""Reads emails and mailboxes as archives that contain the message text and the attachments."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import TYPE_CHECKING

from pveforensics.bundle.entry import FILE, ArchiveEntry, NoteProblem, sane_mtime
from pveforensics.bundle.limits import Budget, ExpansionMeter, size_words
from pveforensics.bundle.stream import StreamReader

if TYPE_CHECKING:
    from email.message import EmailMessage

_LONGEST = 128 << 20
"""The size limit in bytes, because an email is parsed in memory."""

_HEADER = re.compile(rb"(?P<name>[A-Za-z][\w-]{1,60}): ?\S?")
_OF_MAIL = frozenset(
    {
        b"from",
        b"to",
        b"subject",
        b"date",
        b"received",
        b"return-path",
        b"message-id",
        b"mime-version",
        b"delivered-to",
        b"content-type",
    }
)
_NEXT_MAIL = re.compile(rb"\r?\n\r?\n(?=From \S+ [^\n]{0,80}\d{4}\r?\n[A-Z][\w-]+: )")
"""The separator between the emails in a mailbox."""


def begins_mail(head: bytes) -> bool:
    """Return whether data starts with the headers of an email.

    The first block of lines must consist of headers, with at least three typical ones, including `From` or
    `MIME-Version`. A byte order mark and the `From ` line of a mailbox are skipped.
    """
    beginning = head[:16_384]
    lowercase = beginning.lower()
    if b"from" not in lowercase and b"mime-version" not in lowercase:
        return False
    lines = beginning.removeprefix(b"\xef\xbb\xbf").lstrip().split(b"\n")
    names: set[bytes] = set()
    for line in lines[1:60] if lines[0].startswith(b"From ") else lines[:60]:
        if not line.strip():
            break
        # An indented line continues the previous header.
        if line[:1] in b" \t":
            continue
        found = _HEADER.match(line)
        if found is None:
            return False
        names.add(found["name"].lower())
    return len(names & _OF_MAIL) >= 3 and (b"from" in names or b"mime-version" in names)


def walk_mails(reader: StreamReader, mtime: float | None, budget: Budget, note: NoteProblem) -> Iterator[ArchiveEntry]:
    """Yield the plain text of all emails as one entry, followed by HTML bodies and attachments.

    Nested emails are included. Each entry has the time at which its email was sent, or `mtime` if that is unknown.
    """
    from email import message_from_bytes, policy  # noqa: PLC0415 - It is slow to import, and few bundles have emails.

    data = reader.read(_LONGEST).removeprefix(b"\xef\xbb\xbf").lstrip()
    if reader.peek(1):
        note(
            f"limit: only the first {size_words(_LONGEST)} of an email or mailbox are read, so provide the attachments as files"
        )
        reader.skip()
    texts: list[bytes] = []
    written = mtime
    others: list[tuple[str, float | None, bytes]] = []
    for raw in _NEXT_MAIL.split(data):
        try:
            mail: EmailMessage = message_from_bytes(raw, policy=policy.default)
            date = getattr(mail["date"], "datetime", None)
            sent = (sane_mtime(date.timestamp()) if date else None) or mtime
            for name, content in _parts_of_mail(mail):
                if name:
                    others.append((name, sent, content))
                else:
                    texts.append(content)
                    written = sent
        except Exception as error:  # noqa: BLE001 - The parser fails in many ways, and only this email is lost.
            note(f"an email in this file is damaged ({type(error).__name__}), so provide the attachments as files")
    for name, sent, content in [("text.txt", written, b"\n".join(texts)), *others]:
        if content.strip():
            yield ArchiveEntry(name, FILE, sent, body=StreamReader(iter((content,)), [], ExpansionMeter(budget)))


def _parts_of_mail(mail: EmailMessage) -> Iterator[tuple[str, bytes]]:
    """Yield the name and content of each body and attachment. A plain text body has an empty name."""
    from email.message import EmailMessage  # noqa: PLC0415 - See `walk_mails`.

    inner = [part.get_payload(0) for part in mail.walk() if part.get_content_type() == "message/rfc822"]
    bodies = {id(each.get_body(("plain", "html"))) for each in (mail, *inner) if isinstance(each, EmailMessage)}
    for part in mail.walk():
        if id(part) in bodies:
            yield "" if part.get_content_subtype() == "plain" else "text.html", _content_of(part)
        elif not part.is_multipart() and (part.get_filename() or part.is_attachment()):
            yield re.sub(r"[/\\\0]", "_", part.get_filename() or "attachment.txt"), _content_of(part)


def _content_of(part: EmailMessage) -> bytes:
    """Return the bytes of a part. A body is converted to UTF-8, and an attachment is unchanged."""
    content = part.get_payload(decode=True)
    charset = part.get_content_charset("utf-8")
    if not isinstance(content, bytes):
        return b""
    if part.is_attachment() or charset == "utf-8":
        return content
    try:
        return content.decode(charset, "replace").encode("utf-8", "surrogateescape")
    except LookupError:  # Python does not support this character set.
        return content
