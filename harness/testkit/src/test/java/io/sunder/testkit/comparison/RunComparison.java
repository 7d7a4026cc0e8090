package io.sunder.testkit.comparison;

import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.RecordCounts;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.comparison.RulingPair.CheckerAnswer;
import io.sunder.testkit.comparison.RulingPair.Subject;
import io.sunder.testkit.oracle.RunTruth;
import io.sunder.testkit.oracle.RunTruth.ConsumerStep;
import io.sunder.testkit.oracle.RunTruth.RecordFate;
import io.sunder.testkit.oracle.RunTruth.Survival;
import io.sunder.testkit.oracle.Truth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks the history of a run, and pairs each finding on a lost record, a rewind or a skip with the oracle's ruling.
 * It also compares their causes, and the figures of the followers.
 */
public final class RunComparison {
    private static final Set<AnomalyKind> LOSSES =
            Set.of(AnomalyKind.LOST_WRITE, AnomalyKind.LEGAL_LOSS, AnomalyKind.VANISHED_READ);
    private static final Set<AnomalyKind> REWINDS =
            Set.of(AnomalyKind.NONMONOTONIC_POLL, AnomalyKind.INT_NONMONOTONIC_POLL);
    private static final Set<AnomalyKind> SKIPS =
            Set.of(AnomalyKind.POLL_SKIP, AnomalyKind.INT_POLL_SKIP, AnomalyKind.GROUP_SKIP);

    private final RunTruth truth;
    private final Verdict verdict;
    private final CauseComparison causes;
    private final List<Finding> findings = Collections.synchronizedList(new ArrayList<>());
    private final Set<Finding> paired = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<RulingPair> pairs = new ArrayList<>();

    /** Compares a run that was simulated with the oracle's probe. */
    public RunComparison(Path directory) throws IOException {
        Path history = RunDirectory.of(directory).history();
        truth = RunTruth.of(directory, history);
        // The filter sees every finding, whereas the number of matches is limited.
        verdict = HistoryCheck.examine(
                        history,
                        HistoryIndex.of(HistorySource.of(history).requiring(Requirements.CONTRACT)),
                        finding -> !findings.add(finding))
                .verdict();
        causes = new CauseComparison(verdict);
        Map<String, List<Finding>> losses = findings.stream()
                .filter(finding -> LOSSES.contains(finding.kind()))
                .collect(Collectors.groupingBy(finding -> finding.example().partition() + " value "
                        + finding.example().value().orElseThrow()));
        truth.records().forEach(fate -> pair(fate, losses));
        truth.steps().forEach(this::pair);
        List.copyOf(findings).stream()
                .filter(finding -> !paired.contains(finding))
                .forEach(this::pairWithNothing);
    }

    private void pair(RecordFate fate, Map<String, List<Finding>> losses) {
        String name = fate.partition() + " value " + fate.value();
        List<Finding> found = losses.getOrDefault(name, List.of());
        found.forEach(finding -> causes.compare(finding, fate.culprits()));
        if (fate.removal().isPresent() || !found.isEmpty()) {
            boolean evident = fate.acknowledged() && fate.survival() == Survival.LOST && counts().undecided() == 0;
            CheckerAnswer answer = answer(fate.partition(), found);
            if (answer == CheckerAnswer.ALLOWED
                    && fate.survival() != Survival.LOST
                    && found.stream().anyMatch(this::followsDivergence)) {
                answer = CheckerAnswer.SUPPRESSED;
            }
            if (answer == CheckerAnswer.ALLOWED
                    && fate.removal().filter(Truth::isForbidden).isPresent()
                    && found.stream().allMatch(this::precedesLostWrite)) {
                answer = CheckerAnswer.SUPPRESSED;
            }
            // The oracle lets a deletion excuse the records of all branches, even if a replica has diverged.
            if (answer == CheckerAnswer.VIOLATION && truth.diverged() && fate.survival() == Survival.CLEANED_OR_LOST) {
                answer = CheckerAnswer.SUPPRESSED;
            }
            pairs.add(new RulingPair(Subject.RECORD, fate.removal(), answer, evident, describe(name, found)));
        }
    }

    /**
     * The oracle extends a false acknowledgement with {@code acks=all} to the earlier records with {@code acks=1}. The
     * checker reports only the former, if the earlier ones were already gone.
     */
    private boolean precedesLostWrite(Finding loss) {
        return loss.kind() == AnomalyKind.LEGAL_LOSS
                && findings.stream()
                        .filter(finding ->
                                finding.kind() == AnomalyKind.LOST_WRITE && classOf(finding) == CheckerAnswer.VIOLATION)
                        .map(Finding::example)
                        .anyMatch(lost -> lost.partition().equals(loss.example().partition())
                                && lost.offset().orElse(-1)
                                        > loss.example().offset().orElse(Long.MAX_VALUE));
    }

    /** Only the trace shows that a replica lacked a record that a cleanup later removed from all others. */
    private boolean followsDivergence(Finding loss) {
        return findings.stream()
                .filter(finding -> finding.kind() == AnomalyKind.MISSED_TRUNCATION)
                .map(Finding::example)
                .anyMatch(missed -> missed.partition().equals(loss.example().partition())
                        && missed.offset().orElseThrow()
                                <= loss.example().offset().orElse(-1));
    }

