package io.sunder.broker.replica;

import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The replication throttles of a broker, configured as in Kafka. The broker settings
 * {@code leader.replication.throttled.rate} and {@code follower.replication.throttled.rate} give the rates. The topic
 * settings {@code leader.replication.throttled.replicas} and {@code follower.replication.throttled.replicas} list
 * {@code partition:broker} pairs, or {@code *}.
 */
final class Throttles {
    private final int brokerId;
    private final Map<String, Long> staticRates;
    private final MetadataImage image;
    private final Throttle leader = new Throttle("leader");
    private final Throttle follower = new Throttle("follower");

    Throttles(ReplicaSettings settings, MetadataImage image) {
        this.brokerId = settings.brokerId();
        this.staticRates = settings.throttledRates();
        this.image = image;
    }

    /** Reloads the rates. */
    void metadataChanged() {
        leader.readRate();
        follower.readRate();
    }

    /** Returns the throttle for data sent to followers. */
    Throttle leader() {
        return leader;
    }

    /** Returns the throttle for data fetched from leaders. */
    Throttle follower() {
        return follower;
    }

    /**
     * A token bucket that limits bytes per second, averaged over one second. The balance can go negative, so that a
     * batch larger than the rate is not blocked forever; nothing else passes until the balance is positive again.
     */
    final class Throttle {
        private static final long UNLIMITED = Long.MAX_VALUE;

        private final String side;
        private long bytesPerSecond = UNLIMITED;
        private double credit;
        private long updatedMs;
        private double throttledMs;

        private Throttle(String side) {
            this.side = side;
        }

        private void readRate() {
            String name = side + ".replication.throttled.rate";
            Map<String, String> overrides = image.settings("broker:" + brokerId);
            String rate = overrides.getOrDefault(name, image.settings("broker:").get(name));
            bytesPerSecond = rate == null ? staticRates.getOrDefault(name, UNLIMITED) : Long.parseLong(rate);
            credit = bytesPerSecond == UNLIMITED ? 0 : Math.min(credit, (double) bytesPerSecond);
        }

        /** Returns whether a replica is throttled now. ISR members never are, so that they stay in the ISR (KIP-73). */
        boolean shouldThrottle(PartitionRegistration partition, int replica, long nowMs) {
            return listed(partition.id()) && exceeded(nowMs) && !partition.isr().contains(replica);
        }

        private boolean listed(TopicPartition id) {
            String list = image.settings("topic:" + id.topic()).get(side + ".replication.throttled.replicas");
            return list != null
                    && Arrays.stream(list.split(",", -1))
                            .map(String::strip)
                            .anyMatch(entry -> entry.equals("*") || entry.equals(id.partition() + ":" + brokerId));
        }

        private boolean exceeded(long nowMs) {
            refill(nowMs);
            return bytesPerSecond != UNLIMITED && credit <= 0;
        }

        void recordBytes(TopicPartition id, long bytes, long nowMs) {
            if (listed(id)) {
                refill(nowMs);
                credit -= bytesPerSecond == UNLIMITED ? 0 : (double) bytes;
            }
        }

        /** Returns the milliseconds until the throttle allows data again; 0 if it does now. */
        long waitMs(long nowMs) {
            return exceeded(nowMs) ? (long) Math.ceil((1 - credit) * 1000.0 / (double) Math.max(1, bytesPerSecond)) : 0;
        }

        /** Returns the total milliseconds for which the quota was exceeded, whether or not data was waiting. */
        long throttledMs(long nowMs) {
            refill(nowMs);
            return (long) throttledMs;
        }

        private void refill(long nowMs) {
            if (bytesPerSecond != UNLIMITED) {
                double full = (double) bytesPerSecond;
                if (credit <= 0) {
                    throttledMs += Math.min((double) (nowMs - updatedMs), -credit * 1000.0 / Math.max(1, full));
                }
                credit = Math.min(full, credit + full * ((double) (nowMs - updatedMs) / 1000.0));
            }
            updatedMs = nowMs;
        }
    }
}
