package io.sunder.histories.check;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** A deposed leader may return a stale end offset until the history proves that it knew, however long that takes. */
class DeposedLeadersTest extends HistoryCases {

    @TestFactory
    Stream<DynamicTest> proofsOfKnowledge() {
        String history = """
                observer: a 3 epoch=7 isr=1,2,3
                1: send a 40 @ 0
                %s
                1: send a 41 @ 1
                %s
                5: end a=1
                %s
                4: read a 0=40 1=41
                """;
        return Stream.of(
                historyCase(
                        "nothing shows that it knew",
                        "valid stale-end-offset/allowed*1",
                        history.formatted("observer: a 1 epoch=8 isr=1,2", "@3600s", "#")),
                historyCase(
                        "the election is observed only after the response",
                        "valid stale-end-offset/allowed*1",
                        history.formatted("#", "#", "@60s\nobserver: a 1 epoch=8 isr=1,2")),
                historyCase(
                        "the old epoch is observed after the record was committed",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("#", "observer: a 3 epoch=7 isr=1,2,3", "observer: a 1 epoch=8 isr=1,2")),
                historyCase(
                        "only the old leader reports the old epoch",
                        "valid stale-end-offset/allowed*1",
                        history.formatted(
                                "#",
                                "observer: a 3 epoch=7 isr=1,2,3 reported-by=[3]",
                                "observer: a 1 epoch=8 isr=1,2")),
                historyCase(
                        "it stayed in the ISR, so it fetched the record",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("observer: a 1 epoch=8 isr=1,2,3", "#", "#")),
                historyCase(
                        "it reported the new epoch",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("observer: a 1 epoch=8 isr=1,2 reported-by=[1,3]", "#", "#")),
                historyCase(
                        "it rejoined the ISR",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("observer: a 1 epoch=8 isr=1,2", "observer: a 1 epoch=8 isr=1,2,3", "#")),
                historyCase(
                        "it was restarted after the election",
                        "invalid stale-end-offset/violation*1",
                        history.formatted(
                                "observer: a 1 epoch=8 isr=1,2",
                                "nemesis: kill f1 begin 3\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 3",
                                "#")),
                historyCase(
                        "it was restarted before the election",
                        "valid stale-end-offset/allowed*1",
                        history.formatted(
                                "nemesis: kill f1 begin 3\nnemesis: kill f1 witness gone\nnemesis: kill f1 end 3\nobserver: a 1 epoch=8 isr=1,2",
                                "#",
                                "#")),
                historyCase(
                        "it was paused during the request",
                        "invalid stale-end-offset/violation*1",
                        history.formatted(
                                "observer: a 1 epoch=8 isr=1,2",
                                "nemesis: pause f1 begin 3\nnemesis: pause f1 witness gone\n#",
                                "nemesis: pause f1 end 3")),
                historyCase(
                        "it was resumed before the request",
                        "valid stale-end-offset/allowed*1",
                        history.formatted(
                                "observer: a 1 epoch=8 isr=1,2",
                                "nemesis: pause f1 begin 3\nnemesis: pause f1 witness gone\nnemesis: pause f1 end 3",
                                "#")));
    }

    @TestFactory
    Stream<DynamicTest> evidenceOfCommitment() {
        String history = """
                header acks=1 idempotence=false
                %s
                1: send a 40 @ 0
                1: send a 41 @ 1
                %s
                5: end a=1
                8: end a=2
                8: assign-beginning a
                8: read a 0=40 1=41
                """;
        return Stream.of(
                historyCase(
                        "an acknowledgement with acks=1 is none",
                        "valid",
                        history.formatted("observer: a 3 epoch=7 isr=1,2,3", "#")),
                historyCase(
                        "a read",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("observer: a 3 epoch=7 isr=1,2,3", "6: read a 0=40 1=41")),
                historyCase(
                        "another client's end offset",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("observer: a 3 epoch=7 isr=1,2,3", "6: end a=2")),
                historyCase(
                        "a replica's high watermark",
                        "invalid stale-end-offset/violation*1",
                        history.formatted("observer: a 3 epoch=7 isr=1,2,3", "6: replica 2 a start=0 hw=2 0=40 1=41")),
                historyCase(
                        "without an observer, a deposed leader cannot be ruled out",
                        "unknown stale-end-offset/undecided*1",
                        history.formatted("#", "6: end a=2")));
    }

    private static String staleEndOffset(String election, String responses) {
        return "observer: a 3 epoch=7 isr=1,2,3\n1: send a 40 @ 0\n%s\n1: send a 41 @ 1\n%s\n4: read a 0=40 1=41\n"
                .formatted(election, responses);
    }

    @Test
    void aResponseInTheNewEpochIsNotThatOfADeposedLeader() {
        String history = staleEndOffset("observer: a 1 epoch=8 isr=1,2", "5: end a=1 leader-epochs a=%d@1");
        expect("valid stale-end-offset/allowed*1", history.formatted(7));
        expect("invalid stale-end-offset/violation*1", history.formatted(8));
    }

    @Test
    void aClientReturnsToADeposedLeaderOnlyIfTheEpochsShowIt() {
        String history =
                staleEndOffset("observer: a 1 epoch=8 isr=1,2", "5: end a=2 leader-epochs a=8@2\n5: end a=1%s");
        expectViolations(0, AnomalyKind.END_OFFSET_REGRESSION, history.formatted(" leader-epochs a=7@1"));
        expectViolations(1, AnomalyKind.END_OFFSET_REGRESSION, history.formatted(""));
    }

    @Test
    void aReplicaMayHaveLeftTheIsrInAnEpochThatWasNotObserved() {
        String history = staleEndOffset("", "5: end a=1\nobserver: a 1 epoch=%d isr=1,2,3");
        expect("valid stale-end-offset/allowed*1", history.formatted(10));
        expect("invalid stale-end-offset/violation*1", history.formatted(8));
    }
}
