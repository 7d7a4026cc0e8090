package io.sunder.testkit.defect;

import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.testkit.defect.GradedTrial.Grade;
import io.sunder.workloads.workload.Workload;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A bug in a Kafka release. Its scenario in the library names an affected version.
 *
 * @param id the issue in Kafka's tracker, or else the name of the scenario; its ticket in the shipped baseline
 * @param unaffected a target without the bug, or a client without it if the bug is in the client
 */
public record RealBug(String id, String unaffected) {

    public static final List<RealBug> ALL = List.of(
            new RealBug("KAFKA-20734", "kafka:4.2.1"),
            new RealBug("KAFKA-18991", "kafka:3.9.1"),
            new RealBug("KAFKA-17754", "kafka:4.4.0"),
            new RealBug("KAFKA-19446", "kafka:4.4.0"),
            new RealBug("KAFKA-19012", "java:4.1.2"),
            new RealBug("kafka-rebootstrap", "java:3.9.1"),
            // No Kafka release has a fix for these yet, but the built-in broker does.
            new RealBug("kafka-missed-epoch", "target-broker"),
            new RealBug("KAFKA-15591", "target-broker"),
            new RealBug("KAFKA-12207", "target-broker"),
            new RealBug("KAFKA-9199", "target-broker"));

    /**
     * Returns the bug with this id, ignoring case.
     *
     * @throws IllegalArgumentException if there is none; the message lists all ids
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

    /** Returns the bug's scenario on the affected or the unaffected version. */
    public Scenario scenario(boolean affected) {
        Scenario scenario = ScenarioFile.parse(id, scenarioText());
        if (affected) {
            return scenario;
        }
        return isClientBug()
                ? scenario.withWorkload(scenario.workload().with(Workload.CLIENT, unaffected))
                : scenario.withTarget(unaffected);
    }

    /** Returns the affected or the unaffected version of the broker or client. */
    public String version(boolean affected) {
        Scenario scenario = scenario(affected);
        return isClientBug() ? scenario.workload().get(Workload.CLIENT) : scenario.target();
    }

    private boolean isClientBug() {
        return unaffected.startsWith("java:");
    }

    /** The grades of a bug's runs on the affected version ({@code with}) and on the unaffected one. */
    public record Rates(RealBug bug, List<Grade> with, List<Grade> without) {
        public Rates {
            with = List.copyOf(with);
            without = List.copyOf(without);
        }

        /** Returns whether the bug was reproduced at least once, and every run without it was valid. */
        public boolean passed() {
            return with.contains(Grade.CORRECT) && without.stream().allMatch(Grade.CORRECT::equals);
        }

        /** Returns one line for the terminal. */
        public String row() {
            return String.format(
                    Locale.ROOT,
                    "%-12s found in %d of %d runs on %s; valid in %d of %d on %s",
                    bug.id(),
                    Collections.frequency(with, Grade.CORRECT),
                    with.size(),
                    bug.version(true),
                    Collections.frequency(without, Grade.CORRECT),
                    without.size(),
                    bug.unaffected());
        }

        /**
         * Returns one line of JSON, in which {@code runs} is the number per version:
         * {@code {"bugs":[{"id":"KAFKA-20734","runs":3,"found":3,"false-alarms":0,"unproven":0}]}}.
         */
        public static String json(List<Rates> all) {
            ObjectNode root = JsonMapper.shared().createObjectNode();
            ArrayNode bugs = root.putArray("bugs");
            for (Rates rates : all) {
                bugs.addObject()
                        .put("id", rates.bug.id())
                        .put("runs", rates.with.size())
                        .put("found", Collections.frequency(rates.with, Grade.CORRECT))
                        .put("false-alarms", Collections.frequency(rates.without, Grade.FALSE_ALARM))
                        .put("unproven", Collections.frequency(rates.without, Grade.UNPROVEN));
            }
            return root.toString();
        }
    }
}
