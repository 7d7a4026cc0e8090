package io.sunder.extension.kafka.disk;

import static io.sunder.harness.io.yaml.KeySyntax.key;

import io.sunder.harness.broker.Capability;
import io.sunder.harness.broker.Node;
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
import io.sunder.harness.io.yaml.KeySyntax;
import io.sunder.harness.io.yaml.ListSyntax;
import io.sunder.harness.io.yaml.MappingSyntax;
import io.sunder.harness.io.yaml.ScalarSyntax;
import io.sunder.harness.io.yaml.YamlMapping;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.io.yaml.YamlValue.Entries;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Makes the calls of brokers to the remote store of tiered storage fail, or take a time, until the heal. The witness is
 * the first affected call.
 *
 * @param latency the time that each call takes; zero if the calls fail instead
 */
public record RemoteStoreFault(Selector nodes, List<Operation> operations, Duration latency) implements Fault {
    /** A kind of call to the remote store. */
    public enum Operation {
        UPLOAD,
        /** The read of a segment or an index, for a consumer or for a follower that rebuilds its state. */
        READ,
        DELETE
    }

    private static final String NEEDS_TIERING = "it needs tiered storage";

    private static final KeySyntax NODES = key("nodes", NameSyntax.NODES, "The brokers whose calls are affected.")
            .required()
            .withSynonyms("node");

    private static final KeySyntax OPERATIONS = key(
            "operations",
            new ListSyntax(ScalarSyntax.constants(Operation.class, "is not an operation of the remote store"), 1),
            "The affected calls. The default is all: [upload, read, delete].");

    public static final FaultKind ERROR = FaultKind.of(
                    "remote-store-error",
                    "makes the calls of brokers to the remote store fail: nodes, operations",
                    "{nodes: [1, 2, 3], operations: [upload]}",
                    MappingSyntax.withShorthand(NODES, OPERATIONS),
                    (entries, names) -> read(entries, names, Duration.ZERO))
            .worded(
                    "calls of {targets} to the remote store fail",
                    "calls of {targets} to the remote store succeed again")
            .excludedFromRandom(NEEDS_TIERING);

    public static final FaultKind SLOW = FaultKind.of(
                    "slow-remote-store",
                    "makes each call of brokers to the remote store take a time: nodes, operations, latency",
                    "{nodes: leader(orders-0), latency: 2s}",
                    MappingSyntax.withShorthand(
                            NODES,
                            OPERATIONS,
                            key("latency", ScalarSyntax.DURATION, "The time that each call takes.")
                                    .orElse("1s")),
                    RemoteStoreFault::readSlow)
            .worded(
                    "calls of {targets} to the remote store take {latency}",
                    "calls of {targets} to the remote store are fast again")
            .excludedFromRandom(NEEDS_TIERING);

    public RemoteStoreFault {
        operations = operations.stream().distinct().sorted().toList();
    }

    private static Fault readSlow(Entries entries, ClusterNames names) {
        if (entries.duration("latency").isZero()) {
            throw entries.required("latency").error("the latency must be longer than 0s");
        }
        return read(entries, names, entries.duration("latency"));
    }

    private static Fault read(Entries entries, ClusterNames names, Duration latency) {
        List<Operation> operations = entries.find("operations")
                .map(list -> list.list().stream()
                        .map(name -> Operation.valueOf(name.text().toUpperCase(Locale.ROOT)))
                        .toList())
                .orElse(List.of(Operation.values()));
        return new RemoteStoreFault(
                names.brokers(entries.required("nodes"), "use the remote store"), operations, latency);
    }

    @Override
    public FaultKind kind() {
        return latency.isZero() ? ERROR : SLOW;
    }

    @Override
    public Object yaml() {
        return YamlMapping.of(
                "nodes", nodes.yaml(), "operations", keywords(), "latency", YamlMapping.unless(Duration.ZERO, latency));
    }

    private List<String> keywords() {
        return operations.stream().map(YamlValue::keyword).toList();
    }

    @Override
    public Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return new RemoteStoreFault(replacement.apply(nodes), operations, latency);
    }

    @Override
    public Declaration declaration() {
        return Declaration.confined(
                PossibleEffects.of(Effect.SLOWDOWN),
                new Requirement.OnBrokers(nodes),
                new Requirement.Has(Capability.REMOTE_STORE));
    }

    /** Waits while a fault of the same kind is active on one of the brokers, because both would use the same file. */
    @Override
    public Optional<Injection> inject(FaultContext context, RandomGenerator random) {
        return nodes.ids().stream().map(this::resource).anyMatch(context.lockedResources()::contains)
                ? Optional.empty()
                : Optional.of(new RemoteStoreInjection(context));
    }

    private String resource(int id) {
        return name() + " of " + Node.nameOf(id);
    }

    /** Writes the files that {@code FaultyRemoteStorage} reads before each call. */
    private final class RemoteStoreInjection extends NodeInjection {
        private final String kind = kind().name();
        private final Set<String> locked;
        private final Map<Integer, NodeLog> logs = new LinkedHashMap<>();

        /** A follower waits for the store in its fetcher thread, and holds a lock that changes of leader need. */
        RemoteStoreInjection(FaultContext context) {
            super(context, nodes, latency.isZero() ? List.of() : List.of(Effect.SLOWDOWN));
            this.locked = context.lockedResources();
        }

        @Override
        public void start() {
            for (int id : ids) {
                if (locked.add(resource(id))) {
                    injected.add(id);
                    logs.put(id, NodeLog.fromNow(cluster, id));
                    cluster.node(id).writeFile(kind, latency.toMillis() + " " + String.join(" ", keywords()));
                }
            }
        }

        /** One broker suffices, since the others may have nothing to upload or to read. */
        @Override
        public Optional<String> witness() {
            logs.forEach((id, log) -> {
                if (proofs.isEmpty()) {
                    log.first(line -> line.contains("Injected " + kind))
                            .ifPresent(line -> proofs.add(Node.nameOf(id) + " logged: " + line));
                }
            });
            return proofs.stream().findFirst();
        }

        @Override
        public Optional<String> whyNoWitness() {
            return Optional.of("none of the brokers made such a call to the remote store");
        }

        @Override
        public void heal() {
            BestEffort.forEach(injected, id -> {
                cluster.node(id).writeFile(kind, "");
                injected.remove(Integer.valueOf(id));
                locked.remove(resource(id));
            });
        }
    }
}
