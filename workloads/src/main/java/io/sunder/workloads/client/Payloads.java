package io.sunder.workloads.client;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The payloads of the workload's values. A payload starts with the eight big-endian bytes of its value. Pseudorandom
 * bytes follow, and the rest repeats the value, so it compresses to about the random share. The value determines the
 * size and every byte, so mixed, torn or flipped bytes are not mistaken for a value that was sent.
 *
 * @param minBytes at least 8
 * @param maxBytes inclusive; the sizes are distributed uniformly
 * @param randomPercent the share of the bytes after the first eight that no codec can compress
 */
public record Payloads(int minBytes, int maxBytes, int randomPercent) {
    public Payloads {
        if (minBytes < Long.BYTES || maxBytes < minBytes) {
            throw new IllegalArgumentException(
                    "payloads need at least 8 bytes and a maximum above their minimum, found " + minBytes + " to "
                            + maxBytes);
        }
    }

    /** Returns payloads of one size that repeat their value. */
    public static Payloads ofSize(int bytes) {
        return new Payloads(bytes, bytes, 0);
    }

    /** Returns the payload of a value. */
    public byte[] encode(long value) {
        long seed = hash(~value);
        ByteBuffer payload = ByteBuffer.allocate(minBytes + Math.floorMod(seed, maxBytes - minBytes + 1));
        int randomEnd = randomEnd(payload.capacity());
        for (int at = 0; at < payload.capacity(); at += Long.BYTES) {
            long word = at > 0 && at < randomEnd ? hash(seed + at) : value;
            if (payload.remaining() >= Long.BYTES) {
                payload.putLong(word);
            } else {
                payload.put(ByteBuffer.allocate(Long.BYTES).putLong(word).array(), 0, payload.remaining());
            }
        }
        return payload.array();
    }

    /**
     * Returns the value of a payload. A malformed or null payload gives a negative number derived from its bytes.
     * Negative values are never sent, so the checker reports a phantom.
     */
    public long decode(byte @Nullable [] bytes) {
        long value = bytes == null || bytes.length < minBytes
                ? -1
                : ByteBuffer.wrap(bytes).getLong();
        if (value >= 0 && Arrays.equals(bytes, encode(value))) {
            return value;
        }
        CRC32 crc = new CRC32();
        crc.update(bytes == null ? new byte[0] : bytes);
        return -1 - crc.getValue();
    }

    /** The finalizer of SplitMix64 (Steele, Lea and Flood, 2014). */
    private static long hash(long number) {
        long mixed = (number ^ (number >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }

    private int randomEnd(int size) {
        return Long.BYTES + (int) ((size - Long.BYTES) * (long) randomPercent / 100);
    }
}
