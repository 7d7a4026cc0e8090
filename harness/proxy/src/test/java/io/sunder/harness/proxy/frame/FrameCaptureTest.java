package io.sunder.harness.proxy.frame;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FrameCaptureTest {
    private static final int FRAMES = 40;

    private final FrameCapture capture = new FrameCapture();
    private long nanos;

    @BeforeEach
    void fill() {
        capture.start(
                new FrameCapture.Selection(Set.of("p"), Set.of(), List.of()),
                new FrameCapture.Context(() -> nanos, () -> 0, () -> {}));
        for (int i = 0; i < FRAMES; i++) {
            capture.add(
                    CapturedEvent.Kind.REQUEST,
                    "p",
                    0,
                    i,
                    FrameHandling.FORWARDED,
                    List.of(),
                    0,
                    ByteBuffer.allocate(1 << 20));
        }
    }

    @Test
    void theLinksWaitForASlowReaderAndNoFrameIsLost() {
        int drained = 0;
        assertThat(capture.isFull()).isTrue();

        for (int i = 0; i < FRAMES; i++) {
            nanos += Duration.ofSeconds(20).toNanos();
            capture.isFull();
            CaptureBatch batch = capture.drain();
            assertThat(batch.overflowed()).isFalse();
            drained += batch.events().size();
        }

        assertThat(drained).isEqualTo(FRAMES);
        assertThat(capture.isFull()).isFalse();
    }

    @Test
    void theLinksDoNotWaitForAReaderThatIsGone() {
        nanos += Duration.ofMinutes(1).toNanos();

        assertThat(capture.isFull()).isFalse();
        assertThat(capture.selectsProxy("p")).isFalse();
        for (int i = 0; i < FRAMES; i++) {
            capture.drain();
        }
        assertThat(capture.drain().overflowed()).isTrue();
    }
}
