package io.sunder.harness.campaign.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BaselineFileTest {

    @ParameterizedTest
    @CsvSource({
        "3.9.0..4.4.0, 4.4.0, true",
        "3.9.0..4.4.0, 4.4.1, false",
        "3.9.0..4.4.0, 4.10.0, false",
        "3.9.1.., 3.9.0, false",
        "..3.9, 3.9.7, true",
        "4.4.0, 4.4.0-SNAPSHOT, true",
        "25.1, v25.1.2, true",
        "..4.4.0, trunk, false",
        "..4.4.0, , false",
        "any, , true"
    })
    void aRangeComparesNumbers(String range, @Nullable String version, boolean contains) {
        assertEquals(contains, new VersionRange(range).contains(Optional.ofNullable(version)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            versions: {kafka: 4.4.0}, anomalies: [duplicate]                               | would hide other causes
            versions: {kafka: 4.4.0}, anomalies: [duplicate], facts: [after-election]      | would hide other causes
            versions: {kafka: 4.4.0}, anomalies: [duplicate], facts: [result-droppped]     | result-dropped
            versions: {kafka: 4.4.0}, anomalies: [], facts: [result-dropped]               | at least one
            versions: {kafka: 4.4..3.9}, anomalies: [duplicate], facts: [result-dropped]   | is empty
            versions: {kafka: latest}, anomalies: [duplicate], facts: [result-dropped]     | not a range
            versions: {}, anomalies: [duplicate], facts: [result-dropped]                  | a program and its versions
            versions: {kafka: 4.4.0}, anomalies: [duplicate], error: Unexpected            | only the anomaly node-exit
            versions: {kafka: 4.4.0}, anomalies: [node-exit], error: ' '                   | a part of an error
            versions: {kafka: 4.4.0}, anomalies: [lost-result], facts: [result-dropped]    | other applications
            anomalies: [duplicate], facts: [result-dropped]                                | key 'versions' is missing
            """)
    void anInvalidEntryIsRefusedWithItsPosition(String keys, String problem) {
        assertThatThrownBy(() -> BaselineFile.parse("known.yaml", "findings:\n  - {ticket: A-1, " + keys + "}"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("known.yaml:2:", problem);
    }

    @Test
    void aLaterFormatIsRefusedBeforeItsKeys() {
        assertThat(BaselineFile.parse("known.yaml", "format: sunder-baseline/1\nfindings: []"))
                .isEmpty();
        assertThatThrownBy(() -> BaselineFile.parse("known.yaml", "format: sunder-baseline/2\nbugs: []"))
                .hasMessageContaining("later version");
    }

    @Test
    void anEntryForAnExitMatchesOnlyItsErrorWithAnyNumbers() {
        String text = """
                findings:
                  - {ticket: A-1, versions: {kafka: any}, anomalies: node-exit, error: 'offset 12 is not in "orders-0"'}
                  - {ticket: A-2, versions: {kafka: any}, anomalies: node-exit, facts: after-crash, scenario: hunt}
                """;
        List<BaselineEntry> entries = BaselineFile.parse("a", text);

        assertThat(entries)
                .filteredOn(entry -> entry.describes(exit("ERROR offset 7 is not in \"orders-3\" (Log)")))
                .containsExactly(entries.get(0));
        assertThat(entries).noneMatch(entry -> entry.describes(exit("ERROR offset 7 is negative")));
        assertThat(BaselineFile.parse("a", "findings:\n" + BaselineFile.format(entries.get(0))))
                .containsExactly(entries.get(0));
    }

    @Test
    void aShortErrorMatchesOnlyAsAWhole() {
        BaselineEntry entry = new BaselineEntry(
                "A-1",
                "",
                Map.of(),
                Set.of(AnomalyKind.NODE_EXIT),
                Set.of(),
                Optional.of("exit 7"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(entry.describes(exit("exit 9"))).isTrue();
        assertThat(entry.describes(exit("exit 7: the disk is full"))).isFalse();
    }

    private static Signature exit(String error) {
        return new Signature(AnomalyKind.NODE_EXIT, Set.of(Fact.AFTER_CRASH), Optional.of(error));
    }

    @Test
    void anEntryWithoutFactsDoesNotHideItsWholeAnomaly() {
        BaselineEntry entry = BaselineFile.parse(
                        "a", "findings: [{ticket: A-1, versions: {kafka: any}, anomalies: lost-write, scenario: hunt}]")
                .get(0);

        assertThat(entry.describes(new Signature(AnomalyKind.LOST_WRITE, Set.of())))
                .isTrue();
        assertThat(Fact.values())
                .noneMatch(fact -> entry.describes(new Signature(AnomalyKind.LOST_WRITE, Set.of(fact))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# ours\nfindings:",
                "# ours\nfindings: []",
                "# ours\nfindings:\n- {ticket: A-1, versions: {kafka: any}, anomalies: G1a, scenario: a}",
                "findings:\n    - {ticket: A-1, versions: {kafka: any}, anomalies: G1a, scenario: a} # ours"
            })
    void anEntryIsAppendedAndCommentsStay(String old, @TempDir Path directory) throws IOException {
        BaselineEntry entry = entry(Optional.empty());
        String text = BaselineFile.withEntries(Files.writeString(directory.resolve("a.yaml"), old), List.of(entry));

        assertThat(text).contains("# ours");
        assertThat(BaselineFile.parse("a", text)).contains(entry).containsAll(BaselineFile.parse("a", old));
    }

    /** Returns an entry whose texts need quoting. */
    static BaselineEntry entry(Optional<String> bug) {
        return new BaselineEntry(
                "OURS-1: \"#2\"",
                "two\nlines",
                Map.of("kafka", List.of(new VersionRange("3.9"), new VersionRange("4.1.."))),
                Set.of(AnomalyKind.G1A),
                Set.of(Fact.AFTER_CRASH),
                Optional.empty(),
                Optional.of("hunt"),
                bug,
                Optional.of("in,out"));
    }
}
