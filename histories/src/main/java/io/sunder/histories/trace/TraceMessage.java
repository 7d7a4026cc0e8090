package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.sunder.histories.history.ClientGroupNames;
import io.sunder.histories.history.InstanceNames;
import io.sunder.histories.history.StrictJson;
import java.util.List;
import java.util.Set;

/**
 * A request or a response, recorded when the link has received all of it and before the link forwards its last byte.
 *
 * @param from the sender: a node id, {@value #CLIENT}, a client group such as {@code client-east}, or an application's
 *     instance such as {@code instance-2}
 * @param to the receiver, which is named like the sender
 * @param connection identifies the TCP connection within the trace; on one link, a later connection has a higher number
 * @param clientId the client id in the header of the request, also for its response
 * @param version the API version
 * @param request for a response, the sequence number of its request; -1 for a request, and for a response whose request
 *     is older than the trace or could not be parsed
 * @param bytes the size of the frame
 * @param folded for a Fetch request, the number of exchanges directly before it on this connection that were omitted
 *     because they returned no records and equalled the last recorded exchange
 * @param injected the partitions for which the link answered with an error, although the server had a part in the
 *     exchange: the server did not get these parts of a request, and did not send these parts of a response
 */
public record TraceMessage(
        long sequence,
        long timeNanos,
        long eventsBefore,
        String from,
        String to,
        long connection,
        String clientId,
        int version,
        long request,
        int bytes,
        Handling handling,
        int folded,
        MessageBody body,
        @StrictJson.OmittedIfEmpty List<String> injected)
        implements TraceEntry {
    /** The name of all clients other than instances, as sender or receiver. The client id distinguishes them. */
    public static final String CLIENT = ClientGroupNames.UNGROUPED;

    /** What the link did with a message when it arrived. */
    public enum Handling {
        /** The link passed it to the receiver's socket at once. That does not prove that the receiver read it. */
        @JsonProperty("forwarded")
        FORWARDED,
        /** The link did not pass it on at once. A {@link MessageDelivery} follows, unless the trace ends first. */
        @JsonProperty("held")
        HELD,
        /** The receiver never got it. */
        @JsonProperty("dropped")
        DROPPED,
        /** The link answered this request itself with an error. The server never got it. */
        @JsonProperty("intercepted")
        INTERCEPTED,
        /** The link made up this response to an intercepted request. It says nothing about the server. */
        @JsonProperty("injected")
        INJECTED
    }

    /** Creates a message without injected parts. */
    public TraceMessage(
            long sequence,
            long timeNanos,
            long eventsBefore,
            String from,
            String to,
            long connection,
            String clientId,
            int version,
            long request,
            int bytes,
            Handling handling,
            int folded,
            MessageBody body) {
        this(
                sequence,
                timeNanos,
                eventsBefore,
                from,
                to,
                connection,
                clientId,
                version,
                request,
                bytes,
                handling,
                folded,
                body,
                List.of());
    }

    /** Returns whether the link, and not the server, answered for a partition. */
    public boolean isInjected(String partition) {
        return handling == Handling.INTERCEPTED || handling == Handling.INJECTED || injected.contains(partition);
    }

    /** Returns the message without its {@link #injected} parts. Only the rest is evidence about the server. */
    public TraceMessage withoutInjected() {
        if (injected.isEmpty()) {
            return this;
        }
        MessageBody rest = switch (body) {
            case FetchApi.Response fetched ->
                new FetchApi.Response(fetched.error(), fetched.throttleMs(), ofServer(fetched.partitions()));
            case ProduceApi.Request sent ->
                new ProduceApi.Request(
                        sent.acks(), sent.timeoutMs(), sent.transactionalId(), ofServer(sent.partitions()));
            case ProduceApi.Response produced ->
                new ProduceApi.Response(produced.throttleMs(), ofServer(produced.partitions()));
            default -> body;
        };
        return with(rest, folded);
    }

    private <T extends MessageBody.Part> List<T> ofServer(List<T> parts) {
        Set<String> madeUp = Set.copyOf(injected);
        return parts.stream().filter(part -> !madeUp.contains(part.partition())).toList();
    }

    /** Returns the id of the sending node, or -1 for a client. */
    public int fromNode() {
        return node(from);
    }

    /** Returns the id of the receiving node, or -1 for a client. */
    public int toNode() {
        return node(to);
    }

    /** Returns a copy with another body and another count of folded exchanges. */
    public TraceMessage with(MessageBody newBody, int newFolded) {
        return new TraceMessage(
                sequence,
                timeNanos,
                eventsBefore,
                from,
                to,
                connection,
                clientId,
                version,
                request,
                bytes,
                handling,
                newFolded,
                newBody,
                injected);
    }

    /** Returns a copy with other sequence numbers for itself and for its request. */
    public TraceMessage numbered(long newSequence, long newRequest) {
        return new TraceMessage(
                newSequence,
                timeNanos,
                eventsBefore,
                from,
                to,
                connection,
                clientId,
                version,
                newRequest,
                bytes,
                handling,
                folded,
                body,
                injected);
    }

    /** Returns whether a sender or receiver is a client. The instances of an application are clients. */
    public static boolean isClient(String name) {
        return isSharedByClients(name) || InstanceNames.number(name).isPresent();
    }

    /** Returns whether a sender or receiver is {@value #CLIENT} or a client group, which many clients share. */
    public static boolean isSharedByClients(String name) {
        return name.equals(CLIENT) || ClientGroupNames.ofEnd(name).isPresent();
    }

    /** Returns the id of the node with this name as a sender or receiver, or -1 for a client. */
    public static int node(String name) {
        if (isClient(name)) {
            return -1;
        }
        try {
            return Integer.parseInt(name);
        } catch (NumberFormatException notANode) {
            return -1;
        }
    }
}
