package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.sunder.histories.notation.ContractHistories;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.verdict.AnomalyKind;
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
 * The table of anomalies in the reference says what the checkers do under each contract. It is also the expectation: rewrite it,
 * with {@code -Dsunder.docs.rewrite=true}, only if verdicts were meant to change.
 */
class ContractTableTest {
    private static final Path DOCUMENT = Path.of("..", "docs", "reference", "anomalies.md");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    /** Names that other anomalies take where the contract allows them. */
    private static final Set<AnomalyKind> OTHER_NAMES = Set.of(AnomalyKind.LEGAL_LOSS, AnomalyKind.REDELIVERY);

    @TempDir
    Path folder;

    @Test
    void everyRowIsWhatTheCheckersSay() throws IOException {
        String page = Files.readString(DOCUMENT);
        List<String> written =
                page.lines().filter(line -> line.startsWith("| `")).toList();
        List<String> computed = Arrays.stream(AnomalyKind.values())
                .flatMap(kind -> lines(kind, written).stream())
                .toList();

        if (Boolean.getBoolean("sunder.docs.rewrite")) {
            Files.writeString(DOCUMENT, page.replace(String.join("\n", written), String.join("\n", computed)));
        } else {
            assertIterableEquals(written, computed, DOCUMENT + " differs from the code; see CONTRIBUTING.md");
        }
        computed.forEach(line -> assertFalse(line.endsWith("| ? |"), "write the source into the last column: " + line));
    }

    private List<String> lines(AnomalyKind kind, List<String> written) {
        if (OTHER_NAMES.contains(kind)) {
            return List.of("| `" + kind.json() + "` | " + kind.meaning() + " | see the rows above | | |");
        }
        List<String> lines = ContractHistories.rows().stream()
                .filter(row -> kind(row).equals(kind.json()))
                .sorted()
                .map(row -> "| " + String.join(" | ", row, kind.meaning(), classes(row), source(row, written)) + " |")
                .toList();
        assertFalse(lines.isEmpty(), kind.json() + " has no history in ContractHistories");
        return lines;
    }

    /** Two cells: the class under the strictest contract, and every case with another result. */
    private String classes(String row) {
        Map<String, List<String>> cases = ContractHistories.columns().stream()
                .collect(Collectors.groupingBy(column -> said(row, column), LinkedHashMap::new, Collectors.toList()));
        String strictest = said(row, "strictest");
        cases.remove(strictest);
        return strictest + " | "
                + cases.entrySet().stream()
                        .map(other -> "**" + other.getKey() + "**: " + String.join("; ", other.getValue()))
                        .collect(Collectors.joining("<br>"));
    }

    /** The last cell, which no history can check, stays as it is written. */
    private static String source(String row, List<String> written) {
        return written.stream()
                .filter(line -> line.startsWith("| " + row + " |"))
                .map(line -> line.substring(line.lastIndexOf(" | ") + 3, line.length() - 2))
                .filter(cell -> !cell.isBlank())
                .findFirst()
                .orElse("?");
    }

    private String said(String row, String column) {
        List<Findings> findings = verdict(row, column).findings();
        String kind = kind(row);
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
        return HistoryCheck.check(HistoryText.write(folder, ContractHistories.of(row, column)));
    }

    private static String kind(String row) {
        Matcher code = CODE.matcher(row);
        return code.find() ? code.group(1) : row;
    }
}
