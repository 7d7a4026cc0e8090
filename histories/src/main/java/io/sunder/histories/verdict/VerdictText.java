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

/** A verdict as lines of text, for a person at a terminal: the word first, then what happened, what it means and why. */
public final class VerdictText {
    private static final int EXAMPLES = 3;
    private static final int WINDOWS = 5;
    private static final int REASONS = 3;
    private static final int PLACES = 6;
    private static final int KIND_WIDTH = 24;

    private final StringBuilder text = new StringBuilder();
    private final Paint paint;

    /** Causes and surroundings that stand further up already. */
    private final Map<List<Extent.Cause>, AnomalyKind> caused = new HashMap<>();

    private final Set<List<String>> said = new HashSet<>();

    private final int examples;

    private VerdictText(boolean colours, int examples) {
        this.paint = new Paint(colours);
        this.examples = examples;
    }

    /**
     * Renders a verdict.
     *
     * @param colours whether to use ANSI colours
     * @return lines, each ended by {@code \n}
     */
    public static String render(Verdict verdict, boolean colours) {
        return render(verdict, colours, EXAMPLES);
    }

    /**
     * The same with more or fewer examples.
     *
     * @param examples how many findings of each kind are shown, as far as the verdict has them
     */
    public static String render(Verdict verdict, boolean colours, int examples) {
        VerdictText rendering = new VerdictText(colours, examples);
        rendering.headline(verdict);
        rendering.contract(verdict);
        rendering.findings(verdict.findings());
        rendering.unknown(verdict.unknown());
        rendering.faults(verdict.faults());
        rendering.availability(verdict);
        return rendering.text.toString();
    }

    private void headline(Verdict verdict) {
        String word = paint.outcome(verdict.outcome());
        String meaning = switch (verdict.outcome()) {
            case VALID -> "no guarantee was broken";
            case INVALID -> "a guarantee was broken";
            case UNKNOWN -> "too little was seen to tell";
        };
        painted(word + "  " + Printable.line(verdict.history()) + "  (" + grouped(verdict.events()) + " events): "
                + meaning);
        warnings(verdict.warnings());
        verdict.operations().forEach((f, counts) -> {
            line("  " + pad(f, 14) + right(grouped(counts.ok())) + " ok" + right(grouped(counts.fail())) + " failed"
                    + right(grouped(counts.info())) + " unknown");
            reasons("failed ", counts.whyFail());
            reasons("unknown", counts.whyInfo());
        });
    }

    private void reasons(String outcome, Map<String, Long> counts) {
        counts.entrySet().stream()
                .limit(REASONS)
                .forEach(reason -> painted(
                        paint.faint("    " + outcome + right(grouped(reason.getValue())) + "  " + reason.getKey())));
        if (counts.size() > REASONS) {
            painted(paint.faint("    " + outcome + "           and " + (counts.size() - REASONS) + " reasons more"));
        }
    }

    /** Above everything that was counted, for it may say that half of it is missing. */
    private void warnings(List<String> warnings) {
        warnings.forEach(warning -> painted(paint.bad("  warning: " + warning)));
    }

