package io.sunder.extension.assess;

import io.sunder.harness.scenario.Scenario;
import io.sunder.histories.history.Contract;
import io.sunder.histories.history.Contract.Acks;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.FaultImpact;
import io.sunder.histories.verdict.FaultImpact.Downtime;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What one failure has cost.
 *
 * @param lost the number of acknowledged records that were lost
 * @param duplicated the number of records that were written more than once
 * @param writeOutageMs the longest time in which a partition acknowledged no send
 * @param readOutageMs the longest time for which the consumer waited for an acknowledged record
 * @param lossPermitted whether the settings permit this failure to lose records
 * @param contracts the effective settings of each topic
 */
record Damage(
        long lost,
        long duplicated,
        boolean readsWentBack,
        long writeOutageMs,
        long readOutageMs,
        boolean lossPermitted,
        List<Contract> contracts) {

    /** Returns a copy in which a loss is permitted, for a reason that the verdict cannot show. */
    Damage permittingLoss() {
        return new Damage(lost, duplicated, readsWentBack, writeOutageMs, readOutageMs, true, contracts);
    }

    /** Reads a verdict on a scenario. */
    static Damage of(Verdict verdict, Scenario scenario) {
        List<Contract> contracts = scenario.topics().stream()
                .map(topic -> verdict.contract(topic.name() + "-0"))
                .toList();
        long writeOutageMs = longest(verdict, FaultImpact::writeOutage);
        boolean losesData =
                scenario.faults().stream().anyMatch(spec -> spec.effects().include(Effect.DATA_LOSS));
        boolean hitsBroker = scenario.faults().stream()
                .flatMap(spec -> spec.fault().selectors().stream())
                .anyMatch(node -> !node.isController() || FailureScenario.isCombined(scenario));
        return new Damage(
                verdict.guarantees().records().lost(),
                verdict.breaches(AnomalyKind.DUPLICATE).stream()
                        .mapToLong(Findings::count)
                        .sum(),
                verdict.guarantees().of(Guarantee.MONOTONIC_READS).isBroken(),
                writeOutageMs,
                longest(verdict, FaultImpact::readOutage),
                hitsBroker && contracts.stream().anyMatch(contract -> permitsLoss(contract, losesData)),
                contracts);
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
