package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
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
    void aScenarioThatShowsABugIsNotSaidToBeValid() {
        assertThat(Invocation.of(Path.of(""), "list scenarios").output())
                .containsSubsequence("correct broker", "  quickstart ", "Bugs of released Kafka", "  kafka-9199 ")
                .containsPattern("  vacuous .* Expected: unknown")
                .doesNotContain("Expected: valid");
    }
}
