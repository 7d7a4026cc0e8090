package io.sunder.harness.runtime.process;

import io.sunder.harness.broker.Topology;
import io.sunder.harness.cluster.LoopbackAddresses;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.console.ClusterProgress;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Exclusive use of a cluster number, and so of its loopback addresses, until the claim is closed.
 *
 * <p>A file lock excludes other clusters of the same user. A socket bound to a marker address excludes other users, who
 * share no directory. The kernel releases both when the harness dies. Orphaned nodes keep their addresses bound, so the
 * next claim probes them and skips the number.
 */
record AddressClaim(LoopbackAddresses addresses, FileChannel lock, ServerSocket marker) implements AutoCloseable {
    private static final int FIRST_NUMBER = 2;
    private static final int LAST_NUMBER = 250;
    private static final int FIRST_BASE_PORT = 9092;
    private static final int BASE_PORT_STEP = 100;
    private static final int BASE_PORT_ATTEMPTS = 20;

    /** A loopback address outside the range of every cluster. */
    static final InetAddress UNUSED = LoopbackAddresses.address(254, 255, 254);

    /**
     * Claims the first free number. Uses the default ports unless a wildcard listener occupies them.
     *
     * @param directory holds one lock file per number; created if absent
     * @param progress receives a message if other ports are used
     * @throws ClusterException if no number is free
     */
    static AddressClaim acquire(Path directory, Topology nodes, ClusterProgress progress) {
        return acquire(directory, nodes, progress, FIRST_BASE_PORT);
    }

    static AddressClaim acquire(Path directory, Topology nodes, ClusterProgress progress, int firstBasePort) {
        requireFixedPortsFree(nodes);
        Deque<String> conflicts = new ArrayDeque<>();
        int firstPort = freePorts(firstBasePort, nodes, conflicts);
        String ports = LoopbackAddresses.portsFrom(firstPort);
        if (firstPort != firstBasePort) {
            progress.step("the default ports " + LoopbackAddresses.portsFrom(firstBasePort) + " are busy ("
                    + conflicts.getLast() + "); the cluster uses " + ports);
        }
        for (int number = FIRST_NUMBER; number <= LAST_NUMBER; number++) {
            Optional<FileChannel> lock = tryLock(directory, number);
            if (lock.isEmpty()) {
                conflicts.add("number " + number + " is used by another cluster of this user");
                continue;
            }
            Optional<AddressClaim> claim =
                    tryNumber(new LoopbackAddresses(number, firstPort, nodes), lock.get(), conflicts);
            if (claim.isPresent()) {
                return claim.get();
            }
            close(lock.get());
        }
        throw new ClusterException("no cluster number between " + FIRST_NUMBER + " and " + LAST_NUMBER
                + " is free on this machine; last conflict: " + conflicts.getLast()
                + ". Stop other clusters, or free the ports " + ports);
    }

    private static void requireFixedPortsFree(Topology nodes) {
        nodes.ports()
                .forEach((node, ports) -> ports.forEach(port -> port.fixed().ifPresent(number -> {
                    if (isInUse(new InetSocketAddress(UNUSED, number))) {
                        throw new ClusterException(node + " must listen on port " + number
                                + ", which is in use or privileged; stop the process that listens there,"
                                + " or remove 'port' from the target file and pass ${port} to the program");
                    }
                })));
    }

    /** Finds a port range without wildcard listeners, which would block the ports for every cluster number. */
    private static int freePorts(int firstBasePort, Topology nodes, Deque<String> conflicts) {
        for (int attempt = 0; attempt < BASE_PORT_ATTEMPTS; attempt++) {
            int firstPort = firstBasePort + attempt * BASE_PORT_STEP;
            Optional<String> busy = firstBusy(nodes.ports().values().stream()
                    .flatMap(List::stream)
                    .map(port -> new InetSocketAddress(UNUSED, firstPort + port.slot()))
                    .distinct()
                    .toList());
            if (busy.isEmpty()) {
                return firstPort;
            }
            conflicts.add("a process listens on the wildcard address: " + busy.get());
        }
        throw new ClusterException("found no 4 consecutive free ports from " + firstBasePort + " in steps of "
                + BASE_PORT_STEP + "; last conflict: " + conflicts.getLast());
    }

    /** Returns empty if the number is in use by another user's cluster or by orphaned nodes. */
    private static Optional<AddressClaim> tryNumber(
            LoopbackAddresses addresses, FileChannel lock, Deque<String> conflicts) {
        ServerSocket marker;
        try {
            marker = new ServerSocket(
                    addresses.marker().getPort(), 1, addresses.marker().getAddress());
        } catch (IOException e) {
            conflicts.add("number " + addresses.number() + " is marked as used");
            return Optional.empty();
        }
        Optional<String> busy = firstBusy(addresses.all());
        if (busy.isPresent()) {
            conflicts.add(busy.get());
            close(marker);
            return Optional.empty();
        }
        return Optional.of(new AddressClaim(addresses, lock, marker));
    }

    private static Optional<FileChannel> tryLock(Path directory, int number) {
        try {
            Files.createDirectories(directory);
            FileChannel channel = FileChannel.open(
                    directory.resolve("cluster-" + number + ".lock"),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    return Optional.of(channel);
                }
            } catch (OverlappingFileLockException e) {
                // Another cluster in this JVM holds the lock.
            }
            channel.close();
            return Optional.empty();
        } catch (IOException e) {
            throw ClusterException.ofIo("cannot claim a cluster number in " + directory, e, "make it writable");
        }
    }

    /** Briefly binds each address, and returns the first one that fails, with the reason. */
    private static Optional<String> firstBusy(Collection<InetSocketAddress> addresses) {
        for (InetSocketAddress address : addresses) {
            try (ServerSocket probe = new ServerSocket()) {
                probe.bind(address, 1);
            } catch (IOException e) {
                return Optional.of(
                        address.getAddress().getHostAddress() + ":" + address.getPort() + ": " + e.getMessage());
            }
        }
        return Optional.empty();
    }

    /** Returns whether the address cannot be bound. */
    static boolean isInUse(InetSocketAddress address) {
        return firstBusy(List.of(address)).isPresent();
    }

    private static void close(Closeable resource) {
        ClusterException.wrapIo("cannot release the cluster number", resource::close);
    }

    /** Releases the number. Idempotent. */
    @Override
    public void close() {
        close(marker);
        close(lock);
    }
}
