package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.PollGrouper;
import io.sunder.histories.convert.merge.ImportListener;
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
    private static final Pattern LINE =
            Pattern.compile("time=\"([^\"]+)\" level=(\\w+) msg=(?:\"(.*)\"|(\\S+))(?: .*)?");
    private static final Pattern WRITING = Pattern.compile("Writing partition (\\d+) at (\\d+)");
    private static final Pattern WROTE = Pattern.compile("Wrote partition (\\d+) at (\\d+)");
    private static final Pattern ELSEWHERE =
            Pattern.compile("Produced at unexpected offset (\\d+) \\(expected (\\d+)\\) on partition (\\d+)");
    private static final Pattern CONSUMED = Pattern.compile("Consumed (.*) on p=(\\d+) at o=(\\d+)(?: .*)?");
    private static final Pattern READ_OK = Pattern.compile("Read OK \\((.*)\\) on p=(\\d+) at o=(\\d+)");
    private static final Pattern NAME = Pattern.compile("(?:ABORTED MSG: )?\\d{6}\\.(\\d{18})");
    private static final String ABORTED = "ABORTED MSG: ";
    private static final Pattern BAD_READ =
            Pattern.compile("Bad read at offset (\\d+) on partition .*/(\\d+)\\. +Expect '(.*?)', found '(.*)'.*");
    /** The checks that the tool logs below the level fatal: those of older versions, its counter, and its client's. */
    private static final Pattern ALARM =
            Pattern.compile("(?:Bad read|Out of order) .*|Validator status: .*\"invalid_reads\\\\?\":[1-9].*");

    private static final Set<String> FATAL_LEVELS = Set.of("fatal", "panic");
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
    boolean logsPayloads() {
        return false;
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
        /** The partition and offset of the last record that was reported. */
        private String lastRead = "";

        /** Whether each record is read by a new client that starts at a random offset. */
        private boolean readsAtRandom;

        private int producer;
        private String time = "";
        private long nanos;

        @Override
        public Optional<Entry> read(String text) {
            Matcher line = LINE.matcher(text);
            if (!line.matches()) {
                // other output, such as a final stack trace
                return text.startsWith("panic: ") ? Entry.of(nanos, sink -> sink.alarm(text)) : Optional.empty();
            }
            setTime(line.group(1));
            String message = line.group(3) == null ? line.group(4) : line.group(3);
            Optional<Entry> entry = producer(message).or(() -> badRead(message)).or(() -> consumer(message));
            if (!FATAL_LEVELS.contains(line.group(2)) && !isAlarm(message)) {
                return entry;
            }
            return Entry.of(nanos, sink -> {
                entry.ifPresent(content -> content.report().accept(sink));
                sink.alarm(message);
            });
        }

        private static boolean isAlarm(String message) {
            return message.contains(" lost records; ") || ALARM.matcher(message).matches();
        }

        /** The tool reports a bad read only at offsets at which its producer received the expected acknowledgement. */
        private Optional<Entry> badRead(String message) {
            Matcher bad = BAD_READ.matcher(message);
            if (!bad.matches()) {
                return Optional.empty();
            }
            String offset = bad.group(1);
            String partition = bad.group(2);
            unnamed.remove(partition + "@" + offset);
            Optional<Entry> read = lastRead.equals(partition + "@" + offset)
                    ? Optional.empty()
                    : read(partition, offset, bad.group(4));
            return Entry.of(nanos, sink -> {
                read.ifPresent(content -> content.report().accept(sink));
                sink.expected(topicPartition(partition), Long.parseLong(offset), offset);
            });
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
            if (writing.matches()) {
                return sending(writing.group(1), writing.group(2));
            }
            Matcher wrote = WROTE.matcher(message);
            if (wrote.matches()) {
                return sent(wrote.group(1), wrote.group(2), wrote.group(2));
            }
            Matcher elsewhere = ELSEWHERE.matcher(message);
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
            if (consumed.matches()) {
                if (NAME.matcher(consumed.group(1)).matches()) {
                    return read(consumed.group(2), consumed.group(3), consumed.group(1));
                }
                unnamed.put(consumed.group(2) + "@" + consumed.group(3), consumed.group(1));
                return Entry.of(nanos, sink -> {});
            }
            Matcher ok = READ_OK.matcher(message);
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
            lastRead = partition + "@" + offset;
            return Entry.read(nanos, newClient ? "" : CONSUMER, sink -> {
                if (newClient) {
                    polls.restart(sink);
                }
                if (!named.matches()) {
                    sink.foreign(topicPartition(partition), value);
                } else if (name.startsWith(ABORTED)) {
                    sink.aborted(topicPartition(partition), value);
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
