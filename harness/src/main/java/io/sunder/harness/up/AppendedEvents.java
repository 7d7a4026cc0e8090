package io.sunder.harness.up;

import io.sunder.histories.history.Event;
import io.sunder.histories.history.EventParser;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryReader;
import io.sunder.histories.history.HistoryRecorder;
import io.sunder.histories.history.Keys;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.ValueNumbers;
import io.sunder.workloads.client.ClientErrors;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.ConsumerClient;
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
import java.util.Set;
import java.util.TreeMap;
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
 * Follows the file that the user's programs append events to, and records each in the run's history as soon as it is seen. So there
 * is one clock, the run's. An invocation is thus recorded a little late; that is sound because the file keeps the order of the user's
 * events, and the workload touches none of their keys. The first line that is no event ends the following.
 */
final class AppendedEvents implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();
    private static final Duration LOOK = Duration.ofMillis(5);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final String NO_OBJECT = "one JSON object was expected";
    private static final int LONGEST_LINE = 8 << 20;

    /** Added to the user's process numbers, to keep them apart from the workload's. */
    private static final int FIRST_PROCESS = 1_000_000_000;

    private static final int FINAL_READER = FIRST_PROCESS - 1;

    /** Tells the value of a record whose bytes are something else. */
    private static final String VALUE_HEADER = "sunder-value";

    private final List<String> allowed;
    private final HistoryRecorder history;
    private final Clock clock;
    private final Thread follower;
    private final Keys keys = new Keys();
    private final EventParser parser = new EventParser(JSON, keys, new ValueNumbers());
    private final HistoryReader.OpenOperations operations = new HistoryReader.OpenOperations();

    /** By key the values that were sent, by their text. */
    private final Map<String, Map<String, JsonNode>> sent = new TreeMap<>();

    /** By process the keys and values that its open operation sends. */
    private final Map<Long, Set<String>> invoked = new HashMap<>();

    private final List<String> problems = new ArrayList<>();
    private volatile boolean closing;
    private long count;

    /**
     * Makes the file, and follows it.
     *
     * @param allowed the keys that events may name: the contract of any other is not known
     */
    AppendedEvents(Path file, List<String> allowed, HistoryRecorder history, Clock clock) throws IOException {
        this.allowed = List.copyOf(allowed);
        this.history = history;
        this.clock = clock;
        Files.createFile(file);
        this.follower = new Thread(() -> follow(file), "appended-events");
        follower.setDaemon(true);
        follower.start();
    }

    private void follow(Path file) {
        long number = 1;
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        try (CheckedInputStream raw = new CheckedInputStream(Files.newInputStream(file), new CRC32());
                InputStream in = new BufferedInputStream(raw)) {
            for (boolean last = false; !last; clock.sleep(LOOK.toNanos())) {
                last = closing;
                for (int next = in.read(); next >= 0; next = in.read()) {
                    if (next == '\n') {
                        take(line.toString(StandardCharsets.UTF_8));
                        line.reset();
                        number++;
                    } else {
                        require(line.size() < LONGEST_LINE, "it is longer than 8 MB");
                        line.write(next);
                    }
                }
            }
            take(line.toString(StandardCharsets.UTF_8));
            require(raw.getChecksum().getValue() == checksum(file), "the file was overwritten; open it for appending");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            problems.add(file.getFileName() + ", line " + number + ": "
                    + (e instanceof JacksonException ? NO_OBJECT : e.getMessage())
                    + "; nothing from there on was judged");
        }
    }

    private static long checksum(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }

    /** Held to the rules of a history first: one bad row would make all of the run's unreadable. */
    private void take(String line) {
        if (line.isBlank()) {
            return;
        }
        if (!(JSON.readTree(line) instanceof ObjectNode row)) {
            throw new HistoryException.MalformedEventException(NO_OBJECT);
        }
        row.remove(List.of("time", "commit-invoked")).put("index", count);
        Event event = new Event();
        try (JsonParser tokens = JSON.treeAsTokens(row)) {
            tokens.nextToken();
            parser.parse(tokens, event);
        }
        require(
                event.process() >= 0 && event.process() < FIRST_PROCESS,
                "a process from 0 to " + (FIRST_PROCESS - 1) + " was expected");
        require(
                event.kind() != OperationKind.OTHER && event.kind() != OperationKind.REPLICA_READ,
                "clients have no operation '" + event.f() + "'; a write is called send, a read poll");
        requireAllowed(event);
        operations.accept(event);
        requireFitting(event);
        JsonNode value = row.has("value") ? row.get("value") : JSON.nullNode();
        if (event.type() == EventType.INVOKE) {
            value.valueStream()
                    .filter(step -> step.path(0).asString("").equals("send"))
                    .forEach(step -> remember(step.path(1).asString(), step.path(2)));
        }
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        row.remove(List.of("index", "process", "type", "f", "value")).forEachEntry(fields::put);
        history.operationWith(fields, event.type(), FIRST_PROCESS + (int) event.process(), event.f(), value);
        count++;
    }

    private void requireFitting(Event event) {
        Set<String> sends = IntStream.range(0, event.sends())
                .mapToObj(i -> event.sendKey(i) + " " + event.sendValue(i))
                .collect(Collectors.toSet());
        if (event.type() == EventType.INVOKE) {
            invoked.put(event.process(), sends);
        } else if (event.kind() != OperationKind.REBALANCE) {
            Set<String> begun = invoked.remove(event.process());
            require(
                    sends.equals(begun) || (event.type() != EventType.OK && sends.isEmpty()),
                    "a completion has to list what was sent; an ok as [offset, value]");
        }
        require(
                event.kind() != OperationKind.END_OFFSETS
                        || event.type() != EventType.OK
                        || IntStream.range(0, event.keys()).allMatch(i -> event.endOffset(i) >= 0),
                "a map from key to end offset was expected");
    }

    private void remember(String key, JsonNode value) {
        JsonNode before = sent.computeIfAbsent(key, first -> new HashMap<>()).put(value.asString(), value);
        require(before == null, value + " is sent to " + key + " a second time; each send needs a value of its own");
    }

    private void requireAllowed(Event event) {
        int named = event.kind() == OperationKind.SUBSCRIBE ? 0 : event.keys();
        Stream.of(
                        IntStream.range(0, event.sends()).map(event::sendKey),
                        IntStream.range(0, event.groups()).map(event::groupKey),
                        IntStream.range(0, named).map(event::key))
                .flatMap(ids -> ids.mapToObj(keys::name))
                .forEach(
                        key -> require(
                                allowed.contains(key),
                                key
                                        + " is no partition of the scenario's topics, so its guarantees are not known (add the topic to 'topics')"));
    }

    private static void require(boolean holds, String problem) {
        if (!holds) {
            throw new HistoryException.MalformedEventException(problem);
        }
    }

    /**
     * Takes the last lines, then reads all keys that were sent to and records that as their final read.
     *
     * @param firstOffsets by key; records below them are older than the run, and are passed over
     * @return what keeps the events from being judged in full
     */
    List<String> finish(Supplier<ConsumerClient> consumers, Map<String, Long> firstOffsets, Duration limit)
            throws InterruptedException {
        close();
        follower.join();
        // After a bad line, the records of the sends behind it would be phantoms.
        if (problems.isEmpty() && !sent.isEmpty()) {
            long deadline = clock.nanoTime() + limit.toNanos();
            ConsumerClient consumer = consumers.get();
            try {
                int process = FINAL_READER;
                for (String key : sent.keySet()) {
                    read(consumer, key, firstOffsets.getOrDefault(key, 0L), process--, deadline);
                }
            } catch (KafkaException e) {
                problems.add("the final read of your topics failed: " + ClientErrors.text(e));
            } finally {
                consumer.close(POLL);
            }
        }
        return problems;
    }

    private void read(ConsumerClient consumer, String key, long first, int process, long deadline) {
        int dash = key.lastIndexOf('-');
        TopicPartition partition =
                new TopicPartition(key.substring(0, dash), Integer.parseInt(key.substring(dash + 1)));
        history.invokeEndOffsets(process, List.of(key));
        long end = consumer.endOffsets(
                        List.of(partition), Duration.ofNanos(Math.max(POLL.toNanos(), deadline - clock.nanoTime())))
                .get(partition);
        history.okEndOffsets(process, Map.of(key, end));
        history.assign(EventType.INVOKE, process, List.of(key), true, null);
        consumer.assignFromBeginning(List.of(partition));
        history.assign(EventType.OK, process, List.of(key), true, null);
        while (consumer.position(partition, POLL).orElse(0) < end && deadline - clock.nanoTime() > 0) {
            history.invokePoll(process);
            ArrayNode value = JSON.createArrayNode();
            ArrayNode records = value.addArray().add("poll").addObject().putArray(key);
            for (ConsumerRecord<byte[], byte[]> one : consumer.poll(POLL)) {
                if (one.offset() < first) {
                    continue;
                }
                JsonNode known = sent.get(key).get(text(one));
                if (known == null) {
                    // Far more likely a gap in the user's events than a record that the broker made up: no violation.
                    history.completePoll(EventType.FAIL, process, "a record of no appended send");
                    problems.add("offset " + one.offset() + " of " + key
                            + " has a record that no appended send tells of; append every send, with the record's text or its header "
                            + VALUE_HEADER + " as the value");
                    return;
                }
                records.addArray().add(one.offset()).add(known);
            }
            history.operation(EventType.OK, process, "poll", value, null);
        }
    }

    private static String text(ConsumerRecord<byte[], byte[]> one) {
        Header told = one.headers().lastHeader(VALUE_HEADER);
        byte[] bytes = told == null ? one.value() : told.value();
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }

    /** How many events were recorded; to be asked after {@link #finish}. */
    long count() {
        return count;
    }

    @Override
    public void close() {
        closing = true;
    }
}
