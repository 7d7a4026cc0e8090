package io.sunder.harness.scenario;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.broker.PropertyNames;
import io.sunder.harness.broker.Target;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.io.yaml.ParseErrors;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds the errors that depend on a scenario's target: an unknown target, and invalid node properties. An option may
 * replace the target, so they are normally found just before the run. In a file that is rejected anyway, they are
 * reported together with the other errors.
 */
final class TargetErrors {
    private TargetErrors() {}

    static void addTo(ParseErrors errors, Entries file, ClusterSettings cluster) {
        try {
            find(errors, file, cluster);
        } catch (ScenarioException e) {
            errors.add(e);
        }
    }

    private static void find(ParseErrors errors, Entries file, ClusterSettings cluster) {
        YamlValue name = file.required("target");
        if (name.isMap()) {
            return;
        }
        Target target;
        try {
            target = Target.parse(name.text());
        } catch (IllegalArgumentException | ClusterException | ScenarioException e) {
            errors.add(name.error(String.valueOf(e.getMessage())));
            return;
        }
        // The settings of any other build would have to be downloaded, or loaded from its jars.
        boolean namesAreKnown =
                target instanceof BuiltInBroker || target.equals(new ApacheKafka.Release(ApacheKafka.DEFAULT_VERSION));
        file.find("properties").ifPresent(properties -> {
            for (String key : properties.map().keySet()) {
                List<String> problems = new ArrayList<>(refusal(
                        target,
                        cluster.withProperties(Map.of(key, cluster.properties().getOrDefault(key, "")))));
                problems.addAll(namesAreKnown ? PropertyNames.misspelt(List.of(target), List.of(key)) : List.of());
                problems.forEach(problem -> errors.add(properties.key(key).error(problem)));
            }
        });
    }

    /** Returns why a cluster cannot have these properties, if they are reserved or name an unknown node. */
    private static List<String> refusal(Target target, ClusterSettings cluster) {
        try {
            cluster.specOn(target);
            return List.of();
        } catch (IllegalArgumentException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }
}
