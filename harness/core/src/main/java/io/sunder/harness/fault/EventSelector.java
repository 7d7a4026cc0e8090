package io.sunder.harness.fault;

import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.histories.trace.ProtocolEvent;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Selects a node by its role in the protocol event that triggers the fault. The trigger replaces it with an id. */
public record EventSelector(ProtocolEvent.Role role) implements Selector {
    static final String KEYWORD = "event";

    /** Returns the selector of the role with this keyword, if there is such a role. */
    static Optional<Selector> of(String keyword) {
        return Stream.of(ProtocolEvent.Role.values())
                .filter(role -> YamlValue.keyword(role).equals(keyword))
                .findFirst()
                .map(EventSelector::new);
    }

    /** Returns the roles that selectors refer to. */
    public static Set<ProtocolEvent.Role> rolesIn(List<Selector> selectors) {
        Set<ProtocolEvent.Role> roles = EnumSet.noneOf(ProtocolEvent.Role.class);
        for (Selector selector : selectors) {
            selector.mapEventRoles(role -> {
                roles.add(role);
                return new EventSelector(role);
            });
        }
        return roles;
    }

    @Override
    public List<Integer> resolve(Roles roles, RandomGenerator random) {
        return List.of();
    }

    @Override
    public Selector mapEventRoles(Function<ProtocolEvent.Role, Selector> replacement) {
        return replacement.apply(role);
    }

    @Override
    public String toString() {
        return KEYWORD + "(" + YamlValue.keyword(role) + ")";
    }
}
