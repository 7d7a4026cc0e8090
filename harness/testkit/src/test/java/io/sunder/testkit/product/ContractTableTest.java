package io.sunder.testkit.product;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.ContractHistories;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Verifies that the anomaly table in the docs matches the checkers under each contract. The table is also the
 * expected result: regenerate it with {@code -Dsunder.docs.rewrite=true} only if the change is intended.
 */
class ContractTableTest {
    private static final Path DOCUMENT = Path.of("..", "..", "docs", "contributing", "contract", "anomalies.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** Kinds under which other anomalies are reported when the contract allows them. */
    private static final Set<AnomalyKind> OTHER_NAMES = Set.of(AnomalyKind.LEGAL_LOSS, AnomalyKind.REDELIVERY);

    @TempDir
    Path directory;

    @Test
    void everyRowMatchesTheCheckers() throws IOException {
        String document = Files.readString(DOCUMENT);
        List<String> written = document.lines()
                .dropWhile(line -> !line.startsWith("<!-- generated: anomalies"))
                .takeWhile(line -> !line.startsWith("<!-- end"))
                .filter(line -> line.startsWith("| `"))
                .toList();
        List<String> computed = Arrays.stream(AnomalyKind.values())
                .filter(kind -> !kind.isInvariant())
                .flatMap(kind -> lines(kind, written).stream())
                .toList();

        if (Boolean.getBoolean("sunder.docs.rewrite")) {
            Files.writeString(DOCUMENT, document.replace(String.join("\n", written), String.join("\n", computed)));
        } else {
            assertIterableEquals(written, computed, DOCUMENT + " differs from the code; see CONTRIBUTING.md");
        }
        computed.forEach(line -> assertFalse(line.endsWith("| ? |"), "write the source into the last column: " + line));
    }

    private List<String> lines(AnomalyKind kind, List<String> written) {
        if (OTHER_NAMES.contains(kind)) {
            return List.of("| `" + kind.json() + "` | see the rows above | | |");
        }
        List<String> lines = ContractHistories.rows().stream()
                .filter(row -> kind(row).equals(kind.json()))
                .sorted()
                .map(row -> "| " + String.join(" | ", row, classes(row), source(row, written)) + " |")
                .toList();
        assertFalse(lines.isEmpty(), kind.json() + " has no history in ContractHistories");
        return lines;
    }

    /** Returns two cells: the class under the strictest contract, and every case with a different result. */
    private String classes(String row) {
        Map<String, List<String>> cases = ContractHistories.columns().stream()
                .collect(Collectors.groupingBy(column -> result(row, column), LinkedHashMap::new, Collectors.toList()));
        String strictest = result(row, "strictest");
        cases.remove(strictest);
        return strictest + " | "
                + cases.entrySet().stream()
                        .map(other -> "**" + other.getKey() + "**: " + String.join("; ", other.getValue()))
                        .collect(Collectors.joining("<br>"));
    }

    /** Returns the hand-written last cell, which no history can verify. */
    private static String source(String row, List<String> written) {
        return written.stream()
                .filter(line -> line.startsWith("| " + row + " |"))
                .map(line -> line.substring(line.lastIndexOf(" | ") + 3, line.length() - 2))
                .filter(cell -> !cell.isBlank())
                .findFirst()
                .orElse("?");
    }

    private String result(String row, String column) {
        String kind = kind(row);
        List<Findings> all = verdict(row, column).findings();
        boolean hasOwnKind = all.stream().anyMatch(found -> found.kind().json().equals(kind));
        // Next to the row's own anomaly, other kinds are shown only if they affect the verdict.
        List<Findings> findings = all.stream()
                .filter(found -> !hasOwnKind
                        || found.kind().json().equals(kind)
                        || found.anomalyClass().compareTo(AnomalyClass.UNDECIDED) >= 0)
                .toList();
        return findings.isEmpty()
                ? "none"
                : findings.stream()
                        .map(found -> found.anomalyClass().json()
                                + (found.kind().json().equals(kind)
                                        ? ""
                                        : " as `" + found.kind().json() + "`")
                                + (found.count() == 1 ? "" : " x" + found.count()))
                        .collect(Collectors.joining(", "));
    }

    private Verdict verdict(String row, String column) {
        return HistoryCheck.check(HistorySource.of(HistoryText.write(directory, ContractHistories.of(row, column)))
                .requiring(Requirements.CONTRACT));
    }

    private static String kind(String row) {
        Matcher code = CODE.matcher(row);
        return code.find() ? code.group(1) : row;
    }
}
