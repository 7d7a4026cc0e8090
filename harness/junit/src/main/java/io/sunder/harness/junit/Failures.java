package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Decision;
import io.sunder.harness.decision.Result;
import io.sunder.harness.decision.RunCriterion;
import io.sunder.histories.verdict.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.opentest4j.AssertionFailedError;

/** Turns a {@link Decision} that has not passed into the failure of a test. */
final class Failures {
    private Failures() {}

    /**
     * Decides the criteria, and returns the decision if they pass.
     *
     * @param details returns the lines of the message that follow the first line and the reasons of the other criteria
     * @throws AssertionFailedError if they do not pass
     */
    static Decision requirePassed(List<Criterion> criteria, Function<Decision, List<String>> details) {
        Decision decision = Decision.of(criteria);
        if (decision.result() == Result.PASSED) {
            return decision;
        }
        List<String> lines = new ArrayList<>(List.of(decision.firstLine()));
        criteria.stream()
                .filter(criterion -> criterion.result() != Result.PASSED && !(criterion instanceof RunCriterion))
                .map(Criterion::reason)
                .filter(reason -> !reason.equals(decision.sentence()))
                .forEach(lines::add);
        lines.addAll(details.apply(decision));
        throw new AssertionFailedError(lines.stream().map(Printable::line).collect(Collectors.joining("\n")));
    }
}
