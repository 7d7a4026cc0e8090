package io.sunder.histories.history.event;

import static io.sunder.histories.history.ContractJson.jsonName;

import io.sunder.histories.history.PartitionName;
import java.util.Map;

/** An event of the process {@code observer}. */
public sealed interface ObserverEvent extends RunEvent
        permits ObserverEvent.PartitionReports,
                ObserverEvent.LocalStartOffsets,
                ObserverEvent.External,
                NodeEvent,
                ClientError,
                RecoveryReport,
                QuorumEvent,
                ContractEvent,
                ApplicationObservation {
    /** The origin of reports on partitions. */
    enum Source {
        /** The brokers' metadata, which may lag behind the controller and skip states. */
        CLUSTER,
        /** The committed metadata log. */
        CONTROLLER,
        /** One broker, about its own logs. */
        REPLICA
    }

    /** One report for each of some partitions, in the order in which they are recorded. */
    record PartitionReports(Source source, Map<PartitionName, PartitionReport> reports) implements ObserverEvent {
        @Override
        public String f() {
            return jsonName(source);
        }
    }

    /** For each partition of the tiered topics, the offset below which no replica has records on its disk. */
    record LocalStartOffsets(Map<PartitionName, Long> offsets) implements ObserverEvent {
        static final String F = "local-start-offsets";

        @Override
        public String f() {
            return F;
        }
    }

    /** A step of the final read for external clients. It consists of the trace's types. */
    non-sealed interface External extends ObserverEvent {}
}
