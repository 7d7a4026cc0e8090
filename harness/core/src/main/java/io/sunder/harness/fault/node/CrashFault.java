package io.sunder.harness.fault.node;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.application.CrashPoint;
import io.sunder.harness.application.CrashPointLog;
import io.sunder.harness.application.Instance;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.InstanceSelector;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Kills an instance at a {@link CrashPoint}, which it must reach within {@link #MAX_WAIT}. The heal restarts it.
 *
 * @param point the number of the point
 */
public record CrashFault(Selector instance, int point) implements Fault {
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    public static final FaultKind KIND = FaultKind.of(
                    "crash-point",
                    "kills an instance just before or after one of its effects, then restarts it: instance, number",
                    "{instance: instance(1), number: 12}",
                    MappingSyntax.of(
                            key("instance", NameSyntax.NODES_OR_INSTANCES, "The instance that reaches the point.")
                                    .required(),
                            key(
                                            "number",
                                            ScalarSyntax.integer(1, CrashPointLog.LIMIT),
                                            "The number in application/crash-points.jsonl of a run.")
                                    .required()),
                    CrashFault::read)
            .inFamily(KillFault.KIND.family())
            .terminatingNodes()
            .onlyInSimulation()
            .excludedFromRandom("'replay --crash-points' tries the points in turn");

    private static Fault read(Entries entries, ClusterNames names) {
        Selector instance = names.nodesOrInstances(entries.required("instance"));
        if (!(instance instanceof InstanceSelector)) {
            throw entries.required("instance").error("one instance was expected, such as instance(1)");
        }
        return new CrashFault(instance, entries.integer("number"));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("instance", instance.yaml(), "number", point);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new CrashFault(replacement.apply(instance), point);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                new KillFault(instance).declaration().effects().with(PossibleEffects.Trait.UNOBTRUSIVE));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new InstanceInjection(context, instance, InstanceInjection.Action.KILL) {
            @Override
            void awaitMoment(Instance selected) {
                CrashPointLog points = selected.crashPoints();
                points.arm(point);
                Deadline.after(MAX_WAIT).await(() -> points.reached().isPresent(), Duration.ofMillis(10), "crashing");
                if (points.reached()
                        .filter(one -> one.instance() == selected.number())
                        .isEmpty()) {
                    points.arm(0);
                    throw new FaultException(selected.name() + " did not reach crash point " + point);
                }
            }
        });
    }
}
