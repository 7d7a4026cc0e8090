package io.sunder.histories.verdict;

import io.sunder.histories.history.Contract;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * What a history proves.
 *
 * @param outcome invalid if any finding is a violation, else unknown if there is a reason for it, else valid
 * @param history the file's name, without its folder
 * @param events number of events in it
 * @param operations completions by operation ({@code send}, {@code poll} ...)
 * @param contract what the effective configuration promises
 * @param claim the stricter contract that is claimed and decides, if there is one
 * @param findings anomalies by kind and class, in report order; none with count 0
 * @param unknown reasons why a history without violation is not valid
 * @param faults the faults of the run, in order
 * @param availability by key, for keys that sends were attempted to
 * @param unavailableLimitMs the scenario's limit in milliseconds beyond which windows are listed
 * @param warnings what a reader of the verdict should know, for instance a torn last line
 */
public record Verdict(
        Outcome outcome,
        String history,
        long events,
        Map<String, CompletionCounts> operations,
        Contract contract,
        Optional<Contract> claim,
        List<Findings> findings,
        List<String> unknown,
        List<FaultSummary> faults,
        Map<String, Availability> availability,
        long unavailableLimitMs,
        List<String> warnings) {
    /** The word of a verdict. {@code INVALID} outranks {@code UNKNOWN}, which outranks {@code VALID}. */
    public enum Outcome {
        /** Enough was seen, and no promise was broken. */
        VALID(0),
        /** A promise was broken. */
        INVALID(1),
        /** No promise was seen broken, but too little was seen to say that none was. */
        UNKNOWN(2);

        private final int exitCode;

        Outcome(int exitCode) {
            this.exitCode = exitCode;
        }

        /** What findings, and the reasons why too little was seen, come to. */
        public static Outcome of(List<Findings> findings, List<String> unknown) {
            boolean violated = findings.stream().anyMatch(f -> f.anomalyClass() == AnomalyClass.VIOLATION);
            return violated ? INVALID : unknown.isEmpty() ? VALID : UNKNOWN;
        }

        /** The exit code of a command that ends with this verdict. */
        public int exitCode() {
            return exitCode;
        }

        /** The word used in files. */
        public String json() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Completions of one kind of operation.
     *
     * @param info of unknown outcome; includes operations that never completed
     * @param whyFail how often which reason was given for a failure, the most frequent first; numbers in it are replaced by {@code N}
     * @param whyInfo the same for an unknown outcome
     */
    public record CompletionCounts(
            long ok, long fail, long info, Map<String, Long> whyFail, Map<String, Long> whyInfo) {
        public CompletionCounts {
            whyFail = Collections.unmodifiableMap(new LinkedHashMap<>(whyFail));
            whyInfo = Collections.unmodifiableMap(new LinkedHashMap<>(whyInfo));
        }
    }

    /**
     * A fault as the history's nemesis rows tell it.
     *
     * @param id the fault's id in its schedule
     * @param kind the fault's kind, for instance {@code blackhole}
     * @param targets what it struck, for instance {@code 2>1}
     * @param beginNanos when it began, nanoseconds since start
     * @param endNanos when it was healed, if it was
     * @param optional whether the run may do without it
     * @param witness proof that it took effect, if there is any
     */
    public record FaultSummary(
            String id,
            String kind,
            List<String> targets,
            long beginNanos,
            OptionalLong endNanos,
            boolean optional,
            Optional<String> witness) {
        private static final int MOST_NAMED = 12;
        private static final int NAMED_OF_MANY = 3;

        public FaultSummary {
            targets = List.copyOf(targets);
        }

        /** Its kind and targets, for people: {@code kill broker-2}. */
        public String what() {
            return what(kind, targets);
        }

        /** The same for any fault. Of many targets it names the first, and counts the others. */
        public static String what(String kind, List<String> targets) {
            String named = targets.size() <= MOST_NAMED
                    ? String.join(", ", targets)
                    : String.join(", ", targets.subList(0, NAMED_OF_MANY)) + " and " + (targets.size() - NAMED_OF_MANY)
                            + " more";
            return (kind + " " + named).strip();
        }
    }

    /**
     * When a key could not be written to. A window lasts from an attempt, or the last acknowledgement before it, to the next
     * acknowledgement.
     *
     * @param longestMs the longest window in milliseconds, listed or not
     * @param windows the windows longer than the limit, in order
     */
    public record Availability(long longestMs, List<Window> windows) {
        public Availability {
            windows = List.copyOf(windows);
        }

        /** Milliseconds since start. */
        public record Window(long fromMs, long toMs) {}
    }

    public Verdict {
        operations = Collections.unmodifiableMap(new LinkedHashMap<>(operations));
        findings = List.copyOf(findings);
        unknown = List.copyOf(unknown);
        faults = List.copyOf(faults);
        availability = Collections.unmodifiableMap(new LinkedHashMap<>(availability));
        warnings = List.copyOf(warnings);
    }

    /** The findings of a kind: none, or one of each class that occurred, the gravest first. */
    public List<Findings> findings(AnomalyKind kind) {
        return findings.stream().filter(f -> f.kind() == kind).toList();
    }

    /** How often a kind occurred, whatever its class. */
    public long count(AnomalyKind kind) {
        return findings(kind).stream().mapToLong(Findings::count).sum();
    }

    /** How often a kind occurred with that class. */
    public long count(AnomalyKind kind, AnomalyClass anomalyClass) {
        return findings(kind).stream()
                .filter(f -> f.anomalyClass() == anomalyClass)
                .mapToLong(Findings::count)
                .sum();
    }

    /** What is left of it if the findings of some kinds are set aside, with the outcome of that. */
    public Verdict without(Set<AnomalyKind> kinds) {
        List<Findings> left =
                findings.stream().filter(f -> !kinds.contains(f.kind())).toList();
        return new Verdict(
                Outcome.of(left, unknown),
                history,
                events,
                operations,
                contract,
                claim,
                left,
                unknown,
                faults,
                availability,
                unavailableLimitMs,
                warnings);
    }

    /** The verdict as one line of JSON, format {@code sunder-verdict/1}. */
    public String toJson() {
        return VerdictJson.write(this).toString();
    }

    /** The verdict as JSON on several lines, as in {@code verdict.json}. */
    public String toPrettyJson() {
        return VerdictJson.write(this).toPrettyString();
    }
}
