package io.sunder.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.io.console.Console;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

class TestConsoleTest {
    @Test
    @ResourceLock(Resources.SYSTEM_OUT)
    void faultsAndWaitsReachStandardOutputWithTheNameOfTheTest() {
        PrintStream original = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try (Console console = TestConsole.open("OrdersTest.loses")) {
            console.event(Duration.ofSeconds(2), "kill broker-1");
            console.print("still waiting");
        } finally {
            System.setOut(original);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith("[OrdersTest.loses] ")))
                .satisfiesExactly(
                        fault -> assertThat(fault).endsWith("kill broker-1"),
                        wait -> assertThat(wait).endsWith("still waiting"));
    }
}
