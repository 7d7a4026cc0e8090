package io.sunder.workloads.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;

class StallLimitTest {
    private static final WorkloadSettings LOG = WorkloadSettings.of(new LogWorkload());
    private static final WorkloadSettings GROUP = WorkloadSettings.of(new GroupWorkload());
    private static final WorkloadSettings TXN = WorkloadSettings.of(new TxnWorkload());

    private static long seconds(WorkloadSettings settings) {
        return StallLimit.of(settings, Map.of()).toSeconds();
    }

    @Test
    void theDefaultIsTwiceADeliveryTimeoutAndARetry() {
        assertEquals(52, seconds(LOG));
        assertEquals(52, seconds(GROUP));
        assertEquals(52, seconds(TXN));
    }

    @Test
    void consumersThatReadFromFollowersKeepTheirReplicaAsLongAsKafkasDo() {
        WorkloadSettings followers = WorkloadSettings.of(new FollowerReadWorkload());
        assertEquals("300000", followers.consumerProperties().get("metadata.max.age.ms"));
        assertEquals(650, seconds(followers));
        assertEquals(52, seconds(followers.with(Workload.CONSUMER, Map.of("metadata.max.age.ms", "1000"))));
    }

    @Test
    void aShortSessionDoesNotShortenTheWaitOfALeaderForTheShareCoordinator() {
        Map<String, String> broker = Map.of("group.share.session.timeout.ms", "2000");

        assertEquals(
                72,
                StallLimit.of(WorkloadSettings.of(new ShareWorkload()), broker).toSeconds());
    }

    @Test
    void longBackoffsRaiseTheLimit() {
        assertEquals(111, seconds(LOG.with(Workload.CONSUMER, Map.of("reconnect.backoff.ms", "30000"))));
        assertEquals(650, seconds(LOG.with(Workload.PRODUCER, Map.of("metadata.max.age.ms", "300000"))));
    }

    @Test
    void theBrokersTimeoutsCountOnlyForWorkloadsThatWaitForThem() {
        Map<String, String> protocol = Map.of("group.protocol", "consumer");
        assertEquals(102, seconds(GROUP.with(Workload.CONSUMER, protocol)));
        assertEquals(52, seconds(LOG.with(Workload.CONSUMER, protocol)));
        Map<String, String> broker = Map.of("transaction.abort.timed.out.transaction.cleanup.interval.ms", "60000");
        assertEquals(152, StallLimit.of(TXN, broker).toSeconds());
        assertEquals(52, StallLimit.of(LOG, broker).toSeconds());
    }
}
