"""Sunder client adapter for kafka-python: requests on stdin, responses on stdout, one JSON object per line."""
import json, logging, sys, threading
from base64 import b64decode, b64encode
from kafka import ConsumerRebalanceListener, KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition, __version__

logging.basicConfig(level=logging.WARNING, format="%(asctime)s %(name)s %(message)s")
lock, producer, consumer = threading.Lock(), None, None

def emit(**line):
    with lock: print(json.dumps(line), flush=True)

def partition(key):
    topic, number = key.rsplit("-", 1)
    return TopicPartition(topic, int(number))

def name(p): return f"{p.topic}-{p.partition}"

def failure(e):  # No error is definite, because an earlier attempt may have written the record.
    return dict(error=f"{type(e).__name__}: {e}")

def make(kind, config):
    def typed(text): return json.loads(text) if text in ("true", "false") or text.lstrip("-").isdigit() else text
    ignored = [key for key in config if key.replace(".", "_") not in kind.DEFAULT_CONFIG]
    return kind(**{key.replace(".", "_"): typed(text) for key, text in config.items() if key not in ignored}), {"ignored": ignored}

class RebalanceReporter(ConsumerRebalanceListener):
    def on_partitions_assigned(self, partitions): emit(assigned=[name(p) for p in partitions])
    def on_partitions_revoked(self, partitions): emit(revoked=[name(p) for p in partitions])
    def on_partitions_lost(self, partitions): emit(lost=[name(p) for p in partitions])

for line in sys.stdin:
    r, response = json.loads(line), {}
    keys = [partition(key) for key in r.get("keys", [])]
    offsets = {partition(key): OffsetAndMetadata(offset) for key, offset in r.get("offsets", {}).items()}
    try:
        match r["do"]:
            case "hello": response = {"library": "kafka-python", "version": __version__}
            case "producer": producer, response = make(KafkaProducer, r["config"])
            case "consumer": consumer, response = make(KafkaConsumer, r["config"])
            case "send":
                to = partition(r["key"])
                sent = producer.send(to.topic, b64decode(r["value"]), b64decode(r.get("record-key", "")) or None, partition=to.partition)
                sent.add_callback(lambda m, id=r["id"]: emit(id=id, offset=m.offset))
                sent.add_errback(lambda e, id=r["id"]: emit(id=id, **failure(e)))
                continue
            case "assign":
                consumer.assign(keys)
                consumer.seek_to_beginning(*keys)
            case "poll":
                response["records"] = [[name(m), m.offset, b64encode(m.value or b"").decode()] for batch in consumer.poll(r["ms"]).values() for m in batch]
            case "end-offsets": response["offsets"] = {name(p): end for p, end in consumer.end_offsets(keys, r["ms"]).items()}
            case "subscribe":
                consumer.subscribe(r["topics"], listener=RebalanceReporter())
                for topic in r["topics"]: consumer.partitions_for_topic(topic)  # otherwise 3.0.13 may never finish joining
            case "commit": consumer.commit(offsets, r["ms"])
            case "seek": consumer.seek(partition(r["key"]), r["offset"])
            case "init-transactions": producer.init_transactions()
            case "begin": producer.begin_transaction()
            case "send-offsets": producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
            case "commit-transaction": producer.commit_transaction()
            case "abort-transaction": producer.abort_transaction()
            case "close":
                if producer: producer.close(r["ms"] / 1000)
                if consumer: consumer.close(autocommit=False, timeout_ms=r["ms"])
            case other: raise ValueError(f"unknown request {other}")
    except Exception as e: response = {**failure(e), "fatal": r["do"] == "send"}
    emit(id=r["id"], **response)