    private void pair(ConsumerStep step) {
        List<Finding> found =
                findings.stream().filter(finding -> concerns(finding, step)).toList();
        found.forEach(finding -> causes.compare(finding, step.culprits()));
        String name = step.partition() + " from offset " + step.fromOffset() + " to " + step.toOffset() + " at event "
                + step.event();
        pairs.add(new RulingPair(
                step.isRewind() ? Subject.REWIND : Subject.SKIP,
                Optional.of(step.truth()),
                answer(step.partition(), found),
                step.toOffset() != step.fromOffset(),
                describe(name, found)));
    }

    private static boolean concerns(Finding finding, ConsumerStep step) {
        long offset = finding.example().offset().orElse(-1);
        return (step.isRewind()
                        ? REWINDS.contains(finding.kind())
                        : SKIPS.contains(finding.kind()) && step.fromOffset() < offset && offset < step.toOffset())
                && finding.example().partition().equals(step.partition())
                && (step.isRewind()
                        ? Collections.max(finding.example().events()) == step.event()
                        : finding.example().events().contains(step.event()));
    }

    private void pairWithNothing(Finding finding) {
        boolean ofStep = REWINDS.contains(finding.kind()) || SKIPS.contains(finding.kind());
        if (LOSSES.contains(finding.kind()) || (ofStep && !truth.hasGroups())) {
            Subject subject =
                    !ofStep ? Subject.RECORD : REWINDS.contains(finding.kind()) ? Subject.REWIND : Subject.SKIP;
            pairs.add(new RulingPair(
                    subject,
                    Optional.empty(),
                    classOf(finding),
                    false,
                    describe(finding.example().partition(), List.of(finding))));
        }
    }

    private CheckerAnswer answer(String partition, List<Finding> found) {
        paired.addAll(found);
        boolean violated = verdict.violations().stream()
                .anyMatch(other -> other.byPartition().containsKey(partition));
        return found.stream()
                .map(RunComparison::classOf)
                .max(Comparator.naturalOrder())
                .orElse(violated ? CheckerAnswer.SUPPRESSED : CheckerAnswer.NONE);
    }

    private static CheckerAnswer classOf(Finding finding) {
        return switch (finding.anomalyClass()) {
            case VIOLATION -> CheckerAnswer.VIOLATION;
            case UNDECIDED -> CheckerAnswer.UNDECIDED;
            case ALLOWED -> CheckerAnswer.ALLOWED;
            case NOTE -> CheckerAnswer.NONE;
        };
    }

    private static String describe(String subject, List<Finding> found) {
        return subject
                + found.stream()
                        .max(Comparator.comparing(RunComparison::classOf))
                        .map(finding -> "; checker: " + finding.kind().json() + ": "
                                + finding.example().explanation()
                                + finding.example()
                                        .clause()
                                        .map(clause -> " [" + clause + "]")
                                        .orElse(""))
                        .orElse("");
    }

    CauseComparison causes() {
        return causes;
    }

    List<RulingPair> pairs() {
        return pairs;
    }

    /**
     * Returns whether the oracle can refute a violation of a kind, if it forbids no removal. It does not judge
     * progress, and judges losses after a divergence only one by one.
     */
    boolean refutes(AnomalyKind kind) {
        boolean ofDivergence = kind == AnomalyKind.REPLICA_DIVERGENCE
                || kind == AnomalyKind.MISSED_TRUNCATION
                || LOSSES.contains(kind);
        return kind != AnomalyKind.NO_PROGRESS && !(ofDivergence && truth.diverged());
    }

    Verdict verdict() {
        return verdict;
    }

    private RecordCounts counts() {
        return verdict.guarantees().records();
    }

    /** Returns whether the checker left a ruling open, or could not tell whether a record was lost. */
    boolean isUndecided() {
        return counts().undecided() > 0 || pairs.stream().anyMatch(pair -> pair.answer() == CheckerAnswer.UNDECIDED);
    }

    /**
     * Returns how the verdict's counts contradict the final logs. A record may count as lost or not if a cleanup
     * obscures its fate, or if it survived a forbidden removal.
     */
    Optional<String> wrongCount() {
        List<RecordFate> acknowledged =
                truth.records().stream().filter(RecordFate::acknowledged).toList();
        long lost = acknowledged.stream()
                .filter(fate -> fate.survival() == Survival.LOST)
                .count();
        long either = acknowledged.stream()
                .filter(fate -> fate.survival() != Survival.LOST)
                .filter(fate -> fate.survival() == Survival.CLEANED_OR_LOST
                        || fate.removal().filter(Truth::isForbidden).isPresent())
                .count();
        RecordCounts counts = counts();
        boolean right = counts.acknowledged() == acknowledged.size()
                && counts.lost() <= lost + either
                && lost <= counts.lost() + counts.undecided();
        return right
                ? Optional.empty()
                : Optional.of("count: the verdict has " + counts + ", but the final logs lack " + lost
                        + (either > 0 ? " to " + (lost + either) : "") + " of " + acknowledged.size());
    }

    /** Returns one line for each kind of wrong ruling, with its count and its first example. */
    public List<String> disagreements() {
        List<String> lines = new ArrayList<>();
        pairs.stream()
                .filter(RulingPair::isWrong)
                .collect(Collectors.groupingBy(RulingPair::kind, TreeMap::new, Collectors.toList()))
                .forEach((kind, wrong) -> lines.add(kind + " (" + wrong.size() + " times); first: "
                        + wrong.get(0).explanation()));
        wrongCount().ifPresent(lines::add);
        lines.addAll(FollowerComparison.disagreements(verdict.followers(), truth.followers()));
        if (!causes.wrong().isEmpty()) {
            lines.add("cause (" + causes.wrong().size() + " times); first: "
                    + causes.wrong().getFirst());
        }
        return lines;
    }
}
