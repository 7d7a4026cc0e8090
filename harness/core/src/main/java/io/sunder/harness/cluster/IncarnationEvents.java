package io.sunder.harness.cluster;

import io.sunder.harness.broker.Target;
import io.sunder.histories.history.event.ExitCause;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Reports each start and exit of one node exactly once, and in order. It has a lock of its own, because the node's lock
 * is held for the whole of a slow shutdown. Thread-safe.
 */
public final class IncarnationEvents {
    /** Receives the starts and exits of one node. Incarnations are numbered from 1. */
    public interface Listener {
        /** Called before the process is launched, or on subscription if it has been launched already. */
        void started(int incarnation, Target target);

        /** Called after the process is gone. */
        void exited(int incarnation, NodeExit exit);
    }

    private final Supplier<Optional<NodeExit>> exit;
    private Optional<Listener> listener = Optional.empty();
    private int incarnation;

    /** The program of the launched incarnation, until its exit has been reported. */
    private Optional<Target> running = Optional.empty();

    /** {@code exit} describes the exit of the last launched process, and returns empty while it is alive. */
    IncarnationEvents(Supplier<Optional<NodeExit>> exit) {
        this.exit = exit;
    }

    /** Replaces the listener, and reports the current incarnation to it. */
    public synchronized void subscribe(Listener next) {
        listener = Optional.of(next);
        running.ifPresent(target -> next.started(incarnation, target));
    }

    /** Removes the listener. An exit from now on is reported to the next one. */
    public synchronized void unsubscribe() {
        listener = Optional.empty();
    }

    /** Reports the exit of the current incarnation, if it has exited and there is a listener. */
    public synchronized void poll() {
        if (running.isPresent() && listener.isPresent()) {
            exit.get().ifPresent(found -> {
                running = Optional.empty();
                listener.orElseThrow().exited(incarnation, found);
            });
        }
    }

    /** Reports the exit of the previous incarnation and the start of the next, and then runs {@code launch}. */
    synchronized void launch(Target target, Runnable launch) {
        poll();
        running = Optional.empty();
        incarnation++;
        listener.ifPresent(present -> present.started(incarnation, target));
        try {
            launch.run();
        } catch (RuntimeException e) {
            NodeExit failed = new NodeExit(ExitCause.RUNTIME, OptionalInt.empty(), Optional.ofNullable(e.getMessage()));
            listener.ifPresent(present -> present.exited(incarnation, failed));
            throw e;
        }
        running = Optional.of(target);
    }
}
