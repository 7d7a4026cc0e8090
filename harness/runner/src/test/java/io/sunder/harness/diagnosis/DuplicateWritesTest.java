package io.sunder.harness.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TracedBatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Value 2 is sent in event 2, acknowledged at offset 2 in event 3, and read at offsets 1 and 2 in event 5. */
class DuplicateWritesTest {
    private static final String PARTITION = "orders-0";

    private final CheckedHistory checked = HistoryCheck.examine(Path.of("../../histories/examples/duplicate.jsonl"));
    private final TraceBuilder trace = new TraceBuilder().partition(PARTITION).at(2, 3);

    @TempDir
    private Path folder;

    @Test
    void tellsEachAttemptAndTheNewEpoch() {
        respond(produce(2, batch(7, 0, 1)), Handling.DROPPED, "NONE", 1);
        respond(produce(2, batch(8, 0, 1)), Handling.FORWARDED, "CORRUPT_MESSAGE", -1);
        respond(produce(1, batch(7, 0, 1)), Handling.FORWARDED, "OUT_OF_ORDER_SEQUENCE_NUMBER", -1);
        respond(produce(1, batch(7, 0, 1)), Handling.FORWARDED, "OUT_OF_ORDER_SEQUENCE_NUMBER", -1);
        respond(produce(2, batch(7, 1, 0)), Handling.FORWARDED, "NONE", 2);

        List<String> lines = clues();
        assertThat(lines).hasSize(4);
        assertThat(lines.get(0)).contains("value 2", "id 7, epoch 0, sequence 1", "broker 2", "offset 1", "lost");
        assertThat(lines.get(1)).contains("broker 1", "OUT_OF_ORDER").doesNotContain("id 7");
        assertThat(lines.get(2)).contains("id 7, epoch 1, sequence 0", "broker 2", "offset 2");
        assertThat(lines.get(3)).contains("idempotence was on", "another");
    }

    @Test
    void aFetchIdentifiesAWriteWithoutResponse() {
        produce(1, batch(7, 0, 1));
        respond(produce(2, batch(7, 0, 1)), Handling.FORWARDED, "NONE", 2);
        TracedBatch rewritten = new TracedBatch(1, 1, 0, 99, 1, 7, 0, 1, TracedBatch.Kind.DATA);
        trace.at(4, 5).fetched(trace.fetch(3, 2, 1, 0, 0), 3, rewritten);

        List<String> lines = clues();
        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).contains("broker 1", "no response");
        assertThat(lines.get(2)).contains("idempotence was on", "the same");
    }

    @Test
    void saysThatIdempotenceWasOff() {
        respond(produce(1, batch(-1, -1, -1)), Handling.DROPPED, "NONE", 1);
        respond(produce(1, batch(-1, -1, -1)), Handling.FORWARDED, "NONE", 2);

        assertThat(clues()).hasSize(3).last().asString().contains("idempotence was off");
    }

    @Test
    void claimsNothingWithoutATrace() {
        assertThat(Clues.of(checked.verdict(), checked.history(), TraceFile.none(), Optional.empty()))
                .isEmpty();
    }

    private static TracedBatch batch(long producerId, int epoch, int sequence) {
        return new TracedBatch(0, 0, -1, 5, 1, producerId, epoch, sequence, TracedBatch.Kind.DATA);
    }

    private TraceMessage produce(int broker, TracedBatch batch) {
        ProduceApi.Records records = new ProduceApi.Records(PARTITION, List.of(batch));
        return trace.request(TraceBuilder.CLIENT, broker, new ProduceApi.Request(-1, 1000, "", List.of(records)));
    }

    private void respond(TraceMessage request, Handling handling, String error, long offset) {
        ProduceApi.Result result = new ProduceApi.Result(PARTITION, error, offset, 0);
        trace.next(handling).respond(request, new ProduceApi.Response(0, List.of(result)));
    }

    private List<String> clues() {
        TraceFile file = trace.write(folder.resolve("trace.jsonl"));
        return Clues.of(checked.verdict(), checked.history(), file, Optional.empty());
    }
}
