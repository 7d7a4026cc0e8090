package io.sunder.harness.campaign.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.VersionRange;
import io.sunder.harness.error.ScenarioException;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests baseline files that refer to Kafka's known bugs. */
class BaselineFileWithBugsTest {
    private static final BaselineEntry ENTRY = new BaselineEntry(
            "OURS-1: \"#2\"",
            "two\nlines",
            Map.of("kafka", List.of(new VersionRange("3.9"), new VersionRange("4.1.."))),
            Set.of(AnomalyKind.G1A),
            Set.of(Fact.AFTER_CRASH),
            Optional.empty(),
            Optional.of("hunt"),
            Optional.of("KAFKA-20734"),
            Optional.of("in,out"));

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            versions: {kafka: 4.5.0}, anomalies: [duplicate], bug: KAFKA-15592             | KAFKA-15591
            """)
    void anInvalidEntryIsRefusedWithItsPosition(String keys, String problem) {
        assertThatThrownBy(() -> BaselineFile.parse("known.yaml", "findings:\n  - {ticket: A-1, " + keys + "}"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("known.yaml:2:", problem);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# ours\nfindings:",
                "# ours\nfindings: []",
                "# ours\ninclude: kafka",
                "# ours\nfindings:\n- {ticket: A-1, versions: {kafka: any}, anomalies: G1a, scenario: a}",
                "findings:\n    - {ticket: A-1, versions: {kafka: any}, anomalies: G1a, scenario: a} # ours"
            })
    void anEntryIsAppendedAndCommentsStay(String old) throws IOException {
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
