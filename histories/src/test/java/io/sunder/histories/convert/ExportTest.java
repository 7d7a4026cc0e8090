package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static us.bpsm.edn.Keyword.newKeyword;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import us.bpsm.edn.parser.Parsers;

/** An export preserves the meaning of a history. */
class ExportTest {
    private static final JsonMapper EXACT = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .build();

    @TempDir
    Path folder;

    private static String export(Path file, ExportFormat format) throws IOException {
        StringWriter text = new StringWriter();
        assertTrue(HistoryExport.export(HistorySource.of(file), format, text).isEmpty());
        return text.toString();
    }

    private void assertKeepsEveryField(Path original) throws IOException {
        Path edn = Files.writeString(folder.resolve("there.edn"), export(original, ExportFormat.EDN));
        List<String> back = export(edn, ExportFormat.JSONL).lines().toList();
        List<String> lines = Files.readAllLines(original);
        assertEquals(lines.size(), back.size());
        for (int i = 0; i < lines.size(); i++) {
            int line = i;
            assertEquals(
                    EXACT.readTree(lines.get(i)),
                    ((ObjectNode) EXACT.readTree(back.get(i).replaceFirst("\"member-(\\d+)\"", "$1")))
                            .without("rebalance-log"),
                    () -> "line " + (line + 1) + ": " + lines.get(line));
        }
    }

