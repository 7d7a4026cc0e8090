package io.sunder.extension.application.run;

import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationEvent.Stall;
import io.sunder.extension.application.run.ResultReader.Listing;
import io.sunder.extension.application.run.ResultWait.Commitment;
import io.sunder.extension.application.run.ResultWait.Presence;
import io.sunder.extension.application.workload.Backlog;
import io.sunder.extension.application.workload.Backlog.State;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.link.trace.InstanceActivity.Snapshot;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.histories.history.ApplicationContract.ProcessingGuarantee;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/** Waits until an application has processed all of its input, and until its results no longer change. */
final class ApplicationEnd {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Exceeds Kafka's default session timeout of 45 s followed by its transaction timeout of 60 s. */
    private static final Duration MIN_STALL_TIMEOUT = Duration.ofMinutes(2);

    /** The number of stall timeouts after which the wait ends even though the application advances. */
    private static final int MAX_STALL_TIMEOUTS = 5;

    private final RunningApplication running;
    private final RunContext run;
    private final ResultReader reader;
    private final Optional<InputSender> sender;
    private final IntSupplier suspensions;
    private final InstanceRecovery instances;
    private final Duration stallTimeout;
    private long largestProgress;
    private Duration advanced;

    /**
     * The end of the wait.
     *
     * @param listings the results, read after the offsets; empty if the last attempt failed
     * @param problem why the last attempt to list the results failed
     */
    record Outcome(CatchUp catchUp, Optional<List<Listing>> listings, String problem) {}

    /** Tells whether every expected result is present. It is asked only after the last input. */
    interface Completeness {
        Presence test(List<Listing> listings) throws ListingException, InterruptedException;
    }

    ApplicationEnd(
            RunningApplication running, ResultReader reader, Optional<InputSender> sender, IntSupplier suspensions) {
        this.suspensions = suspensions;
        this.running = running;
        this.run = running.run();
        this.reader = reader;
        this.sender = sender;
        this.instances = new InstanceRecovery(running);
        this.stallTimeout = Collections.max(
                List.of(MIN_STALL_TIMEOUT, run.scenario().limits().recovery(), settle().orElse(Duration.ZERO)));
        this.advanced = running.now();
    }

    private Optional<Duration> settle() {
        return running.application().settle();
    }

    private ResultWait newResultWait() {
        boolean forbidsDuplicates = running.application().outputs().stream()
                .anyMatch(output ->
                        output.guarantee() != ProcessingGuarantee.AT_LEAST_ONCE || output.identicalDuplicates());
        return new ResultWait(settle(), forbidsDuplicates, suspensions);
    }

    /**
     * Waits after the last input has been written. An application that has not caught up may still write the results of
     * input that it has committed, so its outcome has no offsets.
     */
    Outcome await(Completeness complete) throws ListingException, InterruptedException {
        running.activity().forgetFetchOffsets();
        Duration limit = stallTimeout.multipliedBy(MAX_STALL_TIMEOUTS);
        Duration deadline = running.now().plus(limit);
        ResultWait results = newResultWait();
        while (true) {
            Optional<String> obstacle = notRecovered();
            Backlog backlog = backlog();
            if (obstacle.isEmpty() && backlog.state().compareTo(State.ONE_BEHIND) <= 0) {
                Duration listedAt = running.now();
                Outcome outcome = list(CatchUp.reached(backlog.offsets()));
                Optional<Duration> waited =
                        results.end(listedAt, outcome.listings, presence(outcome, complete), commitment(backlog));
                if (waited.isPresent() && interference().isEmpty()) {
                    return new Outcome(
                            reached(backlog, OptionalLong.of(waited.get().toMillis())),
                            outcome.listings,
                            outcome.problem);
                }
                advanced = running.now();
            } else {
                results = newResultWait();
            }
            String state = obstacle.orElse(describe(backlog.remaining()));
            if (hasStalled(backlog) && interference().isEmpty()) {
                return stalled(backlog, obstacle.isEmpty(), state, complete);
            }
            Optional<CatchUp> failure = interference()
                    .or(() -> Optional.of("it was not finished after " + DurationText.format(limit) + ": " + state)
                            .filter(any -> running.now().compareTo(deadline) >= 0))
                    .map(problem -> CatchUp.failed(Map.of(), problem))
                    .or(() -> instances.keepsExiting().map(problem -> CatchUp.stalled(Stall.KEEPS_EXITING, problem)));
            if (failure.isPresent()) {
                return list(failure.get());
            }
            run.console().progress("waiting for the application: " + state);
            run.stop().await(POLL_INTERVAL);
        }
    }

