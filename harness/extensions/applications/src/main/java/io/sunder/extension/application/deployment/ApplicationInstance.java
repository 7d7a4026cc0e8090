package io.sunder.extension.application.deployment;

import io.sunder.extension.application.event.ApplicationEvent.InstanceChanged;
import io.sunder.extension.application.workload.Backlog.State;
import io.sunder.harness.cluster.ConnectionTable.TcpConnection;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.Instance;
import io.sunder.harness.cluster.LogTail;
import io.sunder.harness.cluster.Routes;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An instance whose processes a {@link Deployment} starts and supervises. */
public final class ApplicationInstance implements Instance {
    /** The state of an instance's processes. */
    public enum State {
        RUNNING,
        PAUSED,
        /** It has received SIGTERM, and has not exited yet. */
        STOPPING,
        /** It has not been started, or was terminated by Sunder. */
        STOPPED,
        /** It has exited by itself. */
        EXITED
    }

    private static final int LOG_LINES_OF_EXIT = 3;

    /** Receives each change of an instance in order: a start or a resumption before it happens, others after. */
    @FunctionalInterface
    public interface Listener {
        void changed(ApplicationInstance instance, InstanceChanged change);
    }

    private final int number;
    private final Optional<String> programName;
    private final Path log;
    private final Routes routes;
    private final RunningProgram.Host host;
    private final CrashPointLog crashPoints;
    private final Optional<ProgramContainer> container;
    private final Supplier<RunningProgram> launcher;
    private final Listener listener;

    private volatile @Nullable RunningProgram program;
    private Deadline nextRestart = Deadline.after(Duration.ZERO);
    private boolean closed;
    private volatile State state = State.STOPPED;
    private volatile OptionalInt exitStatus = OptionalInt.empty();
    private volatile int starts;
    private volatile int failures;
    private volatile Optional<InstanceChanged> lastFailure = Optional.empty();
    private volatile long startNanos;
    private volatile Duration lifeBeforeFailure = Duration.ZERO;

