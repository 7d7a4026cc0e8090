package io.sunder.harness.diagnosis;

import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.Software;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the versions that a bug affects with those that a run has tested. */
public final class AffectedVersions {
    private AffectedVersions() {}

    /**
     * Returns whether a bug affects every version that the faulty node may have run at the time of a violation.
     *
     * @param versions the affected versions by the name of a broker or a client; all must have been tested
     */
    public static boolean include(Map<String, List<VersionRange>> versions, Signature signature, Provenance tested) {
        List<Software> programs = Stream.concat(
                        brokers(tested, signature.facts().contains(Fact.AFTER_UPGRADE)), Stream.of(tested.client()))
                .toList();
        return versions.entrySet().stream().allMatch(affected -> {
            List<Software> named = programs.stream()
                    .filter(program -> program.name().equals(affected.getKey()))
                    .toList();
            return !named.isEmpty()
                    && named.stream()
                            .allMatch(program ->
                                    affected.getValue().stream().anyMatch(range -> range.contains(program.version())));
        });
    }

    /** Returns the broker, and possibly what nodes were switched to. Only a release has a known version. */
    public static Stream<Software> brokers(Provenance tested, boolean withUpgrades) {
        String name = tested.broker().name();
        Stream<Software> upgrades = tested.upgrades().stream()
                .filter(target -> withUpgrades)
                .map(target -> new Software(
                        name,
                        Optional.of(target)
                                .filter(text -> text.startsWith(name + ":"))
                                .map(text -> text.substring(name.length() + 1)),
                        Optional.empty()));
        return Stream.concat(Stream.of(tested.broker()), upgrades);
    }
}
