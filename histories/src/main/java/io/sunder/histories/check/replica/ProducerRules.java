package io.sunder.histories.check.replica;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.rule.Excuse.Setting;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.ClusterTimeline;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.LogBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Plurals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replays the batches of one log with the checks that a leader makes before it appends them (KIP-98; Kafka's
 * {@code ProducerAppendInfo}), and finds the transactions that have no marker (KIP-664).
 *
 * <p>A log does not show when a batch was appended. Its clock is therefore the highest timestamp so far.
 */
final class ProducerRules {
    /** After {@link Integer#MAX_VALUE}, sequence numbers continue with 0. */
    private static final long SEQUENCE_NUMBERS = 1L << 31;

    /** Kafka's default {@code transaction.max.timeout.ms}, and the interval at which coordinators look for timeouts. */
    private static final long MAX_TRANSACTION_MS =
            Duration.ofMinutes(15).plusSeconds(10).toMillis();

    /** Kafka's default {@code delivery.timeout.ms}, for which a producer retries a batch with its first timestamp. */
    private static final long DELIVERY_TIMEOUT_MS = Duration.ofMinutes(2).toMillis();

    private final String partition;
    private final Contract contract;
    private final List<Anomaly> breaches = new ArrayList<>();
    private final Map<Identity, LogBatch> written = new HashMap<>();

    // By producer id: its last batch, its last batch with records, and the first batch of its open transaction.
    private final Map<Long, Appended> last = new HashMap<>();
    private final Map<Long, Appended> lastData = new HashMap<>();
    private final Map<Long, Appended> open = new LinkedHashMap<>();

    private record Identity(long producerId, long producerEpoch, long sequence, long checksum) {}

    /**
     * A batch in its log.
     *
     * @param clockMs the highest timestamp up to this batch
     * @param missingOffsets the number of offsets between the earlier batches and this one that no batch spans
     */
    private record Appended(LogBatch batch, long clockMs, long missingOffsets) {}

    private ProducerRules(String partition, Contract contract) {
        this.partition = partition;
        this.contract = contract;
    }

    /** Returns the anomalies in the batches of a log, whose offsets must rise. Their texts name no log. */
    static List<Anomaly> check(String partition, Contract contract, List<LogBatch> batches) {
        List<Appended> log = positions(batches);
        ProducerRules rules = new ProducerRules(partition, contract);
        int later = 0;
        for (Appended next : log) {
            while (later < log.size() && log.get(later).clockMs <= next.clockMs) {
                later++;
            }
            long laterMs = later < log.size() ? log.get(later).clockMs : Long.MAX_VALUE;
            if (next.batch.producerId() >= 0) {
                rules.append(next, Math.min(laterMs, next.clockMs + DELIVERY_TIMEOUT_MS));
            }
        }
        rules.open.values().forEach(first -> rules.checkAge(first, log.get(log.size() - 1)));
        return rules.breaches;
    }

    private static List<Appended> positions(List<LogBatch> batches) {
        List<Appended> log = new ArrayList<>(batches.size());
        long clockMs = -1;
        long missingOffsets = 0;
        long nextOffset = 0;
        for (LogBatch batch : batches) {
            clockMs = Math.max(clockMs, batch.timestampMs());
            missingOffsets += batch.firstOffset() - nextOffset;
            nextOffset = batch.lastOffset() + 1;
            log.add(new Appended(batch, clockMs, missingOffsets));
        }
        return log;
    }

