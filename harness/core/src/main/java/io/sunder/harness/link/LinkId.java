package io.sunder.harness.link;

import io.sunder.harness.broker.Node;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.LinkNames;
import io.sunder.histories.trace.TraceMessage;
import java.util.regex.Pattern;

/**
 * Identifies a directed link. Written as {@code 2>1} for broker 2 to broker 1, {@code 2>101} for broker 2 to controller
 * 101, and {@code client>1} for clients to broker 1.
 *
 * @param from the connecting side: a node id, {@code client}, {@code client-GROUP} or {@code instance-N}; letters,
 *     digits, {@code _}, {@code .}, {@code -}
 * @param to the id of the accepting node
 */
public record LinkId(String from, String to) implements Comparable<LinkId> {
    private static final Pattern PART = Pattern.compile("[A-Za-z0-9_.-]+");

    public LinkId {
        requirePart(from);
        requirePart(to);
    }

    /**
     * Removes the port suffix. A node with several peer ports has a proxy for each: {@code 2>1.raft} is part of
     * {@code 2>1}.
     */
    public LinkId withoutPort() {
        return new LinkId(from, to.replaceFirst("\\..*", ""));
    }

    /** Returns whether the link starts at clients: at Sunder's own, or at an instance of an application. */
    public boolean isFromClient() {
        return TraceMessage.isClient(from);
    }

    /** Returns whether the link starts at an instance of an application. */
    public boolean isFromInstance() {
        return InstanceNames.number(from).isPresent();
    }

    /** Returns whether the link starts at an instance or a client group, and so leads to a direct listener. */
    boolean isDirect() {
        return isFromClient() && !from.equals(TraceMessage.CLIENT);
    }

    /** Returns whether the link carries Kafka's protocol from clients to a broker. */
    public boolean isFromClientToBroker() {
        return isFromClient() && (!to.matches("\\d+") || Integer.parseInt(to) < Node.FIRST_APPLICATION_SERVICE);
    }

    private static void requirePart(String part) {
        if (!PART.matcher(part).matches()) {
            throw new IllegalArgumentException(
                    "each end of a link must be a node id or a name of letters, digits, '_', '.', '-', not: '" + part
                            + "'");
        }
    }

    @Override
    public int compareTo(LinkId other) {
        int byFrom = from.compareTo(other.from);
        return byFrom != 0 ? byFrom : to.compareTo(other.to);
    }

    /** Returns the notation for messages, such as {@code 2-to-1}. */
    public String printed() {
        return LinkNames.printed(toString());
    }

    @Override
    public String toString() {
        return from + ">" + to;
    }
}
