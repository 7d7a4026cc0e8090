package io.sunder.histories.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.merge.ImportedEvents;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.HeaderJson;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Histories of other tools keep their meaning, and missing information causes no false positives. */
class ImportTest {
    /** A history in the style of Jepsen's Kafka workload. The record at offset 1 of partition 5 is lost. */
    private static final String JEPSEN = """
            {:type :invoke, :f :assign, :value [5 6], :process 1, :time 1000, :index 0, :seek-to-beginning? true}
            {:type :ok, :f :assign, :value [5 6], :process 1, :time 2000, :index 1, :seek-to-beginning? true}
            {:process :nemesis, :type :info, :f :start-partition, :value :majority, :time 2500, :index 2}
            {:process :nemesis, :type :info, :f :start-partition, :value [:isolated {"n1" #{"n2" "n3"}}], :time 2600, :index 3}
            {:type :invoke, :f :send, :value [[:send 5 1]], :process 0, :time 3000, :index 4}
            {:type :ok, :f :send, :value [[:send 5 [0 1]]], :process 0, :time 4000, :index 5}
            {:type :invoke, :f :txn, :value [[:send 5 2] [:poll]], :process 0, :time 5000, :index 6}
            {:type :ok, :f :txn, :value [[:send 5 [1 2]] [:poll {}]], :process 0, :time 6000, :index 7}
            {:type :invoke, :f :send, :value [[:send 5 3]], :process 0, :time 7000, :index 8}
            {:type :ok, :f :send, :value [[:send 5 [2 3]]], :process 0, :time 8000, :index 9, :node "n1"}
            {:type :invoke, :f :poll, :value [[:poll]], :process 1, :time 9000, :index 10}
            {:type :ok, :f :poll, :value [[:poll {5 [[0 1] [1 2] [2 3]]}]], :process 1, :time 9500, :index 11, :rebalance-log []}
            {:type :invoke, :f :send, :value [[:send 6 4]], :process 2, :time 9600, :index 12}
            {:type :info, :f :send, :value [[:send 6 4]], :process 2, :time 9700, :index 13, :error [:timeout nil]}
            {:type :invoke, :f :crash, :value nil, :process 3, :time 9800, :index 14}
            {:type :info, :f :crash, :value nil, :process 3, :time 9900, :index 15}
            {:type :invoke, :f :debug-topic-partitions, :value [5 6], :process 4, :time 9910, :index 16}
            {:type :ok, :f :debug-topic-partitions, :value {5 {:leader "n1"}}, :process 4, :time 9920, :index 17}
            {:process :nemesis, :type :info, :f :stop-partition, :value nil, :time 9950, :index 18}
            """;

    private static final String READ_AFTER_HEAL = """
            {:type :invoke, :f :poll, :value [[:poll]], :process 5, :time 9960, :index 19}
            {:type :ok, :f :poll, :value [[:poll {5 [[0 1] [1 2] [2 3]]}]], :process 5, :time 9970, :index 20}
            """;

    @TempDir
    Path folder;

