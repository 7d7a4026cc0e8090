package io.sunder.harness.fault;

import static io.sunder.harness.yaml.KeySyntax.key;

import io.sunder.harness.cluster.SimulatedMachine.Interference;
import io.sunder.harness.yaml.MappingSyntax;
import io.sunder.harness.yaml.ScalarSyntax;
import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.simulator.kernel.Preemption;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Raises the {@link Preemption} of nodes until the heal, also across restarts. The witness counts the holds.
 *
 * @param percent the share of all lock acquisitions and volatile accesses in the code at which threads are held
 * @param maxHold the maximum time of one hold
 */
public record PreemptFault(Selector nodes, int percent, Duration maxHold) implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
                    "preempt",
                    "holds threads at a share of the locks and volatile accesses in the code: nodes, percent, max-hold",
                    "{nodes: [1, 2, 3], percent: 10, max-hold: 50ms}",
                    MappingSyntax.withShorthand(
                            key("nodes", NameSyntax.NODES, "The nodes whose threads are held.")
                                    .required()
                                    .withSynonyms("node"),
                            key(
                                            "percent",
                                            ScalarSyntax.integer(1, 100),
                                            "The share of locks and volatile accesses at which threads are held.")
                                    .orElse(5),
                            key("max-hold", ScalarSyntax.DURATION, "The maximum time of one hold.")
                                    .orElse("50ms")),
                    PreemptFault::read)
            .onlyInSimulation();

    private static Fault read(Entries entries, ClusterNames names) {
        Duration maxHold = entries.duration("max-hold");
        if (maxHold.isZero() || maxHold.toHours() > 0) {
            throw entries.required("max-hold").error("a time above 0s and below 1h was expected");
        }
        return new PreemptFault(names.nodes(entries.required("nodes")), entries.integer("percent"), maxHold);
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("nodes", nodes.yaml(), "percent", percent, "max-hold", maxHold);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new PreemptFault(replacement.apply(nodes), percent, maxHold);
    }

    @Override
    public Optional<Selector> unreachableNodes() {
        return Optional.empty();
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new ThreadInjection(context, nodes) {
            @Override
            Interference interfere(int id) {
                return cluster.node(id).machine().preempt(new Preemption.Intensity(percent / 100.0, maxHold));
            }

            @Override
            String describe(long count) {
                return "was preempted " + count + " times";
            }
        });
    }
}
