package io.sunder.testkit.oracle;

import io.sunder.testkit.oracle.SegmentJournal.FileChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The oracle's account of a run.
 *
 * @param records every value that was acknowledged or read
 * @param steps every rewind of a consumer, and every skip of such a value
 * @param hasGroups whether some consumers subscribe. Their steps at a rebalance or between transactions are not judged
 * @param diverged whether two replicas end with different entries at one offset, or one has skipped an entry
 */
public record RunTruth(
        List<RecordFate> records,
        List<ConsumerStep> steps,
        boolean hasGroups,
        boolean diverged,
        List<FollowerTruth> followers) {
    /** The state of a value at the end. If it has several copies, the first state that applies counts. */
    public enum Survival {
        /** The final leader has it, and has not aborted it. */
        KEPT,
        /** Retention, compaction or a deletion removed it from some replica, and was entitled to. */
        CLEANED,
        /**
         * No client can tell the two apart: it was cleaned and truncated, or lost where a cleanup then removed all
         * trace.
         */
        CLEANED_OR_LOST,
        LOST
    }

    /**
     * What became of a value.
     *
     * @param removal the strictest ruling on it; empty if it was never missing
     * @param culprits those of its copies and of their commit markers
     */
    public record RecordFate(
            String partition,
            long value,
            boolean acknowledged,
            Survival survival,
            Optional<Truth> removal,
            List<Culprit> culprits) {}

    /**
     * Two successive records of a consumer.
     *
     * @param event the index of the history event that completed the second poll
     * @param fromOffset -1 after a seek to the beginning
     * @param toOffset equal to {@code fromOffset} if the poll failed because the log was truncated
     * @param culprits for a rewind, those of the entries that the consumer's position may have been behind
     */
    public record ConsumerStep(
            String partition, long event, long fromOffset, long toOffset, Truth truth, List<Culprit> culprits) {
        public boolean isRewind() {
            return toOffset <= fromOffset;
        }
    }

    /**
     * Reads a run that was simulated with a {@link SegmentJournal}. It must have one controller, one log directory on
     * each broker, no compression, and no reassignment or recreated topic.
     */
    public static RunTruth of(Path runDirectory, Path history) throws IOException {
        Map<String, List<FileChange>> changes = SegmentJournal.read(runDirectory).stream()
                .collect(Collectors.groupingBy(FileChange::partition, TreeMap::new, Collectors.toList()));
        ControllerDecisions metadata = new ControllerDecisions(changes.remove(ControllerDecisions.PARTITION));
        ClientOperations clients = new ClientOperations(history);
        LogStarts starts = new LogStarts(runDirectory);
        List<RecordFate> records = new ArrayList<>();
        List<ConsumerStep> steps = new ArrayList<>();
        List<String> diverged = new ArrayList<>();
        List<FollowerTruth> followers = new ArrayList<>();
        changes.forEach((partition, ofPartition) -> {
            LogTree tree = new LogTree(ofPartition);
            var logs = new FollowerTruth.Logs(partition, tree, metadata.states(partition), clients, starts);
            metadata.replicas(partition).forEach(broker -> followers.add(FollowerTruth.of(logs, broker)));
            PartitionTruth truth = new PartitionTruth(partition, tree, metadata, clients, starts);
            records.addAll(truth.records());
            steps.addAll(truth.steps());
            if (truth.diverged(metadata.replicas(partition))) {
                diverged.add(partition);
            }
        });
        return new RunTruth(records, steps, clients.hasGroups(), !diverged.isEmpty(), followers);
    }
}
