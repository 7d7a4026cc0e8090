package io.sunder.histories.convert;

import io.sunder.histories.convert.FieldLayout.Field;
import io.sunder.histories.convert.ListFile.Kind;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.read.HistorySource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Imports one log of sends or of reads, in which the user says where the fields are. */
final class FieldLog extends ClientLog {
    private static final Set<String> SUCCESSES = Set.of(
            "ok", "true", "yes", "1", "success", "succeeded", "ack", "acked", "acknowledged", "delivered", "received");
    private static final Set<String> FAILURES = Set.of(
            "fail", "failed", "failure", "false", "no", "0", "err", "error", "nack", "timeout", "unknown", "info");
    private static final Set<String> ABSENT = Set.of("", "-", "null", "None", "nil", "NaN");
    private static final Pattern TOPIC_PARTITION = Pattern.compile(".+-\\d+");
    private static final int MAX_LISTED_OUTCOMES = 5;

    private final Kind kind;
    private final HistorySource file;
    private final FieldLayout layout;
    private final Map<String, PollGrouper> polls = new LinkedHashMap<>();

    FieldLog(Kind kind, HistorySource file, FieldLayout layout) {
        super(kind.format(), "a log with " + kind.content(), kind.option() + " FILE --fields or --pattern");
        this.kind = kind;
        this.file = file;
        this.layout = layout;
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return false;
    }

    @Override
    Optional<Kind> kind() {
        return Optional.of(kind);
    }

    /** Returns whether the log shows from which partitions consumers read, and not only the values. */
    boolean followsConsumers() {
        return kind != Kind.ACKNOWLEDGED && layout.has(Field.PARTITION);
    }

    /** After the log has been read, returns its consumers in the order of their first reads. */
    Set<String> consumers() {
        return polls.keySet();
    }

    /** After the log has been read, returns a client that went back to an earlier offset. */
    Optional<String> clientThatWentBack() {
        return polls.entrySet().stream()
                .filter(consumer -> consumer.getValue().hasRewound())
                .map(Map.Entry::getKey)
                .findFirst();
    }

    @Override
    String clientName(String fileName, String client) {
        return client.isEmpty() ? fileName : client;
    }

    /** Some spreadsheets do not end their last row. A line of text is whole if more text would not change its match. */
    @Override
    @SuppressWarnings("JdkObsolete") // only hitEnd says whether more text could change the match
    boolean isWhole(String line) {
        return !layout.columnNames().isEmpty()
                || layout.pattern()
                        .map(pattern -> pattern.matcher(line))
                        .filter(found -> found.find() && !found.hitEnd())
                        .isPresent();
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Records(new LineFields(layout, file, firstLines));
    }

    private final class Records implements Reader {
        private final LineFields fields;
        private final LoggedTimes times =
                new LoggedTimes(String.join("", layout.columns().getOrDefault(Field.TIME, List.of())));
        private final Map<String, Long> otherOutcomes = new TreeMap<>();
        private long records;

        Records(LineFields fields) {
            this.fields = fields;
        }

        @Override
        public Optional<Entry> read(String line) {
            if (!fields.read(line)) {
                return Entry.of(Entry.UNTIMED, sink -> {});
            }
            String time = fields.get(Field.TIME);
            long nanos = ABSENT.contains(time) ? Entry.UNTIMED : times.nanos(time);
            String client = layout.has(Field.CLIENT) ? named(fields.get(Field.CLIENT)) : "";
            Optional<Entry> entry = kind == Kind.ACKNOWLEDGED ? Entry.of(nanos, send(client)) : received(nanos, client);
            records++;
            return entry;
        }

        /** A bare number would read like an offset or a count in a verdict. */
        private String named(String client) {
            return LoggedTimes.isDigits(client)
                    ? (kind == Kind.ACKNOWLEDGED ? "producer " : "consumer ") + client
                    : client;
        }

