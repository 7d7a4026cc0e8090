package io.sunder.extension.application.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.convert.HistoryExport;
import io.sunder.histories.convert.HistoryExport.ExportFormat;
import io.sunder.histories.convert.ImportRun;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.Findings;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplicationExportTest {
    @TempDir
    Path directory;

    @Test
    void everyFormatKeepsTheFindingsOfAnApplication() throws IOException {
        Path history = ApplicationRun.of("app.order=per-key").write(directory, ApplicationRun.output(12, 10, 10, 99));
        List<Findings> findings = HistoryCheck.check(history).violations();
        assertEquals(4, findings.size());

        for (ExportFormat format : ExportFormat.values()) {
            StringWriter text = new StringWriter();
            HistoryExport.export(HistorySource.of(history), format, text);

            assertEquals(
                    findings,
                    new ImportRun(directory, text.toString()).verdict().violations(),
                    format.toString());
        }
    }
}
