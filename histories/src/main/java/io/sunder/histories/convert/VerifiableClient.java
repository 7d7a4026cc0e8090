package io.sunder.histories.convert;

import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.StrictJson;
import io.sunder.histories.history.event.MissingEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Imports the output of Kafka's verifiable clients,
 * {@code {"timestamp":1700000000000,"name":"producer_send_success",...}}, which may be mixed with logging statements.
 * It records only the completions of sends and polls.
 */
final class VerifiableClient extends ClientLog {
    VerifiableClient() {
        super(
                "kafka-verifiable",
                "output of kafka-verifiable-producer, kafka-verifiable-consumer or kafka-verifiable-share-consumer",
                "kafka-verifiable-consumer.sh --verbose --topic orders --group-id g ...");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return JsonLine.firstIs(firstLines, VerifiableClient::isEvent);
    }

    private static boolean isEvent(JsonLine line) {
        return line.hasNumber("timestamp")
                && line.hasText("name")
                && !line.node().has("index");
    }

    @Override
    boolean isWhole(String line) {
        return JsonLine.endsWithBrace(line);
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Events();
    }

    private static final class Events implements Reader {
        /** Each file has one client, so a fixed name suffices. */
        private static final String CLIENT = "consumer";

        /** The number of records that were logged individually since the previous poll. */
        private long records;

        private long acknowledgements;
        /** Whether sends were logged since the last summary, which a producer logs when it exits. */
        private boolean lacksSummary;

        @Override
        public Optional<Entry> read(String text) {
            return JsonLine.of(text).flatMap(this::event);
        }

        @Override
        public Optional<Entry> end() {
            return Entry.of(Entry.UNTIMED, endOfProducer());
        }

        private Consumer<ImportListener> endOfProducer() {
            MissingEvidence cut = MissingEvidence.of(
                    "the end of a producer's log", "it has no tool_data, so its last sends may be missing");
            return lacksSummary ? sink -> sink.missing(cut) : sink -> {};
        }

        private Optional<Entry> event(JsonLine event) {
            if (!isEvent(event)) {
                throw new MalformedEventException(
                        "is not an event of a verifiable client: timestamp or name is missing");
            }
            long nanos = event.number("timestamp") * Entry.NANOS_PER_MS;
            return switch (event.text("name")) {
                case "producer_send_success" -> {
                    acknowledgements++;
                    lacksSummary = true;
                    yield Entry.of(nanos, acknowledged(event));
                }
                case "tool_data" -> {
                    long logged = acknowledgements;
                    acknowledgements = 0;
                    lacksSummary = false;
                    yield Entry.of(
                            Entry.UNTIMED,
                            sink -> sink.counted(
                                    "acknowledgements",
                                    event.node().path("acked").asLong(0),
                                    logged));
                }
                case "producer_send_error" -> {
                    lacksSummary = true;
                    yield Entry.of(nanos, failed(event));
                }
                case "record_data" -> Entry.read(nanos, CLIENT, record(event));
                case "records_consumed" -> Entry.read(nanos, CLIENT, polled(event));
                case "partitions_assigned" -> Entry.of(nanos, assigned(event));
                case "partitions_revoked" -> {
                    List<String> topicPartitions = topicPartitions(event);
                    yield Entry.of(nanos, sink -> sink.revoked(CLIENT, topicPartitions, false));
                }
                case "offsets_committed" -> Entry.of(nanos, committed(event));
                case "offsets_acknowledged" -> Entry.of(nanos, acknowledgedByShare(event));
                case "startup_complete" -> Entry.of(nanos, endOfProducer().andThen(sink -> sink.restarted(CLIENT)));
                default -> Optional.empty();
            };
        }

        /** The tool sets retries=0, which disables idempotence. */
        private static Consumer<ImportListener> acknowledged(JsonLine event) {
            String topicPartition = event.topicPartition();
            long offset = event.number("offset");
            String value = event.text("value");
            String recordKey = event.recordKey();
            return sink -> {
                withoutRetries(sink);
                sink.acknowledged(topicPartition, offset < 0 ? ImportListener.NO_OFFSET : offset, value, recordKey);
            };
        }

