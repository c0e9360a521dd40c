"""The stages of `inventory`, which stops after dating and needs only the boots."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING

from msgspec.structs import replace

from pveforensics.bundle.inputs import open_bundles
from pveforensics.bundle.limits import Limits
from pveforensics.bundle.progress import ShowBytes
from pveforensics.clocks.align import apply_manual_offsets
from pveforensics.clocks.dating import date_stamps
from pveforensics.clocks.manual import resolve_clock_options
from pveforensics.common.masking import collect_secrets
from pveforensics.common.structure_masking import mask_texts
from pveforensics.inventory.stock import Inventory, make_inventory
from pveforensics.model import Options
from pveforensics.model.known_secrets import KnownSecrets
from pveforensics.rulepack import RulePack
from pveforensics.rulepack.signatures import Signature
from pveforensics.sources.read import read_sources
from pveforensics.sources.unplaced_files import place_files
from pveforensics.stages.read import Progress
from pveforensics.stages.reconstruct import reconstruct_boots

if TYPE_CHECKING:
    from pveforensics.redaction.redactor import Redactor


def make_inventory_of(
    paths: Sequence[str],
    pack: RulePack,
    options: Options = Options(),
    limits: Limits = Limits(),
    progress: Progress = lambda _: None,
    redactor: Redactor | None = None,
    show_bytes: ShowBytes | None = None,
) -> Inventory:
    """Return the nodes, time ranges and boots in the bundles. Raises InputError if nothing in them could be read."""
    signatures = tuple(_signatures_for_inventory(pack.signatures))
    with open_bundles(paths, limits, by_thread=options.jobs > 1, show_bytes=show_bytes) as bundle:
        sources = read_sources(bundle, signatures, progress, workers=options.jobs)
    if redactor:  # An error about an unknown node lists the nodes.
        redactor.learn_sources(sources)
    sources, names = place_files(sources)
    options = resolve_clock_options(options, names)
    timeline, _ = date_stamps(sources.logs, sources.documents, names, options)
    timeline = apply_manual_offsets(timeline, options)
    history = reconstruct_boots(timeline, names)
    with collect_secrets() as found:
        masked = mask_texts(make_inventory(sources, names, timeline, history, options, pack.sha256))
    inventory: Inventory = KnownSecrets(found).remove_everywhere(masked)
    if redactor is None:
        return inventory
    redactor.learn(inventory)
    return redactor.redact(replace(inventory, options=replace(options, redact=True)))


def _signatures_for_inventory(signatures: Sequence[Signature]) -> Iterator[Signature]:
    """Yield the message patterns, changed so that long logs are searched only for boots and clock changes.

    An inventory needs no other events. The flags `timeline=True, guard=False` exclude a pattern from the search of long
    logs. The pattern is not dropped, so that a short text can still be recognized by any message in it.
    """
    for each in signatures:
        yield each if each.kind.startswith(("boot_", "clock_")) else replace(each, timeline=True, guard=False)
