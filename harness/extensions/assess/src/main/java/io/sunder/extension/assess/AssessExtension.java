package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.ConfigurationFiles;
import io.sunder.harness.cli.setup.InitCommand;
import io.sunder.harness.scenario.TopicSpec;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a user's configuration for {@code sunder init --from}. The jar also adds {@link AssessCommand}. */
public final class AssessExtension implements InitCommand.Importer {
    /** The standard failure whose faults a new scenario gets. */
    private static final String FAILURE = "leader-crash";

    @Override
    public String name() {
        return "assess";
    }

    @Override
    public String scenario(String name, List<Path> files, Optional<String> target) {
        Configuration read = ConfigurationFiles.read(files, target);
        // All topics get the same leader, and the failure aims at the followers of the last.
        List<TopicSpec> topics = read.scenario().topics().stream()
                .sorted(Comparator.comparingInt(TopicSpec::replicationFactor))
                .toList();
        Failure failure = Failure.bundled().stream()
                .filter(each -> each.name().equals(FAILURE))
                .findFirst()
                .orElseThrow();
        FailureScenario crash = new FailureScenario(
                new Trial(failure, read.with(read.scenario().withTopics(topics)), false, Optional.empty()), false);
        StringBuilder text = new StringBuilder();
        Stream.concat(read.notes().stream(), crash.remarks().stream())
                .forEach(note -> text.append("# %s: %s\n".formatted(note.label(), note.text())));
        text.append(
                "# 'sunder assess' tries more failures on the same files, and 'sunder list faults' shows all kinds.\n");
        if (read.has(Configuration.Property.EPHEMERAL_BROKERS)) {
            text.append("# A scenario has no ephemeral storage, so use 'wipe' wherever a broker fails.\n");
        }
        // A single topic needs no assignment of its replicas.
        return text
                + crash.text(scenario -> (topics.size() == 1 ? scenario.withTopics(topics) : scenario).withName(name));
    }
}
