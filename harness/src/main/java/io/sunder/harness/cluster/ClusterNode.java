package io.sunder.harness.cluster;

import io.sunder.harness.target.ClusterException;
import io.sunder.harness.target.Node;
import io.sunder.harness.target.NodeRecipe;
import io.sunder.harness.target.Target;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node through all its lives, be it a process or a container. What changes it waits its turn; questions are answered at
 * once, even while a slow shutdown is under way. What its operations promise stands at {@link BrokerCluster}.
 */
public abstract class ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

    /** Kafka's orderly shutdown takes a second or two, much longer when the controller is away. */
    protected static final Duration ORDERLY_END = Duration.ofSeconds(15);

    private static final Duration FORCED_END = Duration.ofSeconds(10);
    private static final Duration ASK_EVERY = Duration.ofMillis(5);

    /** What the harness knows about a node's process. It says nothing about whether the node serves requests. */
    public enum NodeState {
        /** The process runs. */
        RUNNING,
        /** The process is there, but frozen by {@link BrokerCluster#pause}. */
        PAUSED,
        /** Not started yet, or ended by {@link BrokerCluster#kill} or {@link BrokerCluster#stop}. */
        STOPPED,
        /** The process ended although nobody asked it to. */
        CRASHED
    }

    /**
     * One life of a node: from a start to its end.
     *
     * @param number how often the node was started, this life included; 0 before the first start
     * @param target the program that it runs, or will run
     * @param process tells the life from others of the same node, for a person: {@code process 4711}
     * @param status the exit status, 128 plus the number of a signal that ended it; empty while it lives, or if nobody knows
     */
    public record NodeLife(int number, Target target, String process, OptionalInt status) {
        /** The exit status of a process that SIGKILL ended. */
        public static final int KILLED = 137;

        /** Whether it ended without being killed. */
        public boolean endedByItself() {
            return status.isPresent() && status.getAsInt() != KILLED;
        }
    }

    /**
     * Something done to a node's log directory while the node doesn't run.
     *
     * @param <T> what it tells of what it did
     */
    @FunctionalInterface
    public interface DataChange<T> {
        T to(Path data) throws IOException;
    }

    /** A disk of the node's own, of a limited size. */
    public interface NodeDisk {
        /** See {@link BrokerCluster#fillDisk}. */
        void fill();

        /** See {@link BrokerCluster#relieveDisk}. */
        void relieve();
    }

    private final Node node;
    private final NodeFiles files;
    private final List<Target> targets;
    private final Optional<? extends NodeDisk> disk;
    private final boolean clocked;
    private volatile Target target;
    private volatile int lives;
    private volatile long logAtStart;
    private volatile boolean over;
    /** Whether the present life was told to end, so that its end is no crash. */
    private volatile boolean endAsked;

    /** A node that isn't started. */
    protected ClusterNode(Node node, NodeFiles files, ClusterSpec spec, Optional<? extends NodeDisk> disk) {
        this.node = node;
        this.files = files;
        this.targets = spec.targets();
        this.target = spec.target();
        this.disk = disk;
        this.clocked = spec.faultSupport().movableClocks();
    }

    /** Whether the process is {@code RUNNING}, {@code PAUSED} or, whoever ended it, {@code STOPPED}. */
    protected abstract NodeState present();

    /** Starts the target's process, of which there is none. */
    protected abstract void launch();

    /** Ends the process without a chance to tidy up; doesn't wait, and has no effect on an ended one. */
    protected abstract void endNow();

    /** Asks the process, which may be frozen, to end in good order. */
    protected abstract void askToEnd();

    /** Freezes the process, and returns when it stands still. */
    protected abstract void freeze();

    protected abstract void thaw();

    /** {@code process 4711}; the present one or the last. */
    protected abstract String process();

    /** The exit status of the ended process. */
    protected abstract OptionalInt exitStatus();

    /** What became of an ended process with this status. */
    protected String ending(int status) {
        return status > 128 ? "was ended by signal " + (status - 128) : "ended by itself with code " + status;
    }

    /** Returns when the log holds the last words of the ended process. */
    protected void awaitLog() {}

    /** Gets ready to run another target on the same data. */
    protected void prepareFor(Target next) {}

    /** Changes the data of the node, which doesn't run. */
    protected abstract <T> T change(DataChange<T> change) throws IOException;

    /** Sets the node's clock; see {@link NodeClock#setting}. */
    protected abstract void setClock(Duration by);

    /** How far the clock of the running process is ahead, by its own word. */
    protected abstract Duration shownClock();

    /** How it is started, if a target file says so. */
    protected abstract Optional<NodeRecipe> recipe();

    /** Gives back what the node has, which has ended for good. */
    protected abstract void release();

    public final Node node() {
        return node;
    }

    public final NodeFiles files() {
        return files;
    }

    protected final Target target() {
        return target;
    }

    /** How often the node was started. */
    protected final int lives() {
        return lives;
    }

    final synchronized void start() {
        if (isAlive()) {
            return;
        }
        if (over) {
            throw new IllegalStateException("the cluster of " + node + " is closed");
        }
        logAtStart = files.log().toFile().length();
        launch();
        lives++;
        endAsked = false;
        LOG.info("{} started as {}", node, process());
    }

    final synchronized void kill() {
        if (isAlive()) {
            endAsked = true;
            endNow();
            awaitEnd();
            LOG.info("{} killed", node);
        }
    }

    final synchronized void stop() {
        if (!isAlive()) {
            return;
        }
        endAsked = true;
        askToEnd();
        if (!endsWithin(ORDERLY_END)) {
            LOG.warn("{} didn't end within {} s of being asked to and is killed", node, ORDERLY_END.toSeconds());
            endNow();
            awaitEnd();
        }
        awaitLog();
        LOG.info("{} stopped", node);
    }

    final synchronized void pause() {
        NodeState state = state();
        if (state == NodeState.PAUSED) {
            return;
        }
        if (state != NodeState.RUNNING) {
            throw new ClusterException(node + " can't be paused: it doesn't run (" + state + ")");
        }
        freeze();
        LOG.info("{} paused", node);
    }

    final synchronized void resume() {
        if (state() == NodeState.PAUSED) {
            thaw();
            LOG.info("{} resumed", node);
        }
    }

    /** Kills the node, without waiting for a shutdown that is under way, and lets it never start again. */
    final void endForGood() {
        over = true;
        if (isAlive()) {
            endAsked = true;
            endNow();
        }
        // One that was being started just now is seen here.
        kill();
        release();
    }

    public final NodeState state() {
        NodeState present = lives == 0 ? NodeState.STOPPED : present();
        return present != NodeState.STOPPED || endAsked || lives == 0 ? present : NodeState.CRASHED;
    }

    final boolean isAlive() {
        NodeState state = state();
        return state == NodeState.RUNNING || state == NodeState.PAUSED;
    }

    final NodeLife life() {
        return lives == 0
                ? new NodeLife(0, target, "no process", OptionalInt.empty())
                : new NodeLife(lives, target, process(), isAlive() ? OptionalInt.empty() : exitStatus());
    }

    /** The sign of readiness that its target file names, while that is missing. */
    final Optional<Target.NotReady> missing() {
        return recipe().flatMap(told -> told.ready().missing(() -> files.logFrom(logAtStart)))
                .map(what -> new Target.NotReady(node, node + " " + what));
    }

    /** How the node ended by itself; empty if it didn't. */
    final Optional<String> crash() {
        if (state() != NodeState.CRASHED) {
            return Optional.empty();
        }
        awaitLog();
        return Optional.of(node + " " + ending(exitStatus().orElse(-1)) + "; " + files.logTail()
                + recipe().map(told -> "\nIs its program installed, and its command in " + target
                                + " right? It has to stay in the foreground.")
                        .orElse(""));
    }

    final synchronized void become(Target next) {
        requireEnded("become " + next);
        if (!targets.contains(next)) {
            throw new IllegalArgumentException(node + " can't become " + next + "; it was prepared for " + targets);
        }
        if (!next.equals(target)) {
            prepareFor(next);
            target = next;
        }
    }

    /** Nothing is started while the data are changed. */
    final synchronized <T> T changeData(DataChange<T> change) throws IOException {
        requireEnded("have its data changed");
        return change(change);
    }

    private void requireEnded(String what) {
        if (isAlive()) {
            throw new ClusterException(node + " still runs; it can't " + what);
        }
    }

    final NodeDisk disk() {
        return disk.orElseThrow(() -> new ClusterException(node + " has no disk of its own"));
    }

    final synchronized void skewClock(Duration by) {
        if (!clocked) {
            throw new ClusterException(node + " has no clock of its own");
        }
        setClock(by);
    }

    final Duration clockSkew() {
        return clocked ? shownClock() : Duration.ZERO;
    }

    private void awaitEnd() {
        if (!endsWithin(FORCED_END)) {
            throw new ClusterException(node + " (" + process() + ") is still there " + FORCED_END.toSeconds()
                    + " s after it was killed; its disk may hang");
        }
    }

    private boolean endsWithin(Duration limit) {
        try {
            return Deadline.after(limit).await(() -> !isAlive(), ASK_EVERY);
        } catch (InterruptedException e) {
            endNow();
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for the end of " + node + ", which is killed", e);
        }
    }
}
