package io.sunder.histories.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Requirements;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A verdict reports how the contracts of single topics differ from the run's. */
class TopicContractsTest {
    private static final Contract AUDIT = Contract.strictest().withEligibleLeaderReplicas(false);
    private static final Verdict VERDICT = new Verdict(
            Verdict.Outcome.VALID,
            Guarantees.NONE,
            "history.jsonl",
            0,
            Map.of(),
            Contract.strictest(),
            Requirements.DEFAULT,
            Map.of("audit", AUDIT),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Map.of(),
            List.of(),
            1000,
            List.of(),
            Optional.empty(),
            Map.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Followers.NONE);

    @Test
    void aPartitionHasTheContractOfItsTopic() {
        assertEquals(AUDIT, VERDICT.contract("audit-4"));
        assertEquals(Contract.strictest(), VERDICT.contract("orders-4"));
    }

    @Test
    void textAndJsonShowOnlyTheDifference() {
        String text = VerdictText.render(VERDICT, false);
        assertTrue(text.contains("topic audit has its own contract: eligible-leader-replicas=false\n"), text);
        assertTrue(
                VERDICT.toJson().contains("\"topic-contracts\":{\"audit\":{\"eligible-leader-replicas\":false}}"),
                VERDICT::toJson);
    }
}
