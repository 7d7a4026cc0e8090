package io.sunder.harness.up;

import io.sunder.harness.cluster.OrphanGuard;
import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.report.Console;
import io.sunder.harness.run.Interruption;
import io.sunder.harness.run.RunDirectory;
import io.sunder.harness.run.RunException;
import io.sunder.harness.run.Script;
import io.sunder.harness.run.Script.LiveRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.client.ClientDefaults;
import io.sunder.workloads.client.Clock;
import io.sunder.workloads.client.RecordedClients.KafkaClients;
import io.sunder.workloads.workload.Workload;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a run going until the user's command ends, or until it is told to quit. The scenario's topics are the user's, so that its faults
 * aim at the user's records. The workload goes to copies of them: faults need traffic to show an effect, and a record of the user's
 * among its own would be a phantom.
 */
public final class UpScript implements Script, AutoCloseable {
    private static final String COPY = "sunder-";
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** A command may be over before the workload has done anything; it gets so long for that. */
    private static final Duration OVERTIME = Duration.ofSeconds(10);

    private final Scenario users;
    private final List<String> command;
    private final Console console;
    private final Interruption stop;
    private final Clock clock;
    private final List<String> problems = new ArrayList<>();

    private Optional<RunDirectory> directory = Optional.empty();
    private Optional<Parts> parts = Optional.empty();
    private Optional<Process> process = Optional.empty();
    private Optional<OrphanGuard> guard = Optional.empty();
    private boolean pastLimit;
    private boolean failed;

    private record Parts(LiveRun live, Orders orders, OrderSocket socket, AppendedEvents events) {}

    /** @param command a program and its arguments; empty to take orders from standard input instead */
    public UpScript(Scenario users, List<String> command, Console console, Interruption stop, Clock clock) {
        this.users = users;
        this.command = List.copyOf(command);
        this.console = console;
        this.stop = stop;
        this.clock = clock;
    }

    /** The scenario to run with this script. How much is sent depends on how long the user takes, so no amount is demanded. */
    public Scenario scenario() {
        Stream<TopicSpec> copies = users.topics().stream()
                .map(topic -> new TopicSpec(
                        copyName(topic.name()),
                        topic.partitions(),
                        topic.replicationFactor(),
                        topic.replicas(),
                        topic.config()));
        Scenario.Limits limits = users.limits();
        return users.withTopics(Stream.concat(users.topics().stream(), copies).toList())
                .withLimits(new Scenario.Limits(limits.time(), limits.recovery(), 1, limits.unavailable()));
    }

    private static String copyName(String topic) {
        if (topic.startsWith(COPY)) {
            throw new ScenarioException(
                    "topic '" + topic + "'",
                    0,
                    0,
                    "'sunder up' keeps names with " + COPY + " for its own workload; choose another");
        }
        return COPY + topic;
    }

    @Override
    public Scenario ofWorkload(Scenario whole) {
        return whole.withTopics(whole.topics().stream()
                .filter(topic -> topic.name().startsWith(COPY))
                .toList());
    }

    @Override
    public boolean showsProgress() {
        return false;
    }

    @Override
    public void created(RunDirectory made) {
        directory = Optional.of(made);
    }

    @Override
    public void begun(LiveRun live) {
        Path folder = directory.orElseThrow().path();
        Path appended = folder.resolve("appended.jsonl");
        Orders orders = new Orders(live, clock);
        console.say("topics    " + users.topics().stream().map(TopicSpec::name).collect(Collectors.joining(", "))
                + " for you; Sunder's clients use " + COPY + "*");
        try {
            AppendedEvents events = new AppendedEvents(appended, users.keys(), live.history(), clock);
            parts = Optional.of(new Parts(live, orders, new OrderSocket(folder, orders::obey), events));
            if (command.isEmpty()) {
                console.say(
                        "up        type an order, or give it to 'sunder fault' in another terminal:\n" + Orders.HELP);
                Thread keyboard = new Thread(() -> listen(orders), "keyboard");
                keyboard.setDaemon(true);
                keyboard.start();
            } else {
                console.say("command   " + String.join(" ", command));
                ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
                builder.environment()
                        .putAll(Map.of(
                                "SUNDER_BOOTSTRAP",
                                live.cluster().bootstrapServers(),
                                "SUNDER_HISTORY",
                                appended.toString(),
                                "SUNDER_RUN",
                                folder.toString()));
                guard = Optional.of(new OrphanGuard(folder.toAbsolutePath().toString()));
                builder.environment().putAll(guard.get().environment());
                process = Optional.of(builder.start());
            }
        } catch (IOException e) {
            throw new RunException("the cluster can't be handed over: " + e.getMessage(), e);
        }
    }

