package io.sunder.extension.application.run;

import io.sunder.extension.application.deployment.ApplicationEnvironment;
import io.sunder.extension.application.deployment.ApplicationInstance;
import io.sunder.extension.application.deployment.ApplicationNetwork;
import io.sunder.extension.application.deployment.Deployment;
import io.sunder.extension.application.deployment.ShellCommand;
import io.sunder.extension.application.workload.ApplicationSpec;
import io.sunder.extension.application.workload.InputRecords;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.link.trace.InstanceActivity;
import io.sunder.harness.run.phase.TestBed;
import io.sunder.harness.run.plan.Interruption.StoppedException;
import io.sunder.harness.run.plan.RunContext;
import io.sunder.harness.scenario.Scenario;
import io.sunder.workloads.application.ApplicationTopics;
import io.sunder.workloads.application.StoredRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;

/** An application on one cluster: its services and instances, their activity, its input and its topics. */
final class RunningApplication implements AutoCloseable {
    private final RunContext run;
    private final TestBed bed;
    private final ApplicationSpec application;
    private final InputRecords input;
    private final ApplicationEnvironment environment;
    private final ApplicationTopics topics;
    private final Deployment deployment;

    /** Prepares the application and the links to its services, without starting anything. */
    RunningApplication(
            RunContext run, TestBed bed, ApplicationSpec application, ApplicationInstance.Listener listener) {
        this.run = run;
        this.bed = bed;
        this.application = application;
        this.input = input(run.scenario(), application);
        this.environment = new ApplicationEnvironment(
                application,
                run.directory().application(),
                bed.brokers().access(),
                bed.instanceLinks()::routes,
                bed.cluster().programHost());
        for (int position = 0; position < application.services().size(); position++) {
            String name = application.services().get(position).name();
            bed.instanceLinks()
                    .addService(
                            position,
                            name,
                            Objects.requireNonNull(environment
                                    .routes(ApplicationEnvironment.NO_INSTANCE)
                                    .services()
                                    .get(name)),
                            application.instances().size());
        }
        this.deployment = new Deployment(
                environment,
                listener,
                () -> ApplicationNetwork.of(bed.cluster(), run.settings().images(), run.console()::progress));
        deployment.observeCrashPoints(bed.trace().instanceRequests());
        this.topics = new ApplicationTopics(bed.brokers().clientProperties());
    }

    /** Returns the input of a scenario's application, or throws a {@link ScenarioException} if a file is invalid. */
    static InputRecords input(Scenario scenario, ApplicationSpec application) {
        try {
            return InputRecords.of(application, scenario.seed());
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(scenario.name(), String.valueOf(e.getMessage()));
        }
    }

    RunContext run() {
        return run;
    }

    ApplicationSpec application() {
        return application;
    }

    InputRecords input() {
        return input;
    }

    ApplicationEnvironment environment() {
        return environment;
    }

    Deployment deployment() {
        return deployment;
    }

    InstanceActivity activity() {
        return bed.trace().instanceActivity();
    }

    /** Returns whether any instance has sent a record to a topic. */
    boolean hasWritten(String topic) {
        return activity().snapshot().writtenTopics().contains(topic);
    }

    ApplicationTopics topics() {
        return topics;
    }

    ApplicationDiagnosis diagnosis() {
        return new ApplicationDiagnosis(run.scenario(), application, topics::names);
    }

    /** Returns the committed records of topics. */
    List<StoredRecord> read(List<String> names) throws ListingException {
        try {
            return topics.readAll(names);
        } catch (KafkaException e) {
            throw new ListingException(String.join(", ", names) + " cannot be read: " + e.getMessage(), false);
        }
    }

    /** Returns the command of a setting, which may take the ready timeout. */
    ShellCommand command(String setting, String command, Map<String, String> variables) {
        return new ShellCommand(
                setting, command, environment, variables, run.settings().readyTimeout());
    }

    /** Runs a command, and returns the lines that it prints. */
    List<String> lines(ShellCommand command, List<String> given) throws ListingException, InterruptedException {
        ShellCommand.Outcome outcome = command.run(given, run.stop()::isRequested);
        if (outcome instanceof ShellCommand.Failed failed) {
            throw new ListingException(failed.problem(), failed.isPermanent());
        }
        return ((ShellCommand.Printed) outcome).lines();
    }

    /** Runs a command that prints one line for each that it gets. */
    List<String> filter(String setting, String command, List<String> given)
            throws ListingException, InterruptedException {
        List<String> lines = lines(command(setting, command, environment.ofCommand(0)), given);
        if (lines.size() != given.size()) {
            throw new ListingException(
                    "the command of '" + setting + "' printed " + lines.size() + " line(s) for " + given.size()
                            + " record(s)",
                    true);
        }
        return lines;
    }

    /** Returns why the readiness check of an instance fails; empty if it succeeds, or if there is none. */
    Optional<String> notReady(ApplicationInstance instance) throws InterruptedException {
        Optional<String> check =
                application.instances().get(instance.number() - 1).launch().ready();
        return check.isEmpty()
                ? Optional.empty()
                : notReady(instance.describe(), check.get(), environment.ofInstance(instance.number()));
    }

    /** Runs a readiness check, and returns why it fails. Throws the error for bad input if it cannot be run. */
    Optional<String> notReady(String subject, String check, Map<String, String> variables) throws InterruptedException {
        if (command("ready", check, deployment.data().forReading(variables)).run(List.of(), run.stop()::isRequested)
                instanceof ShellCommand.Failed failed) {
            if (failed.isNotRunnable()) {
                throw failure(failed.problem());
            }
            return Optional.of(subject + " is not ready: "
                    + failed.problem().lines().findFirst().orElseThrow());
        }
        return Optional.empty();
    }

    /** Returns the error for an application that does not fit its scenario, with the end of its log. */
    RuntimeException error(String problem) {
        return failure(problem + "\n" + logTail());
    }

    /** Returns that error for a problem that already has the relevant log. */
    RuntimeException failure(String problem) {
        return run.stop().isRequested()
                ? new StoppedException("stopped before the application had been tested; there is nothing to check")
                : new ScenarioException(run.scenario().name(), problem);
    }

    /** Returns the end of one log, preferably that of an instance that has exited or does not consume. */
    String logTail() {
        var consuming = activity().snapshot().consuming();
        return deployment.all().stream()
                .min(Comparator.comparing((ApplicationInstance instance) -> instance.starts() == 0)
                        .thenComparingInt(instance -> -instance.failures())
                        .thenComparing(ApplicationInstance::isAlive)
                        .thenComparing(instance -> consuming.contains(instance.name()))
                        .thenComparing(ApplicationInstance::age))
                .orElseThrow()
                .logTail();
    }

    /** Returns the time on the run's monotonic clock. */
    Duration now() {
        return Duration.ofNanos(run.clock().nanoTime());
    }

    @Override
    public void close() {
        try (topics) {
            deployment.close();
        }
    }
}
