package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.StrictJson.Minimum;
import java.util.OptionalLong;

/**
 * The value of an observer event about a change of a topic's {@code Contract} during a run. The events are listed in
 * {@code docs/contributing/contract/events.md}.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
public sealed interface ContractEvent extends ObserverEvent {
    /** The {@code f} of the events. */
    String F = "contract";

    /** Returns the name of the topic, which is the same for all its incarnations. */
    String topic();

    @Override
    default String f() {
        return F;
    }

    /** Returns a description for a timeline. */
    String describe();

    /**
     * The settings of a topic have changed, or are about to. Each broker may still use the earlier ones.
     *
     * @param contract the fields in which the new contract differs from the topic's contract in the header
     * @param notBeforeEvent all events below this index preceded the change; if empty, all before this event
     */
    @JsonTypeName("changed")
    @JsonPropertyOrder({"topic", "not-before", "contract"})
    record Changed(
            String topic,
            ContractOverrides contract,
            @JsonProperty("not-before") OptionalLong notBeforeEvent) implements ContractEvent {
        @Override
        public String describe() {
            return "the contract of " + topic + " becomes "
                    + (contract.isEmpty() ? "the initial one again" : contract.describe());
        }
    }

    /** A broker has applied the last change of a topic that precedes this event. */
    @JsonTypeName("applied")
    record Applied(String topic, @Minimum(0) int broker) implements ContractEvent {
        @Override
        public String describe() {
            return "broker " + broker + " has applied the settings of " + topic;
        }
    }
}
