package io.sunder.extension.application.fault;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.extension.application.deployment.ApplicationInstance;
import io.sunder.extension.application.deployment.CrashPoint;
import io.sunder.extension.application.deployment.CrashPointLog;
import io.sunder.extension.application.deployment.CrashPointLog.Occurrence;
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
import io.sunder.harness.fault.node.InstanceFaults;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Kills an instance at a {@link CrashPoint}, which it must reach before the schedule ends. The heal restarts it.
 *
 * @param point the description of the point, such as {@code after Produce to orders}
 * @param occurrence if empty, the next point counts
 * @param place see {@link CrashPoint#place}; if empty, any
 */
public record CrashFault(Selector instance, String point, Optional<Occurrence> occurrence, Optional<String> place)
        implements Fault {

    private static final Duration MAX_WAIT = Duration.ofHours(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    public static final FaultKind KIND = FaultKind.of(
                    "crash-point",
                    "kills an instance just before or after one of its effects, then restarts it: instance, point, nth, cycle, place",
                    "{instance: instance(1), point: after OffsetCommit, nth: 12}",
                    MappingSyntax.of(
                            key("instance", NameSyntax.NODES_OR_INSTANCES, "The instance that reaches the point.")
                                    .required(),
                            key("point", ScalarSyntax.TEXT, "The point, as 'sunder crash-points' prints it.")
                                    .required(),
                            key(
                                    "nth",
                                    ScalarSyntax.integer(1, Integer.MAX_VALUE),
                                    "Its occurrence, counted from the start of the schedule. By default, the next one."),
                            key(
                                    "cycle",
                                    ScalarSyntax.integer(1, Integer.MAX_VALUE),
                                    "How often each input causes it. 'nth' then counts from the start of a cycle."),
                            key(
                                    "place",
                                    ScalarSyntax.TEXT,
                                    "Its position among equal effects in a row, such as '2 since OffsetCommit'.")),
                    CrashFault::read)
            .worded("a crash of {targets} is set up at the point {point}", "{targets} {runs|run} again")
            .inFamily(KillFault.KIND.family())
            .terminatingNodes()
            .excludedFromRandom("'sunder crash-points' tries the points in turn");

    private static Fault read(Entries entries, ClusterNames names) {
        Selector instance = names.nodesOrInstances(entries.required("instance"));
        if (!(instance instanceof InstanceSelector)) {
            throw entries.required("instance").error("one instance was expected, such as instance(1)");
        }
        int cycle = entries.find("cycle")
                .map(value -> value.integer(1, Integer.MAX_VALUE))
                .orElse(1);
        return new CrashFault(
                instance,
                entries.required("point").text(),
                entries.find("nth").map(nth -> new Occurrence(nth.integer(1, Integer.MAX_VALUE), cycle)),
                entries.find("place").map(YamlValue::text));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Optional<Integer> nth = occurrence.map(Occurrence::nth);
        Optional<Integer> cycle = occurrence.map(Occurrence::cycle).filter(length -> length > 1);
        return YamlMapping.of("instance", instance.yaml(), "point", point, "nth", nth, "cycle", cycle, "place", place);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new CrashFault(replacement.apply(instance), point, occurrence, place);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                new KillFault(instance).declaration().effects().with(PossibleEffects.Trait.UNOBTRUSIVE));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        ApplicationInstance selected =
                (ApplicationInstance) context.instance(instance.ids().get(0));
        CrashPointLog points = selected.crashPoints();
        CrashPointLog.Target target = new CrashPointLog.Target(selected.number(), point, occurrence, place);
        return Optional.of(new InstanceInjection(context, instance, InstanceFaults.Action.KILL) {
            @Override
            public void start() {
                try {
                    if (points.arm(target)) {
                        Deadline.after(MAX_WAIT)
                                .await(() -> points.hasReached(target) || points.hasEnded(), POLL_INTERVAL, "crashing");
                    }
                    if (!points.hasReached(target)) {
                        throw new FaultException(selected.name() + " did not reach this point '" + point + "' in time");
                    }
                    super.start();
                } finally {
                    points.disarm(target, !selected.isAlive());
                }
            }
        });
    }
}
