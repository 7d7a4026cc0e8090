package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.FaultyStep;
import java.util.List;
import java.util.stream.LongStream;

/** Creates the violations that the trace proves. Their only event is the last one before the faulty step. */
final class FaultySteps {
    private FaultySteps() {}

    /** Returns a violation at an entry. Negative sequence numbers among the other evidence are ignored. */
    static Anomaly at(TraceEntry step, AnomalyKind kind, TracedPartition partition, String text, long... evidence) {
        return at(step, kind, partition.name(), text, evidence);
    }

    static Anomaly at(TraceEntry step, AnomalyKind kind, String partition, String text, long... evidence) {
        List<Long> messages = LongStream.concat(LongStream.of(step.sequence()), LongStream.of(evidence))
                .filter(sequence -> sequence >= 0)
                .boxed()
                .toList();
        long event = Math.max(0, step.eventsBefore() - 1);
        return Anomaly.violation(kind, partition, text, event)
                .withContext(event, event)
                .withStep(new FaultyStep(step.sequence(), step.timeNanos(), messages));
    }

    /** Returns the sequence number of a violation's faulty step. */
    static long sequence(Anomaly violation) {
        return violation.step().orElseThrow().sequence();
    }

    /** Describes the offsets from the first up to the second, exclusive, for example {@code offsets 27-29}. */
    static String offsets(long fromOffset, long toOffset) {
        return (toOffset - fromOffset == 1 ? "offset " : "offsets ") + new OffsetRange(fromOffset, toOffset - 1);
    }
}
