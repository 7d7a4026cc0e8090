package io.sunder.histories.history;

import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Contract.Assignment;
import io.sunder.histories.history.Contract.CleanupPolicy;
import io.sunder.histories.history.Contract.Isolation;
import io.sunder.histories.history.Contract.RecordRetention;
import io.sunder.histories.history.Contract.RetentionLimits;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The guarantees that the effective configuration of a run gives for a topic. Written to the history header and to the
 * verdict.
 *
 * @param acks the acknowledgements that producers waited for
 * @param idempotence whether producers were effectively idempotent (a conflicting setting silently disables it)
 * @param isolation the isolation level of the consumers
 * @param uncleanLeaderElection whether the topic allows a replica outside the ISR to become leader
 * @param minInsyncReplicas the minimum ISR size for acks=all, at least 1
 * @param replicationFactor the number of replicas of each partition, at least 1
 * @param cleanupPolicy how the topic discards old records
 * @param retention whether the oldest records may be deleted during the run
 * @param assignment how partitions were assigned to consumers
 * @param followerReads whether consumers may fetch from followers
 * @param retries whether producers automatically retry unacknowledged sends; required for idempotence
 * @param eligibleLeaderReplicas whether replicas that leave an ISR below its minimum size remain eligible to lead
 *     (KIP-966); otherwise only the last ISR member preserves acknowledged records
 * @param retentionLimits the settings against which {@link RecordRetention#LIMITED} retention is measured; if they are
 *     unknown, any prefix of the log may be deleted
 * @param orderedSends whether a producer writes overlapping sends in the order of their invocation, as Kafka's does
 * @param lifetimes the times before which the log cleaner removes nothing, and producer ids and offsets do not expire
 * @param resetsToEarliest whether a member of a consumer group starts at the log start offset if the group has no
 *     offset
 * @param deliveryCountLimit the number of delivery attempts after which a share group archives a record
 * @param flushMessages the topic's {@code flush.messages}, at least 1; or {@link #NEVER_FLUSHED}
 * @param clientTraits what the clients are known to do apart from their settings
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
        boolean eligibleLeaderReplicas,
        Optional<RetentionLimits> retentionLimits,
        boolean orderedSends,
        Lifetimes lifetimes,
        boolean resetsToEarliest,
        int deliveryCountLimit,
        long flushMessages,
        Set<ClientTrait> clientTraits) {
    /** Kafka's default {@code group.share.delivery.count.limit}. */
    public static final int DEFAULT_DELIVERY_COUNT_LIMIT = 5;

    /** Kafka's default {@code flush.messages}, with which no append waits for an fsync. */
    public static final long NEVER_FLUSHED = Long.MAX_VALUE;

    public Contract {
        clientTraits = Set.copyOf(clientTraits);
        if (minInsyncReplicas < 1 || replicationFactor < 1) {
            throw new IllegalArgumentException("min-insync-replicas and replication-factor must be at least 1, got "
                    + minInsyncReplicas + " and " + replicationFactor);
        }
        if (deliveryCountLimit < 1) {
            throw new IllegalArgumentException("delivery-count-limit must be at least 1, got " + deliveryCountLimit);
        }
        if (flushMessages < 1) {
            throw new IllegalArgumentException("flush-messages must be at least 1, got " + flushMessages);
        }
        if (retention == RecordRetention.UNLIMITED) {
            retentionLimits = Optional.empty();
        }
        if (cleanupPolicy != CleanupPolicy.COMPACT) {
            lifetimes = lifetimes.withCompaction(0, 0);
        }
    }

    /** Creates a contract whose retention settings are unknown, and whose producers order their sends. */
    public Contract(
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
        this(
                acks,
                idempotence,
                isolation,
                uncleanLeaderElection,
                minInsyncReplicas,
                replicationFactor,
                cleanupPolicy,
                retention,
                assignment,
                followerReads,
                retries,
                eligibleLeaderReplicas,
                Optional.empty(),
                true,
                Lifetimes.DEFAULT,
                false,
                DEFAULT_DELIVERY_COUNT_LIMIT,
                NEVER_FLUSHED,
                Set.of());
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

    public Contract withOrderedSends(boolean value) {
        return ContractJson.read(ContractJson.write(this).put(ContractJson.ORDERED_SENDS, value), this);
    }

    public Contract withLifetimes(Lifetimes value) {
        return ContractJson.read(ContractJson.write(value, ContractJson.write(this)), this);
    }

    public Contract withResetsToEarliest(boolean value) {
        return ContractJson.read(ContractJson.write(this).put(ContractJson.RESETS_TO_EARLIEST, value), this);
    }

    public Contract withDeliveryCountLimit(int value) {
        return ContractJson.read(ContractJson.write(this).put(ContractJson.DELIVERY_COUNT_LIMIT, value), this);
    }

    public Contract withFlushMessages(long value) {
        return ContractJson.read(ContractJson.write(this).put(ContractJson.FLUSH_MESSAGES, value), this);
    }

    public Contract withEligibleLeaderReplicas(boolean value) {
        return ContractJson.read(ContractJson.write(this).put("eligible-leader-replicas", value), this);
    }

    public Contract with(ClientTrait trait) {
        return ContractJson.read(ContractJson.write(this).put(trait.json(), true), this);
    }

    public boolean has(ClientTrait trait) {
        return clientTraits.contains(trait);
    }

    /** Returns {@code min.insync.replicas} as a leader applies it: at most the replication factor. */
    public int effectiveMinIsr() {
        return Math.min(minInsyncReplicas, replicationFactor);
    }

    /** Returns the contract of a run that switches between this one and another: the weaker of each topic setting. */
    public Contract orWeaker(Contract other) {
        return new Contract(
                acks,
                idempotence,
                isolation,
                uncleanLeaderElection || other.uncleanLeaderElection,
                replicationFactor == other.replicationFactor
                        ? Math.min(minInsyncReplicas, other.minInsyncReplicas)
                        : Math.min(effectiveMinIsr(), other.effectiveMinIsr()),
                Math.max(replicationFactor, other.replicationFactor),
                other.cleanupPolicy == CleanupPolicy.COMPACT ? CleanupPolicy.COMPACT : cleanupPolicy,
                other.retention == RecordRetention.LIMITED ? RecordRetention.LIMITED : retention,
                assignment,
                followerReads,
                retries,
                eligibleLeaderReplicas,
                weakerLimits(other),
                orderedSends,
                weakerLifetimes(other),
                resetsToEarliest,
                deliveryCountLimit,
                Math.max(flushMessages, other.flushMessages),
                clientTraits);
    }

    /** The times of the log cleaner count only in a contract with compaction. */
    private Lifetimes weakerLifetimes(Contract other) {
        Lifetimes shorter = lifetimes.orWeaker(other.lifetimes);
        Lifetimes compacted = cleanupPolicy == CleanupPolicy.COMPACT ? lifetimes : other.lifetimes;
        return cleanupPolicy == other.cleanupPolicy
                ? shorter
                : shorter.withCompaction(compacted.tombstoneMs(), compacted.uncompactedMs());
    }

    private Optional<RetentionLimits> weakerLimits(Contract other) {
        if (retention == RecordRetention.UNLIMITED) {
            return other.retentionLimits;
        }
        if (other.retention == RecordRetention.UNLIMITED) {
            return retentionLimits;
        }
        return retentionLimits.flatMap(limits -> other.retentionLimits.map(limits::orWeaker));
    }

    /**
     * The settings that determine when retention may delete a record.
     *
     * @param retentionMs the topic's {@code retention.ms}, or {@link #NO_LIMIT}
     * @param retentionBytes the topic's {@code retention.bytes}, or {@link #NO_LIMIT}
     * @param maxRecordBytes the maximum size of one record in the log, including the overhead of its batch
     */
    public record RetentionLimits(long retentionMs, long retentionBytes, long maxRecordBytes) {
        /** The value of a setting that never deletes a record, as in Kafka. */
        public static final long NO_LIMIT = -1;

        /** Kafka's default {@code max.message.bytes}, which applies if the size of the records is unknown. */
        public static final long DEFAULT_MAX_RECORD_BYTES = 1_048_588;

        public RetentionLimits {
            if (maxRecordBytes < 1) {
                throw new IllegalArgumentException("max-record-bytes must be at least 1, got " + maxRecordBytes);
            }
            retentionMs = Math.max(NO_LIMIT, retentionMs);
            retentionBytes = Math.max(NO_LIMIT, retentionBytes);
        }

        /**
         * Returns whether {@code retention.bytes} may delete a record that at most this many records and markers
         * follow. Kafka deletes a segment only if the rest of the log still has that size
         * (UnifiedLog.deleteRetentionSizeBreachedSegments).
         */
        public boolean mayDeleteBySize(long maxLaterEntries) {
            long requiredEntries = -Math.floorDiv(-retentionBytes, maxRecordBytes);
            return retentionBytes != NO_LIMIT && maxLaterEntries >= requiredEntries;
        }

        /** Returns limits that permit every deletion that these or the other limits permit. */
        RetentionLimits orWeaker(RetentionLimits other) {
            return new RetentionLimits(
                    lower(retentionMs, other.retentionMs),
                    lower(retentionBytes, other.retentionBytes),
                    Math.max(maxRecordBytes, other.maxRecordBytes));
        }

        private static long lower(long limit, long other) {
            return limit == NO_LIMIT || other == NO_LIMIT ? Math.max(limit, other) : Math.min(limit, other);
        }
    }

    /** The producer's {@code acks} setting, from the weakest to the strongest. */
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
