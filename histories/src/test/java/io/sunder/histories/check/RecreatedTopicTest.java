package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.verdict.Verdict;
import org.junit.jupiter.api.Test;

/** Each incarnation of a topic is checked by itself, and the deletion excuses only what it can cause. */
class RecreatedTopicTest extends HistoryCases {
    private static final String OLD_TOPIC = """
            header
            1: send t-0 10 @ 0
            1: send t-0 11 @ 1
            2: assign-beginning t-0
            2: read t-0 0=10
            """;

    private static final String RECREATION = """
            nemesis: recreate-topic f1 begin t effects topic-deletion=t-0
            nemesis: recreate-topic f1 witness deleted
            nemesis: recreate-topic f1 end t
            """;

    private static String finalRead(int endOffset, String records) {
        return """
                9: end t~2-0=%d
                9: assign-beginning t~2-0
                9: read t~2-0 %s
                """.formatted(endOffset, records);
    }

    @Test
    void theOldTopicNeedsNoFinalRead() {
        String newTopic = "3: send t~2-0 20 @ 0\n" + finalRead(1, "0=20");
        expect("valid legal-loss/allowed*1", OLD_TOPIC + RECREATION + newTopic);
        expectOutcome(Verdict.Outcome.UNKNOWN, OLD_TOPIC + newTopic);
    }

    @Test
    void theDeletionMayEndARereadOfTheOldTopic() {
        String reread = OLD_TOPIC + "2: read t-0 1=11\n4: assign-beginning t-0\n4: read t-0 0=10\n";
        String emptyPoll = "4: read t-0\n";
        String newTopic = "3: send t~2-0 20 @ 0\n" + finalRead(1, "0=20");
        expectOutcome(Verdict.Outcome.VALID, reread + RECREATION + emptyPoll + newTopic);
        expectOutcome(Verdict.Outcome.UNKNOWN, reread + emptyPoll + RECREATION + newTopic);
    }

    @Test
    void theDeletionExcusesNoLossOfTheNewTopic() {
        expect(
                "invalid lost-write/violation*1 legal-loss/allowed*1",
                OLD_TOPIC + RECREATION + """
                3: send t~2-0 20 @ 0
                3: send t~2-0 21 @ 1
                """ + finalRead(2, "1=21"));
    }

    @Test
    void aTopicThatWasDeletedOnRequestMayStayMissing() {
        String deletion = """
                nemesis: recreate-topic f1 begin t effects topic-deletion=t-0
                nemesis: recreate-topic f1 witness deleted
                """;
        expect("unknown legal-loss/allowed*1", OLD_TOPIC + deletion + "observer: t-0 -1 exists=false\n");
        expectOutcome(
                Verdict.Outcome.INVALID,
                OLD_TOPIC + RECREATION + "3: send t~2-0 20 @ 0\nobserver: t~2-0 -1 exists=false\n");
    }

    @Test
    void theDeletionExcusesNoGapInTheOldTopic() {
        expectOutcome(
                Verdict.Outcome.INVALID,
                OLD_TOPIC + """
                1: send t-0 12 @ 2
                2: read t-0 2=12
                """ + RECREATION + "3: send t~2-0 20 @ 0\n" + finalRead(1, "0=20"));
    }

    @Test
    void aTopicIsUnavailableOnlyUntilItIsDeleted() {
        String history = """
                header max-unavailable-ms=4000
                1: send t-0 10 @ 0
                1: send t-0 11
                @%ds
                nemesis: recreate-topic f1 begin t effects topic-deletion=t-0
                nemesis: recreate-topic f1 witness deleted
                @10s
                1: fail
                nemesis: recreate-topic f1 end t
                3: send t~2-0 20 @ 0
                """ + finalRead(1, "0=20");
        expect("valid legal-loss/allowed*1", history.formatted(3));
        expect("invalid unavailable/violation*1 legal-loss/allowed*1", history.formatted(5));
    }

    @Test
    void aDelayedSendMayReachTheNewTopicButNoOldRecordMaySurvive() {
        String history = OLD_TOPIC + "4: send t-0 12\n4: info\n" + RECREATION + "3: send t~2-0 20 @ 1\n";
        expectOutcome(Verdict.Outcome.VALID, history + finalRead(2, "0=12 1=20"));
        expect("invalid phantom/violation*1 legal-loss/allowed*1", history + finalRead(2, "0=10 1=20"));
    }

    @Test
    void theOffsetsOfADeletedTopicMayBeRemoved() {
        String history = """
                header assignment=subscribe
                1: send t-0 10 @ 0
                2: subscribe t
                2: rebalanced t-0=0
                2: read t-0 0=10
                2: commits t-0=1
                %s
                2: rebalanced -t-0
                2: rebalanced t-0=0
                %s
                3: send t~2-0 20 @ 0
                """ + finalRead(1, "0=20");
        expectOutcome(Verdict.Outcome.VALID, history.formatted(RECREATION, ""));
        expectOutcome(Verdict.Outcome.INVALID, history.formatted("", RECREATION));
        String notInjected = """
                nemesis: recreate-topic f0 begin t ? effects topic-deletion=t-0
                nemesis: recreate-topic f0 end t
                """;
        expectOutcome(Verdict.Outcome.INVALID, history.formatted(notInjected, RECREATION));
    }

    @Test
    void theGroupMustNotResumeAtItsOldOffset() {
        String history = """
        header assignment=subscribe resets-to-earliest=%s
        1: send t-0 10 @ 0
        2: subscribe t
        2: rebalanced t-0=0
        2: read t-0 0=10
        2: commits t-0=1
        """ + RECREATION + """
        3: send t~2-0 20 @ 0
        3: send t~2-0 21 @ 1
        4: subscribe t~2
        4: rebalanced t~2-0=%d
        4: read t~2-0 %s
        """ + finalRead(2, "0=20 1=21");
        expect("invalid group-skip/violation*1", history.formatted(true, 1, "1=21"));
        expect("valid", history.formatted(true, 0, "0=20 1=21"));
        expect("valid", history.formatted(false, 1, "1=21"));
    }

    @Test
    void anIncarnationHasTheNameOfItsTopicInKafka() {
        assertEquals("my-topic~3-12", TopicIncarnations.partition("my-topic-12", 3));
        assertEquals("my-topic-12", TopicIncarnations.kafkaName("my-topic~3-12"));
        assertEquals("my-topic", HistoryHeader.HeaderTopic.nameOf("my-topic~3-12"));
    }
}
