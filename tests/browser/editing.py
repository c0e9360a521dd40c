"""Works with the editor as a user would, and reads what it shows, saves and copies."""

import html
import re
from functools import cached_property

from msgspec.structs import replace

from pveforensics.case import schema
from pveforensics.report.phrases import time_us
from pveforensics.report.story.compose import StoryReport
from pveforensics.timebase import MINUTE, rfc3339

MARKUP = '<img src=x onerror="window.hit=1"><b>bold</b> $& </main></script></template>'
IS_UNSAVED = "!dispatchEvent(new Event('beforeunload', {cancelable: true}))"
ACCOUNT, CLIENT = "kofi@pve", "203.0.113.77"
CHANGE, LOGIN, BACKUP = "changed VM 105", "logged in from", "A backup job of VM 777 began."

_READ_CLIPBOARD = """async () => {
  const [item] = await navigator.clipboard.read();
  return Promise.all(["text/plain", "text/html"].map(async type => (await item.getType(type)).text()));
}"""


class ReportWithActivity(StoryReport):
    """A report whose story has the same three rows of other activity, whatever its logs show."""

    @cached_property
    def story(self):
        story = super().story
        start = time_us(story.at) or self.end_of_logs

        def row(minutes, text, **values):
            at = rfc3339(start - minutes * MINUTE)
            return schema.StoryStatement(part="activity", kind="occurrence", basis="logged", at=at, text=text, **values)

        rows = [
            row(25 * 60, BACKUP, guests=["vm:777"], node="beta"),
            row(9, f"{ACCOUNT} {LOGIN} {CLIENT}.", node="alpha", is_internal=True),
            row(8, f"{ACCOUNT} {CHANGE}: `-onboot 0`.", guests=["vm:105"], node="alpha"),
        ]
        return replace(story, activity=rows)


def press(scope, name):
    scope.get_by_role("button", name=name, exact=isinstance(name, str)).first.press("Enter")


def control(item):
    """Use the control of an item by keyboard."""
    item.locator(".control").first.press("Enter")


def answer(page, button="OK", **fields):
    """Fill in the open dialog. A field is named by the beginning of its label, with underscores for spaces."""
    dialog = page.locator("dialog")
    for label, value in fields.items():
        field = dialog.locator("label", has_text=re.compile(f"^{label.replace('_', ' ')}")).locator("> *").first
        if field.evaluate("field => field.tagName") == "SELECT":
            field.select_option(value)
        else:
            field.fill(value)
    press(dialog, button)


def words_of(item):
    return " ".join(item.locator(".words").first.text_content().split())


def remove(page, item):
    """Remove an item, and return its words."""
    text = words_of(item)
    control(item)
    answer(page, "Remove")
    return text


def include(page, text):
    page.locator("main > div > .activity > details").evaluate("fold => { fold.open = true; }")
    control(page.locator(".activity li", has_text=text))


def show_version(page, version):
    page.get_by_label("Version").select_option(version)


def save(page, path):
    with page.expect_download() as download:
        press(page, "Save")
    download.value.save_as(path)
    return path.read_text(encoding="utf-8")


def copy(page, button="Copy"):
    """Return the plain text and the HTML that a button copies."""
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.bring_to_front()
    press(page.locator(".editor, .tools"), button)
    return page.evaluate(_READ_CLIPBOARD)


def all_text(source):
    """Return all text of a file without white space, including that of its templates and attributes."""
    return re.sub(r"\s", "", html.unescape(re.sub("<[^>]+>", "", source) + source))


def found_in(source, texts):
    searched = all_text(source)
    return [text for text in texts if re.sub(r"\s", "", text) in searched]
