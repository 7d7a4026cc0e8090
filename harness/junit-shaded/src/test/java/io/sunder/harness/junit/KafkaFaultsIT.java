package io.sunder.harness.junit;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Uses the extension kafka-faults in the jar that users get. */
@ResourceLock("Kafka clients of this JVM")
class KafkaFaultsIT {

    @Test
    @Tag("integration")
    @SunderTest(target = "target-broker", rate = 100)
    void eachMethodHasAnEffect(Cluster cluster, Nemesis nemesis, Run run) {
        Partition partition = run.partition();
        // The corruption comes first, because the other two can leave a follower without a record to corrupt.
        List<Supplier<ActiveFault>> faults = List.of(
                () -> nemesis.corruptLog(partition.follower(), partition),
                () -> nemesis.loseUnflushed(partition.follower()),
                () -> nemesis.wipe(partition.follower()));

        TypedFaultsIT.assertEachHasAnEffect(faults, cluster, nemesis, run);
    }

    /**
     * The plug-in implements an interface of the broker's own Kafka. The run is valid only if records were read from
     * the remote tier, hence the short segments.
     */
    @Test
    @Tag("ci")
    @SunderTest(target = "kafka", settings = """
            brokers: 1
            properties: {remote.log.storage.system.enable: true}
            topics:
              - name: orders
                partitions: 1
                replication-factor: 1
                config: {min.insync.replicas: 1, remote.storage.enable: true, segment.ms: 500, local.retention.ms: 300}
            workload: {name: log, rate: 100}
            """)
    void startsTieredStorage(Run run) {
        run.awaitAcknowledged(150, Duration.ofMinutes(2));
    }
}
