package io.sunder.histories.convert;

import io.sunder.histories.convert.ClientLog.Entry;
import io.sunder.histories.convert.ListFile.Kind;
import io.sunder.histories.convert.merge.DumpEvents;
import io.sunder.histories.convert.merge.EventWriter;
import io.sunder.histories.convert.merge.FallingEndOffsets;
import io.sunder.histories.convert.merge.ImportIndex;
import io.sunder.histories.convert.merge.ImportedEvents;
import io.sunder.histories.convert.merge.PackedCalls;
import io.sunder.histories.convert.merge.ReadBackEvents;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.convert.merge.UnloggedSends;
import io.sunder.histories.convert.merge.ValueCounts;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.MalformedEventException;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.MissingEvidence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import tools.jackson.databind.node.BooleanNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Merges the logs of one run into a history, in time order, or in the given order for logs without times. Most logs
 * record only completions, and invocations must precede them, so there are several passes over the logs. Missing
 * information is filled in so that it cannot cause a false positive.
 */
final class MergedLogs {
    /** The group name for imported consumers, because logs do not record it. */
    private static final String GROUP = "imported";

    /** The internal topics that Kafka creates with {@code cleanup.policy=compact}. */
    private static final Set<String> COMPACTED_TOPICS = Set.of("__consumer_offsets", "__transaction_state");

    /** September 2001. Some tools count from another origin, and so have smaller times. */
    private static final long EARLIEST_WALL_CLOCK_NANOS = 1_000_000_000_000_000_000L;

    /** A poll that a log does not show ends within this time, so that its records keep the times of their reads. */
    private static final long MAX_POLL_NANOS = 50 * Entry.NANOS_PER_MS;

    private final List<ParsedLog> logs;
    private final RowWriter writer;
    private final ImportedEvents out;

    /**
     * The newest timestamp in each consumer's output that has no times of reads. It must have been read after that. If
     * there are several, they follow one another in this order, so that a later one is the later evidence throughout.
     * An output that only repeats earlier arguments follows them, because the log may have lost its newest records.
     */
    private final Map<ParsedLog, Long> newestRecordNanos = new HashMap<>();

    private ImportIndex index;
    private final long firstNanos;

    /** The state of one log during the merge. */
    private record Merged(
            int position, long earliestNanos, boolean lacksPolls, PackedCalls.Cursor entry, EventWriter events) {
        long nanos() {
            return Math.max(earliestNanos, entry.nanos());
        }

        /** Reads ahead to the next entry, which determines the log's time. Returns false at the end of the log. */
        boolean advance() {
            long before = entry.nanos();
            if (!entry.next()) {
                events.endPolls();
                return false;
            }
            if (lacksPolls && entry.nanos() / MAX_POLL_NANOS != before / MAX_POLL_NANOS) {
                events.endPolls();
            }
            if (!entry.reader().isEmpty()) {
                events.polling(entry.reader());
            }
            return true;
        }
    }

    private MergedLogs(List<ParsedLog> logs, Predicate<String> compacted, RowWriter writer) {
        this.index = new ImportIndex(compacted);
        this.logs = logs;
        this.firstNanos = logs.stream().mapToLong(ParsedLog::firstNanos).min().orElseThrow();
        this.writer = writer;
        this.out = new ImportedEvents(writer);
    }

    /** Writes the history. {@code contractOverrides} takes precedence over contract fields derived from the logs. */
    static ImportResult run(List<ParsedLog> logs, ObjectNode contractOverrides, RowWriter out) {
        Contract contract = ContractJson.ofAllTopics(contractOverrides);
        Map<String, Boolean> compacted = new HashMap<>();
        COMPACTED_TOPICS.forEach(topic -> compacted.put(topic, true));
        contractOverrides
                .path(ContractJson.TOPICS)
                .properties()
                .forEach(topic -> compacted.merge(
                        topic.getKey(), compacts(ContractJson.read(topic.getValue(), contract)), Boolean::logicalOr));
        return new MergedLogs(logs, topic -> compacted.getOrDefault(topic, compacts(contract)), out)
                .run(contractOverrides);
    }

    private static boolean compacts(Contract contract) {
        return contract.cleanupPolicy() == Contract.CleanupPolicy.COMPACT;
    }

