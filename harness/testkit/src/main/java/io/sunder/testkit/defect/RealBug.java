package io.sunder.testkit.defect;

import io.sunder.testkit.defect.DefectResult.Mark;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.workloads.workload.Workload;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A bug of a released Kafka. Its scenario in the library names an affected version.
 *
 * @param id in Kafka's tracker, or else the name of its scenario
 * @param unaffected a target without it; a client, where the scenario names one
 * @param anomalies a violation of any of these kinds shows it
 */
public record RealBug(String id, String unaffected, List<String> anomalies) {
    private static final List<String> WRONG_END = List.of("G1a", "precommitted-read", "lost-write", "torn-txn");
    private static final List<String> LOSS = List.of("lost-write", "vanished-read", "committed-truncation");

    public static final List<RealBug> ALL = List.of(
            new RealBug("KAFKA-20734", "kafka:4.2.1", WRONG_END),
            new RealBug("KAFKA-18991", "kafka:3.9.1", LOSS),
            new RealBug("KAFKA-17754", "kafka:4.4.0", WRONG_END),
            new RealBug("KAFKA-19012", "java:4.1.2", List.of("phantom")),
            new RealBug("kafka-rebootstrap", "java:3.9.1", List.of("duplicate", "end-offset-regression")),
            // No release has a fix for these yet; the target broker has.
            new RealBug("kafka-missed-epoch", "target-broker", LOSS),
            new RealBug("KAFKA-15591", "target-broker", List.of("duplicate")),
            new RealBug("KAFKA-12207", "target-broker", List.of("duplicate")),
            new RealBug("KAFKA-9199", "target-broker", List.of("duplicate")));

    public RealBug {
        anomalies = List.copyOf(anomalies);
    }

    /**
     * The bug with this id, in whatever case.
     *
     * @throws IllegalArgumentException naming all, if there is none
     */
    public static RealBug find(String id) {
        return ALL.stream()
                .filter(bug -> bug.id().equalsIgnoreCase(id.trim()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no real bug '" + id + "'; known: "
                        + ALL.stream().map(RealBug::id).collect(Collectors.joining(", "))));
    }

    String scenarioText() {
        return ScenarioLibrary.text(id.toLowerCase(Locale.ROOT)).orElseThrow();
    }

    /** Its scenario, on the affected version or on the other. */
    public Scenario scenario(boolean affected) {
        Scenario scenario = ScenarioFile.parse(id, scenarioText());
        if (affected) {
            return scenario;
        }
        return ofClient()
                ? scenario.withWorkload(scenario.workload().with(Workload.CLIENT, unaffected))
                : scenario.withTarget(unaffected);
    }

    /** The release of broker or client that is tried. */
    public String version(boolean affected) {
        Scenario scenario = scenario(affected);
        return ofClient() ? scenario.workload().get(Workload.CLIENT) : scenario.target();
    }

    private boolean ofClient() {
        return unaffected.startsWith("java:");
    }

    /** What became of its runs on the affected version ({@code with}) and on the other. */
    public record Rates(RealBug bug, List<Mark> with, List<Mark> without) {
        public Rates {
            with = List.copyOf(with);
            without = List.copyOf(without);
        }

        /** A race may be missed now and then, but not always; every run without the bug has to be valid. */
        public boolean right() {
            return with.contains(Mark.RIGHT) && without.stream().allMatch(Mark.RIGHT::equals);
        }

        /** One line for a person. */
        public String row() {
            return String.format(
                    Locale.ROOT,
                    "%-12s found in %d of %d runs on %s; valid in %d of %d on %s",
                    bug.id(),
                    Collections.frequency(with, Mark.RIGHT),
                    with.size(),
                    bug.version(true),
                    Collections.frequency(without, Mark.RIGHT),
                    without.size(),
                    bug.unaffected());
        }

        /** One line: {@code {"bugs":[{"id":"KAFKA-20734","runs":3,"found":3,"false-alarms":0,"unproven":0}]}}; runs are per version. */
        public static String json(List<Rates> all) {
            ObjectNode root = JsonMapper.shared().createObjectNode();
            ArrayNode bugs = root.putArray("bugs");
            for (Rates one : all) {
                bugs.addObject()
                        .put("id", one.bug.id())
                        .put("runs", one.with.size())
                        .put("found", Collections.frequency(one.with, Mark.RIGHT))
                        .put("false-alarms", Collections.frequency(one.without, Mark.FALSE_ALARM))
                        .put("unproven", Collections.frequency(one.without, Mark.UNPROVEN));
            }
            return root.toString();
        }
    }
}
