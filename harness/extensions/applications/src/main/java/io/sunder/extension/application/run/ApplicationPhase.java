package io.sunder.extension.application.run;

import io.sunder.extension.application.deployment.ApplicationInstance;
import io.sunder.extension.application.event.ApplicationEvent.CatchUp;
import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.event.ApplicationEvent.ResultSet;
import io.sunder.extension.application.event.ApplicationEvent.Results;
import io.sunder.extension.application.event.ApplicationEvent.ResultsUnavailable;
import io.sunder.extension.application.event.ApplicationResult;
import io.sunder.extension.application.run.ApplicationEnd.Outcome;
import io.sunder.extension.application.run.ResultReader.Listing;
import io.sunder.extension.application.run.ResultWait.Presence;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.Output;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.phase.ActiveRun;
import io.sunder.harness.run.phase.ScheduleClock;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.histories.history.write.HistoryRecorder;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.application.StoredRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;

/** The steps for an application under test. They record the evidence about it in the history. */
final class ApplicationPhase {
    private final ActiveRun active;
    private final RunContext run;
    private final HistoryRecorder history;
    private final ApplicationSpec application;
    private final RunningApplication running;
    private final Optional<InputSender> sender;
    private final ResultReader reader;
    private final ExpectedResults expected;

    ApplicationPhase(ActiveRun active, ApplicationSpec application) {
        this.active = active;
        this.run = active.context();
        this.history = active.journal().recorder();
        this.application = application;
        this.running = new RunningApplication(run, active.bed(), application, this::onChange);
        this.sender = application.reads().isEmpty()
                ? Optional.of(new InputSender(running, history, () -> isWithoutFaults(active)))
                : Optional.empty();
        this.reader = new ResultReader(running, id -> sender.flatMap(input -> input.adopt(id)));
        this.expected = new ExpectedResults(running, reader, sender);
        active.bed().attach(running.deployment()::all);
    }

    /** Returns whether the run is before its first fault, or after its last heal. */
    private static boolean isWithoutFaults(ActiveRun active) {
        return active.nemesis().injected().isEmpty()
                || active.nemesis().lastHeal().isPresent();
    }

    private void onChange(ApplicationInstance instance, InstanceChanged change) {
        history.record(change);
        if (change.state() == InstanceState.EXITED) {
            run.console().event(active.journal().elapsed(), "exit    " + change.describe());
        }
    }

    /** Starts the services and the instances, and waits until they are ready for input. */
    void start() throws InterruptedException {
        active.bed().trace().whyStopped().ifPresent(reason -> {
            throw new ScenarioException(
                    run.scenario().name(), "the workload application needs the protocol trace, but " + reason);
        });
        new ApplicationStart(running, reader).start();
        InputFeed feed = new InputFeed(running);
        feed.fill();
        active.workload().feed(feed, running::hasWritten);
    }

    /** Waits until the application processes the input, and makes that the start of the schedule. */
    void awaitProcessing(ScheduleClock time) throws InterruptedException {
        sender.ifPresent(InputSender::start);
        new ApplicationStart(running, reader).awaitProcessing(sender, expected);
        run.console()
                .print("app       " + application.instances().size() + " instance(s) process "
                        + (sender.isPresent() ? "the input" : String.join(", ", application.reads()))
                        + "; the schedule starts");
        running.deployment()
                .crashPoints()
                .begin(
                        active.nemesis()::isStopped,
                        () -> sender.map(InputSender::sent)
                                .orElseGet(() -> active.workload().stats().acknowledged()));
        time.restart();
    }

    /** Lets input that is sent end with the next acknowledgement. */
    void endInput() {

        sender.ifPresent(InputSender::end);
    }

    /** Waits until the application has caught up with the complete input, and records its results. */
    void finish() throws InterruptedException {
        try {
            requireKnownWriters();
            Outcome outcome = new ApplicationEnd(running, reader, sender, active.journal()::suspensions)
                    .await(expected::presenceIn);
            expected.ofAllInput(outcome.listings().orElse(List.of())).forEach((output, results) -> {
                if (!output.isOnePerInput()) {
                    record(ResultSet.EXPECTED, output, results);
                }
            });
            if (outcome.listings().isPresent() && outcome.catchUp().problem().isEmpty()) {
                requireFit(outcome.listings().get());
            }
            record(outcome);
            sender.flatMap(InputSender::shortfall)
                    .ifPresent(problem -> active.journal().note(NoteKind.UNTESTED, List.of(problem)));
            if (outcome.catchUp().problem().isEmpty()) {
                recordFaultFreeRun(outcome.listings().orElse(List.of()));
            }
        } catch (ListingException e) {
            history.record(CatchUp.failed(Map.of(), e.getMessage()));
        } finally {
            running.deployment().crashPoints().save();
        }
    }

    /** The history omits the records of the application in its input topics, and must not omit those of a broker. */
    private void requireKnownWriters() throws ListingException {

        boolean hasOtherWriters =
                application.setup().isPresent() || !application.services().isEmpty();
        for (StoredRecord record : running.read(application.workloadTopics())) {
            if (record.number().isEmpty()
                    && !hasOtherWriters
                    && !running.hasWritten(record.partition().topic())) {
                throw new ListingException(
                        "neither Sunder nor an instance wrote offset "
                                + record.message().offset() + " of " + record.partition(),
                        true);
            }
        }
    }

