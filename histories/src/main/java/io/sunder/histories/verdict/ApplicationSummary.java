package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.GuaranteeText.counted;

import io.sunder.histories.history.ApplicationContract;
import java.util.OptionalLong;

/**
 * The work of an application under test.
 *
 * @param inputs the number of committed input records
 * @param results the number of actual results; empty if they could not be read
 * @param restarts the number of starts after the first of each instance
 */
public record ApplicationSummary(
        ApplicationContract contract, long inputs, OptionalLong results, long instances, long restarts) {
    /** The place of a finding that has neither an input nor an output partition. */
    public static final String NO_PARTITION = "results";

    /** Returns a text such as {@code exactly-once application, 2 instances (1 restart): 500 inputs in orders, ...}. */
    public String describe() {
        String output = contract.isSink() ? " stored" : " in " + String.join(" and ", contract.writes());
        return contract.guarantee().json() + " application, " + counted(instances, "instance")
                + (restarts == 0 ? "" : " (" + counted(restarts, "restart") + ")") + ": "
                + counted(inputs, "input") + " in " + String.join(" and ", contract.reads()) + ", "
                + (results.isPresent() ? counted(results.getAsLong(), "result") + output : "results not read");
    }
}
