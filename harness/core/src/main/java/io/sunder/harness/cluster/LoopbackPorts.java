package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * Chooses ports of 127.0.0.1 for listeners that close and open again, such as a link that is cut or an instance that is
 * killed. Outgoing connections get their ports from 32768 on (49152 on macOS), so none takes such a port in between.
 */
public final class LoopbackPorts {
    private static final int FIRST_PORT = 20_000;
    private static final int PORTS = 12_000;
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(PORTS));

    private LoopbackPorts() {}

    /** Returns the address with a port. */
    public static InetSocketAddress address(int port) {
        return new InetSocketAddress("127.0.0.1", port);
    }

    /** Returns the next free port, or throws a {@link ClusterException}. */
    public static int next() {
        return IntStream.range(0, PORTS)
                .map(attempt -> FIRST_PORT + Math.floorMod(NEXT_PORT.getAndIncrement(), PORTS))
                .filter(LoopbackPorts::isFree)
                .findFirst()
                .orElseThrow(() -> new ClusterException("no port from " + FIRST_PORT + " on is free"));
    }

    private static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket()) {
            // With this option, BSD would allow the address although another program listens on all addresses.
            probe.setReuseAddress(false);
            probe.bind(address(port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }
}
