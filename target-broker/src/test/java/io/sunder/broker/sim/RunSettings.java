package io.sunder.broker.sim;

import io.sunder.histories.history.Contract.Acks;
import java.util.List;
import java.util.Random;

/**
 * The cluster and client settings of a {@link RecordedRun}.
 *
 * @param eligibleLeaders whether the controller tracks eligible leader replicas (KIP-966), as Kafka does since 4.1
 * @param acks the setting of each producer, weakest first
 */
record RunSettings(
        World.Options cluster,
        boolean eligibleLeaders,
        List<Acks> acks,
        boolean idempotence,
        boolean retries,
        boolean followerReads,
        boolean readCommitted) {
    private static final List<List<Acks>> ACKS = List.of(
            List.of(Acks.ALL, Acks.ALL),
            List.of(Acks.ALL, Acks.ALL),
            List.of(Acks.ALL, Acks.ALL),
            List.of(Acks.LEADER, Acks.LEADER),
            List.of(Acks.LEADER, Acks.ALL),
            List.of(Acks.NONE, Acks.NONE),
            List.of(Acks.NONE, Acks.LEADER, Acks.ALL));

    static RunSettings draw(Random random) {
        int brokers = random.nextInt(4) > 0 ? 3 : 2 + 2 * random.nextInt(2);
        int minInsync = Math.min(brokers, List.of(1, 2, 2, 3).get(random.nextInt(4)));
        boolean unclean = random.nextInt(3) == 0;
        int fetchBytes = random.nextBoolean() ? World.ALL_BYTES : 100;
        World.Options cluster = new World.Options(brokers, minInsync, unclean, 300, 400, 20, fetchBytes);
        List<Acks> acks = ACKS.get(random.nextInt(ACKS.size()));
        boolean retries = random.nextInt(4) > 0;
        boolean idempotence = acks.get(0) == Acks.ALL && retries && random.nextInt(4) > 0;
        return new RunSettings(
                cluster,
                random.nextInt(4) > 0,
                acks,
                idempotence,
                retries,
                random.nextInt(3) == 0,
                random.nextBoolean());
    }

    boolean mixedAcks() {
        return acks.stream().distinct().count() > 1;
    }

    /** Returns the {@code contract} of the history header. It has the weakest {@code acks} of all producers. */
    String contractJson() {
        return "{\"acks\":\"" + acks.get(0).json() + "\",\"idempotence\":" + idempotence
                + ",\"isolation\":\"" + (readCommitted ? "read_committed" : "read_uncommitted")
                + "\",\"unclean-leader-election\":" + cluster.uncleanElection()
                + ",\"min-insync-replicas\":" + cluster.minInsync()
                + ",\"replication-factor\":" + cluster.brokers()
                + ",\"follower-reads\":" + followerReads
                + ",\"retries\":" + retries
                + ",\"eligible-leader-replicas\":" + eligibleLeaders + "}";
    }
}
