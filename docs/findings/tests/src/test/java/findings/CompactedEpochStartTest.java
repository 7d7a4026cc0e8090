package findings;

import static findings.Broker.publish;
import static findings.Broker.state;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.storage.internals.log.Cleaner;
import org.apache.kafka.storage.internals.log.LogSegment;
import org.apache.kafka.storage.internals.log.LogToClean;
import org.apache.kafka.storage.internals.log.SkimpyOffsetMap;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.apache.kafka.storage.internals.utils.Throttler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A former leader must truncate its uncommitted records. See kafka-compacted-epoch-start.md. */
class CompactedEpochStartTest {
    @TempDir Path directory;

    @Test
    void theNewLeaderHasCopiedACompactedLog() throws Exception {
        returnToANewLeader(true);
    }

    @Test
    @Tag("control")
    void theNewLeaderHasCopiedACompleteLog() throws Exception {
        returnToANewLeader(false);
    }

    private void returnToANewLeader(boolean compacted) throws Exception {
        Broker one = new Broker(1, directory);
        Broker two = new Broker(2, directory);
        Broker three = new Broker(3, directory);
        Broker four = new Broker(4, directory);
        publish(state(1, 0, 0, 1, 2, 3), one, two, three);
        one.produce("a", "committed");
        two.catchUp(one);
        three.catchUp(one);
        one.produce("a", "never committed");

        // Broker 1 is away. The second record of epoch 1 supersedes the first.
        publish(state(2, 1, 1, 2, 3), two, three, four);
        two.produce("b", "old");
        two.produce("b", "new");
        three.catchUp(two);
        if (compacted) {
            compact(two.log());
        }

        // Broker 4 copies the log, joins the ISR and is elected. Then broker 1 returns.
        four.catchUp(two);
        two.proposals.remove().accept();
        publish(state(4, 2, 3, 2, 3, 4), one, two, three, four);
        one.catchUp(four);

        assertEquals(Map.of("a", "committed", "b", "new"), lastValues(one.log()), "the last value of each key on broker 1");
    }

    private static void compact(UnifiedLog log) throws Exception {
        log.roll();
        Throttler unlimited = new Throttler(Double.MAX_VALUE, Long.MAX_VALUE, "cleaner-io", "bytes", Time.SYSTEM);
        new Cleaner(0, new SkimpyOffsetMap(4096), 4096, 4096, 0.9, unlimited, Time.SYSTEM, partition -> {})
                .clean(new LogToClean(log, 0, log.highWatermark(), false));
    }

    private static Map<String, String> lastValues(UnifiedLog log) {
        Map<String, String> values = new TreeMap<>();
        for (LogSegment segment : log.logSegments()) {
            segment.log().records().forEach(record -> values.put(Utils.utf8(record.key()), Utils.utf8(record.value())));
        }
        return values;
    }
}
