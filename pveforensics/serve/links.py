"""Links that show the redacted report to people without the key."""

import datetime
import hmac
import logging
import secrets
from http import HTTPStatus

from msgspec.structs import replace

from pveforensics.serve.on_demand import OnDemandOutputs
from pveforensics.serve.record import OUTSIDE, CaseRecord, CaseState, OutsideLink, utc_now
from pveforensics.serve.refusal import RefusedRequestError
from pveforensics.serve.store import CaseStore

_log = logging.getLogger(__name__)


class OutsideLinks:
    """Creates, revokes and resolves the links. A link opens the very file that the case offers for download."""

    def __init__(self, store: CaseStore, outputs: OnDemandOutputs) -> None:
        self._store = store
        self._outputs = outputs

    async def create(self, record: CaseRecord, seconds: int) -> None:
        """Give a case a new link, which replaces the previous one. Raises RefusedRequestError."""
        if record.state != CaseState.DONE:
            raise RefusedRequestError(HTTPStatus.CONFLICT, "This case has no report to share.")
        try:
            await self._outputs.wait_for(record, OUTSIDE)
        except RefusedRequestError as refusal:
            raise RefusedRequestError(refusal.status, f"No link was created. {refusal}") from None
        until = utc_now() + datetime.timedelta(seconds=seconds)
        self._replace(record, OutsideLink(secrets.token_urlsafe(24), min(until, record.until or until)))

    def revoke(self, record: CaseRecord) -> None:
        """End the link of a case, if it has one."""
        self._replace(record, None)

    def _replace(self, record: CaseRecord, link: OutsideLink | None) -> None:
        # If the disk is full, nothing changes. Otherwise a restart would bring back a link that seemed to be revoked.
        self._store.save(replace(record, link=link))
        record.link = link

    async def resolve(self, token: str) -> CaseRecord:
        """Return the case that a token opens, and write its redacted report if the link is from an earlier release.

        Raises RefusedRequestError. A link whose report cannot be written is revoked, so that it starts no more work.
        """
        record = self._find_case(token)
        try:
            await self._outputs.wait_for(record, OUTSIDE)
        except RefusedRequestError as refusal:
            if refusal.status != HTTPStatus.UNPROCESSABLE_ENTITY:
                raise
            # The reason can name files and nodes, so only the log shows it.
            _log.warning("The external link of case %s was revoked. %s", record.id, refusal)
            record.link = None
            self._store.try_to_save(record)
        return self._find_case(token)

    def _find_case(self, token: str) -> CaseRecord:
        """Return the case whose valid link has the token. Raises RefusedRequestError."""
        for record in self._store.newest_first():
            link = record.valid_link
            if link and hmac.compare_digest(link.token.encode(), token.encode()):
                return record
        raise RefusedRequestError(HTTPStatus.NOT_FOUND, "This link has expired or does not exist.")
