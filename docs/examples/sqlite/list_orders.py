"""Prints the id of each stored order, one per line."""

import sqlite3
import sys

for (order,) in sqlite3.connect(sys.argv[1], timeout=30).execute("SELECT id FROM orders"):
    print(order)
