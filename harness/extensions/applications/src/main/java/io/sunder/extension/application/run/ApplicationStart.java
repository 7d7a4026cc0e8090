package io.sunder.extension.application.run;

import io.sunder.extension.application.deployment.ApplicationInstance;
import io.sunder.extension.application.deployment.ServiceProcess;
import io.sunder.extension.application.run.ResultReader.Listing;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.Output;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.yaml.DurationText;
import io.sunder.harness.link.trace.InstanceActivity.Snapshot;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.application.Application.Program;
import io.sunder.workloads.application.Application.Service;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

/**
 * Waits until an application works, so that the faults meet it and not its startup. Each wait has the ready timeout. An
 * application that does not get there is bad input.
 */
final class ApplicationStart {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** The wait for an instance that may be a standby, once the application as a whole is ready. */
    private static final Duration STANDBY_TIMEOUT = Duration.ofSeconds(20);

    /** The number of results without an id, and no other, that proves a wrong {@code id} setting. */
    private static final int RESULTS_TO_REJECT = 10;

    private final RunningApplication running;
    private final ResultReader reader;
    private final RunContext run;
    private final ApplicationSpec application;
    private final ApplicationDiagnosis diagnosis;

    /** Returns why the application is not ready, or empty if it is. */
    private interface Obstacle {
        Optional<String> find() throws ListingException, InterruptedException;
    }

    ApplicationStart(RunningApplication running, ResultReader reader) {
        this.running = running;
        this.reader = reader;
        this.run = running.run();
        this.application = running.application();
        this.diagnosis = running.diagnosis();
    }

    /**
     * Starts the services and the instances, and waits until they fetch every input partition. A consumer with Kafka's
     * default {@code auto.offset.reset} would skip input that is written earlier.
     */
    void start() throws InterruptedException {
        try {
            running.deployment().listen();
            for (Service service : application.services()) {
                start(service);
            }
            if (application.setup().isPresent()) {
                List<Path> earlier = running.deployment().data().entries();
                running.lines(
                        running.command(
                                "setup",
                                application.setup().get(),
                                running.environment().ofCommand(0)),
                        List.of());
                running.deployment().data().handOver(earlier);
            }
        } catch (ClusterException | ListingException e) {
            throw running.failure(String.valueOf(e.getMessage()));
        }
        for (Program program : application.programs()) {
            start(program);
        }
        await(() -> diagnosis.notReading(activity()));
        awaitStandbys();
        for (Output output : application.outputs()) {
            if (output.place() instanceof Output.Sink) {
                await(() -> requireEmpty(output));
            }
        }
    }

    private void start(Service service) throws InterruptedException {
        ServiceProcess process = running.deployment().start(service);
        String subject = "the service " + service.name();
        Optional<String> check = service.launch().ready();
        await(
                () -> check.isPresent()
                        ? running.notReady(subject, check.get(), process.variables())
                        : Optional.of(
                                        subject
                                                + " accepts no connection\nIt must listen on $SUNDER_PORT, or have 'port' or 'ready'")
                                .filter(any -> !process.acceptsConnections()),
                process::logTail);
    }

    private void start(Program program) throws InterruptedException {
        List<ApplicationInstance> instances = running.deployment().all().stream()
                .filter(instance ->
                        application.instances().get(instance.number() - 1).equals(program))
                .toList();
        instances.forEach(ApplicationInstance::start);
        for (ApplicationInstance instance : instances) {
            await(() -> running.notReady(instance), instance::logTail);
        }
    }

    private void awaitStandbys() throws InterruptedException {
        Duration deadline = running.now()
                .plus(Collections.min(
                        List.of(STANDBY_TIMEOUT, run.settings().readyTimeout().dividedBy(2))));
        await(() ->
                diagnosis.mayBeStarting(activity()).filter(any -> running.now().compareTo(deadline) < 0));
        diagnosis
                .mayBeStarting(activity())
                .ifPresent(idle -> run.console().note(Advice.METHOD.of(idle + "; it is taken for a standby")));
    }