    /** Rejects a scenario that misdescribes the application's outputs. */
    private void requireFit(List<Listing> listings) throws ListingException, InterruptedException {
        for (Listing listing : listings) {
            reader.requireIds(listing, "results");
            if (!List.of().equals(expected.ofAllInput(listings).get(listing.output()))) {
                running.diagnosis()
                        .notWriting(listing.output(), running.activity().snapshot())
                        .ifPresent(problem -> {
                            throw running.error(problem);
                        });
            }
        }
        List<Listing> copies = listings.stream()
                .filter(one -> one.output().isOnePerInput()
                        && !one.output().topics().isEmpty()
                        && !one.ids().isEmpty())
                .toList();
        List<String> ids = copies.stream().flatMap(one -> one.ids().stream()).toList();
        if (copies.size() > 1 && ids.size() == Set.copyOf(ids).size()) {
            String topics = copies.stream()
                    .flatMap(one -> one.output().topics().stream())
                    .collect(Collectors.joining(", "));
            throw running.failure(
                    "each of " + topics + " must have every result, but no input has a result in more than one"
                            + "\nIf they are alternatives, write 'outputs: [{topic: [" + topics
                            + "]}]', or name the 'dead-letters'");
        }
    }

    private void record(Outcome outcome) throws ListingException, InterruptedException {
        history.record(outcome.catchUp());
        outcome.catchUp().problem().ifPresent(problem -> {
            run.console().note(Advice.ALSO_DECIDED.of("the application did not catch up: " + problem));
            running.logTail().lines().forEach(run.console()::print);
        });
        if (outcome.listings().isEmpty()) {
            recordUnavailable(ResultSet.ACTUAL, application.outputs(), outcome.problem());
            return;
        }
        for (Listing listing : outcome.listings().get()) {
            record(ResultSet.ACTUAL, listing.output(), listing.results());
            if (!listing.output().deadLetters().isEmpty()) {
                record(ResultSet.DEAD_LETTERS, listing.output(), listing.deadLetters());
            }
        }
        if (application.programs().size() > 1
                || expected.presenceIn(outcome.listings().get()) != Presence.ALL) {
            recordElsewhere();
        }
    }

    private void record(ResultSet set, Output output, List<ApplicationResult> results) {
        Results.chunks(set, application.outputs().indexOf(output), results).forEach(history::record);
        run.console()
                .print("results   " + results.size()
                        + switch (set) {
                            case EXPECTED -> " expected";
                            case DEAD_LETTERS -> " dead letters";
                            case FAULT_FREE_DEAD_LETTERS -> " dead letters without faults";
                            case ACTUAL, ELSEWHERE -> " read";
                        }
                        + (application.outputs().size() > 1 ? " for " + output.name() : ""));
    }

    /** These records only explain a finding, so the verdict does not depend on them. */
    private void recordElsewhere() {
        try {
            Results.chunks(ResultSet.ELSEWHERE, 0, reader.elsewhere()).forEach(history::record);
        } catch (ListingException | KafkaException e) {
            run.console().note(Advice.HOUSEKEEPING.of(String.valueOf(e.getMessage())));
        }
    }

    /** The application stops first, because the second run may need the same ports and files. */
    private void recordFaultFreeRun(List<Listing> listings) throws InterruptedException {
        List<Output> compared = application.outputs().stream()
                .filter(output -> output.expected() instanceof Output.Expected.FaultFreeRun)
                .toList();
        List<Output> rejecting = listings.stream()
                .filter(listing -> !listing.deadLetters().isEmpty())
                .map(Listing::output)
                .filter(output -> output.maxDeadLettersPercent().isEmpty())
                .toList();
        try {
            boolean hadFaults = !active.nemesis().injected().isEmpty();
            for (Listing listing :
                    !compared.isEmpty() || (hadFaults && !rejecting.isEmpty()) ? withoutFaults() : listings) {
                if (compared.contains(listing.output())) {
                    record(ResultSet.EXPECTED, listing.output(), listing.results());
                } else if (rejecting.contains(listing.output())) {
                    record(ResultSet.FAULT_FREE_DEAD_LETTERS, listing.output(), listing.deadLetters());
                }
            }
        } catch (ListingException e) {
            recordUnavailable(ResultSet.EXPECTED, compared, e.getMessage());
            recordUnavailable(ResultSet.FAULT_FREE_DEAD_LETTERS, rejecting, e.getMessage());
        }
    }

    private List<Listing> withoutFaults() throws ListingException, InterruptedException {
        if (sender.isPresent()) {
            throw new ListingException(
                    "input that is sent cannot be repeated without faults; set 'max-dead-letters-percent'", true);
        }
        List<StoredRecord> input = expected.written();
        running.deployment().close();
        return new FaultFreeRun(run, active.bed(), application).results(input);
    }

    /** The history gets only the first line. The others are the end of a log. */
    private void recordUnavailable(ResultSet set, List<Output> outputs, String problem) {
        if (!outputs.isEmpty()) {
            problem.lines().forEach(run.console()::print);
        }
        outputs.forEach(output -> history.record(new ResultsUnavailable(
                set,
                application.outputs().indexOf(output),
                problem.lines().findFirst().orElse(""))));
    }

    /** Ends the input, kills the instances and stops the services. */
    void close() {
        try (running) {
            sender.ifPresent(InputSender::close);
        }
    }
}
