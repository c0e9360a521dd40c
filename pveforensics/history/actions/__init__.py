"""The one list of what people and automation did. `assemble.py` names its sources."""
