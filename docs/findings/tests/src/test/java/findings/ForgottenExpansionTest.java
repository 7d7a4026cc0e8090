package findings;

import static findings.Broker.publish;
import static findings.Broker.state;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.TreeSet;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.PartitionRegistration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The high watermark must wait for a replica that the leader has proposed for the ISR. See
 * kafka-forgotten-expansion.md.
 */
class ForgottenExpansionTest {
    @TempDir Path directory;

    @Test
    void theMetadataOfTheFirstExpansionArrivesDuringTheSecond() throws Exception {
        expandTwice(true);
    }

    @Test
    @Tag("control")
    void theMetadataOfTheFirstExpansionArrivesBeforeTheSecond() throws Exception {
        expandTwice(false);
    }

    private void expandTwice(boolean lateMetadata) throws Exception {
        Broker one = new Broker(1, directory);
        Broker two = new Broker(2, directory);
        Broker three = new Broker(3, directory);
        publish(state(1, 0, 0, 1), one, two, three);
        two.catchUp(one);
        one.proposals.remove().accept();
        PartitionRegistration firstExpansion = state(1, 0, 1, 1, 2);
        if (!lateMetadata) {
            publish(firstExpansion, one);
        }
        one.produce("a", "committed");
        two.catchUp(one);
        one.produce("b", "in flight");
        one.produce("c", "in flight");

        // Broker 3 reaches the high watermark, but not the log end offset. The leader proposes the ISR 1,2,3.
        three.fetchOnce(one);
        three.fetchOnce(one);
        LeaderAndIsr pending = one.proposals.remove().state();
        if (lateMetadata) {
            publish(firstExpansion, one);
        }
        two.catchUp(one);

        assertEquals(1, one.log().highWatermark(),
                "the high watermark, while broker 3 has log end offset %d, and the ISR %s is proposed in partition epoch %d"
                        .formatted(three.log().logEndOffset(), new TreeSet<>(pending.isr()), pending.partitionEpoch()));
    }
}
