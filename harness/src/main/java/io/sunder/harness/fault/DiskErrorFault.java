package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlMapping;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.simulator.disk.DiskFault;
import io.sunder.simulator.disk.DiskFault.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.commons.io.FilenameUtils;

/**
 * Makes a chosen write or fsync of nodes fail. The heal restarts the nodes that have exited because of that. The witness
 * names the file.
 *
 * @param nth the position of the operation among those of its kind on the files, counted from 1 at the injection
 * @param files a pattern with {@code *} and {@code ?} for the path relative to the data directory
 */
public record DiskErrorFault(Selector nodes, Operation operation, int nth, String files, ErrorCode error)
        implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
                    "disk-error",
                    "fails a chosen write or fsync, or fills the disk at it: nodes, operation, nth, files, error",
                    "{nodes: 2, operation: write, nth: 3, files: '*.log', error: no-space}",
                    DiskErrorFault::read)
            .onlyInSimulation();

    /** The error of the operating system. */
    public enum ErrorCode {
        /** EIO, for the chosen operation only. */
        IO,
        /** ENOSPC, also for every later write that needs space. */
        NO_SPACE
    }

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("nodes", "operation", "nth", "files", "error");
        return new DiskErrorFault(
                names.nodes(entries.required("nodes")),
                entries.constant("operation", Operation.WRITE, "is not a disk operation"),
                entries.integer("nth", 1, Integer.MAX_VALUE, 1),
                entries.text("files", "*"),
                entries.constant("error", ErrorCode.IO, "is not a disk error"));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "nodes", nodes.yaml(), "operation", operation, "nth", nth, "files", files, "error", error);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new DiskErrorFault(replacement.apply(nodes), operation, nth, files, error);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new DiskErrorInjection(context));
    }

    /** Kafka halts without a controlled shutdown, so the controller treats the node as one that has crashed. */
    private final class DiskErrorInjection extends DiskInjection {
        DiskErrorInjection(FaultContext context) {
            super(context, nodes, List.of(Effect.CRASH, Effect.EXIT));
        }

        @Override
        DiskFault newFault() {
            Predicate<String> matching = file -> FilenameUtils.wildcardMatch(file, files);
            return switch (error) {
                case IO -> DiskFault.ioError(operation, nth, matching);
                case NO_SPACE -> DiskFault.fullFrom(operation, nth, matching);
            };
        }

        @Override
        String describe(long count, String firstFile) {
            return "failed the " + YamlValue.keyword(operation) + " of " + firstFile + " with "
                    + (error == ErrorCode.IO ? "EIO" : "ENOSPC")
                    + (count > 1 ? ", and " + (count - 1) + " later writes" : "");
        }

        @Override
        public void heal() {
            super.heal();
            Injection.healEach(faults.keySet(), id -> {
                if (faults.get(id).count() > 0 && !injected.contains(id)) {
                    awaitExit(id);
                    startIfExited(id);
                    injected.add(id);
                }
            });
        }
    }
}
