package io.sunder.harness.runner;

import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.Verdict;
import java.util.List;
import java.util.Optional;

/** The directory of a finished run, the verdict on its history, and its violations by signature. */
public record RunResult(RunDirectory directory, Verdict verdict, List<ViolationGroup> violations) {
    /** Derives the signatures from the history and from the replica dumps in the directory. */
    public static RunResult of(RunDirectory directory, CheckedHistory checked) {
        return new RunResult(directory, checked.verdict(), Signatures.of(checked, Optional.of(directory.path())));
    }
}
