"""The values that stories can name. Each module describes its facts in `FACTS` and returns them from `find_facts`."""
