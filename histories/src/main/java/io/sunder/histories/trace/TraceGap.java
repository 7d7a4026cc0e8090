package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonProperty;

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
        /** One frame of a recorded API could not be parsed. */
        @JsonProperty("frame")
        FRAME,
        /** A connection cannot be read from here on, in either direction, for example because it uses TLS. */
        @JsonProperty("connection")
        CONNECTION,
        /** Records of the metadata log were missed or could not be decoded. No {@link MetadataChange} follows. */
        @JsonProperty("metadata")
        METADATA
    }

    /** Returns whether the missing traffic is from or to a client. */
    public boolean involvesClient() {
        return TraceMessage.isClient(from) || TraceMessage.isClient(to);
    }
}
