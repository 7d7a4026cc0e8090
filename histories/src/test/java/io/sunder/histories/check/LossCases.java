package io.sunder.histories.check;

import org.junit.jupiter.api.DynamicTest;

/** Base class for histories that lose one acknowledged record, under various contracts and faults. */
abstract class LossCases extends HistoryCases {
    /** Value 11 is acknowledged at offset 1, which value 12 later takes; the final read is complete. */
    static final String LOSS = """
            @1s
            1: send a 10 @ 0
            observer: a 2 epoch=4 isr=2,3
            @11.9s
            1: send a 11 @ 1
            %s
            @20s
            1: send a 12 @ 1
            @30s
            3: end a=2
            4: assign-beginning a
            4: read a 0=10 1=12
            """;

    /** As {@link #LOSS}, but offset 1 stays empty. */
    static final String HOLE =
            LOSS.replace("12 @ 1", "12 @ 2").replace("a=2", "a=3").replace("1=12", "2=12");

    static final String LOST = "invalid lost-write/violation*1";
    static final String LEGAL = "valid legal-loss/allowed*1";

    DynamicTest loss(String title, String contract, String eventsAfterAck, String expected) {
        return historyCase(title, expected, "header " + contract + "\n" + LOSS.formatted(eventsAfterAck));
    }
}
