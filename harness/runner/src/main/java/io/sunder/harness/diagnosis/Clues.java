package io.sunder.harness.diagnosis;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the trace and the server logs add to the cause of a finding. This is for the reader, and decides no verdict.
 *
 * @param lines one statement in each: the requests that wrote a duplicate, and the errors of a stall or an exit
 * @param stallError the first unusual exception that came with a stall, or else its most frequent protocol error
 */
public record Clues(List<String> lines, Optional<String> stallError) {
    /** Returns the {@link #lines} of {@link #read}. */
    public static List<String> of(Verdict verdict, HistoryIndex history, TraceFile trace, Optional<Path> run) {
        return read(verdict, history, trace, run).lines;
    }

    /**
     * Reads the clues of a run.
     *
     * @param run the directory of the run, whose server logs are read if it has any
     */
    public static Clues read(Verdict verdict, HistoryIndex history, TraceFile trace, Optional<Path> run) {
        Clues stall = StallErrors.of(verdict, history, trace, run);
        List<String> lines = new ArrayList<>(DuplicateWrites.of(verdict, history, trace));
        lines.addAll(stall.lines);
        return new Clues(List.copyOf(lines), stall.stallError);
    }
}
