package io.sunder.harness.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessRuntimeTest {
    @Test
    void processesNeedTheAddressAndTheTableOfConnections(@TempDir Path directory) throws IOException {
        InetAddress present = InetAddress.getLoopbackAddress();
        InetAddress absent = InetAddress.getByName("203.0.113.7");
        Path table = Files.createFile(directory.resolve("tcp"));

        assertThat(ProcessRuntime.obstacle(present, table)).isEmpty();
        assertThat(ProcessRuntime.obstacle(absent, table).orElseThrow()).contains("127.0.0.0/8");
        assertThat(ProcessRuntime.obstacle(present, directory.resolve("missing"))
                        .orElseThrow())
                .contains("missing");
    }
}
