package io.sunder.harness.cli.up;

import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.fault.nemesis.InjectedFault;
import io.sunder.harness.fault.nemesis.ScheduleReader;
import io.sunder.harness.fault.node.StopFault;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.run.observe.Observer;
import io.sunder.harness.run.phase.RunListener.LiveRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.event.NemesisEvent;
import io.sunder.histories.history.event.NemesisEvent.NoteKind;
import io.sunder.workloads.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes the commands of {@code sunder fault}: inject a fault, heal, restart, status and quit. Thread-safe. */
public final class ControlCommands {
    static final String HELP = """
            kill 'leader(orders-0)'  inject a fault (see 'sunder list faults')
            pause 2 for 5s           inject a fault, and heal it after 5 s
            heal [ID]                heal all faults, or one
            restart NODE             start a node that is down, or restart it
            status [TOPIC]           show nodes, faults and leaders
            quit                     heal, check, and stop the cluster""".indent(10).stripTrailing();

    private static final Pattern PLAIN = Pattern.compile("([a-z-]+):?\\s+(.+?)(?:\\s+for\\s+(\\S+))?");
    private static final Pattern PARTITION = Pattern.compile("([A-Za-z0-9._-]+)-([0-9]+)\\b");
    private static final int MAX_POLLS = 15;

    /** The commands that inject nothing. A heal that fails is in the history already. */
    private static final Set<String> WITHOUT_FAULT = Set.of("help", "status", "heal", "quit");

    /** The outcome of a command. */
    public enum Status {
        DONE,
        INVALID,
        FAILED
    }

    /** The reply to a command. */
    public record Reply(Status status, String text) {}

    private final LiveRun live;
    private final Clock clock;
    private final AtomicInteger faults = new AtomicInteger();
    private volatile boolean quitRequested;

    ControlCommands(LiveRun live, Clock clock) {
        this.live = live;
        this.clock = clock;
    }

    boolean quitRequested() {
        return quitRequested;
    }

    /** Executes a command, and returns when it has completed. */
    Reply execute(String command) {
        Reply reply = attempt(command);
        untested(command, reply).ifPresent(live.history()::record);
        return reply;
    }

    /**
     * Returns a note for the history if the command requested a fault that was not injected. The note keeps the run
     * from passing even if a script ignores the reply.
     */
    static Optional<NemesisEvent.Note> untested(String command, Reply reply) {
        String word = command.strip().split("\\s+", 2)[0];
        if (reply.status() == Status.DONE || WITHOUT_FAULT.contains(word)) {
            return Optional.empty();
        }
        String problem = "'sunder fault " + SecretSettings.maskedText(command.strip()) + "' was not carried out";
        return Optional.of(new NemesisEvent.Note(NoteKind.UNTESTED, List.of(problem)));
    }

