package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTrace.Commit;
import io.sunder.extension.application.check.Inputs.Input;
import io.sunder.extension.application.check.ResultGroups.Explanation;
import io.sunder.extension.application.event.ApplicationEvent.InputSent;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.event.ApplicationEvent.SendState;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.check.timeline.EventIndex;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationContract.Output;
import io.sunder.histories.history.HistoryHeader.HeaderTopic;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.ApplicationSummary;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Explains the anomalies of one output: by the protocol trace, or else by what the history shows about their input. */
final class ResultExplanations {
    private final ApplicationContract contract;
    private final Output output;
    private final ApplicationTimeline timeline;
    private final ApplicationTrace trace;
    private final Inputs inputs;
    private final InputPlaces places;
    private final ResultComparison comparison;

    private final LossCauses losses;
    private final ExtraResultCauses extras;
    private final Function<String, InputActivity> activity;
    private final Set<Integer> writers;
    private final boolean hasStages;
    private final Map<Long, Recorded<InputSent>> lastSteps = new HashMap<>();
    private final NavigableSet<Long> sentWithResult = new TreeSet<>();

    ResultExplanations(
            ApplicationContract contract,
            Output output,
            ApplicationTimeline timeline,
            ApplicationTrace trace,
            Inputs inputs,
            InputPlaces places,
            ResultComparison comparison) {
        this.contract = contract;
        this.output = output;
        this.timeline = timeline;
        this.trace = trace;
        this.inputs = inputs;
        this.places = places;
        this.comparison = comparison;

        this.losses = new LossCauses(output, timeline, trace, places, comparison);
        this.extras = new ExtraResultCauses(output, timeline, trace);
        this.activity = InputActivity.byPartition(trace);
        this.writers = trace.writes(output).stream()
                .map(write -> write.exchange().sender().instance())
                .collect(Collectors.toSet());
        this.hasStages = contract.hasSentInput()
                || timeline.changes().stream()
                        .anyMatch(change -> change.value().program().isPresent());
        timeline.sends().forEach(step -> lastSteps.put(step.value().input(), step));
        inputs.committed(ApplicationSummary.SENT).values().stream()
                .filter(input -> !comparison.resultsOf(input).isEmpty())
                .forEach(input -> sentWithResult.add(input.events().get(0)));
    }

    Explanation of(ResultDifference anomaly) {
        Optional<Input> input = anomaly.input()
                .filter(any -> anomaly.ruling().anomalyClass() != AnomalyClass.UNDECIDED)
                .filter(one -> anomaly.kind() == AnomalyKind.DUPLICATE_RESULT || !comparison.isDeadLetter(one));
        Optional<Cause> cause = input.flatMap(one -> cause(anomaly, one));
        String text = cause.map(Cause::text).orElse(anomaly.description())
                + input.filter(one -> cause.isPresent() && !lastStage(one).equals(one))
                        .map(one -> " (that record has the id " + one.id().text() + ")")
                        .orElse("");
        List<Object> circumstances =
                new ArrayList<>(List.of(output, cause.map(Cause::mechanism), cause.map(Cause::culprit)));
        if (anomaly.kind() == AnomalyKind.LOST_RESULT) {
            Optional<Input> sent = input.filter(one -> one.isSent() && cause.isEmpty());
            Optional<Recorded<InstanceChanged>> end = sent.flatMap(this::endBeforeResult);
            Optional<String> elsewhere = input.flatMap(this::unreadTopicWith);
            text = sent.map(one -> describeSent(one, end)).orElse(text)
                    + elsewhere.map(ResultExplanations::describeElsewhere).orElse("");
            circumstances.addAll(List.of(end, elsewhere));
        }
        return new Explanation(
                (contract.outputs().size() > 1 ? output.name() + ": " : "") + text, cause, circumstances);
    }

    private Optional<Cause> cause(ResultDifference anomaly, Input input) {
        return switch (anomaly.kind()) {
            case LOST_RESULT -> losses.of(lastStage(input));
            // The description names a repeated input, which explains a duplicate by itself.
            case DUPLICATE_RESULT ->
                inputs.repeatOf(input).isPresent()
                        ? Optional.empty()
                        : extras.ofDuplicate(lastStage(input), anomaly.positions());
            case UNEXPECTED_RESULT -> extras.ofUnexpected(input);
            default -> Optional.empty();
        };
    }

    /** Returns the input as the last record with its id that a possible writer of this output has consumed. */
    private Input lastStage(Input input) {
        record Stage(Input record, Commit commit) {}
        return places.copiesOf(input).stream()
                .filter(copy -> hasStages && !output.contains(copy.partition()))
                .flatMap(copy -> activity
                        .apply(copy.partition())
                        .firstCommitBeyond(copy.offset())
                        .map(commit -> new Stage(copy, commit))
                        .stream())
                .filter(stage -> output.isSink()
                        || writers.contains(stage.commit.exchange().sender().instance()))
                .max(Comparator.comparingLong(stage -> stage.commit.exchange().sequence()))
                .map(Stage::record)
                .orElse(input);
    }

    /** Returns the next end of an instance, if no input that was sent until then has a result either. */
    private Optional<Recorded<InstanceChanged>> endBeforeResult(Input input) {
        long sent = input.events().get(0);
        long nextWithResult = Objects.requireNonNullElse(sentWithResult.higher(sent), EventIndex.NEVER);
        long workEnded = timeline.catchUp().map(Recorded::event).orElse(EventIndex.NEVER);
        return timeline.changes().stream()
                .filter(change -> change.event() > sent && change.event() < Math.min(nextWithResult, workEnded))
                .filter(change -> change.value().state().isTerminal())
                .findFirst();
    }

    private String describeSent(Input input, Optional<Recorded<InstanceChanged>> end) {
        Recorded<InputSent> last = Objects.requireNonNull(lastSteps.get(input.offset()));
        String accepted = last.value().state() == SendState.ACKNOWLEDGED
                ? "the application acknowledged " + input.describe() + " at " + Extent.seconds(last.timeNanos())
                : "the application accepted " + input.describe() + ", as another result or a repeat shows";
        return accepted
                + end.map(change -> ", and " + change.value().subject() + " " + Cause.describe(change)
                                + ", before it had a result")
                        .orElse(", but never " + (output.isSink() ? "stored" : "produced") + " its result");
    }

    /** Returns a topic that has the id of an input, and that is neither an output nor consumed by the application. */
    private Optional<String> unreadTopicWith(Input input) {
        return places.copiesOf(input).stream()
                .map(Input::partition)
                .filter(partition -> !contract.isOutput(partition)
                        && trace.fetches(partition).isEmpty())
                .map(HeaderTopic::nameOf)
                .findFirst();
    }

    private static String describeElsewhere(String topic) {
        return "; the topic " + topic + " has a record with its id, so if that is a dead letter, set 'dead-letters: "
                + topic + "'";
    }

    /** Without a write that the cluster has lost, the application could still produce the result later. */
    static boolean provesLoss(Cause cause) {
        return cause.mechanism() == Mechanism.RESULT_TRUNCATED || cause.mechanism() == Mechanism.RESULT_LOST_BY_BROKER;
    }
}
