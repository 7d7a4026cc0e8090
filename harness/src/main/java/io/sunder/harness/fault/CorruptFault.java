package io.sunder.harness.fault;

import io.sunder.harness.target.ClusterException;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import io.sunder.histories.history.IoReason;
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
 * SIGKILL of brokers, then damage to bytes that they had written of one partition; the heal starts them again. Its witness:
 * which bytes differ, on those brokers that were reached, and, once it runs again, what the broker said of that.
 *
 * @param key the partition, {@code topic-number}
 */
public record CorruptFault(Selector nodes, String key, How how, Where where) implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
                    "corrupt",
                    "kills a broker, damages a log file, then restarts it: node, partition, how, where",
                    "{node: 2, partition: orders-0, how: truncate, where: any}",
                    CorruptFault::read)
            .endingNodes();

    /** How the bytes of a file are damaged. */
    public enum How {
        /** One bit is turned over. */
        FLIP,
        /** The file ends in the middle of a batch. */
        TRUNCATE
    }

    /**
     * Which bytes of a partition are damaged. A broker that was killed reads again, and checks, the segments from the one that
     * holds the recovery point on; what lies in earlier ones it believes.
     */
    public enum Where {
        /** The last batch. */
        TAIL,
        /** One of the batches that the broker will check. */
        ANY,
        /** One of the batches in segments that the broker won't check. */
        FLUSHED,
        /** The last segment's offset index. */
        INDEX
    }

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("node", "partition", "how", "where");
        YamlValue node = entries.required("node");
        Selector broker = names.brokers(node, "have logs to corrupt");
        return new CorruptFault(
                broker,
                entries.find("partition").map(names::partition).orElseGet(() -> keyOf(broker, node, names)),
                entries.find("how")
                        .map(how -> how.oneOf(List.of(How.values()), "is no damage"))
                        .orElse(How.FLIP),
                entries.find("where")
                        .map(where -> where.oneOf(List.of(Where.values()), "is no place"))
                        .orElse(Where.TAIL));
    }

    /** Whose node is named by its role towards a partition has that partition damaged. */
    private static String keyOf(Selector broker, YamlValue node, ClusterNames names) {
        if (broker instanceof Selector.ByPartitionRole role && !names.isInternal(role.key())) {
            return role.key();
        }
        throw node.error("the key 'partition' is missing: '" + broker + "' doesn't tell which partition is meant");
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("node", nodes.yaml());
        value.put("partition", key);
        value.put("how", YamlValue.word(how));
        value.put("where", YamlValue.word(where));
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new CorruptFault(replacement.apply(nodes), key, how, where);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Corrupting(context, this, random));
    }

    private static final class Corrupting extends NodeInjection {
        private static final Logger LOG = LoggerFactory.getLogger(CorruptFault.class);

        /** How long a broker's recovery of its logs is watched; it is no condition of the heal. */
        private static final Duration RECOVERY = Duration.ofSeconds(15);

        private final CorruptFault fault;
        private final RandomGenerator random;
        private final KillFault.Killing kill;
        private final Map<Integer, String> proofs = new LinkedHashMap<>();
        private final Map<Integer, NodeLog> logs = new ConcurrentHashMap<>();

        Corrupting(FaultContext context, CorruptFault fault, RandomGenerator random) {
            super(context, fault.nodes());
            this.fault = fault;
            this.random = random;
            this.kill = new KillFault.Killing(context, fault.nodes());
        }

        @Override
        public FaultEffects does() {
            return kill.does().and(Effect.DAMAGES.on(affected));
        }

        @Override
        public void begin() {
            kill.begin();
            for (int id : ids) {
                try {
                    DataDirectory.Corruption done = cluster.changeData(
                                    id,
                                    data -> new DataDirectory(data)
                                            .corrupt(fault.key(), fault.how(), fault.where(), random))
                            .orElseThrow(() -> new FaultException(name(id) + " has no such bytes of " + fault.key()
                                    + " on its disk: nothing was damaged"));
                    proofs.put(id, name(id) + " was killed, and of its " + fault.key() + " " + done.what());
                } catch (IOException e) {
                    // Nobody may be blamed for what this disk lacks.
                    proofs.put(id, name(id) + " was killed, and its " + fault.key() + " may be damaged");
                    throw new FaultException("the disk of " + name(id) + " could not be damaged: " + IoReason.of(e));
                }
            }
        }

        @Override
        public Optional<String> witness() {
            if (proofs.isEmpty()) {
                return Optional.empty();
            }
            List<String> words = new ArrayList<>();
            proofs.forEach((id, proof) -> words.add(proof + said(id)));
            return Optional.of(String.join("; ", words));
        }

        @Override
        public void heal() {
            List<Integer> unwatched =
                    proofs.keySet().stream().filter(id -> !logs.containsKey(id)).toList();
            unwatched.forEach(id -> logs.put(id, NodeLog.ofNow(cluster, id)));
            kill.heal();
            unwatched.forEach(this::awaitRecovery);
        }

        private void awaitRecovery(int id) {
            try {
                cluster.awaitBrokerReady(id, RECOVERY);
            } catch (ClusterException e) {
                LOG.info("{} is not ready {} s after its log was damaged", name(id), RECOVERY.toSeconds());
            }
        }

        /** Read when it is asked for: on a busy machine a broker gets to its logs long after the heal. */
        private String said(int id) {
            NodeLog log = logs.get(id);
            if (log == null) {
                return "";
            }
            return log.first(line ->
                            line.contains(fault.key()) && (line.contains("] WARN ") || line.contains("] ERROR ")))
                    .map(line -> "; it says: " + line)
                    .orElse("; it says nothing of that");
        }
    }
}
