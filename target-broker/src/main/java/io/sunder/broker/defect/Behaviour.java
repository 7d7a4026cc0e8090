package io.sunder.broker.defect;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The replication protocol era and the planted defects of a broker or controller.
 *
 * @param era the replication protocol
 * @param defects the enabled defects; normally empty
 */
public record Behaviour(ProtocolEra era, Set<Defect> defects) {
    /** Copies the set. */
    public Behaviour {
        EnumSet<Defect> copy = EnumSet.noneOf(Defect.class);
        copy.addAll(defects);
        defects = Collections.unmodifiableSet(copy);
    }

    /** Returns the latest protocol with no defects. */
    public static Behaviour correct() {
        return of(List.of());
    }

    /** Enables the given defects in the latest era that exposes all of them. Later eras mask some defects. */
    public static Behaviour of(Collection<Defect> defects) {
        ProtocolEra era =
                defects.stream().map(Defect::era).min(Comparator.naturalOrder()).orElse(ProtocolEra.KIP_595);
        return new Behaviour(era, Set.copyOf(defects));
    }

    /** Returns whether the defect is enabled. */
    public boolean has(Defect defect) {
        return defects.contains(defect);
    }

    /** Returns whether leaders and followers in different leader epochs fence each other (KIP-320). */
    public boolean fencesFollowers() {
        return era.fencesByEpoch() && !has(Defect.KAFKA_6880) && !has(Defect.KIP_320);
    }

    /**
     * Returns whether a log accepts batches with a leader epoch older than its latest. Kafka's log always does. This
     * log does so only where that is needed to expose the data loss of the truncation rules before KIP-320.
     */
    public boolean acceptsOlderEpochs() {
        Set<Defect> affected = Set.of(Defect.KIP_279, Defect.KAFKA_6880, Defect.KAFKA_7164, Defect.KIP_320);
        return era.compareTo(ProtocolEra.KIP_279) < 0 || !Collections.disjoint(defects, affected);
    }
}
