package io.sunder.extension.simulation.fault;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.LogDirs;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.simulator.disk.DiskFault;
import io.sunder.simulator.disk.DiskFault.Operation;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.commons.io.FilenameUtils;

/**
 * Makes a chosen write, fsync or resize of nodes fail. The heal restarts the nodes that have exited because of that.
 * The witness names the file.
 *
 * @param nth the position of the operation among those of its kind on the files, counted from 1 at the injection
 * @param files a pattern with {@code *} and {@code ?} for the path relative to the data directory or to a log directory
 */
public record DiskErrorFault(Selector nodes, Operation operation, int nth, String files, ErrorCode error)
        implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "disk-error",
                    "fails a chosen write, fsync or resize, or fills the disk at it: nodes, operation, nth, files, error",
                    "{nodes: 2, operation: write, nth: 3, files: '*.log', error: no-space}",
                    MappingSyntax.withShorthand(
                            key("nodes", NameSyntax.NODES, "The nodes whose disks fail.")
                                    .required()
                                    .withSynonyms("node"),
                            key(
                                            "operation",
                                            ScalarSyntax.constants(Operation.class, "is not a disk operation"),
                                            "The operation that fails.")
                                    .orElse(Operation.WRITE),
                            key(
                                            "nth",
                                            ScalarSyntax.integer(1, Integer.MAX_VALUE),
                                            "Which of these operations fails, counted from the injection.")
                                    .orElse(1),
                            key(
                                            "files",
                                            ScalarSyntax.TEXT,
                                            "A pattern with * and ? for the path within the data directory.")
                                    .orElse("*"),
                            key(
                                            "error",
                                            ScalarSyntax.constants(ErrorCode.class, "is not a disk error"),
                                            "The error of the operating system.")
                                    .orElse(ErrorCode.IO)),
                    DiskErrorFault::read)
            .worded("a {operation} will fail on the disk of {targets}", "the disk of {targets} works again")
            .onlyInSimulation();

    /** The error of the operating system. */
    public enum ErrorCode {
        /** EIO, for the chosen operation only. */
        IO,
        /** ENOSPC, also for every later write that needs space. */
        NO_SPACE
    }

    private static Fault read(Entries entries, ClusterNames names) {
        return new DiskErrorFault(
                names.nodes(entries.required("nodes")),
                entries.constant("operation", Operation.class),
                entries.integer("nth"),
                entries.text("files"),
                entries.constant("error", ErrorCode.class));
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
    public Declaration declaration() {
        return Declaration.confined(PossibleEffects.disabling(nodes, Effect.CRASH, Effect.EXIT));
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
            LogDirs logDirs = cluster.logDirs();
            Predicate<String> matching = file -> FilenameUtils.wildcardMatch(file, files)
                    || FilenameUtils.wildcardMatch(logDirs.withinLogDir(file), files);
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
            BestEffort.forEach(faults.keySet(), id -> {
                if (Objects.requireNonNull(faults.get(id)).count() > 0 && !injected.contains(id)) {
                    awaitExit(id);
                    startIfExited(id);
                    injected.add(id);
                }
            });
        }
    }
}
