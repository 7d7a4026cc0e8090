package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.PollGrouper;
import io.sunder.histories.history.EventType;
import io.sunder.histories.history.MalformedEventException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Imports the log of kgo-verifier: {@code time="2024-01-01T07:06:37Z" level=debug msg="Wrote partition 16 at 8994"}.
 * Its producer names each record after the expected offset, {@code 000000.000000000000008994}, and that offset is used
 * as the value. Records with other names come from other producers. There is one topic, which most lines omit.
 */
final class KgoVerifier extends ClientLog {
    private static final Pattern LINE = Pattern.compile("time=\"([^\"]+)\" level=\\w+ msg=(?:\"(.*)\"|(\\S+))(?: .*)?");
    private static final Pattern WRITING = Pattern.compile("Writing partition (\\d+) at (\\d+)");
    private static final Pattern WROTE = Pattern.compile("Wrote partition (\\d+) at (\\d+)");
    private static final Pattern ELSEWHERE =
            Pattern.compile("Produced at unexpected offset (\\d+) \\(expected (\\d+)\\) on partition (\\d+)");
    private static final Pattern CONSUMED = Pattern.compile("Consumed (.*) on p=(\\d+) at o=(\\d+)(?: .*)?");
    private static final Pattern READ_OK = Pattern.compile("Read OK \\((.*)\\) on p=(\\d+) at o=(\\d+)");
    private static final Pattern NAME = Pattern.compile("(?:ABORTED MSG: )?\\d{6}\\.(\\d{18})");
    private static final String CONSUMER = "consumer";

    KgoVerifier() {
        super(
                "kgo-verifier",
                "the log of kgo-verifier",
                "kgo-verifier --debug --topic orders ... (its standard error)");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return firstLines.stream().anyMatch(line -> LINE.matcher(line).matches());
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Lines();
    }

    private static final class Lines implements Reader {
        private final PollGrouper polls = new PollGrouper(CONSUMER);
        /** Consumed records whose names have not been logged yet, by partition and offset. */
        private final Map<String, String> unnamed = new LinkedHashMap<>();

        private final Set<String> aborting = new HashSet<>();
        private boolean aborts;
        /** Whether each record is read by a new client that starts at a random offset. */
        private boolean readsAtRandom;

        private int producer;
        private String time = "";
        private long nanos;

        @Override
        public Optional<Entry> read(String text) {
            Matcher line = LINE.matcher(text);
            if (!line.matches()) {
                return Optional.empty(); // other output, such as a final stack trace
            }
            setTime(line.group(1));
            String message = line.group(2) == null ? line.group(3) : line.group(2);
            return producer(message).or(() -> consumer(message));
        }

        private void setTime(String found) {
            if (!found.equals(time)) {
                try {
                    nanos = Instant.parse(found).toEpochMilli() * Entry.NANOS_PER_MS;
                } catch (DateTimeParseException e) {
                    throw new MalformedEventException("has no time such as 2024-01-01T07:06:37Z: " + e.getMessage());
                }
                time = found;
            }
        }

        private Optional<Entry> producer(String message) {
            if (message.startsWith("Producing ")) {
                producer++; // each run uses a new client
            } else if (message.startsWith("Started transaction; will abort = ")) {
                aborts = message.endsWith("true");
            }
            Matcher writing = WRITING.matcher(message);
            Matcher wrote = WROTE.matcher(message);
            Matcher elsewhere = ELSEWHERE.matcher(message);
            if (writing.matches()) {
                return sending(writing.group(1), writing.group(2));
            }
            if (wrote.matches()) {
                return sent(wrote.group(1), wrote.group(2), wrote.group(2));
            }
            return elsewhere.matches()
                    ? sent(elsewhere.group(3), elsewhere.group(2), elsewhere.group(1))
                    : Optional.empty();
        }

        private Optional<Entry> sending(String partition, String value) {
            String send = partition + "@" + value;
            if (aborts) {
                aborting.add(send);
            }
            int instance = producer;
            return Entry.of(nanos, sink -> sink.sending(send, topicPartition(partition), value, instance));
        }

        /** A send in a transaction that will be aborted certainly has no effect. */
        private Optional<Entry> sent(String partition, String value, String offset) {
            String send = partition + "@" + value;
            boolean aborted = aborting.remove(send);
            return Entry.of(
                    nanos,
                    sink -> sink.sent(
                            send,
                            aborted ? EventType.FAIL : EventType.OK,
                            Long.parseLong(offset),
                            aborted ? "its transaction is aborted" : ""));
        }

        private Optional<Entry> consumer(String message) {
            Matcher consumed = CONSUMED.matcher(message);
            Matcher ok = READ_OK.matcher(message);
            if (consumed.matches()) {
                if (NAME.matcher(consumed.group(1)).matches()) {
                    return read(consumed.group(2), consumed.group(3), consumed.group(1));
                }
                unnamed.put(consumed.group(2) + "@" + consumed.group(3), consumed.group(1));
                return Entry.of(nanos, sink -> {});
            }
            if (ok.matches()) {
                boolean wasPending = unnamed.remove(ok.group(2) + "@" + ok.group(3)) != null;
                return wasPending ? read(ok.group(2), ok.group(3), ok.group(1)) : Entry.of(nanos, sink -> {});
            }
            // logged when the tool uses a consumer group, or gets an error from it
            if (message.contains("onsumer group")) {
                return Entry.of(nanos, sink -> sink.contractField("assignment", "subscribe"));
            }
            readsAtRandom |= message.startsWith("Reading ") && message.endsWith(" random offsets");
            boolean starts = message.startsWith("Sequential read start offsets") || message.endsWith(" read pass");
            return starts ? Entry.of(nanos, polls::restart) : Optional.empty();
        }

        private Optional<Entry> read(String partition, String offset, String name) {
            Matcher named = NAME.matcher(name);
            String value = named.matches() ? Long.toString(Long.parseLong(named.group(1))) : name + "@" + offset;
            boolean newClient = readsAtRandom;
            return Entry.read(nanos, newClient ? "" : CONSUMER, sink -> {
                if (newClient) {
                    polls.restart(sink);
                }
                if (!named.matches()) {
                    sink.foreign(topicPartition(partition), value);
                }
                polls.read(sink, topicPartition(partition), Long.parseLong(offset), value);
            });
        }

        /** Reports the records that were never logged as "Read OK". Other producers wrote them. */
        @Override
        public Optional<Entry> end() {
            return unnamed.isEmpty()
                    ? Optional.empty()
                    : Entry.read(
                            nanos,
                            CONSUMER,
                            sink -> unnamed.forEach((place, name) -> {
                                int at = place.indexOf('@');
                                read(place.substring(0, at), place.substring(at + 1), name)
                                        .ifPresent(entry -> entry.report().accept(sink));
                            }));
        }

        private static String topicPartition(String partition) {
            return ImportListener.UNNAMED_TOPIC + "-" + partition;
        }
    }
}
