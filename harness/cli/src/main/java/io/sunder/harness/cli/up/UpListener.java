package io.sunder.harness.cli.up;

import io.sunder.harness.broker.KafkaConfiguration;
import io.sunder.harness.cluster.ClientAccess;
import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.io.console.Console;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.phase.RunListener;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import io.sunder.harness.run.plan.ExternalClients;
import io.sunder.harness.run.plan.Interruption;
import io.sunder.harness.runtime.process.OrphanGuard;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Warning.Advice;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.time.Clock;
import io.sunder.workloads.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/**
 * Keeps a run alive until the user's command exits or {@code quit} is received. The scenario's topics belong to the
 * user, so that its faults target the user's records. The workload uses copies of these topics: faults need traffic to
 * show an effect, and the user's records would be phantoms in the workload's topics.
 */
public final class UpListener implements RunListener, AutoCloseable {
    private static final String COPY_PREFIX = "sunder-";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** How long to wait for the workload's first acknowledgement if the command exits before it. */
    private static final Duration FIRST_ACK_TIMEOUT = Duration.ofSeconds(10);

    private final Scenario userScenario;
    private final List<String> command;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private final List<String> problems = new ArrayList<>();

    private Optional<RunDirectory> directory = Optional.empty();
    private Optional<Parts> parts = Optional.empty();

    /** A private file outside the run directory, with the properties for TLS and SASL. */
    private volatile Optional<Path> clientConfig = Optional.empty();

    private Optional<Process> process = Optional.empty();
    private Optional<OrphanGuard> guard = Optional.empty();
    private boolean pastLimit;
    private OptionalInt exitCode = OptionalInt.empty();

    private record Parts(LiveRun live, ControlCommands commands, ControlSocket socket, AppendedEvents events) {}

    /** Creates the listener. {@code command} is a program and its arguments, or empty to wait for {@code quit}. */
    public UpListener(Scenario userScenario, List<String> command, Console console, Interruption stop, Clock clock) {
        this.userScenario = userScenario;
        this.command = List.copyOf(command);
        this.console = console;
        this.stop = stop;
        this.clock = clock;
    }

    /** Returns the scenario to run. It requires only one acknowledged record, since the user decides the duration. */
    public Scenario scenario() {
        if (userScenario.topics().stream().anyMatch(TopicSpec::unique) && !userScenario.startsNodes()) {
            throw new ScenarioException(
                    userScenario.name(),
                    "its topics would get names that are unique to the run, which your programs cannot know;"
                            + " on an existing cluster, 'sunder up' needs a file that lists their 'topics'");
        }
        Stream<TopicSpec> copies = userScenario.topics().stream()
                .map(topic -> new TopicSpec(
                                copyName(topic.name()),
                                topic.partitions(),
                                topic.replicationFactor(),
                                topic.replicas(),
                                topic.config())
                        .withUnique(!userScenario.startsNodes()));
        return userScenario
                .document()
                .withTopics(
                        Stream.concat(userScenario.topics().stream(), copies).toList())
                .with("min-acknowledged", 1)
                .compile();
    }

    private static String copyName(String topic) {
        if (topic.startsWith(COPY_PREFIX)) {
            throw new ScenarioException(
                    "topic '" + topic + "'",
                    "'sunder up' reserves the prefix " + COPY_PREFIX + " for its own workload; choose another name");
        }
        return COPY_PREFIX + topic;
    }

    @Override
    public void created(RunDirectory runDirectory) {
        directory = Optional.of(runDirectory);
    }

    @Override
    public void started(LiveRun live) {
        Path runPath = directory.orElseThrow().path();
        Path appended = runPath.resolve("appended.jsonl");
        ControlCommands commands = new ControlCommands(live, clock);
        console.endPhase();
        console.print("topics    "
                + userScenario.topics().stream().map(TopicSpec::name).collect(Collectors.joining(", "))
                + " for you; Sunder's clients use " + COPY_PREFIX + "*");
        try {
            ClientAccess access = new ClientAccess(
                    live.cluster().bootstrapServers(), live.cluster().security());
            if (!access.security().isEmpty()) {
                clientConfig = Optional.of(Files.createTempFile("sunder-client", ".properties"));
                Files.writeString(clientConfig.get(), KafkaConfiguration.text(access.properties()));
                console.print("security  the properties for your clients are in " + clientConfig.get());
            }
            AppendedEvents events = new AppendedEvents(appended, userScenario.partitions(), live.history(), clock);
            parts = Optional.of(new Parts(live, commands, new ControlSocket(runPath, commands::execute), events));
            if (command.isEmpty()) {
                printUsage(runPath);
            } else {
                console.print("command   " + SecretSettings.maskedText(String.join(" ", command)));
                ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
                Map<String, String> environment = builder.environment();
                environment.putAll(access.environment());
                clientConfig.ifPresent(file -> environment.put("SUNDER_CLIENT_CONFIG", file.toString()));
                environment.put("SUNDER_HISTORY", appended.toString());
                environment.put("SUNDER_RUN", runPath.toString());
                guard = Optional.of(OrphanGuard.start());
                environment.putAll(guard.get().environment());
                process = Optional.of(builder.start());
            }
        } catch (IOException e) {
            throw new RunException("cannot start the command or the control socket: " + e.getMessage(), e);
        }
    }

