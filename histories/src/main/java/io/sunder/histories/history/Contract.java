package io.sunder.histories.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import java.util.Locale;

/**
 * The guarantees of a run's effective configuration. Written to the history header and to the verdict.
 *
 * @param acks the acknowledgements that producers waited for
 * @param idempotence whether producers were effectively idempotent (a conflicting setting silently disables it)
 * @param isolation the isolation level of the consumers
 * @param uncleanLeaderElection whether the topics allow a replica outside the ISR to become leader
 * @param minInsyncReplicas the minimum ISR size for acks=all, at least 1
 * @param replicationFactor the number of replicas of each partition, at least 1
 * @param cleanupPolicy how the topics discard old records
 * @param retention whether the oldest records may be deleted during the run
 * @param assignment how partitions were assigned to consumers
 * @param followerReads whether consumers may fetch from followers
 * @param retries whether producers automatically retry unacknowledged sends; required for idempotence
 * @param eligibleLeaderReplicas whether replicas that leave an ISR below its minimum size remain eligible to lead
 *     (KIP-966); otherwise only the last ISR member preserves acknowledged records
 */
public record Contract(
        Acks acks,
        boolean idempotence,
        Isolation isolation,
        boolean uncleanLeaderElection,
        int minInsyncReplicas,
        int replicationFactor,
        CleanupPolicy cleanupPolicy,
        RecordRetention retention,
        Assignment assignment,
        boolean followerReads,
        boolean retries,
        boolean eligibleLeaderReplicas) {

    public Contract {
        if (minInsyncReplicas < 1 || replicationFactor < 1) {
            throw new IllegalArgumentException("min-insync-replicas and replication-factor must be at least 1, got "
                    + minInsyncReplicas + " and " + replicationFactor);
        }
    }

    /**
     * Returns the default for a history without a contract: acks=all, idempotence, read_committed, no unclean election,
     * no deletion, manual assignment, no follower reads, and eligible leader replicas.
     */
    public static Contract strictest() {
        return new Contract(
                Acks.ALL,
                true,
                Isolation.READ_COMMITTED,
                false,
                2,
                3,
                CleanupPolicy.DELETE,
                RecordRetention.UNLIMITED,
                Assignment.ASSIGN,
                false,
                true,
                true);
    }

    public Contract withAcks(Acks value) {
        return ContractJson.read(ContractJson.write(this).put("acks", value.json()), this);
    }

    public Contract withoutRetries() {
        return ContractJson.read(ContractJson.write(this).put("retries", false), this);
    }

    public Contract withEligibleLeaderReplicas(boolean value) {
        return ContractJson.read(ContractJson.write(this).put("eligible-leader-replicas", value), this);
    }

    /** Returns the contract of a run that switches between this one and another: the weaker of each topic setting. */
    public Contract orWeaker(Contract other) {
        return new Contract(
                acks,
                idempotence,
                isolation,
                uncleanLeaderElection || other.uncleanLeaderElection,
                Math.min(minInsyncReplicas, other.minInsyncReplicas),
                replicationFactor,
                other.cleanupPolicy == CleanupPolicy.COMPACT ? CleanupPolicy.COMPACT : cleanupPolicy,
                other.retention == RecordRetention.LIMITED ? RecordRetention.LIMITED : retention,
                assignment,
                followerReads,
                retries,
                eligibleLeaderReplicas);
    }

    /** The producer's {@code acks} setting. */
    public enum Acks {
        /** No acknowledgement: a send completes as soon as it is transmitted. */
        NONE("0"),
        /** Only the leader acknowledges. */
        LEADER("1"),
        /** All in-sync replicas acknowledge. */
        ALL("all");

        private final String json;

        Acks(String json) {
            this.json = json;
        }

        /** Returns the name in files and in the producer configuration: {@code 0}, {@code 1} or {@code all}. */
        public String json() {
            return json;
        }
    }

    /** How partitions are assigned to consumers. */
    public enum Assignment {
        /** Manual assignment: a consumer's partitions and position change only at its own request. */
        ASSIGN,
        /** A consumer group assigns the partitions. A rebalance can move a consumer's position at any time. */
        SUBSCRIBE,
        /**
         * A share group (KIP-932): members receive records of one partition concurrently, in any order, possibly
         * repeatedly.
         */
        SHARE;

        /** Returns the name used in files. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The topic's {@code cleanup.policy}. */
    public enum CleanupPolicy {
        /** Entire segments are deleted, oldest first, subject to {@link RecordRetention}. */
        DELETE,
        /** Older records with the same record key can be removed anywhere in the log. */
        COMPACT;

        /** Returns the name used in files and in the topic configuration. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The consumer's {@code isolation.level}. */
    public enum Isolation {
        READ_COMMITTED,
        READ_UNCOMMITTED;

        /** Returns the name used in files and in the consumer configuration. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether the oldest records may be deleted during a run. */
    public enum RecordRetention {
        UNLIMITED,
        LIMITED;

        /** Returns the name used in files. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