    /** The end of the input is no order: a script may well have started this without any. */
    private void listen(Orders orders) {
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                .lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> console.say(orders.obey(line).text()));
    }

    @Override
    public boolean isOver(Duration elapsed) {
        LiveRun live = parts.orElseThrow().live();
        if (!pastLimit
                && elapsed.compareTo(users.limits().time()) >= 0
                && !live.scenario().faults().isEmpty()) {
            pastLimit = true;
            live.scenario().faults().forEach(fault -> live.nemesis().heal(fault.id()));
            console.event(elapsed, "note    the scenario's time limit has passed; the cluster stays up");
        }
        boolean done = parts.get().orders().quits()
                || process.filter(running -> !running.isAlive()).isPresent();
        return done && (live.progress().acknowledged() > 0 || elapsed.compareTo(OVERTIME) > 0);
    }

    @Override
    public void ending(Duration elapsed) {
        Parts now = parts.orElseThrow();
        now.socket().close();
        if (!stop.isAsked()) {
            List<String> waiting = now.live().nemesis().callOff();
            if (!waiting.isEmpty()) {
                problems.add("ended after " + elapsed.toSeconds() + " s, before these faults had begun: "
                        + String.join(", ", waiting));
            } else if (!now.live().scenario().faults().stream().allMatch(FaultSpec::atStart)
                    && now.live().nemesis().struck().stream()
                            .allMatch(fault -> fault.fault().isEmpty())) {
                problems.add("ended after " + elapsed.toSeconds() + " s, before any fault had begun");
            }
            process.ifPresent(this::judge);
        }
        endCommand();
    }

    private void judge(Process ran) {
        if (ran.isAlive()) {
            problems.add("'quit' came before the command had ended");
        } else if (ran.exitValue() != 0) {
            failed = true;
            problems.add("the command failed with exit code " + ran.exitValue());
        }
    }

    private void endCommand() {
        process.filter(Process::isAlive).ifPresent(running -> {
            List<ProcessHandle> started = Stream.concat(Stream.of(running.toHandle()), running.descendants())
                    .toList();
            started.forEach(ProcessHandle::destroy);
            running.onExit()
                    .completeOnTimeout(running, GRACE.toMillis(), TimeUnit.MILLISECONDS)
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
        Parts now = parts.orElseThrow();
        Map<String, String> given = new HashMap<>(now.live().cluster().security());
        given.putAll(users.workload().get(Workload.CONSUMER));
        Map<String, Object> properties = ClientDefaults.consumer(
                now.live().cluster().bootstrapServers(), "sunder-final-appended", given, Optional.empty());
        problems.addAll(now.events()
                .finish(
                        () -> KafkaClients.network().consumer(properties),
                        now.live().firstOffsets(),
                        stop.isAsked() ? GRACE : users.limits().recovery()));
        console.say(
                now.events().count() == 0
                        ? "appended  no events: the verdict is about Sunder's own clients only"
                        : String.format(
                                Locale.ROOT,
                                "appended  %,d events of yours are in the history",
                                now.events().count()));
        return problems;
    }

    /** Whether the command ended by itself, with another exit code than 0. */
    public boolean commandFailed() {
        return failed;
    }

    @Override
    public void close() {
        endCommand();
        parts.ifPresent(now -> {
            now.socket().close();
            now.events().close();
        });
    }
}
