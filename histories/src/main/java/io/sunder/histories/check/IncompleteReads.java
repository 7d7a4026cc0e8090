package io.sunder.histories.check;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.PartitionFinalRead;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.position.TrackedConsumer;
import io.sunder.histories.check.timeline.EventIndex;
import java.util.Optional;

/** Describes the reads of a partition that ended too early to show whether records were lost. */
final class IncompleteReads {
    private IncompleteReads() {}

    /** Describes a final read that is declared or required, and that omitted the partition or did not reach its end. */
    static Optional<String> incompleteRead(HistoryIndex history, int partition) {
        String name = history.partition(partition).name();
        if (history.cluster().partition(name).deletedEvent().isPresent()) {
            return Optional.empty(); // a deleted topic cannot be read, and is reported as a loss
        }
        Optional<PartitionFinalRead> finalRead = history.finalRead(partition);
        long startEvent = finalRead
                .filter(PartitionFinalRead::complete)
                .map(PartitionFinalRead::seekEvent)
                .orElse(EventIndex.NONE);
        Optional<String> defect = history.finalReads().declared().defect(partition, startEvent);
        if (defect.isPresent()
                || !history.requiresFinalRead()
                || !history.finalReads().attempted()) {
            return defect.map(why -> "final read incomplete: " + name + " " + why);
        }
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
     * the record may be either lost or temporarily invisible. The deletion of the topic ends a reread too. A complete
     * final read has decided about all records, so only those that it returned can be missed afterwards.
     *
     * <p>An ordinary consumer may stop when the final read is over. Then only a reader that requested the end offset
     * counts. That reader, and one that received nothing, count only if the log keeps its records.
     */
    static Optional<String> shortReread(HistoryIndex history, int partition) {
        String name = history.partition(partition).name();
        Optional<PartitionFinalRead> complete = history.finalRead(partition).filter(PartitionFinalRead::complete);
        long sinceEvent = complete.map(PartitionFinalRead::seekEvent).orElse(-1L);
        // If a required final read is missing, incompleteRead reports the partition as unread.
        boolean reported = complete.isEmpty() && history.requiresFinalRead();
        boolean keepsRecords = !history.mayDeleteRecords(name);
        Records records = history.partition(partition).records();
        long deletionEvent = history.faults().topicDeletionEvent(name);
        for (TrackedConsumer reader : history.rereaders()) {
            if (reader.seekEvent() <= sinceEvent || reader.emptySince() > deletionEvent) {
                continue;
            }
            long highestOffset = reader.highestOffsets().applyAsLong(partition);
            boolean expectsAll = reader.hasPosition(partition)
                    && (complete.isEmpty() || history.finalReads().knowsEndOffset(reader.process(), partition));
            boolean tried = (highestOffset >= 0 && complete.isEmpty()) || (expectsAll && keepsRecords && !reported);
            int missed = Records.NONE;
            for (int row = 0; row < records.size() && tried && missed == Records.NONE; row++) {
                boolean before = records.wasRead(row)
                        && records.lastRead(row) > sinceEvent
                        && records.lastRead(row) < reader.seekEvent();
                missed = before && records.offset(row) > highestOffset ? row : Records.NONE;
            }
            if (missed != Records.NONE) {
                return Optional.of(history.clients().consumer(reader.process()) + " read "
                        + name
                        + " again from the beginning and received nothing"
                        + (highestOffset < 0 ? "" : " after offset " + highestOffset) + " (event "
                        + reader.emptySince() + "), although offset " + records.offset(missed)
                        + " had been read before");
            }
        }
        return Optional.empty();
    }
}
