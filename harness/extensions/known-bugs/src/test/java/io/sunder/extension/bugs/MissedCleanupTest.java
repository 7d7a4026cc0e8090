package io.sunder.extension.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.SyntheticRun;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.trace.TracedBatch.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The signatures of violations in logs from which the cleaner has removed records. */
class MissedCleanupTest {
    private static final String CONTRACT = "{'contract':{'cleanup-policy':'compact','delete-retention-ms':1000},";

    private final TraceBuilder trace = new TraceBuilder();

    @TempDir
    Path run;

    private List<String> tickets(String events) {
        // The consumer reads from broker 2.
        trace.fetched(trace.fetch(TraceBuilder.CLIENT, 2, 0, 0, -1), 0);
        trace.write(run.resolve(TraceFile.NAME));
        String history = CONTRACT + SyntheticRun.header("4.4.0").substring(1)
                + String.join("\n", HistoryText.lines(events)) + "\n";
        CheckedHistory checked = SyntheticRun.write(run, history.replace('\'', '"'), List.of());
        return Baseline.kafka()
                .classify(
                        Signatures.of(checked, Optional.of(run)),
                        "any",
                        checked.verdict().provenance())
                .stream()
                .map(group -> group.ticket().orElse("new"))
                .toList();
    }

    /** Adds a follower's fetch, and a response with the batches of the log at the given offsets. */
    private void fetch(int follower, long millis, int fetchOffset, List<TracedBatch> log, String offsets) {
        trace.at(millis, 0);
        trace.fetched(
                trace.fetch(follower, 1, fetchOffset, 0, 0),
                log.size(),
                Stream.of(offsets.split(" ", -1))
                        .map(offset -> log.get(Integer.parseInt(offset)))
                        .toArray(TracedBatch[]::new));
    }

    private static TracedBatch batch(long offset, int producerEpoch, int sequence, Kind kind) {
        return new TracedBatch(offset, offset, 0, 0, 1, 7, producerEpoch, sequence, kind);
    }