    /**
     * Waits until the application has taken input and, for each output that has a result for each input, until the
     * first has arrived.
     */
    void awaitProcessing(Optional<InputSender> sender, ExpectedResults expected) throws InterruptedException {
        await(() -> diagnosis.notConsuming(activity()));
        if (sender.isPresent()) {
            await(() -> notAccepting(sender.get()));
        }
        for (Output output : application.outputs()) {
            await(() -> checkResults(output));
        }
        // A mistake in a command of 'expected' should not cost an entire run.
        await(() -> {
            expected.derive(sender.map(input -> input.accepted(Set.of())).orElse(List.of()));
            return Optional.empty();
        });
        running.deployment().supervise();
    }

    private Optional<String> notAccepting(InputSender sender) {
        sender.fatal().ifPresent(problem -> {
            throw running.failure(problem);
        });
        return Optional.of("the application has acknowledged no input: " + sender.lastProblem())
                .filter(any -> sender.accepted(Set.of()).isEmpty());
    }

    private Optional<String> requireEmpty(Output sink) throws ListingException, InterruptedException {
        try {
            Listing before = reader.list(sink);
            if (before.example().isPresent()) {
                throw running.error(
                        "the command of 'results' lists " + before.results().size() + " result(s) before any"
                                + " input was written, which could hide a loss\nThe first is: "
                                + before.example().get()
                                + "\nKeep the sink in $SUNDER_DATA or in one of the 'services', or empty it in 'setup', and print no heading");
            }
        } catch (ListingException e) {
            // Otherwise the application may create its table with the first result.
            if (e.permanent) {
                throw e;
            }
        }
        return Optional.empty();
    }

    private Optional<String> checkResults(Output output) throws ListingException, InterruptedException {
        Listing listing = reader.list(output);
        if (listing.results().size() >= RESULTS_TO_REJECT) {
            reader.requireIds(listing, "results");
        }
        if (!output.isOnePerInput()
                || !listing.ids().isEmpty()
                || !listing.deadLetters().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(listing.example()
                .map(first -> "no result has the id of an input at 'id: "
                        + output.id().text() + "', as in " + first + diagnosis.missingTopics(activity()))
                .or(() -> diagnosis.notWriting(output, activity()))
                .orElse("the application takes its input, but has no committed result in " + output.name()
                        + diagnosis.missingTopics(activity())));
    }

    private Snapshot activity() {
        return running.activity().snapshot();
    }

    private void await(Obstacle obstacle) throws InterruptedException {
        await(obstacle, running::logTail);
    }

    private void await(Obstacle obstacle, Supplier<String> log) throws InterruptedException {
        Duration timeout = run.settings().readyTimeout();
        Duration deadline = running.now().plus(timeout);
        for (Optional<String> found = find(obstacle); found.isPresent(); found = find(obstacle)) {
            requireAlive(found.get());
            if (running.now().compareTo(deadline) >= 0 || run.stop().await(POLL_INTERVAL)) {
                throw running.failure("after " + DurationText.format(timeout) + " (--ready-timeout), " + found.get()
                        + "\n" + log.get());
            }
            run.console().progress("waiting: " + found.get().lines().findFirst().orElseThrow());
        }
    }

    private Optional<String> find(Obstacle obstacle) throws InterruptedException {
        try {
            return obstacle.find();
        } catch (ListingException e) {
            if (e.permanent) {
                throw running.failure(e.getMessage());
            }
            return Optional.of(e.getMessage());
        } catch (KafkaException e) {
            return Optional.of("the cluster does not respond: " + e.getMessage());
        }
    }

    /** A program that has connected may exit with status 0 at the end of its input, and is then started again. */
    private void requireAlive(String obstacle) {
        running.deployment().containerFailure().ifPresent(problem -> {
            throw new ClusterException(problem);
        });
        running.deployment().services().stream()
                .flatMap(service -> service.exit().stream())
                .findFirst()
                .ifPresent(exit -> {
                    throw running.failure(exit + "\nIts command must keep running in the foreground");
                });
        for (ApplicationInstance instance : running.deployment().all()) {
            boolean connected = activity().connected().contains(instance.name());
            if (instance.hasFailed() || (instance.starts() > 1 && !connected)) {
                throw running.failure(instance.describe() + " exited with status "
                        + instance.lastFailure()
                                .map(exit -> exit.status().orElseThrow())
                                .orElse(0)
                        + (connected ? " before any fault. Until then, " + obstacle : " before it connected")
                        + "\nThe command must keep running in the foreground\n" + instance.logTail());
            }
        }
    }
}
