package io.sunder.extension.assess;

import io.sunder.extension.assess.input.Configuration;
import io.sunder.extension.assess.input.Configuration.Property;
import io.sunder.harness.broker.Node;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.history.Contract;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Creates configurations, trials and their results for tests. */
final class Trials {
    private Trials() {}

    static Failure failure(String name) {
        return Failure.bundled().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** {@code cluster} has the keys of a scenario. */
    static Configuration configuration(String cluster, Property... properties) {
        return new Configuration(
                ScenarioFile.parse("a", "{name: a, " + cluster + "}"),
                Map.of(),
                Set.of(properties),
                Optional.empty(),
                Map.of(),
                List.of(),
                List.of());
    }

    /** Each letter is the zone of one node. */
    static Configuration inZones(Configuration configuration, String brokers, String controllers) {
        Map<Integer, String> zones = new HashMap<>();
        for (int i = 0; i < brokers.length(); i++) {
            zones.put(1 + i, brokers.substring(i, i + 1));
        }
        for (int i = 0; i < controllers.length(); i++) {
            zones.put(Node.FIRST_CONTROLLER + i, controllers.substring(i, i + 1));
        }
        return configuration.withZones(zones);
    }

    static List<Trial> all(String failure, Configuration configuration) {
        return Trial.all(failure(failure), configuration);
    }

    /** Returns a valid run with an amount of one harm, which is in seconds for an outage. */
    static FailureRun harmed(Trial trial, Harm harm, long amount, Contract contract) {
        Damage damage = new Damage(
                harm == Harm.LOSS ? amount : 0,
                harm == Harm.SKIP ? amount : 0,
                harm == Harm.FAILED_SENDS ? amount : 0,
                0,
                harm == Harm.DISORDER ? amount : 0,
                0,
                false,
                harm == Harm.OUTAGE ? 1_000 * amount : 0,
                0,
                false,
                contract);
        String name = trial.failure().name();
        return new FailureRun(
                new FailureScenario(trial, true),
                Path.of(name + ".yaml"),
                damage.lost() > 0 ? Results.allowedLoss(name, 1) : Results.valid(name, 1),
                Optional.of(damage));
    }
}
