package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.Extent.seconds;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractOverrides;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.Provenance.ChangedSetting;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict.Availability;
import io.sunder.histories.verdict.Verdict.FaultSummary;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Renders a verdict for a terminal: outcome, operation counts, anomalies, unknown reasons, faults and availability. */
public final class VerdictText {
    /** The number of examples that are shown of each kind and class, unless the caller chooses another. */
    public static final int DEFAULT_EXAMPLES = 3;

    private static final int MAX_WINDOWS = 5;
    private static final int MAX_REASONS = 3;
    private static final int MAX_GROUPS = 6;
    private static final int MAX_SETTINGS = 3;
    private static final int KIND_WIDTH = 24;

    // ANSI codes
    private static final String BOLD = "1";
    private static final String FAINT = "2";
    private static final String RED = "31";
    private static final String GREEN = "32";
    private static final String YELLOW = "33";
    private static final String CYAN = "36";

    private final StringBuilder text = new StringBuilder();
    private final boolean colours;

    /** Causes that were already printed, with the kind under which they appeared. */
    private final Map<List<Extent.Cause>, AnomalyKind> printedCauses = new HashMap<>();

    private final Set<List<String>> printedContexts = new HashSet<>();

    private final int examples;

    private VerdictText(boolean colours, int examples) {
        this.colours = colours;
        this.examples = examples;
    }

    /** Renders a verdict as lines that each end in {@code \n}, with ANSI colours if {@code colours} is true. */
    public static String render(Verdict verdict, boolean colours) {
        return summary(verdict, colours) + details(verdict, colours, DEFAULT_EXAMPLES);
    }

    /** Renders what happened, why, and the status of each guarantee. */
    public static String summary(Verdict verdict, boolean colours) {
        VerdictText rendering = new VerdictText(colours, 0);
        rendering.appendEscaped(rendering.paint(BOLD + ";" + colour(verdict), label(verdict)) + "  "
                + Printable.line(verdict.guarantees().headline()));
        return rendering.text + overview(verdict);
    }

    /** Returns the first word of a verdict: its outcome, or {@code ALLOWED} if it is valid despite lost records. */
    public static String label(Verdict verdict) {
        boolean allowedLoss = verdict.outcome() == Verdict.Outcome.VALID
                && verdict.guarantees().records().lost() > 0;
        return allowedLoss ? "ALLOWED" : verdict.outcome().name();
    }

    /** Renders what follows the first line of the {@link #summary}: the causes, the guarantees and the settings. */
    public static String overview(Verdict verdict) {
        VerdictText rendering = new VerdictText(false, 0);
        verdict.reasons().forEach(reason -> rendering.line("cause: " + reason));
        verdict.guarantees()
                .results()
                .forEach(result -> rendering.line("  " + result.label() + "  " + result.describe()));
        verdict.guarantees().settings().describe().ifPresent(text -> rendering.line("settings: " + text));
        return rendering.text.toString();
    }

    /** Renders everything but the outcome, with at most {@code examples} examples of each kind and class. */
    public static String details(Verdict verdict, boolean colours, int examples) {
        VerdictText rendering = new VerdictText(colours, examples);
        rendering.line("History: " + verdict.history() + " (" + grouped(verdict.events()) + " events)");
        rendering.operations(verdict);
        if (!verdict.requirements().words().isEmpty()) {
            rendering.line("  required: "
                    + verdict.requirements() + "; the configuration gives "
                    + guarantees(verdict.contract()));
        }
        rendering.topicContracts(verdict);
        verdict.application().ifPresent(application -> rendering.line("  " + application.describe()));
        verdict.application()
                .ifPresent(application -> application.notes().forEach(note -> rendering.line("  " + note)));
        rendering.findings(verdict);
        verdict.riskySettings().forEach(setting -> rendering.line("Risky setting: " + setting.describe()));
        ClientSuspicion.of(verdict).ifPresent(suspicion -> rendering.line(suspicion.describe()));
        verdict.clients().ifPresent(rendering::clients);
        rendering.unknown(verdict.unknownMessages());
        rendering.faults(verdict.faults());
        rendering.impacts(verdict);
        rendering.followers(verdict.followers());
        rendering.availability(verdict);
        verdict.witness().ifPresent(found -> rendering.line("Workload: " + found.describe()));
        CleanupText.lines(verdict).forEach(line -> rendering.line("Cleanup: " + line));
        verdict.provenance().ifPresent(rendering::tested);
        return rendering.text.toString();
    }

