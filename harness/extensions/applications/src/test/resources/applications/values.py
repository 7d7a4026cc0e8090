"""Expects a copy of each input."""

import json
import sys

for line in sys.stdin:
    print(json.loads(line)["value"])
