package io.sunder.harness.toxiproxy;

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
    /** Parses the body of {@code GET /capture}. */
    public static CaptureBatch parse(String json) {
        return JsonMapper.shared().readValue(json, CaptureBatch.class);
    }

    String toJson() {
        return JsonMapper.shared().writeValueAsString(this);
    }
}
