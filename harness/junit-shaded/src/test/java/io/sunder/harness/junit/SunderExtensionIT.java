package io.sunder.harness.junit;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Tests the extension on the built-in broker, which starts fastest. */
@SunderTest(target = "target-broker")
@ResourceLock("Kafka clients of this JVM")
class SunderExtensionIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Tag("integration")
    @RepeatedTest(2)
    void losesNothingWhenALeaderIsKilled(Nemesis nemesis, Run run) {
        run.awaitAcknowledged(200, LIMIT);
        nemesis.kill(run.partition().leader());
        run.awaitAcknowledged(200, LIMIT);
        nemesis.heal();

        assertThat(run.history()).isValid().hasNoLostWrites();
    }

    @Test
    @Tag("ci")
    void aCutLinkAffectsOnlyItsFollower(Cluster cluster, Links links, Run run) {
        run.awaitAcknowledged(200, LIMIT);
        try (ActiveFault cut = links.cut(new Broker(2).linkTo(new Broker(1)))) {
            assertEquals(java.util.List.of("2>1"), cut.targets());
            run.awaitAcknowledged(200, LIMIT);
        }
        assertEquals(3, cluster.brokers().size());

        assertThat(run.history()).isValid();
    }

    /** An annotation on a method replaces the one on the class. */
    @Test
    @Tag("integration")
    @SunderTest(target = "target-broker", brokers = 1, seed = 5)
    void aMethodCanHaveItsOwnSettings(Cluster cluster, Nemesis nemesis, Run run) {
        run.awaitAcknowledged(200, LIMIT);
        assertEquals(java.util.List.of(new Broker(1)), cluster.brokers());
        nemesis.pause(new Broker(1));
        run.continueFor(Duration.ofSeconds(2));
        nemesis.heal();
        run.awaitAcknowledged(200, LIMIT);

        assertThat(run.history()).isValid();
    }
}
