package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Availability;
import org.junit.jupiter.api.Test;

/** The delay from the acknowledgement of a record to its read. */
class ReadDelaysTest extends HistoryCases {
    private static final String ASSIGNED = "2: assign-beginning a\n";
    private static final String SENT = "@1s\n1: send a 10 @ 0\n";
    private static final String READ = "@61.5s\n2: read a 0=10\n";
    private static final String EMPTY_POLL = "@61.5s\n2: poll\n2: ok\n";

    /** Returns the slowest consumer and its delay in whole seconds, or {@code none} for less than a second. */
    private String delay(String history) {
        Availability found = verdict(history).availability().get("a");
        return found.longestReadDelayMs() < 1000
                ? "none"
                : found.slowestConsumer().orElseThrow() + ": " + found.longestReadDelayMs() / 1000;
    }

    @Test
    void aDelayFailsTheRunOnlyAboveTheLimit() {
        String history = ASSIGNED + "3: assign-beginning a\n" + SENT + "3: read a 0=10\n" + READ;
        expect("valid", history);
        expect("valid", "header max-unavailable-ms=61000\n" + history);
        expect("invalid unavailable/violation*1", "header max-unavailable-ms=60000\n" + history);
        Verdict verdict = verdict("header max-unavailable-ms=60000\n" + history);
        assertTrue(verdict.toJson().contains("\"longest-read-delay-ms\":60500"), verdict::toJson);
        assertTrue(verdict.toJson().contains("consumer 2 waited 60.5 s"), verdict::toJson);
    }

    @Test
    void aConsumerThatStartsLateOrGoesBackDoesNotWait() {
        assertEquals("none", delay(SENT + "@60s\n" + ASSIGNED + READ));
        assertEquals("none", delay(SENT + READ));
        assertEquals("none", delay(ASSIGNED + SENT + "2: read a 0=10\n" + ASSIGNED + READ));
        assertEquals("none", delay(ASSIGNED + SENT + "2: read a 0=10\n" + READ));
        assertEquals("consumer 2: 60", delay(ASSIGNED + SENT + "2: assign a b\n" + READ));
    }

    @Test
    void eachPollOfABacklogRestartsTheWait() {
        String backlog = "1: send a 8 @ 0\n1: send a 9 @ 1\n" + ASSIGNED + "@1s\n1: send a 10 @ 2\n";
        String reads = "@%ss\n2: read a 0=8\n@%ss\n2: read a 1=9\n@%ss\n2: read a 2=10\n";
        assertEquals("consumer 2: 3", delay(backlog + reads.formatted(4.5, 7, 10)));
        assertEquals("consumer 2: 60", delay(backlog + reads.formatted(61.5, 62, 63)));
    }

    @Test
    void aRecordThatNeverArrivesIsAwaitedUntilTheLastPoll() {
        assertEquals("consumer 2: 60", delay(ASSIGNED + SENT + EMPTY_POLL + "@90s\n3: end a=1\n"));
        assertEquals("consumer 2: 60", delay(ASSIGNED + SENT + EMPTY_POLL + "2: assign b\n@90s\n2: poll\n2: ok\n"));
        assertEquals("consumer 2: 60", delay(ASSIGNED + SENT + "2: poll\n@61.5s\n3: end a=1\n"));
        assertEquals("none", delay("2: assign a\n" + SENT + EMPTY_POLL), "it may have started at the log end");
    }

    @Test
    void nobodyWaitsForALostRecord() {
        String history = ASSIGNED + SENT + "2: read a 0=10\n1: send a 11 @ 1\n" + EMPTY_POLL
                + "4: end a=%d\n4: assign-beginning a\n4: read a 0=10%s\n";
        assertEquals("none", delay(history.formatted(1, "")));
        assertEquals("consumer 2: 60", delay(history.formatted(2, " 1=11")));
    }

    @Test
    void theWaitForATransactionStartsWithItsCommit() {
        assertEquals("none", delay(ASSIGNED + "1: begin a 10\n@61s\n1: commit a 10 @ 0\n" + READ));
        assertEquals(
                "consumer 2: 60",
                delay(ASSIGNED + "1: begin a 10\n@1s\n3: whole a 11 @ 1\n@61s\n1: commit a 10 @ 0\n"
                        + "@61.5s\n2: read a 0=10 1=11\n"));
    }

    @Test
    void theFirstDeliveryToAGroupCounts() {
        String joined = "3: subscribe a\n3: rebalanced a=0\n" + SENT;
        String handedOver = "3: rebalanced -a\n@61s\n2: subscribe a\n2: rebalanced a=0\n" + READ;
        assertEquals("none", delay(joined + "3: read a 0=10\n" + handedOver));
        assertEquals("the group: 60", delay(joined + handedOver));
    }

    @Test
    void aGroupWithoutRebalanceEventsWaitsFromItsSubscription() {
        assertEquals("the group: 60", delay("2: subscribe a\n" + SENT + READ));
    }

    @Test
    void goingBackDoesNotEndTheWaitForANewRecord() {
        String replaced = "1: send a 9 @ 0\n2: read a 0=9\n" + SENT;
        assertEquals("consumer 2: 60", delay(ASSIGNED + replaced + READ));
    }

    @Test
    void aHarnessPauseIsNoDelayAndHidesNone() {
        String paused = ASSIGNED + SENT + READ + "nemesis: harness h note 1s to 61s\n";
        assertEquals("none", delay(paused));
        assertEquals("consumer 2: 5", delay(paused + "@80s\n1: send a 11 @ 1\n@85.5s\n2: read a 1=11\n"));
    }
}
