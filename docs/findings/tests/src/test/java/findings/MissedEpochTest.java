package findings;

import static findings.Broker.publish;
import static findings.Broker.state;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader must not commit a record that a member of its ISR has truncated. See kafka-missed-epoch.md. */
class MissedEpochTest {
    @TempDir Path directory;

    @Test
    void theLeaderLearnsOfTwoElectionsAtOnce() throws Exception {
        electAnotherLeaderAndBack(true);
    }

    @Test
    @Tag("control")
    void theLeaderLearnsOfEachElection() throws Exception {
        electAnotherLeaderAndBack(false);
    }

    private void electAnotherLeaderAndBack(boolean inOneDelta) throws Exception {
        Broker one = new Broker(1, directory);
        Broker two = new Broker(2, directory);
        Broker three = new Broker(3, directory);
        publish(state(1, 0, 0, 1, 2, 3), one, two, three);
        one.produce("a", "on all replicas");
        three.catchUp(one);
        one.produce("b", "not on broker 3");
        two.catchUp(one);

        // Broker 3 leads, and broker 2 truncates the second record.
        publish(state(3, 1, 1, 1, 2, 3), two, three);
        if (!inOneDelta) {
            publish(state(3, 1, 1, 1, 2, 3), one);
        }
        two.catchUp(three);

        // Broker 1 leads again. Broker 3 fetches from it before broker 2 does.
        publish(state(1, 2, 2, 1, 2, 3), one, two, three);
        three.catchUp(one);

        assertEquals(1, one.log().highWatermark(),
                "the high watermark, while broker 2 is in the ISR with log end offset " + two.log().logEndOffset());
    }
}
