package io.sunder.extension.kafka.disk;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.error.BestEffort;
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
import io.sunder.harness.fault.node.NodeInjection;
import io.sunder.harness.fault.node.NodeLog;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Fills the disks of brokers completely. The heal frees the space and restarts brokers that have exited. The witness is
 * the broker logging that it has no space, or exiting.
 *
 * @param megabytes the size of the disk that each broker gets at startup
 */
public record DiskFullFault(Selector nodes, int megabytes) implements Fault {
    /** Even an almost empty broker needs several megabytes. */
    private static final int MIN_MEGABYTES = 16;

    private static final int DEFAULT_MEGABYTES = 64;
    private static final int MAX_MEGABYTES = 4096;

    public static final FaultKind KIND = FaultKind.of(
                    "disk-full",
                    "fills the disks of brokers, then frees them: nodes, megabytes",
                    "{nodes: 2, megabytes: 32}",
                    MappingSyntax.withShorthand(
                            key("nodes", NameSyntax.NODES, "The brokers whose disks are filled.")
                                    .required()
                                    .withSynonyms("node"),
                            key(
                                            "megabytes",
                                            ScalarSyntax.integer(MIN_MEGABYTES, MAX_MEGABYTES),
                                            "The size of each broker's disk.")
                                    .orElse(DEFAULT_MEGABYTES)),
                    DiskFullFault::read)
            .worded("{targets} {runs|run} out of disk space", "{targets} {has|have} disk space again")
            .excludedFromRandom("all brokers would get small disks, which could also fill up during other faults");

    private static Fault read(Entries entries, ClusterNames names) {
        return new DiskFullFault(
                names.brokers(entries.required("nodes"), "have disks that can be filled"),
                entries.integer("megabytes"));
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of("nodes", nodes.yaml(), "megabytes", megabytes);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new DiskFullFault(replacement.apply(nodes), megabytes);
    }

    @Override
    public Declaration declaration() {
        FaultSupport disks = new FaultSupport(List.of(), OptionalLong.of((long) megabytes << 20), false);
        return Declaration.confined(
                PossibleEffects.disabling(nodes, Effect.SHUTDOWN, Effect.CRASH, Effect.EXIT),
                new Requirement.OnBrokers(nodes),
                new Requirement.Startup(disks));
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new DiskFullInjection(context, nodes));
    }

    private static final class DiskFullInjection extends NodeInjection {
        /** The text of ENOSPC, as it appears in a broker's log. */
        private static final String NO_SPACE = "No space left on device";

        private final Map<Integer, NodeLog> logs = new LinkedHashMap<>();

        DiskFullInjection(FaultContext context, Selector nodes) {
            super(
                    context,
                    nodes,
                    List.of(context.cluster().logDirs().areSeveral() ? Effect.CRASH : Effect.SHUTDOWN, Effect.EXIT));
        }

        @Override
        public void start() {
            for (int id : ids) {
                requireRunning(id, "fill the disk of");
                logs.put(id, NodeLog.fromNow(cluster, id));
                cluster.node(id).disk().fill();
                injected.add(id);
            }
        }

        @Override
        public Optional<String> witness() {
            if (super.witness().isEmpty() && injected.equals(ids)) {
                proofs.clear();
                logs.forEach((id, log) -> proof(id, log).ifPresent(proofs::add));
            }
            return super.witness();
        }

        private Optional<String> proof(int id, NodeLog log) {
            String filled = "the disk of " + name(id) + " was filled completely, and ";
            Optional<String> logged = log.first(line -> line.contains(NO_SPACE));
            if (logged.isPresent()) {
                return Optional.of(filled + "it logged: " + logged.get());
            }
            return cluster.state(id) == NodeState.CRASHED
                    ? Optional.of(
                            filled + "its " + cluster.node(id).incarnation().process() + " exited")
                    : Optional.empty();
        }

        @Override
        public void heal() {
            BestEffort.forEach(logs.entrySet(), entry -> {
                int id = entry.getKey();
                cluster.node(id).disk().free();
                if (entry.getValue().first(line -> line.contains(NO_SPACE)).isPresent()) {
                    awaitExit(id);
                }
                startIfExited(id);
            });
            // Output after the broker's restart is unrelated to this fault.
            logs.clear();
        }
    }
}
