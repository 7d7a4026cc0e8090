package io.sunder.harness.campaign.runs;

import io.sunder.harness.decision.EvidenceGaps;
import io.sunder.harness.decision.ReferenceAnswer;
import io.sunder.harness.decision.Standing;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.GuaranteesJson;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The violations of a run, and what decides whether they fail it.
 *
 * @param groups the violations by signature, with the tickets of the baseline that was applied last
 * @param gaps the reasons for an unknown verdict that {@linkplain EvidenceGaps count}
 * @param expectedAnomalies the anomalies that the scenario expects, if it names any
 * @param guarantees what happened, and the status of each guarantee
 * @param triaged what triage has added
 */
public record RunFindings(
        List<ViolationGroup> groups,
        List<String> gaps,
        Set<AnomalySelector> expectedAnomalies,
        Guarantees guarantees,
        Triaged triaged) {

    /**
     * What triage has added to a run.
     *
     * @param attributions the result for each group that was compared with a reference; the keys have no ticket
     * @param seconds the duration of the runs that were made for it
     * @param steps the number of steps of the run's simulation; 0 on real nodes
     */
    public record Triaged(
            Map<ViolationGroup, FindingAttribution> attributions, double seconds, long steps, Stage stage) {

        /** The state of a run that triage has not touched. */
        public static final Triaged NONE = new Triaged(Map.of(), 0, 0, Stage.FOUND);

        public Triaged {
            attributions = Map.copyOf(attributions);
        }

        /** Returns the state after a step that took some seconds. */
        public Triaged reached(Stage next, double moreSeconds) {
            return new Triaged(attributions, seconds + moreSeconds, steps, next);
        }
    }

    /** How far triage has come with shrinking and confirming a run. */
    public enum Stage {
        FOUND,
        /** It was simulated, and has yet to be tried on real nodes. */
        SHRUNK,
        FINISHED
    }

    /** The findings of a run without a verdict. */
    public static final RunFindings NONE = new RunFindings(List.of(), List.of(), Set.of(), Guarantees.NONE);

    public RunFindings {
        groups = List.copyOf(groups);
        gaps = List.copyOf(gaps);
        expectedAnomalies = AnomalySelector.sorted(expectedAnomalies);
    }

    /** Creates findings that were not compared with a reference. */
    public RunFindings(
            List<ViolationGroup> groups,
            List<String> gaps,
            Set<AnomalySelector> expectedAnomalies,
            Guarantees guarantees) {
        this(groups, gaps, expectedAnomalies, guarantees, Triaged.NONE);
    }

    /** Returns a copy with another state of triage. */
    public RunFindings withTriaged(Triaged state) {
        return new RunFindings(groups, gaps, expectedAnomalies, guarantees, state);
    }

    /** Returns the result of a group's comparison with a reference, if it had one. */
    public Optional<FindingAttribution> attribution(ViolationGroup group) {
        return Optional.ofNullable(triaged.attributions.get(group.withTicket(Optional.empty())));
    }

    /** Returns whether a group was compared with this result. */
    public boolean is(ReferenceAnswer kind, ViolationGroup group) {
        return attribution(group).filter(found -> found.kind() == kind).isPresent();
    }

    /** Returns how a group counts for a scenario with an expectation. */
    Standing standing(ViolationGroup group, ExpectedVerdict expected) {
        return Standing.of(group, expected, attribution(group).map(FindingAttribution::kind));
    }

    /** Returns whether a group is known or presumed, whatever its scenario expects. */
    public boolean isKnown(ViolationGroup group) {
        return standing(group, ExpectedVerdict.VALID).isKnown();
    }

    /** Returns the result for each cause that was compared, the worst first. */
    public List<FindingAttribution> attributions() {
        return groups.stream()
                .flatMap(group -> attribution(group).stream())
                .distinct()
                .sorted(Comparator.comparing(FindingAttribution::kind))
                .toList();
    }

    /** Describes the worst of the causes that were compared; empty if there is none. */
    public String describeComparison() {
        return attributions().stream()
                .findFirst()
                .map(FindingAttribution::toString)
                .orElse("");
    }

    /** Returns a copy with other groups. */
    public RunFindings withGroups(List<ViolationGroup> newGroups) {
        return new RunFindings(newGroups, gaps, expectedAnomalies, guarantees, triaged);
    }

    /** Returns whether the groups contain all violations, given as numbers by anomaly name. */
    boolean cover(Map<String, Long> violations) {
        Map<String, Long> counts = groups.stream()
                .collect(Collectors.toMap(
                        group -> group.signature().anomaly().json(), ViolationGroup::count, Long::sum));
        return violations.entrySet().stream()
                .allMatch(found -> counts.getOrDefault(found.getKey(), 0L) >= found.getValue());
    }

    /** Reads the fields of a line of {@code results.jsonl}, or throws {@link IllegalArgumentException}. */
    static RunFindings read(JsonNode result) {
        return new RunFindings(
                result.path("findings").valueStream().map(RunFindings::group).toList(),
                strings(result.path("gaps")).toList(),
                strings(result.path("expected-anomalies"))
                        .map(name -> AnomalySelector.named(name).orElseGet(() -> anomaly(name)))
                        .collect(Collectors.toSet()),
                GuaranteesJson.read(result),
                triaged(result));
    }

    private static Triaged triaged(JsonNode result) {
        Map<ViolationGroup, FindingAttribution> attributions = new HashMap<>();
        for (JsonNode node : result.path("findings")) {
            if (node.has("comparison")) {
                attributions.put(
                        group(node).withTicket(Optional.empty()),
                        new FindingAttribution(
                                ReferenceAnswer.of(node.required("comparison").asString()),
                                node.required("cause").asString(),
                                node.required("evidence").asString()));
            }
        }
        return new Triaged(
                attributions,
                result.path("triage-seconds").asDouble(0),
                result.path("steps").asLong(0),
                Stage.valueOf(result.path("triage").asString("found").toUpperCase(Locale.ROOT)));
    }

    private static ViolationGroup group(JsonNode node) {
        Set<Fact> facts = strings(node.path("facts"))
                .map(name ->
                        Fact.named(name).orElseThrow(() -> new IllegalArgumentException("unknown fact '" + name + "'")))
                .collect(Collectors.toSet());
        Map<String, Long> counts = new HashMap<>();
        node.required("partitions").forEachEntry((name, count) -> counts.put(name, count.asLong()));
        return new ViolationGroup(
                new Signature(
                        anomaly(node.required("anomaly").asString()),
                        facts,
                        node.optional("error").map(JsonNode::asString),
                        strings(node.path("bugs")).toList(),
                        node.optional("application").map(JsonNode::asString)),
                counts,
                node.optional("ticket").map(JsonNode::asString));
    }

    private static AnomalyKind anomaly(String name) {
        return AnomalyKind.named(name)
                .orElseThrow(() -> new IllegalArgumentException("unknown anomaly '" + name + "'"));
    }

    private static Stream<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::asString);
    }

    /** Adds the fields that {@link #read} reads. */
    void write(ObjectNode result) {
        GuaranteesJson.write(guarantees, result);
        for (ViolationGroup group : groups) {
            ObjectNode node = result.withArrayProperty("findings")
                    .addObject()
                    .put("anomaly", group.signature().anomaly().json());
            group.signature().facts().stream().map(Fact::json).forEach(node.putArray("facts")::add);
            group.signature().error().ifPresent(error -> node.put("error", error));
            group.signature()
                    .bugs()
                    .forEach(bug -> node.withArrayProperty("bugs").add(bug));
            group.signature().application().ifPresent(name -> node.put("application", name));
            group.counts().forEach(node.putObject("partitions")::put);

            group.ticket().ifPresent(ticket -> node.put("ticket", ticket));
            attribution(group)
                    .ifPresent(found -> node.put("comparison", found.kind().json())
                            .put("cause", found.cause())
                            .put("evidence", found.evidence()));
        }
        if (!triaged.equals(Triaged.NONE)) {
            result.put("triage", YamlValue.keyword(triaged.stage))
                    .put("triage-seconds", Math.round(triaged.seconds * 10) / 10.0)
                    .put("steps", triaged.steps);
        }
        gaps.forEach(reason -> result.withArrayProperty("gaps").add(reason));
        expectedAnomalies.forEach(
                kind -> result.withArrayProperty("expected-anomalies").add(kind.json()));
    }
}
