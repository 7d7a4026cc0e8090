package io.sunder.testkit.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.Requirements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorpusTableTest {
    private static final CorpusRow ACCEPTED = row("a 01 invalid ticket:KAFKA-1=3 violation:lost-write=3");

    @TempDir
    private Path directory;

    private static CorpusRow row(String words) {
        return CorpusRow.parse(words.replaceFirst(" ", "\t").replaceFirst(" ", "\t"));
    }

    private CorpusTable table() {
        return new CorpusTable(directory.resolve("table.tsv"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a 01 invalid ticket:KAFKA-1=3 violation:lost-write=3 | ''
            a 02 invalid ticket:KAFKA-1=3 violation:lost-write=3 | ''
            a 01 invalid ticket:KAFKA-1=3 violation:lost-write=4 | a: violation:lost-write 3 -> 4
            a 01 invalid ticket:none=3 violation:lost-write=3    | a: ticket:KAFKA-1 3 -> 0; ticket:none 0 -> 3
            a 02 valid ticket:KAFKA-1=3 violation:lost-write=3   | a (the table has another history): invalid -> valid
            b 01 valid                                           | b: new -> valid
            """)
    void everyChangedVerdictCountAndTicketIsReported(String result, String change) {
        table().accept(List.of(ACCEPTED), List.of("a"));

        assertThat(table().change(row(result)).orElse("")).isEqualTo(change);
    }

    @Test
    void aRunIsCheckedAgainAndNotReadFromItsVerdictFile() throws IOException {
        RunDirectory run = RunDirectory.of(directory);
        Files.copy(Path.of("../../histories/examples/lost-write.jsonl"), run.history());
        Files.writeString(run.verdict(), "{\"verdict\": \"valid\"}");

        assertThat(CorpusRow.of("a", run, Requirements.DEFAULT).line())
                .startsWith("a\treal\tinvalid\t")
                .contains("violation:lost-write=1");
    }

    @Test
    void anIncompleteOutdatedOrDamagedRunIsAChangeThatCannotBeAccepted() throws IOException {
        table().accept(List.of(ACCEPTED), List.of("a"));
        Corpus corpus = new Corpus(directory);
        CorpusEntry saved = new CorpusEntry("a", "name: a", Optional.empty());
        RunDirectory run = RunDirectory.of(Files.createDirectory(directory.resolve("a")));
        Files.writeString(
                run.scenario(),
                ScenarioWriter.file(saved.plan(directory).settings().scenario()));
        List<CorpusRow> rows = new ArrayList<>(corpus.check(List.of(saved), Requirements.DEFAULT));
        Files.writeString(run.path().resolve(Corpus.COMPLETE), "");
        rows.addAll(corpus.check(
                List.of(new CorpusEntry("a", "name: a\nseed: 2", Optional.empty()), saved), Requirements.DEFAULT));

        table().accept(rows, List.of("a"));

        assertThat(rows)
                .map(row -> table().change(row).orElseThrow().split(": ", 3)[1])
                .containsExactly("not saved", "not saved", "not checked");
        assertThat(table().change(ACCEPTED)).isEmpty();
    }

    @Test
    void aMalformedTableIsRejected() throws IOException {
        Files.writeString(directory.resolve("table.tsv"), "<<<<<<< HEAD\n");

        assertThatThrownBy(this::table).hasMessageContaining("<<<<<<< HEAD");
    }

    @Test
    void theCommittedTableHasARowForEachRun() {
        assertThat(new CorpusTable(Path.of("saved-runs.tsv")).names())
                .as("run 'sunder selftest save NAME' and 'sunder selftest recheck NAME --accept'")
                .containsExactlyInAnyOrderElementsOf(
                        CorpusEntry.all().stream().map(CorpusEntry::name).toList());
    }
}
