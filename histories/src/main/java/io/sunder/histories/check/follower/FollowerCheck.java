package io.sunder.histories.check.follower;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.rule.Ruling;
import io.sunder.histories.check.timeline.PartitionTimeline;
import io.sunder.histories.check.timeline.Phase;
import io.sunder.histories.history.FollowerLimit;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.event.StepEvent;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FollowerLimitResult;
import io.sunder.histories.verdict.FollowerResult;
import io.sunder.histories.verdict.FollowerText;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.UnknownReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reports how the followers fared, the limits that they exceeded, and the figures of those that a wait gave up on. */
public final class FollowerCheck {
    private static final String BROKER = "broker-";
    private static final int MAX_EVENTS = 8;

    private final HistoryIndex history;
    private final FollowerTracker tracker;
    private final Supplier<TraceSummary> reading;

    /** Follows the next read of the trace, which another checker may start. */
    public FollowerCheck(HistoryIndex history, TraceFile trace) {
        this.history = history;
        List<String> partitions = history.cluster().partitions().stream()
                .filter(name -> !name.startsWith("__"))
                .toList();
        tracker = new FollowerTracker(history, partitions, (_, _) -> ReplicaListener.NONE, List.of());
        reading = trace.readLater(tracker);
    }

    public void check(RunEvidence run, Report report) {
        Followers followers = tracker.finish(summary());
        report.add(followers);
        history.expectations().progress().followersMs().forEach((limit, byNode) -> {
            if (history.expectations().complete()) {
                check(followers, limit, byNode, report);
            } else {
                report.untested(Guarantee.AVAILABILITY, limit.key(), "a slice omits the evidence");
            }
        });
        steps(StepEvent.Waited.class)
                .flatMap(wait -> wait.followers().stream())
                .distinct()
                .forEach(awaited -> followers.disturbed().stream()
                        .filter(result ->
                                result.partition().equals(awaited.partition()) && result.broker() == awaited.broker())
                        .findFirst()
                        .or(() -> followers.broker(awaited.broker()))
                        .ifPresent(result -> report.add(new UnknownReason(
                                UnknownReason.Kind.STATE_NOT_REACHED, FollowerText.describe(result)))));
    }

    private TraceSummary summary() {
        try {
            return reading.get();
        } catch (HistoryException e) {
            return TraceSummary.absent(String.valueOf(e.getMessage())); // the check of the invariants reports it
        }
    }

    private <T extends StepEvent> Stream<T> steps(Class<T> type) {
        return history.faults().notes().steps().values().stream()
                .filter(type::isInstance)
                .map(type::cast);
    }

    private void check(Followers followers, FollowerLimit limit, Map<String, Long> byNode, Report report) {
        Map<Integer, Long> byBroker = new HashMap<>();
        byNode.forEach((node, ms) -> {
            List<Integer> ids = brokers(node);
            ids.forEach(id -> byBroker.merge(id, ms, Math::min));
            if (ids.isEmpty() && !node.equals(FollowerLimit.ALL)) {
                unmeasured(
                        report, limit.key() + " could not be measured: the name " + node + " was bound to no broker");
            }
        });
        FollowerLimitResult result =
                FollowerLimitResult.of(followers, limit, Optional.ofNullable(byNode.get(FollowerLimit.ALL)), byBroker);
        report.compared(Guarantee.AVAILABILITY, result.compared(), "follower", "%s within " + limit.key());
        result.unmeasured().forEach(reason -> unmeasured(report, reason));
        AnomalyKind kind = switch (limit) {
            case LAG -> AnomalyKind.FOLLOWER_LAG;
            case OUT_OF_ISR -> AnomalyKind.OUT_OF_ISR;
            case CATCH_UP -> AnomalyKind.SLOW_CATCH_UP;
        };
        Ruling ruling = history.cluster()
                .incarnations()
                .outOfMemory()
                .map(Ruling::undecided)
                .orElse(Ruling.FORBIDDEN);
        result.exceeded().forEach((broker, text) -> {
            long[] events = events(followers.broker(broker).orElseThrow());
            report.add(Anomaly.of(kind, ruling, BROKER + broker, () -> text, events)
                    .aloneAt(history.times().time(events[0])));
        });
    }

    /** Returns the first events that show a follower's faults and its changes in the ISR, or else the last event. */
    private long[] events(FollowerResult follower) {
        PartitionTimeline timeline = history.cluster().partition(follower.partition());
        List<Phase> phases = timeline.phases();
        int broker = follower.broker();
        LongStream changes = IntStream.range(1, phases.size())
                .filter(i -> phases.get(i).hasInIsr(broker) != phases.get(i - 1).hasInIsr(broker))
                .mapToLong(i -> phases.get(i).observedEvent());
        LongStream faults = history.cluster().nodes().faults().stream()
                .filter(fault -> fault.effects().disturbs(broker, timeline.replicas()))
                .flatMapToLong(
                        fault -> LongStream.concat(LongStream.of(fault.beginIndex()), fault.endIndex().stream()));
        long[] events =
                LongStream.concat(changes, faults).sorted().limit(MAX_EVENTS).toArray();
        return events.length > 0
                ? events
                : new long[] {Math.max(0, history.summary().events() - 1)};
    }

    /** Returns the brokers of an id, or of a name of the scenario. */
    private List<Integer> brokers(String node) {
        return node.matches("\\d{1,9}")
                ? List.of(Integer.valueOf(node))
                : steps(StepEvent.NameBound.class)
                        .filter(bound -> bound.name().equals(node))
                        .flatMap(bound -> bound.nodes().stream())
                        .filter(name -> name.matches(BROKER + "\\d{1,9}"))
                        .map(name -> Integer.valueOf(name.substring(BROKER.length())))
                        .toList();
    }

    private static void unmeasured(Report report, String reason) {
        report.add(new UnknownReason(UnknownReason.Kind.LIMIT_NOT_MEASURED, reason));
    }
}
