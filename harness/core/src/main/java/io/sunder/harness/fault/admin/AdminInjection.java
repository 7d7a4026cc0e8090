package io.sunder.harness.fault.admin;

import io.sunder.harness.error.BestEffort;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.HealCheck;
import io.sunder.harness.fault.Injection;
import io.sunder.histories.history.event.FaultEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Base class of injections that use the Admin API. By default, the heal restores settings and releases all locks. */
public abstract class AdminInjection implements Injection {
    private static final String TOPICS = "a topic";

    protected final Administrator administrator;
    protected final HealCheck healCheck;

    /** The changes that the heal undoes. */
    protected final List<SettingsChange> changes = new ArrayList<>();

    /** The witness, once there is one. */
    protected Optional<String> proof = Optional.empty();

    private final List<String> targets;
    private final FaultEffects effects;
    private final Set<String> lockedByAnyFault;
    private final List<String> locked = new ArrayList<>();

    protected AdminInjection(FaultContext context, List<String> targets, FaultEffects effects) {
        this.administrator = context.administrator();
        this.healCheck = context.healCheck();
        this.lockedByAnyFault = context.lockedResources();
        this.targets = targets;
        this.effects = effects;
    }

    @Override
    public List<String> targets() {
        return targets;
    }

    @Override
    public FaultEffects effects() {
        return effects;
    }

    @Override
    public Optional<String> witness() {
        return proof;
    }

    @Override
    public void heal() {
        BestEffort.forEach(changes, change -> change.undo(healCheck));
        // Unlock only after everything is restored, or the next fault would save this fault's values as the originals.
        unlockAll();
    }

    /** Locks a resource without waiting. Throws {@link FaultException} if another fault holds the lock. */
    protected final void lock(String resource) {
        if (!lockedByAnyFault.add(resource)) {
            throw new FaultException(resource + " is already being changed by another fault");
        }
        locked.add(resource);
    }

    /** Locks a partition's replicas and their order. */
    protected final void lockAssignment(String partition) {
        lock("the replica assignment of " + partition);
    }

    /** Locks the topics' ids, partitions and log start offsets, which the workload and the history follow. */
    protected final void lockTopics() {
        lock(TOPICS);
    }

    /** Returns whether a fault has {@linkplain #lockTopics locked the topics}. Other such faults wait for it. */
    public static boolean areTopicsLocked(FaultContext context) {
        return context.lockedResources().contains(TOPICS);
    }

    protected final void unlockAll() {
        locked.forEach(lockedByAnyFault::remove);
        locked.clear();
    }
}
