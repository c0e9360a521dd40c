"""Works out the earlier state of each part of the setup. Other packages ask `Setup` for it."""
