"""The keys of rule files that had another name before version 0.3. Packs may use either name."""

STEP_KEYS = {"look": "diagnose", "hold": "avoid", "press": "fix", "later": "prevent"}
"""The key for each value of `Remedy.step`. These values keep the older names, because JSON reports store them."""

RENAMED_KEYS = {**STEP_KEYS, "haste": "urgency", "everyday": "routine"}
"""The current name of each older key."""
