package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.PollGrouper;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.convert.merge.ImportNotes;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.read.ValueIds;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Imports the output of {@code kafka-console-consumer} with metadata printing enabled:
 * {@code CreateTime:1700000000007<TAB>Partition:0<TAB>Offset:7<TAB>key<TAB>value}. The fields are always in this order
 * and separated by {@code key.separator}. The topic is not printed.
 */
final class ConsoleConsumer extends ClientLog {
    private static final String FIELD = "(?:NO_TIMESTAMP|(?:CreateTime|LogAppendTime|Partition|Offset):-?\\d+)";
    /** Captures the separator between the first two fields. */
    private static final Pattern FIRST = Pattern.compile(FIELD + "(.+?)" + FIELD + ".*");

    private static final Pattern BEGINNING = Pattern.compile(FIELD + "(?:\\D.*)?");

    static final Pattern TOTAL = Pattern.compile("Processed a total of (\\d+) messages");

    ConsoleConsumer() {
        super(
                "kafka-console-consumer",
                "output of kafka-console-consumer with print.partition and print.offset",
                "kafka-console-consumer.sh --topic orders --from-beginning --property print.partition=true --property"
                        + " print.offset=true ...");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return firstLines.stream().anyMatch(ConsoleConsumer::isRecord);
    }

    private static boolean isRecord(String line) {
        return BEGINNING.matcher(line.stripLeading()).matches();
    }

    @Override
    boolean hasRecordTimes() {
        return true;
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Records(firstLines);
    }

    private static final class Records implements Reader {
        private final PollGrouper polls = new PollGrouper("consumer");
        private final Pattern line;
        private final boolean hasRecordKeys;
        private boolean started;
        private long records;

        Records(List<String> firstLines) {
            List<String> recordLines = firstLines.stream()
                    .filter(ConsoleConsumer::isRecord)
                    .map(String::stripLeading)
                    .toList();
            Matcher first = FIRST.matcher(recordLines.get(0));
            String separator = Pattern.quote(first.matches() ? first.group(1) : "\t");
            // A record without headers prints NO_HEADERS. Otherwise they look like a key, unless a key follows them.
            Pattern noHeaders = Pattern.compile(separator + "NO_HEADERS(?:" + separator + "|$)");
            boolean headers = recordLines.stream()
                    .anyMatch(text -> noHeaders.matcher(text).find());
            Pattern beforeKey = Pattern.compile("(?:(?:" + FIELD
                    + "|(?:Delivery|Epoch):\\w+)SEP)++[\\w.-]+:.*?SEP.*?SEP".replace("SEP", separator));
            headers |= recordLines.stream()
                    .allMatch(text -> beforeKey.matcher(text).lookingAt());
            line = Pattern.compile("(?:(?:NO_TIMESTAMP|(?:CreateTime|LogAppendTime):(?<time>-?\\d+))(?:SEP|$))?"
                    .concat("(?:Partition:(?<partition>\\d+)(?:SEP|$))?(?:Offset:(?<offset>\\d+)(?:SEP|$))?")
                    .concat("(?:Delivery:(?:(?<delivery>\\d+)|NOT_PRESENT)(?:SEP|$))?(?:Epoch:\\w+(?:SEP|$))?")
                    .concat(headers ? "(?:.*?SEP)?" : "")
                    .concat("(?:(?<key>.*?)SEP)?(?<value>.*)")
                    .replace("SEP", separator));
            hasRecordKeys = recordLines.stream()
                    .map(line::matcher)
                    .allMatch(matcher -> matcher.matches() && matcher.group("key") != null);
        }

        @Override
        public Optional<Entry> read(String printed) {
            Matcher total = TOTAL.matcher(printed);
            if (total.matches()) {
                long logged = records;
                records = 0;
                return Entry.of(Entry.UNTIMED, sink -> {
                    sink.counted("consumed records", Long.parseLong(total.group(1)), logged);
                    polls.restart(sink); // the output of another run may follow
                });
            }
            // After the first record, unknown text may be a part of a value.
            if (!isRecord(printed) && (!started || ToolNotices.matches(printed))) {
                return Optional.empty();
            }
            started = true;
            records++;
            String text = printed.stripLeading();
            Matcher found = line.matcher(text);
            if (!BEGINNING.matcher(text).matches() || !found.matches()) {
                throw new MalformedEventException("is not a kafka-console-consumer record: expected fields such as"
                        + " Partition:0 and Offset:7, found '" + ImportNotes.excerpt(text) + "'");
            }
            boolean hasPosition = found.group("partition") != null && found.group("offset") != null;
            long offset = hasPosition ? Long.parseLong(found.group("offset")) : ImportListener.NO_OFFSET;
            String topicPartition = ImportListener.UNNAMED_TOPIC + "-" + found.group("partition");
            boolean noKey = !hasRecordKeys && found.group("key") != null; // the value contains the separator
            String valueText = noKey ? text.substring(found.start("key")) : found.group("value");
            String value = valueText.equals("null") && hasPosition ? ValueIds.tombstone(offset) : valueText;
            String recordKey = hasRecordKeys ? Objects.requireNonNullElse(found.group("key"), "null") : "null";
            long millis = found.group("time") == null ? -1 : Long.parseLong(found.group("time"));
            long nanos = millis < 0 ? Entry.UNTIMED : millis * Entry.NANOS_PER_MS;
            String assignment = found.group("delivery") == null ? "subscribe" : "share";
            return Entry.read(nanos, "consumer", sink -> {
                sink.contractField("assignment", assignment);
                sink.contractField("isolation", "read_uncommitted"); // the tool's default
                if (hasPosition) {
                    sink.recordKey(topicPartition, offset, recordKey.equals("null") ? "" : recordKey);
                    polls.read(sink, topicPartition, offset, value);
                } else {
                    sink.note("record(s) have no partition and offset, so their order is not checked");
                    polls.listed(sink, value);
                }
            });
        }
    }
}
