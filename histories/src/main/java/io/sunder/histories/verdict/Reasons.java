package io.sunder.histories.verdict;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Says why each guarantee was broken. The cause of a finding is the first faulty step in its partition, or else the
 * election or truncation that decided, or else what the contract permits. A cause is told once.
 */
final class Reasons {
    private final Verdict verdict;
    private final Set<String> told = new HashSet<>();

    private Reasons(Verdict verdict) {
        this.verdict = verdict;
    }

    /** See {@link Verdict#reasons}. */
    static List<String> of(Verdict verdict) {
        Reasons reasons = new Reasons(verdict);
        Set<Guarantee> guarantees = EnumSet.noneOf(Guarantee.class);
        Stream<Findings> violations = verdict.breaches().stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .sorted(Comparator.comparing(found -> found.kind().guarantee()));
        return Stream.concat(verdict.leading().stream(), violations)
                .filter(found -> guarantees.add(found.kind().guarantee()))
                .flatMap(found -> reasons.of(found).stream())
                .toList();
    }

    private Optional<String> of(Findings found) {
        if (found.examples().isEmpty()) {
            return Optional.empty();
        }
        AnomalyExample example = found.examples().get(0);
        Optional<String> step = faultyStep(found).map(AnomalyExample::explanation);
        if (step.isPresent() && example.step().isPresent()) {
            return step.filter(told::add).filter(text -> !isInRow(found, text));
        }
        // The row of a loss already says which records are missing.
        boolean loss = found.kind().isLoss() || found.kind() == AnomalyKind.COMMITTED_TRUNCATION;
        Optional<Cause> decisive = found.extents().stream()
                .filter(extent -> loss
                        || (extent.partition().equals(example.partition())
                                && example.offset().stream().anyMatch(extent::covers)))
                .flatMap(extent -> extent.decisive().stream())
                .findFirst();
        Optional<String> cause = step.or(() -> decisive.map(Cause::text));
        if (cause.isEmpty()) {
            return example.clause()
                    .filter(clause -> example.excuse().stream().allMatch(Grounds::isPermitted))
                    .map(clause -> example.explanation() + "; the reason is " + clause)
                    .or(() -> Optional.of(example.explanation()).filter(text -> !isInRow(found, text)));
        }
        if (!told.add(cause.get())) {
            String noun = step.isPresent() ? "step" : decisive.orElseThrow().election() ? "election" : "truncation";
            return Optional.of(example.explanation() + ", because of that " + noun);
        }
        return Optional.of(
                loss
                        ? cause.get()
                                + decisive.flatMap(verdict::replacedLeader)
                                        .map(replaced -> "; " + replaced.describe())
                                        .orElse("")
                        : example.explanation() + ", because " + cause.get());
    }

    private boolean isInRow(Findings found, String text) {
        return verdict.guarantees().of(found.kind().guarantee()).summary().contains(text);
    }

    /** Returns the first faulty step in a partition of the findings that precedes their detection. */
    private Optional<AnomalyExample> faultyStep(Findings found) {
        return Stream.concat(verdict.violations().stream(), Stream.of(found))
                .flatMap(any -> any.examples().stream())
                .filter(example -> example.step().stream()
                        .anyMatch(step -> found.extents().stream()
                                .anyMatch(extent -> extent.partition().equals(example.partition())
                                        && extent.detectedNanos() >= step.timeNanos())))
                .min(Comparator.comparingLong(
                        example -> example.step().orElseThrow().sequence()));
    }
}
