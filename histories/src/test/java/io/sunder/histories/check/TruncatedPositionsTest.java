package io.sunder.histories.check;

import org.junit.jupiter.api.Test;

/** A truncation below a consumer's position is one finding, however the client reacts to it. */
class TruncatedPositionsTest extends HistoryCases {
    private static final String ALLOWED = "valid vanished-read/allowed*1 nonmonotonic-poll/allowed*1";
    private static final String NO_REGRESSION = "valid vanished-read/allowed*1";

    /** Process 2 has read offset 2, and process 6 offset 1, when an unclean election truncates the log to offset 2. */
    private static String history(String reaction) {
        return """
                header unclean-leader-election=true
                observer: t-0 3 epoch=7 isr=1,2,3
                1: send t-0 40 @ 0
                1: send t-0 41 @ 1
                observer: t-0 3 epoch=7 isr=3
                1: send t-0 42 @ 2
                2: assign-beginning t-0
                2: read t-0 0=40 1=41 2=42
                6: assign-beginning t-0
                6: read t-0 0=40 1=41
                observer: t-0 1 epoch=8 isr=1
                1: send t-0 43 @ 2
                1: send t-0 44 @ 3
                observer: t-0 1 epoch=8 isr=1,2,3
                %s
                8: end t-0=4
                8: assign-beginning t-0
                8: read t-0 0=40 1=41 2=43 3=44
                """.formatted(reaction);
    }

    @Test
    void theExceptionIsRuledLikeAReset() {
        for (String reaction : new String[] {"2: read t-0 2=43", "2: truncated t-0 3 2", "2: truncated t-0 3 null"}) {
            expect(ALLOWED, history(reaction));
            expect(
                    "invalid vanished-read/violation*1 nonmonotonic-poll/violation*1",
                    history(reaction).replace("election=true", "election=false"));
        }
        expect("invalid vanished-read/allowed*1 nonmonotonic-poll/violation*1", history("6: truncated t-0 2 1"));
    }

    @Test
    void oneTruncationIsOneFindingPerConsumer() {
        String reaction = "2: truncated t-0 3 2\n2: truncated t-0 3 2\n2: read t-0 2=43";
        expect(ALLOWED, history(reaction));
        expect(ALLOWED, history(reaction).replace("2: assign-beginning t-0", "2: subscribe t\n2: rebalanced t-0=0"));
        expect(ALLOWED, history("2: truncated t-0 3 2\n2: crash"));
    }

    @Test
    void aTruncationOfOffsetsWithoutAReceivedRecordIsNoRegression() {
        expect(NO_REGRESSION, history("6: truncated t-0 3 2"));
        expect(NO_REGRESSION, history("7: assign t-0\n7: truncated t-0 3 2"));
    }

    @Test
    void theMemberThatInheritsATruncatedPositionGoesBackForItsGroup() {
        expect(
                ALLOWED,
                history("2: rebalanced -t-0\n7: subscribe t\n7: rebalanced t-0=3\n7: truncated t-0 3 2")
                        .replace("2: assign-beginning t-0", "2: subscribe t\n2: rebalanced t-0=0"));
    }

    @Test
    void anUnknownDivergentOffsetIsNoRegressionIfEveryReceivedRecordSurvived() {
        expect(NO_REGRESSION, history("6: truncated t-0 3 null"));
    }

    @Test
    void theMessageOfTheJavaClientStandsForTheField() {
        expect(
                ALLOWED,
                history("2: throws LogTruncationException: Truncated partitions detected with divergent offsets"
                        + " {u-1=OffsetAndMetadata{offset=9, leaderEpoch=0, metadata=''},"
                        + " t-0=OffsetAndMetadata{offset=2, leaderEpoch=7, metadata=''}}"));
        expect(NO_REGRESSION, history("2: throws OffsetOutOfRangeException: Fetch position 3 is out of range"));
    }

    @Test
    void aDeletedTopicIsNotTruncated() {
        expect("valid", """
                header max-stall-ms=60000
                1: send t-0 40 @ 0
                2: read t-0 0=40
                nemesis: recreate-topic f1 begin t effects topic-deletion=t-0
                nemesis: recreate-topic f1 witness deleted
                2: truncated t-0 1 0
                nemesis: recreate-topic f1 end t
                """);
    }
}
