package io.sunder.extension.simulation.fault;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.extension.simulation.runtime.SimulatedScheduler;
import io.sunder.extension.simulation.runtime.SimulatedScheduler.Interference;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.simulator.kernel.Preemption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.commons.io.FilenameUtils;

/**
 * Raises the {@link Preemption} of nodes or instances until the heal, also across restarts. The witness counts the
 * holds.
 *
 * @param percent the share of all lock acquisitions and volatile accesses in the code at which threads are held
 * @param maxHold the maximum time of one hold
 * @param threads a pattern with {@code *} and {@code ?} for the names of the threads that are held
 * @param classes such a pattern for the names of the classes in which they are held
 */
public record PreemptFault(Selector nodes, int percent, Duration maxHold, String threads, String classes)
        implements Fault {
    private static final String ALL = "*";

    public static final FaultKind KIND = FaultKind.of(
                    "preempt",
                    "holds threads at a share of the locks and volatile accesses in the code: nodes, percent, max-hold, threads, classes",
                    "{nodes: [1, 2, 3], percent: 10, max-hold: 50ms}",
                    MappingSyntax.withShorthand(
                            key(
                                            "nodes",
                                            NameSyntax.NODES_OR_INSTANCES,
                                            "The nodes or instances whose threads are held.")
                                    .required()
                                    .withSynonyms("node"),
                            key(
                                            "percent",
                                            ScalarSyntax.integer(1, 100),
                                            "The share of locks and volatile accesses at which threads are held.")
                                    .orElse(5),
                            key("max-hold", ScalarSyntax.DURATION, "The maximum time of one hold.")
                                    .orElse("50ms"),
                            key("threads", ScalarSyntax.TEXT, "A pattern with * and ? for the names of the threads.")
                                    .orElse(ALL),
                            key("classes", ScalarSyntax.TEXT, "A pattern for the classes in which threads are held.")
                                    .orElse(ALL)),
                    PreemptFault::read)
            .worded(
                    "threads of {targets} are preempted for up to {max-hold}",
                    "threads of {targets} are no longer preempted")
            .onlyInSimulation();

    /** Creates a fault for all threads and classes. */
    public PreemptFault(Selector nodes, int percent, Duration maxHold) {
        this(nodes, percent, maxHold, ALL, ALL);
    }

    private static Fault read(Entries entries, ClusterNames names) {
        Duration maxHold = entries.duration("max-hold");
        if (maxHold.isZero() || maxHold.toHours() > 0) {
            throw entries.required("max-hold").error("a time above 0s and below 1h was expected");
        }
        return new PreemptFault(
                names.nodesOrInstances(entries.required("nodes")),
                entries.integer("percent"),
                maxHold,
                entries.text("threads"),
                entries.text("classes"));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "nodes",
                nodes.yaml(),
                "percent",
                percent,
                "max-hold",
                maxHold,
                "threads",
                YamlMapping.unless(ALL, threads),
                "classes",
                YamlMapping.unless(ALL, classes));
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new PreemptFault(replacement.apply(nodes), percent, maxHold, threads, classes);
    }

    @Override
    public Declaration declaration() {
        return ThreadInjection.declaration(nodes);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new ThreadInjection(context, nodes) {
            @Override
            protected Interference interfere(SimulatedScheduler scheduler) {
                Preemption.Intensity intensity = new Preemption.Intensity(percent / 100.0, maxHold);
                return threads.equals(ALL) && classes.equals(ALL)
                        ? scheduler.preempt(intensity)
                        : scheduler.preempt(
                                intensity,
                                name -> FilenameUtils.wildcardMatch(name, threads),
                                name -> FilenameUtils.wildcardMatch(name, classes));
            }

            @Override
            protected String describe(long count) {
                return "was preempted " + count + " times";
            }
        });
    }
}
