package io.sunder.extension.kafka.disk;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.extension.kafka.admin.Rounds;
import io.sunder.harness.broker.Capability;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.LogDirState;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.Shuffle;
import io.sunder.harness.fault.node.NodeInjection;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Moves replicas between the log directories of their brokers (KIP-113), in rounds until the heal. Moves that have
 * begun continue after the heal. The witness counts the moves that brokers have begun and completed.
 *
 * @param partition the only partition to move; if empty, each round draws a few of each broker's replicas
 * @param every the time between two rounds
 */
public record MoveReplicasFault(Selector nodes, Optional<String> partition, Duration every) implements Fault {
    private static final int MAX_MOVES_PER_ROUND = 3;

    /** The probability that a round cancels a move in progress, if it draws that replica. */
    private static final double CANCEL_PROBABILITY = 0.25;

    public static final FaultKind KIND = FaultKind.of(
                    "move-replicas",
                    "keeps moving replicas between the log directories of their brokers: nodes, partition, every",
                    "{nodes: leader(orders-0), partition: orders-0, every: 2s}",
                    MappingSyntax.withShorthand(
                            key("nodes", NameSyntax.NODES, "The brokers.")
                                    .required()
                                    .withSynonyms("node"),
                            key(
                                    "partition",
                                    NameSyntax.OBSERVED_PARTITION,
                                    "The partition to move. By default, each round draws three."),
                            key("every", ScalarSyntax.DURATION, "The time between two rounds.")
                                    .orElse("1s")),
                    MoveReplicasFault::read)
            .worded(
                    "{targets} {moves|move} replicas between log directories every {every}",
                    "{targets} {stops|stop} moving replicas")
            .withSynonyms("alter-log-dirs", "move-log-dir")
            .excludedFromRandom("it needs several log directories");

    private static Fault read(Entries entries, ClusterNames names) {
        return new MoveReplicasFault(
                names.brokers(entries.required("nodes"), "have several log directories"),
                entries.find("partition").map(names::observedPartition),
                Rounds.pause(entries));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> yaml = YamlMapping.of("nodes", nodes.yaml());
        partition.ifPresent(name -> yaml.put("partition", name));
        yaml.putAll(YamlMapping.of("every", every));
        return yaml;
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new MoveReplicasFault(replacement.apply(nodes), partition, every);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.LOG_DIR_MOVE),
                new Requirement.OnBrokers(nodes),
                new Requirement.Has(Capability.SEVERAL_LOG_DIRS),
                new Requirement.Api(ApiKeys.ALTER_REPLICA_LOG_DIRS),
                new Requirement.Api(ApiKeys.DESCRIBE_LOG_DIRS));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new MoveInjection(context, random));
    }

    private final class MoveInjection extends NodeInjection {
        private final Administrator administrator;
        private final RandomGenerator random;
        private final Rounds rounds = new Rounds(KIND.name(), every, this::round);
        private final AtomicInteger begun = new AtomicInteger();
        private final AtomicInteger completed = new AtomicInteger();

        /** For each broker, the destination of each partition whose move has begun. Only the rounds use it. */
        private final Map<Integer, Map<String, String>> moving = new HashMap<>();

        MoveInjection(FaultContext context, RandomGenerator random) {
            super(context, nodes, List.of(Effect.LOG_DIR_MOVE));
            this.administrator = context.administrator();
            this.random = random;
        }

        @Override
        public void start() {
            rounds.start();
        }

        private void round() {
            ids.stream().filter(id -> cluster.state(id) == NodeState.RUNNING).forEach(this::moveOn);
        }

        private void moveOn(int broker) {
            List<LogDirState> online;
            try {
                online = administrator.logDirs(broker).stream()
                        .filter(LogDirState::online)
                        .toList();
            } catch (AdminException unreachable) {
                return;
            }
            Map<String, String> current = new TreeMap<>();
            online.forEach(directory -> directory.replicas().forEach(name -> current.put(name, directory.path())));
            Map<String, String> pending = moving.computeIfAbsent(broker, id -> new HashMap<>());
            current.forEach((name, path) -> completed.addAndGet(pending.remove(name, path) ? 1 : 0));

            Map<String, String> round = drawRound(current, online);
            for (String accepted : round.isEmpty() ? Set.<String>of() : administrator.moveReplicas(broker, round)) {
                if (Objects.requireNonNull(round.get(accepted)).equals(current.get(accepted))) {
                    pending.remove(accepted);
                } else {
                    pending.put(accepted, round.get(accepted));
                    begun.incrementAndGet();
                }
            }
        }

        /** Returns destinations by partition, given the current directories. */
        private Map<String, String> drawRound(Map<String, String> current, List<LogDirState> online) {
            List<String> candidates = current.keySet().stream()
                    .filter(name -> partition.map(name::equals).orElse(true))
                    .toList();
            Map<String, String> round = new TreeMap<>();
            for (String name : Shuffle.of(candidates, random).stream()
                    .limit(MAX_MOVES_PER_ROUND)
                    .toList()) {
                List<String> others = online.stream()
                        .map(LogDirState::path)
                        .filter(path -> !path.equals(current.get(name)))
                        .toList();
                if (online.stream()
                        .anyMatch(directory -> directory.futureReplicas().containsKey(name))) {
                    if (random.nextDouble() < CANCEL_PROBABILITY) {
                        round.put(name, current.get(name));
                    }
                } else if (!others.isEmpty()) {
                    round.put(name, others.get(random.nextInt(others.size())));
                }
            }
            return round;
        }

        @Override
        public Optional<String> witness() {
            return begun.get() == 0
                    ? Optional.empty()
                    : Optional.of("moves between log directories: " + begun + " begun, " + completed
                            + " seen to be complete");
        }

        @Override
        public Optional<String> problem() {
            return rounds.problem();
        }

        @Override
        public void heal() {
            rounds.stop();
        }
    }
}
