package io.sunder.extension.kafka.disk;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.Capabilities;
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
import io.sunder.harness.fault.node.NodeInjection;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Makes one of several log directories of running brokers inaccessible. The heal kills each broker, repairs the
 * directory and restarts the broker. It is a problem if the broker has not reported the directory as offline by then.
 *
 * @param replace whether the directory is empty after the heal, like a new disk
 */
public record FailLogDirFault(Selector nodes, Location location, boolean replace) implements Fault {

    public static final FaultKind KIND = FaultKind.of(
                    "fail-log-dir",
                    "fails one of a broker's log directories, then repairs it and restarts the broker: nodes, log-dir,"
                            + " partition, replace",
                    "{nodes: leader(orders-0), replace: true}",
                    MappingSyntax.withShorthand(
                            key("nodes", NameSyntax.NODES, "The brokers.")
                                    .required()
                                    .withSynonyms("node"),
                            key("log-dir", ScalarSyntax.TEXT, "One of the names in the property log.dirs."),
                            key(
                                    "partition",
                                    NameSyntax.OBSERVED_PARTITION,
                                    "Fails the directory that holds this partition. By default, that of the node's role."),
                            key("replace", ScalarSyntax.BOOLEAN, "Whether the directory is empty after the heal.")
                                    .orElse(false)),
                    FailLogDirFault::read)
            .worded("a log directory of {targets} fails", "{targets} {restarts|restart} with all log directories")
            .withSynonyms("fail-disk", "disk-failure")
            .excludedFromRandom("it needs several log directories");

    /** Identifies a log directory of a broker. */
    public sealed interface Location {}

    /** The directory with one of the names in {@code log.dirs}. */
    public record Named(String name) implements Location {}

    /** The directory that has the broker's current replica of a partition. */
    public record Holding(String partition) implements Location {}

    private static Fault read(Entries entries, ClusterNames names) {
        YamlValue node = entries.required("nodes");
        Selector brokers = names.brokers(node, "have several log directories");
        Optional<Location> named = entries.find("log-dir").map(name -> new Named(name.text()));
        Optional<Location> holding = entries.find("partition").map(name -> new Holding(names.observedPartition(name)));
        Optional<Location> ofRole = brokers.definition() instanceof Selector.ByPartitionRole role
                ? Optional.of(new Holding(role.partition()))
                : Optional.empty();
        if (named.isPresent() && holding.isPresent()) {
            throw entries.owner().error("only one of 'log-dir' and 'partition' was expected");
        }
        Location location = named.or(() -> holding)
                .or(() -> ofRole)
                .orElseThrow(() -> node.error("the key 'log-dir' or 'partition' is missing: '" + brokers
                        + "' does not identify a partition"));
        return new FailLogDirFault(
                brokers, location, entries.required("replace").bool());
    }

    @Override
    public FaultKind kind() {
        return KIND;
    }

    @Override
    public Object yaml() {
        return location instanceof Named named
                ? YamlMapping.of("nodes", nodes.yaml(), "log-dir", named.name(), "replace", replace)
                : YamlMapping.of(
                        "nodes", nodes.yaml(), "partition", ((Holding) location).partition(), "replace", replace);
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new FailLogDirFault(replacement.apply(nodes), location, replace);
    }

    @Override
    public Declaration declaration() {
        PossibleEffects effects = replace
                ? PossibleEffects.disabling(nodes, Effect.LOG_DIR_FAILURE, Effect.CRASH, Effect.DATA_LOSS)
                : PossibleEffects.disabling(nodes, Effect.LOG_DIR_FAILURE, Effect.CRASH);
        return Declaration.confined(
                effects.with(PossibleEffects.Trait.OUTAGE).withIf(replace, PossibleEffects.Trait.EMPTY_LOG_DIR),
                new Requirement.OnBrokers(nodes),
                new Requirement.Has(Capability.SEVERAL_LOG_DIRS),
                this::missingLogDir);
    }

    private Optional<String> missingLogDir(Capabilities cluster) {
        List<String> names = cluster.logDirs().names();
        return location instanceof Named named && cluster.logDirs().areSeveral() && !names.contains(named.name())
                ? Optional.of("a log directory '" + named.name() + "', but the brokers have " + names)
                : Optional.empty();
    }

    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return Optional.of(new FailureInjection(context));
    }

    private final class FailureInjection extends NodeInjection {
        private final Administrator administrator;

        /** The name of the failed directory by broker. */
        private final Map<Integer, String> failed = new LinkedHashMap<>();

        private final Set<Integer> reportedOffline = new HashSet<>();
        private final Set<Integer> repaired = new HashSet<>();
        /** Why the directory of a broker could not be made inaccessible. */
        private final Map<Integer, String> errors = new HashMap<>();

        FailureInjection(FaultContext context) {
            super(context, nodes, declaration().effects().types());
            this.administrator = context.administrator();
        }

        @Override
        public void start() {
            for (int id : ids) {
                String directory = directoryOf(id);
                try {
                    cluster.node(id).failLogDir(directory);
                    failed.put(id, directory);
                } catch (IOException e) {
                    failed.put(id, directory); // it may be partly changed, so the heal must repair it
                    errors.put(
                            id, directory + " of " + name(id) + " could not be made inaccessible: " + IoReason.of(e));
                    throw new FaultException(errors.get(id));
                }
            }
        }

        private String directoryOf(int id) {
            if (location instanceof Named named) {
                return named.name();
            }
            String partition = ((Holding) location).partition();
            return administrator.logDirs(id).stream()
                    .filter(directory -> directory.replicas().contains(partition))
                    .findFirst()
                    .orElseThrow(() -> new FaultException(name(id) + " has no online replica of " + partition))
                    .name();
        }

        /** There is a witness even if the broker notices nothing, because the checkers must know of the heal's kill. */
        @Override
        public Optional<String> witness() {
            List<String> statements = new ArrayList<>();
            failed.forEach((id, directory) -> {
                if (!reportedOffline.contains(id) && !repaired.contains(id) && isOffline(id, directory)) {
                    reportedOffline.add(id);
                }
                statements.add(errors.getOrDefault(id, directory + " of " + name(id) + " was made inaccessible")
                        + (reportedOffline.contains(id) ? ", and the broker reported it as offline" : "")
                        + (repaired.contains(id) && replace ? "; it was replaced with an empty one" : ""));
            });
            return statements.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", statements));
        }

        private boolean isOffline(int id, String name) {
            try {
                return cluster.state(id) == NodeState.RUNNING
                        && administrator.logDirs(id).stream()
                                .anyMatch(directory -> directory.name().equals(name) && !directory.online());
            } catch (AdminException unreachable) {
                return false;
            }
        }

        @Override
        public Optional<String> problem() {
            return failed.keySet().stream()
                    .filter(id -> !reportedOffline.contains(id))
                    .findFirst()
                    .map(id -> errors.getOrDefault(
                            id,
                            name(id) + " did not report " + failed.get(id) + " as offline; let the fault last longer"
                                    + " than replica.high.watermark.checkpoint.interval.ms"));
        }

        @Override
        public void heal() {
            BestEffort.forEach(failed.keySet(), id -> {
                if (!repaired.contains(id)) {
                    ClusterException.wrapIo(
                            failed.get(id) + " of " + name(id) + " cannot be repaired",
                            () -> cluster.node(id).repairLogDir(Objects.requireNonNull(failed.get(id)), replace));
                    repaired.add(id);
                }
                startIfExited(id);
            });
        }
    }
}
