package io.sunder.extension.assess;

import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.FaultImpact.Downtime;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * What one failure has cost.
 *
 * @param lost the number of acknowledged records that were lost
 * @param skipped the number of records that the group passed although none of its members had received them
 * @param failed the number of sends that failed, or whose outcome the producer did not learn
 * @param failedButWritten how many of those are in the log nevertheless
 * @param duplicated the number of records that were written more than once
 * @param reordered the number of records that are in the log before the one that their producer had sent just before
 * @param writeOutageMs the longest time in which a partition acknowledged no send
 * @param readOutageMs the longest time for which the consumer waited for an acknowledged record
 * @param lossPermitted whether the settings permit this failure to lose records
 * @param contract the effective settings of the topic
 */
record Damage(
        long lost,
        long skipped,
        long failed,
        long failedButWritten,
        long duplicated,
        long reordered,
        boolean readsWentBack,
        long writeOutageMs,
        long readOutageMs,
        boolean lossPermitted,
        Contract contract) {

    /** Reads the verdict on a failure's scenario, which has been parsed again from its text. */
    static Damage of(Verdict verdict, FailureScenario failure, Scenario scenario) {
        Contract contract = verdict.contract(failure.trial().topic().name() + "-0");
        boolean losesData =
                scenario.faults().stream().anyMatch(spec -> spec.effects().include(Effect.DATA_LOSS));
        boolean hitsBroker = scenario.faults().stream()
                .flatMap(spec -> spec.fault().selectors().stream())
                .anyMatch(node -> !node.isController() || new Settings(scenario).isCombined());
        return new Damage(
                verdict.guarantees().records().lost(),
                skipped(verdict),
                verdict.impacts().stream().mapToLong(FaultImpact::failedSends).sum(),
                verdict.impacts().stream().mapToLong(FaultImpact::writtenAnyway).sum(),
                count(verdict, AnomalyKind.DUPLICATE),
                count(verdict, new AnomalySelector.OfGuarantee(Guarantee.ORDER)),
                verdict.guarantees().of(Guarantee.MONOTONIC_READS).isBroken(),
                longest(verdict, FaultImpact::writeOutage),
                longest(verdict, FaultImpact::readOutage),
                failure.sparesMetadata() || (hitsBroker && permitsLoss(contract, losesData)),
                contract);
    }

    private static long count(Verdict verdict, AnomalySelector anomalies) {
        return verdict.breaches(anomalies).stream().mapToLong(Findings::count).sum();
    }

    /** Several findings may show the same skip. Without transactions, each offset has a record. */
    private static long skipped(Verdict verdict) {
        return verdict.breaches(AnomalyKind.GROUP_SKIP).stream()
                .flatMap(found -> found.extents().stream())
                .flatMap(extent -> extent.offsets().stream()
                        .flatMap(range -> LongStream.rangeClosed(range.first(), range.last())
                                .mapToObj(offset -> Map.entry(extent.partition(), offset))))
                .distinct()
                .count();
    }

    /** Any broker may lead some partition. Other permitted losses need no luck, so the run shows them. */
    private static boolean permitsLoss(Contract contract, boolean losesData) {
        return contract.acks() == Acks.NONE
                || (contract.acks() == Acks.LEADER && contract.replicationFactor() > 1)
                || (losesData && contract.replicationFactor() == 1 && contract.flushMessages() > 1);
    }

    private static long longest(Verdict verdict, Function<FaultImpact, Optional<Downtime>> outage) {
        return verdict.impacts().stream()
                .flatMap(impact -> outage.apply(impact).stream())
                .mapToLong(Downtime::ms)
                .max()
                .orElse(0);
    }

    /** Returns whether a loss is permitted, but did not happen in this run. */
    boolean wasLucky() {
        return lost == 0 && lossPermitted;
    }
}
