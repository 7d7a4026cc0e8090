package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.Excuse.AbandonedSend;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.read.Event;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rules on the duplicates and reorderings that a producer's retries can cause. Without idempotence, a retry may be
 * written twice, or after later sends. With idempotence, a duplicate requires that the producer gave up on an earlier
 * record, or that the broker has forgotten the producer ({@link ProducerExpiry}).
 *
 * <p>See {@code docs/contributing/contract/sends.md#without-idempotence-a-retry-may-be-written-twice} for a timeline.
 *
 * <p>See {@code docs/contributing/contract/sends.md#idempotence-ends-when-a-producer-gives-up} for a timeline.
 */
public final class Retries {
    /** The ruling on a duplicate of a producer that retries without idempotence. */
    public static final Ruling WITHOUT_IDEMPOTENCE =
            Ruling.permitted(withoutIdempotence("a retry may write a record twice"));

    private final PartitionEvidence partition;
    private final Records records;
    private final ProducerExpiry expiry;
    private @Nullable Map<Long, NavigableSet<Integer>> abandonedSends;

    Retries(PartitionEvidence partition, ProducerExpiry expiry) {
        this.expiry = expiry;
        this.partition = partition;
        this.records = partition.records();
    }

    /**
     * Rules on a value that was written twice. Idempotence no longer holds once a producer gives up on a record
     * (Javadoc of {@code KafkaProducer}): it bumps its epoch, and resends the later in-flight records as new ones
     * (KAFKA-14034). It does so once for each such record, so each accounts for one further copy.
     *
     * @param row the value's original row
     * @param detectedEvent index of the event that reveals the second copy
     */
    public Ruling duplicate(int row, long detectedEvent) {
        return (partition.mayBeRepeated(row) ? WITHOUT_IDEMPOTENCE : Ruling.FORBIDDEN)
                .or(() -> earlierAbandonedSends(row, detectedEvent)
                        .findFirst()
                        .filter(earlier ->
                                earlierAbandonedSends(row, EventIndex.NEVER).count() >= survivingCopies(row) - 1)
                        .map(earlier -> Ruling.permitted(new AbandonedSend(
                                partition.value(earlier).toString(),
                                partition.history().times().describe(records.completed(earlier)))))
                        .orElse(Ruling.FORBIDDEN))
                .or(() -> expiry.ofDuplicate(row, detectedEvent));
    }

    /** Rules on a record that was written after a record that its producer sent later. */
    public Ruling overtaken(int row) {
        return Ruling.permittedIf(
                        partition.mayBeRepeated(row), withoutIdempotence("a retry may be written after later sends"))
                .or(() -> Ruling.permittedIf(
                        (!records.acked(row) || partition.acks(row) == Acks.NONE) && !isIdempotent(row),
                        withoutIdempotence("a request without a response may arrive after later ones")))
                .or(() -> expiry.ofOvertaken(row));
    }

    private static Setting withoutIdempotence(String effect) {
        return new Setting("idempotence", "false", effect);
    }

    private boolean isIdempotent(int row) {
        return records.idempotent(row, partition.contract().idempotence());
    }

    private long survivingCopies(int row) {
        return records.occurrences(row).intStream().filter(partition::survived).count();
    }

    /** Returns the earlier records of the same producer that completed with an error while this one was in flight. */
    private Stream<Integer> earlierAbandonedSends(int row, long detectedEvent) {
        long untilEvent = records.completed(row) == Records.NONE
                ? detectedEvent
                : Math.min(detectedEvent, records.completed(row));
        // A producer completes the sends to one partition in order, so the search can stop at the first that is too
        // old.
        return abandonedSends()
                .getOrDefault(partition.index().sendAttributes().producer(row), Collections.emptyNavigableSet())
                .headSet(row, false)
                .descendingSet()
                .stream()
                .takeWhile(earlier -> records.completed(earlier) > records.invoked(row))
                .filter(earlier -> records.completed(earlier) < untilEvent);
    }

    /**
     * Returns the rows of the sends that completed with an error, by producer. Computed lazily: duplicates are rare.
     */
    private Map<Long, NavigableSet<Integer>> abandonedSends() {
        if (abandonedSends == null) {
            abandonedSends = new HashMap<>();
            for (int row = 0; row < records.size(); row++) {
                long producer = partition.index().sendAttributes().producer(row);
                if (producer != Event.UNKNOWN_PRODUCER
                        && !records.acked(row)
                        && records.completed(row) != Records.NONE) {
                    abandonedSends
                            .computeIfAbsent(producer, none -> new TreeSet<>())
                            .add(row);
                }
            }
        }
        return abandonedSends;
    }
}
