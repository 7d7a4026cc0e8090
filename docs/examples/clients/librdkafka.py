"""confluent-kafka (librdkafka) as a client of Sunder: requests on stdin, answers on stdout, one JSON object a line."""
import json, sys, threading
from base64 import b64decode, b64encode
from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaException, Producer, TopicPartition

RENAMED = {"fetch.max.wait.ms": "fetch.wait.max.ms", "metadata.max.age.ms": "topic.metadata.refresh.interval.ms",
           "request.timeout.ms": "socket.timeout.ms", "send.buffer.bytes": "socket.send.buffer.bytes"}
IGNORED = ["max.block.ms", "max.poll.records", "default.api.timeout.ms", "socket.connection.setup.timeout.max.ms", "buffer.memory"]
lock, producer, consumer, polled = threading.Lock(), None, None, []

def say(**line):
    with lock: print(json.dumps(line), flush=True)

def partition(key, offset=OFFSET_BEGINNING):
    topic, number = key.rsplit("-", 1)
    return TopicPartition(topic, int(number), offset)

def failure(error):  # Only what no earlier attempt can have written is sure.
    return dict(error=f"{error.name()}: {error.str()}", sure=error.name() == "MSG_SIZE_TOO_LARGE", fatal=error.fatal() or error.name() == "_FATAL")

def tell(kind):
    def callback(_, partitions):
        keys = [f"{p.topic}-{p.partition}" for p in partitions]
        polled[:] = [record for record in polled if record[0] not in keys]  # these came before the rebalance
        say(**{kind: keys})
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
    seconds, answer = r["ms"] / 1000, {"ignored": IGNORED} if "config" in r else {}
    config = {RENAMED.get(name, name): value for name, value in r.get("config", {}).items() if name not in IGNORED}
    offsets = [partition(key, offset) for key, offset in r.get("offsets", {}).items()]
    try:
        match r["do"]:
            case "hello": pass
            case "producer":
                producer = Producer(config)
                threading.Thread(target=deliver, daemon=True).start()
            case "consumer":
                consumer = Consumer({"group.id": "unused", **config, "auto.offset.reset": config["auto.offset.reset"].replace("none", "error")})
            case "send":
                to = partition(r["key"])
                producer.produce(to.topic, b64decode(r["value"]), b64decode(r.get("record-key", "")) or None, to.partition,
                                 on_delivery=lambda e, m, id=r["id"]: say(id=id, **(failure(e) if e else {"offset": m.offset()})))
                continue
            case "assign": consumer.assign([partition(key) for key in r["keys"]])
            case "poll": answer["records"] = poll(seconds)
            case "end-offsets": answer["offsets"] = {key: consumer.get_watermark_offsets(partition(key), seconds)[1] for key in r["keys"]}
            case "subscribe": consumer.subscribe(r["topics"], on_assign=tell("assigned"), on_revoke=tell("revoked"), on_lost=tell("lost"))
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
    except KafkaException as e: answer = failure(e.args[0])
    except Exception as e: answer = {"error": f"{type(e).__name__}: {e}"}
    say(id=r["id"], **answer)
