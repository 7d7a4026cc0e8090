package io.sunder.histories.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.writer.CsvWriter;
import de.siegmar.fastcsv.writer.QuoteStrategies;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.convert.merge.RowWriter;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.StringNode;

/** A history in CSV is safe to open in a spreadsheet, and gives the same history or an error once that has saved it. */
class SpreadsheetTest {
    private static final List<String> TEXTS = List.of(
            "=1+1", "'=1+1", "''=1+1", "+1", "-1", "-x", "@SUM(1)", "\t=1", " =1", "\r=1", "\uFF1D1", "'a", "a;=1", "7",
            "007", "1.5E+11", "a,\"b\"", "x\r\ny", "\u00e9", "\udc80", "\udc81", "\\udc80", "", "{}");

    private static final String HISTORY = """
            {"format":"sunder-history/1"}
            {"index":0,"time":1,"process":1,"type":"invoke","f":"send","value":[["send","a",10]],"producer":3}
            {"index":1,"time":2,"process":1,"type":"ok","f":"send","value":[["send","a",[0,10]]]}
            {"index":2,"time":3,"process":2,"type":"invoke","f":"poll","value":[["poll"]]}
            {"index":3,"time":4,"process":2,"type":"ok","f":"poll","value":[["poll",{"a":[[0,10],[1,11]]}]]}
            """;

    @TempDir
    private Path folder;

    private String export(String history) throws IOException {
        StringWriter csv = new StringWriter();
        HistoryExport.export(
                HistorySource.of(Files.writeString(folder.resolve("h.jsonl"), history)), ExportFormat.CSV, csv);
        return csv.toString();
    }

    private String imported(String csv) throws IOException {
        return ImportedLogs.of(folder, "h.csv", csv).text();
    }

    private static List<List<String>> cells(String csv) {
        return CsvReader.builder().ofCsvRecord(csv).stream()
                .<List<String>>map(row -> new ArrayList<>(row.getFields()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private static String saved(List<List<String>> rows, char separator, QuoteStrategies quotes) throws IOException {
        StringWriter text = new StringWriter();
        try (CsvWriter out = CsvWriter.builder()
                .fieldSeparator(separator)
                .quoteStrategy(quotes)
                .build(text)) {
            rows.forEach(out::writeRecord);
        }
        return text.toString();
    }

    private static String randomHistory(Random random) {
        Supplier<String> text = () -> RowWriter.json(StringNode.valueOf(TEXTS.get(random.nextInt(TEXTS.size()))));
        StringBuilder history = new StringBuilder("{\"format\":\"sunder-history/1\"}\n");
        String event = "{\"index\":%d,\"time\":%1$d,\"process\":1,\"type\":\"%s\",\"f\":\"%s\",\"value\":[%s]}\n";
        for (int index = 0; index < 80; index += 4) {
            String partition = text.get().replaceAll("(?i)dc8", "0A0");
            String value =
                    random.nextInt(4) == 0 ? String.valueOf(random.nextLong() >> random.nextInt(64)) : text.get();
            String records = "[" + random.nextInt(3) + "," + value + "],[" + random.nextInt(3) + "," + text.get() + "]";
            history.append(event.formatted(index, "invoke", "send", "[\"send\"," + partition + "," + value + "]"))
                    .append(event.formatted(index + 1, "ok", "send", "[\"send\"," + partition + ",[0," + value + "]]"))
                    .append(event.formatted(index + 2, "invoke", "poll", "[\"poll\"]"))
                    .append(event.formatted(
                            index + 3, "ok", "poll", "[\"poll\",{" + partition + ":[" + records + "]}]"));
        }
        return history.toString();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void noCellIsAFormulaAndEveryLayoutImportsExactly(long seed) throws IOException {
        Random random = new Random(seed);
        String history = randomHistory(random);
        String csv = export(history);
        List<List<String>> rows = cells(csv);

        assertThat(rows.stream().flatMap(List::stream))
                .noneMatch(cell -> cell.matches("(?s)(?!-\\d+$)\\s*[=+\\-@\uFF1D].*"));
        assertThat(imported(csv)).isEqualTo(history);
        for (List<String> row : rows) {
            row.add("a note");
            Collections.shuffle(row, new Random(seed));
        }
        rows.add(Collections.nCopies(rows.get(0).size(), ""));
        QuoteStrategies quotes = random.nextBoolean() ? QuoteStrategies.ALWAYS : QuoteStrategies.REQUIRED;
        assertThat(imported("\uFEFF" + saved(rows, ",;\t".charAt((int) seed % 3), quotes)))
                .isEqualTo(history);
    }

    @Test
    void anExportOfTheFirstReleaseKeepsItsFormulasAndApostrophes() throws IOException {
        String csv = """
                operation,key,offset,value,outcome,process,f,invoke-index,complete-index,invoke-ns,complete-ns,details
                header,,,,,,,,,,,"{""format"":""sunder-history/1""}"
                read,a,0,=1+1,ok,2,poll,0,1,3,4,"{""invoke"":{""client-id"":""c""}}"
                read,a,1,'=1+1,ok,2,poll,0,1,3,4,
                """;

        assertThat(imported(csv)).contains("\"client-id\":\"c\"", "{\"a\":[[0,\"=1+1\"],[1,\"'=1+1\"]]}");
    }

    @Test
    void theLinesOfOneOperationMustAgree() throws IOException {
        String csv = export(HISTORY).replace("a,1,11,ok", "a,1,11,info");

        assertThatThrownBy(() -> imported(csv)).hasMessageContaining("5: an earlier line with the invoke-index 2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "',11,'    | ',1.23457E+11,'   | 5: value is 1.23457E+11, a number that a spreadsheet has rounded",
                "',3,4,'   | ',3,\"1,2E+12\",' | complete-ns is 1,2E+12, a number that a spreadsheet has rounded",
                "',offset,'| ',position,'      | 1: has no column offset",
                "',f,'     | ',value,'         | has the column value twice",
                "':3}}'    | ':'               | 3: details is not valid JSON",
                "'3}}\"'   | '3}}'             | is not valid CSV",
                "'a,1,11,' | ''                | 5: expected 12 columns, found 9"
            })
    void damageIsRefusedWithItsCause(String original, String damaged, String message) throws IOException {
        String csv = export(HISTORY).replace(original, damaged);

        assertThatThrownBy(() -> imported(csv))
                .isInstanceOf(HistoryException.class)
                .hasMessageContaining(message);
    }

    @Test
    void sortedLinesNeitherInventNorHideAStepBack() throws IOException {
        List<List<String>> rows = cells(export(HISTORY));
        Collections.reverse(rows.subList(1, rows.size()));
        assertThatThrownBy(() -> imported(saved(rows, ',', QuoteStrategies.REQUIRED)))
                .hasMessageContaining("have been sorted");

        String goesBack = HISTORY.replace("[[0,10],[1,11]]", "[[1,11],[0,10]]");
        List<List<String>> ascending = cells(export(goesBack));
        Collections.swap(ascending, 3, 4);
        assertThat(imported(saved(ascending, ',', QuoteStrategies.REQUIRED))).isEqualTo(goesBack);
    }
}
