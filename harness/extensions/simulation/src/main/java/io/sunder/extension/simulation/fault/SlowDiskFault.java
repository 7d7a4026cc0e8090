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
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.simulator.disk.DiskFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Delays the writes and the fsyncs of nodes or instances until the heal. The witness counts the delayed operations.
 *
 * @param write the time that each write takes
 * @param fsync the time that each fsync takes
 */
public record SlowDiskFault(Selector nodes, Duration write, Duration fsync) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "slow-disk",
                    "makes each write and each fsync of nodes or instances take a time: nodes, write, fsync",
                    "{nodes: leader(orders-0), write: 20ms, fsync: 1s}",
                    MappingSyntax.withShorthand(
                            key(
                                            "nodes",
                                            NameSyntax.NODES_OR_INSTANCES,
                                            "The nodes whose disks are slow, or the instances whose SUNDER_DATA is.")
                                    .required()
                                    .withSynonyms("node"),
                            key("write", ScalarSyntax.DURATION, "The time that each write takes.")
                                    .orElse("10ms"),
                            key("fsync", ScalarSyntax.DURATION, "The time that each fsync takes.")
                                    .orElse("500ms")),
                    SlowDiskFault::read)
            .worded("on {targets}, a write takes {write} and an fsync {fsync}", "the disk of {targets} is fast again")
            .onlyInSimulation();

    private static Fault read(Entries entries, ClusterNames names) {
        SlowDiskFault fault = new SlowDiskFault(
                names.nodesOrInstances(entries.required("nodes")),
                entries.duration("write"),
                entries.duration("fsync"));
        if (fault.write.isZero() && fault.fsync.isZero()) {
            throw entries.owner().error("'write' or 'fsync' must be longer than 0s");
        }
        return fault;
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("nodes", nodes.yaml(), "write", write, "fsync", fsync);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new SlowDiskFault(replacement.apply(nodes), write, fsync);
    }

    @Override
    public Declaration declaration() {
        return ThreadInjection.declaration(nodes);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        if (nodes.isInstance()) {
            return Optional.of(new ThreadInjection(context, nodes) {
                @Override
                protected Interference interfere(SimulatedScheduler scheduler) {
                    return scheduler.slowFiles(write, fsync);
                }

                @Override
                protected String describe(long count) {
                    return "waited for " + count + " writes and fsyncs";
                }
            });
        }
        return Optional.of(new DiskInjection(context, nodes, List.of(Effect.SLOWDOWN)) {
            @Override
            DiskFault newFault() {
                return DiskFault.latency(write, fsync);
            }

            @Override
            String describe(long count, String firstFile) {
                return "delayed " + count + " writes and fsyncs, the first on " + firstFile;
            }
        });
    }
}
