package example;

import static io.sunder.harness.junit.SunderAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.util.Version;
import io.sunder.harness.junit.Broker;
import io.sunder.harness.junit.Nemesis;
import io.sunder.harness.junit.Run;
import io.sunder.harness.junit.SunderTest;
import java.time.Duration;
import org.apache.kafka.common.utils.AppInfoParser;
import org.junit.jupiter.api.Test;

/** Tests that .ci/release-test adds to the example project. */
class NewUserTest {
    @Test
    void keepsItsOwnLibrariesAndLogging() throws Exception {
        assertEquals("3.9.1", AppInfoParser.getVersion());
        assertTrue(Version.identify().get("netty-common").artifactVersion().startsWith("4.1."));
        // In Gradle, kafka-clients provides SLF4J only at run time.
        Object loggers = Class.forName("org.slf4j.LoggerFactory").getMethod("getILoggerFactory").invoke(null);
        assertEquals("NOPLoggerFactory", loggers.getClass().getSimpleName());
        assertNull(getClass().getResource("/ch/qos/logback/classic/Logger.class"));
        assertNull(getClass().getResource("/logback.xml"));
    }

    /** Fails on purpose, to check the message: the only replica is wiped. The settings need relocated classes. */
    @Test
    @SunderTest(target = "target-broker", brokers = 1, settings = """
            workload:
              name: log
              rate: 100
              producer: {compression.type: lz4, partitioner.class: org.apache.kafka.clients.producer.RoundRobinPartitioner}
            """)
    void losesRecords(Nemesis nemesis, Run run) {
        run.awaitAcknowledged(100, Duration.ofSeconds(60));
        nemesis.wipe(new Broker(1)).heal();

        assertThat(run.history()).hasNoLostWrites();
    }
}
