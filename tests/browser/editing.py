"""Works with the editor as a user would, and reads what it shows, saves and copies."""

import html
import re
from functools import cache, cached_property

from msgspec.structs import replace
from support.bundles.repair_logs import failed_start
from support.shared_cases import recording_case

from pveforensics.case import schema
from pveforensics.case.document import make_document
from pveforensics.report.phrases import time_us
from pveforensics.report.story.compose import StoryReport
from pveforensics.timebase import MINUTE, rfc3339

MARKUP = '<img src=x onerror="window.hit=1"><b>bold</b> $& </main></script></template>'
STORY = "main > [data-story]"
IS_UNSAVED = "!dispatchEvent(new Event('beforeunload', {cancelable: true}))"
ACCOUNT, CLIENT = "kofi@pve", "203.0.113.77"
CHANGE, LOGIN, BACKUP = "changed VM 105", "logged in from", "A backup job of VM 777 began."

_READ_TEXT = """elements => {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(":is(button, .hint, .buttons, .filters, .offer, .pane, .chart-labels) { display: none !important; }");
  document.adoptedStyleSheets.push(sheet);
  const texts = elements.filter(each => each.checkVisibility()).map(each => each.innerText ?? each.textContent);
  document.adoptedStyleSheets.pop();
  return texts.join(" ").replace(/\\s+/g, " ").trim();
}"""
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


def report_of(recording):
    document = make_document(recording_case(recording))
    # The browser spends most of its time on log lines, and only those with a note repeat the story.
    excerpts = [replace(each, lines=[line for line in each.lines if line.note]) for each in document.log_excerpts]
    return ReportWithActivity(replace(document, log_excerpts=excerpts))


@cache
def fenced():
    """A node was fenced after it lost its network, and a replica may lack data."""
    return report_of("fenced-after-ifdown")


@cache
def small():
    return ReportWithActivity(make_document(failed_start().analyze()))


@cache
def healthy():
    return report_of("healthy-node")


def shown(scope, selector="main"):
    """Return what a reader sees of the matching elements, without the controls of the editor."""
    return scope.locator(selector).evaluate_all(_READ_TEXT)


def notices(page):
    return " ".join(page.locator(".notices li:visible").all_inner_texts())


def field(page, label):
    return page.locator("dialog label:visible", has_text=re.compile(f"^{label}")).locator("> *").first


def press(scope, name):
    scope.get_by_role("button", name=name, exact=isinstance(name, str)).first.press("Enter")


def control(item):
    """Use the control of an item by keyboard."""
    item.locator(".control").first.press("Enter")


def answer(page, button="OK", **fields):
    """Fill in the open dialog. A field is named by the beginning of its label, with underscores for spaces."""
    for label, value in fields.items():
        target = field(page, label.replace("_", " "))
        if target.evaluate("field => field.tagName") == "SELECT":
            target.select_option(value)
        else:
            target.fill(value)
    press(page.locator("dialog"), button)


def words_of(item):
    return " ".join(item.locator(".words").first.text_content().split())


def remove(page, item):
    """Remove an item, and return its words."""
    text = words_of(item)
    control(item)
    answer(page, "Remove")
    return text


def open_activity(page):
    if not page.locator(".activity ol").is_visible():
        page.locator(".activity summary").press("Enter")


def include(page, text):
    open_activity(page)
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
