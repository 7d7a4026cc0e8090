package io.sunder.harness.nemesis;

import io.sunder.harness.fault.Fault;
import java.util.Optional;
import java.util.function.Function;

/**
 * A generator of similar random faults, with the rules for its use. {@link FaultTemplates} lists the built-in ones.
 *
 * @param name a unique name, by which a hunt's corpus refers to the template
 * @param nemesisKind the {@code --nemesis} kind that includes it; the templates of one kind are equally likely
 * @param huntWeight its relative frequency among the short faults of a hunt; 0 if it is not one of them
 * @param backgroundPercent the percentage of a hunt's episodes that have it from start to end
 * @param traffic the episodes that it applies to
 * @param generator draws one fault, and depends on nothing but its argument
 */
public record FaultTemplate(
        String name,
        Optional<NemesisKind> nemesisKind,
        double huntWeight,
        int backgroundPercent,
        Traffic traffic,
        Function<FaultDraw, Fault> generator) {
    /** The client traffic that a fault needs. */
    public enum Traffic {
        ANY,
        /** Clients that use no coordinator. */
        PLAIN,
        /** Consumer groups or transactions. */
        COORDINATED,
        GROUPS,
        TXNS
    }
}
