package io.sunder.harness.diagnosis.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceSearchTest {
    @Test
    void eachIncarnationOfATopicHasItsOwnSearch(@TempDir Path run) throws IOException {
        Path file = run.resolve(TraceFile.NAME);
        try (TraceWriter trace = new TraceWriter(Files.newOutputStream(file), Optional.empty())) {
            trace.write(fetch(0));
            trace.write(new MetadataChange(1, 1, 0, 1, false, new MetadataChange.DeletedTopic("orders")));
            trace.write(fetch(2));
        }

        Function<String, List<Long>> sequences = TraceSearch.runByPartition(
                TraceFile.at(file),
                name -> new ArrayList<>(),
                (seen, cursor) -> seen.add(cursor.entry().sequence()));

        assertThat(sequences.apply("orders-0")).containsExactly(0L);
        assertThat(sequences.apply("orders~2-0")).containsExactly(2L);
    }

    private static TraceMessage fetch(long sequence) {
        var request = new FetchApi.Request(
                2, -1, false, 500, 0, 0, List.of(new FetchApi.Position("orders-0", 0, 0, -1, 0, 0)));
        return new TraceMessage(
                sequence, sequence, 0, "2", "1", 7, "", (short) 17, -1, 0, TraceMessage.Handling.FORWARDED, 0, request);
    }
}
