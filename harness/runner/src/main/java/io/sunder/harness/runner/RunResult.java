package io.sunder.harness.runner;

import io.sunder.harness.diagnosis.Clues;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The directory of a finished run, the verdict on its history, and its violations by signature.
 *
 * @param clues the lines of the run's {@link Clues}
 * @param stallError see {@link Clues#stallError}
 */
public record RunResult(
        RunDirectory directory,
        Verdict verdict,
        List<ViolationGroup> violations,
        List<String> clues,
        Optional<String> stallError) {
    /** Derives the signatures from the history and from the replica dumps in the directory. */
    public static RunResult of(RunDirectory directory, CheckedHistory checked) {
        Optional<Path> run = Optional.of(directory.path());
        Clues clues = Clues.read(checked.verdict(), checked.history(), checked.trace(), run);
        return new RunResult(
                directory, checked.verdict(), Signatures.of(checked, run), clues.lines(), clues.stallError());
    }
}
