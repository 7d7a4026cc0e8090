package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Note;
import io.sunder.harness.campaign.suite.Suite;
import io.sunder.harness.scenario.MatrixCell.Coordinates;
import io.sunder.harness.scenario.Racks;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The failures of the catalogue that a team should test every night. A sound configuration survives all of them. */
final class StandardSuite implements Suite {
    private static final String FOLLOWER_READS = "follower-reads";

    private static final List<String> FAILURES = List.of(
            "leader-crash",
            "leader-paused",
            "leader-cut-off",
            "disk-lost",
            "rolling-restart",
            "slow-followers-crash",
            "narrow-followers-crash",
            "cut-followers-crash",
            "cut-followers-disk-lost",
            "stale-replica-returns",
            FOLLOWER_READS);

    /** With Sunder's shorter timeouts, slow followers would be the same as followers that are cut off. */
    private static final Map<String, Integer> SOUND_TIMEOUTS =
            Map.of("replica.lag.time.max.ms", 5000, "replica.socket.timeout.ms", 5000);

    /** These say where a group continues, and the consumers that read from followers are in none. */
    private static final Set<String> OF_GROUPS = Set.of("auto.offset.reset", "enable.auto.commit");

    @Override
    public String name() {
        return "standard";
    }

    @Override
    public String description() {
        return "What to test every night: slow and cut followers, kills, pauses, restarts, lost disks, follower reads";
    }

    @Override
    public Scenarios scenarios(List<Path> files, Function<ScenarioDocument, Scenario> options) {
        SuiteBuilder suite = new SuiteBuilder(files, options, SOUND_TIMEOUTS);
        for (String name : FAILURES) {
            Configuration tested =
                    name.equals(FOLLOWER_READS) ? withFollowerReads(suite.configuration) : suite.configuration;
            // Every runtime gets the scenarios for real nodes, so that they can be compared.
            Trial.all(Failure.named(name), tested).forEach(trial -> add(new FailureScenario(trial, false), suite));
        }
        Stream.of(Weakness.values())
                .filter(weakness -> !FAILURES.contains(weakness.failure))
                .flatMap(weakness -> Trial.all(Failure.named(weakness.failure), suite.configuration).stream())
                .filter(trial -> !files.isEmpty() && trial.isCalledFor())
                .map(trial -> trial.failure().name())
                .distinct()
                .forEach(name -> suite.leaveOut(name + ", which 'sunder assess' tries for such settings"));
        return suite.build();
    }

    private static void add(FailureScenario scenario, SuiteBuilder suite) {
        Trial trial = scenario.trial();
        Optional<String> misfit = scenario.whyNotApplicable();
        if (misfit.isPresent()) {
            suite.leaveOut(trial.name() + ", because " + misfit.get());
        } else if (scenario.takesTooLong()) {
            suite.note(new Note(Note.Kind.UNTESTED, trial.name() + ", whose timeouts are too long to wait for"));
        } else {
            scenario.remarks()
                    .forEach(note -> suite.note(
                            new Note(note.kind(), "in " + trial.failure().name() + ", " + note.text())));
            String name = trial.failure().name();
            suite.add(name, trial.topic().name(), new Coordinates(name, Map.of()), scenario.withConditions());
        }
    }

    /** Gives each broker a rack of its own, with a consumer in it. */
    private static Configuration withFollowerReads(Configuration configuration) {
        int brokers = configuration.scenario().cluster().brokers();
        return configuration.with(file -> file.withoutKeys("properties", key -> key.startsWith(Racks.RACK))
                .with(
                        "racks",
                        IntStream.rangeClosed(1, brokers)
                                .mapToObj(id -> "rack-" + id)
                                .toList())
                .withoutKeys(
                        "workload",
                        key -> !List.of("client", "producers", "rate", "producer", "consumer")
                                .contains(key))
                .withoutKeys("workload.consumer", key -> OF_GROUPS.contains(key) || key.equals("client.rack"))
                .withAll("workload", Map.of("name", "follower-read", "consumers", brokers)));
    }
}
