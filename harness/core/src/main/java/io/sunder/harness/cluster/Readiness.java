package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.Target.NotReady;
import io.sunder.harness.cluster.ClusterNode.NodeState;
import io.sunder.harness.error.ClusterException;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/** Waits until nodes are ready, and reports the unmet condition otherwise. */
final class Readiness {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    private static final int CONTROLLER_LINES = 5;
    private static final int PROGRESS_CHECKS_PER_TIMEOUT = 4;
    private static final int MAX_TIMEOUTS = 5;

    private final Collection<ClusterNode> nodes;
    private final Supplier<Optional<NotReady>> check;
    private Optional<NotReady> notReady = Optional.empty();

    /** Creates a check of the given nodes. {@code check} queries them once all have met their own conditions. */
    Readiness(Collection<ClusterNode> nodes, Supplier<Optional<NotReady>> check) {
        this.nodes = nodes;
        this.check = check;
    }

    /**
     * Waits until all nodes are ready.
     *
     * @param failure the prefix of the error message
     * @throws ClusterException as soon as a node has exited
     * @throws NeverReadyException if the timeout expires, or a node's first start fails with an exception of its own
     */
    void await(String failure, Duration timeout) {
        try {
            if (!Deadline.after(timeout).await(() -> isReady(failure), POLL_INTERVAL)) {
                throw new NeverReadyException(failure + " after " + timeout.toMillis() + " ms: " + reason(), logs());
            }
        } catch (InterruptedException e) {
            throw ClusterException.interrupted("waiting: " + failure + ": " + reason(), e);
        }
    }

    /** Like {@link #await}, but {@link StartProgress} restarts the timeout, up to a total of {@link #MAX_TIMEOUTS}. */
    void awaitWhileAdvancing(String failure, Duration timeout) {
        StartProgress progress =
                new StartProgress(nodes.stream().map(ClusterNode::files).toList());
        Duration interval = timeout.dividedBy(PROGRESS_CHECKS_PER_TIMEOUT);
        long startNanos = System.nanoTime();
        Deadline limit = Deadline.after(timeout.multipliedBy(MAX_TIMEOUTS));
        Deadline first = Deadline.after(timeout);
        Deadline stalled = first;
        while (!stalled.passed() && !limit.passed()) {
            try {
                if (Deadline.after(interval).await(() -> isReady(failure), POLL_INTERVAL)) {
                    return;
                }
            } catch (InterruptedException e) {
                throw ClusterException.interrupted("waiting: " + failure + ": " + reason(), e);
            } catch (NeverReadyException e) {
                throw e;
            } catch (ClusterException exited) {
                // A broker that cannot register exits eventually. It has still failed to become ready in time.
                if (!first.passed()) {
                    throw exited;
                }
                throw neverReady(failure, startNanos, String.valueOf(exited.getMessage()));
            }
            if (progress.hasAdvanced()) {
                stalled = Deadline.after(timeout);
            }
        }
        throw neverReady(failure, startNanos, logs());
    }

    private NeverReadyException neverReady(String failure, long startNanos, String details) {
        long millis = Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
        return new NeverReadyException(failure + " after " + millis + " ms: " + reason(), details);
    }

    private boolean isReady(String failure) {
        requireAlive(failure);
        notReady = nodes.stream()
                .flatMap(node -> node.unmetCondition().stream())
                .findFirst()
                .or(check);
        return notReady.isEmpty();
    }

    private String reason() {
        return notReady.map(NotReady::reason).orElse("");
    }

    private void requireAlive(String failure) {
        for (ClusterNode node : nodes) {
            NodeState state = node.state();
            if (state == NodeState.CRASHED) {
                node.failedFirstStart().ifPresent(exit -> {
                    throw new NeverReadyException(failure, node, exit);
                });
                throw new ClusterException(failure + ": " + node.crash().orElse(node.node() + " exited unexpectedly"));
            }
            if (state == NodeState.STOPPED) {
                throw new ClusterException(
                        failure + ": " + node.node() + " is not running; it was stopped or never started");
            }
        }
    }

    /** Returns the log tails of the unready node and of the controllers, which may be why a broker cannot register. */
    private String logs() {
        StringBuilder logs = new StringBuilder();
        Optional<Node> culprit = notReady.map(NotReady::node);
        nodes.stream()
                .filter(node -> culprit.equals(Optional.of(node.node())))
                .forEach(node -> logs.append(node.files().logTail()));
        nodes.stream()
                .filter(node -> !node.node().isBroker() && !culprit.equals(Optional.of(node.node())))
                .forEach(node -> logs.append('\n').append(node.files().logTail(CONTROLLER_LINES)));
        return logs.toString();
    }
}
