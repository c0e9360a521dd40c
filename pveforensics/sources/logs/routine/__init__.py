"""Stores routine ("everyday") log lines compactly, and selects the relevant ones once the events are known."""
