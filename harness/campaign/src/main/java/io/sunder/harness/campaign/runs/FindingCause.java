package io.sunder.harness.campaign.runs;

import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signature;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The key by which findings are grouped. One bug shows as several anomalies, in several topics and in many
 * circumstances, so the key is the most specific thing known about its origin. A cause only groups findings, and
 * never makes one known.
 *
 * @param name a short text, such as {@code premature-commit}, {@code KAFKA-15591} or
 *     {@code node-exit with IllegalStateException: Duplicate log directories for _ are found in both ...}
 */
public record FindingCause(String name) {
    private static final int MAX_ERROR_WORDS = 10;

    /** The time, the level and the package before the text of an error. */
    private static final Pattern PREFIX = Pattern.compile("^(?:ERROR |FATAL |Caused by: |(?:[a-z]\\w*\\.)+(?=[A-Z]))+");

    /** A word with a path or a number, which a {@link Signature} has replaced with N, or one of Kafka's UUIDs. */
    private static final Pattern VARIABLE =
            Pattern.compile("[/\\d]|(?<![A-Za-z])N(?![A-Za-z])|(?=(?:[a-z_-]*[A-Z]){6})(?=.*[a-z])[\\w-]{16,22}\\W*$");

    /**
     * Returns the causes of a run's violations, whether new or accepted. If it has no new ones, a cluster that did not
     * start or recover is a cause too.
     */
    public static List<FindingCause> allOf(RunSummary run) {
        return Stream.concat(run.findings().groups().stream().map(group -> of(group, run)), ofCluster(run).stream())
                .distinct()
                .toList();
    }

    /** Returns the cause for a cluster that did not start or recover, unless the run has a new violation. */
    public static Optional<FindingCause> ofCluster(RunSummary run) {
        Liveness liveness = run.liveness();
        if (liveness.recovered() || !run.newFindings().isEmpty()) {
            return Optional.empty();
        }
        String name = liveness.started() ? "no-recovery" : "never-ready";
        return Optional.of(new FindingCause(name + with(liveness.stallError())));
    }

    /** Returns the cause of a group of a run. A stall without another cause is told apart by its error. */
    public static FindingCause of(ViolationGroup group, RunSummary run) {
        Signature origin = origin(group, run.findings().groups());
        boolean stall = !explainsItself(origin) && !origin.anomaly().isInvariant() && isStall(origin);
        return new FindingCause(nameOf(origin) + (stall ? with(run.liveness().stallError()) : ""));
    }

    /**
     * Returns the signature that best explains a group. That is its own if it has a known bug, a mechanism or an error.
     * Otherwise it is the first invariant that was broken; for a stall, the exit of a node; or else the most severe
     * finding in its partitions, since one lost range shows as many anomalies.
     *
     * @param candidates groups of its run, in the order of {@link Signatures#of}
     */
    public static Signature origin(ViolationGroup group, List<ViolationGroup> candidates) {
        Signature own = group.signature();
        if (explainsItself(own)) {
            return own;
        }
        // A known bug explains only what its recognizer covers, and a permitted loss explains no forbidden one.
        List<ViolationGroup> related = candidates.stream()
                .filter(other -> other.signature().bugs().isEmpty())
                .filter(other -> other.signature().isAllowedBySettings() == own.isAllowedBySettings())
                .toList();
        return Stream.<Predicate<ViolationGroup>>of(
                        other -> other.signature().anomaly().isInvariant(),
                        other -> isStall(own) && other.signature().error().isPresent(),
                        other -> !explainsItself(other.signature())
                                && !Collections.disjoint(other.partitions(), group.partitions()))
                .flatMap(explains -> related.stream().filter(explains))
                .findFirst()
                .orElse(group)
                .signature();
    }

    /** Returns whether a signature has a cause of its own. That the settings allow the violation is not a cause. */
    private static boolean explainsItself(Signature signature) {
        Set<Fact> facts = new HashSet<>(signature.facts());
        facts.remove(Fact.ALLOWED_BY_SETTINGS);
        return signature.with(signature.anomaly(), facts).hasCause();
    }

    private static boolean isStall(Signature signature) {
        return signature.anomaly().guarantee() == Guarantee.AVAILABILITY;
    }

    /** Returns the name of the cause that an {@link #origin} stands for. */
    public static String nameOf(Signature origin) {
        if (!origin.bugs().isEmpty()) {
            return String.join(" or ", origin.bugs());
        }
        String mechanism = origin.mechanism().stream().map(Fact::json).sorted().collect(Collectors.joining(", "));
        return unified(origin.anomaly()).json()
                + (mechanism.isEmpty() ? "" : " (" + mechanism + ")")
                + with(origin.error());
    }

    /** Returns one kind for all kinds of loss, because whether a lost record had been read depends on timing. */
    public static AnomalyKind unified(AnomalyKind anomaly) {
        return anomaly.isLoss() ? AnomalyKind.LOST_WRITE : anomaly;
    }

    /**
     * Returns the name for a reader. In place of the {@linkplain #unified one kind} for all losses, it has those that
     * were found, as the verdicts name them.
     *
     * @param origins the {@linkplain #origin origins} of the findings that have this cause
     */
    public String nameFor(List<Signature> origins) {
        String losses = origins.stream()
                .map(Signature::anomaly)
                .filter(AnomalyKind::isLoss)
                .distinct()
                .sorted()
                .map(AnomalyKind::json)
                .collect(Collectors.joining(" or "));
        return losses.isEmpty() ? name : name.replaceFirst("^" + AnomalyKind.LOST_WRITE.json(), losses);
    }

    /** Returns the first words of an error's root cause, without those that name a partition, a directory or an id. */
    private static String with(Optional<String> error) {
        if (error.isEmpty()) {
            return "";
        }
        String root = error.get().replaceFirst("^.* \\| ", "");
        List<String> words = stableWords(PREFIX.matcher(root).replaceFirst(""));
        return words.stream()
                .limit(MAX_ERROR_WORDS)
                .collect(Collectors.joining(" ", " with ", words.size() > MAX_ERROR_WORDS ? " ..." : ""));
    }

    /** Returns the words of an error, with {@code _} in place of those that name a partition, a directory or an id. */
    public static List<String> stableWords(String error) {
        List<String> words = new ArrayList<>();
        for (String word : error.split("\\s+", -1)) {
            if (!VARIABLE.matcher(word).find()) {
                words.add(word);
            } else if (words.isEmpty() || !words.getLast().equals("_")) {
                words.add("_");
            }
        }
        return words;
    }

    @Override
    public String toString() {
        return name;
    }
}
