package io.sunder.extension.bugs;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage.Handling;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker 3 leaves the ISR, reaches the high watermark 10 at 100 ms, and is proposed at 200 ms. */
class ForgottenExpansionsTest {
    private final TraceBuilder trace = new TraceBuilder();
    private int respondedEpoch = 1;

    @TempDir
    private Path directory;

    @BeforeEach
    void thirdLeavesAndIsProposed() {
        trace.state(1, 0, 1, 2, 3);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, batch(0, 9, 0));
        trace.altered(trace.alter(1, 0, 1, 2), MessageBody.NO_ERROR);
        trace.state(1, 0, 1, 2);
        trace.fetched(trace.fetch(2, 1, 10, 0, 0), 10, batch(10, 19, 0));
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 10, batch(0, 9, 0));
        trace.at(100, 0).fetch(3, 1, 10, 0, 0);
        trace.at(200, 0).next(Handling.HELD).alter(1, 0, 1, 2, 3);
    }

    private void commitWithoutTheThird() {
        trace.fetched(trace.at(300, 0).fetch(2, 1, 20, 0, 0), 20);
    }

    /** Checks a run in which the leader applied the metadata record of a partition epoch, after a response. */
    private CheckedHistory check(int resetMs, int partitionEpoch, int highWatermark) {
        trace.write(directory.resolve(TraceFile.NAME));
        String row =
                "{'index':%d,'time':400000000,'process':'observer','type':'info','f':'replica','value':{'orders-0':"
                        + "{'replica':1,'at':%d000000,'applied':%d,%s}}}\n";
        String history = SyntheticRun.header("4.4.0")
                + row.formatted(0, 10, respondedEpoch, "'from-response':true")
                + row.formatted(1, resetMs, partitionEpoch, "'hw':" + highWatermark);
        return SyntheticRun.write(directory, history.replace('\'', '"'), List.of());
    }

    /** Returns each anomaly of such a run with its ticket. */
    private String tickets(int resetMs, int partitionEpoch, int highWatermark) {
        CheckedHistory checked = check(resetMs, partitionEpoch, highWatermark);
        return Baseline.kafka()
                .classify(
                        Signatures.of(checked, Optional.of(directory)),
                        "synthetic",
                        checked.verdict().provenance())
                .stream()
                .map(group -> group.signature().anomaly().json() + " "
                        + group.ticket().orElse("new"))
                .collect(Collectors.joining(", "));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            while the request is in flight   | 250 | 1 | 10 | kafka-forgotten-expansion
            before the request is sent       | 150 | 1 | 10 | kafka-forgotten-expansion
            before the follower has caught up | 50 | 1 | 10 | new
            after the commit                 | 350 | 1 | 20 | new
            of another partition epoch       | 250 | 0 | 10 | new
            """)
    void aPrematureJoinIsKnownOnlyAfterAResetOfThePendingExpansion(
            String reset, int resetMs, int partitionEpoch, int highWatermark, String expected) {
        commitWithoutTheThird();
        trace.state(1, 0, 1, 2, 3);

        assertEquals("premature-isr-join " + expected, tickets(resetMs, partitionEpoch, highWatermark), reset);
    }

    @Test
    void theLeaderMayAlsoCommitAfterTheControllerHasAcceptedTheRequest() {
        trace.at(260, 0).state(1, 0, 1, 2, 3);
        commitWithoutTheThird();

        assertEquals("premature-commit kafka-forgotten-expansion", tickets(250, 1, 10));
    }

    @Test
    void aResetExplainsNoOffsetThatTheNewMemberHadFetchedInALaterEpoch() {
        trace.at(260, 0).state(1, 0, 1, 2, 3);
        commitWithoutTheThird();
        trace.at(350, 0).state(1, 1, 1, 2, 3);
        trace.fetch(3, 1, 30, 1, 1);
        trace.fetched(trace.fetch(2, 1, 30, 1, 1), 30);

        ForgottenExpansions expansions = ForgottenExpansions.in(
                TraceFile.at(directory.resolve(TraceFile.NAME)),
                check(250, 1, 10).history().cluster().replicas());

        assertEquals(
                List.of(19L),
                expansions
                        .of("orders-0", false)
                        .map(cause -> cause.offsets().last())
                        .toList());
    }

    @Test
    void aCommitIsNewOnceTheLeaderHasShownThatItKnowsTheNewMember() {
        trace.at(260, 0).state(1, 0, 1, 2, 3);
        trace.alter(1, 0, 1, 2);
        commitWithoutTheThird();

        assertEquals("premature-commit new", tickets(250, 1, 10));
    }

    @Test
    void aMetadataRecordResetsNothingIfTheLeaderHadNotAppliedItsState() {
        respondedEpoch = 0;
        commitWithoutTheThird();
        trace.state(1, 0, 1, 2, 3);

        assertEquals("premature-isr-join new", tickets(250, 1, 10));
    }
}
