package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TracedBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnlistedAbortsTest {
    @ParameterizedTest
    @CsvSource({
        "true,  true,  false, 6, tiered-abort-not-listed read-below-stable-offset",
        "true,  true,  false, 5, tiered-abort-not-listed read-beyond-stable-offset",
        "true,  true,  true,  6, ''",
        "true,  false, false, 6, ''",
        "false, true,  false, 6, ''"
    })
    void aBrokerIsAtFaultOnlyIfItOmittedTheAbortUnderReadCommitted(
            boolean tiered, boolean readCommitted, boolean listed, long stableOffset, String facts, @TempDir Path run) {
        TraceBuilder trace = new TraceBuilder();
        trace.metadata(new MetadataChange.Config("orders", -1, "remote.storage.enable", Boolean.toString(tiered)));
        TracedBatch batch = TraceBuilder.batch(5, 5, 0);
        List<FetchApi.Aborted> aborted = listed ? List.of(new FetchApi.Aborted(batch.producerId(), 4)) : List.of();
        var result = new FetchApi.Result(
                "orders-0", MessageBody.NO_ERROR, 9, stableOffset, 0, -1, -1, -1, -1, -1, 90, List.of(batch), aborted);
        trace.respond(
                trace.request(
                        TraceBuilder.CLIENT, 1, new FetchApi.Request(-1, -1, readCommitted, 0, 1, 100, List.of())),
                new FetchApi.Response(MessageBody.NO_ERROR, 0, List.of(result)));

        UnlistedAborts found = UnlistedAborts.in(trace.write(run.resolve(TraceFile.NAME)));

        assertThat(found.of("orders-0", 5).stream().map(Fact::json).collect(Collectors.joining(" ")))
                .isEqualTo(facts);
    }
}
