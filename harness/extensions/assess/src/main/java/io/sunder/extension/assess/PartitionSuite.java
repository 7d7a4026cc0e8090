package io.sunder.extension.assess;

import io.sunder.extension.assess.Cuts.Party;
import io.sunder.extension.assess.input.Configuration;
import io.sunder.harness.broker.Node;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.TopicSpec;
import io.sunder.harness.scenario.UncheckedSettings;
import io.sunder.workloads.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Generates a scenario for each of the {@link Cuts}. No condition can say that a partition has had no effect, so each
 * lasts as long as the configuration's timeouts need.
 *
 * @param directed whether each direction is blocked by itself
 */
record PartitionSuite(String name, boolean directed) implements Suite {
    /** The time in which clients use the cluster after it has reacted. */
    private static final Duration IN_USE = Duration.ofSeconds(3);

    @Override
    public String description() {
        return directed
                ? "As partitions, but each direction is blocked or not: 2,111 ways that end with a heal"
                : "Every way to cut a leader, two followers and the controller apart: 39 with a heal, 63 with a kill";
    }

    @Override
    public Optional<Grouping> grouping() {
        return Optional.of(new Cuts(directed));
    }

    @Override
    public Scenarios scenarios(List<Path> files, Function<ScenarioDocument, Scenario> options) {
        SuiteBuilder suite = new SuiteBuilder(files, options, Map.of());
        Scenario all = suite.configuration.scenario();
        suite.leaveOut("partitions that cut clients off, or that change while they last");
        if (all.cluster().controllers() > 1) {
            suite.leaveOut("partitions within the quorum; 'the controller' is all "
                    + all.cluster().controllers() + " voters");
        }
        boolean combined = new Settings(all).isCombined();
        if (combined) {
            suite.leaveOut("partitions of combined nodes; the controllers have their own processes");
        }
        if (Timeouts.reaction(all).compareTo(FailureScenario.MAX_EXTENSION) > 0) {
            throw new UsageException(
                    "the configured timeouts are too long for the suite " + name + " to wait for; lower them");
        }
        for (TopicSpec topic : all.topics()) {
            Scenario one =
                    Trial.only(topic.withPartitions(1), suite.configuration).scenario();
            add(Placement.assign(combined ? FailureScenario.separated(one) : one, List.of()), suite);
        }
        return suite.build();
    }

    private void add(Scenario cluster, SuiteBuilder suite) {
        TopicSpec topic = cluster.topics().getFirst();
        List<Integer> replicas = topic.replicas().getFirst();
        List<Party> roles = List.of(Party.LEADER, Party.A, Party.B);
        Map<Party, List<Integer>> nodes = new EnumMap<>(Party.class);
        IntStream.range(0, Math.min(roles.size(), replicas.size()))
                .forEach(i -> nodes.put(roles.get(i), List.of(replicas.get(i))));
        int brokers = cluster.cluster().brokers();
        if (brokers > nodes.size()) {
            suite.leaveOut("partitions of more than " + nodes.size() + " of the " + brokers + " brokers, for "
                    + topic.name() + "; the others reach all nodes");
        }
        nodes.put(
                Party.CONTROLLER,
                IntStream.range(0, cluster.cluster().controllers())
                        .mapToObj(i -> Node.FIRST_CONTROLLER + i)
                        .toList());
        ScenarioDocument base = cluster.inFull()
                .without("time-limit")
                .with("after-last-heal", IN_USE)
                .with("workload." + Workload.IDLE_PARTITIONS.key(), brokers)
                .adding(UncheckedSettings.KEY, FailureScenario.replacedDefaults(cluster));
        // A broker with ephemeral storage loses its disk when it is killed.
        String death = suite.configuration.has(Configuration.Property.EPHEMERAL_BROKERS) ? "wipe" : "kill";
        Cuts cuts = new Cuts(directed);
        for (boolean leaderDies : directed ? List.of(false) : List.of(false, true)) {
            for (int partition : cuts.all(nodes.keySet(), !leaderDies)) {
                List<Object> steps = new ArrayList<>();
                steps.add(Map.of("wait", Map.of("acked", 100)));
                steps.add(Map.of("wait", Map.of("leader", replicas.getFirst())));
                replicas.stream().skip(1).forEach(id -> steps.add(Map.of("wait", Map.of("in-isr", id))));
                steps.addAll(faults(cuts, partition, nodes));
                steps.add(Map.of("wait", Timeouts.reaction(cluster).plus(IN_USE)));
                if (leaderDies) {
                    steps.add(Map.of(death, replicas.getFirst()));
                    steps.add(Map.of("wait", Timeouts.fencing(cluster).plus(IN_USE)));
                }
                Map<String, String> row = new LinkedHashMap<>(Map.of(cuts.key(), cuts.label(partition)));
                row.put("then", leaderDies ? "leader killed" : "heal");
                suite.add(
                        (directed ? "block_" : "cut_") + cuts.code(partition) + (leaderDies ? "_kill" : ""),
                        topic.name(),
                        new Coordinates(name, row),
                        base.with(
                                        "about",
                                        "Blocked: " + cuts.label(partition) + ", where the brokers are " + nodes + ".")
                                .with("faults", steps));
            }
        }
    }

    /** Returns one fault for each pair that is not fully connected, so that each such pair needs a witness. */
    private static List<Object> faults(Cuts cuts, int partition, Map<Party, List<Integer>> nodes) {
        List<Object> faults = new ArrayList<>();
        nodes.forEach((one, side) -> nodes.forEach((two, other) -> {
            boolean out = one.compareTo(two) < 0 && cuts.blocks(partition, one, two);
            boolean in = one.compareTo(two) < 0 && cuts.blocks(partition, two, one);
            if (out || in) {
                String direction = out && in ? "both" : out ? "out" : "in";
                faults.add(YamlMapping.of(
                        "id",
                        one.word + "-" + two.word,
                        "halves",
                        YamlMapping.of("side", side, "other", other, "direction", direction)));
            }
        }));
        return faults;
    }
}
