"""Prints the expected results of Totals for the output that SUNDER_OUTPUT names."""
import collections
import json
import os
import sys

totals = collections.Counter()
for order in map(json.loads, sys.stdin):
    if os.environ["SUNDER_OUTPUT"] == "sums":
        totals[order["key"]] += int(order["value"])
    else:
        totals[str(order["value"])[-1]] += 1
for key, total in totals.items():
    print(json.dumps({"key": key, "value": str(total)}))
