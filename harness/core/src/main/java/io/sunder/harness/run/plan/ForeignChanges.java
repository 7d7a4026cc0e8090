package io.sunder.harness.run.plan;

import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.fault.nemesis.FaultSpec;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.TopicSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Finds what a scenario would change in an existing cluster, besides the topics and groups that its run creates. No
 * other kind of change passes the validation: a fault must declare its {@link PossibleEffects.Leadership}.
 */
public final class ForeignChanges {
    private ForeignChanges() {}

    /** Returns a privilege for each change. Each names the cluster, so that a consent holds for no other. */
    public static List<Privilege> of(Scenario scenario) {
        if (scenario.startsNodes()) {
            return List.of();
        }
        List<Privilege> found = new ArrayList<>();
        BiConsumer<String, String> add = (origin, change) ->
                found.add(new Privilege(Privilege.Kind.CHANGE, origin, change + " in " + scenario.namedTarget()));
        List<String> created = new ArrayList<>();
        for (TopicSpec topic : scenario.topics()) {
            if (topic.existing()) {
                add.accept("topics", "appends to the topic " + topic.name());
                scenario.nemesis().ifPresent(_ -> add.accept("nemesis", moves(topic.name())));
            } else {
                created.add(topic.name());
            }
        }
        scenario.workload().namedGroup().ifPresent(group -> add.accept("consumer", "consumes as the group " + group));
        for (FaultSpec spec : scenario.faults()) {
            foreignTopics(spec.fault(), created).forEach(topic -> add.accept("fault " + spec.id(), moves(topic)));
        }
        return found;
    }

    /**
     * Refuses a manual fault that would change another topic of an existing cluster, unless the scenario, which the
     * user has trusted, has such a fault on that topic too.
     *
     * @param created the topics that the run has created
     * @throws FaultException if the fault may not be injected
     */
    public static void requireListed(Fault fault, Scenario scenario, List<String> created) {
        for (String topic : foreignTopics(fault, created).toList()) {
            boolean listed = scenario.faults().stream()
                    .filter(spec -> spec.fault().name().equals(fault.name()))
                    .anyMatch(spec -> foreignTopics(spec.fault(), created).anyMatch(topic::equals));
            if (!listed && !scenario.startsNodes()) {
                throw new FaultException(fault.name() + " would change " + topic
                        + ", which the run has not created; write the fault into a scenario file, and trust that");
            }
        }
    }

    private static Stream<String> foreignTopics(Fault fault, List<String> created) {
        return fault.declaration()
                .effects()
                .details(PossibleEffects.Leadership.class)
                .map(PossibleEffects.Leadership::topic)
                .filter(topic -> !created.contains(topic));
    }

    private static String moves(String topic) {
        return "may change the leaders and replicas of " + topic;
    }
}
