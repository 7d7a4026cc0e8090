package io.sunder.extension.simulation.fault;

import io.sunder.extension.kafka.disk.DataDirectory;
import io.sunder.extension.simulation.runtime.SimulatedMachine;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.event.FaultEffects;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.simulator.disk.FileDamage;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Kills nodes at the same instant, and drops or tears the writes that they had not fsynced. The heal restarts them. The
 * witness lists the damaged files.
 *
 * <p>The topics' settings decide which records may be lost. The brokers' state only narrows that: one that has fsynced
 * all its records is not declared to lose data, and neither is a controller, which must fsync whatever it acknowledges.
 */
public record PowerLossFault(Selector nodes) implements Fault {
    public static final FaultKind KIND = FaultKind.ofNodes(
                    "power-loss",
                    "kills nodes, drops or tears the writes that were not fsynced, then restarts them",
                    "[leader(orders-0), controller]",
                    (value, names) -> new PowerLossFault(names.nodes(value)))
            .worded("{targets} {loses|lose} power", "{targets} {restarts|restart}")
            .terminatingNodes()
            .onlyInSimulation();

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return nodes.yaml();
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new PowerLossFault(replacement.apply(nodes));
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.disabling(nodes, Effect.CRASH, Effect.DATA_LOSS, Effect.POWER_LOSS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new PowerLossInjection(context, nodes));
    }

    private static final class PowerLossInjection extends KillFault.KillInjection {
        private static final int MAX_LISTED_FILES = 3;

        /** The brokers that the begin event declares to lose data. The others must keep all their records. */
        private final List<Integer> losingRecords;

        PowerLossInjection(FaultContext context, Selector nodes) {
            super(context, nodes, List.of(Effect.CRASH));
            this.losingRecords = ids.stream()
                    .filter(id -> ClusterException.wrapIo(
                            "the disk of " + name(id) + " cannot be read",
                            () -> SimulatedMachine.of(cluster.node(id)).hasUnsyncedWrites(DataDirectory::holdsRecords)))
                    .toList();
        }

        @Override
        public FaultEffects effects() {
            return super.effects().and(Effect.DATA_LOSS.on(losingRecords)).and(Effect.POWER_LOSS.on(losingRecords));
        }

        @Override
        public void start() {
            try {
                super.start();
            } finally {
                injected.forEach(this::loseWrites);
            }
        }

        private void loseWrites(int id) {
            try {
                List<FileDamage> losses = SimulatedMachine.of(cluster.node(id))
                        .losePower(file -> losingRecords.contains(id) || !DataDirectory.holdsRecords(file));
                proofs.add(name(id) + " lost power, and " + summarize(losses));
            } catch (IOException e) {
                // The disk may be partly changed. Without a witness, the broker would be blamed for missing data.
                proofs.add(name(id) + " lost power, and bytes of its disk may be gone");
                throw new FaultException(
                        "the disk of " + name(id) + " could not be changed completely: " + IoReason.of(e));
            }
        }

        private static String summarize(List<FileDamage> losses) {
            if (losses.isEmpty()) {
                return "all its writes had reached the disk";
            }
            List<String> largestFirst = losses.stream()
                    .sorted(Comparator.comparingLong(FileDamage::bytes).reversed())
                    .map(loss ->
                            loss.file() + " (" + loss.bytes() + " bytes, " + YamlValue.keyword(loss.outcome()) + ")")
                    .toList();
            return losses.stream().mapToLong(FileDamage::bytes).sum() + " bytes that had not been fsynced: "
                    + abbreviate(largestFirst, MAX_LISTED_FILES);
        }

        @Override
        public Optional<String> witness() {
            return proofs.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", proofs));
        }
    }
}
