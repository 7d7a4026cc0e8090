package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CleanedRecordsTest extends HistoryCases {
    private static final String HISTORY = """
            header %s
            1: send a 10 of x @ 0
            1: send a 11 of x @ 1
            1: send a 12 of x @ 2
            2: assign-beginning a
            2: read a 0=10 1=11 2=12
            %s4: end a=3
            4: assign-beginning a
            4: read a %s
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cleanup-policy=compact | 2=12           | 2 | compaction or retention removed 2 records of a
            retention=limited      | 1=11 2=12      | 1 | compaction or retention removed 1 record of a
            cleanup-policy=compact | 0=10 1=11 2=12 | 0 | compaction or retention removed no record of a
            retention=limited      | 0=10 1=11 2=12 | 0 | compaction or retention removed no record of a
            """)
    void aValidVerdictSaysWhetherRecordsWereRemoved(String contract, String read, long count, String text) {
        Verdict verdict = verdict(HISTORY.formatted(contract, "", read));

        assertEquals(Verdict.Outcome.VALID, verdict.outcome());
        assertEquals(Map.of("a", count), verdict.cleanedRecords());
        assertTrue(verdict.toJson().contains("\"cleaned-records\":{\"a\":" + count + "}"), verdict::toJson);
        assertTrue(VerdictText.render(verdict, false).contains(text));
    }

    @ParameterizedTest
    @CsvSource({"a, 0=10 1=11 2=12, UNKNOWN", "a, 2=12, VALID", "b, 0=10 1=11 2=12, VALID"})
    void aRequestedCleanupMustRemoveARecord(String topic, String read, Verdict.Outcome outcome) {
        String header = "cleanup-policy=compact cleaned=['" + topic + "']";

        assertEquals(outcome, verdict(HISTORY.formatted(header, "", read)).outcome());
    }

    @Test
    void aTopicThatKeepsAllRecordsIsNotMentioned() {
        assertEquals(
                Map.of(), verdict(HISTORY.formatted("", "", "0=10 1=11 2=12")).cleanedRecords());
    }

    @Test
    void anIncompleteFinalReadShowsNothing() {
        assertEquals(
                Map.of(),
                verdict(HISTORY.formatted("retention=limited", "", "0=10")).cleanedRecords());
    }

    @Test
    void aRequestedDeletionDoesNotCount() {
        Verdict verdict = verdict(HISTORY.formatted("retention=limited", """
                nemesis: delete-records f1 begin a effects record-deletion=a<1
                nemesis: delete-records f1 witness moved
                nemesis: delete-records f1 end a
                """, "2=12"));

        assertEquals(Map.of("a", 1L), verdict.cleanedRecords());
    }

    @Test
    void aRecordThatAnElectionMayHaveRemovedDoesNotCount() {
        Verdict verdict = verdict("""
                header unclean-leader-election=true min-insync-replicas=1 cleanup-policy=compact
                observer: a 1 epoch=5 isr=1
                1: send a 10 of x @ 0
                observer: a -1 epoch=6 isr=1
                observer: a 2 epoch=7 isr=2
                1: send a 11 of y @ 0
                1: send a 12 of x @ 1
                4: end a=2
                4: assign-beginning a
                4: read a 0=11 1=12
                """);

        assertEquals(Map.of("a", 0L), verdict.cleanedRecords());
    }
}
