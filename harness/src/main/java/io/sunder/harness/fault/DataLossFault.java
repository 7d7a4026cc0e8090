package io.sunder.harness.fault;

import io.sunder.harness.yaml.YamlValue;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.history.IoReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Kills brokers with SIGKILL and deletes data from their disks. The heal restarts them. The witness lists the lost
 * bytes. If no broker lost data, there is no witness; if only some did, the others are reported as a problem.
 */
public record DataLossFault(Scope scope, Selector nodes) implements NodeFault {
    private static final FaultKind WIPE = FaultKind.of(
                    "wipe",
                    "kills brokers, then restarts them with an empty disk",
                    "isr-follower(orders-0)",
                    (value, names) -> read(Scope.EVERYTHING, value, names))
            .terminatingNodes();

    private static final FaultKind LOSE_UNFLUSHED = FaultKind.of(
                    "lose-unflushed",
                    "kills brokers, removes what was not fsynced, then restarts them",
                    "[1, 2]",
                    (value, names) -> read(Scope.UNFLUSHED, value, names))
            .terminatingNodes();

    static final List<FaultKind> KINDS = List.of(WIPE, LOSE_UNFLUSHED);

    /** The data that is lost. */
    public enum Scope {
        /** The entire log directory. */
        EVERYTHING,
        /** Everything that was not fsynced, as in a power failure. */
        UNFLUSHED
    }

    /**
     * Only brokers are allowed: a controller's data is the metadata log, which Kafka fsyncs and cannot recover without.
     */
    private static Fault read(Scope scope, YamlValue value, ClusterNames names) {
        return new DataLossFault(scope, names.brokers(value, "can lose their data"));
    }

    @Override
    public FaultKind kind() {
        return switch (scope) {
            case EVERYTHING -> WIPE;
            case UNFLUSHED -> LOSE_UNFLUSHED;
        };
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new DataLossFault(scope, replacement.apply(nodes));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new DataLossInjection(context, nodes, scope));
    }

    private static final class DataLossInjection extends NodeInjection {
        private static final int MAX_LISTED_PARTITIONS = 4;

        private final Scope scope;
        private final KillFault.KillInjection kill;
        private final List<String> proofs = new ArrayList<>();
        private final List<String> intact = new ArrayList<>();

        DataLossInjection(FaultContext context, Selector nodes, Scope scope) {
            super(context, nodes);
            this.scope = scope;
            this.kill = new KillFault.KillInjection(context, nodes);
        }

        @Override
        public FaultEffects effects() {
            return cluster.target().isDiskless()
                    ? kill.effects()
                    : kill.effects().and(Effect.DATA_LOSS.on(affected));
        }

        @Override
        public void begin() {
            kill.begin();
            for (int id : ids) {
                try {
                    List<DataDirectory.Loss> losses =
                            cluster.node(id).changeData(data -> lose(new DataDirectory(data)));
                    if (losses.stream().anyMatch(loss -> loss.bytes() > 0)) {
                        proofs.add(name(id) + " was killed, and " + summarize(losses));
                    } else {
                        intact.add(name(id) + " lost nothing");
                    }
                } catch (IOException e) {
                    // The disk may be partly changed. Record a witness so that missing data is not attributed to the
                    // broker.
                    proofs.add(name(id) + " was killed, and bytes of its disk may be gone");
                    throw new FaultException(
                            "the disk of " + name(id) + " could not be changed completely: " + IoReason.of(e));
                }
            }
        }

        private List<DataDirectory.Loss> lose(DataDirectory disk) throws IOException {
            return switch (scope) {
                case EVERYTHING -> disk.wipe();
                case UNFLUSHED -> disk.loseUnflushed();
            };
        }

        private String summarize(List<DataDirectory.Loss> losses) {
            if (losses.get(0).key().isEmpty()) {
                return losses.get(0).bytes() + " bytes of its files were deleted";
            }
            List<DataDirectory.Loss> largestFirst = losses.stream()
                    .filter(loss -> loss.bytes() > 0)
                    .sorted(Comparator.comparingLong(DataDirectory.Loss::bytes).reversed())
                    .toList();
            String how = switch (scope) {
                case EVERYTHING -> "were deleted";
                case UNFLUSHED -> "had not been fsynced and are gone";
            };
            String named = largestFirst.stream()
                    .limit(MAX_LISTED_PARTITIONS)
                    .map(DataLossInjection::describe)
                    .collect(Collectors.joining(", "));
            int unnamed = largestFirst.size() - MAX_LISTED_PARTITIONS;
            return largestFirst.stream().mapToLong(DataDirectory.Loss::bytes).sum() + " bytes of records of "
                    + largestFirst.size() + " partitions " + how + ": " + named
                    + (unnamed > 0 ? " and " + unnamed + " more" : "");
        }

        private static String describe(DataDirectory.Loss loss) {
            String records = loss.records() > 0 ? loss.records() + " records from offset " + loss.from() + ", " : "";
            return loss.key() + " (" + records + loss.bytes() + " bytes)";
        }

        @Override
        public Optional<String> witness() {
            return proofs.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", proofs));
        }

        @Override
        public Optional<String> problem() {
            return proofs.isEmpty() || intact.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", intact));
        }

        @Override
        public void heal() {
            kill.heal();
        }
    }
}
