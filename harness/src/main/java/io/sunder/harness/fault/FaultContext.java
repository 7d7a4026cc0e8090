package io.sunder.harness.fault;

import io.sunder.harness.cluster.BrokerCluster;
import io.sunder.harness.link.LinkMesh;
import io.sunder.harness.target.Node.Role;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The running cluster that faults strike, and what they hold of it so that they don't get in each other's way. Thread-safe. */
public final class FaultContext {
    private final BrokerCluster cluster;
    private final LinkMesh mesh;
    private final Roles roles;
    private final Administrator administrator;
    private final Set<String> held = ConcurrentHashMap.newKeySet();

    public FaultContext(BrokerCluster cluster, LinkMesh mesh, Roles roles, Administrator administrator) {
        this.cluster = cluster;
        this.mesh = mesh;
        this.roles = roles;
        this.administrator = administrator;
    }

    /**
     * A fault that is ready to strike.
     *
     * @param fault what it does, aimed at ids only, with all that chance decided about it
     */
    public record Prepared(Fault fault, Injection injection) {}

    /**
     * Resolves the fault's targets on the cluster as it is now; empty while a role that it names is played by nobody, or it can't
     * strike for another reason.
     *
     * @param random a fresh source, which gives the same each time: what one step draws must not depend on how much another did,
     *     since a replay has less to settle
     */
    public Optional<Prepared> prepare(Fault fault, Supplier<RandomGenerator> random) {
        if (!cluster.target().takesFault(fault.family())) {
            throw new FaultException(cluster.target() + " takes no fault of the kind '" + fault.family() + "'");
        }
        RandomGenerator ofRoles = random.get();
        AtomicBoolean nobody = new AtomicBoolean();
        Fault resolved = fault.aimedAt(selector -> {
            List<Integer> ids = selector.resolve(roles, ofRoles);
            nobody.compareAndSet(false, ids.isEmpty());
            return Selector.of(ids);
        });
        if (nobody.get()) {
            return Optional.empty();
        }
        Fault settled = resolved.settled(this, random.get());
        return settled.inject(this, random.get()).map(injection -> new Prepared(settled, injection));
    }

    BrokerCluster cluster() {
        return cluster;
    }

    LinkMesh mesh() {
        return mesh;
    }

    Roles roles() {
        return roles;
    }

    Administrator administrator() {
        return administrator;
    }

    /** The ids of all nodes of a role, as links name them. */
    List<String> names(Role role) {
        return cluster.nodes().stream()
                .filter(node -> node.role() == role)
                .map(node -> Integer.toString(node.id()))
                .toList();
    }

    /** A lock on something that only one fault may change at a time, so that each heal restores what it found. */
    Lock lock(String what) {
        return new Lock(what);
    }

    /** One fault's lock. */
    final class Lock {
        private final String what;
        private boolean mine;

        private Lock(String what) {
            this.what = what;
        }

        /**
         * Takes it.
         *
         * @throws FaultException if another fault has it
         */
        void take() {
            if (!held.add(what)) {
                throw new FaultException(what + " is changed by another fault already");
            }
            mine = true;
        }

        /** Lets go, if it was taken. */
        void release() {
            if (mine) {
                mine = false;
                held.remove(what);
            }
        }
    }

    /** These in another order. */
    static <T> List<T> shuffled(List<T> things, RandomGenerator random) {
        List<T> order = new ArrayList<>(things);
        for (int i = order.size() - 1; i > 0; i--) {
            Collections.swap(order, i, random.nextInt(i + 1));
        }
        return order;
    }
}
