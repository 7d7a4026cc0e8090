package io.sunder.histories.check;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.OperationKind;
import io.sunder.histories.verdict.Verdict.CompletionCounts;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts completions by operation, with the reasons that they give; what never completed counts as info. */
public final class OperationTally {
    private static final String NEVER_COMPLETED = "never completed";

    private static final class Cell {
        private long ok;
        private long fail;
        private long info;
        private final Reasons whyFail = new Reasons();
        private final Reasons whyInfo = new Reasons();

        private void add(EventType type, Optional<String> reason) {
            switch (type) {
                case OK -> ok++;
                case FAIL -> {
                    fail++;
                    reason.ifPresent(whyFail::add);
                }
                case INFO -> {
                    info++;
                    reason.ifPresent(whyInfo::add);
                }
                case INVOKE -> throw new IllegalArgumentException("an invocation completes nothing");
            }
        }

        private CompletionCounts counts() {
            return new CompletionCounts(ok, fail, info, whyFail.counts(), whyInfo.counts());
        }
    }

    /** How often which reason was given. Reasons that differ in numbers alone are one. */
    private static final class Reasons {
        private static final int MOST = 50;
        private static final int LONGEST = 160;
        private static final String OTHERS = "other reasons";

        private final Map<String, Long> counts = new HashMap<>(0);

        private void add(String text) {
            String first = text.lines().findFirst().orElse("");
            String reason =
                    (first.length() > LONGEST ? first.substring(0, LONGEST) + "..." : first).replaceAll("\\d+", "N");
            boolean room = counts.size() < MOST || counts.containsKey(reason);
            counts.merge(room ? reason : OTHERS, 1L, Long::sum);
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

    private final Map<OperationKind, Cell> known = new EnumMap<>(OperationKind.class);
    private final Map<String, Cell> others = new TreeMap<>();

    /** An operation completed; {@code reason} is what the row gives for a failure or an unknown outcome. */
    void add(OperationKind kind, String f, EventType type, Optional<String> reason) {
        cell(kind, f).add(type, reason);
    }

    void neverCompleted(OperationKind kind, String f) {
        add(kind, f, EventType.INFO, Optional.of(NEVER_COMPLETED));
    }

    private Cell cell(OperationKind kind, String f) {
        return kind == OperationKind.OTHER
                ? others.computeIfAbsent(f, k -> new Cell())
                : known.computeIfAbsent(kind, k -> new Cell());
    }

    /** Each {@code f} that no checker knows, sorted. */
    List<String> unknownOperations() {
        return List.copyOf(others.keySet());
    }

    public Map<String, CompletionCounts> counts() {
        Map<String, CompletionCounts> counts = new LinkedHashMap<>();
        known.forEach((kind, cell) -> counts.put(kind.json(), cell.counts()));
        others.forEach((f, cell) -> counts.put(f, cell.counts()));
        return counts;
    }
}
