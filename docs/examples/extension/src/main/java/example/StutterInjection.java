package example;

import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.BestEffort;
import io.sunder.harness.fault.FaultContext;
import io.sunder.harness.fault.FaultException;
import io.sunder.harness.fault.node.NodeInjection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Repeats the cycle of a {@link StutterFault} on a thread of its own, until the heal. */
final class StutterInjection extends NodeInjection {
    /** A single pause is not a stutter. */
    private static final int MIN_PAUSES = 2;

    private final StutterFault fault;
    private final Thread thread = new Thread(this::repeat, "stutter");
    private final CountDownLatch healed = new CountDownLatch(1);

    /** For each node, the number of pauses in which its process was reported as suspended. */
    private final Map<Integer, Integer> confirmedPauses = new ConcurrentHashMap<>();

    private volatile Optional<String> problem = Optional.empty();

    StutterInjection(FaultContext context, StutterFault fault) {
        super(context, fault.nodes(), List.of(StutterFault.EFFECT));
        this.fault = fault;
    }

    @Override
    public void start() {
        ids.forEach(id -> requireRunning(id, "pause"));
        thread.setDaemon(true);
        thread.start();
    }

    private void repeat() {
        try {
            do {
                ids.forEach(this::pause);
                isHealedWithin(fault.paused());
                resumeAll();
            } while (!isHealedWithin(fault.running()));
        } catch (InterruptedException | RuntimeException e) {
            problem = Optional.of("was aborted: " + e);
        }
    }

    private boolean isHealedWithin(Duration time) throws InterruptedException {
        return healed.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Skips a node that another fault has killed or paused. A node's operations synchronize on it. */
    private void pause(int id) {
        synchronized (cluster.node(id)) {
            if (cluster.state(id) == NodeState.RUNNING) {
                injected.add(id); // it must be resumed even if the pause times out
                cluster.node(id).pause();
                if (cluster.state(id) == NodeState.PAUSED) {
                    confirmedPauses.merge(id, 1, Integer::sum);
                }
            }
        }
    }

    private void resumeAll() {
        BestEffort.forEach(injected, id -> cluster.node(id).resume());
        injected.clear();
    }

    @Override
    public Optional<String> witness() {
        int pauses = ids.stream()
                .mapToInt(id -> confirmedPauses.getOrDefault(id, 0))
                .min()
                .orElse(0);
        return pauses >= MIN_PAUSES ? eachTarget(" was suspended " + pauses + " times") : Optional.empty();
    }

    @Override
    public Optional<String> problem() {
        return problem;
    }

    @Override
    public void heal() {
        healed.countDown();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FaultException("interrupted while healing; " + targets() + " may still be paused");
        }
        resumeAll();
    }
}
