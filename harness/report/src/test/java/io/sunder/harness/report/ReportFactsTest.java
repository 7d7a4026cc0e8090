package io.sunder.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cluster.incident.BrokerLogs;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what the HTML report states about a history in which the brokers learn of each change at different times. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReportFactsTest {
    private static final Path HISTORY = Path.of("src/test/resources/report/late-leader.jsonl");

    private HistoryIndex index;
    private String page;
    private JsonNode data;

    @BeforeAll
    void render() throws IOException {
        var checked = HistoryCheck.examine(HISTORY);
        index = checked.history();
        page = RunReport.of(checked, new ReportPreparation(), HISTORY, Optional.empty(), BrokerLogs.NONE, Path.of("."));
        data = data(page);
    }

    private static JsonNode data(String page) throws IOException {
        return JsonMapper.shared()
                .readTree(new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder()
                        .decode(page.split("id=\"data\" type=\"application/gzip\">", -1)[1]
                                .split("<", 2)[0]))));
    }

    /** Returns a broker's truncations in each column of the replica table. The columns are the epochs 0, 1 and 2. */
    private List<List<String>> truncations(int broker) {
        return ReplicaTable.of("orders-0", index.cluster().replicas(), List.of(), Map.of(), List.of(), Optional.empty())
                .orElseThrow()
                .rows()
                .get(broker - 1)
                .cells()
                .stream()
                .map(cell -> cell.stream()
                        .map(ReplicaTable.CellLine::text)
                        .filter(text -> text.startsWith("truncated"))
                        .toList())
                .toList();
    }

    private List<String> periods(int position) {
        return data.path("nodes")
                .get(position)
                .path("periods")
                .valueStream()
                .map(period -> period.path("state").asString() + " until "
                        + period.path("to").asInt())
                .toList();
    }

    @Test
    void aTruncationBeforeTheLeaderTookOverIsUnderTheNewEpoch() {
        assertThat(truncations(3)).containsExactly(List.of(), List.of("truncated 128 \u2192 64 at 3.1 s"), List.of());
    }

    @Test
    void aTruncationOfABrokerWithStaleMetadataIsUnderTheOldEpoch() {
        assertThat(truncations(1)).containsExactly(List.of(), List.of("truncated 130 \u2192 64 at 16.0 s"), List.of());
    }

    @Test
    void anEpochHasTheTimeOfItsElectionAndTheTimeAtWhichItsLeaderTookOver() {
        assertThat(page.replaceAll("(<[^>]*>|\\s)+", " "))
                .contains("Epoch 2: leader 3 elected at 10.1 s leading from 15.0 s");
        assertThat(data.at("/partitions/0/states/2").toString()).isEqualTo("[10100.0,3,2,[2,3]]");
        assertThat(data.at("/partitions/0/leaders").toString())
                .contains("[2,1,3120.0,10200.0]", "[3,2,15000.0,33000.0]");
    }

    @Test
    void anElectionThatItsLeaderLoggedBeforeTheObserverSawItHasThatTimeEverywhere(@TempDir Path folder)
            throws IOException {
        Path history = Files.writeString(
                folder.resolve("early.jsonl"),
                Files.readString(HISTORY).replace("\"at\":3120000000", "\"at\":2900000000"));
        var checked = HistoryCheck.examine(history);
        String early =
                RunReport.of(checked, new ReportPreparation(), history, Optional.empty(), BrokerLogs.NONE, folder);

        assertThat(data(early).at("/partitions/0/states/1").toString()).isEqualTo("[2900.0,2,1,[2,3]]");
        assertThat(checked.history()
                        .cluster()
                        .partition("orders-0")
                        .leaderChanges()
                        .getFirst()
                        .describe())
                .endsWith("at 2.900 s");
        assertThat(ReplicationChange.all(checked.history()))
                .filteredOn(change -> change.type() == ReplicationChange.Type.ELECTED)
                .map(ReplicationChange::nanos)
                .containsExactly(2_900_000_000L, 10_100_000_000L);
    }

    @Test
    void groupsThatDifferOnlyInTheirCircumstancesAreCountedTogether() throws IOException {
        var checked = HistoryCheck.examine(HISTORY);
        var groups = Stream.of(Fact.AFTER_CRASH, Fact.AFTER_ELECTION)
                .map(fact -> new ViolationGroup(
                        new Signature(AnomalyKind.LOST_WRITE, Set.of(Fact.ALLOWED_BY_SETTINGS, fact)),
                        Map.of("orders-0", 3L)))
                .toList();

        assertThat(ReportSummary.of(checked.verdict(), index, groups, List.of(), BrokerLogs.NONE)
                        .mechanisms())
                .map(ReportSummary.MechanismView::violations)
                .containsExactly("6 lost-write in orders-0");
    }

    @Test
    void anElectionIsAnInstantAndNoUnrelatedFaultExplainsAnOutage() {
        assertThat(ReportFault.all(index))
                .extracting(fault -> fault.kind() + " " + fault.span())
                .containsExactly(
                        "kill 2.0 s to 5.0 s", "elect at 10.0 s", "pause 19.0 s to 22.0 s", "cut 27.0 s to 30.0 s");
        assertThat(data.path("outages")
                        .valueStream()
                        .filter(outage -> outage.path("from").asInt() > 17_000))
                .singleElement()
                .satisfies(outage -> assertThat(outage.path("why").asString()).contains("not known"));
    }

    @Test
    void faultsAreColouredByTheirEffect() {
        assertThat(ReportFault.all(index))
                .extracting(ReportFault::category)
                .containsExactly("process", "admin", "timing", "network");
    }

    @Test
    void aRestartedBrokerIsNotUpBeforeItsNewProcessShowsIt() {
        assertThat(periods(0))
                .containsExactly("up until 2100", "down until 5000", "starting until 9000", "up until 33000");
    }

    @Test
    void aPauseAffectsOnlyItsNode() {
        assertThat(periods(1)).containsExactly("up until 19000", "paused until 22000", "up until 33000");
        assertThat(periods(3)).containsExactly("up until 33000");
    }
}
