package io.sunder.extension.hunt.feature;

import io.sunder.extension.hunt.template.FaultTemplate;
import io.sunder.extension.hunt.template.FaultTemplates;
import io.sunder.extension.hunt.template.ScenarioTemplates;
import io.sunder.harness.error.UsageException;
import io.sunder.histories.history.Suggestion;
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
 * @param excluded the names that no episode has; {@link #KNOWN_BUGS} is replaced by its names that are not required
 */
public record FeatureChoice(Set<String> required, Set<String> excluded) {
    /** Everything is drawn at random. */
    public static final FeatureChoice RANDOM = new FeatureChoice(Set.of(), Set.of());

    /** The name of the features and templates that most often lead to a bug of Kafka which the baseline lacks. */
    public static final String KNOWN_BUGS = "known-bugs";

    private static final List<String> WITH_KNOWN_BUGS = List.of(
            // kafka-duplicate-log-dirs, kafka-leftover-future-log, kafka-stale-future-log
            "log-dirs",
            // kafka-isr-before-registration
            "long-timeouts",
            // KAFKA-17249
            "tiered-storage",
            // KAFKA-17754, KAFKA-19446
            "metadata-3.6",
            "metadata-3.9",
            // kafka-reopened-transaction
            "expiry",
            // kafka-deleted-producer-state
            "deleted-records",
            "retention",
            "compaction-with-retention",
            // kafka-commit-within-poll
            "slow-polls",
            // kafka-unassigned-partitions
            "static-members",
            // After KAFKA-20734 and kafka-observer-crash-loop, a cluster may never recover.
            "unreplicated-topic",
            "io-errors",
            "power-loss",
            "power-loss-at-event",
            // kafka-removed-leader, kafka-removed-voter-ack, kafka-voters-lost
            "voter-changes",
            "remove-voter",
            // kafka-uncommitted-outcome
            "moving-txn-coordinator",
            "txn-coordinator",
            "last-coordinator-replica",
            "txn-coordinator-returns");

    public FeatureChoice {
        required = Collections.unmodifiableSet(new TreeSet<>(required));
        excluded = Collections.unmodifiableSet(expand(excluded, required));
        for (String name : Stream.concat(required.stream(), excluded.stream()).toList()) {
            if (!names().contains(name)) {
                throw new UsageException("unknown feature '" + name + "'; " + Suggestion.orAll(name, names()));
            }
            if (required.contains(name) && excluded.contains(name)) {
                throw new UsageException("'" + name + "' is given to both --with and --without");
            }
        }
    }

    private static Set<String> expand(Set<String> excluded, Set<String> required) {
        Set<String> names = new TreeSet<>(excluded);
        if (names.remove(KNOWN_BUGS)) {
            WITH_KNOWN_BUGS.stream().filter(name -> !required.contains(name)).forEach(names::add);
        }
        return names;
    }

    /** Returns the names of all features, followed by those of the fault templates that hunts draw. */
    public static List<String> names() {
        Stream<String> templates = Stream.concat(FaultTemplates.ALL.stream(), FaultTemplates.SIMULATED.stream())
                .map(FaultTemplate::name);
        List<String> general = Stream.concat(Features.ALL.stream().map(Feature::name), templates)
                .toList();
        return Stream.concat(
                        general.stream(), ScenarioTemplates.names().stream().filter(name -> !general.contains(name)))
                .toList();
    }
}
