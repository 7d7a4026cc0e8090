package io.sunder.histories.trace;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import java.util.Optional;

/**
 * A committed record of the metadata log, decoded from the Fetch responses of the controllers. Each record appears
 * once, in log order, directly after the first response that shows it to be committed. No broker can have applied it
 * earlier, but an AlterPartition response can report the same state earlier. A broker has received the change once it
 * was delivered a Fetch response for {@link #LOG} with that record and a high watermark above {@code metadataOffset}.
 *
 * @param metadataOffset the offset of the record in the metadata log
 * @param initial true for the entries at the start of a trace, which give the state before the history began
 */
public record MetadataChange(
        long sequence, long timeNanos, long eventsBefore, long metadataOffset, boolean initial, State state)
        implements TraceEntry {
    /** The name of the metadata log as a partition. */
    public static final String LOG = "__cluster_metadata-0";

    /** The complete state of the changed object after the change. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "of")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Partition.class, name = "partition"),
        @JsonSubTypes.Type(value = Broker.class, name = "broker"),
        @JsonSubTypes.Type(value = Config.class, name = "config"),
        @JsonSubTypes.Type(value = DeletedTopic.class, name = "deleted-topic")
    })
    public sealed interface State {}

    /**
     * The state of a partition.
     *
     * @param leader -1 if there is none
     * @param elr the eligible leader replicas (KIP-966)
     * @param recovering whether the leader recovery state is RECOVERING, as after an unclean election (KIP-704)
     * @param reassignment empty if the trace does not record reassignments
     */
    public record Partition(
            String partition,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> elr,
            List<Integer> lastKnownElr,
            boolean recovering,
            Optional<Reassignment> reassignment)
            implements State {
        /** Returns the same state under another name of the partition. */
        public Partition named(String name) {
            return new Partition(
                    name,
                    leader,
                    leaderEpoch,
                    partitionEpoch,
                    replicas,
                    isr,
                    elr,
                    lastKnownElr,
                    recovering,
                    reassignment);
        }
    }

    /**
     * The reassignment of a partition that is in progress (KIP-455). The partition's replicas include both lists.
     *
     * @param adding the replicas that a cancellation would remove
     * @param removing the replicas that the completion will remove
     */
    public record Reassignment(List<Integer> adding, List<Integer> removing) {
        /** No reassignment is in progress. */
        public static final Reassignment NONE = new Reassignment(List.of(), List.of());
    }

    /** The registration of a broker. A new broker epoch means that the broker registered again. */
    public record Broker(int broker, long brokerEpoch, Status status) implements State {}

    /** The status of a broker's registration. */
    public enum Status {
        FENCED,
        ACTIVE,
        SHUTTING_DOWN,
        UNREGISTERED
    }

    /**
     * A dynamic setting. Only {@code min.insync.replicas} and {@code unclean.leader.election.enable} are recorded.
     *
     * @param topic empty for a setting of brokers
     * @param broker -1 for a setting of a topic, and for the default of all brokers
     * @param value empty if the setting was removed
     */
    public record Config(String topic, int broker, String name, String value) implements State {}

    /** The deletion of a topic. A later topic with the same name has other logs and starts again at epoch 0. */
    public record DeletedTopic(String topic) implements State {}
}
