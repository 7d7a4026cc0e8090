package io.sunder.simulator.kernel;

import java.net.InetSocketAddress;

/** Observes the sockets of a process, on the thread that uses them. It may suspend that thread. */
public interface SocketObserver {
    /** Observes nothing. */
    SocketObserver NONE = new SocketObserver() {};

    /** Precedes a connection, also to an unresolved address. */
    default void connecting(InetSocketAddress remote) {}

    /** Performs a write, by running {@code write}. */
    default void write(InetSocketAddress remote, byte[] data, Runnable write) {
        write.run();
    }
}