    private ImportResult run(ObjectNode contractOverrides) {
        Optional<ImportIndex> next = Optional.of(index);
        while (next.isPresent()) {
            index = next.get();
            newestRecordNanos.clear();
            for (ParsedLog log : logs) {
                scan(log);
            }
            next = nextIndex();
        }
        if (!contractOverrides.has("assignment") && index.reads().hasSeveralConsumers()) {
            logs.forEach(this::requireReasonForRewind);
        }
        writer.row(header(contractOverrides));
        boolean forbidsDuplicates = contractOverrides.findValues("idempotence").contains(BooleanNode.TRUE);
        List<Long> firstSends = invokeUnloggedSends(value -> !forbidsDuplicates && index.hasSeveralAttempts(value));
        merge(firstSends, contractOverrides);
        endOffsets();
        index.dumps().forEach(dumps -> DumpEvents.write(dumps, index, out));
        readBack(Kind.PARTIAL_READ_BACK);
        readBack(Kind.READ_BACK);
        if (!index.dumps().isEmpty()) {
            index.note("a dump does not contain the high watermark: each log is assumed to be committed to its end, so"
                    + " dump replicas after the cluster has settled");
        }
        index.notes().write(out);
        if (out.count() == 0) {
            ParsedLog first = logs.get(0);
            String origin = first.format().source();
            throw first.source().error(0, "contains no record that was sent or read; it should come from " + origin);
        }
        out.end();
        return new ImportResult(out.count(), index.notes().messages());
    }

    /** Returns the header: the strictest contract, modified by the tools' known behaviour and the overrides. */
    private ObjectNode header(ObjectNode contractOverrides) {
        String formats =
                logs.stream().map(log -> log.format().name()).distinct().collect(Collectors.joining(", "));
        ObjectNode contract = index.contractFields().deepCopy();
        contract.setAll(contractOverrides.deepCopy());
        index.partitions().stream()
                .map(PartitionName::topicOf)
                .filter(COMPACTED_TOPICS::contains)
                .forEach(topic -> contract.withObjectProperty(ContractJson.TOPICS)
                        .withObjectProperty(topic)
                        .put("cleanup-policy", Contract.CleanupPolicy.COMPACT.json()));
        ObjectNode header = ImportedEvents.header(
                formats, logs.stream().map(ParsedLog::source).toList(), contract);
        if (firstNanos != Long.MAX_VALUE && firstNanos > EARLIEST_WALL_CLOCK_NANOS) {
            header.withObject("imported")
                    .put("started", Instant.EPOCH.plusNanos(firstNanos).toString());
        }
        header.withObject("expect").put("end", true);
        if (index.sends().isEmpty()) {
            header.withObject("expect").put("sends", false);
        }
        return header;
    }

    private Optional<ImportIndex> nextIndex() {
        try {
            return index.endPass();
        } catch (MalformedEventException e) {
            throw logs.get(0).source().error(0, e.getMessage());
        }
    }

    private void scan(ParsedLog log) {
        index.startLog(log.source().name(), log.format().logsPayloads(), log.format() instanceof DumpedLog);
        log.report(index);
        if (isReadBack(log)) {
            index.expectRecords();
        }
        if (log.format().hasRecordTimes() && !index.reads().hasAssignments()) {
            LongStream earlier = newestRecordNanos.values().stream().mapToLong(Long::longValue);
            newestRecordNanos.put(
                    log, index.reads().onlyRepeats() ? earlier.reduce(log.lastNanos(), Math::max) : log.lastNanos());
        }
    }

    /** Returns whether a log belongs to the read at the end. A consumer's partial read is only merged. */
    private static boolean isReadBack(ParsedLog log) {
        return log.is(Kind.READ_BACK) || (log.is(Kind.PARTIAL_READ_BACK) && !followsConsumers(log));
    }

    /** The contract assumes a group, in which a rebalance excuses a rewind. Only the user knows whether that is so. */
    private void requireReasonForRewind(ParsedLog log) {
        if (log.format() instanceof FieldLog fields) {
            fields.clientThatWentBack()
                    .ifPresent(client -> index.missing(MissingEvidence.of(
                            "rebalances",
                            fields.clientName(fileName(log), client) + " went back; add --contract assignment=subscribe"
                                    + " if the consumers were one group, or else --contract assignment=assign",
                            Guarantee.MONOTONIC_READS)));
        }
    }

    private static boolean followsConsumers(ParsedLog log) {
        return log.format() instanceof FieldLog fields && fields.followsConsumers();
    }

    /** Returns whether a log describes the run as it went on, and not only the state after it. */
    private static boolean isMerged(ParsedLog log) {
        return followsConsumers(log) || (!isReadBack(log) && !(log.format() instanceof DumpedLog));
    }

