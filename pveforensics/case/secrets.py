"""Removes secrets from a finished JSON report, whichever release wrote it."""

import re
from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.common.command_lines import shorten_command
from pveforensics.common.masking import collect_secrets, mask_secrets
from pveforensics.common.raw_lines import services_in, shown_fields, shown_with_context, withhold_from_message
from pveforensics.common.structure_masking import change_texts, mask_texts
from pveforensics.model.known_secrets import KnownSecrets

_SUDO_COMMAND = re.compile(r" ; COMMAND=(?:/\S*/)?(.+)")
_QUOTED_COMMAND = 100  # A sentence quotes this many characters of a command.


def mask_document(document: schema.Document) -> schema.Document:
    """Return a stored report masked by today's forms, because the release that wrote it knew fewer."""
    with collect_secrets() as found:
        evidence = {key: _mask_line(line) for key, line in document.evidence.items()}
        masked = mask_texts(_omit_typed_fields(replace(document, evidence={}), document.evidence))
    excerpts = [_withhold_from_excerpt(excerpt) for excerpt in masked.log_excerpts]
    return remove_secrets(replace(masked, evidence=evidence, log_excerpts=excerpts), found)


def _withhold_from_excerpt(excerpt: schema.LogExcerpt) -> schema.LogExcerpt:
    lines = [replace(line, text=withhold_from_message(line.program, line.text)) for line in excerpt.lines]
    return replace(excerpt, lines=lines)


def _omit_typed_fields(document: schema.Document, evidence: Mapping[str, schema.Evidence]) -> schema.Document:
    """Return a stored report without typed input in the fields of its events and in the sentences that quote them."""
    events = []
    shortened = dict(_shortened_commands(evidence.values()))
    for event in document.events:
        line = next((evidence[key].text for key in event.evidence if key in evidence), "")
        fields = shown_fields(event.fields, line)
        events.append(replace(event, fields=dict(fields)))
        for name, text in event.fields.items():
            if text != fields[name] and " " in text:
                shortened[text] = shortened[text[:_QUOTED_COMMAND]] = fields[name]
    for unexplained in document.unexplained:
        shown = withhold_from_message(unexplained.program, mask_secrets(unexplained.text))
        if shown != unexplained.text:
            shortened[unexplained.text] = shown
    if shortened:
        quoted = re.compile("|".join(map(re.escape, sorted(shortened, key=len, reverse=True))))
        document = change_texts(document, lambda text: quoted.sub(lambda found: shortened[found[0]], text))
    return replace(document, events=events)


def _shortened_commands(lines: Iterable[schema.Evidence]) -> Iterator[tuple[str, str]]:
    """Yield each command that the sentence of an action may quote, with what may be shown of it if that is less."""
    for found in filter(None, (_SUDO_COMMAND.search(line.text) for line in lines)):
        shown = shorten_command(found[1])
        if shown != found[1]:
            yield f"`{found[1]}`", f"`{shown}`"


def remove_secrets(document: schema.Document, secrets: Iterable[str]) -> schema.Document:
    """Return the report without these secrets, also where nothing marks them."""
    # A password that is the name of a node would be given away by the holes that it leaves.
    known = KnownSecrets(set(secrets) - {node.name for node in document.nodes}, services_in_report(document))
    if not known:
        return document
    cleaned: schema.Document = known.remove_everywhere(replace(document, evidence={}))
    return replace(cleaned, evidence=remove_from_lines(document.evidence, known))


def services_in_report(document: schema.Document) -> Iterator[str]:
    """Yield the programs and units in the log lines of a report."""
    for cited in document.evidence.values():
        yield from services_in((*cited.before, cited.text, *cited.after))
    for excerpt in document.log_excerpts:
        yield from (line.program for line in excerpt.lines)
        yield from services_in(line.text for line in excerpt.lines)


def remove_from_lines(evidence: Mapping[str, schema.Evidence], known: KnownSecrets) -> dict[str, schema.Evidence]:
    """Return the cited lines without the known secrets."""
    return {key: _with_moved_match(line, known.remove_everywhere(line)) for key, line in evidence.items()}


def _mask_line(line: schema.Evidence) -> schema.Evidence:
    """Return a stored line with its secrets masked. It is masked with its context, as a secret can span lines."""
    before = len(line.before)
    around = shown_with_context(line.before, line.text, line.after)
    masked = replace(line, before=around[:before], text=around[before], after=around[before + 1 :])
    return _with_moved_match(line, mask_texts(masked))


def _with_moved_match(line: schema.Evidence, masked: schema.Evidence) -> schema.Evidence:
    """Return the masked line with the new position of its match, or without a match if that text was masked."""
    if line.match is None or masked.text == line.text:
        return masked
    matched = line.text[line.match[0] : line.match[1]]
    begin = masked.text.find(matched)
    return replace(masked, match=(begin, begin + len(matched)) if begin >= 0 else None)
