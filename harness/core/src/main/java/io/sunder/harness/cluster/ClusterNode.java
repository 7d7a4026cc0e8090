package io.sunder.harness.cluster;

import io.sunder.harness.broker.Node;
import io.sunder.harness.broker.NodeRecipe;
import io.sunder.harness.broker.Target;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.AtomicFile;
import io.sunder.histories.history.event.ExitCause;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's process or container, across restarts. Operations that change the node are serialized, and throw
 * {@link ClusterException} if they time out. Queries do not block, even during a slow shutdown.
 */
public abstract class ClusterNode {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

    /** Kafka's controlled shutdown takes a second or two, and much longer when the controller is unreachable. */
    protected static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final int MAX_SIGNAL = 64;
    private static final long MIN_FREE_BYTES = 2 << 20;

    /** The state of a node's process. A running node does not necessarily serve requests. */
    public enum NodeState {
        /** The process is running. */
        RUNNING,
        /** The process is suspended by {@link ClusterNode#pause}. */
        PAUSED,
        /** Not started yet, or terminated by {@link ClusterNode#kill} or {@link ClusterNode#stop}. */
        STOPPED,
        /** The process exited unexpectedly. */
        CRASHED
    }

    private final Node node;
    private final NodeFiles files;
    private final List<Target> targets;
    private final Optional<? extends NodeDisk> disk;
    private final boolean adjustableClock;
    private final FailedLogDirs failedLogDirs;
    private final IncarnationEvents events = new IncarnationEvents(this::exit);
    private volatile Target target;
    private volatile int startCount;
    private volatile long logSizeAtStart;
    private volatile boolean destroyed;
    /** Whether the harness terminated the current incarnation, so that its exit is not a crash. */
    private volatile boolean exitExpected;

    /** Creates a node without starting it. */
    @SuppressWarnings("this-escape") // the events only store the method reference
    protected ClusterNode(Node node, NodeFiles files, ClusterSpec spec, Optional<? extends NodeDisk> disk) {
        this.node = node;
        this.files = files;
        this.targets = spec.targets();
        this.target = spec.target();
        this.disk = disk;
        this.failedLogDirs = new FailedLogDirs(spec.propertiesOf(node));
        this.adjustableClock = spec.faultSupport().adjustableClocks();
    }

    /** Returns {@code RUNNING}, {@code PAUSED}, or {@code STOPPED} regardless of why the process exited. */
    protected abstract NodeState processState();

    /** Starts the target's process. Called only when no process is running. */
    protected abstract void launch();

    /** Sends SIGKILL without waiting. Has no effect if the process has exited. */
    protected abstract void sendKill();

    /** Requests a graceful shutdown of the process, which may be paused. */
    protected abstract void sendTerminate();

    /** Suspends the process, and returns once it is suspended. */
    protected abstract void freeze();

    protected abstract void thaw();

    /** Describes the current or last process, such as {@code process 4711}. */
    protected abstract String process();

    /** Returns the exit status. Called only after the process has exited. */
    protected abstract OptionalInt exitStatus();

    /** Describes an exit status for messages. */
    protected String describeExit(int status) {
        return status > 128 && status <= 128 + MAX_SIGNAL
                ? "was terminated by signal " + (status - 128)
                : "exited with code " + status;
    }

    /** Returns a problem of the machine that explains why the process has exited, such as a full disk. */
    protected Optional<ExitCause> machineProblem() {
        return Optional.empty();
    }

    /** Returns whether the file system of a directory is too full for a node to write to it. */
    protected static boolean isFull(Path directory) {
        return directory.toFile().getTotalSpace() > 0 && directory.toFile().getUsableSpace() < MIN_FREE_BYTES;
    }

    /** Waits until the log contains all output of the exited process. */
    protected void awaitLog() {}

    /** Prepares to run another target on the same data. */
    protected void prepareFor(Target next) {}

    /** Modifies the data of the stopped node. */
    protected abstract <T> T change(DataChange<T> change) throws IOException;

    /** Makes a log directory of the running node inaccessible; see {@link FailedLogDirs}. */
    protected void blockLogDir(String name) throws IOException {
        change(data -> FailedLogDirs.block(data, name));
    }

    /** Sets the node's clock; see {@link NodeClock#setting}. */
    protected void setClock(Duration skew) {
        writeFile(NodeClock.OFFSET_FILE, NodeClock.setting(skew));
    }

    /** Returns the clock offset that the running process reports. */
    protected abstract Duration reportedClockSkew();

    /** Returns the launch recipe if the target is a target file. */
    protected abstract Optional<NodeRecipe> recipe();

    /** Releases the resources of a node that will not be started again. */
    protected abstract void release();

    public final Node node() {
        return node;
    }

