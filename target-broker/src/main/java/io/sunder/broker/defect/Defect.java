package io.sunder.broker.defect;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The planted defects. Each reproduces a real bug of a Kafka-like broker, and is a switch that is checked at the place
 * where the bug was. The id names the improvement proposal or issue that describes the bug.
 *
 * <p>The resource {@code defects.tsv} in this package, which the harness reads, describes each defect on one line: id,
 * era, anomaly, step, source and incorrect behaviour. The anomaly is the one that clients or a replica observer must
 * detect when the right faults are injected. It is {@code vanished-read} if records are replaced after consumers read
 * them; a record that was read but never acknowledged is detected through the other record that takes its offset.
 * {@code unavailable} needs a scenario with {@code max-unavailable}. The step is the invariant of replication that the
 * defect breaks in its scenario, or {@code -}.
 */
public enum Defect {
    KIP_101(ProtocolEra.KIP_320),
    KIP_279(ProtocolEra.KIP_320),
    KAFKA_7164(ProtocolEra.KIP_320),
    KAFKA_6880(ProtocolEra.KIP_320),
    KIP_320(ProtocolEra.KIP_595),
    KAFKA_7415(ProtocolEra.KIP_320),
    KAFKA_10706(ProtocolEra.KIP_595),
    KAFKA_7128(ProtocolEra.KIP_595),
    KAFKA_13141(ProtocolEra.KIP_595),
    KAFKA_14704(ProtocolEra.KIP_595),
    KAFKA_13207(ProtocolEra.KIP_595),
    KAFKA_9835(ProtocolEra.KIP_595),
    RP_14794(ProtocolEra.KIP_595),
    KIP_207(ProtocolEra.KIP_595),
    KIP_903(ProtocolEra.KIP_595),
    KIP_841(ProtocolEra.KIP_595),
    KIP_966(ProtocolEra.KIP_595),
    KAFKA_13091(ProtocolEra.KIP_595),
    RP_3003(ProtocolEra.KIP_595),
    RP_3039(ProtocolEra.KIP_595),
    KAFKA_9892(ProtocolEra.KIP_595),
    KAFKA_9196(ProtocolEra.KIP_595),
    RP_16146(ProtocolEra.KIP_595),
    KAFKA_7190(ProtocolEra.KIP_595),
    KAFKA_5634(ProtocolEra.KIP_595),
    KAFKA_10432(ProtocolEra.KIP_595),
    KAFKA_10471(ProtocolEra.KIP_595),
    KAFKA_16541(ProtocolEra.KIP_595);

    private final ProtocolEra era;

    Defect(ProtocolEra era) {
        this.era = era;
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
