package io.sunder.broker.defect;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The planted defects. Each reproduces a real bug of a Kafka-like broker, and is a switch that is checked at the place
 * where the bug was. The id names the improvement proposal or issue that describes the bug. The anomaly is the one that
 * a client or a replica observer must detect when the right faults are injected. If records in the middle of a log are
 * replaced after consumers read them, the anomaly is {@code vanished-read}: the consumers saw a record that the final
 * read does not.
 */
public enum Defect {
    KIP_101(ProtocolEra.KIP_320, "lost-write", "KIP-101, KAFKA-1211", "a new follower truncates to its high watermark"),
    KIP_279(
            ProtocolEra.KIP_320,
            "vanished-read",
            "KIP-279, KAFKA-6361",
            "the leader responds to OffsetForLeaderEpoch with the start of the next larger epoch, even if its log"
                    + " lacks the requested epoch"),
    KAFKA_7164(
            ProtocolEra.KIP_320,
            "inconsistent-offsets",
            "KAFKA-7164",
            "a follower skips truncation when the leader id is unchanged, although the leader epoch has increased"),
    KAFKA_6880(
            ProtocolEra.KIP_320,
            "vanished-read",
            "KAFKA-6880, KIP-320",
            "the leader serves followers whose current leader epoch differs from its own"),
    KIP_320(
            ProtocolEra.KIP_595,
            "lost-write",
            "KIP-320, rejected design",
            "only the epoch of the last record is checked, not the follower's current leader epoch"),
    KAFKA_7415(
            ProtocolEra.KIP_320,
            "lost-write",
            "KAFKA-7415",
            "a new leader records the start offset of its epoch only when it appends the first record"),
    KAFKA_10706(
            ProtocolEra.KIP_595,
            "unavailable",
            "KAFKA-10706",
            "a truncation that removes no records leaves an empty epoch in the epoch cache, so the follower"
                    + " truncates forever"),
    KAFKA_7128(
            ProtocolEra.KIP_595,
            "lost-write",
            "KAFKA-7128",
            "a follower joins the ISR at the high watermark, even below the start offset of the leader's epoch"),
    KAFKA_13141(
            ProtocolEra.KIP_595,
            "lost-write",
            "KAFKA-13141",
            "the leader counts the offset of a diverging fetch as follower progress"),
    KAFKA_14704(
            ProtocolEra.KIP_595,
            "committed-truncation",
            "KAFKA-14704",
            "a diverging follower raises its high watermark before it truncates"),
    KAFKA_13207(
            ProtocolEra.KIP_595,
            "vanished-read",
            "KAFKA-13207",
            "a late diverging response truncates a partition that the fetcher no longer owns"),
    KAFKA_9835(
            ProtocolEra.KIP_595,
            "inconsistent-offsets",
            "KAFKA-9835, KAFKA-727",
            "consumers read up to the log end offset instead of the high watermark"),
    RP_14794(
            ProtocolEra.KIP_595,
            "vanished-read",
            "Redpanda 14794",
            "after a write with acks=1, consumers read up to the end of that write before it is replicated"),
    KIP_207(
            ProtocolEra.KIP_595,
            "end-offset-regression",
            "KIP-207, KAFKA-2334",
            "a new leader returns the latest offset before its high watermark has reached the start of its epoch"),
    KIP_903(
            ProtocolEra.KIP_595,
            "lost-write",
            "KIP-903, KAFKA-14139",
            "a delayed AlterPartition request adds a broker that restarted with an empty disk to the ISR"),
    KIP_841(
            ProtocolEra.KIP_595,
            "unavailable",
            "KIP-841, KAFKA-13916",
            "a fenced broker can join the ISR, and acknowledgements then wait for it"),
    KIP_966(
            ProtocolEra.KIP_595,
            "lost-write",
            "KIP-966, KAFKA-15586",
            "the last ISR member is re-elected although it lost unflushed data, and replicas that have the data truncate it"),
    KAFKA_13091(
            ProtocolEra.KIP_595,
            "unavailable",
            "KAFKA-13091",
            "the high watermark is not recomputed when the ISR shrinks"),
    RP_3003(
            ProtocolEra.KIP_595,
            "lost-write",
            "Redpanda 3003",
            "a leader that steps down acknowledges its pending writes"),
    RP_3039(
            ProtocolEra.KIP_595,
            "duplicate",
            "Redpanda 3039",
            "batches of an idempotent producer are not cached: a retry is rejected as out of order, and the records that the"
                    + " client then resends are stored twice"),
    KAFKA_9892(
            ProtocolEra.KIP_595,
            "duplicate",
            "KAFKA-9892, KAFKA-6003",
            "a restarted broker does not restore producer state from its logs, and stores retried batches twice"),
    KAFKA_9196(
            ProtocolEra.KIP_595,
            "inconsistent-offsets",
            "KAFKA-9196",
            "when a segment is rolled, consumers read up to its end before it is replicated"),
    RP_16146(
            ProtocolEra.KIP_595,
            "nonmonotonic-poll",
            "Redpanda 16146",
            "a fetch above the high watermark fails with OFFSET_OUT_OF_RANGE, and the consumer resets its position"),
    KAFKA_17754(
            ProtocolEra.KIP_595,
            "G1a",
            "KAFKA-17754, KIP-890",
            "the producer epoch is not bumped between transactions, so a delayed EndTxn ends the next transaction"),
    KAFKA_9807(
            ProtocolEra.KIP_595,
            "G1a",
            "KAFKA-9807, Redpanda 3036",
            "read_committed consumers read beyond the last stable offset, where transactions are still undecided"),
    RP_6018(
            ProtocolEra.KIP_595,
            "lost-write",
            "Redpanda 6018",
            "transactional writes are acknowledged before they are replicated, so a transaction can commit without them"),
    KAFKA_7190(
            ProtocolEra.KIP_595,
            "duplicate",
            "KAFKA-7190",
            "a producer's state is removed when the log start offset passes its last record, and its retry is stored"
                    + " twice"),
    KAFKA_5634(ProtocolEra.KIP_595, "lost-write", "KAFKA-5634", "retention deletes records above the high watermark"),
    KAFKA_10432(
            ProtocolEra.KIP_595,
            "lost-write",
            "KAFKA-10432",
            "epoch 0 is omitted when the leader epoch cache is rebuilt from the log after a crash"),
    KAFKA_10471(
            ProtocolEra.KIP_595,
            "replica-divergence",
            "KAFKA-10471",
            "log recovery after a crash does not verify batch checksums"),
    KAFKA_16541(
            ProtocolEra.KIP_595,
            "lost-write",
            "KAFKA-16541, KAFKA-15046",
            "the leader epoch cache is written to disk only on a clean shutdown");

