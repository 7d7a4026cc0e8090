package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTimeline.Incarnation;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How an anomaly of an application came about, as far as the protocol trace shows it.
 *
 * @param culprit the incarnation whose step it was; anomalies with the same culprit and mechanism are reported together
 * @param step the decisive message
 * @param evidence the exchanges that the text refers to
 */
record Cause(Mechanism mechanism, Incarnation culprit, String text, TraceMessage step, List<Exchange> evidence) {
    FaultyStep faultyStep() {
        List<Long> messages = Stream.concat(
                        Stream.of(step.sequence()), evidence.stream().flatMap(Exchange::messages))
                .toList();
        return new FaultyStep(step.sequence(), step.timeNanos(), messages, Optional.of(mechanism));
    }

    /** Describes an interruption of an instance, as in {@code was killed at 12.3 s}. */
    static String describe(Recorded<InstanceChanged> change) {
        return change.value().state().verb() + " at " + Extent.seconds(change.timeNanos());
    }
}
