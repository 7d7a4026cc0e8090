package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.sunder.histories.history.StrictJson.Minimum;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import io.sunder.histories.history.TargetText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A phase of a fault. Its {@code f} is the fault's kind, such as {@code blackhole}. A {@code witness} is evidence that
 * the fault took effect, and an {@code error} says why it could not be injected or healed.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "phase")
public sealed interface FaultEvent extends NemesisEvent {
    /** Returns the name that pairs the phases of a fault. */
    String id();

    /** Returns the links, nodes or partitions, such as {@code 2>1} or {@code broker-2}. */
    List<String> targets();

    /** Returns whether the fault preceded the workload, so that the event was recorded later than it occurred. */
    @OmittedIfEmpty
    boolean atStart();

    /** Returns whether a run can be valid although the fault had no effect. */
    @OmittedIfEmpty
    boolean optional();

    /** Precedes the injection. {@code trigger} describes the condition that the fault had waited for. */
    @JsonTypeName("begin")
    record Begun(
            String f,
            String id,
            List<String> targets,
            boolean optional,
            FaultEffects effects,
            Optional<Wording> wording,
            Optional<String> trigger,
            Optional<String> witness,
            Optional<String> error,
            boolean atStart)
            implements FaultEvent {}

    /** Follows the first sign that the fault has taken effect. */
    @JsonTypeName("witness")
    record Witnessed(String f, String id, List<String> targets, boolean optional, String witness, boolean atStart)
            implements FaultEvent {}

    /**
     * Follows the heal.
     *
     * @param note why the fault had no effect
     * @param healInvoked all events below this index preceded the first attempt to heal
     * @param overrun present if a slow injection or heal has prolonged the fault
     */
    @JsonTypeName("end")
    record Ended(
            String f,
            String id,
            List<String> targets,
            boolean optional,
            Optional<String> witness,
            Optional<String> note,
            Optional<String> error,
            Optional<ErrorSource> errorSource,
            @Minimum(0) OptionalLong healInvoked,
            Optional<Overrun> overrun,
            boolean atStart)
            implements FaultEvent {}

    /** The time for which a fault was to last, and the longer time from its injection to the end of its heal. */
    record Overrun(@Minimum(0) long askedMs, @Minimum(0) long lastedMs) {}

    /** What a timeline says when a fault is injected, and when it is healed unless that undoes nothing. */
    record Wording(String injected, Optional<String> healed) {
        /** Returns the templates for a kind of fault that has none of its own. */
        public static Wording ofKind(String kind) {
            return new Wording(kind + " begins on {targets}", Optional.of(kind + " ends on {targets}"));
        }

        /** Treats both sentences as templates, and {@linkplain TargetText#fill completes} them. */
        public Wording filled(List<String> targets, Map<?, ?> settings) {
            return new Wording(
                    TargetText.fill(injected, targets, settings),
                    healed.map(text -> TargetText.fill(text, targets, settings)));
        }
    }

    /** The cause of a failed heal, if it is not the harness. */
    enum ErrorSource {
        /** The cluster failed an administrative request. */
        CLUSTER
    }
}