    private final ProtocolEra era;
    private final String anomaly;
    private final String source;
    private final String description;

    Defect(ProtocolEra era, String anomaly, String source, String description) {
        this.era = era;
        this.anomaly = anomaly;
        this.source = source;
        this.description = description;
    }

    /** Returns the id accepted by {@code --defect}, such as {@code KIP-101}. */
    public String id() {
        return name().replace('_', '-');
    }

    /** Returns the latest protocol era that does not mask the defect. */
    public ProtocolEra era() {
        return era;
    }

    /**
     * Returns the anomaly that clients of a running cluster observe, as named in verdicts. A record that was read but
     * never acknowledged is detected through the other record that takes its offset. {@code unavailable} is not a
     * verdict anomaly: it means that a period without acknowledgements exceeded its limit.
     */
    public String anomaly() {
        return anomaly;
    }

    /** Returns the proposals or issues that describe the bug. */
    public String source() {
        return source;
    }

    /** Returns a one-line description of the incorrect behaviour. */
    public String description() {
        return description;
    }

    /** Returns the expected content of {@code defects.tsv}: id, era, anomaly, source and description of each defect. */
    static String catalogue() {
        return Arrays.stream(values())
                .map(d -> String.join("\t", d.id(), d.era.name(), d.anomaly, d.source, d.description) + "\n")
                .collect(Collectors.joining());
    }

    /**
     * Returns the defect with the given id, ignoring case.
     *
     * @throws IllegalArgumentException if there is no such defect; the message lists all ids
     */
    public static Defect parse(String id) {
        for (Defect defect : values()) {
            if (defect.id().equalsIgnoreCase(id)) {
                return defect;
            }
        }
        throw new IllegalArgumentException("unknown defect \"" + id + "\"; expected one of "
                + Arrays.stream(values()).map(Defect::id).collect(Collectors.joining(", ")));
    }
}
