package io.sunder.harness.search.trial;

import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.diagnosis.bug.Fact;
import io.sunder.harness.diagnosis.bug.Signature;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.GuaranteesJson;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The violations of a trial, and what decides whether they fail it.
 *
 * @param groups the violations by signature, with the tickets of the baseline that was applied last
 * @param undecided the reasons why the verdict would be unknown without the violations
 * @param expectedAnomalies the anomalies that the scenario expects, if it names any
 * @param guarantees what happened, and the status of each guarantee
 * @param attributions the results of the comparison with a {@link Reference}, for the groups that were compared
 * @param comparisonSeconds the duration of the runs that the comparison needed
 */
public record TrialFindings(
        List<ViolationGroup> groups,
        List<String> undecided,
        Set<AnomalySelector> expectedAnomalies,
        Guarantees guarantees,
        Map<Signature, FindingAttribution> attributions,
        double comparisonSeconds) {
    /** The findings of a trial without a verdict. */
    public static final TrialFindings NONE = new TrialFindings(List.of(), List.of(), Set.of(), Guarantees.NONE);

    public TrialFindings {
        groups = List.copyOf(groups);
        undecided = List.copyOf(undecided);
        expectedAnomalies = AnomalySelector.sorted(expectedAnomalies);
        attributions = Map.copyOf(attributions);
    }

    /** Creates findings that were not compared with a reference. */
    public TrialFindings(
            List<ViolationGroup> groups,
            List<String> undecided,
            Set<AnomalySelector> expectedAnomalies,
            Guarantees guarantees) {
        this(groups, undecided, expectedAnomalies, guarantees, Map.of(), 0);
    }

    /** Returns a copy with more attributions, and with the time that they took added. A regression stays one. */
    public TrialFindings withComparison(Map<Signature, FindingAttribution> more, double seconds) {
        Map<Signature, FindingAttribution> all = new HashMap<>(attributions);
        more.forEach((signature, later) -> all.merge(
                signature, later, (old, next) -> old.kind() == FindingAttribution.Kind.REGRESSION ? old : next));
        return new TrialFindings(groups, undecided, expectedAnomalies, guarantees, all, comparisonSeconds + seconds);
    }

    /** Returns the result of a group's comparison with a reference, if it had one. */
    public Optional<FindingAttribution> attribution(ViolationGroup group) {
        return Optional.ofNullable(attributions.get(group.signature()));
    }

    /** Returns whether a group was compared with this result. */
    public boolean is(FindingAttribution.Kind kind, ViolationGroup group) {
        return attribution(group).filter(found -> found.kind() == kind).isPresent();
    }

    /** Returns whether a group matches the baseline, or the reference has it too. */
    public boolean isKnown(ViolationGroup group) {
        return group.isKnown() || is(FindingAttribution.Kind.PRE_EXISTING, group);
    }

    /** Describes the compared groups that the baseline lacks, regressions first; empty if there is none. */
    public String describeComparison() {
        Map<FindingAttribution, List<String>> described = groups.stream()
                .filter(group -> !group.isKnown() && attribution(group).isPresent())
                .collect(Collectors.groupingBy(
                        group -> attribution(group).orElseThrow(),
                        LinkedHashMap::new,
                        Collectors.mapping(ViolationGroup::describe, Collectors.toList())));
        return described.entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey().kind()))
                .map(entry -> entry.getKey() + " (" + String.join(", ", entry.getValue()) + ")")
                .collect(Collectors.joining("; "));
    }

    /** Returns a copy with other groups. */
    public TrialFindings withGroups(List<ViolationGroup> newGroups) {
        return new TrialFindings(newGroups, undecided, expectedAnomalies, guarantees, attributions, comparisonSeconds);
    }

    /** Returns whether the groups that pass a test contain all violations, given as numbers by anomaly name. */
    boolean cover(Map<String, Long> violations, Predicate<ViolationGroup> test) {
        Map<String, Long> counts = groups.stream()
                .collect(Collectors.toMap(
                        group -> group.signature().anomaly().json(), ViolationGroup::count, Long::sum));
        return !groups.isEmpty()
                && groups.stream().allMatch(test)
                && violations.entrySet().stream()
                        .allMatch(found -> counts.getOrDefault(found.getKey(), 0L) >= found.getValue());
    }

    boolean isExpected(ViolationGroup group) {
        return expectedAnomalies.stream()
                .anyMatch(expected -> expected.includes(group.signature().anomaly()));
    }

    /** Reads the fields of a line of {@code results.jsonl}, or throws {@link IllegalArgumentException}. */
    static TrialFindings read(JsonNode result) {
        return new TrialFindings(
                result.path("findings").valueStream().map(TrialFindings::group).toList(),
                strings(result.path("undecided")).toList(),
                strings(result.path("expected-anomalies"))
                        .map(name -> AnomalySelector.named(name).orElseGet(() -> anomaly(name)))
                        .collect(Collectors.toSet()),
                GuaranteesJson.read(result),
                result.path("findings")
                        .valueStream()
                        .filter(node -> node.has("comparison"))
                        .collect(Collectors.toMap(
                                node -> group(node).signature(),
                                node -> new FindingAttribution(
                                        FindingAttribution.Kind.of(
                                                node.required("comparison").asString()),
                                        node.required("evidence").asString()),
                                (one, other) -> one)),
                result.path("comparison-seconds").asDouble(0));
    }

    private static ViolationGroup group(JsonNode node) {
        Set<Fact> facts = strings(node.path("facts"))
                .map(name ->
                        Fact.named(name).orElseThrow(() -> new IllegalArgumentException("unknown fact '" + name + "'")))
                .collect(Collectors.toSet());
        return new ViolationGroup(
                new Signature(
                        anomaly(node.required("anomaly").asString()),
                        facts,
                        node.optional("error").map(JsonNode::asString),
                        strings(node.path("bugs")).toList(),
                        node.optional("application").map(JsonNode::asString)),
                node.required("count").asLong(),
                strings(node.path("partitions")).toList(),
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
            group.partitions().forEach(node.put("count", group.count()).putArray("partitions")::add);
            group.ticket().ifPresent(ticket -> node.put("ticket", ticket));
            attribution(group)
                    .ifPresent(
                            found -> node.put("comparison", found.kind().json()).put("evidence", found.evidence()));
        }
        if (comparisonSeconds > 0) {
            result.put("comparison-seconds", Math.round(comparisonSeconds * 10) / 10.0);
        }
        undecided.forEach(reason -> result.withArrayProperty("undecided").add(reason));
        expectedAnomalies.forEach(
                kind -> result.withArrayProperty("expected-anomalies").add(kind.json()));
    }
}
