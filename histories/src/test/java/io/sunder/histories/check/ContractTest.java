package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests which losses each contract allows, and which observations a clause requires. */
class ContractTest extends LossCases {
    private static final String CLEAN = "@12.4s\nobserver: a 3 epoch=5 isr=2,3";
    private static final String UNCLEAN = "@12.4s\nobserver: a 1 epoch=5 isr=1";
    private static final String NO_LEADER = "@12.4s\nobserver: a -1 epoch=5 isr=2\n@13s\nobserver: a 2 epoch=6 isr=2";
    private static final String STALE = "@12.4s\nobserver: a 3 epoch=3 isr=3";

    private static final String REQUEST_UNCLEAN_ELECTION = """
            nemesis: elect-unclean f1 begin a
            nemesis: elect-unclean f1 witness held
            nemesis: elect-unclean f1 end a
            """;

    @TestFactory
    Stream<DynamicTest> lossOfAcknowledgedRecords() {
        return Stream.of(
                loss("acks=all allows no loss", "acks=all", CLEAN, LOST),
                loss("acks=1 allows a loss after a leader change", "acks=1", CLEAN, LEGAL),
                loss("acks=1 without an election", "acks=1", "", LOST),
                loss("acks=1, the same leader is re-elected", "acks=1", NO_LEADER, LOST),
                loss("acks=1, a broker reports stale metadata", "acks=1", STALE, LOST),
                loss("acks=1, but acks=all is assumed", "acks=1 assume.acks=all", CLEAN, LOST),
                loss("acks=0 allows any loss", "acks=0", "", LEGAL),
                loss("an unclean election that is allowed", "unclean-leader-election=true", UNCLEAN, LEGAL),
                loss(
                        "unclean elections are enabled, but the election was clean",
                        "unclean-leader-election=true",
                        CLEAN,
                        LOST),
                loss("unclean elections are enabled, but none was observed", "unclean-leader-election=true", "", LOST),
                loss("an unclean election that is not allowed", "acks=all", UNCLEAN, LOST),
                loss(
                        "unclean elections are enabled, but the assumed setting forbids them",
                        "unclean-leader-election=true assume.unclean-leader-election=false",
                        UNCLEAN,
                        LOST),
                loss("a fault requested the unclean election", "acks=all", REQUEST_UNCLEAN_ELECTION + UNCLEAN, LEGAL),
                loss(
                        "an unclean election was requested, but the election was clean",
                        "acks=all",
                        REQUEST_UNCLEAN_ELECTION + CLEAN,
                        LOST),
                loss(
                        "an unclean election was requested for another partition",
                        "acks=all",
                        REQUEST_UNCLEAN_ELECTION.replace(" a", " b") + UNCLEAN,
                        LOST),
                loss(
                        "an unclean election was requested only after the election",
                        "acks=all",
                        UNCLEAN + "\n" + REQUEST_UNCLEAN_ELECTION + "observer: a 1 epoch=5 isr=1",
                        LOST),
                loss(
                        "an unclean election was requested, but the assumed setting forbids it",
                        "acks=all assume.unclean-leader-election=false",
                        REQUEST_UNCLEAN_ELECTION + UNCLEAN,
                        LOST),
                loss("acks=1 with an unclean election", "acks=1 unclean-leader-election=true", UNCLEAN, LEGAL),
                historyCase("compaction", LEGAL, "header cleanup-policy=compact\n" + HOLE.formatted("")),
                historyCase("an election leaves no hole", LOST, "header acks=1\n" + HOLE.formatted(CLEAN)),
                historyCase(
                        "a requested unclean election occurs between the read of a record and its retry",
                        "valid duplicate/allowed*1",
                        """
                        observer: a 2 epoch=4 isr=2
                        2: assign a
                        1: send a 10
                        2: read a 5=10
                        """ + REQUEST_UNCLEAN_ELECTION + """
                        observer: a 1 epoch=5 isr=1
                        1: ok 3
                        3: assign a
                        3: read a 3=10
                        """),
                historyCase("acks=1, the leader changed before the send", LOST, """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        observer: a 3 epoch=5 isr=3 reported-by=[2,3]
                        1: send a 10 @ 0
                        @10s
                        1: send a 11 @ 1
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1, acknowledged by an isolated leader that was already deposed", LEGAL, """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        nemesis: isolate f1 begin 2
                        nemesis: isolate f1 witness 100 bytes held
                        @10s
                        observer: a 3 epoch=5 isr=3
                        @11s
                        1: send a 11 @ 1
                        @12s
                        nemesis: isolate f1 end 2
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1, the old leader was dead during the send", LOST, """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        nemesis: cut f0 begin 2>1
                        nemesis: cut f0 witness reset
                        nemesis: kill f1 begin 2
                        nemesis: kill f1 witness dead
                        @10s
                        observer: a 3 epoch=5 isr=3
                        @11s
                        1: send a 11 @ 1
                        @12s
                        nemesis: kill f1 end 2
                        nemesis: cut f0 end 2>1
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1, the isolated old leader was killed only after the ack", LEGAL, """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        @5s
                        nemesis: isolate f1 begin 2
                        nemesis: isolate f1 witness 100 bytes held
                        @10s
                        observer: a 3 epoch=5 isr=3
                        @10.3s
                        1: send a 11 @ 1
                        @10.6s
                        nemesis: kill f2 begin 2
                        nemesis: kill f2 witness dead
                        @12s
                        nemesis: kill f2 end 2
                        @20s
                        nemesis: isolate f1 end 2
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1, the old leader was restarted before it was isolated", LEGAL, """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        @5s
                        nemesis: kill f2 begin 2
                        nemesis: kill f2 witness dead
                        @6s
                        nemesis: kill f2 end 2
                        @7s
                        nemesis: isolate f1 begin 2
                        nemesis: isolate f1 witness 100 bytes held
                        @10s
                        observer: a 3 epoch=5 isr=3
                        @10.3s
                        1: send a 11 @ 1
                        @20s
                        nemesis: isolate f1 end 2
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1, the old leader was killed between the election and the send", LOST, """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        @5s
                        nemesis: isolate f1 begin 2
                        nemesis: isolate f1 witness 100 bytes held
                        @10s
                        observer: a 3 epoch=5 isr=3
                        @10.3s
                        nemesis: kill f2 begin 2
                        nemesis: kill f2 witness dead
                        @11.6s
                        1: send a 11 @ 1
                        @12s
                        nemesis: kill f2 end 2
                        @20s
                        nemesis: isolate f1 end 2
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1, the old leader was restarted after the election", LOST, """
                        header acks=1
                        observer: a 2 epoch=4 isr=2,3
                        1: send a 10 @ 0
                        @5s
                        nemesis: isolate f1 begin 2
                        nemesis: isolate f1 witness 100 bytes held
                        @9.5s
                        nemesis: kill f2 begin 2
                        nemesis: kill f2 witness dead
                        @10s
                        observer: a 3 epoch=5 isr=3
                        @10.2s
                        nemesis: kill f2 end 2
                        @10.6s
                        1: send a 11 @ 1
                        @20s
                        nemesis: isolate f1 end 2
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("compaction cannot lower the log end offset", "invalid lost-write/violation*1", """
                        header cleanup-policy=compact
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("retention cannot lower the log end offset", "invalid lost-write/violation*1", """
                        header retention=limited
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase(
                        "compaction cannot remove the last record after it was read",
                        "invalid vanished-read/violation*1",
                        """
                        header cleanup-policy=compact
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase(
                        "retention cannot remove the last record after it was read",
                        "invalid vanished-read/violation*1",
                        """
                        header retention=limited
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        2: read a 0=10 1=11
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=10
                        """),
                historyCase("compaction may remove a record that was read", "valid vanished-read/allowed*1", """
                        header cleanup-policy=compact
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        2: read a 0=10 1=11 2=12
                        3: end a=3
                        4: assign-beginning a
                        4: read a 0=10 2=12
                        """),
                historyCase("compaction cannot replace an acknowledged record", LOST, """
                        header cleanup-policy=compact
                        1: send a 10 @ 0
                        1: send a 11 @ 0
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=11
                        """),
                historyCase(
                        "compaction cannot replace a record that was read", "invalid vanished-read/violation*1", """
                        header cleanup-policy=compact
                        1: send a 10 @ 0
                        2: read a 0=10
                        1: send a 11 @ 0
                        3: end a=1
                        4: assign-beginning a
                        4: read a 0=11
                        """),
                historyCase("acks=1, the same leader returns after a leaderless period", LOST, """
                        header acks=1 min-insync-replicas=1
                        observer: a 1 epoch=5 isr=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        observer: a -1 epoch=6 isr=1
                        observer: a 1 epoch=7 isr=1
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("unclean elections are enabled, and the same leader returns", LOST, """
                        header unclean-leader-election=true min-insync-replicas=1
                        observer: a 1 epoch=5 isr=2
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        observer: a -1 epoch=6 isr=2
                        observer: a 1 epoch=7 isr=1
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("acks=1, another leader follows a leaderless period", LEGAL, """
                        header acks=1 min-insync-replicas=1
                        observer: a 1 epoch=5 isr=1
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        observer: a -1 epoch=6 isr=1
                        observer: a 2 epoch=7 isr=2
                        1: send a 12 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 0=10 1=12
                        """),
                historyCase("retention may delete the oldest records", LEGAL, """
                        header retention=limited
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        3: end a=2
                        4: assign-beginning a
                        4: read a 1=11
                        """),
                historyCase("retention cannot explain a gap within a poll", LOST, """
                        header retention=limited
                        1: send a 10 @ 0
                        1: send a 11 @ 1
                        1: send a 12 @ 2
                        3: end a=3
                        4: assign-beginning a
                        4: read a 0=10 2=12
                        """));
    }

    @Test
    void clauseIdentifiesTheElection() {
        Verdict verdict = verdict("header acks=1\n" + LOSS.formatted(CLEAN));
        assertEquals(
                "acks=1: leader 2 changed to 3 at 12.400 s",
                verdict.findings(AnomalyKind.LEGAL_LOSS)
                        .get(0)
                        .examples()
                        .get(0)
                        .clause()
                        .orElseThrow());
    }

    @Test
    void aLossListsNearbyFaults() {
        Verdict verdict = verdict("header\n" + LOSS.formatted("""
                nemesis: blackhole f1 begin 3>2
                nemesis: blackhole f1 witness 81234 bytes swallowed
                nemesis: blackhole f1 end 3>2
                """));
        var example = verdict.findings(AnomalyKind.LOST_WRITE).get(0).examples().get(0);
        assertTrue(example.context().get(0).startsWith("fault f1 (blackhole 3-to-2) from 11.9"), example::toString);
        assertEquals(List.of(3L, 4L, 15L), example.events());
        assertTrue(
                example.explanation().contains("value 11 was acknowledged at offset 1 of a (event 4 at 11.901 s)"),
                example::explanation);
    }

    /** From a hunt on Kafka 4.4.0: the first copy was replicated, but the acknowledged retry was not. */
    @Test
    void aRetriedCopyMayBeLostUnlessItWasReadOrUsedAcksAll() {
        String history = """
                header acks=%s idempotence=false
                observer: a 2 epoch=4 isr=2,3
                1: send a 10 @ 1
                %s
                @10s
                observer: a 3 epoch=5 isr=3
                2: send a 11 @ 1
                4: read a 0=10 1=11
                """;
        AnomalyKind kind = AnomalyKind.INCONSISTENT_OFFSETS;
        assertEquals(1, verdict(history.formatted("1", "@1s")).count(kind, AnomalyClass.ALLOWED));
        assertEquals(1, verdict(history.formatted("all", "@1s")).count(kind, AnomalyClass.VIOLATION));
        assertEquals(1, verdict(history.formatted("1", "3: read a 1=10")).count(kind, AnomalyClass.VIOLATION));
    }

    @Test
    void aConflictDescribesWhereEachValueWasObserved() {
        Verdict verdict = verdict("""
                header
                1: send a 10 @ 0
                1: send a 11 @ 1
                2: read a 0=10 1=11
                3: read a 0=11
                2: read a 2=12
                """);
        var example = verdict.findings(AnomalyKind.INCONSISTENT_OFFSETS)
                .get(0)
                .examples()
                .get(0);
        assertTrue(
                example.explanation()
                        .contains("value 11 was read in event 7 at 0.007 s, and first observed at offset 1"),
                example::explanation);
        assertTrue(example.events().contains(7L), example::toString);
    }
}
