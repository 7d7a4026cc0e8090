package io.sunder.harness.link.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.proxy.frame.CaptureBatch;
import io.sunder.harness.proxy.frame.CaptureSource;
import io.sunder.harness.proxy.frame.CapturedEvent;
import io.sunder.harness.proxy.frame.FrameHandling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CaptureMergerTest {
    private final Deque<CaptureBatch> first = new ArrayDeque<>();
    private final Deque<CaptureBatch> second = new ArrayDeque<>();
    private final List<Long> engineTimes = new ArrayList<>();
    private final List<Long> harnessTimes = new ArrayList<>();
    private long harnessNanos = 5000;
    private final CaptureMerger merger = new CaptureMerger(
            List.of(first::remove, second::remove), () -> harnessNanos, () -> 0, (event, connection, nanos, marker) -> {
                engineTimes.add(event.timeNanos());
                harnessTimes.add(nanos);
            });

    private static CaptureBatch batch(long number, long nowNanos, boolean overflowed, long... times) {
        List<CapturedEvent> events = LongStream.of(times)
                .mapToObj(time -> new CapturedEvent(
                        CapturedEvent.Kind.CLOSED,
                        time,
                        0,
                        "p",
                        0,
                        0,
                        FrameHandling.FORWARDED,
                        List.of(),
                        0,
                        ByteBuffer.allocate(0)))
                .toList();
        return new CaptureBatch(number, nowNanos, nowNanos, overflowed, events);
    }

    @Test
    void holdsAnEventBackUntilNoEngineCanHaveAnEarlierOne() throws IOException {
        first.addAll(List.of(batch(0, 100, false, 20), batch(1, 300, false, 110)));
        second.addAll(List.of(batch(0, 200, false, 10, 150), batch(1, 300, false)));

        merger.poll();
        assertThat(engineTimes).containsExactly(10L, 20L);
        harnessNanos += 100;
        merger.poll();

        assertThat(engineTimes).containsExactly(10L, 20L, 110L, 150L);
        assertThat(harnessTimes).containsExactly(4810L, 4820L, 4910L, 4950L);
    }

    @Test
    void passesNothingOnFromAfterAnOverflow() {
        first.add(batch(0, 100, true, 20));
        second.add(batch(0, 200, false, 10, 30));

        assertThatThrownBy(merger::poll).hasMessageContaining("were not read in time");
        assertThat(engineTimes).containsExactly(10L, 20L);
    }

    @Test
    void refusesEnginesWithDifferentClocks() {
        first.add(batch(0, 9000, false, 20));
        second.add(batch(0, 200, false));

        assertThatThrownBy(merger::poll).hasMessageContaining("do not share a clock");
    }

    @ParameterizedTest
    @ValueSource(longs = {-4000, 0, 90_000})
    void mergesAnEngineInTheHarnessWithOneOnAnotherClock(long ahead) throws IOException {
        CaptureSource local = new CaptureSource() {
            @Override
            public CaptureBatch drain() {
                return batch(0, 5000, false, 4100, 4300);
            }

            @Override
            public boolean isInProcess() {
                return true;
            }
        };
        second.add(batch(0, 5000 + ahead, false, 4200 + ahead, 4400 + ahead));

        new CaptureMerger(
                        List.of(local, second::remove),
                        () -> 5000,
                        () -> 0,
                        (event, connection, nanos, marker) -> harnessTimes.add(nanos))
                .poll();

        assertThat(harnessTimes).containsExactly(4100L, 4200L, 4300L, 4400L);
    }

    @Test
    void noticesALostBatch() {
        first.add(batch(1, 100, false, 20));

        assertThatThrownBy(merger::poll).hasMessageContaining("lost");
    }
}
