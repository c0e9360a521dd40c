"""The trackers that compare the configuration and command output with the states that the logs show."""
