package io.sunder.simulator.net;

import io.sunder.simulator.kernel.SimulatedThread;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/** The operations for which a channel is ready, and the selectors and threads that wait for them. */
final class ChannelReadiness {
    /** A simulated channel. */
    interface Source {
        ChannelReadiness readiness();
    }

    private final IntSupplier readyOps;
    private final List<SimulatedSelector.Key> keys = new ArrayList<>(1);
    private final List<SimulatedThread> waiters = new ArrayList<>(0);

    ChannelReadiness(IntSupplier readyOps) {
        this.readyOps = readyOps;
    }

    int readyOps() {
        return readyOps.getAsInt();
    }

    void register(SimulatedSelector.Key key) {
        keys.add(key);
    }

    void deregister(SimulatedSelector.Key key) {
        keys.remove(key);
    }

    /** Wakes the threads that wait for the channel, because it may have become ready or has been closed. */
    void changed() {
        keys.forEach(SimulatedSelector.Key::wakeIfReady);
        waiters.forEach(SimulatedThread::wake);
    }

    /**
     * Blocks the current thread until a channel is ready for an operation.
     *
     * @throws SocketTimeoutException if the timeout expires
     * @throws ClosedChannelException if the channel is closed, or the thread is interrupted, which closes it
     */
    void await(SelectableChannel channel, int operation, long timeoutNanos) throws IOException {
        SimulatedThread self = SimulatedThread.current();
        waiters.add(self);
        self.await(() -> (readyOps() & operation) != 0 || !channel.isOpen(), timeoutNanos);
        waiters.remove(self);
        if (self.thread().isInterrupted()) {
            channel.close();
            throw new ClosedByInterruptException();
        }
        if (!channel.isOpen()) {
            throw new AsynchronousCloseException();
        }
        if ((readyOps() & operation) == 0) {
            throw new SocketTimeoutException("timed out");
        }
    }
}
