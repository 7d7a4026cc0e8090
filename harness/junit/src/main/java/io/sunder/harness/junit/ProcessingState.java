package io.sunder.harness.junit;

import io.sunder.harness.decision.Criterion;
import io.sunder.harness.decision.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/**
 * What one read of the topics has shown to a {@link ProcessingAssert}.
 *
 * @param incomplete the reasons why the counts may lack records, or may still change
 */
record ProcessingState(ResultCounts counts, List<Criterion> incomplete, boolean exactlyOnce) {

    /** Returns whether waiting would change nothing: all inputs are known, and each has a result. */
    boolean isFinal() {
        return incomplete.isEmpty() && counts.missing().result() == Result.PASSED;
    }

    /** Returns what is still missing, or that nothing is. */
    String describe() {
        return isFinal() ? "all have" : (incomplete.isEmpty() ? counts.missing() : incomplete.get(0)).reason();
    }

    List<Criterion> criteria() {
        List<Criterion> criteria = new ArrayList<>(incomplete);
        criteria.add(counts.missing());
        if (exactlyOnce) {
            criteria.add(counts.duplicates());
        }
        return criteria;
    }

    /** Throws an {@link AssertionFailedError} unless the criteria pass. Its message includes the notes. */
    void requirePassed(List<String> notes) {
        Failures.requirePassed(
                criteria(),
                decision -> Stream.concat(counts.examples(exactlyOnce).stream(), notes.stream())
                        .toList());
    }
}
