package io.sunder.harness.up;

import io.sunder.harness.nemesis.FaultSpec;
import io.sunder.harness.nemesis.ScheduleReader;
import io.sunder.harness.nemesis.StruckFault;
import io.sunder.harness.run.Observer;
import io.sunder.harness.run.Script.LiveRun;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.workloads.client.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a person can tell a run in one line: strike a fault, heal, show the state, quit. Thread-safe. */
public final class Orders {
    static final String HELP = """
            kill leader(orders-0)    any of 'sunder list faults'; add 'for 5s' to have it healed then
            heal [ID]                all faults, or one
            status [TOPIC]           nodes, faults, leaders
            quit                     heal, check, and stop the cluster""".indent(10).stripTrailing();

    private static final Pattern PLAIN = Pattern.compile("([a-z-]+):?\\s+(.+?)(?:\\s+for\\s+(\\S+))?");
    private static final Pattern KEY = Pattern.compile("([A-Za-z0-9._-]+)-([0-9]+)\\b");
    private static final int LOOKS = 15;

    /** How an order went. */
    public enum Obeyed {
        DONE,
        NOT_UNDERSTOOD,
        FAILED
    }

    /** What is said to whoever gave an order. */
    public record Reply(Obeyed how, String text) {}

    private final LiveRun live;
    private final Clock clock;
    private final AtomicInteger faults = new AtomicInteger();
    private volatile boolean quits;

    Orders(LiveRun live, Clock clock) {
        this.live = live;
        this.clock = clock;
    }

    boolean quits() {
        return quits;
    }

    /** Returns when it is carried out. */
    Reply obey(String order) {
        String[] words = order.strip().split("\\s+", 2);
        Optional<String> argument = Arrays.stream(words).skip(1).findFirst();
        try {
            return new Reply(
                    Obeyed.DONE,
                    switch (words[0]) {
                        case "help" -> HELP;
                        case "status" -> status(argument);
                        case "heal" -> heal(argument);
                        case "quit" -> {
                            quits = true;
                            yield "healing, checking, and stopping the cluster";
                        }
                        default -> strike(order.strip());
                    });
        } catch (ScenarioException | IllegalArgumentException e) {
            return new Reply(Obeyed.NOT_UNDERSTOOD, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply(Obeyed.FAILED, "the run is over");
        } catch (RuntimeException e) {
            return new Reply(Obeyed.FAILED, String.valueOf(e.getMessage()));
        }
    }

    /** {@code pause 2 for 5s} as a scenario has it; what begins with a brace is written so already. */
    private static String yaml(String order) {
        if (order.startsWith("{")) {
            return order;
        }
        Matcher plain = PLAIN.matcher(order);
        if (!plain.matches()) {
            throw new IllegalArgumentException("'" + order + "' is no whole order; try:\n" + HELP);
        }
        return "{" + plain.group(1) + ": " + plain.group(2) + (plain.group(3) == null ? "" : ", for: " + plain.group(3))
                + "}";
    }

    private String strike(String order) throws InterruptedException {
        String text = yaml(order);
        Scenario scenario = live.scenario();
        List<TopicSpec> topics = new ArrayList<>(scenario.topics());
        for (Matcher named = KEY.matcher(text); named.find(); ) {
            if (!scenario.keys().contains(named.group()) && exists(named.group(1), named.group())) {
                topics.add(new TopicSpec(named.group(1), Integer.parseInt(named.group(2)) + 1, 1, List.of(), Map.of()));
            }
        }
        FaultSpec spec = ScheduleReader.readOne(
                "by-hand-" + faults.incrementAndGet(),
                text,
                scenario.withTopics(topics).names());
        return "struck " + words(live.nemesis().strike(spec));
    }

    /** The user may have made the topic a moment ago. From now on it is watched, so that its roles are known. */
    private boolean exists(String topic, String key) throws InterruptedException {
        live.observer().watch(topic);
        for (int look = 0; look < LOOKS && live.observer().partition(key).isEmpty(); look++) {
            clock.sleep(Observer.INTERVAL.toNanos());
        }
        return live.observer().partition(key).isPresent();
    }

    private String heal(Optional<String> id) {
        List<String> ids = active().map(StruckFault::id)
                .filter(one -> id.orElse(one).equals(one))
                .toList();
        if (ids.isEmpty() && id.isPresent()) {
            throw new IllegalArgumentException("no fault '" + id.get() + "' is on; 'status' shows which are");
        }
        ids.forEach(live.nemesis()::heal);
        for (StruckFault fault : live.nemesis().struck()) {
            if (ids.contains(fault.id())
                    && (fault.ended().isEmpty() || fault.problem().isPresent())) {
                throw new IllegalStateException(
                        words(fault) + " is not healed: " + fault.problem().orElse("it is tried again"));
            }
        }
        return ids.isEmpty() ? "no fault is on" : "healed " + String.join(", ", ids);
    }

    private String status(Optional<String> topic) throws InterruptedException {
        if (topic.isPresent() && !exists(topic.get(), topic.get() + "-0")) {
            throw new IllegalArgumentException("no broker knows a topic '" + topic.get() + "'");
        }
        List<String> lines =
                new ArrayList<>(List.of("bootstrap " + live.cluster().bootstrapServers()));
        lines.add("nodes     "
                + live.cluster().nodes().stream()
                        .map(node -> node.name() + " "
                                + live.cluster().state(node.id()).name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", ")));
        active().forEach(fault ->
                lines.add("fault     " + words(fault) + "; " + fault.witness().orElse("no effect seen yet")));
        live.observer().view().partitions().forEach((key, said) -> {
            if (topic.isEmpty() || key.substring(0, key.lastIndexOf('-')).equals(topic.get())) {
                OptionalInt leader = said.state().leader();
                lines.add("partition " + key + ": " + (leader.isPresent() ? "leader " + leader.getAsInt() : "no leader")
                        + ", ISR " + said.state().isr() + " of " + said.state().replicas());
            }
        });
        return String.join("\n", lines);
    }

    private Stream<StruckFault> active() {
        return live.nemesis().struck().stream().filter(fault -> fault.ended().isEmpty());
    }

    private static String words(StruckFault fault) {
        return fault.id() + ": " + fault.kind() + " " + String.join(" ", fault.targets());
    }
}