        private Consumer<ImportListener> send(String client) {
            String value = value();
            String outcome = fields.get(Field.OUTCOME);
            boolean acknowledged = succeeded(outcome);
            long offset = acknowledged ? number(Field.OFFSET) : ImportListener.NO_OFFSET;
            String partition = partition(offset);
            return sink -> {
                if (!client.isEmpty()) {
                    sink.producer(client);
                }
                if (!acknowledged) {
                    sink.unacknowledged(partition, value, outcome);
                } else if (partition.isEmpty()) {
                    sink.listedAsAcknowledged(value);
                } else {
                    sink.acknowledged(partition, offset, value, "");
                }
            };
        }

        private Optional<Entry> received(long nanos, String client) {
            if (!succeeded(fields.get(Field.OUTCOME))) {
                return Entry.of(nanos, sink -> {});
            }
            String value = value();
            if (!followsConsumers()) {
                return Entry.of(Entry.UNTIMED, sink -> sink.listedAsRead(client, value));
            }
            long offset = number(Field.OFFSET);
            String partition = partition(offset);
            if (partition.isEmpty()) {
                throw new MalformedEventException("has no partition");
            }
            PollGrouper consumer = polls.computeIfAbsent(client, PollGrouper::new);
            return Entry.read(nanos, client, sink -> {
                sink.contractField("assignment", "subscribe");
                consumer.read(sink, partition, offset, value);
            });
        }

        private String value() {
            String value = fields.get(Field.VALUE);
            if (value.isEmpty()) {
                throw new MalformedEventException("has no value");
            }
            return value;
        }

        private boolean succeeded(String outcome) {
            if (!layout.has(Field.OUTCOME)) {
                return true;
            }
            String word = outcome.toLowerCase(Locale.ROOT);
            if (layout.ok().isPresent() ? layout.ok().get().matcher(outcome).matches() : SUCCESSES.contains(word)) {
                return true;
            } else if (layout.ok().isEmpty() && !FAILURES.contains(word)) {
                throw new MalformedEventException("has the outcome '" + ImportNotes.excerpt(outcome)
                        + "', which is not understood; say with --ok which outcomes mean success");
            }
            String shown = "the outcome '" + ImportNotes.excerpt(outcome) + "'";
            boolean listed = otherOutcomes.size() < MAX_LISTED_OUTCOMES || otherOutcomes.containsKey(shown);
            otherOutcomes.merge(listed ? shown : "yet other outcomes", 1L, Long::sum);
            return false;
        }

        /** Returns the name of the line's partition, or an empty string. An offset alone is of the only partition. */
        private String partition(long offset) {
            String text = fields.get(Field.PARTITION);
            if (text.indexOf('-') > 0 && TOPIC_PARTITION.matcher(text).matches()) {
                return text;
            }
            long number = (text.isEmpty() && offset >= 0) ? 0 : number(Field.PARTITION);
            String topic = fields.get(Field.TOPIC);
            return number < 0 ? "" : (topic.isEmpty() ? ImportListener.UNNAMED_TOPIC : topic) + "-" + number;
        }

        /** Returns -1 if the field is absent or negative. A data frame adds ".0" in a column that has empty cells. */
        private long number(Field field) {
            String text = fields.get(field);
            try {
                int end = text.length() - (text.endsWith(".0") ? 2 : 0);
                return ABSENT.contains(text) ? -1 : Math.max(-1, Long.parseLong(text, 0, end, 10));
            } catch (NumberFormatException e) {
                throw new MalformedEventException("has the " + field.word() + " '" + ImportNotes.excerpt(text)
                        + "', which is not an integer; a group of --pattern can take a part of a column");
            }
        }

        @Override
        public Optional<Entry> end() {
            return Entry.of(Entry.UNTIMED, sink -> {
                fields.report(sink, records > 0);
                otherOutcomes.forEach((outcome, count) -> sink.note(file.name() + ": " + count + " line(s) with "
                        + outcome + " count as " + (kind == Kind.ACKNOWLEDGED ? "not acknowledged" : "not read")));
            });
        }
    }
}
