package io.sunder.extension.kafka.disk;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.ClusterNames;
import io.sunder.harness.fault.Declaration;
import io.sunder.harness.fault.Fault;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.FaultKind;
import io.sunder.harness.fault.Injection;
import io.sunder.harness.fault.NameSyntax;
import io.sunder.harness.fault.PossibleEffects;
import io.sunder.harness.fault.Requirement;
import io.sunder.harness.fault.Selector;
import io.sunder.harness.fault.node.KillFault;
import io.sunder.harness.fault.node.NodeLog;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills brokers with SIGKILL and corrupts their log of one partition. The heal restarts them. The witness lists the
 * changed bytes on each broker, and the warning that the broker logs after its restart.
 *
 * @param partition the partition, {@code topic-number}
 */
public record CorruptFault(Selector nodes, String partition, How how, Where where) implements Fault {
    public static final FaultKind KIND = FaultKind.of(
                    "corrupt",
                    "kills a broker, damages a log file, then restarts it: node, partition, how, where",
                    "{node: 2, partition: orders-0, how: truncate, where: any}",
                    MappingSyntax.withShorthand(
                            key("node", NameSyntax.NODES, "The brokers whose log is damaged.")
                                    .required()
                                    .withSynonyms("nodes"),
                            key(
                                    "partition",
                                    NameSyntax.PARTITION,
                                    "The partition. By default, that of the node's role."),
                            key(
                                            "how",
                                            ScalarSyntax.constants(How.class, "is not a type of corruption"),
                                            "Flip one bit, or truncate the file within a batch.")
                                    .orElse(How.FLIP),
                            key(
                                            "where",
                                            ScalarSyntax.constants(Where.class, "is not a location"),
                                            "The part of the log that is damaged.")
                                    .orElse(Where.TAIL)),
                    CorruptFault::read)
            .worded(
                    "{targets} {is|are} killed, and {its|their} log of {partition} is damaged",
                    "{targets} {restarts|restart}")
            .terminatingNodes();

    /** The type of corruption. */
    public enum How {
        /** One bit is flipped. */
        FLIP,
        /** The file is truncated in the middle of a batch. */
        TRUNCATE
    }

    /**
     * The location of the corruption. After an unclean shutdown, a broker validates only the segment that contains the
     * recovery point and later segments.
     */
    public enum Where {
        /** The last batch. */
        TAIL,
        /** A random batch that the broker validates during recovery. */
        ANY,
        /** A random batch in a segment that the broker does not validate. */
        FLUSHED,
        /** The last segment's offset index. */
        INDEX
    }

    private static Fault read(Entries entries, ClusterNames names) {
        YamlValue node = entries.required("node");
        Selector broker = names.brokers(node, "have logs to corrupt");
        return new CorruptFault(
                broker,
                entries.find("partition").map(names::partition).orElseGet(() -> partitionOf(broker, node, names)),
                entries.constant("how", How.class),
                entries.constant("where", Where.class));
    }

    /** Defaults to the partition that the node's role refers to. */
    private static String partitionOf(Selector broker, YamlValue node, ClusterNames names) {
        if (broker.definition() instanceof Selector.ByPartitionRole role && !names.isInternal(role.partition())) {
            return role.partition();
        }
        throw node.error("the key 'partition' is missing: '" + broker + "' does not identify a partition");
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("node", nodes.yaml(), "partition", partition, "how", how, "where", where);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new CorruptFault(replacement.apply(nodes), partition, how, where);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.disabling(nodes, Effect.CRASH, Effect.CORRUPTION), new Requirement.OnBrokers(nodes));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new CorruptInjection(context, random));
    }

    private final class CorruptInjection extends KillFault.KillInjection {
        private static final Logger LOG = LoggerFactory.getLogger(CorruptFault.class);

        /** Maximum time to wait for log recovery. The heal succeeds even if recovery takes longer. */
        private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(15);

        private final RandomGenerator random;
        private final Map<Integer, String> damage = new LinkedHashMap<>();
        private final Map<Integer, NodeLog> logs = new ConcurrentHashMap<>();

        CorruptInjection(FaultContext context, RandomGenerator random) {
            super(context, nodes, List.of(Effect.CRASH, Effect.CORRUPTION));
            this.random = random;
        }

        @Override
        public void start() {
            super.start();
            for (int id : ids) {
                try {
                    DataDirectory.Corruption done = cluster.node(id)
                            .changeData(data -> new DataDirectory(data).corrupt(partition, how, where, random))
                            .orElseThrow(() -> new FaultException(name(id) + " has no matching bytes of " + partition
                                    + " on its disk: nothing was corrupted"));
                    damage.put(id, name(id) + " was killed, and in its " + partition + " " + done.description());
                } catch (IOException e) {
                    // The disk may be partly changed. Without a witness, the broker would be blamed for missing data.
                    damage.put(id, name(id) + " was killed, and its " + partition + " may be corrupted");
                    throw new FaultException("the disk of " + name(id) + " could not be corrupted: " + IoReason.of(e));
                }
            }
        }

        @Override
        public Optional<String> witness() {
            List<String> descriptions = new ArrayList<>();
            damage.forEach((id, proof) -> descriptions.add(proof + loggedWarning(id)));
            return descriptions.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", descriptions));
        }

        @Override
        public void heal() {
            List<Integer> unwatched =
                    damage.keySet().stream().filter(id -> !logs.containsKey(id)).toList();
            unwatched.forEach(id -> logs.put(id, NodeLog.fromNow(cluster, id)));
            super.heal();
            unwatched.forEach(this::awaitRecovery);
        }

        private void awaitRecovery(int id) {
            try {
                cluster.awaitBrokerReady(id, RECOVERY_TIMEOUT);
            } catch (ClusterException e) {
                LOG.info("{} is not ready {} s after its log was corrupted", name(id), RECOVERY_TIMEOUT.toSeconds());
            }
        }

        /** Reads the broker's log on each call, because on a busy machine recovery may start long after the heal. */
        private String loggedWarning(int id) {
            NodeLog log = logs.get(id);
            if (log == null) {
                return "";
            }
            return log.first(
                            line -> line.contains(partition) && (line.contains("] WARN ") || line.contains("] ERROR ")))
                    .map(line -> "; it logged: " + line)
                    .orElse("; it logged no warning");
        }
    }
}
