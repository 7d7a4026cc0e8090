package io.sunder.harness.fault;

import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Target;
import io.sunder.histories.history.FaultEffects;
import io.sunder.histories.history.FaultEffects.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Executes a {@link RollingFault} in the background, restarting each node after the previous one has rejoined. An early
 * heal lets the current step finish and starts any stopped node. The witness is that every node shut down gracefully
 * and runs as a new process, with the new version in an upgrade.
 */
final class RollingInjection extends NodeInjection {
    private static final long STEP_TIMEOUT_MS = 30_000;

    /** The prefix of the version line that Kafka logs at startup. */
    private static final String VERSION_LOG_PREFIX = "Kafka version: ";

    private final Roles roles;
    private final Administrator administrator;
    private final Duration eachWithin;
    private final Optional<Target> upgradeTarget;
    private final boolean finalizing;
    private final Thread thread = new Thread(this::roll, "rolling-restart");
    private final List<String> proofs = new ArrayList<>();
    private @Nullable String problem;
    private String finalized = "";
    private boolean finished;
    private boolean waiting;
    private boolean cancelled;

    RollingInjection(FaultContext context, RollingFault fault) {
        super(context, fault.nodes());
        this.roles = context.roles();
        this.administrator = context.administrator();
        this.eachWithin = fault.eachWithin();
        this.upgradeTarget = fault.upgrade().map(upgrade -> Target.parse(upgrade.target()));
        this.finalizing =
                fault.upgrade().filter(RollingFault.Upgrade::finalizing).isPresent();
        thread.setDaemon(true);
    }

    @Override
    public FaultEffects effects() {
        return Effect.SHUTDOWN.on(affected);
    }

    @Override
    public void begin() {
        ids.forEach(id -> requireRunning(id, "stop"));
        thread.start();
    }

    private void roll() {
        try {
            for (int id : ids) {
                if (!mayContinue()) {
                    return;
                }
                restart(id);
            }
            if (finalizing && mayContinue()) {
                setFinalized(administrator.finalizeLatest());
            }
        } catch (InterruptedException e) {
            // Only heal() interrupts this thread, and it reports the progress itself.
            Thread.currentThread().interrupt();
        } catch (FaultException | ClusterException | AdminException e) {
            setProblem("was aborted: " + e.getMessage());
        } catch (RuntimeException e) {
            setProblem("was aborted: " + e);
        } finally {
            setFinished();
        }
    }

    private void restart(int id) throws InterruptedException {
        requireRunning(id, "stop");
        markInjected(id);
        String ended = StopFault.stop(cluster, id);
        Target before = cluster.node(id).incarnation().target();
        upgradeTarget.ifPresent(other -> cluster.node(id).switchTarget(other));
        Rejoining rejoining = Rejoining.of(cluster, roles, id);
        NodeLog log = NodeLog.fromNow(cluster, id);
        cluster.node(id).start();
        setWaiting(true);
        try {
            rejoining.await(eachWithin);
        } finally {
            setWaiting(false);
        }
        change(id, before, log)
                .ifPresent(text -> addProof(ended + ", rejoined as "
                        + cluster.node(id).incarnation().process() + text));
    }

    /** Describes the version change of a restarted node. Returns empty if an upgrade cannot be confirmed. */
    private Optional<String> change(int id, Target before, NodeLog log) {
        if (upgradeTarget.isEmpty()) {
            return Optional.of("");
        }
        Target now = cluster.node(id).incarnation().target();
        Optional<String> versionLine = log.first(line -> line.contains(VERSION_LOG_PREFIX));
        boolean changed = now.equals(upgradeTarget.get()) && !now.equals(before);
        boolean agrees = now.expectedVersion()
                .map(version -> versionLine
                        .filter(line -> line.contains(VERSION_LOG_PREFIX + version))
                        .isPresent())
                .orElse(true);
        return changed && agrees
                ? Optional.of(" of " + now + ", previously " + before
                        + versionLine.map(line -> " (it logged: " + line + ")").orElse(""))
                : Optional.empty();
    }

    private synchronized boolean mayContinue() {
        return !cancelled;
    }

    private synchronized void markInjected(int id) {
        injected.add(id);
    }

    private synchronized void addProof(String text) {
        proofs.add(text);
    }

    private synchronized void setProblem(String text) {
        problem = cancelled ? problem : text;
    }

    private synchronized void setFinalized(String text) {
        finalized = text;
    }

    private synchronized void setFinished() {
        finished = true;
    }

    /**
     * The thread may be interrupted only while it waits for a node to rejoin: interrupting a shutdown would kill the
     * node.
     */
    private synchronized void setWaiting(boolean now) throws InterruptedException {
        if (now && cancelled) {
            throw new InterruptedException("healed");
        }
        waiting = now;
    }

    @Override
    public synchronized boolean isDone() {
        return finished;
    }

    @Override
    public synchronized Optional<String> witness() {
        return fromAll(proofs).map(text -> text + finalized);
    }

    @Override
    public synchronized Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    @Override
    public void heal() {
        cancel();
        try {
            thread.join(STEP_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<Integer> ended;
        synchronized (this) {
            ended = List.copyOf(injected);
        }
        Injection.healEach(ended, this::startIfExited);
    }

    private synchronized void cancel() {
        if (!finished && !cancelled) {
            cancelled = true;
            problem = "was cancelled when " + proofs.size() + " of " + ids.size() + " nodes had been restarted";
            if (waiting) {
                thread.interrupt();
            }
        }
    }
}
