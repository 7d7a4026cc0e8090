"""The application of aborted-input-read.yaml."""

from common import batches, consumer, copy, producer

source, sink = consumer(**{"isolation.level": "read_uncommitted"}), producer()
for batch in batches(source):
    for message in batch:
        copy(message, sink)
    sink.flush()
    source.commit()
