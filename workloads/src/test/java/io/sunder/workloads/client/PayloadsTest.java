package io.sunder.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.stream.LongStream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PayloadsTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 50, 100})
    void compressesToItsRandomShare(int percent) throws IOException {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(compressed)) {
            out.write(new Payloads(100_000, 100_000, percent).encode(7));
        }

        assertThat(compressed.size() / 1000.0).isCloseTo(percent, within(2.0));
    }

    @Test
    void theSizesCoverTheirRange() {
        Payloads payloads = new Payloads(10, 109, 50);
        IntSummaryStatistics sizes = LongStream.range(0, 2000)
                .mapToInt(value -> payloads.encode(value).length)
                .summaryStatistics();

        assertThat(sizes.getMin()).isEqualTo(10);
        assertThat(sizes.getMax()).isEqualTo(109);
        assertThat(sizes.getAverage()).isCloseTo(59.5, within(3.0));
    }

    @Test
    void aChangeOfAnyByteOrOfTheSizeIsNoValue() {
        Payloads payloads = new Payloads(30, 60, 50);
        byte[] payload = payloads.encode(7);
        assertThat(payloads.decode(payload)).isEqualTo(7);

        assertThat(payloads.decode(Arrays.copyOf(payload, payload.length - 1))).isNegative();
        for (int i = 0; i < payload.length; i++) {
            byte[] flipped = payload.clone();
            flipped[i] ^= 1;
            assertThat(payloads.decode(flipped)).isNegative();
        }
    }
}
