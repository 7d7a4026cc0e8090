"""A test suite under faults: sunder up leader-killed.yaml -- pytest"""
import json
import os
import time

from confluent_kafka import Producer


def record(process, type, value):
    """Optional: with these events Sunder checks that no acknowledged payment is lost, duplicated or reordered."""
    event = {"process": process, "type": type, "f": "send", "value": [["send", "payments-0", value]]}
    with open(os.environ["SUNDER_HISTORY"], "a") as history:
        history.write(json.dumps(event) + "\n")


def test_every_payment_is_accepted_while_the_leader_dies():
    producer = Producer({"bootstrap.servers": os.environ["SUNDER_BOOTSTRAP"], "enable.idempotence": True})
    accepted = []

    def delivered(error, message):
        number = int(message.value())
        if error:
            record(number, "info", number)  # it may have been written despite the error
        else:
            record(number, "ok", [message.offset(), number])
            accepted.append(number)

    for number in range(400):
        record(number, "invoke", number)  # each in-flight send needs its own process number
        producer.produce("payments", str(number), partition=0, on_delivery=delivered)
        producer.poll(0)
        time.sleep(0.02)
    producer.flush(60)

    assert len(accepted) == 400
