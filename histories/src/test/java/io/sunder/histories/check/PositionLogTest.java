package io.sunder.histories.check;

import io.sunder.histories.verdict.AnomalyKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A truncation excuses the loss of a group's position only if the member reached it in the discarded log. */
class PositionLogTest extends HistoryCases {
    /** Offsets 1 and 2 are truncated after consumer 2 has read them, and are then written again. */
    private static final String TRUNCATED = """
            header unclean-leader-election=true assignment=subscribe
            observer: __consumer_offsets-0 3 epoch=0 isr=1,2,3
            observer: a 3 epoch=7 isr=1,2,3
            1: send a 40 @ 0
            observer: a 3 epoch=7 isr=3
            1: send a 41 @ 1
            1: send a 42 @ 2
            2: subscribe t
            2: rebalanced a=0
            2: read a 0=40 1=41 2=42
            observer: a 1 epoch=8 isr=1
            observer: a 1 epoch=8 isr=1,2,3
            1: send a 43 @ 1
            1: send a 44 @ 2
            1: send a 45 @ 3
            """;

    private static final String END = """
            observer: a 1 epoch=8 isr=1,2,3
            observer: __consumer_offsets-0 3 epoch=0 isr=1,2,3
            8: end a=4
            8: assign-beginning a
            8: read a 0=40 1=43 2=44 3=45
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2: rebalanced -a\n3: subscribe t\n3: rebalanced a=0\n3: read a 0=40 1=43\n",
                "2: rebalanced -a\n3: subscribe t\n3: rebalanced a=1\n3: read a 1=43\n",
                "2: committed a=1\n"
            })
    void aCommitBelongsToTheLogThatItsMemberHadRead(String loss) {
        String commit = "2: commits a=3\n";
        expectViolations(1, AnomalyKind.LOST_COMMIT, TRUNCATED + "2: read a 1=43 2=44\n" + commit + loss + END);
        expectViolations(1, AnomalyKind.LOST_COMMIT, TRUNCATED + "2: read a 1=43 2=44 3=45\n" + commit + loss + END);
        // Only another consumer has read the new log.
        expectViolations(
                0, AnomalyKind.LOST_COMMIT, TRUNCATED + "7: assign a\n7: read a 1=43 2=44\n" + commit + loss + END);
    }

    @Test
    void aStartBelowTheCommitIsNoPositionThatWasTruncated() {
        String loss = "2: commits a=4\n2: rebalanced -a\n3: subscribe t\n3: rebalanced a=2\n3: read a 2=44\n";
        expectViolations(1, AnomalyKind.LOST_COMMIT, TRUNCATED + "2: read a 1=43 2=44 3=45\n" + loss + END);
    }

    @Test
    void aMemberGoesBackOnceForOneTruncation() {
        String history = TRUNCATED + "7: assign a\n7: read a 1=43 2=44\n" + "2: read a 1=43 2=44\n".repeat(2) + END;
        expectViolations(1, AnomalyKind.NONMONOTONIC_POLL, history);
    }
}
