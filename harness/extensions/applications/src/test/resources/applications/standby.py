"""The application of standby.yaml."""

import fcntl

from common import DATA, copy, process

lock = open(DATA / "lock", "w")
fcntl.flock(lock, fcntl.LOCK_EX)
process(copy)
