package io.sunder.harness.cli.up;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.history.read.EventParser;
import io.sunder.histories.history.read.HistoryReader;
import io.sunder.histories.history.read.PartitionIds;
import io.sunder.histories.history.read.ValueIds;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.ConsumerClient;
import io.sunder.workloads.client.PartitionNames;
import io.sunder.workloads.time.Clock;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tails the file to which the user's programs append events, and copies each event into the run's history with the
 * run's timestamp. Invocations are therefore recorded slightly late. This is sound because the file preserves the order
 * of the user's events, and the workload uses different partitions. Tailing stops at the first invalid line.
 */
final class AppendedEvents implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration TAIL_INTERVAL = Duration.ofMillis(5);
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(250);
    private static final String NOT_AN_OBJECT = "expected one JSON object";
    private static final int MAX_LINE_BYTES = 8 << 20;

    /** Added to the user's process numbers to separate them from the workload's. */
    private static final int FIRST_PROCESS = 1_000_000_000;

    private static final int FINAL_READER = FIRST_PROCESS - 1;

    /** The record header that carries the history value when the payload is something else. */
    private static final String VALUE_HEADER = "sunder-value";

    private final List<String> allowed;
    private final HistoryRecorder history;
    private final Clock clock;
    private final Thread tailer;
    private final PartitionIds partitionIds = new PartitionIds();
    private final EventParser parser = new EventParser(JSON, partitionIds, new ValueIds());
    private final HistoryReader.OpenOperations operations = new HistoryReader.OpenOperations();

    /** The values sent to each partition, indexed by their text. */
    private final Map<String, Map<String, JsonNode>> sent = new TreeMap<>();

    /** The partitions and values that each process's open operation sends. */
    private final Map<Long, Set<String>> invoked = new HashMap<>();

    private final List<String> problems = new ArrayList<>();
    private volatile boolean closing;
    private final AtomicLong count = new AtomicLong();
    private boolean anyAcknowledged;

    /**
     * Creates the file and starts tailing it.
     *
     * @param allowed the partitions that events may refer to; the contract of any other partition is unknown
     */
    AppendedEvents(Path file, List<String> allowed, HistoryRecorder history, Clock clock) throws IOException {
        this.allowed = List.copyOf(allowed);
        this.history = history;
        this.clock = clock;
        Files.createFile(file);
        this.tailer = Thread.ofPlatform().daemon().name("appended-events").unstarted(() -> tail(file));
        tailer.start();
    }

    private void tail(Path file) {
        long number = 1;
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try (CheckedInputStream raw = new CheckedInputStream(Files.newInputStream(file), new CRC32());
                InputStream in = new BufferedInputStream(raw)) {
            for (boolean last = false; !last; clock.sleep(TAIL_INTERVAL.toNanos())) {
                last = closing;
                for (int next = in.read(); next >= 0; next = in.read()) {
                    if (next == '\n') {
                        recordLine(line.toString(StandardCharsets.UTF_8));
                        line.reset();
                        number++;
                    } else {
                        require(line.size() < MAX_LINE_BYTES, "the line is longer than 8 MB");
                        line.write(next);
                    }
                }
            }
            recordLine(line.toString(StandardCharsets.UTF_8));
            require(raw.getChecksum().getValue() == checksum(file), "the file was overwritten; open it for appending");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            problems.add(file.getFileName() + ", line " + number + ": "
                    + (e instanceof JacksonException ? NOT_AN_OBJECT : e.getMessage())
                    + "; this line and all later ones were not checked");
        }
    }

    private static long checksum(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }

    /** Validates a line and records it. A single malformed event would make the entire history unreadable. */
    private void recordLine(String line) {
        if (line.isBlank()) {
            return;
        }
        if (!(JSON.readTree(line) instanceof ObjectNode json)) {
            throw new MalformedEventException(NOT_AN_OBJECT);
        }
        json.remove(List.of("time", "commit-invoked")).put("index", count.get());
        Event event = new Event();
        try (JsonParser tokens = JSON.treeAsTokens(json)) {
            tokens.nextToken();
            parser.parse(tokens, event);
        }
        require(
                event.process() >= 0 && event.process() < FIRST_PROCESS,
                "expected a process from 0 to " + (FIRST_PROCESS - 1));
        require(
                event.kind() != OperationKind.OTHER && event.kind() != OperationKind.REPLICA_READ,
                "unknown client operation '" + event.f() + "'; use send for a write and poll for a read");
        requireAllowed(event);
        operations.accept(event);
        requireMatchingCompletion(event);
        JsonNode value = json.has("value") ? json.get("value") : JSON.nullNode();
        if (event.type() == EventType.INVOKE) {
            value.valueStream()
                    .filter(step -> step.path(0).asString("").equals("send"))
                    .forEach(step -> remember(step.path(1).asString(), step.path(2)));
        }
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        json.remove(List.of("index", "process", "type", "f", "value")).forEachEntry(fields::put);
        history.operationWith(fields, event.type(), FIRST_PROCESS + (int) event.process(), event.f(), value);
        anyAcknowledged |= event.type() == EventType.OK && event.sends() > 0;
        count.incrementAndGet();
    }

    private void requireMatchingCompletion(Event event) {
        Set<String> sends = IntStream.range(0, event.sends())
                .mapToObj(i -> event.sendPartition(i) + " " + event.sendValue(i))
                .collect(Collectors.toSet());
        require(sends.isEmpty() || event.kind().sends(), "only a send or a txn can list sends");
        require(event.type() != EventType.OK || sends.size() == event.sends(), "a completion lists a send twice");
        if (event.type() == EventType.INVOKE) {
            invoked.put(event.process(), sends);
        } else if (event.kind() != OperationKind.REBALANCE) {
            Set<String> invokedSends = invoked.remove(event.process());
            require(
                    sends.equals(invokedSends) || (event.type() != EventType.OK && sends.isEmpty()),
                    "a completion must list the values that were sent, an ok as [offset, value]");
        }
    }

    private void remember(String name, JsonNode value) {
        JsonNode before = sent.computeIfAbsent(name, first -> new HashMap<>()).put(value.asString(), value);
        require(before == null, value + " is sent to " + name + " a second time; each send needs a unique value");
    }

    private void requireAllowed(Event event) {
        int named = event.kind() == OperationKind.SUBSCRIBE ? 0 : event.partitionCount();
        Stream.of(
                        IntStream.range(0, event.sends()).map(event::sendPartition),
                        IntStream.range(0, event.groups()).map(event::groupPartition),
                        IntStream.range(0, named).map(event::partition))
                .flatMap(ids -> ids.mapToObj(partitionIds::name))
                .forEach(name -> require(
                        allowed.contains(name),
                        name + " is not a partition of the scenario's topics, so its guarantees are unknown"
                                + " (add the topic to 'topics')"));
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new MalformedEventException(problem);
        }
    }

    /**
     * Records the remaining lines, then performs a final read of every partition that was written.
     *
     * @param firstOffsets by partition; records below these offsets predate the run and are skipped
     * @return the reasons why the events cannot be fully checked
     */
    List<String> finish(Supplier<ConsumerClient> consumers, Map<String, Long> firstOffsets, Duration timeout)
            throws InterruptedException {
        close();
        tailer.join();
        // Skip the read after an invalid line: the records of all later sends would appear as phantoms.
        if (problems.isEmpty() && !sent.isEmpty()) {
            long deadline = clock.nanoTime() + timeout.toNanos();
            ConsumerClient consumer = consumers.get();
            try {
                int process = FINAL_READER;
                for (String name : sent.keySet()) {
                    read(consumer, name, firstOffsets.getOrDefault(name, 0L), process--, deadline);
                }
            } catch (KafkaException e) {
                problems.add("the final read of your topics failed: " + ClientErrors.text(e));
            } finally {
                consumer.close(POLL_TIMEOUT);
            }
        }
        if (problems.isEmpty() && !sent.isEmpty() && !anyAcknowledged) {
            problems.add("none of the sends that you appended was acknowledged, so they tested nothing");
        }
        return problems;
    }

    private void read(ConsumerClient consumer, String name, long first, int process, long deadline) {
        TopicPartition partition = PartitionNames.parse(name);
        history.invokeEndOffsets(process, List.of(name));
        Map<TopicPartition, Long> ends = consumer.endOffsets(
                List.of(partition), Duration.ofNanos(Math.max(POLL_TIMEOUT.toNanos(), deadline - clock.nanoTime())));
        long end = Objects.requireNonNull(ends.get(partition));
        history.okEndOffsets(process, Map.of(name, end));
        history.assign(EventType.INVOKE, process, List.of(name), true, null);
        consumer.assignFromBeginning(List.of(partition));
        history.assign(EventType.OK, process, List.of(name), true, null);
        while (consumer.position(partition, POLL_TIMEOUT).orElse(0) < end && deadline - clock.nanoTime() > 0) {
            history.invokePoll(process);
            ArrayNode value = JSON.createArrayNode();
            ArrayNode records = value.addArray().add("poll").addObject().putArray(name);
            for (ConsumerRecord<byte[], byte[]> consumed : consumer.poll(POLL_TIMEOUT)) {
                if (consumed.offset() < first) {
                    continue;
                }
                JsonNode known = Objects.requireNonNull(sent.get(name)).get(text(consumed));
                if (known == null) {
                    // Not a violation: a missing send event is far more likely than a record invented by the broker.
                    history.completePoll(EventType.FAIL, process, "a record without an appended send");
                    problems.add("offset " + consumed.offset() + " of " + name
                            + " has a record without a send event; append every send, using the record's text or"
                            + " its header " + VALUE_HEADER + " as the value");
                    return;
                }
                records.addArray().add(consumed.offset()).add(known);
            }
            history.operation(EventType.OK, process, "poll", value, null);
        }
    }

    private static String text(ConsumerRecord<byte[], byte[]> consumed) {
        Header header = consumed.headers().lastHeader(VALUE_HEADER);
        byte[] bytes = header == null ? consumed.value() : header.value();
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the number of events that have been recorded so far. */
    long count() {
        return count.get();
    }

    @Override
    public void close() {
        closing = true;
    }
}
