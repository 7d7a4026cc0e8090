package io.sunder.extension.application.check;

import io.sunder.extension.application.check.ApplicationTimeline.Incarnation;
import io.sunder.extension.application.check.ApplicationTrace.Fetch;
import io.sunder.extension.application.check.ApplicationTrace.Resumption;
import io.sunder.extension.application.check.ApplicationTrace.Write;
import io.sunder.extension.application.check.Inputs.Fate;
import io.sunder.extension.application.check.Inputs.Input;
import io.sunder.extension.application.event.ApplicationResult.Position;
import io.sunder.histories.history.ApplicationContract.Output;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Explains duplicated and unexpected results by the fetches of their input, and by the writes at their offsets. */
final class ExtraResultCauses {
    private final Output output;
    private final ApplicationTimeline timeline;
    private final ApplicationTrace trace;
    private final Function<String, InputActivity> activity;
    private final List<Write> unacknowledged;

    ExtraResultCauses(Output output, ApplicationTimeline timeline, ApplicationTrace trace) {
        this.output = output;
        this.timeline = timeline;
        this.trace = trace;
        this.activity = InputActivity.byPartition(trace);
        this.unacknowledged = trace.writes(output).stream()
                .filter(write -> write.acks() != 0
                        && write.batch().producerId() < 0
                        && write.exchange().reachedBroker())
                .filter(write ->
                        write.baseOffset().isEmpty() || !write.exchange().wasAnswered())
                .toList();
    }

    /** Explains the result of an input whose transaction was aborted. */
    Optional<Cause> ofUnexpected(Input input) {
        return activity.apply(input.partition()).fetchesOf(input.offset()).stream()
                .filter(fetch -> input.fate() == Fate.ABORTED && !fetch.readCommitted())
                .findFirst()
                .map(fetch -> new Cause(
                        Mechanism.ABORTED_INPUT_READ,
                        fetch.exchange().sender(),
                        fetch.exchange().sender().describe() + " fetched " + input.describe()
                                + " with read_uncommitted, and the transaction of that input was aborted",
                        fetch.response(),
                        List.of(fetch.exchange())));
    }

    /** Explains the copies of a result, which have positions unless they are in a sink. */
    Optional<Cause> ofDuplicate(Input input, List<Position> copies) {
        List<Fetch> fetches = activity.apply(input.partition()).fetchesOf(input.offset());
        List<Write> writes =
                copies.stream().flatMap(copy -> trace.writerOf(copy).stream()).toList();
        // An instance may fetch an input and never process it, so prefer the fetches that the writes followed.
        List<Fetch> processed = writes.stream()
                .flatMap(write -> fetchBefore(write, fetches).stream())
                .distinct()
                .sorted(Comparator.comparingLong(fetch -> fetch.response().sequence()))
                .toList();
        if (processed.size() > 1) {
            return Optional.of(reprocessed(input, processed.get(0), processed.get(1), writes));
        }
        Optional<Cause> retry = processed.stream()
                .flatMap(fetch ->
                        writes.stream().flatMap(write -> retried(input, fetch, write, writes, copies.size()).stream()))
                .findFirst();
        if (retry.isPresent() || fetches.size() < 2 || writes.size() > 1) {
            return retry;
        }
        int second = Math.max(1, processed.isEmpty() ? 1 : fetches.indexOf(processed.get(0)));
        return Optional.of(reprocessed(input, fetches.get(second - 1), fetches.get(second), writes));
    }

    private static Optional<Fetch> fetchBefore(Write write, List<Fetch> fetches) {
        return fetches.stream()
                .filter(fetch ->
                        fetch.exchange().sender().equals(write.exchange().sender())
                                && fetch.response().sequence()
                                        < write.exchange().sequence())
                .reduce((earlier, later) -> later);
    }

