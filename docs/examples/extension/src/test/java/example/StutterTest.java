package example;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.junit.Nemesis;
import io.sunder.harness.junit.Run;
import io.sunder.harness.junit.SunderTest;
import io.sunder.harness.junit.Topic;
import org.junit.jupiter.api.Test;

/** Sunder finds the extension on the test's class path. */
class StutterTest {
    @Test
    @SunderTest(topics = @Topic(name = "orders", config = "min.insync.replicas=2"), rate = 100)
    void losesNothingWhileTheLeaderStutters(Nemesis nemesis, Run run) {
        run.awaitAcknowledged(50);
        nemesis.inject("{stutter: leader(orders-0)}");
        run.awaitAcknowledged(200);
        nemesis.heal();
        run.awaitAcknowledged(50);

        assertTrue(nemesis.faults().get(0).witness().isPresent());
        assertThat(run.history()).isValid().hasNoLostWrites();
    }

    @Test
    @SunderTest(scenario = "stuttering-leader")
    void theLibraryScenarioIsValid(Run run) {
        assertThat(run.history()).isValid();
    }
}
