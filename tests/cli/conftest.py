"""Shared setup of the tests of the command line."""

import webbrowser

import pytest

from pveforensics.fleet.local_engine import LocalEngine


@pytest.fixture
def inline_fleet(monkeypatch):
    """Let `fleet` analyze in this process, because starting a worker takes as long as ten small bundles."""

    def run_inline(_engine, function, items, options):
        return ((item, function(item, options)) for item in items)

    monkeypatch.setattr(LocalEngine, "run", run_inline)


@pytest.fixture
def without_browser(monkeypatch):
    monkeypatch.setattr(webbrowser, "open", lambda _address: True)