    static List<Path> examples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("examples"))) {
            return files.filter(file -> file.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList();
        }
    }

    @TestFactory
    Stream<DynamicTest> everyExampleSurvivesTheWayThroughEdn() throws IOException {
        return examples().stream()
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> {
                    assertKeepsEveryField(file);
                    Path edn = Files.writeString(folder.resolve("x.edn"), export(file, ExportFormat.EDN));
                    assertEquals(
                            HistoryCheck.check(file)
                                    .toJson()
                                    .replace(file.getFileName().toString(), "x.edn"),
                            HistoryCheck.check(edn).toJson());
                }));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void anyRowSurvivesTheWayThroughEdn(long seed) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < 150; i++) {
            ObjectNode row = object(random, 3);
            row.put("index", i).put("time", i);
            row.put("type", string(random));
            row.put("f", string(random));
            row.set("process", random.nextBoolean() ? value(random, 0) : row.path("index"));
            row.set("value", value(random, 4));
            lines.append(EXACT.writeValueAsString(row)).append('\n');
        }
        assertKeepsEveryField(Files.writeString(folder.resolve("random.jsonl"), lines));
    }

    private static JsonNode value(SplittableRandom random, int depth) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        return switch (random.nextInt(depth > 0 ? 10 : 8)) {
            case 0 -> nodes.nullNode();
            case 1 -> nodes.booleanNode(random.nextBoolean());
            case 2 -> nodes.numberNode(random.nextLong() >> random.nextInt(64));
            case 3 -> nodes.numberNode(new java.math.BigInteger(random.nextLong() + "123456789012"));
            case 4 -> nodes.numberNode(new java.math.BigDecimal(random.nextLong() + "e" + (random.nextInt(60) - 40)));
            case 5 -> nodes.numberNode(random.nextInt(1000) / 8.0);
            case 6, 7 -> nodes.stringNode(string(random));
            case 8 -> object(random, depth - 1);
            default -> {
                ArrayNode array = nodes.arrayNode();
                for (int i = random.nextInt(4); i > 0; i--) {
                    array.add(value(random, depth - 1));
                }
                yield array;
            }
        };
    }

    private static ObjectNode object(SplittableRandom random, int depth) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        for (int i = random.nextInt(4); i > 0; i--) {
            String name = string(random);
            // an unpaired surrogate is not a valid name
            node.set(name.matches("\\uD83D\\d*") ? "x" : name, value(random, depth));
        }
        return node;
    }

    private static String string(SplittableRandom random) {
        String[] words = {
            "",
            "f",
            "send",
            "poll",
            "orders-0",
            "7",
            "007",
            "-3",
            "a/b",
            ":ok",
            "seek-to-beginning?",
            "nil",
            "true",
            "#x",
            "two words",
            "\"quoted\\\"",
            "line\nbreak",
            "tab\t",
            "\u0000",
            "\u007f",
            "\u00e9",
            "\u2028",
            "\uD83D\uDE00",
            "\uD83D",
            "1.5",
            "12345678901234567890",
            "+1",
            "{:a 1}",
            ";",
            ",",
            "\\u0041"
        };
        return words[random.nextInt(words.length)] + (random.nextInt(3) == 0 ? random.nextInt(5) : "");
    }

    @Test
    void ednHasTheShapeOfJepsensHistories() throws IOException {
        Path file = HistoryText.write(folder, """
                1: send 5 10 @ 0
                2: read 5 0=10
                """);
        String[] lines = export(file, ExportFormat.EDN).split("\n", -1);
        assertEquals(
                "{:index 0, :time 0, :process 1, :type :invoke, :f :send, :value [[:send \"5\" 10]], :sunder-header nil}",
                lines[0]);
        assertTrue(lines[3].endsWith(":type :ok, :f :poll, :value [[:poll {5 [[0 10]]}]]}"), lines[3]);
    }

    /** Applies the assertions of {@code jepsen.history}: increasing indexes, and an invocation for each completion. */
    @TestFactory
    Stream<DynamicTest> jepsenCanLoadEveryExample() throws IOException {
        return Stream.concat(examples().stream(), Stream.of(crashesAndRebalances()))
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> {
                    Set<Object> running = new HashSet<>();
                    long last = -1;
                    for (Map<?, ?> op : operations(file)) {
                        for (String field : List.of("index", "time", "process", "type", "f")) {
                            assertNotNull(op.get(newKeyword(field)), op::toString);
                        }
                        assertTrue((Long) op.get(newKeyword("index")) > last, op::toString);
                        last = (Long) op.get(newKeyword("index"));
                        if (op.get(newKeyword("process")) instanceof Long client) {
                            boolean invokes = op.get(newKeyword("type")).equals(newKeyword("invoke"));
                            assertTrue(invokes ? running.add(client) : running.remove(client), op::toString);
                        }
                    }
                }));
    }

    @Test
    void crashesAndRebalancesHaveJepsensFormAndKeepTheirMeaning() throws IOException {
        Path file = crashesAndRebalances();
        List<Map<?, ?>> operations = operations(file);
        assertEquals(
                parse("[{:type \"revoked\", :keys [\"a-0\"]} {:type \"assigned\", :keys [0]}]"),
                operations.get(6).get(newKeyword("rebalance-log")));
        assertEquals(5L, operations.get(6).get(newKeyword("commit-invoked")));
        assertEquals(
                parse("{:a-0 {:as-of 0}, :b-0 {:as-of 7}}"), operations.get(9).get(newKeyword("value")));

        Path edn = Files.writeString(folder.resolve("x.edn"), export(file, ExportFormat.EDN));
        HistoryIndex back = HistoryIndex.of(edn);
        assertEquals(HistoryIndex.of(file).header(), back.header());
        assertTrue(back.groups().iterator().next().rebalancesRecorded());
    }

    private Path crashesAndRebalances() throws IOException {
        return Files.writeString(folder.resolve("crashes.jsonl"), """
                {"format":"sunder-history/1","contract":{"acks":"1"}}
                {"index":0,"process":7,"type":"info","f":"crash"}
                {"index":1,"process":1,"type":"invoke","f":"txn","value":[["poll"]]}
                {"index":2,"process":1,"type":"info","f":"rebalance","value":{"revoked":["a-0"]}}
                {"index":3,"process":1,"type":"info","f":"rebalance","value":{"assigned":{"0":0},"lost":[]}}
                {"index":4,"process":2,"type":"info","f":"rebalance","value":{"revoked":["0"]}}
                {"index":5,"process":1,"type":"ok","f":"txn","value":[["poll",{}]],"commit-invoked":4}
                {"index":6,"process":1,"type":"info","f":"crash"}
                {"index":7,"process":"nemesis","type":"info","f":"x","value":{"a-0":{"as-of":0},"b-0":{"as-of":6}}}
                """);
    }

    private static List<Map<?, ?>> operations(Path file) throws IOException {
        return export(file, ExportFormat.EDN)
                .lines()
                .<Map<?, ?>>map(line -> (Map<?, ?>) parse(line))
                .toList();
    }

    private static Object parse(String edn) {
        return Parsers.newParser(Parsers.defaultConfiguration()).nextValue(Parsers.newParseable(edn));
    }

    @Test
    void csvHasALineForEachRecordThatWasSentOrRead() throws IOException {
        Path file = HistoryText.write(folder, """
                1: send a 10 @ 5
                2: send a 11
                2: fail
                3: send a 12
                1: send a 13 @ ?
                4: read a 5=10, b 0=20
                4: end a=6
                """);
        assertEquals(
                List.of(
                        "operation,key,offset,value,outcome,process,f,invoke-index,complete-index,invoke-ns,complete-ns",
                        "send,a,5,10,ok,1,send,0,1,0,1000000",
                        "send,a,,11,fail,2,send,2,3,2000000,3000000",
                        "send,a,,13,ok,1,send,5,6,5000000,6000000",
                        "read,a,5,10,ok,4,poll,7,8,7000000,8000000",
                        "read,b,0,20,ok,4,poll,7,8,7000000,8000000",
                        "send,a,,12,info,3,send,4,,4000000,"),
                export(file, ExportFormat.CSV)
                        .lines()
                        .filter(line -> !line.startsWith("event,"))
                        .map(line -> line.substring(0, line.lastIndexOf(',')))
                        .toList());
    }

    @Test
    void csvQuotesWhatNeedsIt() throws IOException {
        Path file = Files.writeString(folder.resolve("odd.jsonl"), """
                {"index":0,"process":1,"type":"invoke","f":"send","value":[["send","a,b","say \\"hi\\""]]}
                """);
        assertTrue(
                export(file, ExportFormat.CSV).endsWith("send,\"a,b\",,\"say \"\"hi\"\"\",info,1,send,0,,0,,\n"),
                () -> "");
    }
}
