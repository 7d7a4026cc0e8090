package io.sunder.harness.cli;

import java.nio.file.Path;
import java.util.List;

/**
 * The training run of the launcher's AOT cache. It loads the classes of the short commands (JEP 483), and checks a
 * history that is large enough for method profiles (JEP 515). It starts no cluster and downloads nothing.
 */
final class TrainingRun {
    private static final int EVENTS = 300_000;

    private TrainingRun() {}

    /** Takes the directory of the example histories, and writes files to the working directory. */
    public static void main(String[] arguments) {
        Main.execute("--help");
        Main.execute("list", "scenarios", "matrices", "faults", "nemeses", "workloads", "anomalies");
        Main.execute("run", "--dry-run");
        for (String example : List.of("recorded-run", "lost-write.jsonl")) {
            String history = Path.of(arguments[0], example).toString();
            Main.execute("check", history);
            Main.execute("explain", history);
            Main.execute("report", history, "-o", "report.html");
        }
        SampleHistory.write(Path.of("large.jsonl"), EVENTS);
        Main.main(new String[] {"check", "large.jsonl"});
    }
}
