package io.sunder.harness.campaign.runs;

import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.history.Compression;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the files that {@link SavedRun} opens. */
final class SavedRuns {
    static final String SCHEDULE = ScenarioWriter.text(
                    ScenarioFile.parse("s", "name: s\nfaults: [{id: f1, at: 1s, kill: 2, restart-after: 2s}]"))
            + "run: {runtime: process}\n";

    private SavedRuns() {}

    /** Saves a run of the scenario "s" that lost a write, and returns its directory. */
    static Path create(Path store, String name) throws IOException {
        Path folder = Files.createDirectories(store.resolve("s").resolve(name));
        Files.writeString(folder.resolve("schedule.yaml"), SCHEDULE);
        Path history = folder.resolve("history.jsonl.zst");
        try (OutputStream out =
                Compression.of(history).compress(new BufferedOutputStream(Files.newOutputStream(history)))) {
            Files.copy(Path.of(System.getProperty("sunder.home"), "histories/examples/lost-write.jsonl"), out);
        }
        return folder.toRealPath();
    }
}
