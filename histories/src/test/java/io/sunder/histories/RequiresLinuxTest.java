package io.sunder.histories;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class RequiresLinuxTest {
    /** A broken probe would skip tests on Linux, and the build would still pass. */
    @Test
    void theProbeAgreesWithTheNameOfTheKernel() throws IOException {
        try (InputStream output = new ProcessBuilder("uname", "-s").start().getInputStream()) {
            String kernel = new String(output.readAllBytes(), UTF_8).strip();

            assertEquals(kernel.equals("Linux"), RequiresLinux.Condition.isLinux(), kernel);
        }
    }
}