    private Reply attempt(String command) {
        String[] tokens = command.strip().split("\\s+", 2);
        Optional<String> argument = Arrays.stream(tokens).skip(1).findFirst();
        try {
            return new Reply(
                    Status.DONE,
                    switch (tokens[0]) {
                        case "help" -> HELP;
                        case "status" -> status(argument);
                        case "heal" -> heal(argument);
                        case "restart" -> restart(argument);
                        case "quit" -> {
                            quitRequested = true;
                            yield "healing, checking, and stopping the cluster";
                        }
                        default -> inject(command.strip());
                    });
        } catch (ScenarioException | IllegalArgumentException e) {
            return new Reply(Status.INVALID, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply(Status.FAILED, "the run has ended");
        } catch (RuntimeException e) {
            return new Reply(Status.FAILED, String.valueOf(e.getMessage()));
        }
    }

    /** Converts a command such as {@code pause 2 for 5s} to YAML. Text that starts with a brace is YAML already. */
    private static String yaml(String command) {
        if (command.startsWith("{")) {
            return command;
        }
        Matcher plain = PLAIN.matcher(command);
        if (!plain.matches()) {
            throw new IllegalArgumentException(
                    "'" + command + "' is not a complete command; the commands are:\n" + HELP);
        }
        return "{" + plain.group(1) + ": " + plain.group(2) + (plain.group(3) == null ? "" : ", for: " + plain.group(3))
                + "}";
    }

    private String inject(String command) throws InterruptedException {
        return "injected " + describe(live.nemesis().inject(parse(command)));
    }

    private FaultSpec parse(String command) throws InterruptedException {
        String text = yaml(command);
        Scenario scenario = live.scenario();
        List<TopicSpec> topics = new ArrayList<>(scenario.topics());
        for (Matcher named = PARTITION.matcher(text); named.find(); ) {
            if (!scenario.partitions().contains(named.group())
                    && !namesNodes(text, named)
                    && exists(named.group(1), named.group())) {
                topics.add(new TopicSpec(named.group(1), Integer.parseInt(named.group(2)) + 1, 1, List.of(), Map.of()));
            }
        }
        return ScheduleReader.readOne(nextId(), text, scenario.inRun(topics).names());
    }

    private String nextId() {
        return "manual-" + faults.incrementAndGet();
    }

    /** Heals the faults that keep the selected nodes down. If all of them are up, shuts them down and starts them. */
    private String restart(Optional<String> nodes) throws InterruptedException {
        String selector = nodes.orElseThrow(
                () -> new IllegalArgumentException("name the node, such as 'restart 2' or 'restart leader(orders-0)'"));
        FaultSpec stop = parse("{stop: " + selector + "}");
        List<Integer> ids = ((StopFault) stop.fault())
                .nodes()
                .resolve(
                        live.roles(),
                        clock.random(live.scenario().seed(), stop.id().hashCode()));
        List<String> causes = live.cluster().nodes().stream()
                .filter(node -> ids.contains(node.id()))
                .flatMap(node -> causeOfState(node).stream())
                .map(InjectedFault::id)
                .distinct()
                .toList();
        if (!causes.isEmpty()) {
            return heal(causes);
        }
        InjectedFault stopped = live.nemesis().inject(stop);
        heal(List.of(stopped.id()));
        return "restarted " + String.join(" ", stopped.targets());
    }

    /** Returns the active fault because of which a node is down or paused. */
    private Optional<InjectedFault> causeOfState(Node node) {
        NodeState state = live.cluster().state(node.id());
        return active().filter(fault -> fault.targets().contains(node.name()))
                .filter(injected -> injected.fault()
                        .filter(fault -> state == NodeState.PAUSED
                                ? fault.declaration().effects().include(Effect.PAUSE)
                                : state == NodeState.STOPPED && fault.kind().terminatesNodes())
                        .isPresent())
                .findFirst();
    }

    /** Returns a text such as {@code broker-2 killed (manual-1)}. */
    private String describe(Node node) {
        Optional<InjectedFault> cause = causeOfState(node);
        boolean killed = cause.flatMap(InjectedFault::fault)
                .filter(fault -> fault.declaration().effects().include(Effect.CRASH))
                .isPresent();
        String state = switch (live.cluster().state(node.id())) {
            case RUNNING -> "running";
            case PAUSED -> "paused";
            case STOPPED -> killed ? "killed" : "shut down";
            case CRASHED -> "crashed";
        };
        return node.name() + " " + state
                + cause.map(fault -> " (" + fault.id() + ")").orElse("");
    }

    /**
     * Returns whether a match of {@link #PARTITION} is a node or a link, such as {@code broker-1} or {@code 2-to-1}.
     */
    private static boolean namesNodes(String text, Matcher named) {
        boolean isArgument = text.startsWith("(", named.start() - 1) && !text.startsWith("not(", named.start() - 4);
        return !isArgument
                && (Node.idOf(named.group()).isPresent() || named.group().contains(LinkNames.TO));
    }

    /** Starts watching a topic, and waits briefly for the partition to appear. The topic may have just been created. */
    private boolean exists(String topic, String partition) throws InterruptedException {
        live.observer().watch(topic);
        for (int poll = 0;
                poll < MAX_POLLS && live.observer().partition(partition).isEmpty();
                poll++) {
            clock.sleep(Observer.INTERVAL.toNanos());
        }
        return live.observer().partition(partition).isPresent();
    }

    private String heal(Optional<String> id) {
        List<String> ids = active().map(InjectedFault::id)
                .filter(one -> id.orElse(one).equals(one))
                .toList();
        if (ids.isEmpty() && id.isPresent()) {
            throw new IllegalArgumentException(
                    "no fault '" + id.get() + "' is active; 'status' lists the active faults");
        }
        return heal(ids);
    }

    private String heal(List<String> ids) {
        ids.forEach(live.nemesis()::heal);
        for (InjectedFault fault : live.nemesis().injected()) {
            if (ids.contains(fault.id())
                    && (fault.ended().isEmpty() || fault.problem().isPresent())) {
                throw new IllegalStateException(
                        describe(fault) + " is not healed: " + fault.problem().orElse("healing will be retried"));
            }
        }
        return ids.isEmpty() ? "no fault is active" : "healed " + String.join(", ", ids);
    }

    private String status(Optional<String> topic) throws InterruptedException {
        if (topic.isPresent() && !exists(topic.get(), topic.get() + "-0")) {
            throw new IllegalArgumentException("unknown topic '" + topic.get() + "'");
        }
        List<String> lines =
                new ArrayList<>(List.of("bootstrap " + live.cluster().bootstrapServers()));
        lines.add("nodes     "
                + live.cluster().nodes().stream().map(this::describe).collect(Collectors.joining(", ")));
        active().forEach(fault -> lines.add(
                "fault     " + describe(fault) + "; " + fault.witness().orElse("no effect seen yet")));
        live.observer().view().partitions().forEach((partition, reported) -> {
            if (topic.isEmpty() || PartitionName.topicOf(partition).equals(topic.get())) {
                OptionalInt leader = reported.state().leader();
                lines.add("partition " + partition + ": "
                        + (leader.isPresent() ? "leader " + leader.getAsInt() : "no leader") + ", ISR "
                        + reported.state().isr() + " of " + reported.state().replicas());
            }
        });
        return String.join("\n", lines);
    }

    private Stream<InjectedFault> active() {
        return live.nemesis().injected().stream().filter(fault -> fault.ended().isEmpty());
    }

    private static String describe(InjectedFault fault) {
        return fault.id() + ": " + fault.kind() + " " + LinkNames.printed(String.join(" ", fault.targets()));
    }
}
