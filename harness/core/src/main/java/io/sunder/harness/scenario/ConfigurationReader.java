package io.sunder.harness.scenario;

import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.extension.Extension;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The extension that reads the files with which a user deploys Kafka, for a scenario's {@code from}. */
public interface ConfigurationReader extends Extension {
    /**
     * Reads the files.
     *
     * @param target replaces the release that they name
     * @throws ScenarioException if they cannot be tested
     */
    Imported read(List<Path> files, Optional<String> target);

    /**
     * What the files say. It has no secret, and nothing that needs a privilege.
     *
     * @param scenario the cluster, the clients, and one topic of each kind. The last has the most replicas
     * @param otherTopics the topics that are replicated like one of the scenario
     * @param deciding the names of the settings that decide a guarantee
     * @param origins by the name of a setting, its place, such as {@code producer.properties:4}; under {@code target},
     *     that of a release that was replaced
     * @param notes what was assumed or ignored
     * @param untested what can lose data, and is not in the scenario
     */
    record Imported(
            Scenario scenario,
            List<TopicSpec> otherTopics,
            Set<String> deciding,
            Map<String, String> origins,
            List<String> notes,
            List<String> untested) {}
}