    private void operations(Verdict verdict) {
        verdict.warnings().forEach(warning -> appendEscaped(paint(RED, "  warning: " + warning)));
        line("Operations (similar errors are counted together, and one of each is shown)");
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
                .forEach(reason -> appendEscaped(
                        paint(FAINT, "    " + outcome + right(grouped(reason.getValue())) + "  " + reason.getKey())));
        if (counts.size() > MAX_REASONS) {
            appendEscaped(paint(
                    FAINT, "    " + outcome + "           and " + (counts.size() - MAX_REASONS) + " more reasons"));
        }
    }

    /** Prints how the contracts of single topics differ from the run's. Kafka's internal topics always differ. */
    private void topicContracts(Verdict verdict) {
        verdict.topicContracts().forEach((topic, contract) -> {
            if (!topic.startsWith("__")) {
                line("  topic " + topic + " has its own contract: "
                        + ContractOverrides.between(verdict.contract(), contract)
                                .describe());
            }
        });
    }

    private static String guarantees(Contract contract) {
        return "acks=" + contract.acks().json() + ", idempotence=" + contract.idempotence()
                + ", unclean-leader-election=" + contract.uncleanLeaderElection();
    }

    private void findings(Verdict verdict) {
        List<Findings> findings = verdict.findings();
        if (findings.isEmpty()) {
            line("  no anomalies");
            return;
        }
        line(
                findings.stream().anyMatch(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                        ? "Anomalies"
                        : "Anomalies that are not violations");
        List<Findings> losses = verdict.incompletelyListedLosses();
        losses.forEach(found -> findings(verdict, found));
        findings.stream()
                .filter(found -> losses.stream()
                        .noneMatch(loss -> loss.kind() == found.kind() && loss.anomalyClass() == found.anomalyClass()))
                .forEach(found -> findings(verdict, found));
    }

    private void findings(Verdict verdict, Findings found) {
        appendEscaped("  " + pad(found.kind().json(), KIND_WIDTH) + right(grouped(found.count())) + "  "
                + paint(colour(found.anomalyClass()), found.anomalyClass().json()) + "  "
                + found.kind().description());
        extents(verdict, found);
        found.examples().stream().limit(examples).forEach(example -> example(example, found.anomalyClass()));
        if (found.omitted(examples) > 0) {
            line("      ... and " + grouped(found.omitted(examples)) + " more; 'sunder check --limit 0' shows all");
            distribution(found);
        }
    }

    private void extents(Verdict verdict, Findings found) {
        for (Extent extent :
                found.extents().stream().limit(Math.max(MAX_GROUPS, examples)).toList()) {
            if (found.count() > 1 || !extent.causes().isEmpty()) {
                appendEscaped("    " + paint(BOLD, verdict.describe(found, extent)) + " ("
                        + extent.describeTimes(found.kind()) + ")");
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
            String ofProcess = found.kind().concernsNode() ? "node" : "client";
            line("      by " + (found.kind().concernsProcess() ? ofProcess : "partition") + ": "
                    + counts(found.byPartition()));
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

    private void example(AnomalyExample example, AnomalyClass anomalyClass) {
        String events = example.events().stream().map(String::valueOf).collect(Collectors.joining(", "));
        line("    - " + example.explanation() + " [events " + events + "]");
        example.describeClause(anomalyClass).ifPresent(clause -> line("      " + clause));
        if (!example.context().isEmpty() && printedContexts.add(example.context())) {
            appendEscaped(paint(FAINT, "      context: " + String.join("; ", example.context())));
        }
    }

    private void clients(ClientCoverage coverage) {
        line("Clients: " + coverage.headline());
        coverage.limits().forEach(limit -> line("  - not checked: " + limit));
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
            String missing = fault.optional() ? "no witness (the fault is optional)" : paint(RED, "no witness");
            appendEscaped("      "
                    + fault.witness().map(w -> "witness: " + Printable.line(w)).orElse(missing));
        }
    }

    private void impacts(Verdict verdict) {
        if (!verdict.impacts().isEmpty() && !verdict.faults().isEmpty()) {
            line("Cost of the faults" + (verdict.isSimulated() ? " (" + FaultImpact.SIMULATED + ")" : ""));
            ImpactText.lines(verdict.impacts()).forEach(row -> line("  " + Printable.line(row)));
        }
    }

    private void followers(Followers followers) {
        if (!followers.brokers().isEmpty()) {
            line("Followers");
            FollowerText.full(followers).forEach(row -> line("  " + row));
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
        outages(verdict);
        verdict.availability().entrySet().stream()
                .filter(entry -> entry.getValue().slowestConsumer().isPresent())
                .max(Comparator.comparingLong(entry -> entry.getValue().longestReadDelayMs()))
                .ifPresent(entry -> line("  longest read delay: "
                        + entry.getValue().slowestConsumer().orElseThrow() + " waited "
                        + grouped(entry.getValue().longestReadDelayMs()) + " ms for a record of " + entry.getKey()));
    }

    private void outages(Verdict verdict) {
        String limit = grouped(verdict.unavailableLimitMs()) + " ms";
        String success = verdict.guarantees().records().onlySent() > 0 ? "a successful send" : "an acknowledged send";
        if (verdict.availability().values().stream()
                .allMatch(each -> each.windows().isEmpty())) {
            line("Availability: no partition went longer than " + limit + " without " + success);
            return;
        }
        line("Availability (periods without " + success + ", longer than " + limit + ")");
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

    /** Prints what was tested. Of the settings, those of the scenario come first, and then the timeouts. */
    private void tested(Provenance tested) {
        line("Tested");
        line("  " + tested.describe());
        if (tested.settings().isEmpty()) {
            return;
        }
        line("  " + tested.settings().size() + " settings differ from Kafka's defaults; the HTML report lists all");
        tested.settings().stream()
                .sorted(Comparator.comparing((ChangedSetting setting) -> !setting.inScenario())
                        .thenComparing(setting -> !setting.name().endsWith("timeout.ms")))
                .limit(MAX_SETTINGS)
                .forEach(setting -> appendEscaped(paint(FAINT, "    " + setting.describe())));
    }

    private void line(String line) {
        appendEscaped(Printable.line(line));
    }

    /** Appends a line in which all text from the history is already escaped. */
    private void appendEscaped(String line) {
        text.append(line).append('\n');
    }

    private static String grouped(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    private static String pad(String column, int width) {
        return column + " ".repeat(Math.max(1, width - column.length()));
    }

    private static String right(String number) {
        return " ".repeat(Math.max(1, 9 - number.length())) + number;
    }

    /** Escapes text, and applies an ANSI code to it if colours are enabled. */
    private String paint(String code, String content) {
        return colours ? "\u001B[" + code + "m" + Printable.line(content) + "\u001B[0m" : Printable.line(content);
    }

    private static String colour(Verdict verdict) {
        return switch (verdict.outcome()) {
            case VALID -> verdict.guarantees().hasAllowedDamage() ? YELLOW : GREEN;
            case INVALID -> RED;
            case UNKNOWN -> YELLOW;
        };
    }

    private static String colour(AnomalyClass anomalyClass) {
        return switch (anomalyClass) {
            case VIOLATION -> RED;
            case ALLOWED, UNDECIDED -> YELLOW;
            case NOTE -> CYAN;
        };
    }
}
