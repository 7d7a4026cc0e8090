package io.sunder.harness.cli;

import io.sunder.harness.campaign.DistinctScenarios;
import io.sunder.harness.campaign.ScenarioDirectory;
import io.sunder.harness.campaign.suite.SuiteWork;
import io.sunder.harness.cli.option.DebugOptions;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.RunOptions;
import io.sunder.harness.cluster.ClusterSpec;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.fault.Privilege;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.Privileges;
import io.sunder.harness.run.plan.RequestComparison;
import io.sunder.harness.run.plan.RunSettings;
import io.sunder.harness.scenario.MatrixCell;
import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.verdict.Printable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * {@code sunder run --dry-run}: validates scenarios, with the options applied. An invalid one does not stop the
 * others.
 */
final class DryRun {
    private final RunOptions options;
    private final DebugOptions debug;
    private final Function<String, List<MatrixCell>> reader;
    private final DistinctScenarios distinct = new DistinctScenarios();
    private final List<Scenario> valid = new ArrayList<>();
    private int exitCode = ExitCode.VALID;

    DryRun(Function<String, List<MatrixCell>> reader, RunOptions options, DebugOptions debug) {
        this.reader = reader;
        this.options = options;
        this.debug = debug;
        options.trust.onlyInspect();
    }

    /** Prints the result for each file, directory or name from the library, and returns the exit code. */
    int check(List<String> sources) {
        for (String source : sources) {
            reportErrors(
                    source, () -> ScenarioDirectory.of(source).ifPresentOrElse(this::checkAll, () -> checkOne(source)));
        }
        return exitCode;
    }

    /** Like {@link #check(List)}, and then counts the runs of a campaign whose scenarios are all valid. */
    int check(List<String> sources, List<SuiteWork> suites, CampaignRun campaign) {
        for (SuiteWork suite : suites) {
            suite.scope().notes().forEach(note -> System.out.println(Printable.line(note)));
            suite.untested().forEach(reason -> System.err.println(Printable.line("sunder: " + reason)));
            exitCode = suite.untested().isEmpty() ? exitCode : ExitCode.UNKNOWN;
        }
        if (check(sources) != ExitCode.USAGE) {
            System.out.println(campaign.describeRuns(valid));
        }
        return exitCode;
    }

    private void checkAll(ScenarioDirectory directory) {
        directory.describeSkipped().map(Printable::line).ifPresent(System.out::println);
        for (Path file : directory.files()) {
            reportErrors(file.toString(), () -> checkOne(file.toString()));
        }
    }

    private void checkOne(String source) {
        MatrixCell.forEach(reader.apply(source), this::checkCell);
    }

    private void checkCell(MatrixCell cell) {
        RunSettings settings = debug.applyTo(options.settings(options.parse(cell)));
        boolean inEffect = validate(cell, settings);
        distinct.add(cell, settings.scenario());
        valid.add(settings.scenario());
        List<Privilege> privileges = Privileges.of(settings.scenario());
        String uses = privileges.isEmpty() ? "" : "; with your rights, it uses:\n" + Privilege.describe(privileges);
        System.out.println(Printable.lines(cell.describe() + (inEffect ? ": ok" : ": cannot pass") + uses, false));
        if (!inEffect && exitCode == ExitCode.VALID) {
            exitCode = ExitCode.UNKNOWN;
        }
    }

    private void reportErrors(String source, Runnable check) {
        try {
            check.run();
        } catch (ScenarioException | UsageException e) {
            String where = e instanceof UsageException ? source + ": " : "";
            System.err.println(Printable.lines("sunder: " + where + e.getMessage(), false));
            exitCode = ExitCode.USAGE;
        }
    }

    /**
     * Performs all checks that need no cluster, and prints the settings without effect on standard error.
     *
     * @return false if there is such a setting, so that the verdict would be unknown at best
     * @throws ScenarioException if the scenario cannot run with these settings
     */
    static boolean validate(MatrixCell cell, RunSettings settings) {
        try {
            ClusterSpec cluster = settings.cluster();
            cluster.target().requireControllers(cluster.controllers());
        } catch (IllegalArgumentException | ClusterException e) {
            throw new ScenarioException(cell.source(), String.valueOf(e.getMessage()));
        }
        Validation.require(settings);
        List<String> ignored = RequestComparison.beforeStart(settings);
        ignored.forEach(problem -> System.err.println(Printable.line("sunder: " + cell.describe() + ": " + problem)));
        return ignored.isEmpty();
    }
}
