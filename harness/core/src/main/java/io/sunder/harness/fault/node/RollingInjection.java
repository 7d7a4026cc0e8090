package io.sunder.harness.fault.node;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Target;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.fault.AdminException;
import io.sunder.harness.fault.Administrator;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.Roles;
import io.sunder.histories.history.event.FaultEffects.Effect;
import java.time.Duration;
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
    private @Nullable String problem;
    private boolean waiting;
    private volatile String finalized = "";
    private volatile boolean finished;
    private volatile boolean cancelled;

    RollingInjection(FaultContext context, RollingFault fault) {
        super(context, fault.nodes(), List.of(Effect.SHUTDOWN));
        this.roles = context.roles();
        this.administrator = context.administrator();
        this.eachWithin = fault.eachWithin();
        this.upgradeTarget = fault.upgrade().map(upgrade -> Target.parse(upgrade.target()));
        this.finalizing =
                fault.upgrade().filter(RollingFault.Upgrade::finalizing).isPresent();
        thread.setDaemon(true);
    }

    @Override
    public void start() {
        ids.forEach(id -> requireRunning(id, "stop"));
        thread.start();
    }

    private void roll() {
        try {
            for (int id : ids) {
                if (cancelled) {
                    return;
                }
                restart(id);
            }
            if (finalizing && !cancelled) {
                finalized =
                        "; then " + administrator.finalizeLatest().orElse("metadata.version was already the latest");
            }
        } catch (InterruptedException e) {
            // Only heal() interrupts this thread, and it reports the progress itself.
            Thread.currentThread().interrupt();
        } catch (FaultException | ClusterException | AdminException e) {
            setProblem("was aborted: " + e.getMessage());
        } catch (RuntimeException e) {
            setProblem("was aborted: " + e);
        } finally {
            finished = true;
        }
    }

    private void restart(int id) throws InterruptedException {
        requireRunning(id, "stop");
        injected.add(id);
        String ended = StopFault.stop(cluster, id);
        Target before = cluster.node(id).incarnation().target();
        upgradeTarget.ifPresent(other -> cluster.node(id).switchTarget(other));
        Rejoining rejoining = new Rejoining(cluster, roles, id);
        NodeLog log = NodeLog.fromNow(cluster, id);
        cluster.node(id).start();
        setWaiting(true);
        try {
            rejoining.await(eachWithin);
        } finally {
            setWaiting(false);
        }
        change(id, before, log)
                .ifPresent(text -> proofs.add(ended + ", rejoined as "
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
        Optional<String> logged = versionLine.flatMap(ApacheKafka::loggedVersion);
        boolean agrees =
                now.expectedVersion().isEmpty() || now.expectedVersion().equals(logged);
        if (now instanceof ApacheKafka.Release release && logged.isPresent()) {
            release.requireVersion(logged.get(), "node " + id);
            agrees = true;
        }
        return changed && agrees
                ? Optional.of(" of " + now + ", previously " + before
                        + versionLine.map(line -> " (it logged: " + line + ")").orElse(""))
                : Optional.empty();
    }

    private synchronized void setProblem(String text) {
        problem = cancelled ? problem : text;
    }

    /** Marks the wait for a rejoin, the only interruptible step: interrupting a shutdown would kill the node. */
    private synchronized void setWaiting(boolean now) throws InterruptedException {
        if (now && cancelled) {
            throw new InterruptedException("healed");
        }
        waiting = now;
    }

    @Override
    public boolean isDone() {
        return finished;
    }

    @Override
    public Optional<String> witness() {
        return super.witness().map(text -> text + finalized);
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
        super.heal();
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