    private Optional<String> notRecovered() throws InterruptedException {
        return instances
                .obstacle()
                .or(() -> sender.filter(input -> !input.isFinished())
                        .map(input ->
                                "it has acknowledged no input since the last heal: " + firstLine(input.lastProblem())));
    }

    /** Returns a reason to give up for which the application is not to blame. */
    private Optional<String> interference() {
        return Optional.of("the run was stopped")
                .filter(any -> run.stop().isRequested())
                .or(running.deployment()::containerFailure)
                .or(() -> running.deployment().services().stream()
                        .flatMap(service -> service.exit().stream())
                        .findFirst())
                .or(() -> sender.flatMap(InputSender::fatal))
                .map(ApplicationEnd::firstLine);
    }

    /** Only a larger sum is an advance: offsets vanish while a transaction holds them, or a request fails. */
    private boolean hasStalled(Backlog backlog) {
        if (backlog.progress() > largestProgress) {
            largestProgress = backlog.progress();
            advanced = running.now();
        }
        return running.now().minus(advanced).compareTo(stallTimeout) >= 0;
    }

    /**
     * An application that commits rarely has finished all the same if it has fetched everything, and no result is
     * missing.
     */
    private Outcome stalled(Backlog backlog, boolean recovered, String state, Completeness complete)
            throws ListingException, InterruptedException {
        if (recovered && backlog.state() == State.UNCOMMITTED) {
            Outcome outcome = list(reached(backlog, OptionalLong.empty()));
            if (presence(outcome, complete) == Presence.ALL) {
                return outcome;
            }
        }
        String problem = "it did not advance for " + DurationText.format(stallTimeout)
                + " ('recovery-limit' raises that time): " + state;
        return list(
                backlog.state() == State.BLOCKED
                        ? CatchUp.failed(Map.of(), problem)
                        : CatchUp.stalled(Stall.NO_ADVANCE, problem));
    }

    private static CatchUp reached(Backlog backlog, OptionalLong settledMs) {
        return new CatchUp(backlog.offsets(), Optional.empty(), Optional.empty(), settledMs, backlog.uncommitted());
    }

    private static Presence presence(Outcome outcome, Completeness complete)
            throws ListingException, InterruptedException {
        return outcome.listings.isPresent() ? complete.test(outcome.listings.get()) : Presence.UNKNOWN;
    }

    private Commitment commitment(Backlog backlog) {
        if (!backlog.committed() || running.activity().snapshot().hasGroupWithoutCommit()) {
            return Commitment.NONE;
        }
        return backlog.state() == State.FINISHED ? Commitment.COMMITTED : Commitment.ALMOST;
    }

    private static String describe(List<String> remaining) {
        String first =
                remaining.stream().findFirst().orElse("it has consumed all input, but its results may still change");
        return remaining.size() > 1 ? first + " (and " + (remaining.size() - 1) + " more)" : first;
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElse("");
    }

    private Backlog backlog() {
        Snapshot activity = running.activity().snapshot();
        try {
            Set<String> existing = running.topics().names();
            Map<String, Set<String>> groups = new HashMap<>(activity.groups());
            groups.replaceAll((group, topics) ->
                    topics.stream().filter(existing::contains).collect(Collectors.toSet()));
            return Backlog.of(running.application(), running.topics(), groups, activity.fetchOffsets());
        } catch (KafkaException e) {
            return new Backlog(
                    List.of("its offsets cannot be read: " + e.getMessage()),
                    State.BLOCKED,
                    Map.of(),
                    false,
                    List.of(),
                    0);
        }
    }

    private Outcome list(CatchUp catchUp) throws InterruptedException {
        sender.ifPresent(InputSender::close);
        try {
            return new Outcome(catchUp, Optional.of(reader.listAll()), "");
        } catch (ListingException e) {
            return new Outcome(catchUp, Optional.empty(), e.getMessage());
        }
    }
}