    /** Broker 2 fetches once at the start, and again later. A consumer then reads the aborted value 10. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the marker was removed while broker 2 was away | 1 | 5000 | 2 3   | kafka-marker-cleaned
            it was removed before delete.retention.ms      | 1 | 500  | 2 3   | new
            broker 2 received it                           | 1 | 5000 | 1 2 3 | new
            broker 2 did not have the record either        | 0 | 5000 | 2 3   | new
            """)
    void aMissedMarkerExplainsAnAbortedRead(
            String name, int fetchOffset, long millis, String offsets, String expected) {
        List<TracedBatch> log = List.of(
                batch(0, 0, 0, Kind.TRANSACTIONAL),
                batch(1, 1, -1, Kind.ABORT),
                batch(2, 1, 0, Kind.TRANSACTIONAL),
                batch(3, 2, -1, Kind.COMMIT));
        fetch(3, 10, 0, log, "0 1 2 3");
        fetch(2, millis, fetchOffset, log, offsets);

        assertThat(tickets("""
                        1: txn orders-0 10 of x
                        1: fail
                        1: txn orders-0 11 of y @ 2
                        2: read orders-0 0=10 2=11
                        """)).containsExactly(expected);
    }

    @Test
    void aMissedMarkerExplainsNothingAfterTheNextMarkerOfItsProducer() {
        List<TracedBatch> log = List.of(
                batch(0, 0, 0, Kind.TRANSACTIONAL),
                batch(1, 1, -1, Kind.ABORT),
                batch(2, 2, -1, Kind.ABORT),
                batch(3, 2, 0, Kind.TRANSACTIONAL),
                batch(4, 3, -1, Kind.ABORT));
        fetch(3, 10, 0, log, "0 1 2 3 4");
        fetch(2, 5000, 1, log, "2 3 4");

        assertThat(tickets("""
                        1: txn orders-0 10 of x
                        1: fail
                        1: txn orders-0 11 of y
                        1: fail
                        2: read orders-0 0=10 3=11
                        """)).containsExactly("kafka-marker-cleaned", "new");
    }

    /** The aborted value 11 of x stays open on broker 2. A consumer then skips one of the plain records around it. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the aborted value may have replaced it | x | z | 3=12 4=13 | kafka-marker-cleaned
            it has another key                     | z | w | 3=12 4=13 | new
            it follows the aborted value           | z | x | 0=10 4=13 | new
            """)
    void aMissedMarkerExplainsTheLossOfAPlainRecordOnlyByCompaction(
            String name, String earlierKey, String laterKey, String read, String expected) {
        List<TracedBatch> log = List.of(
                batch(0, 0, 0, Kind.DATA),
                batch(1, 0, 0, Kind.TRANSACTIONAL),
                batch(2, 1, -1, Kind.ABORT),
                batch(3, 0, 1, Kind.DATA),
                batch(4, 0, 2, Kind.DATA));
        fetch(3, 10, 0, log, "0 1 2 3 4");
        fetch(2, 5000, 2, log, "3 4");

        assertThat(tickets("""
                        1: send orders-0 10 of %s @ 0
                        2: txn orders-0 11 of x
                        2: fail 1
                        1: send orders-0 12 of %s @ 3
                        1: send orders-0 13 of y @ 4
                        3: end orders-0=5
                        3: assign-beginning orders-0
                        3: read orders-0 %s
                        """.formatted(earlierKey, laterKey, read))).containsExactly(expected);
    }

    /**
     * Broker 2 misses the marker of the aborted value 11 of x. A replica then loses one of the plain records around it.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the aborted value replaced it  | 2 | x | z | 3=12 | kafka-marker-cleaned
            it has another key             | 2 | z | w | 3=12 | new
            it follows the aborted value   | 2 | z | x | 0=10 | new
            that replica has the marker    | 3 | x | z | 3=12 | new
            """)
    void aMissedMarkerExplainsWhatTheCleanerOfThatFollowerRemoves(
            String name, int replica, String earlierKey, String laterKey, String kept, String expected) {
        List<TracedBatch> log = List.of(
                batch(0, 0, 0, Kind.DATA),
                batch(1, 0, 0, Kind.TRANSACTIONAL),
                batch(2, 1, -1, Kind.ABORT),
                batch(3, 0, 1, Kind.DATA),
                batch(4, 0, 2, Kind.DATA));
        fetch(3, 10, 0, log, "0 1 2 3 4");
        fetch(2, 5000, 2, log, "3 4");

        assertThat(tickets("""
                        1: send orders-0 10 of %2$s @ 0
                        2: txn orders-0 11 of x
                        2: fail 1
                        1: send orders-0 12 of %3$s @ 3
                        1: send orders-0 13 of y @ 4
                        3: replica %1$d orders-0 start=0 hw=5 0=10 3=12 4=13
                        3: replica %1$d orders-0 start=0 hw=5 %4$s 4=13
                        """.formatted(replica, earlierKey, laterKey, kept))).containsExactly(expected);
    }

    /** A consumer receives the value of x, but not the record at offset 1 that replaced it. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the tombstone was removed while broker 2 was away | deletes | 5000 | 2   | kafka-deleted-key-returns
            it was removed before delete.retention.ms         | deletes | 500  | 2   | new
            broker 2 received it                              | deletes | 5000 | 1 2 | new
            it was no tombstone                               | of      | 5000 | 2   | new
            """)
    void aMissedTombstoneExplainsADeletedKey(String name, String verb, long millis, String offsets, String expected) {
        List<TracedBatch> log =
                List.of(batch(0, 0, 0, Kind.DATA), batch(1, 0, 1, Kind.DATA), batch(2, 0, 2, Kind.DATA));
        fetch(2, millis, 1, log, offsets);

        assertThat(tickets("""
                        1: send orders-0 10 of x @ 0
                        1: send orders-0 11 %s x @ 1
                        1: send orders-0 12 of y @ 2
                        @6s
                        2: read orders-0 0=10 2=12
                        """.formatted(verb))).containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"0 1 2, KAFKA-15591", "2, new"})
    void theTraceRestoresTheBatchesThatExplainADuplicate(String offsets, String expected) {
        List<TracedBatch> log =
                List.of(batch(0, 0, 1, Kind.DATA), batch(1, 1, 0, Kind.DATA), batch(2, 1, 1, Kind.DATA));
        fetch(2, 10, 0, log, offsets);

        assertThat(tickets("""
                        1: send orders-0 1 of x by 1
                        2: send orders-0 2 of x by 1
                        1: ok 1
                        2: ok 2
                        3: read orders-0 0=2 1=1 2=2
                        """)).containsOnly(expected);
    }
}
