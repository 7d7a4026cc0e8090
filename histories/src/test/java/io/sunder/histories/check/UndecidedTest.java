package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import org.junit.jupiter.api.Test;

/** An observation whose ruling is undecided is reported, and makes the verdict unknown. */
class UndecidedTest extends HistoryCases {
    private static final String SENT = "1: send a 10 @ 0\n1: send a 11 @ 1\n";
    private static final String FINAL_READ = "9: end a=2\n9: assign-beginning a\n9: read a 0=10 1=11\n";
    private static final String SERVED = SENT + FINAL_READ;

    /** On a skewed clock, the history does not show the age of a record. */
    private static final String SKEW = """
            nemesis: clock f1 begin 1 effects clock-skew=1
            nemesis: clock f1 witness skewed
            nemesis: clock f1 end 1
            """;

    private void expectUndecided(AnomalyKind kind, String history) {
        Verdict verdict = verdict(history);
        assertEquals(Outcome.UNKNOWN, verdict.outcome(), verdict::toPrettyJson);
        assertTrue(verdict.count(kind, AnomalyClass.UNDECIDED) > 0, verdict::toPrettyJson);
    }

    @Test
    void allReplicasContradictTheClients() {
        String history = SERVED + """
                5: replica 1 a start=0 hw=2 end=2 0=10 1=99
                5: replica 2 a start=0 hw=2 end=2 0=10 1=99
                """;
        expect("invalid replica-divergence/violation*2", history);
        expectUndecided(AnomalyKind.REPLICA_DIVERGENCE, "header unclean-leader-election=true\n" + history);
    }

    @Test
    void aMemberOfTheIsrMayHaveDeletedTooEarly() {
        String isr = "observer: a 1 epoch=0 isr=1,2\n";
        String history = "header retention=limited retention-ms=3600000\n" + isr + SENT + "%s" + isr + FINAL_READ
                + "5: replica 2 a start=1 hw=2 end=2 1=11\n" + isr;
        expectViolations(1, AnomalyKind.INCOMPLETE_ISR_MEMBER, history.formatted(""));
        expectUndecided(AnomalyKind.INCOMPLETE_ISR_MEMBER, history.formatted(SKEW));
    }

    @Test
    void aReplicaMayHaveCompactedTooEarly() {
        String history = "header cleanup-policy=compact min-compaction-lag-ms=3600000\n" + SERVED + """
                5: replica 2 a start=0 hw=2 end=2 0=10 1=11
                %s5: replica 2 a start=0 hw=2 end=2 1=11
                """;
        expectViolations(1, AnomalyKind.COMMITTED_TRUNCATION, history.formatted(""));
        expectUndecided(AnomalyKind.COMMITTED_TRUNCATION, history.formatted(SKEW));
    }
}
