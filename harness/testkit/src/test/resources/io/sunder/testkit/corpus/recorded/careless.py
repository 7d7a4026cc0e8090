"""Copies orders to invoices, and makes one mistake of each kind. With an argument, it hangs. Needs confluent-kafka."""

import json
import os
import sys
import time

from confluent_kafka import Consumer, Producer

SERVERS = {"bootstrap.servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
source = Consumer({**SERVERS, "group.id": "app", "enable.auto.commit": False, "auto.offset.reset": "earliest"})
source.subscribe(["orders"])
sink = Producer({**SERVERS, "enable.idempotence": True})
held = []
while True:
    message = source.poll(0.2)
    if message is None or message.error():
        continue
    order = json.loads(message.value())
    if order["id"] == 8 and len(sys.argv) > 1:
        time.sleep(3600)
    results = {
        2: [],
        3: [order, order],
        4: [order, {**order, "amount": -1}],
        5: [order, {**order, "id": 999999}],
    }.get(order["id"], [order])
    if order["id"] == 6:
        held, results = results, []
    elif order["id"] == 7:
        results += held
    for result in results:
        sink.produce("invoices", json.dumps(result), "one-key")
    sink.flush()
    source.commit(asynchronous=False)
