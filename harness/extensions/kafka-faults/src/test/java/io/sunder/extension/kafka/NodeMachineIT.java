package io.sunder.extension.kafka;

import io.sunder.harness.fault.RunningKafka;
import org.junit.jupiter.api.Tag;

/** Disk and clock faults, with nodes as local processes. */
@Tag("nodes")
class NodeMachineIT extends KafkaMachineFaults {
    NodeMachineIT() {
        super(RunningKafka::asProcesses);
    }
}
