package io.sunder.histories.check.invariant;

import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent.OffsetRange;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * A violation that the trace proves.
 *
 * @param eventsBefore the number of history events before the faulty step
 * @param offsets the affected offsets, if the violation concerns records
 */
record BrokenInvariant(
        AnomalyKind kind,
        String partition,
        String explanation,
        FaultyStep step,
        long eventsBefore,
        Optional<OffsetRange> offsets) {
    /** Creates a violation at an entry. Negative sequence numbers among the other evidence are ignored. */
    static BrokenInvariant at(
            TraceEntry step, AnomalyKind kind, TracedPartition partition, String explanation, long... evidence) {
        List<Long> messages = LongStream.concat(LongStream.of(step.sequence()), LongStream.of(evidence))
                .filter(sequence -> sequence >= 0)
                .boxed()
                .toList();
        return new BrokenInvariant(
                kind,
                partition.name(),
                explanation,
                new FaultyStep(step.sequence(), step.timeNanos(), messages),
                step.eventsBefore(),
                Optional.empty());
    }

    /** Returns a copy that concerns the offsets from the first up to the second, exclusive. */
    BrokenInvariant on(long fromOffset, long toOffset) {
        return new BrokenInvariant(
                kind,
                partition,
                explanation,
                step,
                eventsBefore,
                Optional.of(new OffsetRange(fromOffset, toOffset - 1)));
    }

    /** Returns a copy with a mechanism, and with a clause that is appended to the explanation. */
    BrokenInvariant by(Mechanism mechanism, String clause) {
        FaultyStep explained =
                new FaultyStep(step.sequence(), step.timeNanos(), step.messages(), Optional.of(mechanism));
        return new BrokenInvariant(kind, partition, explanation + clause, explained, eventsBefore, offsets);
    }

    /** Describes the offsets from the first up to the second, exclusive, for example {@code offsets 27-29}. */
    static String offsets(long fromOffset, long toOffset) {
        return (toOffset - fromOffset == 1 ? "offset " : "offsets ") + new OffsetRange(fromOffset, toOffset - 1);
    }
}
