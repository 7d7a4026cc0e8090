package io.sunder.broker.network;

import io.netty.channel.Channel;
import io.netty.handler.codec.TooLongFrameException;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits the memory of all incomplete frames. When it runs out, the connection that holds the most is closed, so a
 * client that stops in the middle of a large request cannot starve the others. Thread-safe.
 */
final class FrameMemory {
    /** The limit for requests to the servers of this JVM. */
    static final FrameMemory REQUESTS = new FrameMemory(Runtime.getRuntime().maxMemory() / 4);

    private final long maxBytes;
    private final Map<Channel, Integer> reserved = new HashMap<>();
    private long totalBytes;

    FrameMemory(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /**
     * Sets the number of bytes that a connection holds.
     *
     * @throws TooLongFrameException if the memory has run out, and this connection holds the most
     */
    synchronized void reserve(Channel channel, int bytes) {
        release(channel);
        while (totalBytes + bytes > maxBytes) {
            if (reserved.isEmpty() || Collections.max(reserved.values()) < bytes) {
                throw new TooLongFrameException("no memory is left for a frame of at least " + bytes + " bytes");
            }
            Channel largest = Collections.max(reserved.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            release(largest);
            NetworkServer.close(largest);
        }
        reserved.put(channel, bytes);
        totalBytes += bytes;
    }

    /** Releases the bytes of a connection, if it holds any. */
    synchronized void release(Channel channel) {
        Integer bytes = reserved.remove(channel);
        totalBytes -= bytes == null ? 0 : bytes;
    }
}
