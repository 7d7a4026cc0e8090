package io.sunder.histories.check;

import io.sunder.histories.verdict.Verdict;
import org.junit.jupiter.api.Test;

/** A request to delete records excuses the offsets below its own, in its partition, from its start on. */
class DeletedRecordsTest extends HistoryCases {
    private static final String SENDS = """
            header
            1: send a 10 @ 0
            1: send a 11 @ 1
            1: send a 12 @ 2
            """;

    private static String deletion(String records) {
        return """
                nemesis: delete-records f1 begin a effects record-deletion=%s
                nemesis: delete-records f1 witness moved
                nemesis: delete-records f1 end a
                """.formatted(records);
    }

    @Test
    void onlyTheRequestedRecordsMayBeMissing() {
        String read = """
                4: end a=3
                4: assign-beginning a
                4: read a 2=12
                """;
        expect("valid legal-loss/allowed*2", SENDS + deletion("a<2") + read);
        expect("invalid lost-write/violation*1 legal-loss/allowed*1", SENDS + deletion("a<1") + read);
        expect("invalid lost-write/violation*2", SENDS + deletion("b<2") + read);
    }

    @Test
    void aLaterRequestExcusesNothing() {
        expect("invalid lost-write/violation*1", SENDS + """
                2: assign-beginning a
                2: read a 1=11 2=12
                """ + deletion("a<1") + """
                4: end a=3
                4: assign-beginning a
                4: read a 1=11 2=12
                """);
    }

    @Test
    void aDeletionLeavesNoHole() {
        expect("invalid lost-write/violation*1", SENDS + deletion("a<2") + """
                4: end a=3
                4: assign-beginning a
                4: read a 0=10 2=12
                """);
    }

    @Test
    void theFinalReadOfAnEmptiedLogIsComplete() {
        String read = """
                4: end a=3
                4: assign-beginning a
                4: poll
                4: ok
                5: replica 1 a start=3 hw=3
                """;
        expect("valid legal-loss/allowed*3", SENDS + deletion("a<3") + read);
        expect("invalid lost-write/violation*1 legal-loss/allowed*2", SENDS + deletion("a<2") + read);
    }

    @Test
    void theLastStableOffsetFollowsTheLogStartOffsetIntoAnOpenTransaction() {
        String history = """
                header
                1: begin a 10 | a 11
                2: send a 12 @ 2
                %s3: end a=1
                1: commit[%d] a 10 @ 0 | a 11 @ 1
                4: end a=4
                4: assign-beginning a
                4: read a %s1=11 2=12
                """;
        expectOutcome(Verdict.Outcome.INVALID, history.formatted("", 5, "0=10 "));
        expectOutcome(Verdict.Outcome.VALID, history.formatted(deletion("a<1"), 8, ""));
    }
}