    private void contract(Verdict verdict) {
        verdict.claim()
                .ifPresent(claim ->
                        line("  judged by the claim acks=" + claim.acks().json()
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
                        : "Seen, and no violation");
        for (Findings found : findings) {
            painted("  " + pad(found.kind().json(), KIND_WIDTH) + right(grouped(found.count())) + "  "
                    + paint.anomalyClass(found.anomalyClass()) + "  "
                    + found.kind().meaning());
            extents(found);
            found.examples().stream().limit(examples).forEach(this::example);
            if (found.beyond(examples) > 0) {
                line("      ... and " + grouped(found.beyond(examples)) + " more; 'sunder check --limit 0' shows all");
                places(found);
            }
        }
    }

    private void extents(Findings found) {
        for (Extent extent :
                found.extents().stream().limit(Math.max(PLACES, examples)).toList()) {
            if (found.count() > 1 || !extent.causes().isEmpty()) {
                painted("    " + paint.strong(extent.headline(found.kind())) + " (" + extent.when(found.kind()) + ")");
            }
            AnomalyKind told = extent.causes().isEmpty() ? null : caused.putIfAbsent(extent.causes(), found.kind());
            if (told != null) {
                line("      with the same causes as the " + told.json() + " above");
            } else {
                extent.causes().forEach(cause -> line("      " + cause.text()));
            }
        }
    }

    /** Where findings are that are not shown. */
    private void places(Findings found) {
        if (found.byKey().size() > 1 || found.extents().isEmpty()) {
            line("      by partition: " + counts(found.byKey()));
        }
        if (found.around().values().stream().anyMatch(count -> count < found.lookedAt())) {
            String of = found.lookedAt() < found.count() ? " (of " + grouped(found.lookedAt()) + ")" : "";
            line("      around" + of + ": " + counts(found.around()));
        }
    }

    /** The largest first. */
    private static String counts(Map<String, Long> counts) {
        String more = counts.size() > PLACES ? ", and " + (counts.size() - PLACES) + " others" : "";
        return counts.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                                .thenComparing(Map.Entry.comparingByKey()))
                        .limit(PLACES)
                        .map(entry -> entry.getKey() + ": " + grouped(entry.getValue()))
                        .collect(Collectors.joining(", "))
                + more;
    }

    private void example(AnomalyExample example) {
        String events = example.events().stream().map(String::valueOf).collect(Collectors.joining(", "));
        line("    - " + example.explanation() + " [events " + events + "]");
        example.clause().ifPresent(clause -> line("      allowed by " + clause));
        if (!example.around().isEmpty() && said.add(example.around())) {
            painted(paint.faint("      around it: " + String.join("; ", example.around())));
        }
    }

    private void unknown(List<String> reasons) {
        if (!reasons.isEmpty()) {
            line("Not enough to call it valid");
            reasons.forEach(reason -> line("  - " + reason));
        }
    }

    private void faults(List<FaultSummary> faults) {
        if (faults.isEmpty()) {
            return;
        }
        line("Faults");
        int idWidth = width(faults, FaultSummary::id);
        int targetWidth = width(faults, FaultSummary::what);
        for (FaultSummary fault : faults) {
            String end = fault.endNanos().isPresent() ? seconds(fault.endNanos().getAsLong()) : "never healed";
            line("  " + pad(fault.id(), idWidth) + pad(fault.what(), targetWidth) + seconds(fault.beginNanos()) + " - "
                    + end);
            String missing = fault.optional() ? "no witness (the run could do without)" : paint.bad("no witness");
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
        line("Availability (times without an acknowledged send, longer than " + limit + ")");
        for (Map.Entry<String, Availability> entry : verdict.availability().entrySet()) {
            Availability value = entry.getValue();
            String windows = value.windows().stream()
                    .limit(WINDOWS)
                    .map(window -> seconds(window.fromMs() * 1_000_000) + " - " + seconds(window.toMs() * 1_000_000))
                    .collect(Collectors.joining(", "));
            String more = value.windows().size() > WINDOWS
                    ? ", ... " + (value.windows().size() - WINDOWS) + " more"
                    : "";
            line("  " + pad(entry.getKey(), 22) + "longest " + right(grouped(value.longestMs())) + " ms"
                    + (windows.isEmpty() ? "" : "  " + windows + more));
        }
    }

    private void line(String line) {
        painted(Printable.line(line));
    }

    /** A line of which all that comes from the history is printable already. */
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
     * ANSI colours for a verdict's words, or none.
     *
     * @param on whether to colour at all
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

        String bad(String words) {
            return painted("31", words);
        }

        String strong(String words) {
            return painted("1", words);
        }

        String faint(String words) {
            return painted("2", words);
        }

        private String painted(String code, String words) {
            return on ? "\u001B[" + code + "m" + Printable.line(words) + "\u001B[0m" : Printable.line(words);
        }
    }
}
