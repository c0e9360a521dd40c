"""Removes secrets from a finished what-if document."""

from collections.abc import Iterable

from msgspec.structs import replace

from pveforensics.case.secrets import remove_from_lines
from pveforensics.model.known_secrets import KnownSecrets
from pveforensics.whatif.schema import WhatIfDocument


def remove_whatif_secrets(document: WhatIfDocument, secrets: Iterable[str]) -> WhatIfDocument:
    """Return the document without these secrets, also where nothing marks them."""
    # A password that is the name of a node would be given away by the holes that it leaves.
    known = KnownSecrets(set(secrets) - set(document.cluster.nodes))
    if not known:
        return document
    cleaned: WhatIfDocument = known.remove_everywhere(replace(document, evidence={}))
    return replace(cleaned, evidence=remove_from_lines(document.evidence, known))
