package io.sunder.harness.run.plan;

import io.sunder.harness.broker.Target;
import io.sunder.harness.scenario.Scenario;
import java.util.stream.Stream;

/**
 * Refuses a scenario of which a part certainly tests nothing. It applies to what a user has written; a stored run can
 * still be replayed.
 */
public final class VacuousParts {
    private VacuousParts() {}

    /**
     * Throws a {@link io.sunder.harness.error.ScenarioException} with one line for each such part.
     *
     * @param ownClients whether the user's own clients take part, which have ids of their own
     */
    public static void refuse(Scenario scenario, Target target, boolean ownClients) {
        Stream<String> unknownIds = scenario.faults().stream()
                .filter(_ -> !ownClients)
                .flatMap(spec -> UnknownIds.in(spec.fault(), scenario).map(text -> spec.describe() + ": " + text));
        Mismatch.refuse(
                scenario,
                Stream.of(UnknownSettings.in(scenario, target), TrivialSteps.in(scenario.schedule()), unknownIds)
                        .flatMap(problems -> problems)
                        .map(Mismatch::new)
                        .toList());
    }
}
