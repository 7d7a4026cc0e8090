package io.sunder.histories.check.external;

import io.sunder.histories.check.index.ExternalLogs;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.ProducedBatch;
import io.sunder.histories.check.index.ProducedBatch.Identity;
import io.sunder.histories.check.rule.PartitionEvidence;
import io.sunder.histories.check.rule.PartitionRules;
import io.sunder.histories.check.rule.Retries;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.ContractTimeline;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.ClientCoverage.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Compares the acknowledged batches of one partition with its final log, and has the rules judge the differences. */
final class ExternalPartition {
    private final HistoryIndex history;
    private final ProducedBatches trace;
    private final ExternalLogs.Log log;
    private final String name;
    private final ContractTimeline contracts;
    private final PartitionTimeline timeline;
    private final ExternalRecords records;

    /** The data batches of the log by identity, in the order of their offsets. */
    private final Map<Identity, List<TracedBatch>> copies = new HashMap<>();

    /** The marker that follows each transactional batch, by the batch's base offset. */
    private final Map<Long, TracedBatch> markers = new HashMap<>();

    /** Creates the check of a log that was read completely, from {@code startEvent} on. */
    ExternalPartition(HistoryIndex history, ProducedBatches trace, ExternalLogs.Log log, long startEvent) {
        this.history = history;
        this.trace = trace;
        this.log = log;
        this.name = log.last().partition();
        this.contracts = contracts();
        this.timeline = history.cluster().partition(name);
        this.records = new ExternalRecords(log, startEvent, history.times());
        Map<Long, TracedBatch> nextMarkers = new HashMap<>();
        for (TracedBatch batch : log.batches().descendingMap().values()) {
            if (isData(batch)) {
                copies.computeIfAbsent(Identity.of(batch), any -> new ArrayList<>(1))
                        .add(0, batch);
                Optional.ofNullable(nextMarkers.get(batch.producerId()))
                        .ifPresent(marker -> markers.put(batch.baseOffset(), marker));
            } else {
                nextMarkers.put(batch.producerId(), batch);
            }
        }
    }

    private static boolean isData(TracedBatch batch) {
        return batch.kind() == TracedBatch.Kind.DATA || batch.kind() == TracedBatch.Kind.TRANSACTIONAL;
    }

    /** Without events about the topic's contract, the settings at the end of the run count too. */
    private ContractTimeline contracts() {
        if (!history.cluster().contractEvents(HeaderTopic.nameOf(name)).isEmpty()) {
            return history.contracts(name);
        }
        Optional<HistoryHeader> header = history.header();
        Contract last = log.last()
                .contract()
                .applyTo(header.map(HistoryHeader::contract).orElseGet(Contract::strictest));
        return ContractTimeline.of(history.requirements()
                .applyTo(header.filter(run -> run.lists(name))
                        .map(run -> last.orWeaker(run.contract(name)))
                        .orElse(last)));
    }

    /**
     * Returns the batches that differ from the log, in the order of their first attempts.
     *
     * @param unchecked receives each batch that cannot be checked
     */
    List<BatchRange> check(List<ProducedBatch> acknowledged, BiConsumer<ProducedBatch, Reason> unchecked) {
        List<ProducedBatch> batches = new ArrayList<>();
        for (ProducedBatch batch : acknowledged) {
            if (isDeleted(batch)) {
                unchecked.accept(batch, Reason.DELETED);
            } else {
                batches.add(batch);
            }
        }
        batches.sort(Comparator.comparingLong(batch -> batch.firstAttempt().sequence()));
        for (ProducedBatch batch : batches) {
            records.acknowledged(batch);
            if (survived(batch)) {
                records.found(batch, batch.lastOffset());
                duplicate(batch).ifPresent(copy -> records.found(batch, copy.lastOffset()));
            }
        }
        PartitionRules rules = PartitionRules.of(
                new PartitionEvidence(history, records.index(), contracts, timeline, Optional.of(records.finalRead())));
        List<BatchRange> ranges = new ArrayList<>();
        for (ProducedBatch batch : batches) {
            if (batch.transactional() && !trace.isCommitted(batch)) {
                unchecked.accept(batch, Reason.NOT_COMMITTED);
            } else {
                judge(batch, rules, unchecked).ifPresent(range -> range.appendTo(ranges));
            }
        }
        return ranges;
    }

