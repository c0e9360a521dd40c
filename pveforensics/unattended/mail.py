"""Mail through the node's `sendmail`."""

import gzip
import os
import shutil
import socket
import subprocess
import textwrap
import time
from email.message import EmailMessage
from email.policy import default as default_policy
from email.utils import formatdate, make_msgid
from pathlib import Path

from pveforensics.unattended.forwarder import Forwarding, await_forwarding
from pveforensics.unattended.journal import log_error, log_info, log_warning
from pveforensics.unattended.mail_text import LONGEST_TEXT, MAIL_WIDTH, Mail, MailPart, fit_parts, join_paragraphs
from pveforensics.unattended.settings import MIB, UnattendedSettings
from pveforensics.unattended.store import MAIL_TEXT

_SENDMAIL_LIMIT_S = 120
_REPEAT_AFTER_S = 120
_LONGEST_SUBJECT = 190
_LONGEST_PROBLEM = 240
_CONTENT_TYPES = {".gz": ("application", "gzip"), ".html": ("text", "html"), ".txt": ("text", "plain")}


def send_mail(settings: UnattendedSettings, mail: Mail) -> bool:
    """Store the text with its result, and mail it with its report. Return False if nobody has received it."""
    subject = _header_text(mail.subject)
    limit_bytes = settings.attachment_max_mib * MIB
    attachments = _read_attachment(Path(mail.report), limit_bytes) if mail.report else {}
    files = _describe_files(mail, is_attached=bool(attachments))
    mistakes = _describe_mistakes(settings)
    text = join_paragraphs(mail.text.rstrip(), mistakes.text, files) + "\n"
    is_stored = bool(mail.result) and _store_text(Path(mail.result, MAIL_TEXT), f"{subject}\n\n{text}")
    if len(text) > LONGEST_TEXT and mail.parts:
        if limit_bytes:
            attachments[MAIL_TEXT] = text.encode(errors="replace")
        ending = f"\n\nThis text is shortened. {MAIL_TEXT} has all of it.\n{files}\n"
        text = fit_parts([*mail.parts, mistakes], LONGEST_TEXT - len(ending)) + ending
    outcome = _deliver(settings.mail_to, _compose(settings.mail_to, subject, text, attachments))
    if outcome.failure and not outcome.has_reached_target:
        whereabouts = f"The result is stored in {mail.result}." if is_stored else f"Its subject was: {subject}"
        log_error(f"The mail to {settings.mail_to} was not sent: {outcome.failure}. {whereabouts}")
        return False
    if outcome.failure:
        log_error(f"The mail reached only some of its targets: {outcome.failure}.")
    log_info(f"Mailed to {settings.mail_to}: {subject}")
    return True


def node_name() -> str:
    """Return the name of this node, which is its host name without the domain."""
    return socket.gethostname().partition(".")[0]


def _deliver(recipients: str, message: bytes) -> Forwarding:
    """Send a message. If only some targets fail, it is repeated just once, because the others get every copy."""
    outcome = _send_once(recipients, message)
    if not (outcome.failure and outcome.has_reached_target):
        return outcome
    time.sleep(_REPEAT_AFTER_S)
    return _send_once(recipients, message)._replace(has_reached_target=True)


def _send_once(recipients: str, message: bytes) -> Forwarding:
    sent_s = time.time()
    if refusal := _run_sendmail(message):
        return Forwarding(refusal)
    are_local = [_is_local(address) for address in recipients.split(",")]
    outcome = await_forwarding(sent_s) if any(are_local) else Forwarding()
    return outcome if all(are_local) else outcome._replace(has_reached_target=True)


def _is_local(address: str) -> bool:
    domain = address.strip().lower().partition("@")[2]
    return domain.partition(".")[0] in ("", "localhost", node_name().lower())


def _header_text(text: str) -> str:
    """Return one line without encoded words, which the mail library would decode, even into line breaks."""
    printable = "".join(character if character.isprintable() else " " for character in text)
    return textwrap.shorten(printable.replace("=?", "= ?"), _LONGEST_SUBJECT, placeholder=" ...")


def _describe_mistakes(settings: UnattendedSettings) -> MailPart:
    if not settings.problems:
        return MailPart("")
    heading = "INVALID SETTINGS\nThe limits on stored results are suspended until the settings are fixed."
    problems = [textwrap.fill(problem, MAIL_WIDTH, break_on_hyphens=False) for problem in settings.problems]
    return MailPart("\n".join([heading, *problems]), (f"{heading}\n{problems[0][:_LONGEST_PROBLEM]}",))


def _read_attachment(report: Path, limit_bytes: int) -> dict[str, bytes]:
    """Return the name and content of the attachment. A report is compressed only if it would not fit otherwise."""
    try:
        content = report.read_bytes()
    except OSError as error:
        log_warning(f"Cannot attach {report}: {error.strerror}.")
        return {}
    if len(content) <= limit_bytes:
        return {report.name: content}
    compressed = gzip.compress(content)
    return {f"{report.name}.gz": compressed} if len(compressed) <= limit_bytes else {}


def _describe_files(mail: Mail, *, is_attached: bool) -> str:
    lines = []
    if mail.report:
        lines.append(f"Full report: {node_name()}:{mail.report}")
    if mail.report and not is_attached:
        lines.append("The report is not attached, because it is unreadable or larger than ATTACHMENT_MAX_MIB.")
    if mail.result:
        lines.append(f"Stored result: {node_name()}:{mail.result}")
    return "\n".join(lines)


def _store_text(path: Path, text: str) -> bool:
    try:
        path.write_text(text, encoding="utf-8", errors="replace")
    except OSError as error:
        log_warning(f"Cannot write {path}: {error.strerror}.")
        return False
    return True


def _compose(recipients: str, subject: str, text: str, attachments: dict[str, bytes]) -> bytes:
    message = EmailMessage(default_policy.clone(cte_type="7bit"))
    # The mail system adds the node's domain to addresses that have none.
    message["From"] = "pveforensics <root>"
    message["To"] = recipients
    message["Subject"] = subject
    message["Date"] = formatdate(localtime=True)
    message["Message-ID"] = make_msgid(domain=socket.gethostname())
    message["Auto-Submitted"] = "auto-generated"
    message.set_content(text.encode(errors="replace").decode())
    for name, content in attachments.items():
        maintype, subtype = _CONTENT_TYPES[Path(name).suffix]
        parameters = {"charset": "utf-8"} if maintype == "text" else {}
        message.add_attachment(content, maintype=maintype, subtype=subtype, filename=name, params=parameters)
    return message.as_bytes()


def _run_sendmail(message: bytes) -> str | None:
    """Pass a message to the mail system. Return the reason if it was not accepted."""
    sendmail = shutil.which("sendmail", path=f"{os.environ.get('PATH', os.defpath)}:/usr/sbin")
    if sendmail is None:
        return "sendmail is not installed"
    try:
        process = subprocess.run(  # noqa: S603 - the arguments are fixed
            [sendmail, "-t", "-i"], input=message, capture_output=True, timeout=_SENDMAIL_LIMIT_S, check=False
        )
    except subprocess.TimeoutExpired:
        return f"sendmail did not finish within {_SENDMAIL_LIMIT_S} seconds"
    except OSError as error:
        return f"sendmail could not be started ({error.strerror})"
    if process.returncode == 0:
        return None
    complaint = process.stderr.decode(errors="replace").strip().rpartition("\n")[2]
    return f"sendmail exited with code {process.returncode}" + (f" ({complaint})" if complaint else "")
