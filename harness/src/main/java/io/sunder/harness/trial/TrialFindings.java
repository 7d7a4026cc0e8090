package io.sunder.harness.trial;

import io.sunder.harness.signature.Fact;
import io.sunder.harness.signature.Signature;
import io.sunder.harness.signature.ViolationGroup;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Guarantees;
import io.sunder.histories.verdict.GuaranteesJson;
import java.util.List;
import java.util.Map;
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
 */
public record TrialFindings(
        List<ViolationGroup> groups,
        List<String> undecided,
        Set<AnomalySelector> expectedAnomalies,
        Guarantees guarantees) {
    /** The findings of a trial without a verdict. */
    public static final TrialFindings NONE = new TrialFindings(List.of(), List.of(), Set.of(), Guarantees.NONE);

    public TrialFindings {
        groups = List.copyOf(groups);
        undecided = List.copyOf(undecided);
        expectedAnomalies = AnomalySelector.sorted(expectedAnomalies);
    }

    /** Returns a copy with other groups. */
    public TrialFindings withGroups(List<ViolationGroup> newGroups) {
        return new TrialFindings(newGroups, undecided, expectedAnomalies, guarantees);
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
                GuaranteesJson.read(result));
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
                        node.optional("error").map(JsonNode::asString)),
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
            group.partitions().forEach(node.put("count", group.count()).putArray("partitions")::add);
            group.ticket().ifPresent(ticket -> node.put("ticket", ticket));
        }
        undecided.forEach(reason -> result.withArrayProperty("undecided").add(reason));
        expectedAnomalies.forEach(
                kind -> result.withArrayProperty("expected-anomalies").add(kind.json()));
    }
}
