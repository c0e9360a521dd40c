"""Separates what the author of a page of notes wrote from the logs and outputs that the page quotes.

Line numbers are preserved. A sentence is reduced to its code, its time, or the command that it introduces.
"""

import functools
from collections.abc import Iterable, Iterator

from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.sources.documents.dumps.command_output import caption_command, prompt_command
from pveforensics.sources.documents.page import LOG_LINE
from pveforensics.sources.readings import DOUBTFUL
from pveforensics.sources.saved_text.line_changes import LineChange

_FENCE = LazyPattern(r"(?i)(?P<indent> *)(?:(?:```+|~~~)[\w.-]{0,20}|\[/?code(?:=[\w.-]{1,20})?\])\s*$")
_ITEM_MARK = LazyPattern(r"^ {0,8}(?:[-*+•>]|\d{1,3}[.)]) +")
_CODE = LazyPattern(r"`([^`]+)`")
_QUOTED_LINE = LazyPattern(r"(?:[\w *().-]{1,30}:\** +)?`(?P<code>[^`]+)`(?:[.,;]| +[(–—-][^`]*)?$")
"""Code with at most a label before it and a remark after it."""
_ERROR_WITH_REASON = LazyPattern(r"[\w -]+ (?:error|failed): \S")
_SENTENCE = LazyPattern(r"[*_]{0,2}(?:[A-Z][a-z']*|VM|CT|HA|`[^`]+`),?(?:(?: \S+)*[.:!?][*_]{0,2}|(?: \S+){5,})$")
_HEADING = LazyPattern(r"#{1,6} +[A-Z]\S* \S")
_NODE_HEADING = LazyPattern(r"[#* ]*(?:On |Node |Host )+\S+$")
_UP_TO_TIME = LazyPattern(r".*\d:\d\d(?::\d\d)?(?: ?(?:[A-Z]{1,5}\b|[+-]\d\d:?\d\d|20\d\d))*")
_TYPED_COMMAND = LazyPattern(r"(?!last |date )[a-z-]+(?: [^:]*)?$")
_PROGRAM_TAG = LazyPattern(r"(?:\S+\[\d+\]|kernel|TASK ERROR): ")
_LONGEST_PARAGRAPH = 2000


def find_change(lines: list[str]) -> LineChange | None:
    """Return a change that removes the author's words from a text with code blocks or with code in its sentences."""
    has_blocks = sum(1 for line in lines if _FENCE.match(line)) > 1
    has_code = any("`" in line for line in lines)
    is_all_code = all(line.startswith("`") for line in lines if line.strip())  # `markings` handles that.
    if not has_blocks and (is_all_code or not has_code):
        return None
    change = functools.partial(_keep_quoted_text, has_blocks=has_blocks)
    return change if list(change(lines)) != lines else None


def _keep_quoted_text(lines: Iterable[str], *, has_blocks: bool) -> Iterator[str]:
    block_indent: str | None = None
    follows_fence = False
    for line in lines:
        fence = _FENCE.match(line) if has_blocks else None
        if fence:
            block_indent = fence["indent"] if block_indent is None else None
            yield ""
        elif block_indent is None:
            yield _reduce_line(line, has_blocks=has_blocks)
        else:
            quoted = line.removeprefix(block_indent)
            yield _with_prompt(quoted) if follows_fence else quoted
        follows_fence = fence is not None


def _with_prompt(line: str) -> str:
    """Return a bare command with a prompt, so that readers take the text below it as its output."""
    typed = f"$ {line}"
    return typed if _TYPED_COMMAND.match(line.rstrip()) and prompt_command(typed) else line


def _reduce_line(line: str, *, has_blocks: bool) -> str:
    """Return what a line outside the code blocks quotes. Without any markup, a sentence may be a program's message."""
    if len(line) > _LONGEST_PARAGRAPH or not (has_blocks or _CODE.search(line)):
        return line
    text = _ITEM_MARK.sub("", line).rstrip()
    if LOG_LINE.match(text):
        return _ITEM_MARK.sub("", line)
    quoted = _QUOTED_LINE.match(text)
    is_item = text != line.rstrip()
    if quoted and (is_item or text.startswith("`")) and not _is_mere_name(quoted["code"]):
        return _with_prompt(quoted["code"])
    is_prose = _SENTENCE.match(text) or (has_blocks and (quoted or _HEADING.match(text)))
    if not is_prose or _NODE_HEADING.match(text):
        return line
    return _reduce_sentence(text, has_blocks=has_blocks)


def _reduce_sentence(sentence: str, *, has_blocks: bool) -> str:
    """Return the evidence in a sentence. Code keeps its backticks unless it is certainly a line of a log."""
    codes = _CODE.findall(sentence)
    messages = [code for code in codes if not _is_mere_name(code) and not prompt_command(f"$ {code}")]
    if len(messages) == 1 and any(form.match(messages[0]) for form in (LOG_LINE, _PROGRAM_TAG, _ERROR_WITH_REASON)):
        return str(messages[0])
    if not has_blocks:
        return sentence
    mentions = " … ".join(f"`{code}`" for code in codes)
    if caption := caption_command(sentence):
        node, command = caption
        location = f" on {node.removeprefix(DOUBTFUL)}" if node else ""
        return f"`{command}`{location}: {mentions if messages else ''}".rstrip()
    if messages:
        return mentions
    dated = _UP_TO_TIME.match(sentence) if "20" in sentence else None
    return f"`{dated[0]}`" if dated else ""


def _is_mere_name(code: str) -> bool:
    """Return whether code is a path or a name, as opposed to a message or a status such as `HEALTH_WARN`."""
    return " " not in code and not code.isupper()
