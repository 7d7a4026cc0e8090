package io.sunder.histories.check.application;

import io.sunder.histories.check.application.ApplicationTrace.Commit;
import io.sunder.histories.check.application.ApplicationTrace.Fetch;
import io.sunder.histories.check.application.ApplicationTrace.Transaction;
import io.sunder.histories.check.application.ApplicationTrace.Write;
import io.sunder.histories.check.application.Inputs.Input;
import io.sunder.histories.check.timeline.ApplicationTimeline;
import io.sunder.histories.check.timeline.ApplicationTimeline.Incarnation;
import io.sunder.histories.history.ApplicationContract;
import io.sunder.histories.history.ApplicationEvent.ResultSet;
import io.sunder.histories.history.ApplicationResult.Position;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep.Mechanism;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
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

    private final ApplicationContract contract;
    private final ApplicationTimeline timeline;
    private final ApplicationTrace trace;
    private final Inputs inputs;
    private final ResultComparison results;
    private final Set<Position> output;
    private final List<Write> missingWrites = new ArrayList<>();
    private final Map<String, Map<Optional<String>, NavigableSet<Long>>> finishedOffsets = new HashMap<>();

    LossCauses(
            ApplicationContract contract,
            ApplicationTimeline timeline,
            ApplicationTrace trace,
            Inputs inputs,
            ResultComparison results) {
        this.contract = contract;
        this.timeline = timeline;
        this.trace = trace;
        this.inputs = inputs;
        this.results = results;
        this.output = timeline.results(ResultSet.ACTUAL).orElse(List.of()).stream()
                .flatMap(result -> result.value().position().stream())
                .collect(Collectors.toSet());
        List<Write> writes = trace.writes();
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            if (write.acks() == 0
                    || (!isInOutput(write)
                            && writes.subList(i + 1, writes.size()).stream().noneMatch(write::hasBatchOf))) {
                missingWrites.add(write);
            }
        }
    }

    private boolean isInOutput(Write write) {
        return write.baseOffset().stream()
                .mapToObj(offset -> new Position(write.partition(), offset))
                .anyMatch(position -> output.contains(position)
                        && trace.writerOf(position).filter(write::hasBatchOf).isPresent());
    }

    /** Returns empty if the trace does not show a commit beyond the input. */
    Optional<Cause> of(Input input) {
        return trace.commits(input.partition()).stream()
                .filter(commit -> commit.offset() > input.offset() && commit.mayHaveSucceeded())
                .findFirst()
                .flatMap(commit -> of(input, commit));
    }

    private Optional<Cause> of(Input input, Commit commit) {
        Optional<Fetch> fetch = trace.fetchesOf(input).stream()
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
        List<Write> candidates = candidates(loss);
        return first(candidates, write -> truncated(loss, write))
                .or(() -> first(candidates, write -> rejected(loss, write)))
                .or(() -> interrupted(loss))
                .or(() -> first(candidates, write -> Optional.of(unconfirmed(loss, write))))
                .or(() -> Optional.of(dropped(loss)));
    }

    private static Optional<Cause> first(List<Write> writes, Function<Write, Optional<Cause>> cause) {
        return writes.stream().map(cause).flatMap(Optional::stream).findFirst();
    }

    private List<Write> candidates(Loss loss) {
        long end = Math.max(loss.commit.exchange().sequence(), nextResultSequence(loss));
        return missingWrites.stream()
                .filter(write -> write.exchange().sender().equals(loss.instance()))
                .filter(write ->
                        write.exchange().sequence() > loss.fetch.response().sequence()
                                && write.exchange().sequence() <= end)
                .toList();
    }

    /** Returns when the result of the next input that has one was written, or the maximum if the trace does not show it. */
    private long nextResultSequence(Loss loss) {
        return finishedOffsets(loss.input.partition()).values().stream()
                .flatMap(offsets -> Stream.ofNullable(offsets.higher(loss.input.offset())))
                .flatMap(offset -> results
                        .resultsOf(inputs.committed(loss.input.partition()).get(offset))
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
            inputs.committed(name)
                    .forEach((offset, input) -> results.resultsOf(input)
                            .forEach(result -> byOutput.computeIfAbsent(
                                            result.value().position().map(Position::partition), any -> new TreeSet<>())
                                    .add(offset)));
            return byOutput;
        });
    }

    private Optional<Cause> truncated(Loss loss, Write write) {
        if (write.baseOffset().isEmpty() || !write.transaction().stream().allMatch(Transaction::isCommitted)) {
            return Optional.empty();
        }
        long base = write.baseOffset().getAsLong();
        TraceMessage response = write.exchange().response().orElseThrow();
        String text = "broker " + response.from() + " acknowledged "
                + (write.batch().records() == 1 ? "offset " : "offsets ")
                + new Extent.OffsetRange(base, base + write.batch().records() - 1)
                + " of " + write.partition() + " with acks=" + (write.acks() == 1 ? "1" : "all") + " at "
                + Extent.seconds(response.timeNanos())
                + (write.acks() == 1 ? ", and the write was later truncated; " : ", and the cluster lost the write; ")
                + committed(loss.commit);
        return Optional.of(cause(
                write.acks() == 1 ? Mechanism.RESULT_TRUNCATED : Mechanism.RESULT_LOST_BY_BROKER,
                loss,
                text,
                response,
                write));
    }

    private Optional<Cause> rejected(Loss loss, Write write) {
        return write.exchange()
                .error(write.partition())
                .filter(error -> write.exchange().wasAnswered())
                .map(error -> failedWrite(loss, write, "failed with " + error));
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
     * The end of an instance explains a loss only if the result was still outstanding: in some output partition, none of
     * the later inputs that the instance committed has a result either.
     */
    private Optional<Cause> interrupted(Loss loss) {
        long committedEnd = trace.commits(loss.input.partition()).stream()
                .filter(commit -> commit.exchange().sender().equals(loss.instance()) && commit.mayHaveSucceeded())
                .mapToLong(Commit::offset)
                .max()
                .orElseThrow();
        Collection<NavigableSet<Long>> finished =
                finishedOffsets(loss.input.partition()).values();
        boolean outstanding = finished.isEmpty()
                || finished.stream()
                        .anyMatch(offsets -> offsets.subSet(loss.input.offset(), false, committedEnd, false)
                                .isEmpty());
        return timeline.interruptions(loss.instance()).stream()
                .filter(change -> outstanding && change.value().state().isTerminal())
                .findFirst()
                .map(end -> cause(
                        Mechanism.COMMIT_BEFORE_RESULT,
                        loss,
                        committed(loss.commit) + " before it " + verb() + " the result for " + loss.input.offset()
                                + ", and " + Cause.describe(end),
                        loss.commit.exchange().request()));
    }

    private Cause dropped(Loss loss) {
        String text = committed(loss.commit) + " and kept running, but never " + verb() + " the result for "
                + loss.input.offset();
        return cause(
                Mechanism.RESULT_DROPPED, loss, text, loss.commit.exchange().request());
    }

    private String verb() {
        return contract.isSink() ? "stored" : "produced";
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
