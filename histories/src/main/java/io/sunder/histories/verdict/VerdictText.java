package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders a verdict for a terminal: the outcome, operation counts, anomalies, unknown reasons, faults and availability.
 */
public final class VerdictText {
    private static final int DEFAULT_EXAMPLES = 3;
    private static final int MAX_WINDOWS = 5;
    private static final int MAX_REASONS = 3;
    private static final int MAX_GROUPS = 6;
    private static final int KIND_WIDTH = 24;

    private final StringBuilder text = new StringBuilder();
    private final Paint paint;

    /** Causes that were already printed, with the kind under which they appeared. */
    private final Map<List<Extent.Cause>, AnomalyKind> printedCauses = new HashMap<>();

    private final Set<List<String>> printedContexts = new HashSet<>();

    private final int examples;

    private VerdictText(boolean colours, int examples) {
        this.paint = new Paint(colours);
        this.examples = examples;
    }

    /**
     * Renders a verdict with the default number of examples.
     *
     * @param colours whether to use ANSI colours
     * @return lines, each terminated by {@code \n}
     */
    public static String render(Verdict verdict, boolean colours) {
        return render(verdict, colours, DEFAULT_EXAMPLES);
    }

    /**
     * Renders a verdict with a given number of examples.
     *
     * @param examples the maximum number of examples to print for each kind and class
     */
    public static String render(Verdict verdict, boolean colours, int examples) {
        VerdictText rendering = new VerdictText(colours, examples);
        rendering.headline(verdict);
        rendering.contract(verdict);
        rendering.findings(verdict.findings());
        rendering.unknown(verdict.unknownMessages());
        rendering.faults(verdict.faults());
        rendering.availability(verdict);
        return rendering.text.toString();
    }

    private void headline(Verdict verdict) {
        String word = paint.outcome(verdict.outcome());
        String summary = switch (verdict.outcome()) {
            case VALID -> "no guarantee was violated";
            case INVALID -> "a guarantee was violated";
            case UNKNOWN -> "the evidence is insufficient";
        };
        painted(word + "  " + Printable.line(verdict.history()) + "  (" + grouped(verdict.events()) + " events): "
                + summary);
        warnings(verdict.warnings());
        verdict.operations().forEach((f, counts) -> {
            line("  " + pad(f, 14) + right(grouped(counts.ok())) + " ok" + right(grouped(counts.fail())) + " failed"
                    + right(grouped(counts.info())) + " unknown");
            reasons("failed ", counts.failReasons());
            reasons("unknown", counts.infoReasons());
        });
    }

    private void reasons(String outcome, Map<String, Long> counts) {
        counts.entrySet().stream()
                .limit(MAX_REASONS)
                .forEach(reason -> painted(
                        paint.faint("    " + outcome + right(grouped(reason.getValue())) + "  " + reason.getKey())));
        if (counts.size() > MAX_REASONS) {
            painted(paint.faint(
                    "    " + outcome + "           and " + (counts.size() - MAX_REASONS) + " more reasons"));
        }
    }

    /** Prints warnings before the counts, because a warning may mean that the counts are incomplete. */
    private void warnings(List<String> warnings) {
        warnings.forEach(warning -> painted(paint.bad("  warning: " + warning)));
    }

    private void contract(Verdict verdict) {
        verdict.claim()
                .ifPresent(claim ->
                        line("  checked against the claim acks=" + claim.acks().json()
                                + ", idempotence=" + claim.idempotence() + ", unclean-leader-election="
                                + claim.uncleanLeaderElection() + "; the configuration gives acks="
                                + verdict.contract().acks().json() + ", idempotence="
                                + verdict.contract().idempotence() + ", unclean-leader-election="
                                + verdict.contract().uncleanLeaderElection()));
    }

