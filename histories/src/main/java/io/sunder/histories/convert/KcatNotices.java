package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.Entry;
import io.sunder.histories.convert.ClientLog.PollGrouper;
import io.sunder.histories.convert.merge.ImportListener;
import io.sunder.histories.history.event.MissingEvidence;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Separates kcat's notices from its records, and reads its rebalances, end offsets and exits. Notices go to standard
 * error at once. Records go to standard output, which is written in blocks unless kcat has the option {@code -u}. A
 * notice at the end of a block may therefore split a record, and precede records that were read before it.
 */
final class KcatNotices implements ClientLog.Reader {
    static final Pattern END_OFFSET = Pattern.compile("% Reached end of topic (\\S+) \\[(\\d+)] at offset (\\d+).*");

    private static final Pattern NOTICE = Pattern.compile(
            "% (?:Group .* rebalanced|Reached end of topic|Waiting for group|ERROR: )|%\\d\\|\\d+\\.\\d+\\|");

    /** Matches the notices of the eager and of the cooperative protocol. */
    private static final Pattern REBALANCE = Pattern.compile("% Group .* rebalanced(?: \\(memberid .*\\))?: "
            + "(?:incremental )?(assign|revoke)(?:e?d|(?:ment)? of .* protocol\\)):(.*)");

    private static final Pattern PARTITION = Pattern.compile("(\\S+) \\[(\\d+)]");

    /** Each size of a block that a C library uses is a multiple of the minimum, up to the maximum. */
    private static final int MIN_BLOCK_BYTES = 1 << 10;

    private static final int MAX_BLOCK_BYTES = 1 << 14;

    private final String consumer;
    private final PollGrouper polls;
    private final Function<JsonLine, Optional<Entry>> records;
    private final Map<String, Long> lastOffsets = new HashMap<>();
    /** By partition, for each assignment that may have been printed early, the output that it cannot have followed. */
    private final Map<String, Deque<Long>> earlyAssignments = new HashMap<>();

    /** For each exit whose next run has not begun yet, the output by which its own records have ended. */
    private final Deque<Long> exits = new ArrayDeque<>();

    private final Map<String, Long> endOffsets = new HashMap<>();
    private boolean inGroup;
    private long outputBytes;
    private boolean atEndOfBlock = true;
    private String startOfRecord = "";

    /** Creates a reader for one file; {@code records} returns the entry of a line of JSON. */
    KcatNotices(String consumer, PollGrouper polls, Function<JsonLine, Optional<Entry>> records) {
        this.consumer = consumer;
        this.polls = polls;
        this.records = records;
    }

    @Override
    public Optional<Entry> read(String line) {
        Matcher found = NOTICE.matcher(line);
        boolean hasNotice = !JsonLine.endsWithBrace(line) && found.find();
        String output = hasNotice ? line.substring(0, found.start()) : line;
        String record = startOfRecord + output;
        if (!record.startsWith("{") && !(hasNotice && record.isEmpty())) {
            return JsonLine.of(record).flatMap(this::record);
        }
        // A block may also end between a record and its newline.
        boolean complete = !hasNotice || JsonLine.tryParse(record).isPresent();
        Optional<Entry> read = complete ? JsonLine.of(record).flatMap(this::record) : Optional.empty();
        startOfRecord = complete ? "" : record;
        if (!output.isEmpty()) {
            outputBytes += output.getBytes(StandardCharsets.UTF_8).length + (complete ? 1 : 0);
            atEndOfBlock = hasNotice || outputBytes % MIN_BLOCK_BYTES == 0;
        }
        Consumer<ImportListener> notice =
                hasNotice ? notice(line.substring(found.start()).strip()) : sink -> {};
        return read.map(entry ->
                        new Entry(entry.nanos(), entry.reader(), entry.report().andThen(notice)))
                .or(() -> Entry.of(Entry.UNTIMED, notice));
    }

    @Override
    public Optional<Entry> end() {
        MissingEvidence cut = MissingEvidence.of("the end of kcat's output", "the last record is cut");
        return startOfRecord.isEmpty() ? Optional.empty() : Entry.of(Entry.UNTIMED, sink -> sink.missing(cut));
    }

    private Consumer<ImportListener> notice(String text) {
        Matcher end = END_OFFSET.matcher(text);
        if (end.matches()) {
            String partition = end.group(1) + "-" + end.group(2);
            long endOffset = Long.parseLong(end.group(3));
            endOffsets.put(partition, endOffset);
            if (text.endsWith(": exiting") && !inGroup) { // the next member of a group has its own assignment
                exits.add(outputBytes + MAX_BLOCK_BYTES);
            }
            return sink -> sink.endOffset(partition, endOffset);
        }
        Matcher rebalance = REBALANCE.matcher(text);
        List<String> partitions = !rebalance.matches()
                ? List.of()
                : PARTITION
                        .matcher(rebalance.group(2))
                        .results()
                        .map(one -> one.group(1) + "-" + one.group(2))
                        .toList();
        if (partitions.isEmpty()) {
            return sink -> {};
        } else if (rebalance.group(1).equals("revoke")) {
            return sink -> sink.revoked(consumer, partitions, text.contains(", assignment lost,"));
        }
        inGroup = true;
        for (String partition : atEndOfBlock ? partitions : List.<String>of()) {
            earlyAssignments
                    .computeIfAbsent(partition, name -> new ArrayDeque<>())
                    .add(outputBytes + MAX_BLOCK_BYTES);
        }
        return sink -> sink.assigned(consumer, partitions);
    }

    /** After an exit, the buffered records of the same run may follow. They continue up to its end offsets. */
    private boolean startsNextRun(String partition, long offset) {
        if (exits.isEmpty()) {
            return false;
        }
        Long last = lastOffsets.get(partition);
        long endOffset = endOffsets.getOrDefault(partition, Long.MAX_VALUE);
        return exits.element() < outputBytes || (last != null && (offset <= last || offset >= endOffset));
    }

    /** Repeats an early assignment where the position moves. A skip may be a marker, so it does not use one up. */
    private Optional<Entry> record(JsonLine line) {
        Optional<Entry> read = records.apply(line);
        String partition = line.topicPartition();
        long offset = line.number("offset");
        if (startsNextRun(partition, offset)) {
            exits.remove();
            lastOffsets.clear();
            Consumer<ImportListener> restart = polls::restart;
            read = read.map(entry -> new Entry(entry.nanos(), entry.reader(), restart.andThen(entry.report())));
        }
        Long last = lastOffsets.put(partition, offset);
        Deque<Long> early = earlyAssignments.getOrDefault(partition, new ArrayDeque<>(0));
        early.removeIf(limit -> limit < outputBytes);
        boolean moved = !early.isEmpty() && last != null && offset != last + 1;
        if (last == null || offset <= last) {
            early.poll();
        }
        Consumer<ImportListener> assigned = sink -> sink.assigned(consumer, List.of(partition));
        return read.map(
                entry -> moved ? new Entry(entry.nanos(), entry.reader(), assigned.andThen(entry.report())) : entry);
    }
}
