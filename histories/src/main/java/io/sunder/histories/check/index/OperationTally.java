package io.sunder.histories.check.index;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.history.event.MissingEvidence;
import io.sunder.histories.verdict.Verdict.CompletionCounts;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Counts completions by operation and error message. An operation that never completed counts as {@code info}. */
public final class OperationTally {
    private static final String NEVER_COMPLETED = "never completed";

    /** The operations of Jepsen's workload and of imports that neither write nor read. */
    private static final Set<String> WITHOUT_RECORDS = Set.of("debug-topic-partitions", "acknowledge-failed");

    private static final int MAX_LISTED = 5;

    private static final class Counts {
        private long ok;
        private long fail;
        private long info;
        private final Reasons failReasons = new Reasons();
        private final Reasons infoReasons = new Reasons();

        private void add(EventType type, Optional<String> reason) {
            switch (type) {
                case OK -> ok++;
                case FAIL -> {
                    fail++;
                    reason.ifPresent(failReasons::add);
                }
                case INFO -> {
                    info++;
                    reason.ifPresent(infoReasons::add);
                }
                case INVOKE -> throw new IllegalArgumentException("an invocation is not a completion");
            }
        }

        private CompletionCounts counts() {
            return new CompletionCounts(ok, fail, info, failReasons.counts(), infoReasons.counts());
        }
    }

    /** Counts error messages. Messages that differ only in numbers are counted under the first of them. */
    private static final class Reasons {
        private static final int MAX_REASONS = 50;
        private static final int MAX_REASON_LENGTH = 160;
        private static final String OTHERS = "other reasons";
        private static final Pattern NUMBER = Pattern.compile("\\d+");

        private final Map<String, String> firstByShape = new HashMap<>(0);
        private final Map<String, Long> counts = new HashMap<>(0);

        private void add(String text) {
            String line = text.lines().findFirst().orElse("");
            String shape = shortened(NUMBER.matcher(line).replaceAll("0"));
            if (firstByShape.size() < MAX_REASONS) {
                firstByShape.putIfAbsent(shape, shortened(line));
            }
            counts.merge(firstByShape.getOrDefault(shape, OTHERS), 1L, Long::sum);
        }

        private static String shortened(String line) {
            return line.length() > MAX_REASON_LENGTH ? line.substring(0, MAX_REASON_LENGTH) + "..." : line;
        }

        private Map<String, Long> counts() {
            Map<String, Long> sorted = new LinkedHashMap<>();
            counts.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                            .thenComparing(Map.Entry.comparingByKey()))
                    .forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
            return sorted;
        }
    }

    private final Map<OperationKind, Counts> known = new EnumMap<>(OperationKind.class);
    private final Map<String, Counts> others = new TreeMap<>();

    /** Counts a completion; {@code reason} is the event's error message for a failure or an unknown outcome. */
    void add(OperationKind kind, String f, EventType type, Optional<String> reason) {
        cell(kind, f).add(type, reason);
    }

    void neverCompleted(OperationKind kind, String f) {
        add(kind, f, EventType.INFO, Optional.of(NEVER_COMPLETED));
    }

    private Counts cell(OperationKind kind, String f) {
        return kind == OperationKind.OTHER
                ? others.computeIfAbsent(f, k -> new Counts())
                : known.computeIfAbsent(kind, k -> new Counts());
    }

    /** Returns the operations that no checker supports, and that may have written or read records. */
    List<MissingEvidence> unsupported() {
        List<String> names = others.entrySet().stream()
                .filter(other -> other.getValue().ok + other.getValue().info > 0)
                .map(Map.Entry::getKey)
                .filter(f -> !WITHOUT_RECORDS.contains(f))
                .limit(MAX_LISTED)
                .toList();
        return names.isEmpty()
                ? List.of()
                : List.of(MissingEvidence.of(
                        "the operations " + String.join(", ", names),
                        "their f is not supported; writes must be named send, and reads poll"));
    }

    /** Returns the number of operations of a kind that completed with {@code ok}. */
    public long succeeded(OperationKind kind) {
        Counts counts = known.get(kind);
        return counts == null ? 0 : counts.ok;
    }

    public Map<String, CompletionCounts> counts() {
        Map<String, CompletionCounts> counts = new LinkedHashMap<>();
        known.forEach((kind, cell) -> counts.put(kind.json(), cell.counts()));
        others.forEach((f, cell) -> counts.put(f, cell.counts()));
        return counts;
    }
}