    /** Some clients build new batches for a retry, so the attempts need not have the same checksum. */
    private Optional<Cause> retried(Input input, Fetch fetch, Write retry, List<Write> known, int copies) {
        Incarnation instance = retry.exchange().sender();
        return unacknowledged.stream()
                .filter(attempt -> attempt.exchange().sender().equals(instance)
                        && attempt.partition().equals(retry.partition()))
                .filter(attempt -> attempt.exchange().sequence()
                                > fetch.response().sequence()
                        && attempt.exchange().sequence() < retry.exchange().sequence())
                .filter(attempt -> known.size() < copies || known.contains(attempt))
                .findFirst()
                .map(attempt -> new Cause(
                        Mechanism.RETRY_WITHOUT_IDEMPOTENCE,
                        instance,
                        instance.describe() + " sent the result for " + input.describe()
                                + " again without idempotence, after its Produce request for "
                                + attempt.partition() + " at "
                                + Extent.seconds(attempt.exchange().request().timeNanos()) + " "
                                + attempt.exchange()
                                        .error(attempt.partition())
                                        .filter(error -> attempt.exchange().wasAnswered())
                                        .map("failed with "::concat)
                                        .orElse("got no response"),
                        retry.exchange().request(),
                        List.of(fetch.exchange(), attempt.exchange(), retry.exchange())));
    }

    private Cause reprocessed(Input input, Fetch first, Fetch second, List<Write> writes) {
        List<Exchange> evidence = new ArrayList<>(List.of(first.exchange(), second.exchange()));
        writes.stream().limit(2).map(Write::exchange).forEach(evidence::add);
        String fetched = first.exchange().sender().describe() + " fetched " + input.describe();
        Incarnation successor = second.exchange().sender();
        Optional<Resumption> resumption = trace.resumptionBefore(second, input.partition());
        Optional<String> otherGroup = trace.resumptionBefore(first, input.partition())
                .map(Resumption::group)
                .filter(group ->
                        resumption.isPresent() && !resumption.get().group().equals(group));
        if (otherGroup.isEmpty()
                && resumption
                        .filter(one -> one.offset() <= input.offset()
                                && one.exchange().sequence() > first.exchange().sequence())
                        .isPresent()) {
            evidence.add(resumption.get().exchange());
            String interrupted = fetched + ", and " + interruption(first, second) + " before it committed that input";
            return lostCommit(input, resumption.get(), evidence)
                    .orElseGet(() -> new Cause(
                            Mechanism.RESULT_BEFORE_COMMIT,
                            first.exchange().sender(),
                            interrupted + describe(resumption.get()) + outcome(writes),
                            resumption.get().exchange().response().orElseThrow(),
                            evidence));
        }
        String again = otherGroup
                .map(group -> " in the group " + group + ", and " + successor.describe() + " fetched it in the group "
                        + resumption.orElseThrow().group())
                .orElse(", and " + successor.describe() + " fetched it again at "
                        + Extent.seconds(second.response().timeNanos()) + " without resuming from a committed offset");
        return new Cause(
                Mechanism.INPUT_FETCHED_AGAIN,
                successor,
                fetched + again + outcome(writes),
                second.response(),
                evidence);
    }

    private Optional<Cause> lostCommit(Input input, Resumption resumption, List<Exchange> evidence) {
        return activity.apply(input.partition())
                .lastCommitBefore(resumption.exchange().sequence())
                .filter(commit -> commit.offset() > input.offset())
                .map(commit -> new Cause(
                        Mechanism.COMMIT_NOT_RETURNED,
                        commit.exchange().sender(),
                        "the coordinator acknowledged offset " + commit.offset() + " of " + input.partition() + " to "
                                + commit.exchange().sender().describe() + ", and later did not return it"
                                + describe(resumption),
                        resumption.exchange().response().orElseThrow(),
                        Stream.concat(evidence.stream(), Stream.of(commit.exchange()))
                                .toList()));
    }

    private static String describe(Resumption resumption) {
        return "; " + resumption.exchange().sender().describe()
                + (resumption.offset() < 0
                        ? " found no committed offset"
                        : " resumed from offset " + resumption.offset());
    }

    private String interruption(Fetch first, Fetch second) {
        return timeline.interruptions(first.exchange().sender()).stream()
                .filter(change ->
                        change.timeNanos() >= first.exchange().request().timeNanos()
                                && change.timeNanos() <= second.response().timeNanos())
                .reduce((earlier, later) -> later)
                .map(Cause::describe)
                .orElse("lost the partition");
    }

    private String outcome(List<Write> writes) {
        if (output.isSink()) {
            return ", and the result was stored again";
        }
        boolean outside = writes.stream().anyMatch(write -> write.transaction().isEmpty());
        return ", and the result was produced again" + (outside ? ", outside a transaction" : "");
    }
}
