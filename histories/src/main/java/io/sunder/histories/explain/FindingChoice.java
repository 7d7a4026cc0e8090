package io.sunder.histories.explain;

import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.Role;
import java.util.Comparator;

/** Selects the finding to explain, or that a slice must reproduce. */
public sealed interface FindingChoice {
    /** The order of the candidates: violations first, and what breaks a guarantee before normal operation. */
    Comparator<Finding> ORDER =
            Comparator.comparing(Finding::anomalyClass).reversed().thenComparing(Finding::role);

    /** Returns whether a finding is a candidate. */
    boolean matches(Finding finding);

    /** Returns the position of the selected candidate, counted from 1, with violations first. */
    int number();

    /** Returns the error message for a history with too few candidates. */
    String notFoundMessage(String history, int candidates);

    /** Selects the most severe finding that refers to an event. */
    record Around(long event) implements FindingChoice {
        @Override
        public boolean matches(Finding finding) {
            return finding.role() != Role.CONSEQUENCE
                    && finding.example().events().contains(event);
        }

        @Override
        public int number() {
            return 1;
        }

        @Override
        public String notFoundMessage(String history, int candidates) {
            return "no finding of " + history + " refers to event " + event;
        }
    }

    /** Selects the n-th finding of a kind, or the n-th that breaks a guarantee. */
    record Named(AnomalySelector selector, int number) implements FindingChoice {
        public Named {
            if (number < 1) {
                throw new IllegalArgumentException("findings are counted from 1, found " + number);
            }
        }

        @Override
        public boolean matches(Finding finding) {
            return selector.includes(finding.kind())
                    && (selector instanceof AnomalyKind || finding.role() != Role.NORMAL);
        }

        @Override
        public String notFoundMessage(String history, int candidates) {
            String limitNote =
                    candidates == CheckedHistory.MAX_MATCHES ? " (the maximum number that can be selected from)" : "";
            String what = selector instanceof AnomalyKind ? selector.json() : "finding that breaks " + selector.json();
            return history + " has " + (candidates == 0 ? "no" : "only " + candidates) + " " + what + limitNote
                    + (selector instanceof AnomalyKind && candidates == 0
                            ? "; '" + selector.guarantee().json() + "' selects all related anomalies"
                            : "");
        }
    }
}
