"""The application of deadlock.yaml."""

import time

from common import copy, process, restarted

process((lambda message, sink: time.sleep(3600)) if restarted() else copy)
