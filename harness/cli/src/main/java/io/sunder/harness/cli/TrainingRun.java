package io.sunder.harness.cli;

import java.nio.file.Path;
import java.util.List;

/** The training run of one of the launcher's AOT caches (JEP 483). It starts no cluster and downloads nothing. */
final class TrainingRun {
    private static final int EVENTS = 100_000;

    private TrainingRun() {}

    /** Takes the kind of command and the directory of the example histories. Writes to the working directory. */
    public static void main(String[] arguments) {
        switch (arguments[0]) {
            case "help" -> Main.main(new String[] {"--help"});
            case "check" -> {
                for (String example : List.of("recorded-run", "lost-write.jsonl")) {
                    String history = Path.of(arguments[1], example).toString();
                    Main.execute("check", history);
                    Main.execute("explain", history);
                    Main.execute("report", history, "-o", "report.html");
                }
                SampleHistory.write(Path.of("large.jsonl"), EVENTS);
                Main.main(new String[] {"check", "large.jsonl"});
            }
            default -> {
                Main.execute("list", "scenarios", "matrices", "faults", "nemeses", "workloads", "anomalies");
                Main.main(new String[] {"run", "--dry-run"});
            }
        }
    }
}
