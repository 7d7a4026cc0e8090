package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.PollGrouper;
import io.sunder.histories.history.MalformedEventException;
import java.util.List;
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
    /** Matches log messages of the tool and its clients, if they were written to the same file. */
    private static final Pattern LOGGING =
            Pattern.compile("\\[\\d{4}-\\d\\d-\\d\\d .*|Processed a total of \\d+ messages");

    ConsoleConsumer() {
        super(
                "kafka-console-consumer",
                "output of kafka-console-consumer with print.partition and print.offset",
                "kafka-console-consumer.sh --topic orders --from-beginning --property print.partition=true --property"
                        + " print.offset=true ...");
    }

    @Override
    public boolean matches(List<String> firstLines) {
        return firstLines.stream()
                .filter(line -> !LOGGING.matcher(line).matches())
                .findFirst()
                .filter(line -> BEGINNING.matcher(line).matches())
                .isPresent();
    }

    @Override
    Reader reader(List<String> firstLines) {
        return new Records(firstLines);
    }

    private static final class Records implements Reader {
        private final PollGrouper polls = new PollGrouper("consumer");
        private final Pattern line;
        private final boolean hasRecordKeys;

        Records(List<String> firstLines) {
            List<String> recordLines = firstLines.stream()
                    .filter(text -> !LOGGING.matcher(text).matches())
                    .toList();
            Matcher first = FIRST.matcher(recordLines.get(0));
            String separator = Pattern.quote(first.matches() ? first.group(1) : "\t");
            // Headers have no recognizable syntax, but a record without any prints NO_HEADERS.
            Pattern noHeaders = Pattern.compile(separator + "NO_HEADERS(?:" + separator + "|$)");
            boolean headers = recordLines.stream()
                    .anyMatch(text -> noHeaders.matcher(text).find());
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
        public Optional<Entry> read(String text) {
            if (LOGGING.matcher(text).matches()) {
                return Optional.empty();
            }
            Matcher found = line.matcher(text);
            if (!BEGINNING.matcher(text).matches() || !found.matches()) {
                throw new MalformedEventException("is not a kafka-console-consumer record: expected fields such as"
                        + " Partition:0 and Offset:7, found '" + ImportFormats.excerpt(text) + "'");
            }
            boolean hasPosition = found.group("partition") != null && found.group("offset") != null;
            long offset = hasPosition ? Long.parseLong(found.group("offset")) : ImportListener.NO_OFFSET;
            String topicPartition = ImportListener.UNNAMED_TOPIC + "-" + (hasPosition ? found.group("partition") : "0");
            boolean noKey = !hasRecordKeys && found.group("key") != null; // the value contains the separator
            String valueText = noKey ? text.substring(found.start("key")) : found.group("value");
            String value = valueText.equals("null") && hasPosition ? JsonLine.tombstone(offset) : valueText;
            long millis = found.group("time") == null ? -1 : Long.parseLong(found.group("time"));
            long nanos = millis < 0 ? Entry.UNTIMED : millis * Entry.NANOS_PER_MS;
            String assignment = found.group("delivery") == null ? "subscribe" : "share";
            return Entry.read(nanos, "consumer", sink -> {
                if (!hasPosition) {
                    sink.note("record(s) have no partition and offset, so their order is not checked");
                }
                sink.contractField("assignment", assignment);
                sink.contractField("isolation", "read_uncommitted"); // the tool's default
                polls.read(sink, topicPartition, offset, value);
            });
        }
    }
}
