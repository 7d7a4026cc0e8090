package io.sunder.histories.convert.merge;

import static io.sunder.histories.convert.DumpText.dump;
import static io.sunder.histories.convert.ImportRun.kcat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.convert.DumpText;
import io.sunder.histories.convert.ImportRun;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas must agree on what is committed, apart from what the log cleaner may remove. */
class DumpedReplicasTest {
    private static final String DIVERGENCE = "invalid, 1 replica-divergence";

    @TempDir
    Path folder;

    private ImportRun run(Object... files) throws IOException {
        return new ImportRun(folder, files);
    }

    /** Returns the result for two dumps, which must not depend on their order. */
    private String compare(String cleanupPolicy, Object one, Object other) throws IOException {
        String result =
                run(one, other).contract("cleanup-policy", cleanupPolicy).result();
        assertEquals(
                result,
                run(other, one).contract("cleanup-policy", cleanupPolicy).result());
        return result;
    }

    private static DumpText transaction() {
        return dump().transactional(0, 4, "k", "t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void markersMustBeEqual(String policy) throws IOException {
        assertEquals(
                "valid",
                compare(policy, transaction().abort(1, 4), transaction().abort(1, 4)));
        assertEquals(
                DIVERGENCE,
                compare(policy, transaction().commit(1, 4), transaction().abort(1, 4)));
        assertEquals(
                DIVERGENCE,
                compare(policy, transaction().commit(1, 4), transaction().commit(1, 5)));
        assertEquals(
                DIVERGENCE,
                compare(policy, transaction().commit(1, 4), transaction().keyed(1, "j", "x")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void aMarkerMustNotBeMissingWhileItsRecordsRemain(String policy) throws IOException {
        assertEquals(
                DIVERGENCE,
                compare(
                        policy,
                        transaction().abort(1, 4).keyed(2, "j", "x"),
                        transaction().keyed(2, "j", "x")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "compact"})
    void aReplicaThatEndsEarlyMayLag(String policy) throws IOException {
        assertEquals("unknown", compare(policy, transaction().abort(1, 4), transaction()));
    }

    @Test
    void markersDifferEvenWithoutRecordData() throws IOException {
        assertEquals(
                DIVERGENCE,
                compare(
                        "delete",
                        transaction().commit(1, 4).withoutRecords(),
                        transaction().abort(1, 4).withoutRecords()));
    }

    @Test
    void onlyTheCleanerRemovesATransactionWithItsMarker() throws IOException {
        DumpText cleaned = dump().keyed(2, "j", "x");

        assertEquals("valid", compare("compact", transaction().abort(1, 4).keyed(2, "j", "x"), cleaned));
        assertEquals("valid", compare("compact", dump().abort(1, 4).keyed(2, "j", "x"), cleaned));
        assertEquals(DIVERGENCE, compare("delete", dump().plain(0).abort(1, 4).plain(2), dump().plain(0, 2)));
    }

    @Test
    void aReplicaThatMissedACleanedAbortMarkerCommitsTheRecordsLater() throws IOException {
        DumpText leader = dump().transactional(2, 4, "j", "x").commit(3, 4);

        assertEquals(
                DIVERGENCE,
                compare(
                        "compact",
                        leader,
                        transaction().transactional(2, 4, "j", "x").commit(3, 4)));
    }

    @Test
    void aReplicaThatMissedACleanedMarkerKeepsTheTransactionOpen() throws IOException {
        assertEquals(
                DIVERGENCE,
                compare("compact", dump().keyed(2, "j", "x"), transaction().keyed(2, "j", "x")));
    }

    @Test
    void theCleanerMayRemoveATombstoneAfterTheOlderValues() throws IOException {
        DumpText uncleaned = dump().keyed(0, "k", "old").tombstone(1, "k").keyed(2, "j", "x");
        DumpText cleanedOnce = dump().tombstone(1, "k").keyed(2, "j", "x");
        DumpText cleanedTwice = dump().keyed(2, "j", "x");

        assertEquals("valid", compare("compact", uncleaned, cleanedOnce));
        assertEquals("valid", compare("compact", uncleaned, cleanedTwice));
        assertEquals("valid", compare("compact", cleanedOnce, cleanedTwice));
    }

    @Test
    void aDeletedKeyMustNotRemainOnOneReplica() throws IOException {
        DumpText missedTombstone = dump().keyed(0, "k", "old").keyed(2, "j", "x");

        assertEquals(DIVERGENCE, compare("compact", missedTombstone, dump().keyed(2, "j", "x")));
        assertEquals(
                DIVERGENCE,
                compare("compact", missedTombstone, dump().tombstone(1, "k").keyed(2, "j", "x")));
    }

    @Test
    void theTombstoneMayLieBeyondTheEndOfTheReplicaThatLags() throws IOException {
        DumpText lagging = dump().keyed(0, "k", "old").keyed(1, "j", "x");

        assertEquals(
                "unknown", compare("compact", lagging, dump().keyed(1, "j", "x").keyed(3, "i", "y")));
        assertEquals(
                "unknown", compare("compact", lagging, dump().keyed(1, "j", "x").keyed(2, "k", "new")));
        assertEquals(
                DIVERGENCE,
                compare("compact", lagging, dump().keyed(1, "j", "x").keyed(2, "i", "y")));
    }

    @Test
    void anAbortedRecordDoesNotReplaceTheValueOfItsKey() throws IOException {
        DumpText complete =
                dump().keyed(0, "k", "old").transactional(1, 4, "k", "t").abort(2, 4);

        assertEquals(
                "valid",
                compare("compact", complete, dump().keyed(0, "k", "old").abort(2, 4)));
        assertEquals(DIVERGENCE, compare("compact", complete, dump().abort(2, 4)));
    }

    @Test
    void aConsumerShowsTheTombstoneThatASingleReplicaLacks() throws IOException {
        String consumer = kcat(0, 0, "k", "old") + kcat(0, 1, "k", "null") + kcat(0, 2, "j", "x");

        assertEquals(
                DIVERGENCE,
                run(consumer, dump().keyed(0, "k", "old").keyed(2, "j", "x"))
                        .contract("cleanup-policy", "compact")
                        .result());
        assertEquals(
                "valid",
                run(consumer, dump().keyed(2, "j", "x"))
                        .contract("cleanup-policy", "compact")
                        .result());
    }

    @Test
    void aRecordMayHaveBeenDeletedByATombstoneThatNoLogShows() throws IOException {
        String early = kcat(0, 0, "k", "old") + kcat(0, 1, "j", "x");

        assertEquals(
                "valid",
                run(early, dump().keyed(1, "j", "x").keyed(3, "i", "y"))
                        .contract("cleanup-policy", "compact")
                        .result());
        assertEquals(
                DIVERGENCE,
                run(early, dump().keyed(1, "j", "x").keyed(2, "i", "y"))
                        .contract("cleanup-policy", "compact")
                        .result());
    }

    @Test
    void aCompactedDumpMayLackASegment() throws IOException {
        DumpText whole = dump().keyed(0, "k", "old").keyed(1, "k", "new").keyed(2, "j", "x");
        String first = dump("/var/kafka/stock-0", 0).keyed(0, "k", "old").toString();

        assertEquals(
                "unknown",
                compare("compact", whole, first + dump("/var/kafka/stock-0", 2).keyed(2, "j", "x")));
        assertEquals(
                DIVERGENCE,
                compare("compact", whole, first + dump("/var/kafka/stock-0", 1).keyed(2, "j", "x")));
    }

    @Test
    void segmentsOfTwoReplicasMayBeInSeparateFiles() throws IOException {
        DumpText committed = dump("/var/kafka/stock-0", 1).commit(1, 4);
        DumpText aborted = dump("/var/kafka/stock-0", 1).abort(1, 4);

        assertEquals(
                "valid", run(transaction(), committed, transaction(), committed).result());
        assertEquals(
                DIVERGENCE,
                run(transaction(), transaction(), committed, aborted).result());
        assertEquals(
                DIVERGENCE,
                run("" + transaction() + committed + transaction() + aborted).result());
    }
}