    private void findings(List<Findings> findings) {
        if (findings.isEmpty()) {
            line("  no anomalies");
            return;
        }
        line(
                findings.stream().anyMatch(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                        ? "Anomalies"
                        : "Anomalies that are not violations");
        for (Findings found : findings) {
            painted("  " + pad(found.kind().json(), KIND_WIDTH) + right(grouped(found.count())) + "  "
                    + paint.anomalyClass(found.anomalyClass()) + "  "
                    + found.kind().description());
            extents(found);
            found.examples().stream().limit(examples).forEach(this::example);
            if (found.omitted(examples) > 0) {
                line("      ... and " + grouped(found.omitted(examples)) + " more; 'sunder check --limit 0' shows all");
                distribution(found);
            }
        }
    }

    private void extents(Findings found) {
        for (Extent extent :
                found.extents().stream().limit(Math.max(MAX_GROUPS, examples)).toList()) {
            if (found.count() > 1 || !extent.causes().isEmpty()) {
                painted("    " + paint.strong(extent.headline(found.kind())) + " (" + extent.describeTimes(found.kind())
                        + ")");
            }
            AnomalyKind firstKind =
                    extent.causes().isEmpty() ? null : printedCauses.putIfAbsent(extent.causes(), found.kind());
            if (firstKind != null) {
                line("      with the same causes as the " + firstKind.json() + " above");
            } else {
                extent.causes().forEach(cause -> line("      " + cause.text()));
            }
        }
    }

    /** Prints the distribution of the findings over partitions, faults and elections. */
    private void distribution(Findings found) {
        if (found.byPartition().size() > 1 || found.extents().isEmpty()) {
            line("      by partition: " + counts(found.byPartition()));
        }
        if (found.context().values().stream().anyMatch(count -> count < found.contextSampleSize())) {
            String of =
                    found.contextSampleSize() < found.count() ? " (of " + grouped(found.contextSampleSize()) + ")" : "";
            line("      context" + of + ": " + counts(found.context()));
        }
    }

    /** Formats counts in descending order. */
    private static String counts(Map<String, Long> counts) {
        String more = counts.size() > MAX_GROUPS ? ", and " + (counts.size() - MAX_GROUPS) + " others" : "";
        return counts.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                        .limit(MAX_GROUPS)
                        .map(entry -> entry.getKey() + ": " + grouped(entry.getValue()))
                        .collect(Collectors.joining(", "))
                + more;
    }

    private void example(AnomalyExample example) {
        String events = example.events().stream().map(String::valueOf).collect(Collectors.joining(", "));
        line("    - " + example.explanation() + " [events " + events + "]");
        example.clause().ifPresent(clause -> line("      allowed: " + clause));
        if (!example.context().isEmpty() && printedContexts.add(example.context())) {
            painted(paint.faint("      context: " + String.join("; ", example.context())));
        }
    }

    private void unknown(List<String> reasons) {
        if (!reasons.isEmpty()) {
            line("Why the history cannot be confirmed as valid");
            reasons.forEach(reason -> line("  - " + reason));
        }
    }

    private void faults(List<FaultSummary> faults) {
        if (faults.isEmpty()) {
            return;
        }
        line("Faults");
        int idWidth = width(faults, FaultSummary::id);
        int targetWidth = width(faults, FaultSummary::describe);
        for (FaultSummary fault : faults) {
            String end = fault.endNanos().isPresent() ? seconds(fault.endNanos().getAsLong()) : "never healed";
            line("  " + pad(fault.id(), idWidth) + pad(fault.describe(), targetWidth) + seconds(fault.beginNanos())
                    + " - " + end);
            String missing = fault.optional() ? "no witness (the fault is optional)" : paint.bad("no witness");
            painted("      "
                    + fault.witness().map(w -> "witness: " + Printable.line(w)).orElse(missing));
        }
    }

    private static int width(List<FaultSummary> faults, Function<FaultSummary, String> column) {
        return faults.stream()
                        .mapToInt(fault -> column.apply(fault).length())
                        .max()
                        .orElse(0)
                + 2;
    }

    private void availability(Verdict verdict) {
        if (verdict.availability().isEmpty()) {
            return;
        }
        String limit = grouped(verdict.unavailableLimitMs()) + " ms";
        if (verdict.availability().values().stream()
                .allMatch(each -> each.windows().isEmpty())) {
            line("Availability: no partition went longer than " + limit + " without an acknowledged send");
            return;
        }
        line("Availability (periods without an acknowledged send, longer than " + limit + ")");
        for (Map.Entry<String, Availability> entry : verdict.availability().entrySet()) {
            Availability value = entry.getValue();
            String windows = value.windows().stream()
                    .limit(MAX_WINDOWS)
                    .map(window -> seconds(window.fromMs() * 1_000_000) + " - " + seconds(window.toMs() * 1_000_000))
                    .collect(Collectors.joining(", "));
            String more = value.windows().size() > MAX_WINDOWS
                    ? ", ... " + (value.windows().size() - MAX_WINDOWS) + " more"
                    : "";
            line("  " + pad(entry.getKey(), 22) + "longest " + right(grouped(value.longestMs())) + " ms"
                    + (windows.isEmpty() ? "" : "  " + windows + more));
        }
    }

    private void line(String line) {
        painted(Printable.line(line));
    }

    /** Appends a line in which all text from the history is already escaped. */
    private void painted(String line) {
        text.append(line).append('\n');
    }

    private static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String pad(String word, int width) {
        return word.length() >= width ? word + " " : word + " ".repeat(width - word.length());
    }

    private static String right(String number) {
        return " ".repeat(Math.max(1, 9 - number.length())) + number;
    }

    /**
     * Applies ANSI colours to parts of a verdict.
     *
     * @param on whether colours are enabled
     */
    record Paint(boolean on) {
        String outcome(Outcome outcome) {
            String word = outcome.name().toUpperCase(Locale.ROOT);
            return switch (outcome) {
                case VALID -> painted("1;32", word);
                case INVALID -> painted("1;31", word);
                case UNKNOWN -> painted("1;33", word);
            };
        }

        String anomalyClass(AnomalyClass anomalyClass) {
            String word = anomalyClass.json();
            return switch (anomalyClass) {
                case VIOLATION -> painted("31", word);
                case ALLOWED -> painted("33", word);
                case NOTE -> painted("36", word);
            };
        }

        String bad(String content) {
            return painted("31", content);
        }

        String strong(String content) {
            return painted("1", content);
        }

        String faint(String content) {
            return painted("2", content);
        }

        private String painted(String code, String content) {
            return on ? "\u001B[" + code + "m" + Printable.line(content) + "\u001B[0m" : Printable.line(content);
        }
    }
}
