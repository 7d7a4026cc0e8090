package io.sunder.harness.hunt.feature;

import io.sunder.harness.nemesis.FaultTemplate;
import io.sunder.harness.nemesis.FaultTemplates;
import io.sunder.harness.nemesis.ScenarioTemplates;
import io.sunder.harness.trial.UsageException;
import io.sunder.harness.yaml.Suggestion;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The features and fault templates that a hunt does not leave to chance. The constructor throws
 * {@link UsageException} for a name that is unknown, or in both sets.
 *
 * @param required the names that every episode has
 * @param excluded the names that no episode has
 */
public record FeatureChoice(Set<String> required, Set<String> excluded) {
    /** Everything is drawn at random. */
    public static final FeatureChoice RANDOM = new FeatureChoice(Set.of(), Set.of());

    public FeatureChoice {
        required = Collections.unmodifiableSet(new TreeSet<>(required));
        excluded = Collections.unmodifiableSet(new TreeSet<>(excluded));
        for (String name : Stream.concat(required.stream(), excluded.stream()).toList()) {
            if (!names().contains(name)) {
                throw new UsageException("unknown feature '" + name + "'; " + Suggestion.orAll(name, names()));
            }
            if (required.contains(name) && excluded.contains(name)) {
                throw new UsageException("'" + name + "' is given to both --with and --without");
            }
        }
    }

    /** Returns the names of all features, followed by those of the fault templates that hunts draw. */
    public static List<String> names() {
        Stream<String> templates = Stream.concat(FaultTemplates.ALL.stream(), FaultTemplates.SIMULATED.stream())
                .filter(template -> template.huntWeight() > 0 || template.backgroundPercent() > 0)
                .map(FaultTemplate::name);
        List<String> general = Stream.concat(Features.ALL.stream().map(Feature::name), templates)
                .toList();
        return Stream.concat(
                        general.stream(), ScenarioTemplates.names().stream().filter(name -> !general.contains(name)))
                .toList();
    }
}
