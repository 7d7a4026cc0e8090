package io.sunder.harness.diagnosis;

import static io.sunder.histories.verdict.AnomalyKind.COMMITTED_TRUNCATION;
import static io.sunder.histories.verdict.AnomalyKind.END_OFFSET_REGRESSION;
import static io.sunder.histories.verdict.AnomalyKind.HIGH_WATERMARK_REGRESSION;
import static io.sunder.histories.verdict.AnomalyKind.INCONSISTENT_OFFSETS;
import static io.sunder.histories.verdict.AnomalyKind.LOST_WRITE;
import static io.sunder.histories.verdict.AnomalyKind.NONMONOTONIC_POLL;
import static io.sunder.histories.verdict.AnomalyKind.POLL_SKIP;
import static io.sunder.histories.verdict.AnomalyKind.STALE_END_OFFSET;
import static io.sunder.histories.verdict.AnomalyKind.TORN_TXN;
import static io.sunder.histories.verdict.AnomalyKind.VANISHED_READ;

import io.sunder.histories.verdict.AnomalyKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bug of released Kafka that Sunder recognizes.
 *
 * @param ticket its name in reports: a ticket, or a page in {@code docs/findings}
 * @param about one sentence
 * @param versions the affected releases, such as {@code 4.0.0..4.4.0}. The range ends with the newest release that was
 *     tested, so that a later one is examined again
 * @param anomalies the anomalies that it can cause
 */
public record KnownBug(String ticket, String about, String versions, Set<AnomalyKind> anomalies) {
    /** What clients and reads of replicas show after a replica has lost committed records. */
    public static final Set<AnomalyKind> LOST_RECORDS = Set.of(
            LOST_WRITE,
            VANISHED_READ,
            INCONSISTENT_OFFSETS,
            TORN_TXN,
            POLL_SKIP,
            NONMONOTONIC_POLL,
            END_OFFSET_REGRESSION,
            STALE_END_OFFSET,
            HIGH_WATERMARK_REGRESSION,
            COMMITTED_TRUNCATION);

    public KnownBug {
        anomalies = Set.copyOf(anomalies);
    }

    public KnownBug(String ticket, String about, String versions, AnomalyKind... anomalies) {
        this(ticket, about, versions, Set.of(anomalies));
    }

    /** Returns the affected versions by the name of the program. */
    public Map<String, List<VersionRange>> affectedVersions() {
        return Map.of("kafka", List.of(new VersionRange(versions)));
    }

    /** Returns a copy that can also cause other anomalies. */
    public KnownBug and(Set<AnomalyKind> more) {
        return new KnownBug(
                ticket,
                about,
                versions,
                Stream.concat(anomalies.stream(), more.stream()).collect(Collectors.toSet()));
    }
}
