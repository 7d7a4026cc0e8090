package io.sunder.histories.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.Compression;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.history.read.HistoryReader.HistoryVisitor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A history that lacks a part is never read without missing evidence. */
class MissingPartsTest {
    private static final String HEADER = "{\"format\":\"sunder-history/1\"}\n";

    @TempDir
    Path folder;

    private static String events(long... indexes) {
        return Arrays.stream(indexes)
                .mapToObj(index -> "{\"index\":" + index
                        + ",\"process\":\"nemesis\",\"type\":\"info\",\"f\":\"x\",\"value\":null}\n")
                .collect(Collectors.joining());
    }

    /** Returns why evidence is missing, which must be the same for a direct read and for a packed one. */
    private List<String> missing(byte[]... parts) throws IOException, InterruptedException {
        Path file = folder.resolve("history");
        try (OutputStream out = Files.newOutputStream(file)) {
            for (byte[] part : parts) {
                out.write(part);
            }
        }
        HistoryVisitor ignoring = new HistoryVisitor() {};
        List<MissingEvidence> missing = HistoryReader.read(file, new PartitionIds(), new ValueIds(), ignoring)
                .missing();
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        HistoryPacker.PackedPiece piece = HistoryPacker.pack(HistorySource.of(file), "packed", packed);
        assertEquals(
                missing,
                new PackedHistory(new PartitionIds(), new ValueIds(), partition -> true, Set.of())
                        .replay(List.of(piece), name -> new ByteArrayInputStream(packed.toByteArray()), ignoring)
                        .missing());
        return missing.stream().map(MissingEvidence::why).toList();
    }

    private static byte[] plain(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] gzip(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = Compression.GZIP.compress(bytes)) {
            out.write(plain(text));
        }
        return bytes.toByteArray();
    }

    @Test
    void gapsInTheIndexAreCounted() throws Exception {
        assertEquals(
                List.of("the indexes skip 5 event(s), starting with event 2"),
                missing(plain(HEADER + events(0, 1, 4, 8))));
        assertEquals(1, missing(plain(events(700, 701))).size(), "the first part is missing");
        assertEquals(List.of(), missing(plain(events(1, 2, 3))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"end-of-history", "trace"})
    void theEventsThatEndARunShowThatItHadAHeader(String f) throws Exception {
        String events = events(0) + events(1).replace("\"x\"", '"' + f + '"');
        assertEquals(List.of(), missing(plain(HEADER + events)));
        assertEquals(1, missing(plain(events)).size());
    }

    @Test
    void aSliceHasGapsOnPurpose() throws Exception {
        assertEquals(List.of(), missing(plain(HEADER.replace("}", ",\"slice\":{}}") + events(3, 9))));
        assertEquals(List.of(), missing(plain(events(3).replace("}", ",\"slice\":{}}") + events(9))));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 9, 30, 200_000})
    void dataAfterAGzipMemberIsReported(int length) throws Exception {
        byte[] garbage = plain("x".repeat(length));
        List<String> expected =
                List.of("data after the last gzip member was ignored; read up to line 2, the last complete one");

        assertEquals(expected, missing(gzip(events(0, 1)), garbage));
        assertEquals(expected, missing(gzip(events(0)), gzip(events(1)), garbage, gzip(events(2))));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40_000})
    void consecutiveGzipMembersAreOneHistory(int count) throws Exception {
        String first = events(LongStream.range(0, count).toArray());

        assertEquals(List.of(), missing(gzip(first), gzip(""), gzip(events(count))));
    }
}
