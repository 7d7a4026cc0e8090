"""The application of requeue.yaml."""

from common import copy, process

retried = set()


def handle(message, sink):
    if int(message.value()) % 10 or message.value() in retried:
        copy(message, sink)
    else:
        retried.add(message.value())
        sink.produce("orders", message.value(), message.key(), headers=message.headers(), timestamp=message.timestamp()[1])


process(handle)
