package io.sunder.harness.campaign.baseline;

import io.sunder.harness.diagnosis.AffectedVersions;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Recognizers;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.VersionRange;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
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
 * @param facts a violation without an error must have exactly these
 * @param error a part of the error with which a node exits; without it, the entry matches only violations without one
 * @param scenario the only scenario in which it is known, if there is such a limit
 * @param bug the ticket of a recognizer that must cover the violation; {@code facts} and {@code error} are then ignored
 * @param application the topics that the application reads, if the anomalies are those of an application
 */
public record BaselineEntry(
        String ticket,
        String about,
        Map<String, List<VersionRange>> versions,
        Set<AnomalyKind> anomalies,
        Set<Fact> facts,
        Optional<String> error,
        Optional<String> scenario,
        Optional<String> bug,
        Optional<String> application) {
    private static final Pattern WORD = Pattern.compile("\\p{L}{2,}");

    public BaselineEntry {
        versions = Collections.unmodifiableMap(new TreeMap<>(versions));
        anomalies = Collections.unmodifiableSet(new TreeSet<>(anomalies));
        facts = Collections.unmodifiableSet(new TreeSet<>(facts));
        error = error.map(Signature::withoutNumbers);
    }

    /** Returns an entry for each bug of Kafka that is recognized. */
    static List<BaselineEntry> ofKnownBugs() {
        return Recognizers.bugs().stream()
                .map(bug -> new BaselineEntry(
                        bug.ticket(),
                        bug.about(),
                        bug.affectedVersions(),
                        bug.anomalies(),
                        Set.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(bug.ticket()),
                        Optional.empty()))
                .toList();
    }

    /**
     * Returns the narrowest entries for the violations of a run: one for each cause. Each is limited to the tested
     * versions and, if it has only circumstances or concerns an application, to the scenario.
     */
    public static List<BaselineEntry> of(
            String ticket, String about, List<ViolationGroup> groups, String scenario, Provenance tested) {
        Map<String, List<VersionRange>> versions = new TreeMap<>();
        Stream.concat(
                        AffectedVersions.brokers(tested, true),
                        Stream.of(tested.client()).filter(client -> !tested.builtInClient()))
                .forEach(program -> versions.computeIfAbsent(program.name(), name -> new ArrayList<>())
                        .add(VersionRange.of(program.version())));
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
                        Optional.of(scenario)
                                .filter(name -> !signatures.get(0).hasCause()
                                        || signatures.get(0).isAllowedBySettings()
                                        || signatures.get(0).application().isPresent()),
                        signatures.get(0).bugs().stream().findFirst(),
                        signatures.get(0).application()))
                .toList();
    }

    /** Returns whether a signature is that of this bug, whatever was tested. */
    boolean describes(Signature signature) {
        if (bug.isPresent() || !signature.bugs().isEmpty()) {
            return anomalies.contains(signature.anomaly())
                    && bug.filter(signature.bugs()::contains).isPresent();
        }
        boolean sameEvidence = error.isPresent()
                ? signature.error().filter(text -> matches(error.get(), text)).isPresent()
                        && signature.facts().containsAll(facts)
                : signature.error().isEmpty() && signature.facts().equals(facts);
        return anomalies.contains(signature.anomaly()) && application.equals(signature.application()) && sameEvidence;
    }

    /** A part of fewer than three words occurs in unrelated errors, so it must be the whole error. */
    private static boolean matches(String part, String error) {
        return WORD.matcher(part).results().count() < 3 ? error.equals(part) : error.contains(part);
    }

    /**
     * Returns whether this bug is expected in a scenario, in every version that the faulty node may have run at the
     * time.
     */
    boolean appliesTo(Signature signature, String scenarioName, Optional<Provenance> tested) {
        return scenario.map(scenarioName::equals).orElse(true)
                && tested.filter(run -> AffectedVersions.include(versions, signature, run))
                        .isPresent();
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
