package io.sunder.extension.assess.input;

import io.sunder.harness.broker.ApacheKafka;
import java.util.List;
import java.util.Optional;

/** Chooses the release of Apache Kafka that stands for the versions in the user's files. */
final class Releases {

    /** The last known patch of each earlier minor release that Sunder can run. */
    private static final List<String> LAST_PATCHES =
            List.of("3.3.2", "3.4.1", "3.5.2", "3.6.2", "3.7.2", "3.8.1", "3.9.1", "4.0.2", "4.1.2", "4.2.2", "4.3.2");

    private Releases() {}

    /** Returns a target, such as {@code kafka:4.1.0}. */
    static String target(List<DeclaredSetting> versions, Notes notes) {
        if (versions.isEmpty()) {
            notes.assumed("Kafka " + ApacheKafka.DEFAULT_VERSION
                    + ", since no file names a release; choose yours with --target");
            return "kafka:" + ApacheKafka.DEFAULT_VERSION;
        }
        DeclaredSetting first = versions.get(0).resolved("the version");
        for (DeclaredSetting other : versions) {
            if (!other.value().equals(first.value())) {
                throw other.error("this node has another release than the one at " + first.origin()
                        + "; choose one with --target");
            }
        }
        if (!first.value().matches("\\d{1,2}\\.\\d{1,2}(\\.\\d{1,2})?")
                || first.value().matches("([0-2]\\.\\d+|3\\.[0-2])(\\.\\d+)?")) {
            throw first.error("Sunder cannot run Kafka " + first.value()
                    + ", only 3.3 and later; choose a release with --target");
        } else if (first.value().matches(".*\\..*\\..*")) {
            return "kafka:" + first.value();
        }
        Optional<String> last = LAST_PATCHES.stream()
                .filter(release -> release.startsWith(first.value() + "."))
                .findFirst();
        String release = last.orElse(first.value() + ".0");
        notes.assumed("Apache Kafka " + release + " stands for the version at " + first.origin());
        return "kafka:" + release;
    }
}