    ApplicationInstance(
            int number,
            Optional<String> programName,
            Path log,
            ApplicationEnvironment environment,
            CrashPointLog crashPoints,
            Optional<ProgramContainer> container,
            Supplier<RunningProgram> launcher,
            Listener listener) {
        this.number = number;
        this.programName = programName;
        this.routes = environment.routes(number);
        this.host = environment.host();
        this.crashPoints = crashPoints;
        this.log = log;
        this.container = container;
        this.launcher = launcher;
        this.listener = listener;
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public String name() {
        return InstanceNames.name(number);
    }

    /** Returns the crash points of all instances. */
    public CrashPointLog crashPoints() {
        return crashPoints;
    }

    @Override
    public RunningProgram.Host host() {
        return host;
    }

    public State state() {
        return state;
    }

    @Override
    public boolean isRunning() {
        return state() == State.RUNNING;
    }

    @Override
    public boolean isAlive() {
        State current = state;
        return current != State.STOPPED && current != State.EXITED;
    }

    /** Returns the exit status; empty while the instance is alive, and if it was killed. */
    public OptionalInt exitStatus() {
        return exitStatus;
    }

    /** Returns the name followed by that of its program, if the application has several. */
    public String describe() {
        return name() + programName.map(name -> " (" + name + ")").orElse("");
    }

    /** Returns whether it has exited by itself with a status other than 0, and has not been restarted. */
    public boolean hasFailed() {
        return state == State.EXITED && exitStatus.orElse(0) != 0;
    }

    /** Returns how often it has been started. */
    public int starts() {
        return starts;
    }

    /** Returns how often it has exited by itself with a status other than 0. */
    public int failures() {
        return failures;
    }

    /** Returns the last of those exits. */
    public Optional<InstanceChanged> lastFailure() {
        return lastFailure;
    }

    /** Returns the time since its last start. */
    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    /** Returns for how long it ran before its last exit, if that was a failure, and otherwise zero. */
    public Duration lifeBeforeFailure() {
        return lifeBeforeFailure;
    }

    /** Returns the number of connections on its links, whichever process holds them. Sunder's own do not count. */
    public long connections() {
        if (container.isPresent()) {
            return container.get().connections().stream()
                    .map(TcpConnection::remote)
                    .filter(routes::contains)
                    .count();
        }
        return connectionsOutside(Set.of());
    }

    /** Returns the number of connections on its links that a signal to its processes does not reach. */
    public long connectionsOfOtherProcesses() {
        Set<Long> own = processes();
        return own.isEmpty() ? 0 : connectionsOutside(own);
    }

    /** A connection that exists only in one of the two tables was opened or closed in between. */
    private long connectionsOutside(Set<Long> excluded) {
        Set<TcpConnection> found = host.connections().stream()
                .filter(connection -> routes.contains(connection.remote()))
                .collect(Collectors.toSet());
        if (found.isEmpty()) {
            return 0;
        }
        Set<Long> pids = new HashSet<>(excluded);
        pids.add(ProcessHandle.current().pid());
        host.connections(pids).forEach(found::remove);
        found.retainAll(Set.copyOf(host.connections()));
        return found.size();
    }

    /** Waits for a change in progress, because a program may connect before its launch has returned. */
    synchronized boolean hasConnectionFrom(SocketAddress local) {
        try {
            return host.connections(processes()).stream()
                    .anyMatch(connection -> connection.local().equals(local));
        } catch (ClusterException endedOrOfAnotherUser) {
            return false;
        }
    }

    private Set<Long> processes() {
        RunningProgram current = program;
        return current == null ? Set.of() : current.processes();
    }

    void limitLog() {
        new BoundedLog(log).limit();
    }

    /** Returns the name and the last lines of the log, for an error message. */
    public String logTail() {
        return new LogTail(log).describe();
    }

    /** Starts the instance unless it is alive. */
    public synchronized void start() {
        if (!isAlive() && !closed) {
            listener.changed(this, change(InstanceState.STARTED));
            program = launcher.get();
            exitStatus = OptionalInt.empty();
            startNanos = System.nanoTime();
            starts = starts + 1;
            state = State.RUNNING;
        }
    }

    /** Kills all processes of the instance (SIGKILL), and waits for them to exit. */
    public synchronized void kill() {
        require("kill", State.RUNNING, State.PAUSED, State.STOPPING).kill();
        end(State.STOPPED, change(InstanceState.KILLED));
    }

    /** Sends SIGTERM without waiting. */
    public synchronized void terminate() {
        require("stop", State.RUNNING).terminate();
        state = State.STOPPING;
    }

    /** Kills the instance if it has not exited after {@link #terminate}. */
    public synchronized void killIfStopping() {
        poll();
        if (state == State.STOPPING) {
            program().kill();
            end(State.STOPPED, change(InstanceState.KILLED));
        }
    }

    /** Suspends all processes of the instance, and returns once they are suspended. */
    public synchronized void pause() {
        RunningProgram running = require("pause", State.RUNNING);
        // Set first: some processes may be suspended even if the wait fails.
        state = State.PAUSED;
        running.pause();
        listener.changed(this, change(InstanceState.PAUSED));
    }

    /** Resumes the instance if it is paused. */
    public synchronized void resume() {
        if (state == State.PAUSED) {
            listener.changed(this, change(InstanceState.RESUMED));
            program().resume();
            state = State.RUNNING;
        }
    }

    private RunningProgram require(String verb, State... allowed) {
        poll();
        if (!List.of(allowed).contains(state)) {
            throw new ClusterException("cannot " + verb + " " + name() + ": it is not running");
        }
        return program();
    }

    private RunningProgram program() {
        return Objects.requireNonNull(program);
    }

    /** Detects an exit, and then kills the processes that the instance has left behind. */
    synchronized void poll() {
        OptionalInt status = isAlive() ? program().exitStatus() : OptionalInt.empty();
        if (status.isPresent()) {
            program().kill();
            exitStatus = status;
            if (state == State.STOPPING) {
                end(State.STOPPED, change(InstanceState.STOPPED));
            } else {
                boolean failed = status.getAsInt() != 0;
                var exit = new InstanceChanged(
                        number, InstanceState.EXITED, status, programName, new LogTail(log).last(LOG_LINES_OF_EXIT));
                if (failed) {
                    lastFailure = Optional.of(exit);
                    failures = failures + 1;
                }
                lifeBeforeFailure = failed ? age() : Duration.ZERO;
                end(State.EXITED, exit);
            }
        }
    }

    /** Restarts an instance that has exited by itself, at most once per backoff. */
    synchronized void restartIfExited(Duration backoff) {
        if (state == State.EXITED && nextRestart.passed()) {
            nextRestart = Deadline.after(backoff);
            start();
        }
    }

    /** Kills the instance without reporting a change, and prevents further starts. */
    synchronized void close() {
        closed = true;
        if (isAlive()) {
            state = State.STOPPED;
            program().kill();
        }
    }

    private void end(State next, InstanceChanged change) {
        state = next;
        listener.changed(this, change);
    }

    private InstanceChanged change(InstanceState next) {
        return new InstanceChanged(number, next, OptionalInt.empty(), programName, List.of());
    }
}
