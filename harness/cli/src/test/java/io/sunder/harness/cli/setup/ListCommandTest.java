package io.sunder.harness.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.cli.Invocation;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_OUT)
class ListCommandTest {
    @Test
    void aVersionEndsNoSentence() {
        assertEquals(
                "Kafka 4.3.1 becomes 4.4.0.", ListCommand.firstSentence("Kafka 4.3.1 becomes 4.4.0. Then it goes on."));
        assertEquals("One alone.", ListCommand.firstSentence("One alone.\n"));
    }

    @Test
    void noDescriptionIsOnlyATicket() {
        assertEquals("KAFKA-1. It fails.", ListCommand.firstSentence("KAFKA-1. It fails. Then it goes on."));
    }

    @Test
    void onlyInstalledScenariosAreListed() {
        assertThat(listed("list scenarios"))
                .contains("quickstart")
                .isSubsetOf(ListCommand.FIRST_SCENARIOS)
                .isSubsetOf(ScenarioLibrary.names());
        assertEquals(ScenarioLibrary.names(), listed("list scenarios --all"));
    }

    static List<String> listed(String command) {
        return Invocation.of(Path.of(""), command)
                .output()
                .lines()
                .filter(line -> line.startsWith("  "))
                .map(line -> line.strip().split(" ", 2)[0])
                .toList();
    }
}
