package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica is in the ISR from its unclean election on, but follows the previous leader until it learns of that. */
class ElectedReplicasTest extends HistoryCases {
    /** Broker 1 leaves the ISR between the two records, and has both by the time of the final read. */
    private static final String HISTORY = """
            header unclean-leader-election=%s
            controller: a 2 epoch=4 isr=1,2
            1: send a 10 @ 0
            controller: a 2 epoch=4 isr=1,2
            controller: a 2 epoch=4 isr=2
            1: send a 11 @ 1
            controller: a 2 epoch=4 isr=2
            controller: a 1 epoch=5 isr=1
            %s
            5: replica 1 a start=0 hw=0 %s
            observer: a 1 epoch=5 isr=1
            controller: a 1 epoch=5 isr=1
            4: assign-beginning a
            4: end a=2
            4: read a 0=10 1=11
            """;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            it can still fetch the record          | true  | false | end=1 0=10 | 0
            it already leads                       | true  | true  | end=1 0=10 | 1
            it was in the ISR at the record's time | true  | false | end=0      | 1
            unclean elections are disabled         | false | false | end=1 0=10 | 1
            """)
    void anUncleanLeaderLacksARecordThatSurvives(String name, boolean unclean, boolean learned, String log, int count) {
        String history = HISTORY.formatted(unclean, learned ? "observer: a 1 epoch=5 isr=1" : "", log);

        assertEquals(count, verdict(history).count(AnomalyKind.INCOMPLETE_ISR_MEMBER, AnomalyClass.VIOLATION), name);
    }
}
