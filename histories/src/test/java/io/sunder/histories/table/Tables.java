package io.sunder.histories.table;

import static org.assertj.core.api.Assertions.assertThat;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the tables of a history as rows, for tests. */
public final class Tables {
    private Tables() {}

    static List<NamedCsvRecord> rows(String csv) {
        return CsvReader.builder().ofNamedCsvRecord(csv).stream().toList();
    }

    /** Returns some cells of each row, separated by spaces. */
    static List<String> select(List<NamedCsvRecord> rows, String... columns) {
        return rows.stream()
                .map(row -> Stream.of(columns)
                        .map(row::getField)
                        .collect(Collectors.joining(" "))
                        .strip())
                .toList();
    }

    static List<NamedCsvRecord> records(Path history) throws IOException {
        StringWriter out = new StringWriter();
        RecordTable.write(HistorySource.of(history), HistoryIndex.of(history), out);
        return rows(out.toString());
    }

    /** Asserts that the table of records has the counts of the verdict, and returns its fates. */
    public static Set<String> requireCountsOfVerdict(Path history) throws IOException {
        List<NamedCsvRecord> rows = records(history);
        Verdict verdict = HistoryCheck.check(history);
        RecordCounts counts = verdict.guarantees().records();
        if (HistoryIndex.of(history).externalLogs().start().isPresent()) {
            assertThat(count(rows, "outcome", "ok")).isLessThanOrEqualTo(counts.acknowledged());
            assertThat(count(rows, "fate", "lost")).isLessThanOrEqualTo(counts.lost());
            return Set.of();
        }
        List<NamedCsvRecord> read = rows.stream()
                .filter(row -> !row.getField("first_read_s").isEmpty())
                .toList();
        long duplicates = verdict.findings(AnomalyKind.DUPLICATE).stream()
                .filter(found -> found.role() != Role.CONSEQUENCE)
                .mapToLong(Findings::count)
                .sum();
        assertThat(List.of(
                        count(rows, "outcome", "ok"),
                        count(rows, "fate", "lost"),
                        count(read, "fate", "lost"),
                        count(rows, "fate", "unknown"),
                        count(rows, "duplicated", "true")))
                .as("acknowledged, lost, lost after a read, unknown and duplicated in %s", history)
                .containsExactly(
                        counts.acknowledged(), counts.lost(), counts.lostAfterRead(), counts.undecided(), duplicates);
        return Set.copyOf(select(rows, "fate"));
    }

    private static long count(List<NamedCsvRecord> rows, String column, String cell) {
        return rows.stream().filter(row -> row.getField(column).equals(cell)).count();
    }
}
