package io.sunder.histories.check;

import io.sunder.histories.check.Faults.RecordedFault;
import io.sunder.histories.check.FinalReads.KeyFinalRead;
import io.sunder.histories.check.UnknownReasons.SilentGroup;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks a history file: one streaming pass collects, then the checkers run on each key, in parallel. The verdict follows
 * from the file alone; no clock, network or cluster is asked.
 */
public final class HistoryCheck {
    /** How long a group may need to come together again after the last fault. If it is not served for longer, the verdict is unknown. */
    public static final Duration GROUP_RECOVERY = Duration.ofSeconds(10);

    /**
     * A check that looked out for certain findings.
     *
     * @param verdict the verdict, as any check gives it
     * @param history what the pass over the history collected
     * @param wanted the findings that were looked for, also those beyond the examples of the verdict
     * @param places where all findings are, but for notes
     */
    public record CheckedHistory(
            Verdict verdict, HistoryIndex history, List<Finding> wanted, List<AnomalyPlaces> places) {
        /** More wanted findings than this are counted in the verdict and not kept. */
        public static final int MOST_WANTED = 1_000;

        public CheckedHistory {
            wanted = List.copyOf(wanted);
        }
    }

    private static final long DEFAULT_LIMIT_MS = 1_000;
    private static final int MOST_NAMED = 10;

    private HistoryCheck() {}

    /** Checks a history file; see {@link #check(HistorySource)}. */
    public static Verdict check(Path file) {
        return check(HistorySource.of(file));
    }

    /**
     * Checks a history.
     *
     * @param source JSON Lines or EDN, plain or compressed
     * @throws io.sunder.histories.history.HistoryException if it is missing, unreadable or malformed
     */
    public static Verdict check(HistorySource source) {
        return check(source, Findings.DEFAULT_EXAMPLES);
    }

    /**
     * Checks a history; otherwise as {@link #check(HistorySource)}.
     *
     * @param mostExamples how many findings of each kind and class the verdict shows; all are counted
     */
    public static Verdict check(HistorySource source, int mostExamples) {
        return soFar(source, mostExamples).verdict();
    }

    /**
     * A verdict, and whether more is to come.
     *
     * @param complete whether the history shows its own end: every key was read completely after the last fault, and nothing
     *     is cut off
     */
    public record SoFar(Verdict verdict, boolean complete) {}

    /** Checks a history that may still be growing; otherwise as {@link #check(HistorySource, int)}. */
    public static SoFar soFar(HistorySource source, int mostExamples) {
        HistoryIndex history = HistoryIndex.of(source);
        Verdict verdict = verdict(source.name(), history, Checkers.run(history, () -> new Report(mostExamples)));
        boolean complete = history.summary().cutOff().isEmpty() && readToTheEnd(history);
        return new SoFar(verdict, complete);
    }

    private static boolean readToTheEnd(HistoryIndex history) {
        return history.finalReads().attempted()
                && IntStream.range(0, history.keys())
                        .allMatch(key -> history.finalRead(key)
                                .map(KeyFinalRead::complete)
                                .orElse(history.key(key).records().size() == 0));
    }

    /**
     * Checks a history and looks out for certain findings, of which a verdict might show only the first few.
     *
     * @throws io.sunder.histories.history.HistoryException if it is missing, unreadable or malformed
     */
    public static CheckedHistory examine(Path file, Predicate<Finding> lookout) {
        return examine(file, HistoryIndex.of(file), lookout);
    }

    /** The same for a history whose index is known. */
    public static CheckedHistory examine(Path file, HistoryIndex history, Predicate<Finding> lookout) {
        return examined(file, history, () -> new Report(lookout));
    }

    /** Checks a history as {@link #check(Path)} does, and keeps what was learned of it. */
    public static CheckedHistory examine(Path file) {
        return examined(file, HistoryIndex.of(file), () -> new Report(Findings.DEFAULT_EXAMPLES));
    }

    private static CheckedHistory examined(Path file, HistoryIndex history, Supplier<Report> reports) {
        Checkers.Result checked = Checkers.run(history, reports);
        Verdict verdict = verdict(HistorySource.of(file).name(), history, checked);
        return new CheckedHistory(
                verdict, history, checked.report().wanted(), checked.report().places());
    }

    private static Verdict verdict(String name, HistoryIndex history, Checkers.Result checked) {
        return verdict(name, history, CheckedKeys.of(history, checked, key -> true));
    }

    /** Needs no record of the history, only what its keys have in common. */
    static Verdict verdict(String name, HistoryIndex history, CheckedKeys checked) {
        List<Findings> findings = checked.findings();
        List<String> unknown = new ArrayList<>(checked.crashes());
        unknown.addAll(UnknownReasons.of(history, checked));
        Map<String, Availability> availability = new LinkedHashMap<>();
        checked.keys().forEach(key -> key.availability().ifPresent(found -> availability.put(key.name(), found)));
        for (SilentGroup group : SilentGroup.of(history)) {
            long waiting = checked.waitingFor(group);
            if (waiting > 0) {
                unknown.add(group.words(waiting));
                availability.put(group.name(), group.availability());
            }
        }
        return new Verdict(
                Outcome.of(findings, unknown),
                name,
                history.summary().events(),
                history.tally().counts(),
                history.header().map(HistoryHeader::contract).orElseGet(Contract::strictest),
                history.header().flatMap(HistoryHeader::claim),
                findings,
                unknown,
                history.faults().all().stream().map(RecordedFault::summary).toList(),
                availability,
                unavailableLimitMs(history),
                warnings(history));
    }

    static long unavailableLimitMs(HistoryIndex history) {
        return history.header()
                .map(header -> header.expectations().unavailableLimitMs().orElse(DEFAULT_LIMIT_MS))
                .orElse(DEFAULT_LIMIT_MS);
    }

    private static List<String> warnings(HistoryIndex history) {
        List<String> warnings = new ArrayList<>(history.summary().warnings());
        for (Faults.Standstill still : history.faults().standstills()) {
            warnings.add("nothing was recorded from " + ClusterContext.seconds(still.from()) + " to "
                    + ClusterContext.seconds(still.to()) + ": " + still.by()
                    + "; what is missing there is not the cluster's doing");
        }
        Map<String, Integer> unpaired = history.faults().unpaired();
        if (!unpaired.isEmpty()) {
            warnings.add("rows of the nemesis without id and phase, which neither prove nor excuse anything: "
                    + unpaired.entrySet().stream()
                            .limit(MOST_NAMED)
                            .map(entry -> entry.getValue() + " " + entry.getKey())
                            .collect(Collectors.joining(", ")));
        }
        return warnings;
    }
}
