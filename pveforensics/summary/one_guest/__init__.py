"""The report about one guest (`--guest`): which guest is meant, which findings are its story, and their summary."""