    /** Checks a batch that was appended by the time {@code appendedByMs}. */
    private void append(Appended next, long appendedByMs) {
        LogBatch batch = next.batch;
        // A marker does not restore the sequence number of a producer that has expired.
        Appended previous = lastData.getOrDefault(batch.producerId(), last.get(batch.producerId()));
        boolean mayBeForgotten = mayHaveExpired(previous, appendedByMs);
        Optional<LogBatch> original = Optional.of(batch)
                .filter(data -> hasSequence(data) && data.checksum() != LogBatch.REWRITTEN)
                .map(data -> written.putIfAbsent(
                        new Identity(data.producerId(), data.producerEpoch(), data.sequence(), data.checksum()), data));
        if (original.isPresent()) {
            duplicate(original.get(), batch, mayBeForgotten);
        } else {
            epochProblem(batch)
                    .filter(text -> !mayHaveExpired(last.get(batch.producerId()), appendedByMs))
                    .or(() -> mayBeForgotten ? Optional.empty() : sequenceProblem(next))
                    .ifPresent(text -> add(AnomalyKind.NONMONOTONIC_SEND, Ruling.FORBIDDEN, batch, text));
            if (mayBeForgotten) {
                sequenceProblem(next)
                        .filter(text -> skipsAhead(batch))
                        .ifPresent(text -> skippedAfterExpiry(batch, text));
            }
            if (!lastData.containsKey(batch.producerId())
                    && hasSequence(batch)
                    && batch.sequence() > next.missingOffsets) {
                firstSequencesMissing(batch);
            }
            last.put(batch.producerId(), next);
            if (batch.type() != LogBatch.Type.CONTROL) {
                lastData.put(batch.producerId(), next);
            }
        }
        followTransaction(next);
    }

    /** The group coordinator writes the offsets of transactions itself, and does not number its batches. */
    private boolean hasSequence(LogBatch batch) {
        return batch.type() != LogBatch.Type.CONTROL
                && batch.sequence() >= 0
                && !PartitionName.topicOf(partition).equals(ClusterTimeline.OFFSETS_TOPIC);
    }

    /** A producer expires by the timestamp of its last batch, unless it has an open transaction. */
    private boolean mayHaveExpired(@Nullable Appended previous, long byMs) {
        return previous != null
                && !open.containsKey(previous.batch.producerId())
                && byMs - previous.batch.timestampMs() >= contract.lifetimes().producerIdMs();
    }

    private void duplicate(LogBatch original, LogBatch copy, boolean mayBeForgotten) {
        Ruling ruling = Ruling.permittedIf(
                mayBeForgotten,
                new Setting(
                        "producer.id.expiration.ms",
                        contract.lifetimes().producerIdMs(),
                        "the broker may have forgotten the producer"));
        String text = "the batches at offsets " + original.firstOffset() + " and " + copy.firstOffset()
                + " have the same producer id " + copy.producerId() + ", epoch " + copy.producerEpoch()
                + ", sequence number " + copy.sequence() + " and checksum";
        add(AnomalyKind.DUPLICATE, ruling, copy, text);
    }

    /**
     * A leader accepts any sequence number from a producer that it does not know (KIP-360), so it hides such a loss.
     */
    private void firstSequencesMissing(LogBatch batch) {
        String text = "producer id " + batch.producerId() + " starts with sequence number " + batch.sequence()
                + " at offset " + batch.firstOffset() + ", and the earlier offsets do not have its first records";
        add(
                AnomalyKind.NONMONOTONIC_SEND,
                Ruling.undecided("in " + partition + ", " + text
                        + "; they were lost, unless it wrote them to an earlier topic of this name"),
                batch,
                text);
    }

    /** A producer that was forgotten may start its numbers again, but has no reason to skip any. */
    private boolean skipsAhead(LogBatch batch) {
        LogBatch previous = Objects.requireNonNull(lastData.get(batch.producerId())).batch;
        return batch.producerEpoch() > previous.producerEpoch()
                || batch.sequence() > previous.sequence() + previous.offsets();
    }

    private void skippedAfterExpiry(LogBatch batch, String text) {
        Ruling ruling = Ruling.undecided("in " + partition + ", " + text
                + "; the leader may have forgotten the idle producer, and would then not notice lost records");
        add(AnomalyKind.NONMONOTONIC_SEND, ruling, batch, text);
    }

