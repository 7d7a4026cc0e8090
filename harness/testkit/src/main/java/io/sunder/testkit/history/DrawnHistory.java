package io.sunder.testkit.history;

import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistoryRecorder;
import java.nio.file.Path;
import java.util.List;

/** A history in memory: what a generator drew or a mutator changed. */
public record DrawnHistory(HistoryHeader header, List<Row> rows) {
    public DrawnHistory {
        rows = List.copyOf(rows);
    }

    /**
     * Writes it with the recorder that runs use, so that the file is exactly what a run with these events leaves.
     *
     * @throws HistoryRecorder.HistoryWriteException if the disk fails
     */
    public void write(Path file) {
        long[] now = {0};
        try (HistoryRecorder recorder = HistoryRecorder.create(file, header, () -> now[0])) {
            for (Row row : rows) {
                now[0] = row.time();
                row.write(recorder);
            }
        }
    }
}
