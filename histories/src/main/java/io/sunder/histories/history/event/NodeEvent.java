package io.sunder.histories.history.event;

import static io.sunder.histories.history.ContractJson.jsonName;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.sunder.histories.history.StrictJson.Minimum;
import io.sunder.histories.history.StrictJson.OmittedIfEmpty;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** An observer event about one node. An incarnation is one run of the node's process. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "state")
public sealed interface NodeEvent extends ObserverEvent {
    /** The {@code f} of the events. */
    String F = "node";

    @Minimum(0)
    int node();

    @JsonProperty(defaultValue = "\"node\"")
    Role role();

    /** Returns the role and the id, such as {@code broker-2}. */
    default String name() {
        return role() + "-" + node();
    }

    @Override
    default String f() {
        return F;
    }

    /** The role of a node. */
    enum Role {
        BROKER,
        CONTROLLER,
        SERVICE,
        /** The history does not say. */
        NODE;

        @Override
        public String toString() {
            return jsonName(this);
        }
    }

    /** Precedes the launch of an incarnation. */
    @JsonTypeName("started")
    record Started(
            int node, @JsonProperty(defaultValue = "-1") int incarnation, Role role) implements NodeEvent {}

    /**
     * Follows the end of an incarnation.
     *
     * @param cause empty if the exit is not to be checked
     * @param exception the last error in the node's log, which decides no verdict
     * @param starting whether it was a restarted broker that had not responded to any request yet
     */
    @JsonTypeName("exited")
    record Exited(
            int node,
            @JsonProperty(defaultValue = "-1") int incarnation,
            Role role,
            Optional<ExitCause> cause,
            OptionalInt status,
            Optional<String> exception,
            @OmittedIfEmpty boolean starting)
            implements NodeEvent {}

    /** A broker has reported one of its log directories as offline. */
    @JsonTypeName("log-dir-offline")
    record LogDirOffline(
            int node, Role role, String logDir, @Minimum(0) OptionalLong asOf) implements NodeEvent {}
}
