package io.sunder.histories.check;

import static io.sunder.histories.history.ClientRole.CONSUMER;

import io.sunder.histories.check.index.FinalReads;
import io.sunder.histories.check.index.FinalReads.PartitionFinalRead;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import java.util.Optional;

/** Describes the reads of a partition that ended too early to show whether records were lost. */
final class IncompleteReads {
    private IncompleteReads() {}

    /** Describes a final read that omitted the partition or did not reach its end offset. */
    static Optional<String> incompleteRead(HistoryIndex history, int partition) {
        String name = history.partition(partition).name();
        if (history.cluster().partition(name).deletedEvent().isPresent()) {
            return Optional.empty(); // a deleted topic cannot be read, and is reported as a loss
        }
        Optional<PartitionFinalRead> finalRead = history.finalRead(partition);
        if (finalRead.isEmpty()
                && !history.wasDeletedOnRequest(partition)
                && history.partition(partition).records().size() > 0) {
            return Optional.of("final read incomplete: " + name + " was not read");
        }
        return finalRead
                .filter(read -> !read.complete())
                .map(read ->
                        "final read incomplete: " + name + " reached " + read.reached() + " of " + read.targetOffset());
    }

    /**
     * Describes a reread from the beginning that ended below an offset that had been read earlier. Without end offsets,
     * the record may be either lost or temporarily invisible. The deletion of the topic ends a reread too.
     */
    static Optional<String> shortReread(HistoryIndex history, int partition) {
        if (history.finalRead(partition).filter(PartitionFinalRead::complete).isPresent()) {
            return Optional.empty();
        }
        Records records = history.partition(partition).records();
        long deletionEvent =
                history.faults().topicDeletionEvent(history.partition(partition).name());
        for (FinalReads.Reread reread : history.rereads()) {
            if (reread.emptySince() > deletionEvent) {
                continue;
            }
            long highestOffset = reread.highestOffset().applyAsLong(partition);
            int missed = Records.NONE;
            for (int row = 0; row < records.size() && highestOffset >= 0 && missed == Records.NONE; row++) {
                boolean before = records.wasRead(row) && records.lastRead(row) < reread.startedAt();
                missed = before && records.offset(row) > highestOffset ? row : Records.NONE;
            }
            if (missed != Records.NONE) {
                return Optional.of(CONSUMER.named(reread.process()) + " read "
                        + history.partition(partition).name()
                        + " again from the beginning and received nothing after offset " + highestOffset + " (event "
                        + reread.emptySince() + "), although offset " + records.offset(missed)
                        + " had been read before");
            }
        }
        return Optional.empty();
    }
}
