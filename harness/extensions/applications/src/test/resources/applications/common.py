"""Shared by the cases. Needs confluent-kafka."""

import json
import os
import pathlib

from confluent_kafka import Consumer, Producer

DATA = pathlib.Path(os.environ.get("SUNDER_DATA", "."))
INSTANCE = os.environ.get("SUNDER_INSTANCE", "1")
SERVERS = os.environ.get("KAFKA_BOOTSTRAP_SERVERS", "")


def consumer(servers=SERVERS, group="app", topic="orders", **settings):
    client = Consumer({
        "bootstrap.servers": servers, "group.id": group, "enable.auto.commit": False,
        "auto.offset.reset": "earliest", "session.timeout.ms": 2000, "heartbeat.interval.ms": 300, **settings,
    })
    client.subscribe([topic])
    return client


def producer(servers=SERVERS, **settings):
    return Producer({"bootstrap.servers": servers, "enable.idempotence": True, **settings})


def batches(client):
    while True:
        batch = [message for message in client.consume(100, 0.2) if not message.error()]
        if batch:
            yield batch


def order(message):
    return json.loads(message.value())


def restarted():
    """Returns whether this instance has been started before. Call it once."""
    marker = DATA / f"started-{INSTANCE}"
    found = marker.exists()
    marker.touch()
    return found


def process(handle, servers=SERVERS):
    """A correct at-least-once loop: handle(message, producer), flush, commit."""
    source, sink = consumer(servers), producer(servers)
    for batch in batches(source):
        for message in batch:
            handle(message, sink)
        sink.flush()
        source.commit()


def copy(message, sink):
    sink.produce("invoices", message.value(), message.key())
