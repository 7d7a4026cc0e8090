package io.sunder.harness.link;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Bounds the bytes that each connection has in flight. It accompanies a {@link Delay}, and applies to both directions,
 * because a delay in one direction holds up the acknowledgements of the other.
 *
 * @param roundTrip what the delay adds to the round trip
 * @param requestBytes the window of the connecting side's bytes
 * @param responseBytes the window of the accepting side's bytes
 */
public record TcpWindow(Duration roundTrip, long requestBytes, long responseBytes) implements LinkEffect {
    @Override
    public String kind() {
        return "window";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic(
                "window",
                Map.of(
                        "round_trip", roundTrip.toMillis(),
                        "upstream_bytes", requestBytes,
                        "downstream_bytes", responseBytes));
    }

    /** Toxiproxy has no window, so Sunder's engine injects it. */
    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return Optional.empty();
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        return Impact.ifAny(
                impact.affectedConnections(),
                "a full TCP window (" + requestBytes + " bytes of requests, " + responseBytes
                        + " of responses) held up " + Impact.connections(impact.affectedConnections()));
    }
}
