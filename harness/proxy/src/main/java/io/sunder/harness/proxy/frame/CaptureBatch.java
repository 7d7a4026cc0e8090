package io.sunder.harness.proxy.frame;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import java.io.OutputStream;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/**
 * The events that one call has taken from a {@link FrameCapture}, in the order of their times.
 *
 * @param number counts the batches, so that the reader notices if one is lost
 * @param nowNanos the time of the call on the engine's clock
 * @param untilNanos no later batch has an earlier event; less than {@code nowNanos} only if more events are waiting
 * @param overflowed whether the capture has stopped after these events, because they were not taken in time
 */
public record CaptureBatch(
        long number, long nowNanos, long untilNanos, boolean overflowed, List<CapturedEvent> events) {
    /** An estimate of the JSON of an event without its frame. The buffer grows if that is too low. */
    private static final int EVENT_FIELDS_BYTES = 256;

    /** Parses the body of {@code GET /capture}. */
    public static CaptureBatch parse(String json) {
        return JsonMapper.shared().readValue(json, CaptureBatch.class);
    }

    /** Writes the body of {@code GET /capture} outside the heap, from where it is sent without a further copy. */
    public ByteBuf toJson() {
        int eventBytes = events.stream()
                .mapToInt(event -> event.bytes().remaining() / 3 * 4 + EVENT_FIELDS_BYTES)
                .sum();
        ByteBuf json = Unpooled.directBuffer(EVENT_FIELDS_BYTES + eventBytes);
        JsonMapper.shared().writeValue((OutputStream) new ByteBufOutputStream(json), this);
        return json;
    }
}
