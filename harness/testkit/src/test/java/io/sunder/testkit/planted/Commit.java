package io.sunder.testkit.planted;

import io.sunder.testkit.planted.PartitionHistory.EndOffset;
import io.sunder.testkit.planted.PartitionHistory.Poll;
import io.sunder.testkit.planted.PartitionHistory.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Proof that all offsets below {@code endOffset} were committed before an event. The runs have no unclean election and
 * lose only one disk, so a committed record may never be lost.
 *
 * @param process the client that received the end offset; -1 for other sources
 * @param maxEpoch the highest leader epoch in which the offsets can have been committed
 */
record Commit(Source source, long process, long event, long endOffset, int maxEpoch) {
    /** The operations that a leader completes only below its high watermark. */
    enum Source {
        ACKNOWLEDGEMENT,
        READ,
        END_OFFSET
    }

    static List<Commit> of(PartitionHistory partition) {
        Leadership leadership = partition.leadership;
        List<Commit> commits = new ArrayList<>();
        for (Send send : partition.sends.values()) {
            if (send.acksAll() && send.offset().isPresent()) {
                long end = send.offset().getAsLong() + 1;
                commits.add(
                        new Commit(Source.ACKNOWLEDGEMENT, -1, send.event(), end, leadership.maxEpoch(send.event())));
            }
        }
        for (Poll poll : partition.polls) {
            long end = poll.records().getLast().offset() + 1;
            commits.add(new Commit(Source.READ, -1, poll.event(), end, leadership.maxEpoch(poll.event())));
        }
        for (EndOffset end : partition.endOffsets) {
            int epoch = end.epoch().orElseGet(() -> leadership.maxEpoch(end.event()));
            commits.add(new Commit(Source.END_OFFSET, end.process(), end.event(), end.offset(), epoch));
        }
        return commits;
    }

    /** Returns the highest end offset that the selected proofs establish before an event, or 0. */
    static long endOffsetBefore(long event, List<Commit> commits, Predicate<Commit> selected) {
        return commits.stream()
                .filter(commit -> commit.event < event && selected.test(commit))
                .mapToLong(Commit::endOffset)
                .max()
                .orElse(0);
    }
}