        private static Consumer<ImportListener> failed(JsonLine event) {
            String topic = event.text("topic");
            String value = event.text("value");
            String recordKey = event.recordKey();
            String error = event.node().path("exception").asString("failed") + ": "
                    + event.node().path("message").asString("");
            return sink -> {
                withoutRetries(sink);
                sink.failed(topic, value, recordKey, error);
            };
        }

        private static void withoutRetries(ImportListener sink) {
            sink.contractField("idempotence", "false");
            sink.contractField("retries", "false");
        }

        private Consumer<ImportListener> record(JsonLine event) {
            records++;
            String topicPartition = event.topicPartition();
            long offset = event.number("offset");
            String value = event.value("value", offset);
            return sink -> {
                sink.recordKey(topicPartition, offset, event.recordKey());
                sink.read(CLIENT, topicPartition, offset, value);
            };
        }

        /** Only {@code --verbose} logs individual records. Without it, only the offsets are known. */
        private Consumer<ImportListener> polled(JsonLine event) {
            List<Consumer<ImportListener>> reports = new ArrayList<>();
            long logged = records;
            if (logged == 0) {
                partitions(event).forEach(partition -> reports.add(offsets(partition)));
            } else {
                reports.add(sink -> sink.counted(
                        "the records of a poll", event.node().path("count").asLong(0), logged));
            }
            records = 0;
            return sink -> {
                reports.forEach(report -> report.accept(sink));
                sink.polled(CLIENT);
            };
        }

        /** A consumer logs the first and last offset; a share consumer logs all offsets. */
        private static Consumer<ImportListener> offsets(JsonLine partition) {
            String topicPartition = partition.topicPartition();
            if (partition.node().path("offsets").isArray()) {
                List<Long> offsets = offsetList(partition);
                return sink -> offsets.forEach(offset -> sink.read(CLIENT, topicPartition, offset, offset, 1));
            }
            long first = partition.number("minOffset");
            long last = partition.number("maxOffset");
            long count = partition.number("count");
            return sink -> sink.read(CLIENT, topicPartition, first, last, count);
        }

        private static List<Long> offsetList(JsonLine partition) {
            return StrictJson.list(partition.node(), "offsets", Long.class);
        }

        private static List<JsonLine> partitions(JsonLine event) {
            return StrictJson.list(event.node(), "partitions", ObjectNode.class).stream()
                    .map(JsonLine::new)
                    .toList();
        }

        private static List<String> topicPartitions(JsonLine event) {
            return partitions(event).stream().map(JsonLine::topicPartition).toList();
        }

        private static Consumer<ImportListener> assigned(JsonLine event) {
            List<String> topicPartitions = topicPartitions(event);
            return sink -> {
                sink.contractField("assignment", "subscribe");
                sink.contractField("isolation", "read_uncommitted");
                sink.assigned(CLIENT, topicPartitions);
            };
        }

        private static Consumer<ImportListener> committed(JsonLine event) {
            Map<String, Long> offsets = new TreeMap<>();
            StrictJson.list(event.node(), "offsets", ObjectNode.class).forEach(node -> {
                JsonLine offset = new JsonLine(node);
                offsets.put(offset.topicPartition(), offset.number("offset"));
            });
            boolean success =
                    StrictJson.field(event.node(), "success", Boolean.class).orElse(false);
            String error = success ? "" : event.node().path("error").asString("failed");
            return sink -> sink.committed(CLIENT, offsets, error);
        }

        /** Parses a share group acknowledgement, which does not move any group offset. */
        private static Consumer<ImportListener> acknowledgedByShare(JsonLine event) {
            Map<String, List<Long>> offsets = new TreeMap<>();
            partitions(event).forEach(partition -> offsets.put(partition.topicPartition(), offsetList(partition)));
            boolean success =
                    StrictJson.field(event.node(), "success", Boolean.class).orElse(false);
            return sink -> {
                sink.contractField("assignment", "share");
                sink.offsetOperation(CLIENT, success ? "acknowledge" : "acknowledge-failed", offsets);
            };
        }
    }
}
