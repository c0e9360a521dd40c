"""Composes the story of an incident from its record in the JSON report. Every output prints a selection of it."""
