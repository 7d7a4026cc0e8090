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
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.commons.io.FilenameUtils;

/**
 * Keeps some threads of nodes from running until the heal or a restart. They keep their locks, and the other threads go
 * on. The witness names the stalled threads that had work to do.
 *
 * @param threads a pattern with {@code *} and {@code ?} for the names of the threads
 * @param count how many of the matching threads are drawn on each node; empty for all
 */
public record StallThreadsFault(Selector nodes, String threads, OptionalInt count) implements Fault {
    /** The number of threads that are drawn if the fault names none. */
    private static final int DEFAULT_COUNT = 5;

    public static final FaultKind KIND = FaultKind.of(
                    "stall-threads",
                    "stalls the threads of nodes or instances that match a name, or random ones: nodes, threads, count",
                    "{nodes: 2, threads: 'ReplicaFetcherThread-*', count: 1}",
                    MappingSyntax.withShorthand(
                            key(
                                            "nodes",
                                            NameSyntax.NODES_OR_INSTANCES,
                                            "The nodes or instances whose threads are stalled.")
                                    .required()
                                    .withSynonyms("node"),
                            key("threads", ScalarSyntax.TEXT, "A pattern with * and ? for the names of the threads.")
                                    .orElse("*"),
                            key(
                                            "count",
                                            ScalarSyntax.integer(1, Integer.MAX_VALUE),
                                            "How many threads are drawn. With 'threads', the default is all that match.")
                                    .orElse(DEFAULT_COUNT)),
                    StallThreadsFault::read)
            .worded("some threads of {targets} stall", "the threads of {targets} continue")
            .onlyInSimulation();

    private static Fault read(Entries entries, ClusterNames names) {
        return new StallThreadsFault(
                names.nodesOrInstances(entries.required("nodes")),
                entries.text("threads"),
                entries.has("threads") && !entries.has("count")
                        ? OptionalInt.empty()
                        : OptionalInt.of(entries.integer("count")));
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
                "threads",
                threads,
                "count",
                count.stream().boxed().findFirst());
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new StallThreadsFault(replacement.apply(nodes), threads, count);
    }

    @Override
    public Declaration declaration() {
        return ThreadInjection.declaration(nodes);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new ThreadInjection(context, nodes) {
            @Override
            public void start() {
                ids.forEach(id -> requireRunning(id, "stall threads of"));
                super.start();
            }

            @Override
            protected Interference interfere(SimulatedScheduler scheduler) {
                return scheduler.stall(
                        name -> FilenameUtils.wildcardMatch(name, threads), count.orElse(Integer.MAX_VALUE), random);
            }

            @Override
            protected String describe(long delayed) {
                return "had work for " + delayed + " of its stalled threads";
            }
        });
    }
}
