package io.sunder.harness.campaign.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests baseline files that refer to Kafka's known bugs. */
class BaselineFileWithBugsTest {
    private static final BaselineEntry ENTRY = BaselineFileTest.entry(Optional.of("KAFKA-20734"));

    @TempDir
    private Path directory;

    @Test
    void anUnknownBugIsRefusedWithItsPosition() {
        String text = "findings:\n  - {ticket: A-1, versions: {kafka: 4.5.0}, anomalies: duplicate, bug: KAFKA-15592}";

        assertThatThrownBy(() -> BaselineFile.parse("known.yaml", text))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("known.yaml:2:", "KAFKA-15591");
    }

    @Test
    void anEntryWithABugIsAppendedAfterAnInclude() throws IOException {
        String old = "# ours\ninclude: kafka";
        String text = BaselineFile.withEntries(Files.writeString(directory.resolve("a.yaml"), old), List.of(ENTRY));

        assertThat(text).contains("# ours");
        assertThat(BaselineFile.parse("a", text)).contains(ENTRY).containsAll(BaselineFile.parse("a", old));
    }

    @Test
    void aFileThatDoesNotEndWithItsFindingsIsNotChanged() throws IOException {
        Path file = Files.writeString(directory.resolve("a.yaml"), "findings: []\ninclude: kafka\n");

        assertThatThrownBy(() -> BaselineFile.withEntries(file, List.of(ENTRY)))
                .hasMessageContaining("add this manually");
    }
}
