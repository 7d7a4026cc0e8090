package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTimeline.Incarnation;
import io.sunder.extension.application.check.ApplicationTrace.Commit;
import io.sunder.extension.application.check.ApplicationTrace.Fetch;
import io.sunder.extension.application.check.ApplicationTrace.Write;
import io.sunder.extension.application.check.Inputs.Input;
import io.sunder.extension.application.check.MissingWrites.Fate;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.check.timeline.ClusterTimeline.Recorded;
import io.sunder.histories.history.ApplicationContract.Output;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains a lost result by the first commit that passed its input, and by what the committing instance did around it.
 *
 * <p>The trace has no record contents, so it does not show which batch had a lost result. A batch is considered if the
 * instance sent it between the fetch of the input and its progress beyond that input, and if the output lacks it.
 */
final class LossCauses {
    /** An input, the commit that passed it, and the fetch in which the committing instance had received it. */
    private record Loss(Input input, Commit commit, Fetch fetch) {
        Incarnation instance() {
            return commit.exchange().sender();
        }
    }

    private final Output output;
    private final ApplicationTimeline timeline;
    private final ApplicationTrace trace;
    private final Function<String, InputActivity> activity;
    private final InputPlaces inputs;
    private final ResultComparison results;
    private final MissingWrites missingWrites;
    private final Map<String, Map<Optional<String>, NavigableSet<Long>>> finishedOffsets = new HashMap<>();

    LossCauses(
            Output output,
            ApplicationTimeline timeline,
            ApplicationTrace trace,
            InputPlaces inputs,
            ResultComparison results) {
        this.output = output;
        this.timeline = timeline;
        this.trace = trace;
        this.activity = InputActivity.byPartition(trace);
        this.inputs = inputs;
        this.results = results;
        this.missingWrites = new MissingWrites(
                trace,
                trace.writes(output),
                results.actual().stream()
                        .flatMap(result -> result.value().position().stream())
                        .collect(Collectors.toSet()));
    }

    /** Returns empty if the trace does not show a commit beyond the input. */
    Optional<Cause> of(Input input) {
        return activity.apply(input.partition())
                .firstCommitBeyond(input.offset())
                .flatMap(commit -> of(input, commit));
    }

    private Optional<Cause> of(Input input, Commit commit) {
        Optional<Fetch> fetch = activity.apply(input.partition()).fetchesOf(input.offset()).stream()
                .filter(one -> one.exchange().sender().equals(commit.exchange().sender())
                        && one.response().sequence() < commit.exchange().sequence())
                .reduce((earlier, later) -> later);
        if (fetch.isEmpty()) {
            Exchange exchange = commit.exchange();
            return Optional.of(new Cause(
                    Mechanism.INPUT_SKIPPED,
                    exchange.sender(),
                    committed(commit) + " although it had not fetched offset " + input.offset(),
                    exchange.request(),
                    List.of(exchange)));
        }
        Loss loss = new Loss(input, commit, fetch.get());
        long end = Math.max(commit.exchange().sequence(), nextResultSequence(loss));
        Function<Fate, Optional<Write>> first = fate ->
                missingWrites.first(loss.instance(), fate, loss.fetch.response().sequence(), end);
        return first.apply(Fate.ACKNOWLEDGED)
                .map(write -> truncated(loss, write))
                .or(() -> first.apply(Fate.REJECTED).map(write -> rejected(loss, write)))
                .or(() -> interrupted(loss))
                .or(() -> first.apply(Fate.UNCONFIRMED).map(write -> unconfirmed(loss, write)))
                .or(() -> skippedAfterRestart(loss))
                .or(() -> Optional.of(dropped(loss)));
    }

    /**
     * Returns when the result of the next input that has one was written, or the maximum if the trace does not show it.
     */
    private long nextResultSequence(Loss loss) {
        return finishedOffsets(loss.input.partition()).values().stream()
                .flatMap(offsets -> Stream.ofNullable(offsets.higher(loss.input.offset())))
                .flatMap(offset ->
                        results
                                .resultsOf(Objects.requireNonNull(
                                        inputs.in(loss.input.partition()).get(offset)))
                                .stream()
                                .limit(1))
                .flatMap(result -> result.value().position().flatMap(trace::writerOf).stream())
                .mapToLong(write -> write.exchange().sequence())
                .max()
                .orElse(Long.MAX_VALUE);
    }

    /** Returns the offsets of the inputs that have a result, by output partition. A sink has one entry. */
    private Map<Optional<String>, NavigableSet<Long>> finishedOffsets(String partition) {
        return finishedOffsets.computeIfAbsent(partition, name -> {
            Map<Optional<String>, NavigableSet<Long>> byOutput = new HashMap<>();
            inputs.in(name)
                    .forEach((offset, input) -> results.resultsOf(input)
                            .forEach(result -> byOutput.computeIfAbsent(
                                            result.value().position().map(Position::partition), any -> new TreeSet<>())
                                    .add(offset)));
            return byOutput;
        });
    }

    private Cause truncated(Loss loss, Write write) {
        long base = write.baseOffset().getAsLong();
        TraceMessage response = write.exchange().response().orElseThrow();
        String text = "broker " + response.from() + " acknowledged "
                + (write.batch().records() == 1 ? "offset " : "offsets ")
                + new Extent.OffsetRange(base, base + write.batch().records() - 1)
                + " of " + write.partition() + " with acks=" + (write.acks() == 1 ? "1" : "all") + " at "
                + Extent.seconds(response.timeNanos())
                + (write.acks() == 1 ? ", and the write was later truncated; " : ", and the cluster lost the write; ")
                + committed(loss.commit);
        return cause(
                write.acks() == 1 ? Mechanism.RESULT_TRUNCATED : Mechanism.RESULT_LOST_BY_BROKER,
                loss,
                text,
                response,
                write);
    }

