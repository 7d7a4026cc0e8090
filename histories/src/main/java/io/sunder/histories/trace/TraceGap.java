package io.sunder.histories.trace;

import java.util.Locale;

/**
 * Marks traffic that passed but is missing from the trace. After a gap, the absence of a message proves nothing.
 *
 * @param from the sender of the missing traffic; empty for {@link Kind#METADATA}
 * @param to its receiver; empty for {@link Kind#METADATA}
 * @param detail a description for people
 */
public record TraceGap(
        long sequence, long timeNanos, long eventsBefore, Kind kind, String from, String to, String detail)
        implements TraceEntry {
    /** What is missing. */
    public enum Kind {
        /** A frame of a recorded API, or the rest of a connection that was readable, could not be parsed. */
        FRAME,
        /** The same for a frame that is known to be a consumer's, so that no write is missing. */
        CONSUMER_FRAME,
        /** A connection was never readable, in either direction, for example because it uses TLS. */
        CONNECTION,
        /** Records of the metadata log were missed or could not be decoded. No {@link MetadataChange} follows. */
        METADATA
    }

    /** Returns whether evidence was lost, as opposed to traffic that could never be read. */
    public boolean losesEvidence() {
        return kind != Kind.CONNECTION;
    }

    /** Returns the time and the reason of the gap, as a clause. */
    public String describe() {
        return String.format(Locale.ROOT, "the trace has a gap from %.1f s on: %s", timeNanos / 1e9, detail);
    }

    /** Returns whether the missing traffic is from or to a client. */
    public boolean involvesClient() {
        return TraceMessage.isClient(from) || TraceMessage.isClient(to);
    }
}
