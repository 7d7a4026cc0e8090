package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the exports and the queries of the guide in DuckDB, whose driver the first tier does not download. */
@Tag("ci")
@ResourceLock(Resources.SYSTEM_OUT)
class GuideQueriesTest {
    private static final String EXAMPLES = "../../histories/examples/";

    @TempDir
    private Path folder;

    @Test
    void theQueriesAnswerTheirQuestions() throws IOException, SQLException {
        String guide = Files.readString(Path.of("../../docs/check-a-history.md"));
        for (String export : all("(?m)^\\./sunder (export latest --table \\w+ -o \\S+)", guide)) {
            String history = EXAMPLES + (export.contains("records") ? "vanished-read.jsonl" : "recorded-run");
            Invocation.of(folder, export.replace("latest", history).replace("-o ", "-o ~"))
                    .expect(ExitCode.VALID);
        }
        List<String> queries = all("(?s)```sql\\n(.*?)```", guide);

        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement sql = connection.createStatement()) {
            sql.execute("SET file_search_path = '" + folder + "'");
            assertThat(queries).hasSize(3);
            assertThat(rows(sql, queries.get(0))).containsExactly("orders-0 1 2 producer 1 0.003 consumer 20");
            assertThat(rows(sql, queries.get(1))).containsExactly("orders-0 12 3 14");
            assertThat(rows(sql, queries.get(2)))
                    .containsExactly("orders-0 broker 1 10", "orders-0 broker 2 0", "orders-0 broker 3 0");
            for (String table : List.of("records", "operations", "fetches")) {
                assertThat(rows(sql, "SELECT column_name, column_type FROM (DESCRIBE FROM '" + table + ".csv')"))
                        .allMatch(column -> column.endsWith(" DOUBLE") == column.contains("_s "))
                        .allMatch(column -> !column.contains("offset ") || column.endsWith(" BIGINT"))
                        .allSatisfy(column -> assertThat(Path.of("../../docs/reference/tables.md"))
                                .content()
                                .contains("`" + column.substring(0, column.indexOf(' ')) + "`"));
            }
        }
    }

    private static List<String> all(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<String> rows(Statement sql, String query) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (ResultSet result = sql.executeQuery(query)) {
            while (result.next()) {
                StringJoiner row = new StringJoiner(" ");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
        }
        return rows;
    }
}
