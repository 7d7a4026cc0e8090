package io.sunder.histories.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.history.HistoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void aPreloadedTraceIsReadFromMemoryWithTheSameResult() throws IOException {
        Path file = directory.resolve(TraceFile.NAME);
        sample().write(file);
        TraceFile streamed = TraceFile.at(file);
        TraceFile preloaded = streamed.preloaded();
        TraceSummary summary = streamed.summary();
        assertThat(preloaded.fingerprint()).isEqualTo(streamed.fingerprint());
        Files.delete(file);

        List<TraceEntry> entries = new ArrayList<>();
        assertThat(preloaded.read(entries::add)).isEqualTo(summary);
        assertThat(entries).isEqualTo(sample().entries());
    }

    @Test
    void aPreloadedTraceThatIsMalformedStillFails() throws IOException {
        Path file = directory.resolve("trace.jsonl");
        sample().write(file);
        Files.writeString(file, Files.readString(file).replace("produce-response", "no-such-message"));

        assertThatThrownBy(() -> TraceFile.at(file).preloaded().read(entry -> {}))
                .isInstanceOf(HistoryException.class);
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "throttle-ms":0,     | ''                 | throttle-ms
            "orders-0","NONE",0, | "orders-0","NONE", | partitions
            """)
    void aMissingFieldIsAnErrorAndNotZero(String written, String edited, String field) throws IOException {
        Path file = directory.resolve("trace.jsonl");
        sample().write(file);
        Files.writeString(file, Files.readString(file).replace(written, edited));

        assertThatThrownBy(() -> TraceFile.at(file).read(entry -> {}))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining("line 7")
                .hasMessageContaining(field);
    }

    @Test
    void fetchesOfManyPartitionsAreStoredAsIncrementsAndReadInFull() throws IOException {
        Random random = new Random(1);
        TraceBuilder trace = new TraceBuilder();
        List<FetchApi.Position> session = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            session.add(new FetchApi.Position("orders-" + i, 0, 0, -1, 0, 1024));
        }
        for (int offset = 1; offset <= 200; offset++) {
            int slot = random.nextInt(session.size());
            var moved = new FetchApi.Position(session.get(slot).partition(), offset, 0, 0, 0, 1024);
            switch (random.nextInt(4)) {
                case 0 -> session.remove(slot);
                case 1 -> session.add(new FetchApi.Position("invoices-" + offset, 0, 0, -1, 0, 1024));
                case 2 -> session.add(session.remove(slot));
                default -> session.set(slot, moved);
            }
            trace.request(2, 1, new FetchApi.Request(2, 7, false, 500, 1, 1024, List.copyOf(session)));
        }
        Path file = directory.resolve("trace.jsonl");
        List<TraceEntry> entries = new ArrayList<>();
        trace.write(file).read(entries::add);

        assertThat(entries).isEqualTo(trace.entries());
        assertThat(Files.size(file) / entries.size()).isLessThan(700);
    }

    @Test
    void aReaderThatWaitsSharesTheNextPass() {
        TraceFile trace = sample().write(directory.resolve(TraceFile.NAME));
        List<TraceEntry> later = new ArrayList<>();

        trace.readLater(later::add);
        assertThat(later).isEmpty();
        trace.read(entry -> {});
        assertThat(later).isEqualTo(sample().entries());
    }
}
