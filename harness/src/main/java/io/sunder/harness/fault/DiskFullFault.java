package io.sunder.harness.fault;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.harness.yaml.YamlValue.Entries;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Fills the disks of brokers up to the last byte. The heal frees them, and starts those that have ended upon that. Its
 * witness: the disk was full, and the broker says that it had no space, or has ended.
 *
 * @param megabytes the size of the disk that each broker has from the beginning
 */
public record DiskFullFault(Selector nodes, int megabytes) implements NodeFault {
    static final FaultKind KIND = FaultKind.of(
                    "disk-full",
                    "fills the disks of brokers, then frees them: nodes, megabytes",
                    "{nodes: 2, megabytes: 32}",
                    DiskFullFault::read)
            .notAtRandom("all brokers would get small disks, which other faults then fill, too");

    /** A broker that holds next to nothing needs some megabytes. */
    private static final int LEAST_MEGABYTES = 16;

    private static final int MEGABYTES = 64;
    private static final int MOST_MEGABYTES = 4096;

    private static Fault read(YamlValue value, ClusterNames names) {
        Entries entries = value.entriesOr("nodes", "megabytes");
        return new DiskFullFault(
                names.brokers(entries.required("nodes"), "have disks that can be filled"),
                entries.find("megabytes")
                        .map(size -> size.integer(LEAST_MEGABYTES, MOST_MEGABYTES))
                        .orElse(MEGABYTES));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        Map<String, Object> value = new LinkedHashMap<>();
        value.put("nodes", nodes.yaml());
        value.put("megabytes", megabytes);
        return value;
    }

    @Override
    public Fault aimedAt(UnaryOperator<Selector> replacement) {
        return new DiskFullFault(replacement.apply(nodes), megabytes);
    }

    @Override
    public FaultSupport needs() {
        return new FaultSupport(List.of(), OptionalLong.of((long) megabytes << 20), false);
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new Filling(context, nodes));
    }

    private static final class Filling extends NodeInjection {
        /** What the system's error says, which a broker prints with it. */
        private static final String NO_SPACE = "No space left on device";

        /** A broker that has met the error ends, or goes on; it must not end just after it was found alive. */
        private static final Duration DYING = Duration.ofSeconds(5);

        private final Map<Integer, NodeLog> logs = new LinkedHashMap<>();
        private final List<Integer> full = new ArrayList<>();
        private Optional<String> seen = Optional.empty();

        Filling(FaultContext context, Selector nodes) {
            super(context, nodes);
        }

        @Override
        public FaultEffects does() {
            return Effect.SHUTS_DOWN.on(affected);
        }

        @Override
        public void begin() {
            for (int id : ids) {
                if (cluster.state(id) != NodeState.RUNNING) {
                    throw new FaultException("the disk of " + name(id) + " isn't filled: the broker isn't running");
                }
                logs.put(id, NodeLog.ofNow(cluster, id));
                cluster.fillDisk(id);
                full.add(id);
            }
        }

        @Override
        public Optional<String> witness() {
            if (seen.isEmpty() && full.equals(ids)) {
                List<String> proofs = new ArrayList<>();
                logs.forEach((id, log) -> proof(id, log).ifPresent(proofs::add));
                seen = fromAll(proofs);
            }
            return seen;
        }

        private Optional<String> proof(int id, NodeLog log) {
            String filled = "the disk of " + name(id) + " was filled to its last byte, and ";
            Optional<String> said = log.first(line -> line.contains(NO_SPACE));
            if (said.isPresent()) {
                return Optional.of(filled + "it says: " + said.get());
            }
            return cluster.state(id) == NodeState.CRASHED
                    ? Optional.of(filled + "its " + cluster.life(id).process() + " ended by itself")
                    : Optional.empty();
        }

        @Override
        public void heal() {
            Injection.healEach(logs.entrySet(), entry -> {
                int id = entry.getKey();
                cluster.relieveDisk(id);
                if (entry.getValue().first(line -> line.contains(NO_SPACE)).isPresent()) {
                    awaitEnd(id);
                }
                startIfEnded(id);
            });
            // What a broker says in its next life is no matter of this fault.
            logs.clear();
        }

        private void awaitEnd(int id) {
            try {
                // Whether it ends or goes on is the broker's affair.
                var unused = Deadline.after(DYING)
                        .await(() -> cluster.state(id) != NodeState.RUNNING, Duration.ofMillis(50));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
