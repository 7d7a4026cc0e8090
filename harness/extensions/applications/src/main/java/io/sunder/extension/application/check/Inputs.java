package io.sunder.extension.application.check;

import io.sunder.extension.application.event.ApplicationEvent.InputRepeated;
import io.sunder.extension.application.event.ApplicationEvent.InputSent;
import io.sunder.extension.application.event.ApplicationEvent.SendState;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.PartitionIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.PartitionEvidence;
import io.sunder.histories.check.rule.PartitionRules;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.read.Event;
import io.sunder.histories.verdict.ApplicationSummary;
import io.sunder.histories.verdict.Findings.RecordValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The input of an application by id, whether Sunder wrote it to topics or sent it by a command or over HTTP. */
final class Inputs {
    /** What became of an input, from the most to the least certain to have reached the application. */
    enum Fate {
        /** The final read returned it, or the application accepted it when it was sent. It must be processed. */
        COMMITTED,
        /** It was acknowledged or read, but the broker has lost or removed it. It may have been processed. */
        REMOVED,
        /** Its send had an unknown outcome, and no read returned it, but the log may have had it. */
        UNKNOWN,
        /** Its send had an unknown outcome, the final read lacks it, and nothing can have removed it. */
        UNWRITTEN,
        /** Its transaction was aborted. */
        ABORTED,
        /** Its send certainly failed. */
        FAILED
    }

    /**
     * One input.
     *
     * @param offset its first offset in the final read, or else its last known offset; negative if there is none
     * @param key the value id of its key, or {@link Event#NO_RECORD_KEY}
     * @param copies the number of offsets at which the application may have received it, as far as they are known
     * @param mayHaveMoreCopies whether a retry may have written it at a further offset, which no client saw
     * @param events the events of its send and its last read
     */
    record Input(
            RecordValue id,
            String partition,
            long offset,
            long key,
            Fate fate,
            int copies,
            boolean mayHaveMoreCopies,
            List<Long> events) {
        /** Returns a description such as {@code offset 150 of orders-0}. */
        String describe() {
            if (isSent()) {
                return "input " + id.text();
            }
            return offset < 0 ? "input " + id + " of " + partition : "offset " + offset + " of " + partition;
        }

        boolean isSent() {
            return partition.equals(ApplicationSummary.SENT);
        }

        /** Returns this input as a record at another place. */
        Input at(Position place) {
            return new Input(id, place.partition(), place.offset(), key, fate, copies, mayHaveMoreCopies, events);
        }

        /** Returns whether the application may or may not have seen this input. */
        boolean isOptional() {
            return fate == Fate.REMOVED || fate == Fate.UNKNOWN;
        }
    }

    private final Map<String, Input> byId = new LinkedHashMap<>();
    private final Map<String, NavigableMap<Long, Input>> committed = new TreeMap<>();
    private final Map<String, Set<Long>> reusedOffsets = new HashMap<>();
    private final Set<String> keys = new HashSet<>();

    private final Map<String, Input> repeats = new HashMap<>();

    /** Takes the ids that have a result in any output. */
    Inputs(HistoryIndex history, ApplicationTimeline timeline, ApplicationContract contract, Set<String> withResult) {
        addSent(timeline.sends(), withResult);
        for (int partition = 0; partition < history.partitionCount(); partition++) {
            if (contract.isInput(history.partition(partition).name())) {
                addPartition(history, timeline, partition);
            }
        }
        for (Input input : byId.values()) {
            if (input.fate == Fate.REMOVED && committed(input.partition).containsKey(input.offset)) {
                reusedOffsets
                        .computeIfAbsent(input.partition, name -> new HashSet<>())
                        .add(input.offset);
            }
        }
        timeline.repeats().forEach(this::merge);
    }

    /**
     * An input with an unknown outcome was accepted if any output has its result. The others must then have it too,
     * which is the purpose of an outbox. It may have been processed after later inputs, so it has no order.
     */
    private void addSent(List<Recorded<InputSent>> sends, Set<String> withResult) {
        Map<String, Long> keyIds = new HashMap<>();
        Map<Long, List<Recorded<InputSent>>> steps = sends.stream()
                .collect(Collectors.groupingBy(send -> send.value().input(), TreeMap::new, Collectors.toList()));
        steps.forEach((number, ofInput) -> {
            SendState last = ofInput.get(ofInput.size() - 1).value().state();
            Fate fate = switch (last) {
                case ACKNOWLEDGED -> Fate.COMMITTED;
                case FAILED -> Fate.FAILED;
                case INVOKED, UNKNOWN -> withResult.contains(number.toString()) ? Fate.COMMITTED : Fate.UNKNOWN;
            };
            Optional<String> key = ofInput.get(0).value().key();
            key.ifPresent(keys::add);
            long keyId = key.filter(any -> last == SendState.ACKNOWLEDGED)
                    .map(text -> keyIds.computeIfAbsent(text, any -> number))
                    .orElse(Event.NO_RECORD_KEY);
            List<Long> events = ofInput.stream().map(Recorded::event).toList();
            add(new Input(RecordValue.of(number), ApplicationSummary.SENT, number, keyId, fate, 1, false, events));
        });
    }

    private void add(Input input) {
        byId.put(input.id.text(), input);
        if (input.fate == Fate.COMMITTED) {
            committed.computeIfAbsent(input.partition, name -> new TreeMap<>()).put(input.offset, input);
        }
    }

