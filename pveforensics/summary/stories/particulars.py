"""Words the particulars of an incident: the object behind it, and why it lasted or cannot be dated."""

from collections.abc import Iterator

from pveforensics.incidents.causes.common_parts import CommonPart
from pveforensics.incidents.failures import lines_of
from pveforensics.incidents.record import AssessedIncident
from pveforensics.model import join_names
from pveforensics.model.actions import Delivery
from pveforensics.model.wording import list_guests, list_nodes, sort_names
from pveforensics.summary.response import describe_delivery
from pveforensics.summary.stories import kinds
from pveforensics.summary.stories.statements import Statement
from pveforensics.summary.times import sentence_time


def tell_server(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield the server of the failed storages, unless the sentence on the cause points to it."""
    server = incident.particulars.server
    if server is None or incident.common_part is CommonPart.STORAGE_SERVER:
        return
    names = join_names(sort_names(server.storages))
    subject = f"Storage {names} is" if len(server.storages) == 1 else f"Storages {names} are"
    yield Statement(kinds.SERVER, f"{subject} on the server at {server.address}.", server.evidence, "")


def tell_suspect_server(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield the question and the test that remain if the loss on several nodes points to the server of a storage."""
    if incident.common_part is not CommonPart.STORAGE_SERVER:
        return
    server = incident.particulars.server
    at_address = f" at {server.address}" if server else ""
    yield Statement(kinds.QUESTION, "What happened on the storage server or on its connection.")
    test = (
        f"To determine the cause, check the uptime and log of the storage server{at_address}, and then its switch port."
    )
    yield Statement(kinds.NEXT_TEST, test)


def tell_lost_qdevice(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that the node which was waiting for quorum lacked the vote of the QDevice too."""
    loss, holdup = incident.particulars.lost_qdevice, incident.holdup
    if loss and holdup:
        text = f"While {holdup.node} had no quorum, it could not reach the QDevice either."
        yield Statement(kinds.HOLDUP, text, lines_of([loss]), "could not reach", holdup.until)


def tell_unmanaged_guests(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield which guests had to wait for their node, although HA recovered others."""
    waiting = incident.particulars.unmanaged
    if not waiting:
        return
    guests = {down.guest for down in waiting}
    nodes = list_nodes({down.node for down in waiting})
    pronoun = "it" if len(guests) == 1 else "they"
    text = f"HA did not manage {list_guests(guests)}, so {pronoun} stayed down until after the return of {nodes}."
    lines = [line for down in waiting for line in down.evidence]
    yield Statement(kinds.STAYED_DOWN, text, lines, "did not manage")


def tell_interrupted_backups(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield which backup the end of a node cut off, and when that or a hung one was made up for."""
    for abort, guest, repeat in incident.particulars.interrupted_backups:
        text = f"The outage interrupted a backup of {list_guests([guest])}."
        lines = lines_of([abort])
        if repeat:
            text += f" Its next successful backup began {sentence_time(repeat.at)}."
            lines += repeat.evidence[:1]
        yield Statement(kinds.RELATED_EVENT, text, lines, "interrupted", abort.start)
    for guest, backup in incident.particulars.repeated_backups.items():
        text = f"The next successful backup of {list_guests([guest])} began {sentence_time(backup.at)}."
        yield Statement(kinds.RELATED_EVENT, text, backup.evidence[:1], "successful backup", backup.at)


def tell_alert(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield that an alert about an outage was lost, or what became of that of a backup job, which nobody watches."""
    alert = incident.response.notification if incident.response else None
    if alert is None:
        return
    is_of_backup_job = alert.job_start is not None and alert.delivery in (Delivery.SENT, Delivery.FAILED)
    if incident.lost_alert:
        yield Statement(kinds.LOST_ALERT, describe_delivery(alert), alert.evidence, "", alert.at)
    elif is_of_backup_job and not incident.is_outage:
        yield Statement(kinds.RELATED_EVENT, describe_delivery(alert), alert.evidence, "", alert.at)


def tell_silence(incident: AssessedIncident) -> Iterator[Statement]:
    """Yield why the time of a crash is only known as a long period."""
    if silence := incident.particulars.silence:
        period = f"between {silence.last_line.utc_words()} and its boot {sentence_time(silence.booted)}"
        text = f"The log of {silence.crash.nodes[0]} has no line {period}, so the downtime counts from its last line."
        yield Statement(kinds.SILENCE, text, lines_of([silence.crash]), "no line", silence.last_line)
