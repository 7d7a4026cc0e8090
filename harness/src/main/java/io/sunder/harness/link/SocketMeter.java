package io.sunder.harness.link;

import io.sunder.harness.link.EngineSockets.Snapshot;
import io.sunder.harness.link.SocketTable.Traffic;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Measures the traffic under one effect from successive snapshots of the engine's sockets. All snapshots are taken while
 * the effect is active, so traffic before or after it is never counted. Not thread-safe.
 */
final class SocketMeter {
    /** An idle link is read less and less often, because each snapshot starts a process. */
    private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final EngineSockets sockets;
    private final LinkEndpoint link;
    private final Direction direction;
    private final long startNanos = System.nanoTime();
    private Optional<Snapshot> previous = Optional.empty();

    /** Creates a meter for an effect that has just become active. */
    SocketMeter(EngineSockets sockets, LinkEndpoint link, Direction direction) {
        this.sockets = sockets;
        this.link = link;
        this.direction = direction;
    }

    /** Returns the traffic between the last two snapshots if there is a new one. Never waits for a snapshot. */
    Traffic poll() {
        long lastNanos = previous.map(Snapshot::startNanos).orElse(startNanos);
        if (System.nanoTime() - lastNanos < Math.min(MAX_INTERVAL_NANOS, (lastNanos - startNanos) / 2)) {
            return Traffic.NONE;
        }
        Optional<Snapshot> current = sockets.pollAfter(lastNanos);
        Optional<Traffic> traffic =
                previous.flatMap(earlier -> current.map(now -> now.table().since(earlier.table(), link, direction)));
        previous = current.or(() -> previous);
        return traffic.orElse(Traffic.NONE);
    }
}