    /** An input and its repeats are one input, which has the most certain of their fates. */
    private void merge(InputRepeated event) {
        Input original = byId.get(Long.toString(event.original()));
        Input repeat = byId.remove(Long.toString(event.input()));
        if (repeat == null) {
            return;
        }
        if (repeat.fate == Fate.COMMITTED) {
            Objects.requireNonNull(committed.get(repeat.partition)).remove(repeat.offset);
        }
        if (original == null || repeat.fate.compareTo(original.fate) < 0) {
            add(new Input(
                    RecordValue.of(event.original()),
                    repeat.partition,
                    repeat.offset,
                    Event.NO_RECORD_KEY,
                    repeat.fate,
                    repeat.copies,
                    repeat.mayHaveMoreCopies,
                    repeat.events));
        }
        if (original != null
                && Stream.of(original, repeat).allMatch(one -> one.fate == Fate.COMMITTED || one.isOptional())) {
            repeats.put(original.id.text(), repeat);
        }
    }

    /** Returns a later input with the same id, if the application may have received both. */
    Optional<Input> repeatOf(Input input) {
        return Optional.ofNullable(repeats.get(input.id.text()));
    }

    private void addPartition(HistoryIndex history, ApplicationTimeline timeline, int number) {
        PartitionIndex partition = history.partition(number);
        Records records = partition.records();
        // A slice omits the request that marks the final read.
        long finalRead = history.finalRead(number)
                .map(PartitionFinalRead::requestEvent)
                .orElse(history.expectations().complete() ? EventIndex.NEVER : Records.NONE);
        PartitionEvidence evidence = PartitionEvidence.of(history, number);
        IntPredicate mayBeUnseen = mayBeUnseen(evidence, timeline);
        for (int row = 0; row < records.size(); row++) {
            if (records.sent(row) && !records.isCopy(row)) {
                Input input = input(evidence, row, finalRead, mayBeUnseen);
                add(input);
                if (input.key != Event.NO_RECORD_KEY) {
                    keys.add(history.values().text(input.key));
                }
            }
        }
    }

    /**
     * Returns the test for a record that the application can have received at an offset at which no client saw it: an
     * election or the cleanup policy removed it, or it lies beyond the end of the final read.
     */
    private static IntPredicate mayBeUnseen(PartitionEvidence partition, ApplicationTimeline timeline) {
        if (partition.finalRead().isEmpty()) {
            return row -> true;
        }
        PartitionFinalRead read = partition.finalRead().get();
        PartitionRules rules = PartitionRules.of(partition);
        boolean truncated = !rules.losses()
                .ofOffset(Event.UNKNOWN_OFFSET, EventIndex.NEVER - 1, EventIndex.NEVER)
                .isForbidden();
        boolean continues = partition.index().knownEndOffset() > read.targetOffset()
                || timeline.catchUp().stream()
                        .anyMatch(end -> end.value()
                                        .offsets()
                                        .getOrDefault(partition.index().name(), 0L)
                                > read.targetOffset());
        return row -> truncated
                || continues
                || !rules.endOffsets().heldBack(row, read).isForbidden()
                || partition.records().completed(row) == Records.NONE
                || partition.records().completed(row) > read.requestEvent()
                || rules.cleanup().mayHideCopy(row, read);
    }

    private static Input input(PartitionEvidence evidence, int row, long finalReadEvent, IntPredicate mayBeUnseen) {
        PartitionIndex partition = evidence.index();
        Records records = partition.records();
        long[] offsets = records.occurrences(row)
                .intStream()
                .filter(copy -> records.lastRead(copy) > finalReadEvent)
                .mapToLong(records::offset)
                .sorted()
                .toArray();
        long committedCopies = records.occurrences(row)
                .intStream()
                .filter(copy -> evidence.committedEvent(copy) != EventIndex.NEVER)
                .count();
        long known = records.offsetOrClaim(row);
        return new Input(
                evidence.value(row),
                partition.name(),
                offsets.length > 0 ? offsets[0] : known,
                partition.sendAttributes().recordKey(row),
                offsets.length > 0 ? Fate.COMMITTED : fateOfMissing(records, row, mayBeUnseen),
                (int) Math.max(1, committedCopies),
                evidence.mayBeRepeated(row) && mayBeUnseen.test(row),
                LongStream.of(records.invoked(row), records.completed(row), records.lastRead(row))
                        .filter(event -> event != Records.NONE)
                        .boxed()
                        .toList());
    }

    private static Fate fateOfMissing(Records records, int row, IntPredicate mayBeUnseen) {
        if (records.failed(row)) {
            return records.inTransaction(row) ? Fate.ABORTED : Fate.FAILED;
        }
        if (records.acked(row) || records.wasRead(row)) {
            return Fate.REMOVED;
        }
        return mayBeUnseen.test(row) ? Fate.UNKNOWN : Fate.UNWRITTEN;
    }

    Optional<Input> withId(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    /** Returns the committed input by partition and offset. */
    List<Input> committed() {
        return committed.values().stream().flatMap(log -> log.values().stream()).toList();
    }

    /** Returns the committed input of a partition by offset. */
    NavigableMap<Long, Input> committed(String partition) {
        return committed.getOrDefault(partition, Collections.emptyNavigableMap());
    }

    /** Returns whether a result with one of these ids belongs to one input, and not to all inputs of a key. */
    boolean areNamedBy(Set<String> ids) {
        return ids.isEmpty() || (byId.keySet().containsAll(ids) && !keys.containsAll(ids));
    }

    /** Returns whether the application may have processed other input than the final read returned, or some twice. */
    boolean isAmbiguous() {
        return byId.values().stream()
                .anyMatch(input ->
                        input.fate == Fate.REMOVED || input.copies > 1 || (input.isSent() && input.isOptional()));
    }

    /**
     * Returns the offsets at which the broker replaced an input. A consumer may skip or repeat records because of it.
     */
    Set<Long> reusedOffsets(String partition) {
        return reusedOffsets.getOrDefault(partition, Set.of());
    }
}
