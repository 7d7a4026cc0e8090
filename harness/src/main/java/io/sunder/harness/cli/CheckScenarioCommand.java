package io.sunder.harness.cli;

import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.run.RunSettings;
import io.sunder.harness.run.ScheduleFile;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.verdict.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code sunder check scenario}: validates scenario files. An invalid file does not stop the others. */
@Command(
        name = "scenario",
        description = "Reports errors in scenario files, with line and column, without running them.",
        footer = {
            "",
            "Example:",
            "  sunder check scenario scenarios/*.yaml",
            "",
            "Exit code: 0 if all are valid, otherwise 254."
        })
final class CheckScenarioCommand implements Callable<Integer> {
    @Parameters(arity = "1..*", paramLabel = "SCENARIO", description = "Scenario files, or names from the library.")
    private List<String> sources = new ArrayList<>();

    @Override
    public Integer call() {
        int code = ExitCode.VALID;
        for (String source : sources) {
            try {
                check(source);
                System.out.println(Printable.lines(source + ": ok", false));
            } catch (ScenarioException e) {
                System.err.println(Printable.lines("sunder: " + e.getMessage(), false));
                code = ExitCode.USAGE;
            }
        }
        return code;
    }

    private static void check(String source) {
        String text = ScenarioLibrary.resolve(source);
        RunSettings settings =
                ScheduleFile.replaySettings(Map.of(), ScenarioFile.parse(source, text), text, Path.of("store"));
        try {
            ClusterSpec cluster = settings.cluster();
            cluster.target().requireControllers(cluster.controllers());
        } catch (IllegalArgumentException | ClusterException e) {
            throw new ScenarioException(source, String.valueOf(e.getMessage()));
        }
        settings.requireRunnable();
    }
}
