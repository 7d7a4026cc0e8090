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
 * SIGKILL of brokers, then damage to what they had on disk; the heal starts them again. Its witness: they were dead, and bytes
 * of records are gone from their disks. A disk that lost nothing is no fault; beside others that did, it is a problem.
 */
public record DataLossFault(Loses loses, Selector nodes) implements NodeFault {
    private static final FaultKind WIPE = FaultKind.of(
                    "wipe",
                    "kills brokers, then restarts them with an empty disk",
                    "isr-follower(orders-0)",
                    (value, names) -> read(Loses.EVERYTHING, value, names))
            .endingNodes();

    private static final FaultKind LOSE_UNFLUSHED = FaultKind.of(
                    "lose-unflushed",
                    "kills brokers, removes what was not fsynced, then restarts them",
                    "[1, 2]",
                    (value, names) -> read(Loses.UNFLUSHED, value, names))
            .endingNodes();

    static final List<FaultKind> KINDS = List.of(WIPE, LOSE_UNFLUSHED);

    /** What a disk loses. */
    public enum Loses {
        /** Whatever is on it. */
        EVERYTHING,
        /** What a power failure would take: all that was not fsynced. */
        UNFLUSHED
    }

    /** A controller's data may not go: it is the metadata log, which Kafka fsyncs and can't do without. */
    private static Fault read(Loses loses, YamlValue value, ClusterNames names) {
        return new DataLossFault(loses, names.brokers(value, "can lose their data"));
    }

    @Override
    public FaultKind kind() {
        return switch (loses) {
            case EVERYTHING -> WIPE;
            case UNFLUSHED -> LOSE_UNFLUSHED;
        };
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new DataLossFault(loses, replacement.apply(nodes));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Losing(context, nodes, loses));
    }

    private static final class Losing extends NodeInjection {
        private static final int MOST_NAMED = 4;

        private final Loses loses;
        private final KillFault.Killing kill;
        private final List<String> proofs = new ArrayList<>();
        private final List<String> whole = new ArrayList<>();

        Losing(FaultContext context, Selector nodes, Loses loses) {
            super(context, nodes);
            this.loses = loses;
            this.kill = new KillFault.Killing(context, nodes);
        }

        @Override
        public FaultEffects does() {
            return cluster.target().isDiskless() ? kill.does() : kill.does().and(Effect.TAKES.on(affected));
        }

        @Override
        public void begin() {
            kill.begin();
            for (int id : ids) {
                try {
                    List<DataDirectory.Loss> losses = cluster.changeData(id, data -> lose(new DataDirectory(data)));
                    if (losses.stream().anyMatch(loss -> loss.bytes() > 0)) {
                        proofs.add(name(id) + " was killed, and " + account(losses));
                    } else {
                        whole.add(name(id) + " lost nothing");
                    }
                } catch (IOException e) {
                    // Nobody may be blamed for what this disk lacks.
                    proofs.add(name(id) + " was killed, and bytes of its disk may be gone");
                    throw new FaultException(
                            "the disk of " + name(id) + " could not be changed wholly: " + IoReason.of(e));
                }
            }
        }

        private List<DataDirectory.Loss> lose(DataDirectory disk) throws IOException {
            return switch (loses) {
                case EVERYTHING -> disk.wipe();
                case UNFLUSHED -> disk.loseUnflushed();
            };
        }

        private String account(List<DataDirectory.Loss> losses) {
            if (losses.get(0).key().isEmpty()) {
                return losses.get(0).bytes() + " bytes of its files were deleted";
            }
            List<DataDirectory.Loss> gravestFirst = losses.stream()
                    .filter(loss -> loss.bytes() > 0)
                    .sorted(Comparator.comparingLong(DataDirectory.Loss::bytes).reversed())
                    .toList();
            String how = switch (loses) {
                case EVERYTHING -> "were deleted";
                case UNFLUSHED -> "had not been fsynced and are gone";
            };
            String named =
                    gravestFirst.stream().limit(MOST_NAMED).map(Losing::words).collect(Collectors.joining(", "));
            int unnamed = gravestFirst.size() - MOST_NAMED;
            return gravestFirst.stream().mapToLong(DataDirectory.Loss::bytes).sum() + " bytes of records of "
                    + gravestFirst.size() + " partitions " + how + ": " + named
                    + (unnamed > 0 ? " and " + unnamed + " more" : "");
        }

        private static String words(DataDirectory.Loss loss) {
            String records = loss.records() > 0 ? loss.records() + " records from offset " + loss.from() + ", " : "";
            return loss.key() + " (" + records + loss.bytes() + " bytes)";
        }

        @Override
        public Optional<String> witness() {
            return proofs.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", proofs));
        }

        @Override
        public Optional<String> problem() {
            return proofs.isEmpty() || whole.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", whole));
        }

        @Override
        public void heal() {
            kill.heal();
        }
    }
}
