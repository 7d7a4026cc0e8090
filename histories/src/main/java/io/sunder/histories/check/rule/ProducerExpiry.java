package io.sunder.histories.check.rule;

import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.rule.CommittedPrefix.Level;
import io.sunder.histories.check.rule.CommittedPrefix.Scope;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.history.read.Event;
import java.util.stream.IntStream;

/**
 * Decides whether a broker may have forgotten a producer, and so accepted any sequence number from it. A producer id
 * expires by the timestamp of its last batch, which is no older than the send of that batch.
 *
 * <p>See {@code docs/contributing/contract/sends.md#a-broker-forgets-an-idle-producer} for a timeline.
 */
final class ProducerExpiry {
    private final PartitionEvidence partition;
    private final Records records;
    private final CommittedPrefix prefix;
    private final Truncations truncations;
    private final Ages ages;

    ProducerExpiry(PartitionEvidence partition, CommittedPrefix prefix, Truncations truncations) {
        this.partition = partition;
        this.records = partition.records();
        this.prefix = prefix;
        this.truncations = truncations;
        this.ages = new Ages(partition.history());
    }

    /**
     * Rules on a value that was written twice. The producer must have expired before the first copy was written, or
     * between the copies. How late a consumer reads them does not matter.
     *
     * @param detectedEvent index of the event that reveals the second copy
     */
    Ruling ofDuplicate(int row, long detectedEvent) {
        Ruling untilDetected = expiry(lastAcknowledgedBefore(row), detectedEvent);
        long[] offsets = records.occurrences(row)
                .intStream()
                .mapToLong(records::offset)
                .sorted()
                .toArray();
        // After a loss of committed records, the evidence for an offset may be that of another log.
        if (untilDetected.isForbidden()
                || offsets.length != 2
                || offsets[0] == Event.UNKNOWN_OFFSET
                || !truncations.lossy().isEmpty()) {
            return untilDetected;
        }
        int oldest = oldestInFlightWith(row);
        return expiry(lastAcknowledgedBefore(oldest), writtenBy(offsets[0], detectedEvent))
                .or(() -> expiry(oldest, writtenBy(offsets[1], detectedEvent)));
    }

    /** Rules on a record that was written after a record that its producer sent later. */
    Ruling ofOvertaken(int row) {
        return expiry(lastAcknowledgedBefore(row), records.firstSeen(row));
    }

    private Ruling expiry(int lastRow, long writtenEvent) {
        long expirationMs = partition
                .contract(records.invoked(lastRow), writtenEvent)
                .lifetimes()
                .producerIdMs();
        return Ruling.permittedIf(
                ages.mayReach(expirationMs, records.invoked(lastRow), writtenEvent),
                new Setting("producer.id.expiration.ms", expirationMs, "the broker may have forgotten the producer"));
    }

    private long writtenBy(long offset, long detectedEvent) {
        return Math.min(detectedEvent, prefix.firstEvent(offset, Scope.all(Level.REPLICATED)));
    }

    /**
     * Returns the producer's last record that was acknowledged before a record was sent. Without one, the broker's last
     * batch may be any earlier send, so the result is the first.
     */
    private int lastAcknowledgedBefore(int row) {
        return IntStream.iterate(records.original(row) - 1, other -> other >= 0, other -> other - 1)
                .filter(other -> haveOneProducer(other, row)
                        && records.acked(other)
                        && records.completed(other) < records.invoked(row))
                .findFirst()
                .orElseGet(() -> IntStream.range(0, records.original(row))
                        .filter(other -> records.sent(other) && haveOneProducer(other, row))
                        .findFirst()
                        .orElse(row));
    }

    /** Returns the producer's first record that was in flight when a record was sent, or else that record. */
    private int oldestInFlightWith(int row) {
        return IntStream.range(0, records.original(row))
                .filter(other -> records.sent(other) && !records.isCopy(other) && haveOneProducer(other, row))
                .filter(other ->
                        records.completed(other) == Records.NONE || records.completed(other) > records.invoked(row))
                .findFirst()
                .orElse(row);
    }

    private boolean haveOneProducer(int other, int row) {
        var sends = partition.index().sendAttributes();
        return sends.producer(other) == sends.producer(records.original(row));
    }
}
