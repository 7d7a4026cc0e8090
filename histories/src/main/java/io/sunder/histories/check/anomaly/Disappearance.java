package io.sunder.histories.check.anomaly;

import io.sunder.histories.check.rule.Ruling;
import java.util.function.Supplier;

/**
 * The evidence that a record is not at its offset, and the rulings on that.
 *
 * @param deletion the ruling on its removal by the cleanup policy or on request
 * @param ruling the ruling on its removal for any reason
 * @param event index of the event that shows it missing
 * @param detail describes the evidence, as a clause
 */
record Disappearance(Basis basis, Ruling deletion, Ruling ruling, long event, Supplier<String> detail) {
    /** The kind of evidence, which also decides under which anomaly the record is listed. */
    enum Basis {
        /** The topic is gone. */
        WHOLE_LOG,
        /** Consumers later read another record at its offset. */
        REPLACED,
        /** Another record had its offset too, and is the one that stayed. The conflict is listed in its place. */
        CONFLICT,
        /** A reader has passed its offset, or the log ended before it. */
        PASSED,
        /** One continuing reader skipped it after others had received it. The skip is listed in its place. */
        SKIPPED_ONCE,
        /** It had been read, and the final read ended before it. An open transaction may hide it. */
        HELD_BACK
    }

    /** Returns the evidence of a loss that no deletion can explain. */
    static Disappearance loss(Basis basis, Ruling ruling, long event, Supplier<String> detail) {
        return new Disappearance(basis, Ruling.FORBIDDEN, ruling, event, detail);
    }
}
