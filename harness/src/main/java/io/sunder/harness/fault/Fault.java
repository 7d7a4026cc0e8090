package io.sunder.harness.fault;

import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.link.LinkEffect;
import io.sunder.harness.target.LogDirs;
import io.sunder.harness.target.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * An immutable description of a fault and its targets, which may still be roles. Each fault is one class that reads and
 * writes its YAML ({@link FaultKind}, {@link #yaml}) and creates its {@link Injection}. {@link FaultKinds} lists all
 * faults.
 */
public interface Fault {
    /** Returns the kind, which defines the fault's name in schedules and its parser. */
    FaultKind kind();

    /** Returns the fault's name in histories and reports. */
    default String name() {
        return kind().name();
    }

    /** Returns the fault's value in a schedule. Parsing the value yields an equal fault. */
    Object yaml();

    /**
     * Returns a copy with each selector replaced. For links, {@code to} is replaced before {@code from}. A fault that
     * has selectors must override this method.
     */
    default Fault mapSelectors(UnaryOperator<Selector> replacement) {
        return this;
    }

    /** Returns the nodes that this fault makes unreachable, if known. Random schedules prefer to target them again. */
    default Optional<Selector> unreachableNodes() {
        return Optional.empty();
    }

    /**
     * Returns a copy with all random or state-dependent choices made, so that a replay repeats them. The selectors are
     * already resolved to ids.
     */
    default Fault resolve(FaultContext context, RandomGenerator random) {
        return this;
    }

    /** Prepares the injection, after {@link #resolve}. Returns empty if it cannot be injected yet. */
    Optional<Injection> inject(FaultContext context, RandomGenerator random);

    /** Returns the effect on links, if this is a link fault. */
    default Optional<LinkEffect> linkEffect() {
        return Optional.empty();
    }

    /**
     * Returns the partitions whose records this fault on links is meant to affect, because it selects the links by their
     * roles. Its witness must then come from a link that carries one of them.
     */
    default List<String> aimedPartitions() {
        return List.of();
    }

    /** Returns the closest equivalent on client links, for targets without proxied links between nodes. */
    default Optional<Fault> onClientLinks() {
        return Optional.empty();
    }

    /** Returns the equivalent for a target whose leaders push. Scenarios are written for followers that pull. */
    default Fault forPushingLeaders() {
        return this;
    }

    /** Returns the APIs that the cluster must support. */
    default Set<ApiKeys> apis() {
        return Set.of();
    }

    /** Returns whether the fault changes the voters of the controller quorum, which only Apache Kafka supports. */
    default boolean changesVoters() {
        return false;
    }

    /** Returns whether the rest of the cluster must recover while this fault stays active. */
    default boolean allowsRecovery() {
        return kind().terminatesNodes() && !isOnInstances();
    }

    /** Returns whether the fault affects only instances of the application. It then needs nothing from the target. */
    default boolean isOnInstances() {
        return false;
    }

    /** Returns what the brokers' storage lacks for this fault, to complete the sentence "the fault needs ...". */
    default Optional<String> missingStorage(Target target, LogDirs logDirs) {
        return Optional.empty();
    }

    /** Returns the name under which a target declares support for this fault. */
    default String family() {
        return linkEffect().isPresent() ? "links" : kind().name();
    }

    /** Returns every node and role that the fault refers to. */
    default List<Selector> selectors() {
        List<Selector> selectors = new ArrayList<>();
        mapSelectors(selector -> {
            selectors.addAll(selector instanceof Selector.All all ? all.parts() : List.of(selector));
            return selector;
        });
        return selectors;
    }

    /** Returns the support that nodes must be started with for this fault. */
    default FaultSupport requiredSupport() {
        return FaultSupport.none();
    }

    /** Returns a copy with secrets masked, for writing to files. */
    default Fault withoutSecrets() {
        return this;
    }
}