    public NodeFiles files() {
        return files;
    }

    /** Returns the source of this node's start and exit events. */
    public final IncarnationEvents events() {
        return events;
    }

    protected final Target target() {
        return target;
    }

    /** Returns how often the node has been started. */
    protected final int startCount() {
        return startCount;
    }

    /** Starts the node on its existing data and returns once the process is running. Has no effect on a live node. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // the launch runs in this thread, which holds the lock
    public final synchronized void start() {
        if (isAlive()) {
            return;
        }
        if (destroyed) {
            throw new IllegalStateException("the cluster of " + node + " is closed");
        }
        events.launch(target, () -> {
            logSizeAtStart = files.log().toFile().length();
            launch();
            startCount++;
            exitExpected = false;
        });
        LOG.info("{} started as {}", node, process());
    }

    /** Kills the process (SIGKILL) and waits for it to exit. Has no effect if it has already exited. */
    public final synchronized void kill() {
        if (isAlive()) {
            exitExpected = true;
            sendKill();
            awaitKilled();
            events.poll();
            LOG.info("{} killed", node);
        }
    }

    /** Shuts the process down gracefully, or kills it after a timeout. Has no effect if it has already exited. */
    public final synchronized void stop() {
        if (!isAlive()) {
            return;
        }
        exitExpected = true;
        sendTerminate();
        if (!exitsWithin(SHUTDOWN_TIMEOUT)) {
            LOG.warn("{} did not shut down within {} s; killing it", node, SHUTDOWN_TIMEOUT.toSeconds());
            sendKill();
            awaitKilled();
        }
        events.poll();
        awaitLog();
        LOG.info("{} stopped", node);
    }

    /** Pauses the process (SIGSTOP) and returns once it is suspended. Has no effect on a paused node. */
    public final synchronized void pause() {
        NodeState state = state();
        if (state == NodeState.PAUSED) {
            return;
        }
        if (state != NodeState.RUNNING) {
            throw new ClusterException(node + " cannot be paused: it is not running (" + state + ")");
        }
        freeze();
        LOG.info("{} paused", node);
    }

    /** Resumes the process (SIGCONT). Has no effect unless the node is paused. */
    public final synchronized void resume() {
        if (state() == NodeState.PAUSED) {
            thaw();
            LOG.info("{} resumed", node);
        }
    }

    /** Kills the node without waiting for a shutdown in progress, and prevents further starts. */
    final void destroy() {
        destroyed = true;
        if (isAlive()) {
            exitExpected = true;
            sendKill();
        }
        // Also kills a process that was being started concurrently.
        kill();
        release();
    }

    public final NodeState state() {
        NodeState state = startCount == 0 ? NodeState.STOPPED : processState();
        return state != NodeState.STOPPED || exitExpected || startCount == 0 ? state : NodeState.CRASHED;
    }

    final boolean isAlive() {
        NodeState state = state();
        return state == NodeState.RUNNING || state == NodeState.PAUSED;
    }

    /** Returns the current incarnation, or the last one if the node has exited. */
    public final Incarnation incarnation() {
        return startCount == 0
                ? new Incarnation(0, target, "no process", OptionalInt.empty())
                : new Incarnation(startCount, target, process(), isAlive() ? OptionalInt.empty() : exitStatus());
    }

    /** Describes the exit of the last process; empty while it is alive. */
    private Optional<NodeExit> exit() {
        if (isAlive()) {
            return Optional.empty();
        }
        OptionalInt status = exitStatus();
        if (exitExpected) {
            return Optional.of(new NodeExit(ExitCause.HARNESS, status, Optional.empty()));
        }
        Optional<ExitCause> problem = machineProblem();
        awaitLog();
        ExitCause cause = problem.or(() -> NodeExit.causeOf(status, target.jvm().isPresent()))
                .or(() -> NodeExit.causeOf(files().lastLines(logSizeAtStart)))
                .orElse(
                        status.equals(OptionalInt.of(0)) && failedLogDirs.haveTimedOut()
                                ? ExitCause.LOG_DIR_FAILURE_TIMEOUT
                                : ExitCause.SELF);
        // A process that is terminated from outside logs nothing about it.
        Optional<String> exception = cause == ExitCause.SIGNAL ? Optional.empty() : files().lastError(logSizeAtStart);
        return Optional.of(new NodeExit(cause, status, exception));
    }

    /** Returns the exit of a JVM server whose first start failed by itself; see {@link NodeExit#isOwnFailure}. */
    final Optional<NodeExit> failedFirstStart() {
        return startCount == 1 && target.jvm().isPresent() ? exit().filter(NodeExit::isOwnFailure) : Optional.empty();
    }

