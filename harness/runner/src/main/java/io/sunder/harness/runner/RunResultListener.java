package io.sunder.harness.runner;

import io.sunder.harness.decision.Decision;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;

/** Receives the results of one run as they become known, in the order of these methods. It cannot change them. */
public interface RunResultListener extends HistoryCheck.TraceFollower {
    @Override
    default void follow(Verdict provisional, HistoryIndex history, TraceFile trace) {}

    /** Called when the verdict has been saved, even that of an aborted run. */
    default void checked(CheckedHistory checked) {}

    /** Called before a finding is replayed. An aborted run is decided only if it has proven a violation. */
    default void decided(RunResult result, Decision decision) {}

    /** Called when the directory has all of its evidence, unless only the verdict matters. A failure is only noted. */
    default void concluded(CheckedHistory checked, RunResult result) throws IOException {}
}
