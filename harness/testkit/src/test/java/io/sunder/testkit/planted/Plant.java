package io.sunder.testkit.planted;

import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * One place at which a violation can be planted in a partition.
 *
 * @param forbidden whether the evidence in the edited history rules out every legal explanation
 */
record Plant(String place, BooleanSupplier forbidden, Consumer<PartitionEditor> edit) {
    /** Returns a plant that no election, fault or delay can explain. */
    static Plant alwaysForbidden(String place, Consumer<PartitionEditor> edit) {
        return new Plant(place, () -> true, edit);
    }
}
