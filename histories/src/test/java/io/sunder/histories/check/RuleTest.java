package io.sunder.histories.check;

/**
 * Base class for the tests of the rules against false alarms. Each rule has a history that a naive checker would reject
 * and, where possible, a similar history that is a real anomaly. The rules are explained in
 * docs/contributing/contract.md.
 */
abstract class RuleTest extends HistoryCases {
    static final String LOST = "invalid lost-write/violation*1";

    /** Value 11 at offset 1 is acknowledged and lost; the final read is complete. */
    static String loss(String contract, String eventsAfterAck) {
        return """
                header %s
                @1s
                observer: a 2 epoch=4 isr=2,3
                1: send a 10 @ 0
                1: send a 11 @ 1
                %s
                @20s
                1: send a 12 @ 1
                @30s
                3: end a=2
                4: assign-beginning a
                4: read a 0=10 1=12
                """.formatted(contract, eventsAfterAck);
    }
}