    private int files;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(files++ + "-" + name), text);
    }

    private record Imported(Verdict verdict, List<String> notes, String text) {}

    private Imported imported(String contract, Path... inputs) throws IOException {
        StringWriter out = new StringWriter();
        List<HistorySource> sources = new ArrayList<>();
        for (Path input : inputs) {
            sources.add(HistorySource.of(input));
        }
        ImportResult result = HistoryImport.run(
                new HistoryImport.Sources(sources), (ObjectNode) new JsonMapper().readTree(contract), out);
        Verdict verdict = HistoryCheck.check(file("imported.jsonl", out.toString()));
        assertEquals(result.events(), verdict.events());
        return new Imported(verdict, result.notes(), out.toString());
    }

    private static String findings(Verdict verdict) {
        return verdict.findings().stream()
                .map(f -> f.count() + " " + f.kind().json() + " "
                        + f.anomalyClass().json())
                .collect(Collectors.joining(", "));
    }

    @Test
    void aHealthyHistoryOfJepsenIsValidThoughItsFaultsShowNoWitness() throws IOException {
        assertEquals(
                "unknown",
                imported("{}", file("history.edn", JEPSEN)).verdict.outcome().json());
        Imported found = imported("{}", file("history.edn", JEPSEN + READ_AFTER_HEAL));
        assertEquals("valid", found.verdict.outcome().json(), found.verdict::toPrettyJson);
        assertTrue(found.verdict.faults().isEmpty(), "a fault without a witness is not counted");
        assertEquals(
                List.of("nemesis events without an id and a phase excuse nothing: 2"
                        + " start-partition, 1 stop-partition"),
                found.verdict.warnings());
        assertTrue(found.text.contains("\"isolated\",{\"n1\":[\"n"), "the events are kept");
        assertEquals(21, found.verdict.events());
    }

    @Test
    void aLossInAHistoryOfJepsenIsFound() throws IOException {
        String lost = JEPSEN.replace("[0 1] [1 2] [2 3]", "[0 1] [2 3]");
        assertEquals("1 lost-write violation", findings(imported("{}", file("history.edn", lost)).verdict));
    }

    @Test
    void vectorsListsTagsAndCommentsMakeNoDifference() throws IOException {
        Verdict plain = HistoryCheck.check(file("history.edn", JEPSEN));
        String tagged = JEPSEN.replace("\n{", "\n#jepsen.history.Op{");
        for (String text : new String[] {
            "[" + JEPSEN + "]",
            "(" + JEPSEN + ")\n",
            "; by hand\n[\n#jepsen.history.Op" + tagged + "]",
            JEPSEN.replace("\n", " ")
        }) {
            Verdict verdict = HistoryCheck.check(file("history.edn", text));
            assertEquals(19, verdict.events());
            assertEquals(plain.outcome(), verdict.outcome());
            assertEquals(plain.operations(), verdict.operations());
        }
    }

    @Test
    void oldHistoriesWithoutIndexesAreNumbered() throws IOException {
        Verdict verdict =
                HistoryCheck.check(file("old.edn", (JEPSEN + READ_AFTER_HEAL).replaceAll(", :index \\d+", "")));
        assertEquals("valid", verdict.outcome().json(), verdict::toPrettyJson);
    }

    @Test
    void errorsNameTheLineOfTheEdnFile() throws IOException {
        record Case(String text, String message) {}
        for (Case one : List.of(
                new Case("\n\n{:index 0, :type :begin, :process 1, :f :poll}\n", "line 3: type must be one of"),
                new Case("{:index 0 :process 1 :type :invoke :f :poll}\n42\n", "line 2: expected a map"),
                new Case("{:index 0, :a }\n{}", "line 1: is not valid EDN"),
                new Case("[{:index 0 :process 1 :type :invoke :f :poll}] {:a 1}", "unexpected content after the end"),
                new Case("{:index 0 :process 1 :type :fail :f :poll}\n", "line 1: process 1 completes poll"))) {
            // Without a header of Sunder, an odd event is only missing evidence.
            String header = one.text.startsWith("[") ? "" : "{:format \"sunder-history/1\"} ";
            Path file = file("bad.edn", header + one.text);
            HistoryException thrown = assertThrows(HistoryException.class, () -> HistoryCheck.check(file));
            assertTrue(thrown.getMessage().contains(one.message), thrown::getMessage);
            assertTrue(thrown.getMessage().startsWith(file.toString()), thrown::getMessage);
        }
    }

    @Test
    void aTornHistoryInEdnIsNeverValid() throws IOException {
        for (String cut :
                new String[] {JEPSEN + "{:type :inv", JEPSEN + "{:type \"inv", "[" + JEPSEN, "[" + JEPSEN + "{"}) {
            Verdict verdict = HistoryCheck.check(file("torn.edn", cut));
            assertEquals("unknown", verdict.outcome().json(), cut);
            assertEquals(
                    UnknownReason.Kind.EVIDENCE_MISSING,
                    verdict.unknown().get(0).kind());
            assertEquals(19, verdict.events());
        }
    }

    @Test
    void theContractOfOneTopicMayBeGiven() {
        var fields = ContractJson.parseFields(Map.of("acks", "1", "totals:retention-bytes", "107374182400"));
        HistoryHeader header = HeaderJson.read(
                ImportedEvents.header("jepsen", List.of(HistorySource.of(Path.of("history.edn"))), fields));
        assertEquals(Acks.LEADER, header.judgedBy("totals-3").acks());
        assertEquals(
                100L << 30,
                header.judgedBy("totals-3").retentionLimits().orElseThrow().retentionBytes());
        assertTrue(header.judgedBy("clicks-3").retentionLimits().isEmpty());
    }

    @Test
    void theContractMayBeGiven() throws IOException {
        String acksOne = "{\"acks\":\"1\"}";
        assertEquals(
                Acks.LEADER,
                imported(acksOne, file("history.edn", JEPSEN))
                        .verdict
                        .contract()
                        .acks());
        Path ours = Path.of("examples", "lost-write.jsonl");
        assertThrows(HistoryException.class, () -> imported(acksOne, ours));
    }
}
