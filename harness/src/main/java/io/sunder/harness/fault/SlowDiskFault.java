package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.simulator.disk.DiskFault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Delays the writes and the fsyncs of nodes until the heal. The witness counts the delayed operations.
 *
 * @param write the time that each write takes
 * @param fsync the time that each fsync takes
 */
public record SlowDiskFault(Selector nodes, Duration write, Duration fsync) implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
                    "slow-disk",
                    "makes each write and each fsync of nodes take a time: nodes, write, fsync",
                    "{nodes: leader(orders-0), write: 20ms, fsync: 1s}",
                    SlowDiskFault::read)
            .onlyInSimulation();

    private static final Duration DEFAULT_WRITE = Duration.ofMillis(10);
    private static final Duration DEFAULT_FSYNC = Duration.ofMillis(500);

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("nodes", "write", "fsync");
        SlowDiskFault fault = new SlowDiskFault(
                names.nodes(entries.required("nodes")),
                entries.duration("write", DEFAULT_WRITE),
                entries.duration("fsync", DEFAULT_FSYNC));
        if (fault.write.isZero() && fault.fsync.isZero()) {
            throw value.error("'write' or 'fsync' must be longer than 0s");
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
    public Optional<Selector> unreachableNodes() {
        return Optional.empty();
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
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
