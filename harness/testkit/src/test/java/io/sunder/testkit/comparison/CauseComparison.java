package io.sunder.testkit.comparison;

import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Extent.Cause;
import io.sunder.histories.verdict.Findings.Finding;
import io.sunder.histories.verdict.Findings.Role;
import io.sunder.histories.verdict.Verdict;
import io.sunder.testkit.oracle.Culprit;
import io.sunder.testkit.oracle.Culprit.Dropped;
import io.sunder.testkit.oracle.Culprit.ElectedWithout;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Compares the election or truncation that a verdict blames for each loss or rewind with the oracle's culprits. */
final class CauseComparison {
    /** A server log has its times in milliseconds, and reports a truncation shortly before the files change. */
    private static final long TOLERANCE_NANOS = 100_000_000;

    private final Verdict verdict;
    private final Set<Cause> distinct = new HashSet<>();
    private final List<String> wrong = new ArrayList<>();
    private long compared;
    private long unnamed;

    CauseComparison(Verdict verdict) {
        this.verdict = verdict;
    }

    /** Compares the cause of a finding. Several extents cover its offset if several records were lost there. */
    void compare(Finding finding, List<Culprit> culprits) {
        if (finding.role() == Role.NORMAL || culprits.stream().noneMatch(ElectedWithout.class::isInstance)) {
            return;
        }
        List<Cause> blamed = verdict.breaches(finding.kind()).stream()
                .filter(found -> found.anomalyClass() == finding.anomalyClass())
                .flatMap(found -> found.extents().stream())
                .filter(extent -> extent.partition().equals(finding.example().partition()))
                .filter(extent -> finding.example().offset().stream().anyMatch(extent::covers))
                .map(Extent::decisive)
                .flatMap(Optional::stream)
                .toList();
        if (blamed.isEmpty()) {
            unnamed++;
            return;
        }
        compared++;
        distinct.addAll(blamed);
        if (blamed.stream().noneMatch(cause -> culprits.stream().anyMatch(culprit -> isSame(cause, culprit)))) {
            wrong.add(finding.kind().json() + ": " + finding.example().explanation() + "; checker: "
                    + blamed.getFirst().text() + " "
                    + finding.example().clause().stream().toList() + "; oracle: "
                    + culprits);
        }
    }

    /** A broker that is down can show its shortened log only later. */
    private static boolean isSame(Cause cause, Culprit culprit) {
        return switch (culprit) {
            case ElectedWithout(int leader, int epoch) ->
                cause.election() && cause.broker() == leader && cause.epoch().orElseThrow() == epoch;
            case Dropped(int broker, long nanos) ->
                !cause.election() && cause.broker() == broker && nanos <= cause.timeNanos() + TOLERANCE_NANOS;
        };
    }

    /** Returns the number of findings whose cause was compared. */
    long compared() {
        return compared;
    }

    /** Returns the number of different elections and truncations that they blame. */
    int distinct() {
        return distinct.size();
    }

    /** Returns the number of findings that an election caused, and for which the verdict names no cause. */
    long unnamed() {
        return unnamed;
    }

    /** Returns a description of each wrong cause. */
    List<String> wrong() {
        return wrong;
    }
}
