package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica that a reassignment removes and adds again has lost the records that it had while it was in the ISR. */
class ReassignedReplicasTest extends HistoryCases {
    /** Broker 3 is in the ISR when value 10 is committed, and is later elected without it. */
    private static final String HISTORY = """
            header unclean-leader-election=%s
            observer: a 2 epoch=4 isr=2,3
            1: send a 10 @ 0
            %s
            observer: a 2 epoch=4 isr=2,3
            observer: a 2 epoch=4 isr=2,3,4
            observer: a 2 epoch=4 isr=2
            %s
            observer: a 3 epoch=5 isr=3
            1: send a 11 @ 0
            4: assign-beginning a
            4: end a=1
            4: read a 0=11
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            reassigned after it left the ISR | true  | a | true  | 0
            in the ISR after that            | true  | a | false | 1
            another partition is reassigned  | true  | b | true  | 1
            unclean elections are disabled   | false | a | true  | 1
            """)
    void anUncleanLeaderMayHaveDeletedItsLog(String name, boolean unclean, String partition, boolean late, int lost) {
        String fault = """
                nemesis: reassign f1 begin P effects reassignment=P
                nemesis: reassign f1 witness moved
                nemesis: reassign f1 end P
                """.replace("P", partition);
        String history = HISTORY.formatted(unclean, late ? "" : fault, late ? fault : "");

        assertEquals(lost, verdict(history).count(AnomalyKind.LOST_WRITE, AnomalyClass.VIOLATION), name);
    }
}
