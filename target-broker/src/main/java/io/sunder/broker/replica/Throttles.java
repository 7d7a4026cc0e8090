package io.sunder.broker.replica;

import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * The replication throttles of a broker, set as Kafka's are: rates {@code leader.replication.throttled.rate} and {@code
 * follower.replication.throttled.rate} of the broker, and topics' lists {@code leader.replication.throttled.replicas} and
 * {@code follower.replication.throttled.replicas} of {@code partition:broker} pairs, or {@code *}.
 */
final class Throttles {
    private final int brokerId;
    private final Map<String, Long> ratesAtStart;
    private final MetadataImage image;
    private final Throttle leader = new Throttle("leader");
    private final Throttle follower = new Throttle("follower");

    Throttles(ReplicaSettings settings, MetadataImage image) {
        this.brokerId = settings.brokerId();
        this.ratesAtStart = settings.throttledRates();
        this.image = image;
    }

    /** Reads the rates anew. */
    void metadataChanged() {
        leader.readRate();
        follower.readRate();
    }

    /** Of what this broker sends to followers. */
    Throttle leader() {
        return leader;
    }

    /** Of what it fetches from leaders. */
    Throttle follower() {
        return follower;
    }

    /**
     * One side's: bytes a second, averaged over a second. What goes over is paid back before anything else passes, so that
     * one big batch can't be stuck for ever.
     */
    final class Throttle {
        private static final long UNLIMITED = Long.MAX_VALUE;

        private final String side;
        private long bytesPerSecond = UNLIMITED;
        private double credit;
        private long updatedMs;
        private double heldMs;

        private Throttle(String side) {
            this.side = side;
        }

        private void readRate() {
            String name = side + ".replication.throttled.rate";
            Map<String, String> own = image.settings("broker:" + brokerId);
            String rate = own.containsKey(name)
                    ? own.get(name)
                    : image.settings("broker:").get(name);
            bytesPerSecond = rate == null ? ratesAtStart.getOrDefault(name, UNLIMITED) : Long.parseLong(rate);
            credit = bytesPerSecond == UNLIMITED ? 0 : Math.min(credit, (double) bytesPerSecond);
        }

        /** Whether a replica gets nothing now. One in the ISR always does: others must not be made to leave it (KIP-73). */
        boolean holdsBack(PartitionRegistration partition, int replica, long nowMs) {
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

        /** Counts bytes that passed. */
        void passed(TopicPartition id, long bytes, long nowMs) {
            if (listed(id)) {
                refill(nowMs);
                credit -= bytesPerSecond == UNLIMITED ? 0 : (double) bytes;
            }
        }

        /** Milliseconds until throttled bytes may pass again; 0 if they may now. */
        long waitMs(long nowMs) {
            return exceeded(nowMs) ? (long) Math.ceil((1 - credit) * 1000.0 / (double) Math.max(1, bytesPerSecond)) : 0;
        }

        /** Milliseconds, in all, in which throttled bytes had to wait, whether or not there were any. */
        long heldMs(long nowMs) {
            refill(nowMs);
            return (long) heldMs;
        }

        private void refill(long nowMs) {
            if (bytesPerSecond != UNLIMITED) {
                double full = (double) bytesPerSecond;
                if (credit <= 0) {
                    heldMs += Math.min((double) (nowMs - updatedMs), -credit * 1000.0 / Math.max(1, full));
                }
                credit = Math.min(full, credit + full * ((double) (nowMs - updatedMs) / 1000.0));
            }
            updatedMs = nowMs;
        }
    }
}
