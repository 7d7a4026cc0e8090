package io.sunder.harness.fault;

import org.junit.jupiter.api.Tag;

/** Node faults, with nodes in containers. */
@Tag("docker")
class ContainerNodeFaultIT extends KafkaNodeFaults {
    ContainerNodeFaultIT() {
        super(RunningKafka::inContainers);
    }
}
