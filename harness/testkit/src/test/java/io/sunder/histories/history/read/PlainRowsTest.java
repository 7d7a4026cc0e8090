package io.sunder.histories.history.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.Damage;
import io.sunder.histories.history.read.Rows.RowFeed;
import io.sunder.testkit.history.HistoryGenerator;
import io.sunder.testkit.history.HistoryGenerator.HistoryShape;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fast path gives the same result as the JSON parser. An extra space forces a row through the parser. */
@Tag("ci")
class PlainRowsTest {
    private static final int TRIES = Integer.getInteger("sunder.rows.attempts", 500);

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"JSONL", "EDN"})
    void fastPathAndParserAgreeOnCorruptedHistories(ExportFormat format) throws IOException {
        SplittableRandom random = new SplittableRandom(20);
        String history = drawn(300, format);
        int refused = 0;
        for (int i = 0; i < TRIES; i++) {
            String some = history.substring(0, history.indexOf('\n', random.nextInt(3_000)) + 1);
            String text = random.nextInt(4) == 0 ? Damage.lines(some, random) : Damage.tokens(some, random);
            String read = assertSame(text);
            refused += read.contains("refused") ? 1 : 0;
        }
        assertTrue(refused > TRIES / 10 && refused < TRIES * 9 / 10, refused + " refused");
    }

    @Test
    void bufferBoundariesDoNotChangeTheResult() throws IOException {
        SplittableRandom random = new SplittableRandom(21);
        StringBuilder text = new StringBuilder();
        long index = 0;
        while (text.length() < 3_000_000) {
            index = rows(text, index, random);
        }
        String all = text.toString();
        assertTrue(assertSame(all).contains("records 40000"), "a line longer than any block");
        assertSame(all.substring(0, all.length() - 1));
        assertSame(all.substring(0, all.length() - 9));
        String bad = all + "{\"index\":" + index + ",\"time\":1,\"process\":1,\"type\":\"maybe\"}\n" + all;
        String line = "line " + (1 + all.chars().filter(c -> c == '\n').count());
        assertTrue(assertSame(bad).contains(line), line);
    }

    @Test
    void recorderOutputUsesTheFastPath() throws IOException {
        String history = drawn(50, ExportFormat.JSONL);
        assertNotEquals(0, plain(history), "rows that were read as bytes");
        assertEquals(0, plain(spaced(history)));
        assertEquals(
                plain(history) - 1, plain(drawn(50, ExportFormat.EDN)), "in EDN, the first row has the header too");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{:index 0, :time 7, :type :invoke, :process 3, :f :txn, :value [[:send 5 10] [:poll]]}",
                "#jepsen.history.Op{:index 0, :time 7, :type :invoke, :process 3, :f :poll, :value [[:poll]]}",
                "{:index 0, :time 7, :process 3, :type :invoke, :f :send, :value [[:send \"orders-0\" 10]]}"
            })
    void jepsenInvocationsUseTheFastPath(String row) throws IOException {
        assertEquals(1, plain(row));
        assertSame(row);
    }

    @Test
    void importedListsUseTheFastPath() throws IOException {
        String history = """
                {"index":0,"time":0,"process":1,"type":"invoke","f":"send","value":[["send","t-0","a b"]],"client-id":"x"}
                {"index":1,"time":0,"process":1,"type":"ok","f":"send","value":[["send","t-0",[null,"a b"]]]}
                {"index":2,"time":0,"process":2,"type":"invoke","f":"poll","value":[["poll"]]}
                {"index":3,"time":0,"process":2,"type":"ok","f":"poll","value":[["poll",{"t-0":[[null,"a b"],[4,"7"]]}]]}
                """;
        assertEquals(4, plain(history));
        SplittableRandom random = new SplittableRandom(22);
        assertSame(history);
        for (int i = 0; i < TRIES / 5; i++) {
            assertSame(Damage.tokens(history, random));
        }
    }

    @Test
    void jepsenPollResultsUseTheFastPath() throws IOException {
        String invoked = "{:index 0, :time 7, :type :invoke, :process 3, :f :poll, :value [[:poll]]}\n";
        String polled = "[[:poll {5 [[0 10] [2 11]], 6 [[3 12]], \"a-0\" []}]]";
        String history = invoked + "{:index 1, :time 8, :type :ok, :process 3, :f :poll, :value " + polled + "}\n";
        assertEquals(2, plain(history));
        assertTrue(assertSame(history).contains("5 0=10 2=11 6 3=12"), history);
    }

    private int plain(String text) throws IOException {
        int[] taken = {0};
        try (RowFeed feed = HistorySource.of(Files.writeString(folder.resolve("counted.jsonl"), text))
                .open()) {
            EventParser parser = new EventParser(Rows.MAPPER, new PartitionIds(), new ValueIds());
            Event event = new Event();
            RowFeed.FastPath taker = new RowFeed.FastPath() {
                @Override
                public int tryParse(byte[] buffer, int from) {
                    return parser.parsePlain(buffer, from, event);
                }

                @Override
                public void accepted(long line) {
                    taken[0]++;
                }
            };
            while (feed.nextChunk(taker)) {
                feed.readAllBytes();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        return taken[0];
    }

    private String assertSame(String text) throws IOException {
        String plain = read(text);
        assertEquals(read(spaced(text)), plain);
        return plain;
    }

    private String read(String text) throws IOException {
        Path file = folder.resolve("history.jsonl");
        Files.write(file, text.getBytes(StandardCharsets.UTF_8));
        return Transcript.of(file);
    }

    private static String spaced(String text) {
        String spaced = text.lines()
                .map(line -> ' ' + line.replace("{:index ", "{:index  "))
                .collect(Collectors.joining("\n"));
        return text.endsWith("\n") ? spaced + '\n' : spaced;
    }

    private String drawn(int steps, ExportFormat format) throws IOException {
        Path file = folder.resolve("drawn.jsonl");
        HistoryGenerator.generate(HistoryShape.generate(7, steps)).write(file);
        StringWriter text = new StringWriter();
        HistoryExport.export(HistorySource.of(file), format, text);
        return text.toString();
    }

    /** Generates sends and polls of any length, and occasionally an event that the fast path declines. */
    private static long rows(StringBuilder text, long index, SplittableRandom random) {
        String head = "{\"index\":" + index + ",\"time\":" + 1000 * index + ",\"process\":" + random.nextInt(5);
        switch (random.nextInt(12)) {
            case 0 -> text.append("\n");
            case 1 -> {
                text.append("{\"index\":" + index + ",\"process\":\"observer\",\"type\":\"info\",\"f\":\"cluster\"}\n");
                return index + 1;
            }
            case 2 -> text.append("\r\n");
            default -> {
                int records = random.nextInt(400) == 0 ? 40_000 : random.nextInt(60);
                text.append(head).append(",\"type\":\"invoke\",\"f\":\"poll\",\"value\":[[\"poll\"]]}\n");
                text.append("{\"index\":" + (index + 1)).append(head.substring(head.indexOf(',')));
                text.append(random.nextInt(9) == 0 ? ", " : ",");
                text.append("\"type\":\"ok\",\"f\":\"poll\",\"value\":[[\"poll\",{");
                polled(text, index, records);
                text.append("}]]}\n");
                return index + 2;
            }
        }
        return index;
    }

    private static void polled(StringBuilder text, long index, int records) {
        text.append("\"orders-").append(index % 7).append("\":[");
        for (int i = 0; i < records; i++) {
            text.append(i == 0 ? "[" : ",[")
                    .append(index * 100_000 + i)
                    .append(',')
                    .append(index + i)
                    .append(']');
        }
        text.append(']');
    }
}