    private void printUsage(Path runPath) {
        console.print(
                "up        in another terminal, run 'sunder fault COMMAND' with one of:\n" + ControlCommands.HELP);
        console.print("          If it finds no cluster, or several, add --store " + runPath);
        console.print("stop      'sunder fault quit'; after Ctrl-C, the verdict is unknown at best");
    }

    /** Returns the user's clients, which have the topics of the user's scenario. A command must give some evidence. */
    public ExternalClients clients() {
        return new ExternalClients(
                userScenario.topics().stream().map(TopicSpec::name).toList(),
                !command.isEmpty(),
                () -> !command.isEmpty() && describeAppended().isEmpty(),
                () -> true,
                false);
    }

    @Override
    public boolean isOver(Duration elapsed) {
        LiveRun live = parts.orElseThrow().live();
        if (!pastLimit
                && elapsed.compareTo(userScenario.limits().time()) >= 0
                && !live.scenario().faults().isEmpty()) {
            pastLimit = true;
            live.scenario().faults().forEach(fault -> live.nemesis().heal(fault.id()));
            console.note(elapsed, Advice.METHOD.of("the scenario's time limit has passed; the cluster stays up"));
        }
        boolean done = parts.get().commands().quitRequested()
                || process.filter(running -> !running.isAlive()).isPresent();
        return done && (live.progress().acknowledged() > 0 || elapsed.compareTo(FIRST_ACK_TIMEOUT) > 0);
    }

    @Override
    public void ending(Duration elapsed) {
        Parts current = parts.orElseThrow();
        current.socket().close();
        if (!stop.isRequested()) {
            List<String> waiting = current.live().nemesis().cancelPending();
            if (!waiting.isEmpty()) {
                problems.add("ended after " + elapsed.toSeconds() + " s, before these faults were injected: "
                        + String.join(", ", waiting));
            } else if (!current.live().scenario().faults().stream().allMatch(FaultSpec::atStart)
                    && current.live().nemesis().injected().stream()
                            .allMatch(fault -> fault.fault().isEmpty())) {
                problems.add("ended after " + elapsed.toSeconds() + " s, before any fault was injected");
            }
            process.ifPresent(this::checkExit);
        }
        terminateCommand();
    }

    private void checkExit(Process commandProcess) {
        if (commandProcess.isAlive()) {
            problems.add("'quit' was received before the command had exited");
            return;
        }
        exitCode = OptionalInt.of(commandProcess.exitValue());
        // A failed command also keeps the history from being valid, since it may have left its work undone.
        ofCommand(commandProcess.exitValue()).ifPresent(failed -> problems.add(failed.reason()));
    }

    private void terminateCommand() {
        process.filter(Process::isAlive).ifPresent(running -> {
            List<ProcessHandle> started = Stream.concat(Stream.of(running.toHandle()), running.descendants())
                    .toList();
            started.forEach(ProcessHandle::destroy);
            running.onExit()
                    .completeOnTimeout(running, STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            started.forEach(ProcessHandle::destroyForcibly);
        });
        guard.ifPresent(OrphanGuard::close);
    }

    @Override
    public Duration length(Duration limit, Duration elapsed) {
        return elapsed;
    }

    @Override
    public List<String> conclude() throws InterruptedException {
        LiveRun live = parts.orElseThrow().live();
        AppendedEvents events = parts.orElseThrow().events();
        Map<String, String> overrides = new HashMap<>(live.cluster().security());
        overrides.putAll(userScenario.workload().get(Workload.CONSUMER));
        Map<String, Object> properties =
                ClientDefaults.finalReader(live.cluster().bootstrapServers(), "sunder-final-appended", overrides);
        Duration timeout =
                stop.isRequested() ? STOP_TIMEOUT : userScenario.limits().recovery();
        problems.addAll(events.finish(() -> KafkaClients.network().consumer(properties), live.firstOffsets(), timeout));
        return problems;
    }

    /** Describes the events that the user's programs have appended, if there are any. */
    public Optional<String> describeAppended() {
        return parts.map(Parts::events)
                .filter(events -> events.count() > 0)
                .map(events -> String.format(Locale.ROOT, "%,d events of yours are in the history", events.count()));
    }

    /** Returns what was asked of the run, once it has this verdict. */
    public List<Criterion> criteria(Verdict verdict) {
        return criteria(verdict, exitCode);
    }

    /**
     * Returns the criteria of a run and its command. The verdict includes the faults that were never injected.
     *
     * @param exitCode empty if there is no command, or it did not exit on its own
     */
    static List<Criterion> criteria(Verdict verdict, OptionalInt exitCode) {
        List<Criterion> criteria = new ArrayList<>(List.of(RunCriterion.of(verdict)));
        exitCode.ifPresent(code -> ofCommand(code).ifPresent(criteria::add));
        return criteria;
    }

    private static Optional<Criterion> ofCommand(int exitCode) {
        return exitCode == 0
                ? Optional.empty()
                : Optional.of(new Criterion.Check("the command failed with exit code " + exitCode, 1, 1));
    }

    @Override
    public void close() {
        terminateCommand();
        clientConfig.ifPresent(file -> FileUtils.deleteQuietly(file.toFile()));
        parts.ifPresent(current -> {
            current.socket().close();
            current.events().close();
        });
    }
}
