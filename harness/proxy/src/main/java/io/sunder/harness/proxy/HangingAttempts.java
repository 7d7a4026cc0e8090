package io.sunder.harness.proxy;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/**
 * Shows the connection attempts whose SYN a full backlog has dropped. A listener never learns of them, so they are
 * observed at the socket that connects.
 */
public interface HangingAttempts {
    /** A socket that waits for the answer to its SYN. */
    record Attempt(InetSocketAddress from, InetSocketAddress to) {}

    /** Returns attempts that hang, including all those that have sent a SYN since the last call. */
    List<Attempt> read() throws IOException;

    /** Returns the attempts of this machine; empty unless it runs Linux. */
    static Optional<HangingAttempts> ofKernel() {
        return KernelSockets.exist() ? Optional.of(new KernelSockets()) : Optional.empty();
    }
}