    private Optional<String> epochProblem(LogBatch batch) {
        return Optional.ofNullable(last.get(batch.producerId()))
                .map(Appended::batch)
                .filter(previous -> batch.producerEpoch() < previous.producerEpoch())
                .map(previous -> "producer id " + batch.producerId() + " has epoch " + batch.producerEpoch()
                        + " at offset " + batch.firstOffset() + ", although epoch " + previous.producerEpoch()
                        + " at offset " + previous.firstOffset() + " had fenced it");
    }

    /** Each epoch starts with 0. Each offset that the log lacks may have had one of the sequence numbers. */
    private Optional<String> sequenceProblem(Appended next) {
        LogBatch batch = next.batch;
        Appended previous = lastData.get(batch.producerId());
        if (previous == null || !hasSequence(batch) || !hasSequence(previous.batch)) {
            return Optional.empty();
        }
        long expected = batch.producerEpoch() == previous.batch.producerEpoch()
                ? (previous.batch.sequence() + previous.batch.offsets()) % SEQUENCE_NUMBERS
                : 0;
        long skipped = Math.floorMod(batch.sequence() - expected, SEQUENCE_NUMBERS);
        return skipped <= next.missingOffsets - previous.missingOffsets
                ? Optional.empty()
                : Optional.of("producer id " + batch.producerId() + " has sequence number " + batch.sequence()
                        + " in epoch " + batch.producerEpoch() + " at offset " + batch.firstOffset() + ", but "
                        + expected + " must follow its batch at offset " + previous.batch.firstOffset());
    }

    /** The log cleaner leaves an empty batch in place of a producer's last one, which opens no transaction. */
    private void followTransaction(Appended next) {
        LogBatch batch = next.batch;
        Appended first = open.get(batch.producerId());
        if (batch.type() == LogBatch.Type.CONTROL) {
            open.remove(batch.producerId());
        } else if (first != null
                && (batch.producerEpoch() > first.batch.producerEpoch() || batch.type() == LogBatch.Type.DATA)) {
            open.remove(batch.producerId());
            add(
                    AnomalyKind.HANGING_TRANSACTION,
                    lossOfMarker(first, next),
                    first.batch,
                    transaction(first) + " has no marker, although the producer has left it by offset "
                            + batch.firstOffset());
        }
        if (batch.type() == LogBatch.Type.TRANSACTIONAL && batch.records() > 0) {
            open.putIfAbsent(batch.producerId(), next);
        }
    }

    private Ruling lossOfMarker(Appended first, Appended next) {
        return Ruling.permittedIf(
                        contract.uncleanLeaderElection() && next.batch.leaderEpoch() > first.batch.leaderEpoch(),
                        new Setting("unclean-leader-election", "true", "an election may have removed the marker"))
                .or(() -> next.missingOffsets > first.missingOffsets
                        ? Ruling.undecided(transaction(first) + " of " + partition
                                + " has no marker, unless that is in a segment that was not dumped")
                        : Ruling.FORBIDDEN);
    }

    /** Only the coordinator knows the timeout of a transaction. */
    private void checkAge(Appended first, Appended end) {
        long ageMs = end.clockMs - first.clockMs;
        if (ageMs > MAX_TRANSACTION_MS) {
            String age = " is still open after "
                    + Plurals.counted(Duration.ofMillis(ageMs).toMinutes(), "minute");
            add(
                    AnomalyKind.HANGING_TRANSACTION,
                    Ruling.undecided(transaction(first) + " of " + partition + age
                            + ", beyond the default transaction.max.timeout.ms; ask its coordinator with"
                            + " 'kafka-transactions.sh find-hanging'"),
                    first.batch,
                    transaction(first) + age);
        }
    }

    private static String transaction(Appended first) {
        return "the transaction of producer id " + first.batch.producerId() + " at offset " + first.batch.firstOffset();
    }

    private void add(AnomalyKind kind, Ruling ruling, LogBatch batch, String text) {
        breaches.add(Anomaly.of(kind, ruling, partition, () -> text).at(batch.firstOffset(), batch.lastOffset()));
    }
}
