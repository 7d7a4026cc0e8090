package io.sunder.harness.diagnosis;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the trace and the server logs add to the cause of a finding. This is for the reader, and decides nothing. */
public final class Clues {
    private Clues() {}

    /**
     * Returns one statement in each line: the requests that wrote a duplicate, and the errors of a stall or an exit.
     *
     * @param run the directory of the run, whose server logs are read if it has any
     */
    public static List<String> of(Verdict verdict, HistoryIndex history, TraceFile trace, Optional<Path> run) {
        return Stream.concat(
                        DuplicateWrites.of(verdict, history, trace).stream(),
                        StallErrors.of(verdict, history, trace, run).stream())
                .toList();
    }
}
