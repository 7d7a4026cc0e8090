package io.sunder.histories.history.event;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.history.write.EdnWriter;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces each value in each kind of row with values of other types, and expects an error with its line and field. */
public class WrongTypesTest {
    private static final String HEADER = """
            {'format':'sunder-history/1','run':'r','seed':1,'target':'t','started':'2027-01-31T05:40:00Z','slice':{},\
            'contract':{'acks':'all','retries':true,'retention-ms':5},'require':['order'],'assume':{'acks':'all'},\
            'topics':[{'name':'a','partitions':1,'replication-factor':3,'contract':{'min-insync-replicas':1}}],\
            'expect':{'min-acknowledged':1,'max-stall-ms':5,'final-read':false,'sends':true},\
            'tested':{'sunder':'s','broker':{'name':'k','version':'v'},'client':{'built-in':true},'defects':['d'],\
            'require':['order'],'settings':{'broker':{'x.y':{'value':'v','default':'d','in-scenario':true}}}}}""";

    private static final String OPERATIONS = """
            'send','value':[['send','a-0',1]],'producer':1
            'send','value':[['send','a-0',1]],'acks':'all','idempotence':true,'record-keys':['k'],'tombstones':[true]
            'txn','value':[['poll',{'a-0':[[0,1]]}]],'commit-invoked':0,'consumed':{'a-0':[0,1]}
            'poll','value':[['poll']],'leader-epochs':{'a-0':[[5,0]]},'truncated':{'a-0':[6,2]}
            'subscribe','value':['a'],'group':'g','auto-commit':true,'seek-to-beginning?':true
            'commit','value':{'a-0':1}
            'acknowledge','value':{'a-0':[1]}
            'init-transactions','value':'id'
            'rebalance','value':{'group':'g','assigned':{'a-0':1},'revoked':['a-1']}
            'replica-read','value':{'replica':2,'a-0':{'start':0,'hw':1,'end':1,'records':[[0,1]],'epochs':[[0,0]]}}
            """;

    private static final String EXTERNAL = """
            - external-read {'workload-topics':['a'],'own-client-prefix':'p','required':false}
            - external-batches {'partition':'a-0','status':'complete','start':0,'end':3,'contract':{},\
            'batches':[[0,2,1,9,3,-1,-1,-1,'data']]}
            """;

    @TempDir
    Path folder;

    static Stream<String> rows() {
        Stream<String> events = Stream.concat(EventJsonTest.written(), EXTERNAL.lines())
                .map(line -> line.split(" ", 3))
                .map(parts -> "{'index':0,'process':'%s','type':'info','f':'%s','value':%s}"
                        .formatted(parts[2].contains("'phase'") ? "nemesis" : "observer", parts[1], parts[2]))
                .map(row -> row.replaceAll("'id':'[\\w-]+','phase':'note','targets':\\[],", "")); // these are not read
        Stream<String> operations =
                OPERATIONS.lines().map(rest -> "{'index':0,'time':0,'process':1,'type':'invoke','f':" + rest + "}");
        return Stream.concat(Stream.of(HEADER), Stream.concat(events, operations));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void inJsonInEdnAndInSeveralPasses(String row) throws Throwable {
        assertStrictInAllReaders(row, folder);
    }

    /** Tests a header or an event, in which single quotes stand for double ones. */
    public static void assertStrictInAllReaders(String row, Path folder) throws Throwable {
        assertStrict(row, json -> HistoryCheck.check(file(folder, "\n" + json)));
        String header = row.contains("'format'") ? "" : "{:format \"sunder-history/1\"}"; // Jepsen's events may be odd
        assertStrict(row, json -> HistoryCheck.check(file(folder, header + "\n" + edn(json))));
        assertStrict(
                row,
                json -> MultiPassCheck.check(
                        HistorySource.of(file(folder, "\n" + json)), 1, folder, 1 << 24, pass -> {}));
    }

    @Test
    void aRecordedLogEndOffsetNeedsItsAge() throws IOException {
        JsonNode row = json(
                "{'index':0,'process':'observer','type':'info','f':'replica','value':{'a':{'replica':1,'leo':5}}}");
        HistoryCheck.check(file(folder, row.toString()));

        Path recorded = file(folder, json(HEADER) + "\n" + row);
        Verdict verdict = HistoryCheck.check(recorded);
        assertTrue(
                verdict.unknownMessages().stream().anyMatch(reason -> reason.contains("has no as-of")),
                verdict.toJson());
    }

    @Test
    void inATrace() throws Throwable {
        assertStrict(
                "{'type':'gap','sequence':1,'time-nanos':2,'events-before':3,'kind':'frame','from':'1','to':'2','detail':''}",
                json -> TraceFile.at(file(folder, "{\"format\":\"sunder-trace/1\"}\n" + json))
                        .read(entry -> {}));
    }

    private static void assertStrict(String text, ThrowingConsumer<JsonNode> reader) throws Throwable {
        ObjectNode row = (ObjectNode) json(text);
        reader.accept(row.deepCopy().put("extra", 1.5));
        try (JsonParser parser = JsonMapper.shared().createParser(row.toString())) {
            parser.nextToken();
            while (parser.nextValue() != null) {
                JsonPointer path = parser.streamReadContext().pathAsPointer();
                boolean freeForm = text.contains("'nemesis'") && path.toString().equals("/value");
                if (!parser.currentToken().isStructEnd() && !freeForm) {
                    assertRejected(row, path, reader);
                }
            }
        }
    }

    private static void assertRejected(JsonNode row, JsonPointer path, ThrowingConsumer<JsonNode> reader) {
        JsonNode original = row.at(path);
        List<String> wrong = new ArrayList<>(List.of("1.5", original.isBoolean() ? "'true'" : "true"));
        boolean ofClient = row.path("process").isNumber();
        if (original.isNumber() && !ofClient && !path.toString().contains("effects")) {
            wrong.add("'1'"); // a record's value and an effect's target may be strings
        }
        String[] names = path.toString().replaceAll("/\\d+", "").split("/", -1);
        for (String value : wrong) {
            JsonNode changed = row.deepCopy();
            if (changed.at(path.head()) instanceof ArrayNode list) {
                list.set(path.last().getMatchingIndex(), json(value));
            } else {
                ((ObjectNode) changed.at(path.head())).set(path.last().getMatchingProperty(), json(value));
            }
            HistoryException error =
                    assertThrows(HistoryException.class, () -> reader.accept(changed), path + "=" + value);
            String reason = error.getMessage().split("line ", 2)[1];
            assertEquals(2, error.line(), reason);
            assertTrue(
                    reason.contains(names[names.length - 1]) || (ofClient && reason.contains(names[1])),
                    path + ": " + reason);
        }
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    private static String edn(JsonNode row) throws IOException {
        StringWriter out = new StringWriter();
        try (JsonParser parser = JsonMapper.shared().createParser(row.toString())) {
            parser.nextToken();
            new EdnWriter(out).row(parser);
        }
        return out.toString();
    }

    private static Path file(Path folder, String text) throws IOException {
        // Truncating a file would wait for the disk.
        Files.deleteIfExists(folder.resolve("rows"));
        return Files.writeString(folder.resolve("rows"), text + "\n");
    }
}
