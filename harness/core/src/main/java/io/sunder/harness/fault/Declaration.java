package io.sunder.harness.fault;

import java.util.List;
import java.util.stream.Stream;

/**
 * What central code knows about a fault before it is injected.
 *
 * @param requirements what the target and the runtime must offer, besides what the fault's {@link FaultKind} says
 * @param effects everything that the fault may do. An injection with another effect is refused.
 * @param privileges what the fault does outside its run's nodes, links and topics. The user must trust these.
 */
public record Declaration(List<Requirement> requirements, PossibleEffects effects, List<Privilege> privileges) {
    public Declaration {
        requirements = List.copyOf(requirements);
        privileges = List.copyOf(privileges);
    }

    /** Declares a fault that needs no privilege, because it affects only the nodes, links and topics of its run. */
    public static Declaration confined(PossibleEffects effects, Requirement... requirements) {
        return new Declaration(List.of(requirements), effects, List.of());
    }

    /** Returns the requirements of one type. */
    public <T extends Requirement> Stream<T> requirements(Class<T> type) {
        return requirements.stream().filter(type::isInstance).map(type::cast);
    }
}
