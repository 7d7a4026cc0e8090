"""The application of crash-loop-with-survivor.yaml."""

import sys

from common import copy, process, restarted

if restarted():
    print("the lock file exists")
    sys.exit(3)
process(copy)
