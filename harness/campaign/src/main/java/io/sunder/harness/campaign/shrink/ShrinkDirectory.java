package io.sunder.harness.campaign.shrink;

import io.sunder.harness.campaign.runs.JobFile;
import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.RunStore;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.run.trust.Seal;
import io.sunder.harness.scenario.ExpectedVerdict;
import io.sunder.harness.scenario.Scenario;
import io.sunder.harness.scenario.ScenarioDocument;
import io.sunder.harness.scenario.ScenarioWriter;
import io.sunder.histories.explain.FindingChoice;
import io.sunder.histories.explain.Slicer;
import io.sunder.histories.explain.Slicer.SliceException;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.AnomalySelector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The directory in which {@code sunder shrink} works and leaves its results. All methods throw {@link RunException} if
 * it cannot be written.
 */
public final class ShrinkDirectory {
    private static final String JOB = "shrink";
    private static final String SCENARIO = "scenario.yaml";
    private static final String SUMMARY = "summary.md";
    private static final String HISTORY = "history.jsonl";

    private final Path path;

    public ShrinkDirectory(Path path) {
        this.path = path.toAbsolutePath().normalize();
    }

    public Path path() {
        return path;
    }

    /** Returns whether a task with this identity has started in the directory. */
    boolean belongsTo(JobIdentity task) {
        return Optional.ofNullable(new JobFile(path).read().get(JOB))
                .filter(earlier -> task.differencesFrom(earlier).isEmpty())
                .isPresent();
    }

    /** Returns the file with the smallest scenario so far. */
    public Path scenario() {
        return path.resolve(SCENARIO);
    }

    /** Returns the Markdown file with all decisions. */
    public Path summary() {
        return path.resolve(SUMMARY);
    }

    /**
     * Prepares the existing directory to start or resume a task.
     *
     * @param fresh whether to delete earlier results first
     * @throws UsageException if the directory has the results of another task
     */
    void open(JobIdentity task, boolean fresh) {
        JobFile identity = new JobFile(path);
        ResultFile results = new ResultFile(path);
        RunStore runs = new RunStore(path);
        if (fresh) {
            results.clear();
            runs.removeAllBut(List.of());
            identity.clear();
            for (String name : List.of(SCENARIO, SUMMARY, HISTORY)) {
                RunException.wrapIo(path + " cannot be used", () -> Files.deleteIfExists(path.resolve(name)));
            }
        }
        identity.register(
                Map.of(JOB, task),
                identity.exists() || results.exists() ? List.of(JOB) : List.of(),
                "Choose another directory with --folder, or start again with --fresh");
    }

    void writeScenario(String text) {
        Seal.ofThisUser().write(scenario(), text);
    }

    /** Returns the file of a scenario that fails. A generated one gets the lines of {@code heading} as comments. */
    static String text(Scenario scenario, String heading) {
        if (!scenario.document().isGenerated()) {
            return ScenarioWriter.file(scenario);
        }
        ScenarioDocument file = ScenarioDocument.parse(SCENARIO, ScenarioWriter.text(scenario));
        return heading.strip().lines().map(line -> "# " + line + "\n").collect(Collectors.joining())
                + (scenario.expected().equals(ExpectedVerdict.VALID) ? file.without("expect") : file).text();
    }

    /**
     * Writes the part of a run's history that proves an anomaly.
     *
     * @param run the directory of a run that shows the anomaly
     * @return the new file, or the run's complete history if no small part proves the anomaly
     */
    public Path writeHistory(Path run, AnomalySelector kind) {
        Path slice = path.resolve(HISTORY);
        Path complete = RunDirectory.of(run).history();
        try {
            Slicer.cut(complete, Requirements.DEFAULT, new FindingChoice.Named(kind, 1), slice);
            return slice;
        } catch (SliceException e) {
            return complete;
        } catch (IOException e) {
            throw new RunException(slice + " cannot be written: " + IoReason.of(e), e);
        }
    }
}
