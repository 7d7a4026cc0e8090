package io.sunder.extension.kafka.disk;

import io.sunder.extension.kafka.disk.DataDirectory.Loss;
import io.sunder.harness.fault.Capabilities;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Kills brokers with SIGKILL and deletes data from their disks. The heal restarts them. The witness lists the lost
 * bytes. If no broker lost data, there is no witness; if only some did, the others are reported as a problem.
 */
public record DataLossFault(Scope scope, Selector nodes) implements Fault {
    private static final FaultKind WIPE = FaultKind.ofNodes(
                    "wipe",
                    "kills brokers, then restarts them with an empty disk",
                    "isr-follower(orders-0)",
                    (value, names) -> read(Scope.EVERYTHING, value, names))
            .worded("{targets} {is|are} killed, and {loses|lose} all data", "{targets} {restarts|restart}")
            .terminatingNodes();

    private static final FaultKind LOSE_UNFLUSHED = FaultKind.ofNodes(
                    "lose-unflushed",
                    "kills brokers, removes what was not fsynced, then restarts them",
                    "[1, 2]",
                    (value, names) -> read(Scope.UNFLUSHED, value, names))
            .worded("{targets} {is|are} killed, and {loses|lose} what was not fsynced", "{targets} {restarts|restart}")
            .terminatingNodes();

    public static final List<FaultKind> KINDS = List.of(WIPE, LOSE_UNFLUSHED);

    /** The data that is lost. */
    public enum Scope {
        /** The entire log directory. */
        EVERYTHING,
        /** Everything that was not fsynced, as in a power failure. */
        UNFLUSHED
    }

    /** Allows only brokers: a controller's data is the metadata log, which Kafka fsyncs and needs to recover. */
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
    public Object yaml() {
        return nodes.yaml();
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new DataLossFault(scope, replacement.apply(nodes));
    }

    @Override
    public Declaration declaration() {
        boolean empties = scope == Scope.EVERYTHING;
        return new Declaration(
                empties
                        ? List.of(new Requirement.OnBrokers(nodes), this::missingNonVoter)
                        : List.of(new Requirement.OnBrokers(nodes)),
                PossibleEffects.disabling(nodes, Effect.CRASH, Effect.DATA_LOSS)
                        .withIf(empties, PossibleEffects.Trait.EMPTY_LOG_DIR),
                List.of());
    }

    /** A combined node has one disk for its records and its metadata log. */
    private Optional<String> missingNonVoter(Capabilities cluster) {
        return cluster.combinedNodes() == 0
                        || selectors().stream()
                                .allMatch(node -> node.definition() instanceof Selector.ById byId
                                        && byId.id() > cluster.combinedNodes())
                ? Optional.empty()
                : Optional.of(
                        "the id of a broker that is not also a controller, because a voter must keep its metadata log");
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        boolean diskless = context.cluster().target().isDiskless();
        List<Effect> effects = diskless ? List.of(Effect.CRASH) : List.of(Effect.CRASH, Effect.DATA_LOSS);
        return Optional.of(new DataLossInjection(context, effects));
    }

    private final class DataLossInjection extends KillFault.KillInjection {
        private static final int MAX_LISTED_PARTITIONS = 4;

        private final List<String> intact = new ArrayList<>();

        DataLossInjection(FaultContext context, List<Effect> effects) {
            super(context, nodes, effects);
        }

        @Override
        public void start() {
            super.start();
            for (int id : ids) {
                try {
                    List<Loss> losses = cluster.node(id).changeData(data -> lose(new DataDirectory(data)));
                    if (losses.stream().anyMatch(loss -> loss.bytes() > 0)) {
                        proofs.add(name(id) + " was killed, and " + summarize(losses));
                    } else if (scope == Scope.EVERYTHING && losses.stream().anyMatch(loss -> loss.from() > 0)) {
                        proofs.add(
                                name(id) + " was killed, and its logs, which cleanup had emptied, lost their offsets");
                    } else {
                        intact.add(name(id) + " lost nothing");
                    }
                } catch (IOException e) {
                    // The disk may be partly changed. Without a witness, the broker would be blamed for missing data.
                    proofs.add(name(id) + " was killed, and bytes of its disk may be gone");
                    throw new FaultException(
                            "the disk of " + name(id) + " could not be changed completely: " + IoReason.of(e));
                }
            }
        }

        private List<Loss> lose(DataDirectory disk) throws IOException {
            return switch (scope) {
                case EVERYTHING -> disk.wipe();
                case UNFLUSHED -> disk.loseUnflushed();
            };
        }

        private String summarize(List<Loss> losses) {
            if (losses.get(0).partitionName().isEmpty()) {
                return losses.get(0).bytes() + " bytes of its files were deleted";
            }
            List<Loss> largestFirst = losses.stream()
                    .filter(loss -> loss.bytes() > 0)
                    .sorted(Comparator.comparingLong(Loss::bytes).reversed())
                    .toList();
            String how = scope == Scope.EVERYTHING ? "were deleted" : "had not been fsynced and are gone";
            List<String> descriptions =
                    largestFirst.stream().map(DataLossInjection::describe).toList();
            return largestFirst.stream().mapToLong(Loss::bytes).sum() + " bytes of records of " + largestFirst.size()
                    + " partitions " + how + ": " + abbreviate(descriptions, MAX_LISTED_PARTITIONS);
        }

        private static String describe(Loss loss) {
            String records = loss.records() > 0 ? loss.records() + " records from offset " + loss.from() + ", " : "";
            return loss.partitionName() + " (" + records + loss.bytes() + " bytes)";
        }

        @Override
        public Optional<String> witness() {
            return proofs.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", proofs));
        }

        @Override
        public Optional<String> problem() {
            return proofs.isEmpty() || intact.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", intact));
        }
    }
}
