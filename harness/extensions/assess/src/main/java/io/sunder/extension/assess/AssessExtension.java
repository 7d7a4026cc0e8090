package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.ConfigurationFiles;
import io.sunder.extension.assess.input.Note;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.cli.setup.InitCommand;
import io.sunder.harness.scenario.ConfigurationReader;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a user's configuration for {@code from}, and has the suites. The jar also adds {@link AssessCommand}. */
public final class AssessExtension implements InitCommand.Importer, ConfigurationReader, Suite.Provider {
    /** The standard failure whose faults a new scenario gets. */
    private static final String FAILURE = "leader-crash";

    /** No scenario has this key, so one that has it is refused. */
    private static final String UNRESOLVED = "resolve-before-running";

    @Override
    public String name() {
        return "assess";
    }

    @Override
    public List<Suite> suites() {
        return List.of(
                new StandardSuite(),
                new PartitionSuite("partitions", false),
                new PartitionSuite("all-partitions", true));
    }

    @Override
    public Imported read(List<Path> files, Optional<String> target) {
        Configuration read = ConfigurationFiles.read(files, target);
        Scenario scenario = read.with(file -> file.withTopics(byReplicas(read))).scenario();
        List<Note> notes = new ArrayList<>(read.notes());
        if (read.has(Configuration.Property.EPHEMERAL_BROKERS)) {
            notes.add(new Note(
                    Note.Kind.UNTESTED,
                    "the brokers' ephemeral storage, since a scenario keeps the disk of a broker that fails; use"
                            + " 'sunder assess', or persistent storage"));
        }
        notes.addAll(read.notesOnTheQuorum());
        // The cluster may assign the replicas of a single topic, unless its brokers differ in the minimum ISR.
        boolean placed = scenario.topics().size() > 1
                || new Settings(scenario).ofNodes(Settings.MIN_ISR).size() > 1;
        return new Imported(
                placed ? Placement.assign(scenario, List.of()) : scenario,
                read.otherTopics(),
                Configuration.DECIDING,
                read.origins(),
                notes.stream()
                        .filter(note -> note.criterion().isEmpty() && !note.ofOwnRuns())
                        .map(note -> note.label() + ": " + note.text())
                        .toList(),
                notes.stream()
                        .filter(note -> note.criterion().isPresent())
                        .map(note -> "not tested: " + note.text())
                        .toList());
    }

    private static List<TopicSpec> byReplicas(Configuration read) {
        return read.scenario().topics().stream()
                .sorted(Comparator.comparingInt(TopicSpec::replicationFactor))
                .toList();
    }

    @Override
    public InitCommand.Draft scenario(String name, List<Path> files, Optional<String> target) {
        Configuration read = ConfigurationFiles.read(files, target);
        // All topics get the same leader, and the failure aims at the followers of the last.
        List<TopicSpec> topics = byReplicas(read);
        Failure failure = Failure.named(FAILURE);
        FailureScenario crash = new FailureScenario(
                new Trial(failure, read.with(file -> file.withTopics(topics)), false, Optional.empty()), false);
        StringBuilder text = new StringBuilder();
        List<Note> notes =
                Stream.concat(read.notes().stream(), crash.remarks().stream()).toList();
        List<String> untested = notes.stream()
                .filter(note -> note.criterion().isPresent())
                .map(Note::text)
                .toList();
        if (!untested.isEmpty()) {
            text.append("# This scenario lacks these parts of your files. Add or accept each, then delete the list.\n");
            text.append(UNRESOLVED + ":\n");
            untested.forEach(item -> text.append("- '%s'\n".formatted(item.replace("'", "''"))));
        }
        notes.stream()
                .filter(note -> note.criterion().isEmpty())
                .forEach(note -> text.append("# %s: %s\n".formatted(note.label(), note.text())));
        text.append(
                "# 'sunder assess' tries more failures on the same files, and 'sunder list faults' shows all kinds.\n");
        if (read.has(Configuration.Property.EPHEMERAL_BROKERS)) {
            text.append("# A scenario has no ephemeral storage, so use 'wipe' wherever a broker fails.\n");
        }
        // A single topic needs no assignment of its replicas.
        text.append(crash.text(file -> (topics.size() == 1 ? file.withTopics(topics) : file).with("name", name)));
        return new InitCommand.Draft(text.toString(), untested);
    }
}