    private Optional<BatchRange> judge(
            ProducedBatch batch, PartitionRules rules, BiConsumer<ProducedBatch, Reason> unchecked) {
        int row = records.row(batch);
        long readEvent = log.event();
        if (!survived(batch)) {
            Ruling ruling = rules.losses().ofRecord(row, readEvent);
            // The client may have retried before it read the acknowledgement, and then it has lost nothing.
            boolean retried = !ruling.isForbidden() && copies.containsKey(batch.identity());
            BatchRange.Difference difference = retried ? BatchRange.Difference.MOVED : BatchRange.Difference.MISSING;
            return retried && ruling.isPermitted()
                    ? Optional.empty()
                    : Optional.of(new BatchRange(history, batch, difference, ruling, -1));
        }
        Optional<TracedBatch> marker = log.at(batch.baseOffset()).map(stored -> markers.get(stored.baseOffset()));
        if (batch.transactional() && marker.isEmpty()) {
            unchecked.accept(batch, Reason.NO_MARKER);
        } else if (batch.transactional() && marker.get().kind() == TracedBatch.Kind.ABORT) {
            long sentEvent = records.index().records().invoked(row);
            Ruling ruling = rules.losses()
                    .ofMarker(row, readEvent)
                    .or(() -> rules.losses().ofTransactionState(sentEvent, readEvent));
            return Optional.of(new BatchRange(
                    history,
                    batch,
                    BatchRange.Difference.ABORTED,
                    ruling,
                    marker.get().baseOffset()));
        }
        return duplicate(batch)
                .map(copy -> new BatchRange(
                        history,
                        batch,
                        BatchRange.Difference.DUPLICATED,
                        batch.identity().isIdempotent()
                                ? rules.retries().duplicate(row, readEvent)
                                : Retries.WITHOUT_IDEMPOTENCE,
                        copy.baseOffset()));
    }

    /**
     * Returns whether a batch was deleted, and not truncated: a truncation leaves no hole, and does not raise the log
     * start offset. The trace has neither the keys of records nor DeleteRecords requests, so every deletion is
     * accepted.
     */
    private boolean isDeleted(ProducedBatch batch) {
        return batch.acknowledgement().sequence() < trace.deletionSequence(HeaderTopic.nameOf(name))
                || batch.baseOffset() < log.last().startOffset()
                || (contracts.weakest().cleanupPolicy() == Contract.CleanupPolicy.COMPACT
                        && batch.lastOffset() < log.last().endOffset()
                        && log.at(batch.baseOffset()).isEmpty());
    }

    /**
     * Returns whether the log has a batch at its offsets. A broker that rewrites a batch changes its CRC, so a batch
     * that no request had is taken for this one unless it was appended in another leader's epoch, or in a later one.
     */
    private boolean survived(ProducedBatch batch) {
        Optional<TracedBatch> found = log.at(batch.baseOffset()).filter(ExternalPartition::isData);
        if (found.isEmpty() || batch.lastOffset() >= log.last().endOffset()) {
            return false;
        }
        Identity stored = Identity.of(found.get());
        if (stored.equals(batch.identity())) {
            return found.get().baseOffset() == batch.baseOffset();
        }
        return !stored.isIdempotent()
                && !writes().wasSent(stored)
                && trace.epoch(name, found.get().leaderEpoch())
                        .filter(epoch -> epoch.leader() != batch.broker()
                                || epoch.sequence() > batch.acknowledgement().sequence())
                        .isEmpty();
    }

    private ProducedBatches.Writes writes() {
        return Objects.requireNonNull(trace.writes().get(name));
    }

    /** Returns another copy of a batch that a retry has written. Of two acknowledged copies, the later reports it. */
    private Optional<TracedBatch> duplicate(ProducedBatch batch) {
        ProducedBatches.Writes writes = writes();
        return copies.getOrDefault(batch.identity(), List.of()).stream()
                .filter(copy -> copy.baseOffset() != batch.baseOffset())
                .filter(copy -> writes.acknowledged(batch.identity(), copy.baseOffset())
                        .map(other -> copy.baseOffset() < batch.baseOffset() && mayBeRetryOf(other, batch))
                        .orElse(true))
                .findFirst();
    }

    /**
     * Without idempotence, two sends of the same content in one millisecond give equal batches. A client retries a
     * batch that the broker has acknowledged only if it has closed that connection before it read the response.
     */
    private static boolean mayBeRetryOf(ProducedBatch earlier, ProducedBatch batch) {
        return batch.identity().isIdempotent()
                || (earlier.client().equals(batch.client())
                        && earlier.acknowledgement().connection()
                                != batch.acknowledgement().connection());
    }
}
