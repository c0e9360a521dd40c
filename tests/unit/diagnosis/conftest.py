import pytest


@pytest.fixture(autouse=True)
def _strict(monkeypatch):
    """A failing tracker fails the test."""
    monkeypatch.setenv("PVEFORENSICS_STRICT", "1")
