package io.sunder.testkit.planted;

import io.sunder.testkit.planted.PartitionHistory.Entry;
import io.sunder.testkit.planted.PartitionHistory.Poll;
import io.sunder.testkit.planted.PartitionHistory.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Violations in the content of a log: lost, replaced, duplicated and reordered records. */
final class LogPlants {
    private static final int MAX_LOST_TAIL = 12;

    /** A record is replaced at most this many polls after its acknowledgement, so that little evidence exists yet. */
    private static final int MAX_POLLS_BEFORE_REPLACEMENT = 3;

    private LogPlants() {}

    /** A log without transactions or compaction has no holes, whatever the {@code acks} of the missing record. */
    static Stream<Plant> holes(PartitionHistory partition, boolean acksAll) {
        List<Entry> log = partition.log();
        return log.subList(0, log.size() - 1).stream()
                .filter(record -> partition.acknowledgement(record).stream().anyMatch(s -> s.acksAll() == acksAll))
                .map(record -> Plant.alwaysForbidden(
                        record.toString(), editor -> editor.editReads(event -> true, without(record))));
    }

    /** A record that a consumer read was committed. */
    static Stream<Plant> missingFromFinalRead(PartitionHistory partition) {
        long finalRead = partition.finalReadEvent();
        return partition.log().stream()
                .filter(record -> partition.firstReadEvent(record.offset()) < finalRead)
                .map(record -> Plant.alwaysForbidden(
                        record.toString(), editor -> editor.editReads(event -> event > finalRead, without(record))));
    }

    /**
     * From some event on, all reads show a newer send in place of a record with {@code acks=1}. That is forbidden if
     * the offset was committed before the newer send started, or if one leader must have written both records.
     */
    static Stream<Plant> replacements(PartitionHistory partition) {
        List<Commit> commits = Commit.of(partition);
        List<Plant> plants = new ArrayList<>();
        for (Entry record : partition.log()) {
            Optional<Send> acknowledged = partition.acknowledgement(record).filter(send -> !send.acksAll());
            acknowledged.ifPresent(send -> replacementEvents(partition, send)
                    .forEach(moment -> plants.add(new Plant(
                            record + " after event " + moment,
                            () -> Commit.endOffsetBefore(moment + 1, commits, commit -> true) > record.offset()
                                    || partition.epochOf(record.offset()).stream()
                                            .anyMatch(epoch -> partition.acknowledgedIn(send, epoch)),
                            editor -> editor.editReads(
                                    event -> event > moment, replace(record, editor.insertTimedOutSend(moment)))))));
        }
        return plants.stream();
    }

    private static Stream<Long> replacementEvents(PartitionHistory partition, Send send) {
        Stream<Long> polls = partition.polls.stream().map(Poll::event).filter(event -> event > send.event());
        return Stream.concat(Stream.of(send.event()), polls.limit(MAX_POLLS_BEFORE_REPLACEMENT))
                .filter(event -> event < partition.finalReadEvent());
    }

    /**
     * The last records never existed, according to all reads, end offsets and replicas. That is forbidden if one of
     * them was acknowledged with {@code acks=all}, or by the last leader.
     */
    static Stream<Plant> lostTails(PartitionHistory partition) {
        List<Entry> log = partition.log();
        int lastEpoch = partition.leadership.maxEpoch(partition.finalReadEvent());
        return IntStream.rangeClosed(1, Math.min(MAX_LOST_TAIL, log.size())).mapToObj(length -> {
            List<Entry> tail = log.subList(log.size() - length, log.size());
            long endOffset = tail.get(0).offset();
            return new Plant(
                    "from offset " + endOffset,
                    () -> tail.stream()
                            .flatMap(record -> partition.acknowledgement(record).stream())
                            .anyMatch(send -> send.acksAll() || partition.acknowledgedIn(send, lastEpoch)),
                    editor -> {
                        editor.mapPositions(offset -> Math.min(offset, endOffset));
                        editor.editReads(
                                event -> true,
                                records -> records.stream()
                                        .filter(record -> record.offset() < endOffset)
                                        .toList());
                    });
        });
    }

    /**
     * An idempotent producer writes a record twice. It may do so only if it gave up on another record of the partition
     * while this one was in flight (KAFKA-14034).
     */
    static Stream<Plant> duplicates(PartitionHistory partition) {
        return partition.log().stream()
                .filter(record -> partition.sends.get(record.value()).idempotent())
                .map(record -> {
                    Send send = partition.sends.get(record.value());
                    return new Plant(
                            record.toString(),
                            () -> partition.sends.values().stream()
                                    .noneMatch(other -> other.producer() == send.producer()
                                            && other.offset().isEmpty()
                                            && other.invokeEvent() < send.invokeEvent()
                                            && other.event() > send.invokeEvent()),
                            editor -> editor.duplicate(record));
                });
    }

    /** A send that timed out precedes a record that was acknowledged before the send started. */
    static Stream<Plant> timedOutBeforeAcknowledged(PartitionHistory partition) {
        return swaps(partition, (first, second) -> first.event() < second.invokeEvent());
    }

    /** A send that timed out precedes an earlier record of the same idempotent producer, which was still in flight. */
    static Stream<Plant> timedOutBeforeInFlight(PartitionHistory partition) {
        return swaps(
                partition,
                (first, second) -> first.idempotent()
                        && first.producer() == second.producer()
                        && first.invokeEvent() < second.invokeEvent()
                        && first.event() > second.invokeEvent());
    }

    /**
     * Swaps two adjacent records, of which the second then times out. That is legal only if a record with
     * {@code acks=1} moves into a later leader epoch: the election may have removed it, and a late request may have
     * written it again.
     */
    private static Stream<Plant> swaps(PartitionHistory partition, BiPredicate<Send, Send> ordered) {
        List<Entry> log = partition.log();
        List<Plant> plants = new ArrayList<>();
        for (int i = 1; i < log.size(); i++) {
            Entry first = log.get(i - 1);
            Entry second = log.get(i);
            Send late = partition.sends.get(second.value());
            boolean oneEpoch = partition.epochOf(first.offset()).equals(partition.epochOf(second.offset()));
            partition
                    .acknowledgement(first)
                    .filter(early -> ordered.test(early, late))
                    .filter(early -> late.invokeEvent() < partition.firstReadEvent(first.offset()))
                    .ifPresent(early ->
                            plants.add(new Plant(second.toString(), () -> early.acksAll() || oneEpoch, editor -> {
                                editor.timeOut(late);
                                editor.setOffset(early, second.offset());
                                editor.editReads(event -> true, replace(first, second.value()));
                                editor.editReads(event -> true, replace(second, first.value()));
                            })));
        }
        return plants.stream();
    }

    static UnaryOperator<List<Entry>> without(Entry removed) {
        return records ->
                records.stream().filter(record -> !record.equals(removed)).toList();
    }

    static UnaryOperator<List<Entry>> replace(Entry replaced, long value) {
        return records -> records.stream()
                .map(record -> record.equals(replaced) ? new Entry(record.offset(), value) : record)
                .toList();
    }
}
