package io.sunder.harness.fault;

import io.sunder.harness.cluster.ClusterSpec.FaultSupport;
import io.sunder.harness.link.LinkEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Something that is done to a cluster, as data: what, and to whom, where targets may still be roles. Each fault is one class,
 * which reads and writes its keys in YAML ({@link FaultKind}, {@link #yaml}) and strikes ({@link #inject}). {@link FaultKinds}
 * lists them all.
 */
public interface Fault {
    /** What it is called in a schedule, and how it is read there. */
    FaultKind kind();

    /** Its name in histories and reports. */
    default String word() {
        return kind().word();
    }

    /** What stands at its kind in a schedule; read there, it gives a fault that is equal. */
    Object yaml();

    /** The same fault aimed at what each of its selectors is replaced with. Where links are meant, their {@code to} comes first. */
    Fault aimedAt(UnaryOperator<Selector> replacement);

    /**
     * Nodes that the others miss while it is on, as far as that can be told before it strikes; empty if there are none. Random
     * schedules like to strike there again.
     */
    Optional<Selector> takesAway();

    /**
     * The same with everything settled that chance, or the cluster as it is now, decides about it, so that a replay does it again.
     * Its selectors are ids by then.
     */
    default Fault settled(FaultContext context, RandomGenerator random) {
        return this;
    }

    /** Makes it ready to strike, once it is {@link #settled}; empty while it can't strike yet. */
    Optional<Injection> inject(FaultContext context, RandomGenerator random);

    /** The effect that it has on links, if it is one on links. */
    default Optional<LinkEffect> linkEffect() {
        return Optional.empty();
    }

    /** The nearest fault on clients' links, for a target whose nodes have none between them; itself if it is one. */
    default Optional<Fault> onClientLinks() {
        return Optional.empty();
    }

    /** The requests that a cluster has to take for it. */
    default Set<ApiKeys> apis() {
        return Set.of();
    }

    /** The word by which a target says whether it can be struck so. */
    default String family() {
        return linkEffect().isPresent() ? "links" : kind().word();
    }

    /** Each node and role that it names. */
    default List<Selector> named() {
        List<Selector> named = new ArrayList<>();
        aimedAt(selector -> {
            named.addAll(selector instanceof Selector.All all ? all.parts() : List.of(selector));
            return selector;
        });
        return named;
    }

    /** What nodes have to have from the beginning so that it can be done to them. */
    default FaultSupport needs() {
        return FaultSupport.none();
    }

    /** The same without secrets, for files. */
    default Fault withoutSecrets() {
        return this;
    }
}
