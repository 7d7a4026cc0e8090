package io.sunder.harness.link;

import java.util.Map;
import java.util.Optional;

/**
 * Loses packets, which TCP retransmits after a delay. No byte is missing, and none overtakes another.
 *
 * @param percent the share of lost packets, from 1 to 99
 */
public record PacketLoss(int percent) implements LinkEffect {
    public PacketLoss {
        if (percent < 1 || percent > 99) {
            throw new IllegalArgumentException("the lost packets must be 1 to 99 percent, not " + percent);
        }
    }

    @Override
    public String kind() {
        return "packet-loss";
    }

    @Override
    public LinkToxic toxic() {
        return new LinkToxic("retransmission", Map.of("percent", percent));
    }

    /** Sunder's engine injects it. Toxiproxy's {@code packet_loss} leaves gaps in the stream, which TCP never does. */
    @Override
    public Optional<LinkToxic> observer(Direction direction) {
        return Optional.empty();
    }

    @Override
    public Optional<String> witness(Impact impact, Direction direction) {
        return Impact.ifAny(
                impact.affectedConnections(),
                "retransmissions delayed " + Impact.connections(impact.affectedConnections()));
    }
}
