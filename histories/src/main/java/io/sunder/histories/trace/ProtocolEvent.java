package io.sunder.histories.trace;

import io.sunder.histories.history.InstanceNames;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A step of the protocol that an entry of the trace shows. {@link ProtocolEvents} derives them.
 *
 * @param api the API of the message; empty for a change of the metadata
 * @param partition empty if the event concerns no partition
 * @param error the error of a response, or else of its partition; {@value MessageBody#NO_ERROR} without one
 * @param nodes the ids of the nodes and {@linkplain InstanceNames instances} that take part; a role is absent if
 *     another client has it, or no node
 */
public record ProtocolEvent(Kind kind, String api, String partition, String error, Map<Role, Integer> nodes) {
    public ProtocolEvent {
        nodes = Map.copyOf(nodes);
    }

    /** The part that a node plays in an event. */
    public enum Role {
        SENDER,
        RECEIVER,
        /** The leader of the partition after the event. */
        LEADER,
        /** The broker that the event is about; see each {@link Kind}. */
        BROKER
    }

    /** The types of event. */
    public enum Kind {
        REQUEST(Role.SENDER, Role.RECEIVER),
        RESPONSE(Role.SENDER, Role.RECEIVER),
        /** A Fetch response has a diverging epoch, which instructs the broker to truncate its log. */
        TRUNCATION(Role.values()),
        /** An AlterPartition request proposes to remove the broker from an ISR. */
        ISR_SHRINK_REQUEST(Role.values()),
        /** An AlterPartition request proposes to add the broker to an ISR. */
        ISR_EXPAND_REQUEST(Role.values()),
        /** A partition has a new leader. The broker is its previous leader. */
        ELECTION(Role.LEADER, Role.BROKER),
        ISR_SHRINK(Role.LEADER, Role.BROKER),
        ISR_EXPAND(Role.LEADER, Role.BROKER),
        /** The broker has a new broker epoch. */
        REGISTRATION(Role.BROKER),
        FENCING(Role.BROKER),
        UNFENCING(Role.BROKER);

        @SuppressWarnings("ImmutableEnumChecker") // the set is unmodifiable
        private final Set<Role> roles;

        Kind(Role... roles) {
            this.roles = Collections.unmodifiableSet(EnumSet.copyOf(List.of(roles)));
        }

        /** Returns the roles that events of this kind can have. */
        public Set<Role> roles() {
            return roles;
        }

        /** Returns whether the event is a message on a link. Otherwise it is a committed change of the metadata. */
        public boolean isMessage() {
            return roles.contains(Role.SENDER);
        }

        /** Returns whether the event is recognized only if the metadata log can be followed. */
        public boolean needsMetadata() {
            return !isMessage() || this == ISR_SHRINK_REQUEST || this == ISR_EXPAND_REQUEST;
        }

        /** Returns the name in scenarios, such as {@code isr-shrink}. */
        public String keyword() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Describes the event, as in {@code election of orders-0 (leader 2, broker 1)}. */
    public String describe() {
        String roles = Stream.of(Role.values())
                .filter(nodes::containsKey)
                .map(role -> role.name().toLowerCase(Locale.ROOT) + " "
                        + InstanceNames.nameOfId(Objects.requireNonNull(nodes.get(role))))
                .collect(Collectors.joining(", ", " (", ")"));
        boolean plainMessage = kind == Kind.REQUEST || kind == Kind.RESPONSE;
        return (plainMessage ? api + " " : "")
                + kind.keyword()
                + (partition.isEmpty() ? "" : " of " + partition)
                + (error.equals(MessageBody.NO_ERROR) ? "" : " with " + error)
                + (nodes.isEmpty() ? "" : roles);
    }
}
