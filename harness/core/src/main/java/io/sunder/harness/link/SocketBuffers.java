package io.sunder.harness.link;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The socket buffers at both ends of a link, from which its TCP windows follow.
 *
 * @param from those of the side that connects
 * @param to those of the side that accepts
 */
public record SocketBuffers(End from, End to) {
    /** Kafka's value for a buffer that the operating system tunes. */
    public static final long TUNED = -1;

    /** The largest buffer of a current Linux with default settings, whether tuned or requested. */
    private static final long MAX_BYTES = 4L << 20;

    /** The limits {@code net.core.rmem_max} and {@code wmem_max} of older kernels. */
    private static final long ALWAYS_GRANTED_BYTES = 212_992;

    // Linux doubles a requested size, and its bookkeeping takes most of that. The wire test checks these values.
    private static final double WINDOW_PER_RECEIVE_BYTE = 1.1;
    private static final double WINDOW_PER_SEND_BYTE = 1.25;

    /** A socket accepts one large segment, however small its send buffer is. */
    private static final long MIN_SEND_WINDOW_BYTES = 40_000;

    /** The smallest receive buffer holds one segment. */
    private static final long MIN_RECEIVE_WINDOW_BYTES = 1_460;

    /**
     * The buffers of one end, in bytes or {@link #TUNED}.
     *
     * @param assumption what is assumed because the buffers are not known, such as {@code Kafka's default socket
     *     buffers on the brokers}
     */
    public record End(long sendBytes, long receiveBytes, Optional<String> assumption) {
        /** Returns an end of which nothing is known. */
        public static End tuned(String who) {
            return new End(TUNED, TUNED, Optional.of("that the system tunes the socket buffers of " + who));
        }
    }

    /** Returns the windows at a round trip. */
    public TcpWindow window(Duration roundTrip) {
        return new TcpWindow(roundTrip, windowBytes(from, to), windowBytes(to, from));
    }

    private static long windowBytes(End sender, End receiver) {
        return Math.min(
                Math.max(MIN_SEND_WINDOW_BYTES, (long) (WINDOW_PER_SEND_BYTE * granted(sender.sendBytes()))),
                Math.max(
                        MIN_RECEIVE_WINDOW_BYTES, (long) (WINDOW_PER_RECEIVE_BYTE * granted(receiver.receiveBytes()))));
    }

    private static long granted(long requestedBytes) {
        return requestedBytes < 0 ? MAX_BYTES : Math.min(requestedBytes, MAX_BYTES);
    }

    /** Returns what the windows assume, as objects of the word "assuming". */
    public List<String> assumptions() {
        long largest = Math.max(
                Math.min(granted(from.sendBytes()), granted(to.receiveBytes())),
                Math.min(granted(to.sendBytes()), granted(from.receiveBytes())));
        return Stream.of(
                        from.assumption(),
                        to.assumption(),
                        largest > ALWAYS_GRANTED_BYTES
                                ? Optional.of("that the system allows socket buffers of 4 MiB")
                                : Optional.<String>empty())
                .flatMap(Optional::stream)
                .toList();
    }
}
