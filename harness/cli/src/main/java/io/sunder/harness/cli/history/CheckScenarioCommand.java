package io.sunder.harness.cli.history;

import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.ScenarioOverrides;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.plan.RequestComparison;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.run.plan.ScheduleFile;
import io.sunder.harness.scenario.RecordedSchedule;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.harness.scenario.ScenarioLibrary;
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
        description = {
            "Reports errors in scenario files, with line and column, without running them.",
            "It warns of link faults that would miss the partition that they name, of unused remote storage, and of unknown or shadowed settings.",
            "It also lists the commands, programs, images and servers that each scenario uses."
        },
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
                List<Privilege> privileges = check(source);
                String uses =
                        privileges.isEmpty() ? "" : "; with your rights, it uses:\n" + Privilege.describe(privileges);
                System.out.println(Printable.lines(source + ": ok" + uses, false));
            } catch (ScenarioException e) {
                System.err.println(Printable.lines("sunder: " + e.getMessage(), false));
                code = ExitCode.USAGE;
            }
        }
        return code;
    }

    /** Validates a scenario or a recorded schedule, and returns its privileges. */
    private static List<Privilege> check(String source) {
        String text = ScenarioLibrary.resolve(source);
        RunSettings settings =
                ScheduleFile.replaySettings(Map.of(), ScenarioFile.parse(source, text), text, Path.of("store"));
        try {
            ClusterSpec cluster = settings.cluster();
            cluster.target().requireControllers(cluster.controllers());
        } catch (IllegalArgumentException | ClusterException e) {
            throw new ScenarioException(source, String.valueOf(e.getMessage()));
        }
        Validation.require(settings);
        ScenarioOverrides.printWarnings(settings.scenario());
        RequestComparison.beforeStart(settings)
                .forEach(warning -> System.err.println(Printable.line("sunder: warning: " + source + ": " + warning)));
        return RecordedSchedule.isRecorded(source, text)
                ? ScheduleFile.privileges(RecordedSchedule.read(source, text))
                : Privileges.of(settings.scenario());
    }
}
