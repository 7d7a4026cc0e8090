package io.sunder.histories.convert;

import io.sunder.histories.convert.ImportListener.ReplicaDump;
import io.sunder.histories.convert.ImportListener.ReplicaDump.Epoch;
import io.sunder.histories.convert.ImportedEvents.Polled;
import io.sunder.histories.history.MalformedEventException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Imports the output of {@code kafka-dump-log}: one line per batch and, with {@code --print-data-log}, one per record.
 * Each file belongs to one node, and the segments of a partition in it form one log. Without record data, the batch
 * checksum substitutes for the value, because replicas copy batches unchanged.
 */
final class DumpedLog extends ClientLog {
    private static final String DUMPING = "Dumping ";
    private static final Pattern SEGMENT =
            Pattern.compile("Dumping (?:.*[/\\\\])?(.+-\\d+)(?:\\.[^/\\\\]*)?[/\\\\]\\d+\\.log");
    private static final Pattern START = Pattern.compile("(?:Log s|S)tarting offset: (\\d+)");
    private static final Pattern BATCH = Pattern.compile("baseOffset: (\\d+) lastOffset: (\\d+) count: (\\d+) .*?"
            + "partitionLeaderEpoch: (-?\\d+) .*?isControl: (true|false) .*?crc: (\\d+) isvalid: (true|false).*");
    private static final Pattern RECORD = Pattern.compile(
            "\\| offset: (\\d+) .*?value[sS]ize: (-?\\d+) .*?headerKeys: \\[[^]]*](?:.*? payload: (.*)|.*)");
    private static final Pattern REMARK = Pattern.compile(
            "Non-consecutive offsets in .*| +\\d+ is followed by \\d+|Found \\d+ invalid bytes .*|SLF4J.*");
    private static final int MAX_RECORDS = 5_000_000;

    DumpedLog() {
        super(
                "kafka-dump-log",
                "output of kafka-dump-log",
                "kafka-dump-log.sh --print-data-log --files /data/orders-0/00000000000000000000.log");
    }

    @Override
    public boolean matches(List<String> start) {
        return start.stream().anyMatch(line -> line.startsWith(DUMPING))
                && start.stream().anyMatch(line -> START.matcher(line).matches());
    }

    @Override
    Reader reader(List<String> start) {
        return new Dump();
    }

    /** A log that is assembled from its segments. */
    private static final class Log {
        private final long start;
        private final List<Polled> records = new ArrayList<>();
        private final List<Epoch> epochs = new ArrayList<>();
        private long end;
        private long corruptBatches;

        Log(long start) {
            this.start = start;
            this.end = start;
        }
    }

    private static final class Dump implements Reader {
        private final Map<String, Log> logs = new LinkedHashMap<>();
        private String partition = "";
        private Optional<Log> log = Optional.empty();
        private Optional<Matcher> batch = Optional.empty();
        /** Whether the records of the current batch were printed individually. */
        private boolean recordsPrinted;

        @Override
        public Optional<Entry> read(String text) {
            Matcher segment = SEGMENT.matcher(text);
            Matcher start = START.matcher(text);
            Matcher next = BATCH.matcher(text);
            if (segment.matches()) {
                endBatch();
                partition = segment.group(1);
            } else if (text.startsWith(DUMPING)) {
                throw new MalformedEventException("names no partition: dump the file by a path that has the partition's"
                        + " directory, such as /data/orders-0/00000000000000000000.log");
            } else if (start.matches() && !partition.isEmpty()) {
                log = Optional.of(logs.computeIfAbsent(partition, k -> new Log(Long.parseLong(start.group(1)))));
            } else if (next.matches()) {
                endBatch();
                batch(next);
            } else if (text.startsWith("|") && batch.isPresent()) {
                record(text, batch.get());
            } else if (!REMARK.matcher(text).matches()) {
                throw new MalformedEventException("is not a kafka-dump-log line: expected a batch with baseOffset, or a"
                        + " record, after a line '" + DUMPING + "...'; found '"
                        + ImportFormats.excerpt(text) + "'");
            }
            return Entry.of(Entry.UNTIMED, sink -> {}); // the logs are reported at the end of the file
        }

        private void batch(Matcher next) {
            Log current = log.orElseThrow(
                    () -> new MalformedEventException("comes before a line 'Log starting offset: ...'"));
            long first = Long.parseLong(next.group(1));
            if (first < current.end) {
                throw new MalformedEventException("offset " + first + " follows offset " + (current.end - 1)
                        + " of the same log; dump its segments in order");
            }
            long epoch = Long.parseLong(next.group(4));
            if (epoch >= 0
                    && (current.epochs.isEmpty()
                            || current.epochs.get(current.epochs.size() - 1).epoch() != epoch)) {
                current.epochs.add(new Epoch(epoch, first));
            }
            current.end = Long.parseLong(next.group(2)) + 1;
            current.corruptBatches += next.group(7).equals("true") ? 0 : 1;
            batch = Optional.of(next);
            recordsPrinted = false;
        }

        private void record(String text, Matcher batchLine) {
            Matcher found = RECORD.matcher(text);
            if (!found.matches()) {
                throw new MalformedEventException("is not a kafka-dump-log record: expected its offset, valueSize and"
                        + " headerKeys; dump it without --skip-record-metadata");
            }
            long offset = Long.parseLong(found.group(1));
            recordsPrinted = true;
            if (!isMarker(batchLine)) {
                String placeholder =
                        found.group(2).equals("-1") ? JsonLine.tombstone(offset) : checksumValue(batchLine, offset);
                add(offset, found.group(3) == null ? placeholder : found.group(3));
            }
        }

        private static boolean isMarker(Matcher batchLine) {
            return batchLine.group(5).equals("true");
        }

        private static String checksumValue(Matcher batchLine, long offset) {
            return ReplicaDump.CHECKSUM + batchLine.group(6) + "/" + (offset - Long.parseLong(batchLine.group(1)));
        }

        /** The dump does not show which records of a compacted batch remain, so only its last offset is used. */
        private void endBatch() {
            if (batch.isPresent() && !recordsPrinted && !isMarker(batch.get())) {
                Matcher batchLine = batch.get();
                long last = Long.parseLong(batchLine.group(2));
                boolean all = last - Long.parseLong(batchLine.group(1)) + 1 == Long.parseLong(batchLine.group(3));
                for (long offset = all ? Long.parseLong(batchLine.group(1)) : last; offset <= last; offset++) {
                    add(offset, checksumValue(batchLine, offset));
                }
            }
            batch = Optional.empty();
        }

        private void add(long offset, String value) {
            Log current = log.orElseThrow();
            if (current.records.size() == MAX_RECORDS) {
                throw new MalformedEventException("the log has more than " + MAX_RECORDS + " records");
            }
            current.records.add(new Polled(offset, value));
        }

        @Override
        public Optional<Entry> end() {
            endBatch();
            return Entry.of(Entry.LAST, sink -> {
                logs.forEach((name, dumped) -> {
                    sink.replica(new ReplicaDump(name, dumped.start, dumped.end, dumped.records, dumped.epochs));
                    if (dumped.corruptBatches > 0) {
                        sink.note(name + ": " + dumped.corruptBatches
                                + " batch(es) are corrupt: their checksums are wrong");
                    }
                });
                sink.note(
                        "a dump does not contain the high watermark: each log is assumed to be committed to its end, so dump replicas"
                                + " after the cluster has settled");
            });
        }
    }
}
