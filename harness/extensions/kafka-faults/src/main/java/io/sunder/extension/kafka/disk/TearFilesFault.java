package io.sunder.extension.kafka.disk;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Kills brokers, and deletes or tears small files that log recovery must rebuild. The heal restarts the brokers. No
 * record is touched, so the fault excuses no more than a kill. The witness lists the files.
 */
public record TearFilesFault(Selector nodes, FileType files) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "tear-files",
                    "kills brokers, deletes or tears files that log recovery rebuilds, then restarts them: nodes, files",
                    "{nodes: leader(orders-0), files: indexes}",
                    MappingSyntax.withShorthand(
                            key("nodes", NameSyntax.NODES, "The brokers.")
                                    .required()
                                    .withSynonyms("node"),
                            key(
                                            "files",
                                            ScalarSyntax.constants(FileType.class, "is not a type of file"),
                                            "The files that are damaged.")
                                    .orElse(FileType.ALL)),
                    TearFilesFault::read)
            .worded(
                    "{targets} {is|are} killed, and files that recovery rebuilds are torn",
                    "{targets} {restarts|restart}")
            .terminatingNodes()
            .excludedFromRandom("only Apache Kafka is known to rebuild these files");

    /** The files to damage. */
    public enum FileType {
        /** The offset, time and transaction indexes of the segments from the recovery point on. */
        INDEXES,
        /** The producer state snapshots. */
        SNAPSHOTS,
        /** The checkpoints of the recovery points, the log start offsets and the high watermarks. */
        CHECKPOINTS,
        /** The leader epoch checkpoints. The recovery points are deleted too, so that all segments are scanned. */
        LEADER_EPOCHS,
        /** All of the above. */
        ALL
    }

    private static Fault read(Entries entries, ClusterNames names) {
        return new TearFilesFault(
                names.brokers(entries.required("nodes"), "have logs to recover"),
                entries.constant("files", FileType.class));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("nodes", nodes.yaml(), "files", files);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new TearFilesFault(replacement.apply(nodes), files);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.disabling(nodes, Effect.CRASH),
                new Requirement.OnBrokers(nodes),
                new Requirement.Has(Capability.KAFKA_FILES));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new TearInjection(context, random));
    }

    private final class TearInjection extends KillFault.KillInjection {
        private static final int MAX_LISTED_FILES = 3;

        private final RandomGenerator random;
        private Optional<String> problem = Optional.empty();

        TearInjection(FaultContext context, RandomGenerator random) {
            super(context, nodes, List.of(Effect.CRASH));
            this.random = random;
        }

        @Override
        public void start() {
            try {
                super.start();
            } finally {
                injected.forEach(this::tear);
            }
        }

        private void tear(int id) {
            String outcome = "";
            try {
                List<String> damage = cluster.node(id).changeData(data -> new TornFiles(data, random).tear(files));
                if (damage.isEmpty()) {
                    problem = Optional.of(name(id) + " had no such files yet");
                } else {
                    outcome = ", and its files were damaged: " + abbreviate(damage, MAX_LISTED_FILES);
                }
            } catch (IOException e) {
                problem = Optional.of("the files of " + name(id) + " could not be changed: " + IoReason.of(e));
            } finally {
                proofs.add(name(id) + " was killed" + outcome);
            }
        }

        /** There is a witness even if no file was damaged, because the checkers must know of the kill. */
        @Override
        public Optional<String> witness() {
            return proofs.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", proofs));
        }

        @Override
        public Optional<String> problem() {
            return problem;
        }
    }
}
