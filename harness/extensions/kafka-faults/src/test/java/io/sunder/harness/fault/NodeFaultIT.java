package io.sunder.harness.fault;

import org.junit.jupiter.api.Tag;

/** Node faults, with nodes as local processes. */
@Tag("integration")
class NodeFaultIT extends KafkaNodeFaults {
    NodeFaultIT() {
        super(RunningKafka::asProcesses);
    }
}
