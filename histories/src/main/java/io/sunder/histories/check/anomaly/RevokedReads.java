package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.check.index.Revocations.RevokedRead;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that a member returns no record of a partition after its callback has given that partition up. Applications
 * save their state and commit their offsets in that callback (Javadoc of {@code ConsumerRebalanceListener}).
 */
public final class RevokedReads {
    private RevokedReads() {}

    /** Reports the first read after each revocation. */
    public static void check(PartitionCheck partition, Report report) {
        // Kafka's consumer runs the callbacks of a poll first. Another library may have collected its records by then.
        boolean callbacksFirst = partition
                .history()
                .header()
                .flatMap(HistoryHeader::provenance)
                .filter(tested -> tested.client().name().equals(Provenance.JAVA_CLIENT))
                .isPresent();
        Set<Long> reported = new HashSet<>();
        for (RevokedRead read : partition.history().revocations().reads(partition.number())) {
            if ((callbacksFirst || !read.withinPoll()) && reported.add(read.revokedEvent())) {
                String text = partition.clients().consumer(read.process()) + " received offset " + read.offset()
                        + " of " + partition.name() + " (" + partition.at(read.pollEvent())
                        + "), although its callback had given that partition up ("
                        + partition.at(read.revokedEvent()) + ")";
                report.add(partition.anomaly(
                        AnomalyKind.REVOKED_READ,
                        Ruling.FORBIDDEN,
                        read.offset(),
                        Records.NONE,
                        () -> text,
                        read.revokedEvent(),
                        read.pollEvent()));
            }
        }
    }
}
