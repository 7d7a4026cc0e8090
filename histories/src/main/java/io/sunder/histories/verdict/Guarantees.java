package io.sunder.histories.verdict;

import static io.sunder.histories.verdict.Plurals.counted;

import io.sunder.histories.history.Guarantee;
import io.sunder.histories.verdict.GuaranteeResult.Gap;
import io.sunder.histories.verdict.GuaranteeResult.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 * @param faultless whether Sunder has recorded the history itself, and has injected no fault
 */
public record Guarantees(
        String headline,
        List<String> allowedBy,
        RecordCounts records,
        List<GuaranteeResult> results,
        List<String> waived,
        DurabilitySettings settings,
        boolean faultless) {
    /** The clause with which a first line says that it rests on a waiver. */
    public static final String WAIVED = "missing evidence was waived";

    /** The answer of a run that has no verdict. */
    public static final Guarantees NONE = new Guarantees("", List.of(), RecordCounts.NONE, List.of());

    public Guarantees {
        allowedBy = List.copyOf(allowedBy);
        results = List.copyOf(results);
        waived = List.copyOf(waived);
    }

    /** Creates the answer of a run with faults, or of a history that Sunder has not recorded. */
    public Guarantees(
            String headline,
            List<String> allowedBy,
            RecordCounts records,
            List<GuaranteeResult> results,
            List<String> waived,
            DurabilitySettings settings) {
        this(headline, allowedBy, records, results, waived, settings, false);
    }

    Guarantees(String headline, List<String> allowedBy, RecordCounts records, List<GuaranteeResult> results) {
        this(headline, allowedBy, records, results, List.of(), DurabilitySettings.NONE);
    }

    /** Returns a copy with other effective settings. */
    public Guarantees with(DurabilitySettings effective) {
        return new Guarantees(headline, allowedBy, records, results, waived, effective, faultless);
    }

    /** Returns a copy whose headline ends with its {@link #caveats}. */
    public Guarantees withCaveats(boolean withoutFaults) {
        List<String> caveats = caveats(
                List.of(new Guarantees(headline, allowedBy, records, results, waived, settings, withoutFaults)));
        String line = Stream.concat(Stream.of(headline), caveats.stream()).collect(Collectors.joining("; "));
        return new Guarantees(line, allowedBy, records, results, waived, settings, withoutFaults);
    }

    /**
     * Returns the clauses with which a first line says that some runs have shown less than it seems: they had no fault,
     * or their settings permit a loss at their faults.
     */
    public static List<String> caveats(List<Guarantees> runs) {
        List<String> clauses = new ArrayList<>();
        long faultless = runs.stream().filter(Guarantees::faultless).count();
        if (faultless > 0) {
            clauses.add("no fault was injected" + (faultless == runs.size() ? "" : " in " + counted(faultless, "run")));
        }
        List<Guarantees> lucky = runs.stream().filter(Guarantees::missedLoss).toList();
        if (!lucky.isEmpty() && runs.stream().allMatch(run -> run.records.lost() == 0)) {
            String settings = lucky.stream()
                    .flatMap(run -> run.settings.permittingLoss().stream())
                    .distinct()
                    .collect(Collectors.joining(", "));
            clauses.add((runs.size() == 1 ? "the run" : counted(lucky.size(), "run"))
                    + " only missed the moment: the settings permit a loss at these faults (" + settings + ")");
        }
        return clauses;
    }

    private boolean missedLoss() {
        return !settings.permittingLoss().isEmpty()
                && of(Guarantee.DURABILITY).status() == Status.HELD
                && results.stream().noneMatch(result -> result.status() == Status.VIOLATED);
    }

    /** Returns a copy with missing evidence that was waived. If there is any, the headline says so. */
    public Guarantees waiving(List<String> missing) {
        return missing.isEmpty()
                ? this
                : new Guarantees(headline + "; " + WAIVED, allowedBy, records, results, missing, settings, faultless);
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
