package io.sunder.histories.history.event;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.sunder.histories.history.EventType;
import java.util.List;

/**
 * The value of an observer event about the controller quorum or the cluster's metadata. The events are listed in
 * {@code docs/contributing/contract/events.md}. Controllers have Sunder's ids, from 101.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
public sealed interface QuorumEvent extends ObserverEvent {
    /** The {@code f} of the events. */
    String F = "quorum";

    @Override
    default String f() {
        return F;
    }

    /** Returns a description for a timeline. */
    String describe();

    /** A voter set in the committed metadata log, and the offset from which it applies. */
    @JsonTypeName("voters")
    record CommittedVoterSet(long offset, List<Integer> voters) implements QuorumEvent {
        public CommittedVoterSet {
            voters = voters.stream().sorted().toList();
        }

        @Override
        public String describe() {
            return "the voters " + voters + " are committed at offset " + offset;
        }
    }

    /**
     * The voter set that a leader reported while its whole log was committed. All voter sets in that log were recorded
     * before this event.
     */
    @JsonTypeName("leader")
    record LeaderVoterSet(int controller, int epoch, List<Integer> voters) implements QuorumEvent {
        public LeaderVoterSet {
            voters = voters.stream().sorted().toList();
        }

        @Override
        public String describe() {
            return "controller " + controller + " leads epoch " + epoch + " with the voters " + voters;
        }
    }

    /** The invocation or the completion of one request that creates and deletes keys. No key is created twice. */
    @JsonTypeName("write")
    record MetadataWrite(
            EventType type,
            int controller,
            @JsonProperty("create") List<Integer> created,
            @JsonProperty("delete") List<Integer> deleted)
            implements QuorumEvent {
        public MetadataWrite {
            created = List.copyOf(created);
            deleted = List.copyOf(deleted);
        }

        /** Returns the completion of this invocation. */
        public MetadataWrite completed(EventType outcome) {
            return new MetadataWrite(outcome, controller, created, deleted);
        }

        @Override
        public String describe() {
            return type.json() + ": controller " + controller + " creates the keys " + created + " and deletes "
                    + deleted;
        }
    }

    /** All keys in the metadata of a broker, at some time before the event. */
    @JsonTypeName("read")
    record MetadataRead(int broker, List<Integer> keys) implements QuorumEvent {
        public MetadataRead {
            keys = keys.stream().sorted().toList();
        }

        @Override
        public String describe() {
            return "broker " + broker + " has the keys " + keys;
        }
    }

    /**
     * The end of the wait for every node to receive a write that was invoked after the last heal.
     *
     * @param waitedMs the time since such a write was first acknowledged; 0 if none was
     * @param current the nodes that have such a write
     * @param behind the other nodes
     */
    @JsonTypeName("recovery")
    record MetadataRecovery(long waitedMs, List<Integer> current, List<Integer> behind) implements QuorumEvent {
        public MetadataRecovery {
            current = List.copyOf(current);
            behind = List.copyOf(behind);
        }

        @Override
        public String describe() {
            return "the wait for the metadata of all nodes ends";
        }
    }

    /**
     * The end of the wait for the brokers to agree with the committed metadata log.
     *
     * @param agreeing the brokers that did; a broker that could not be compared is in neither list
     */
    @JsonTypeName("comparison")
    record MetadataComparison(List<Integer> agreeing, List<MetadataDifference> differences) implements QuorumEvent {
        public MetadataComparison {
            agreeing = agreeing.stream().sorted().toList();
            differences = List.copyOf(differences);
        }

        @Override
        public String describe() {
            return "the brokers " + agreeing + " agree with the metadata log";
        }
    }
}
