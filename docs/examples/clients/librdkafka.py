"""Sunder client adapter for confluent-kafka (librdkafka): requests on stdin, responses on stdout, one JSON object per line."""
import json, sys, threading
from base64 import b64decode, b64encode
from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Producer, TopicPartition, libversion

RENAMED = {"fetch.max.wait.ms": "fetch.wait.max.ms", "metadata.max.age.ms": "topic.metadata.refresh.interval.ms",
           "request.timeout.ms": "socket.timeout.ms", "send.buffer.bytes": "socket.send.buffer.bytes"}
IGNORED = ["max.block.ms", "max.poll.records", "default.api.timeout.ms", "socket.connection.setup.timeout.max.ms", "buffer.memory"]
lock, producer, consumer, polled = threading.Lock(), None, None, []

def emit(**line):
    with lock: print(json.dumps(line), flush=True)

def partition(key, offset=OFFSET_BEGINNING):
    topic, number = key.rsplit("-", 1)
    return TopicPartition(topic, int(number), offset)

def failure(error):  # Once a record is queued, no error is definite, because an earlier attempt may have written it.
    return dict(error=f"{error.name()}: {error.str()}", fatal=error.fatal() or error.name() == "_FATAL")

def rebalance_callback(kind):
    def callback(_, partitions):
        keys = [f"{p.topic}-{p.partition}" for p in partitions]
        polled[:] = [record for record in polled if record[0] not in keys]  # drop records fetched before the rebalance
        emit(**{kind: keys})
    return callback

def deliver():
    while True: producer.poll(0.1)

def poll(seconds):
    polled.clear()
    while len(polled) < 500 and (m := consumer.poll(0 if polled else seconds)) is not None:
        if m.error(): raise KafkaException(m.error())
        polled.append([f"{m.topic()}-{m.partition()}", m.offset(), b64encode(m.value() or b"").decode()])
    return polled

for line in sys.stdin:
    r = json.loads(line)
    seconds, response = r["ms"] / 1000, {"ignored": IGNORED} if "config" in r else {}
    config = {RENAMED.get(name, name): value for name, value in r.get("config", {}).items() if name not in IGNORED}
    offsets = [partition(key, offset) for key, offset in r.get("offsets", {}).items()]
    try:
        match r["do"]:
            case "hello": response = {"library": "librdkafka", "version": libversion()[0]}
            case "producer":
                if "transactional.id" in config:  # librdkafka rejects a longer delivery timeout
                    config["delivery.timeout.ms"] = min(int(config["delivery.timeout.ms"]), int(config["transaction.timeout.ms"]))
                producer = Producer(config)
                threading.Thread(target=deliver, daemon=True).start()
            case "consumer":
                consumer = Consumer({"group.id": "unused", **config, "auto.offset.reset": config["auto.offset.reset"].replace("none", "error")})
            case "send":
                to = partition(r["key"])
                producer.produce(to.topic, b64decode(r["value"]), b64decode(r.get("record-key", "")) or None, to.partition,
                                 on_delivery=lambda e, m, id=r["id"]: emit(id=id, **(failure(e) if e else {"offset": m.offset()})))
                continue
            case "assign": consumer.assign([partition(key) for key in r["keys"]])
            case "poll": response["records"] = poll(seconds)
            case "end-offsets": response["offsets"] = {key: consumer.get_watermark_offsets(partition(key), seconds)[1] for key in r["keys"]}
            case "subscribe": consumer.subscribe(r["topics"], on_assign=rebalance_callback("assigned"), on_revoke=rebalance_callback("revoked"), on_lost=rebalance_callback("lost"))
            case "commit":
                for done in consumer.commit(offsets=offsets, asynchronous=False):
                    if done.error: raise KafkaException(done.error)
            case "seek": consumer.seek(partition(r["key"], r["offset"]))
            case "init-transactions": producer.init_transactions(seconds)
            case "begin": producer.begin_transaction()
            case "send-offsets": producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata(), seconds)
            case "commit-transaction": producer.commit_transaction(seconds)
            case "abort-transaction": producer.abort_transaction(seconds)
            case "close":
                if producer is not None: producer.flush(seconds)
                if consumer is not None: consumer.close()
            case other: raise ValueError(f"unknown request {other}")
    except KafkaException as e: response = {**failure(e.args[0]), "definite": r["do"] == "send"}
    except Exception as e: response = {"error": f"{type(e).__name__}: {e}"}
    emit(id=r["id"], **response)