    /** Returns the name of a log's file, or its path if the name alone would be ambiguous or a mere number. */
    private String fileName(ParsedLog log) {
        String name = log.source().name();
        boolean ambiguous = logs.stream()
                .map(ParsedLog::source)
                .anyMatch(other -> other.name().equals(name)
                        && !other.where().equals(log.source().where()));
        return (ambiguous || name.chars().noneMatch(Character::isLetter))
                ? log.source().where()
                : name.replaceFirst("\\.(?:gz|zst)$", "");
    }

    /** Writes the invocations that the logs lack. Returns the process of each log's first such send. */
    private List<Long> invokeUnloggedSends(Predicate<String> mayBeDuplicated) {
        UnloggedSends unlogged = new UnloggedSends(index, out, mayBeDuplicated);
        List<Long> firstSends = new ArrayList<>();
        for (ParsedLog log : logs) {
            firstSends.add(out.count()); // so far, every event has its own process
            if (!(log.format() instanceof DumpedLog)) {
                unlogged.startLog(isReadBack(log), fileName(log));
                log.report(unlogged);
            }
        }
        unlogged.writeRemaining();
        return firstSends;
    }

    private void merge(List<Long> firstSends, ObjectNode contractOverrides) {
        PriorityQueue<Merged> waiting =
                new PriorityQueue<>(Comparator.comparingLong(Merged::nanos).thenComparingInt(Merged::position));
        ValueCounts listed = new ValueCounts();
        String assignment = contractOverrides
                .path("assignment")
                .asString(index.contractFields().path("assignment").asString("assign"));
        for (int i = 0; i < logs.size(); i++) {
            ParsedLog log = logs.get(i);
            if (!isMerged(log)) {
                continue;
            }
            String group = index.reads().hasOwnGroup(i) ? log.source().name() : GROUP;
            String file = fileName(log);
            EventWriter events = new EventWriter(
                    index, out, group, client -> log.format().clientName(file, client), listed, firstSends.get(i));
            boolean shares = assignment.equals("subscribe") && index.reads().sharesRecordsInGroup(i);
            if (log.format() instanceof FieldLog fields && index.reads().hasSeveralConsumers()) {
                events.startMembers(fields.consumers(), shares);
            } else if (log.format() instanceof ConsoleConsumer && shares) {
                events.startMembers(Set.of("consumer"), true);
            }
            if (log.format() instanceof KcatJson && assignment.equals("assign")) {
                events.startAnywhere();
            }
            long earliestNanos =
                    newestRecordNanos.size() > 1 ? newestRecordNanos.getOrDefault(log, Entry.UNTIMED) : Entry.UNTIMED;
            Merged merged = new Merged(i, earliestNanos, followsConsumers(log), log.entries(), events);
            if (merged.advance()) {
                waiting.add(merged);
            }
        }
        while (!waiting.isEmpty()) {
            Merged next = waiting.remove();
            long nanos = next.entry.nanos();
            if (nanos != Entry.UNTIMED && nanos != Entry.LAST) {
                out.advanceTo(nanos - firstNanos);
            }
            logs.get(next.position).report(next.entry, next.events);
            if (next.advance()) {
                waiting.add(next);
            }
        }
    }

    private void endOffsets() {
        if (logs.stream().anyMatch(log -> log.format() instanceof KcatJson)) {
            FallingEndOffsets endOffsets = new FallingEndOffsets(index, out);
            for (ParsedLog log : logs.stream().filter(MergedLogs::isMerged).toList()) {
                log.report(endOffsets);
            }
        }
    }

    /** The lists of a kind are one read. It is complete unless they are declared partial, or one is cut. */
    private void readBack(Kind kind) {
        List<ParsedLog> lists =
                logs.stream().filter(log -> log.is(kind) && isReadBack(log)).toList();
        // The consumers' own polls are in the history. Without another file, this read would only confirm itself.
        if (lists.isEmpty() || (lists.size() == logs.size() && lists.stream().anyMatch(MergedLogs::followsConsumers))) {
            return;
        }
        ReadBackEvents events = new ReadBackEvents(
                index, out, kind == Kind.READ_BACK && lists.stream().allMatch(ParsedLog::isWhole));
        for (ParsedLog list : lists) {
            events.startList();
            list.report(events);
        }
        events.end();
        if (events.isUnrelated()) {
            for (ParsedLog log : logs) {
                if (log.format() instanceof ValueList) {
                    LineFields.columnsHint(
                                    log.source(),
                                    log.firstLines(),
                                    log.format().kind().orElseThrow())
                            .ifPresent(
                                    hint -> index.note(log.source().name() + " was read as a plain list, but " + hint));
                }
            }
        }
    }
}
