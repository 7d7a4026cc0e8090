package io.sunder.histories.verdict;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import java.util.List;

/**
 * The answer of a run: what happened, and the status of each guarantee. The terminal, {@code verdict.json}, the HTML
 * report, JUnit and the summaries of campaigns all show this table.
 *
 * @param headline the first line, such as {@code 465 of 2,284 acknowledged records were lost}
 * @param allowedBy the settings and faults that permit the loss or the duplicates in the headline, such as
 *     {@code acks=1}
 * @param results one for each guarantee, in their order; none if there is no verdict
 * @param waived the missing evidence that the requirements have waived, one line for each part
 * @param settings the effective settings with which the records were written
 */
public record Guarantees(
        String headline,
        List<String> allowedBy,
        RecordCounts records,
        List<GuaranteeResult> results,
        List<String> waived,
        DurabilitySettings settings) {
    /** The clause with which a first line says that it rests on a waiver. */
    public static final String WAIVED = "missing evidence was waived";

    /** The answer of a run that has no verdict. */
    public static final Guarantees NONE = new Guarantees("", List.of(), RecordCounts.NONE, List.of());

    public Guarantees {
        allowedBy = List.copyOf(allowedBy);
        results = List.copyOf(results);
        waived = List.copyOf(waived);
    }

    Guarantees(String headline, List<String> allowedBy, RecordCounts records, List<GuaranteeResult> results) {
        this(headline, allowedBy, records, results, List.of(), DurabilitySettings.NONE);
    }

    /** Returns a copy with other effective settings. */
    public Guarantees with(DurabilitySettings effective) {
        return new Guarantees(headline, allowedBy, records, results, waived, effective);
    }

    /** Returns a copy with missing evidence that was waived. If there is any, the headline says so. */
    public Guarantees waiving(List<String> missing) {
        return missing.isEmpty()
                ? this
                : new Guarantees(headline + "; " + WAIVED, allowedBy, records, results, missing, settings);
    }

    /** Returns whether records were lost or duplicated with permission. Such a result is shown in amber. */
    public boolean hasAllowedDamage() {
        return !allowedBy.isEmpty();
    }

    /** Returns the result for a guarantee, which is not checked if there is no verdict. */
    public GuaranteeResult of(Guarantee guarantee) {
        Gap missing = new Gap("all guarantees", "there is no verdict");
        return results.stream()
                .filter(result -> result.guarantee() == guarantee)
                .findFirst()
                .orElse(new GuaranteeResult(guarantee, Status.NOT_CHECKED, missing.why(), List.of(missing)));
    }
}
