package io.sunder.histories.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.history.HistoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceFileTest {
    @TempDir
    Path directory;

    private static TraceBuilder sample() {
        TraceBuilder trace = new TraceBuilder();
        trace.state(1, 0, 1, 2, 3);
        trace.metadata(new MetadataChange.Broker(2, 7, MetadataChange.Status.FENCED));
        TraceMessage send = trace.produce(1, -1, 5);
        TraceMessage fetch = trace.next(TraceMessage.Handling.HELD).fetch(2, 1, 0, 0, -1);
        trace.deliver(fetch, true);
        trace.fetched(fetch, 0, TraceBuilder.batch(0, 4, 0));
        trace.altered(trace.alter(1, 0, 1, 2), MessageBody.NO_ERROR);
        var step = new TransactionApi.Step(TransactionApi.Action.ADD, "t", 4, 0, "", List.of("orders-0"));
        trace.request(TraceBuilder.CLIENT, 1, new TransactionApi.Request("AddPartitionsToTxn", List.of(step)));
        trace.gap(TraceGap.Kind.FRAME, 3, 1);
        trace.produced(send, 0);
        return trace;
    }

    @Test
    void readsWhatWasWrittenNextToTheHistory() {
        sample().write(directory.resolve(TraceFile.NAME));
        TraceFile trace = TraceFile.of(directory.resolve("history.jsonl.zst"));

        List<TraceEntry> entries = new ArrayList<>();
        assertThat(trace.read(entries::add).describe()).isEqualTo("7 messages");
        assertThat(entries).isEqualTo(sample().entries());
        assertThat(trace.summary().status()).isEqualTo(TraceSummary.Status.COMPLETE);
    }

    @Test
    void anotherHistoryInTheDirectoryDoesNotGetTheTraceOfTheRun() {
        sample().write(directory.resolve(TraceFile.NAME));
        sample().write(directory.resolve("old.trace.jsonl"));

        assertThat(TraceFile.of(directory.resolve("slice.jsonl")).summary().status())
                .isEqualTo(TraceSummary.Status.ABSENT);
        assertThat(TraceFile.of(directory.resolve("old.jsonl.gz")).path())
                .contains(directory.resolve("old.trace.jsonl"));
    }

    @Test
    void aHistoryThatWasDecompressedInPlaceKeepsItsTrace() throws IOException {
        sample().write(directory.resolve(TraceFile.NAME));
        Files.createFile(directory.resolve("history.jsonl.zst"));

        assertThat(TraceFile.of(directory.resolve("history.jsonl")).path()).contains(directory.resolve(TraceFile.NAME));
    }

    @Test
    void aTornTraceIsAPrefix() throws IOException {
        Path file = directory.resolve("trace.jsonl");
        sample().write(file);
        String text = Files.readString(file);
        Files.writeString(file, text.substring(0, text.indexOf("produce-response")));

        TraceSummary summary = TraceFile.at(file).summary();
        assertThat(summary.describe()).isEqualTo("6 messages; ends at 0.010 s: the recording was interrupted");
    }

    @Test
    void aMissingFieldIsAnErrorAndNotZero() throws IOException {
        Path file = directory.resolve("trace.jsonl");
        sample().write(file);
        Files.writeString(file, Files.readString(file).replace("\"high-watermark\":0,", ""));

        assertThatThrownBy(() -> TraceFile.at(file).read(entry -> {}))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("line 7")
                .hasMessageContaining("high-watermark");
    }
}
