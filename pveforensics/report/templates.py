"""Sets up Jinja with its filters, and loads templates from their compiled form in the wheel where it is current.

The build imports this module to compile the templates, so it must not import the stages of an analysis.
"""

import re
from collections.abc import MutableMapping
from importlib.machinery import SourceFileLoader
from pathlib import Path
from typing import Any

import jinja2
from markupsafe import Markup, escape

from pveforensics import resources
from pveforensics.common.lazy_pattern import LazyPattern
from pveforensics.model.wording import count_words
from pveforensics.report.clock import timestamp
from pveforensics.report.phrases import as_sentence, time_us
from pveforensics.report.safe_text import show_hidden_characters

_LONGEST_SHORT_NAME = 18
"""A word of this length fits on a line of the headline on a small phone."""

_TAG = re.compile(r"(<[^<>]*>)")
_PHRASE_OR_WORD = LazyPattern(
    r"(?P<phrase>\(?(?:(?:VM|CT) \d{1,9}|\d{1,4}(?:\.\d)? (?:s|min|h|d)(?: \d{1,2} (?:s|min|h))?)\b)|\S+"
)
_BREAK_IN_NAME = re.compile(r"[-/]\w")


def make_environment() -> jinja2.Environment:
    """Return an environment with all settings and filters. It escapes every value.

    Escaping is always on, because `select_autoescape` would skip templates whose names end in .j2.
    """
    environment = jinja2.Environment(
        loader=TemplateLoader(),
        autoescape=True,
        undefined=jinja2.StrictUndefined,
        finalize=show_hidden_characters,
        trim_blocks=True,
        lstrip_blocks=True,
        optimized=False,  # Folding constants takes longer than rendering a report.
    )
    environment.filters.update(sentence=as_sentence, timestamp=timestamp, us=time_us, counted=count_words)
    environment.filters.update(unbroken=keep_together)
    return environment


class TemplateLoader(jinja2.FileSystemLoader):
    """Uses a compiled template only if its source, Jinja and the code of the report are the same as in the build."""

    def __init__(self) -> None:
        super().__init__(resources.templates_folder(), encoding="utf-8")
        # The settings and filters of the environment affect the compiled code.
        self._compiler_hash = resources.hash_code(Path(jinja2.__file__).parent, Path(__file__).parent)

    def load(
        self,
        environment: jinja2.Environment,
        name: str,
        globals: MutableMapping[str, Any] | None = None,  # noqa: A002 - This is Jinja's name.
    ) -> jinja2.Template:
        """Return a template, and compile it only if the wheel has no current form of it."""
        source, filename, is_current = self.get_source(environment, name)
        module = resources.prebuilt_folder() / self._module_name(name, source)
        # Python keeps the bytecode of this file as it does for any other module of the package.
        code = SourceFileLoader(name, str(module)).get_code(name) if module.is_file() else None
        if code is None:
            return super().load(environment, name, globals)
        # With the template's own file name, tracebacks show the lines of the template.
        code = code.replace(co_filename=filename)
        return environment.template_class.from_code(environment, code, {} if globals is None else globals, is_current)

    def prebuild(self, environment: jinja2.Environment) -> dict[str, bytes]:
        """Return the Python source of each template by its file name. Unlike bytecode, it suits any Python version."""
        modules = {}
        for name in self.list_templates():
            if name.endswith(".j2"):
                source, filename, _ = self.get_source(environment, name)
                code = environment.compile(source, name, filename, raw=True)
                modules[self._module_name(name, source)] = code.encode()
        return modules

    def _module_name(self, name: str, source: str) -> str:
        return resources.prebuilt_name("py", self._compiler_hash, name, source)


def keep_together(text: str) -> Markup:
    """Return markup that keeps `VM 105`, `2 min 31 s` and `pve-ha-lrm` each on one line. Plain text is escaped."""
    markup = str(escape(show_hidden_characters(text)))
    parts = (part if part.startswith("<") else _PHRASE_OR_WORD.sub(_mark, part) for part in _TAG.split(markup))
    return Markup("".join(parts))  # noqa: S704 - It was escaped above.


def _mark(found: re.Match[str]) -> str:
    text = found[0]
    if len(text) > _LONGEST_SHORT_NAME:
        return f'<span class="long-name">{text}</span>'
    if found["phrase"] or _BREAK_IN_NAME.search(text):
        return f'<span class="nb">{text}</span>'
    return text
