package io.sunder.harness.scenario;

import io.sunder.harness.target.ApacheKafka;
import io.sunder.harness.target.BuiltInBroker;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.PropertyNames;
import io.sunder.harness.target.Target;
import io.sunder.harness.yaml.ParseErrors;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import java.util.List;

/**
 * Finds the errors that depend on a scenario's target: an unknown target, and misspelled node properties. An option may
 * replace the target, so they are normally found just before the run. In a file that is rejected anyway, they are
 * reported together with the other errors.
 */
final class TargetErrors {
    private TargetErrors() {}

    static void addTo(ParseErrors errors, Entries file) {
        try {
            find(errors, file);
        } catch (ScenarioException e) {
            errors.add(e);
        }
    }

    private static void find(ParseErrors errors, Entries file) {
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
        if (target instanceof BuiltInBroker || target.equals(new ApacheKafka.Release(ApacheKafka.DEFAULT_VERSION))) {
            file.find("properties").ifPresent(properties -> {
                for (String key : properties.map().keySet()) {
                    PropertyNames.misspelt(List.of(target), List.of(key))
                            .forEach(problem -> errors.add(properties.key(key).error(problem)));
                }
            });
        }
    }
}