    /** Returns what the readiness condition of a target file can observe. */
    protected NodeRecipe.NodeView view() {
        return () -> files.logFrom(logSizeAtStart);
    }

    /** Returns the readiness condition of the target file, if it is not met yet. */
    final Optional<Target.NotReady> unmetCondition() {
        return recipe().flatMap(recipe -> recipe.ready().unmet(view()))
                .map(description -> new Target.NotReady(node, node + " " + description));
    }

    /** Describes the node's crash; empty if it has not crashed. */
    final Optional<String> crash() {
        if (state() != NodeState.CRASHED) {
            return Optional.empty();
        }
        awaitLog();
        return Optional.of(node + " " + describeExit(exitStatus().orElse(-1)) + "; " + files.logTail()
                + recipe().map(recipe -> "\nCheck that the program is installed and that its command in " + target
                                + " is correct. The program must stay in the foreground.")
                        .orElse(""));
    }

    /**
     * Switches a stopped node to another target, effective at its next start.
     *
     * @param next the original target, or one of {@link ClusterSpec.FaultSupport#additionalTargets}
     * @throws ClusterException if the node is running
     * @throws IllegalArgumentException if the cluster was not prepared for that target
     */
    public final synchronized void switchTarget(Target next) {
        requireStopped("switch to " + next);
        if (!targets.contains(next)) {
            throw new IllegalArgumentException(node + " cannot switch to " + next + "; it was prepared for " + targets);
        }
        if (!next.equals(target)) {
            prepareFor(next);
            target = next;
        }
    }

    /**
     * Modifies the data directory of a stopped node. The node cannot be started until the change has finished.
     *
     * @throws ClusterException if the node is running
     * @throws IOException if the change throws it, or the data cannot be read or written
     */
    public final synchronized <T> T changeData(DataChange<T> change) throws IOException {
        requireStopped("have its data modified");
        return change(change);
    }

    /**
     * Makes one of a broker's log directories inaccessible until {@link #repairLogDir}, also across restarts.
     *
     * @throws ClusterException if the broker is not running, or the directory has failed or is the last one that works
     * @throws IOException if the directory may be partly changed, and must be repaired
     */
    public final synchronized void failLogDir(String name) throws IOException {
        if (state() != NodeState.RUNNING) {
            throw new ClusterException("a log directory of " + node + " cannot fail: it is not running");
        }
        failedLogDirs.add(name);
        blockLogDir(name);
    }

    /**
     * Kills the broker, because only a restart brings a log directory back online, and repairs the directory.
     *
     * @param empty whether the directory loses its contents, like a disk that is replaced
     */
    public final synchronized void repairLogDir(String name, boolean empty) throws IOException {
        kill();
        changeData(data -> FailedLogDirs.unblock(data, name, empty));
        failedLogDirs.remove(name);
    }

    private void requireStopped(String description) {
        if (isAlive()) {
            throw new ClusterException(node + " is still running and cannot " + description);
        }
        // The exit must be recorded with the target and the disk that it had.
        events.poll();
    }

    /** Creates or replaces a small file next to the node's settings, whether or not the node is running. */
    public void writeFile(String name, String text) {
        Path file = files.directory().resolve(name);
        ClusterException.wrapIo(file + " cannot be written", () -> AtomicFile.write(file, text));
    }

    /** Returns the broker's size-limited disk. Requires {@link ClusterSpec.FaultSupport#diskBytes}. */
    public final NodeDisk disk() {
        return disk.orElseThrow(() -> new ClusterException(node + " has no size-limited disk"));
    }

    /**
     * Sets the node's clock ahead (positive), behind (negative) or back to normal (zero), effective within two seconds.
     * Requires {@link ClusterSpec.FaultSupport#adjustableClocks}.
     */
    public final synchronized void skewClock(Duration skew) {
        if (!adjustableClock) {
            throw new ClusterException(node + " has no adjustable clock");
        }
        setClock(skew);
    }

    /** Returns how far the clock that the node reports is ahead of the host's; zero if it shares the host's clock. */
    public final Duration clockSkew() {
        return adjustableClock ? reportedClockSkew() : Duration.ZERO;
    }

    private void awaitKilled() {
        if (!exitsWithin(KILL_TIMEOUT)) {
            throw new ClusterException(node + " (" + process() + ") has not exited " + KILL_TIMEOUT.toSeconds()
                    + " s after it was killed; its disk may be hanging");
        }
    }

    private boolean exitsWithin(Duration timeout) {
        try {
            return Deadline.after(timeout).await(() -> !isAlive(), POLL_INTERVAL);
        } catch (InterruptedException e) {
            sendKill();
            throw ClusterException.interrupted("waiting for " + node + " to exit; it was killed", e);
        }
    }
}
