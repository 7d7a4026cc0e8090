package io.sunder.harness.baseline;

import io.sunder.harness.signature.Fact;
import io.sunder.harness.signature.Signature;
import io.sunder.harness.signature.ViolationGroup;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.Software;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A known bug.
 *
 * @param ticket its name in reports, such as {@code KAFKA-9199}; several entries may share one
 * @param about a description for the reader; may be empty
 * @param versions the affected versions by the name of a broker or a client; all must have been tested
 * @param anomalies the anomalies that it causes
 * @param facts a violation must have exactly the mechanism among these facts, and at least the circumstances; without
 *     any, the entry matches only violations without any
 * @param error a part of the error with which a node exits; without it, the entry matches only violations without one
 * @param scenario the only scenario in which it is known, if there is such a limit
 */
public record BaselineEntry(
        String ticket,
        String about,
        Map<String, List<VersionRange>> versions,
        Set<AnomalyKind> anomalies,
        Set<Fact> facts,
        Optional<String> error,
        Optional<String> scenario) {
    private static final Pattern WORD = Pattern.compile("\\p{L}{2,}");

    public BaselineEntry {
        versions = Collections.unmodifiableMap(new TreeMap<>(versions));
        anomalies = Collections.unmodifiableSet(new TreeSet<>(anomalies));
        facts = Collections.unmodifiableSet(new TreeSet<>(facts));
        error = error.map(Signature::withoutNumbers);
    }

    /**
     * Returns the narrowest entries for the violations of a run: one for each cause. Each is limited to the tested
     * versions and, if it has only circumstances, to the scenario.
     */
    public static List<BaselineEntry> of(
            String ticket, String about, List<ViolationGroup> groups, String scenario, Provenance tested) {
        Map<String, List<VersionRange>> versions = new TreeMap<>();
        (tested.builtInClient() ? List.of(tested.broker()) : List.of(tested.broker(), tested.client()))
                .forEach(program -> versions.put(program.name(), List.of(VersionRange.of(program.version()))));
        Map<String, List<Signature>> byFacts = groups.stream()
                .map(ViolationGroup::signature)
                .collect(Collectors.groupingBy(Signature::describeFacts, LinkedHashMap::new, Collectors.toList()));
        return byFacts.values().stream()
                .map(signatures -> new BaselineEntry(
                        ticket,
                        about,
                        versions,
                        signatures.stream().map(Signature::anomaly).collect(Collectors.toSet()),
                        signatures.get(0).error().isPresent()
                                ? Set.of()
                                : signatures.get(0).facts(),
                        signatures.get(0).error(),
                        Optional.of(scenario).filter(name -> !signatures.get(0).hasCause())))
                .toList();
    }

    /** Returns whether a signature is that of this bug, whatever was tested. */
    boolean describes(Signature signature) {
        boolean sameEvidence = error.isPresent()
                ? signature.error().filter(text -> matches(error.get(), text)).isPresent()
                : signature.error().isEmpty() && signature.facts().isEmpty() == facts.isEmpty();
        return anomalies.contains(signature.anomaly())
                && sameEvidence
                && signature.facts().containsAll(facts)
                && facts.containsAll(signature.mechanism());
    }

    /** A part of fewer than three words occurs in unrelated errors, so it must be the whole error. */
    private static boolean matches(String part, String error) {
        return WORD.matcher(part).results().count() < 3 ? error.equals(part) : error.contains(part);
    }

    /** Returns whether this bug is expected in a scenario with the tested programs. */
    public boolean appliesTo(String scenarioName, Optional<Provenance> tested) {
        return scenario.map(scenarioName::equals).orElse(true)
                && tested.isPresent()
                && versions.entrySet().stream()
                        .allMatch(affected -> programs(tested.get())
                                .filter(program -> program.name().equals(affected.getKey()))
                                .anyMatch(program -> affected.getValue().stream()
                                        .anyMatch(range -> range.contains(program.version()))));
    }

    /** Returns the client, the broker, and the releases of it to which nodes were upgraded. */
    private static Stream<Software> programs(Provenance tested) {
        Stream<Software> upgrades = tested.upgrades().stream()
                .map(target -> target.split(":", 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new Software(parts[0], Optional.of(parts[1]), Optional.empty()));
        return Stream.concat(Stream.of(tested.broker(), tested.client()), upgrades);
    }

    /** Returns a text such as {@code kafka 3.9.0, 4.0.0}. */
    public String describeScope() {
        return versions.entrySet().stream()
                        .map(affected -> affected.getKey() + " "
                                + affected.getValue().stream()
                                        .map(VersionRange::text)
                                        .collect(Collectors.joining(", ")))
                        .collect(Collectors.joining(" with "))
                + scenario.map(name -> " in the scenario " + name).orElse("");
    }
}
