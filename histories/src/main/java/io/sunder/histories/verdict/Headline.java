package io.sunder.histories.verdict;

import io.sunder.histories.verdict.Findings.Finding;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The summary of an invalid verdict: first the cause, then the result. At least one of them is present.
 *
 * @param cause the first broken invariant or explained anomaly of an application, whose example has a {@link FaultyStep}; empty if the run has no protocol
 *     trace, or if no invariant was broken
 * @param result the first other violation, for example {@code 3 acknowledged records of orders-0 are missing:
 *     offsets 27-29}; if there is a cause, only a violation that was detected later in the same partition
 */
public record Headline(Optional<Finding> cause, Optional<String> result) {
    public Headline {
        if (cause.isEmpty() && result.isEmpty()) {
            throw new IllegalArgumentException("a headline needs a cause or a result");
        }
    }

    /** Returns the headline of violations that are in report order; empty if there are none. */
    static Optional<Headline> of(List<Findings> violations) {
        Optional<Finding> cause = violations.stream()
                .flatMap(found -> found.examples().stream()
                        .filter(example -> example.step().isPresent())
                        .map(example -> new Finding(found.kind(), found.anomalyClass(), example)))
                .min(Comparator.comparingLong(found -> stepOf(found).sequence()));
        if (cause.filter(found -> found.kind().concernsApplication()).isPresent()) {
            return Optional.of(new Headline(cause, resultOf(cause.get(), violations)));
        }
        Predicate<Extent> follows = extent -> cause.isEmpty()
                || (extent.partition().equals(cause.get().example().partition())
                        && extent.detectedNanos() >= stepOf(cause.get()).timeNanos());
        Optional<String> result = violations.stream()
                .filter(found -> found.examples().stream()
                        .allMatch(example -> example.step().isEmpty()))
                .flatMap(found -> found.extents().stream().filter(follows).map(extent -> extent.headline(found.kind())))
                .findFirst()
                .or(() -> violations.stream()
                        .filter(found -> cause.isEmpty())
                        .map(found -> found.kind().description())
                        .findFirst());
        return violations.isEmpty() ? Optional.empty() : Optional.of(new Headline(cause, result));
    }

    /** An example of an application stands for the extent at the same position. */
    private static Optional<String> resultOf(Finding cause, List<Findings> violations) {
        return violations.stream()
                .filter(found -> found.kind() == cause.kind())
                .map(found -> found.extents()
                        .get(found.examples().indexOf(cause.example()))
                        .headline(found.kind()))
                .findFirst();
    }

    private static FaultyStep stepOf(Finding finding) {
        return finding.example().step().orElseThrow();
    }

    /** Returns the place of the cause in the protocol trace. */
    public Optional<FaultyStep> step() {
        return cause.map(Headline::stepOf);
    }

    /** Returns the explanation of the cause, and then the result: one or two sentences without a final period. */
    public List<String> lines() {
        return Stream.concat(cause.map(found -> found.example().explanation()).stream(), result.stream())
                .toList();
    }

    /** Returns {@link #lines()} on one line. */
    public String describe() {
        return String.join("; afterwards, ", lines());
    }
}
