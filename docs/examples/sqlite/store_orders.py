"""Stores the orders of a Kafka topic in SQLite."""

import argparse
import json
import os
import sqlite3

from confluent_kafka import Consumer, KafkaException


def store(database, messages):
    # The primary key makes the write idempotent, so an order may be delivered again.
    with database:
        database.executemany(
            "INSERT OR IGNORE INTO orders VALUES (:id, :amount)",
            [json.loads(message.value()) for message in messages],
        )


def commit(consumer):
    try:
        consumer.commit(asynchronous=False)
    except KafkaException as error:
        print("The commit failed:", error, flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database")
    parser.add_argument("--commit-first", action="store_true", help="commit before the write, which is a bug")
    args = parser.parse_args()

    database = sqlite3.connect(args.database, timeout=30)
    database.execute("CREATE TABLE IF NOT EXISTS orders (id INTEGER PRIMARY KEY, amount INTEGER)")
    consumer = Consumer(
        {
            "bootstrap.servers": os.environ.get("KAFKA_BOOTSTRAP_SERVERS", "localhost:9092"),
            "group.id": "store-orders",
            "enable.auto.commit": False,
            "auto.offset.reset": "earliest",
            "session.timeout.ms": 6000,
            "heartbeat.interval.ms": 1000,
        }
    )
    consumer.subscribe(["orders"])
    while True:
        messages = [message for message in consumer.consume(100, timeout=0.3) if not message.error()]
        if not messages:
            continue
        if args.commit_first:
            commit(consumer)
            store(database, messages)
        else:
            store(database, messages)
            commit(consumer)


if __name__ == "__main__":
    main()