    private Cause rejected(Loss loss, Write write) {
        return failedWrite(
                loss,
                write,
                "failed with " + write.exchange().error(write.partition()).orElseThrow());
    }

    private Cause unconfirmed(Loss loss, Write write) {
        if (write.acks() == 0) {
            String text = committed(loss.commit)
                    + " although it sent its results with acks=0, so that no broker confirmed the result for "
                    + loss.input.offset();
            return cause(
                    Mechanism.RESULT_UNACKNOWLEDGED,
                    loss,
                    text,
                    loss.commit.exchange().request(),
                    write);
        }
        return failedWrite(
                loss,
                write,
                write.baseOffset().isPresent()
                        ? "belonged to a transaction that it did not commit"
                        : "got no response");
    }

    private Cause failedWrite(Loss loss, Write write, String outcome) {
        String text = committed(loss.commit) + " without a result for " + loss.input.offset()
                + "; its Produce request for " + write.partition() + " at "
                + Extent.seconds(write.exchange().request().timeNanos()) + " " + outcome;
        return cause(
                Mechanism.RESULT_WRITE_FAILED,
                loss,
                text,
                loss.commit.exchange().request(),
                write);
    }

    /**
     * The end of an instance explains a loss only if the result was still outstanding: in some output partition, none
     * of the later inputs that the instance committed has a result either.
     */
    private Optional<Cause> interrupted(Loss loss) {
        long committedEnd = activity.apply(loss.input.partition()).highestCommitOf(loss.instance());
        Collection<NavigableSet<Long>> finished =
                finishedOffsets(loss.input.partition()).values();
        boolean outstanding = finished.isEmpty()
                || finished.stream()
                        .anyMatch(offsets -> offsets.subSet(loss.input.offset(), false, committedEnd, false)
                                .isEmpty());
        return endOf(loss.instance())
                .filter(end -> outstanding)
                .map(end -> cause(
                        Mechanism.COMMIT_BEFORE_RESULT,
                        loss,
                        committed(loss.commit) + " before it " + verb() + " the result for " + loss.input.offset()
                                + ", and " + Cause.describe(end),
                        loss.commit.exchange().request()));
    }

    /** Follows every earlier attempt at the input that ended with its instance. */
    private Optional<Cause> skippedAfterRestart(Loss loss) {
        Map<Incarnation, Fetch> earlier = new LinkedHashMap<>();
        activity.apply(loss.input.partition()).fetchesOf(loss.input.offset()).stream()
                .filter(fetch ->
                        fetch.response().sequence() < loss.fetch.response().sequence())
                .forEach(fetch -> earlier.putIfAbsent(fetch.exchange().sender(), fetch));
        earlier.remove(loss.instance());
        List<String> attempts = new ArrayList<>();
        List<Exchange> evidence = new ArrayList<>();
        earlier.forEach((instance, fetch) -> endOf(instance).ifPresent(end -> {
            Optional<Exchange> write = trace.lastProduceOf(instance)
                    .filter(last -> last.sequence() > fetch.response().sequence());
            attempts.add(
                    instance.describe() + " fetched offset " + loss.input.offset() + " of " + loss.input.partition()
                            + " at " + Extent.seconds(fetch.response().timeNanos())
                            + write.map(last -> ", last wrote to " + partitionsOf(last) + ",")
                                    .orElse("")
                            + " and " + Cause.describe(end));
            evidence.add(fetch.exchange());
            write.ifPresent(evidence::add);
        }));
        if (attempts.isEmpty()) {
            return Optional.empty();
        }
        Incarnation culprit = evidence.get(evidence.size() - 1).sender();
        evidence.addAll(List.of(loss.fetch.exchange(), loss.commit.exchange()));
        String text = String.join("; ", attempts) + "; " + loss.instance().describe() + " fetched it again at "
                + Extent.seconds(loss.fetch.response().timeNanos()) + ", and committed offset " + loss.commit.offset()
                + " without its result";
        return Optional.of(new Cause(
                Mechanism.SKIPPED_AFTER_RESTART,
                culprit,
                text,
                loss.commit.exchange().request(),
                evidence));
    }

    private Optional<Recorded<InstanceChanged>> endOf(Incarnation instance) {
        return timeline.interruptions(instance).stream()
                .filter(change -> change.value().state().isTerminal())
                .findFirst();
    }

    private static String partitionsOf(Exchange produce) {
        return produce.request().body().partitions().stream()
                .map(MessageBody.Part::partition)
                .collect(Collectors.joining(" and "));
    }

    private Cause dropped(Loss loss) {
        String text = committed(loss.commit) + " and kept running, but never " + verb() + " the result for "
                + loss.input.offset();
        return cause(
                Mechanism.RESULT_DROPPED, loss, text, loss.commit.exchange().request());
    }

    private String verb() {
        return output.isSink() ? "stored" : "produced";
    }

    private static String committed(Commit commit) {
        return commit.exchange().sender().describe() + " committed offset " + commit.offset() + " of "
                + commit.partition() + (commit.transaction().isPresent() ? " in a transaction" : "");
    }

    private static Cause cause(Mechanism mechanism, Loss loss, String text, TraceMessage step, Write... writes) {
        List<Exchange> evidence = new ArrayList<>(List.of(loss.fetch.exchange(), loss.commit.exchange()));
        loss.commit.transaction().ifPresent(transaction -> evidence.addAll(transaction.commits()));
        Stream.of(writes).map(Write::exchange).forEach(evidence::add);
        return new Cause(mechanism, loss.instance(), text, step, evidence);
    }
}
