package io.sunder.extension.kafka;

import io.sunder.harness.fault.RunningKafka;
import org.junit.jupiter.api.Tag;

/** Disk and clock faults, with nodes in containers. */
@Tag("docker")
class ContainerNodeMachineIT extends KafkaMachineFaults {
    ContainerNodeMachineIT() {
        super(RunningKafka::inContainers);
    }
}
