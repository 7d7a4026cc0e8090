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
 * A {@link RollingFault} on its way; the next node's turn comes when the last one is back. It goes on by itself after its begin
 * and is done with the last node. A heal before that lets the present step end, and starts what is stopped. Its witness: every
 * node ended by itself and lives on as another process, of the other program if there is one.
 */
final class Rolling extends NodeInjection {
    private static final long STEP_END_MS = 30_000;

    /** What every Kafka server prints at its start, with its version after it. */
    private static final String TOLD = "Kafka version: ";

    private final Roles roles;
    private final Administrator administrator;
    private final Duration eachWithin;
    private final Optional<Target> program;
    private final boolean finalizing;
    private final Thread thread = new Thread(this::roll, "rolling-restart");
    private final List<String> proofs = new ArrayList<>();
    private @Nullable String problem;
    private String finalized = "";
    private boolean over;
    private boolean waiting;
    private boolean cancelled;

    Rolling(FaultContext context, RollingFault fault) {
        super(context, fault.nodes());
        this.roles = context.roles();
        this.administrator = context.administrator();
        this.eachWithin = fault.eachWithin();
        this.program = fault.upgrade().map(upgrade -> Target.parse(upgrade.target()));
        this.finalizing =
                fault.upgrade().filter(RollingFault.Upgrade::finalizing).isPresent();
        thread.setDaemon(true);
    }

    @Override
    public FaultEffects does() {
        return Effect.SHUTS_DOWN.on(affected);
    }

    @Override
    public void begin() {
        ids.forEach(id -> requireRunning(id, "stopped"));
        thread.start();
    }

    private void roll() {
        try {
            for (int id : ids) {
                if (!mayGoOn()) {
                    return;
                }
                restart(id);
            }
            if (finalizing && mayGoOn()) {
                setFinalized(administrator.finalizeLatest());
            }
        } catch (InterruptedException e) {
            // Only heal() interrupts, and says itself how far it came.
            Thread.currentThread().interrupt();
        } catch (FaultException | ClusterException | AdminException e) {
            setProblem("broke off: " + e.getMessage());
        } catch (RuntimeException e) {
            setProblem("broke off: " + e);
        } finally {
            setOver();
        }
    }

    private void restart(int id) throws InterruptedException {
        requireRunning(id, "stopped");
        strike(id);
        String ended = StopFault.stop(cluster, id);
        Target before = cluster.life(id).target();
        program.ifPresent(other -> cluster.become(id, other));
        Rejoining rejoining = Rejoining.of(cluster, roles, id);
        NodeLog log = NodeLog.ofNow(cluster, id);
        cluster.start(id);
        setWaiting(true);
        try {
            rejoining.await(eachWithin);
        } finally {
            setWaiting(false);
        }
        change(id, before, log)
                .ifPresent(
                        words -> prove(ended + ", back as " + cluster.life(id).process() + words));
    }

    /** In words, what became of a node that is back; empty if it should have become another program, and nothing proves that. */
    private Optional<String> change(int id, Target before, NodeLog log) {
        if (program.isEmpty()) {
            return Optional.of("");
        }
        Target now = cluster.life(id).target();
        Optional<String> told = log.first(line -> line.contains(TOLD));
        boolean changed = now.equals(program.get()) && !now.equals(before);
        boolean agrees = now.expectedVersion()
                .map(version ->
                        told.filter(line -> line.contains(TOLD + version)).isPresent())
                .orElse(true);
        return changed && agrees
                ? Optional.of(" of " + now + ", before of " + before
                        + told.map(line -> " (it says: " + line + ")").orElse(""))
                : Optional.empty();
    }

    private synchronized boolean mayGoOn() {
        return !cancelled;
    }

    private synchronized void strike(int id) {
        struck.add(id);
    }

    private synchronized void prove(String words) {
        proofs.add(words);
    }

    private synchronized void setProblem(String words) {
        problem = cancelled ? problem : words;
    }

    private synchronized void setFinalized(String words) {
        finalized = words;
    }

    private synchronized void setOver() {
        over = true;
    }

    /** While a node is waited for, and only then, the thread may be interrupted: a stop that is interrupted is a kill. */
    private synchronized void setWaiting(boolean now) throws InterruptedException {
        if (now && cancelled) {
            throw new InterruptedException("healed");
        }
        waiting = now;
    }

    @Override
    public synchronized boolean isDone() {
        return over;
    }

    @Override
    public synchronized Optional<String> witness() {
        return fromAll(proofs).map(words -> words + finalized);
    }

    @Override
    public synchronized Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    @Override
    public void heal() {
        cancel();
        try {
            thread.join(STEP_END_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        List<Integer> ended;
        synchronized (this) {
            ended = List.copyOf(struck);
        }
        Injection.healEach(ended, this::startIfEnded);
    }

    private synchronized void cancel() {
        if (!over && !cancelled) {
            cancelled = true;
            problem = "it was ended when " + proofs.size() + " of " + ids.size() + " nodes had been restarted";
            if (waiting) {
                thread.interrupt();
            }
        }
    }
}
