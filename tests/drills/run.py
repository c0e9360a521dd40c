"""Records and scores drills. README.md describes the lab and the score."""

import sys

from drill.command_line import interrupt_on_termination, main

if __name__ == "__main__":
    interrupt_on_termination()
    sys.exit(main(sys.argv[1:]))
