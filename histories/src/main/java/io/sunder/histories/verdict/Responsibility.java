package io.sunder.histories.verdict;

import io.sunder.histories.history.Contract;
import io.sunder.histories.history.ContractJson;
import io.sunder.histories.history.Guarantee;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says who must act on a violation: the user, whose settings or faults allow it, or the developers of the broker. The
 * evidence may leave that open.
 */
final class Responsibility {
    private static final Set<Guarantee> BY_DEFAULT = Set.of(Guarantee.DURABILITY, Guarantee.MONOTONIC_READS);

    private Responsibility() {}

    /** See {@link Verdict#responsibility}. */
    static Optional<String> of(Verdict verdict) {
        List<Grounds> grounds = verdict.breaches().stream()
                .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                .flatMap(found -> found.grounds().stream())
                .distinct()
                .toList();
        List<AnomalyKind> forbidden = verdict.breaches().stream()
                .filter(found -> found.classByContract() == AnomalyClass.VIOLATION)
                .map(Findings::kind)
                .toList();
        if (forbidden.stream().map(AnomalyKind::guarantee).anyMatch(BY_DEFAULT::contains)) {
            String allowedBy = texts(grounds.stream().filter(Grounds::isPermitted));
            return Optional.of(
                    brokenPromise(verdict) + (allowedBy.isEmpty() ? "" : "; only a part is allowed, by " + allowedBy));
        }
        if (grounds.isEmpty()) {
            return Optional.empty();
        }
        String others = forbidden.stream().map(AnomalyKind::json).collect(Collectors.joining(", "));
        return Optional.of(grounds.stream()
                        .sorted(Comparator.comparing(Grounds::kind))
                        .collect(Collectors.groupingBy(Grounds::kind, LinkedHashMap::new, Collectors.toList()))
                        .values()
                        .stream()
                        .map(Responsibility::sentence)
                        .collect(Collectors.joining(". "))
                + (others.isEmpty() ? "" : "; nothing allows " + others));
    }

    /** Describes some grounds of one kind. */
    private static String sentence(List<Grounds> same) {
        String texts = texts(same.stream());
        String remedy = same.stream()
                .flatMap(grounds -> grounds.remedy().stream())
                .distinct()
                .collect(Collectors.joining(", and "));
        return switch (same.get(0).kind()) {
                    case SETTING -> "Your settings allow this: " + texts;
                    case TOO_FEW_COPIES -> "Your settings keep too few copies to survive this fault: " + texts;
                    case FAULT -> "An injected fault allows this: " + texts;
                    case PROTOCOL -> "Kafka's protocol allows this: " + texts;
                    case BLAME_OPEN -> "The blame is open: " + same.get(0).text();
                }
                + (remedy.isEmpty() ? "" : "; the records would have survived with " + remedy);
    }

    private static String texts(Stream<Grounds> grounds) {
        return grounds.map(Grounds::text).distinct().collect(Collectors.joining("; "));
    }

    /**
     * Describes a violation of the contract. It blames the broker alone only if the settings and the client are known
     * to be right.
     */
    private static String brokenPromise(Verdict verdict) {
        String assumed = verdict.requirements().assumed().entrySet().stream()
                .filter(setting -> mayForbidMore(verdict.requirements().assumingOnly(setting.getKey()), verdict))
                .map(setting -> ContractJson.kafkaName(setting.getKey()) + "=" + setting.getValue())
                .collect(Collectors.joining(", "));
        if (!assumed.isEmpty()) {
            return "The assumed settings forbid this: " + assumed + "; the real ones may allow it";
        }
        return verdict.provenance()
                .map(tested -> (tested.builtInClient() ? "The broker" : "The broker or the client")
                        + " broke its promise: your settings forbid this")
                .orElse(
                        "The broker broke its promise, unless the history misstates your settings; --contract corrects them");
    }

    /** Returns whether an assumption can forbid a loss, or a read that goes back, which the real settings allow. */
    private static boolean mayForbidMore(Requirements assumption, Verdict verdict) {
        // The recorded contract has neither the acks of the user's own clients, nor the elections that faults request.
        boolean overridesEvents = (assumption.hasSetting("acks")
                        && !verdict.riskySettings().isEmpty())
                || (assumption.forbidsUncleanElections() && !verdict.faults().isEmpty());
        return overridesEvents
                || Stream.concat(Stream.of(verdict.contract()), verdict.topicContracts().values().stream())
                        .anyMatch(recorded -> mayForbidMore(assumption.applyTo(recorded), recorded));
    }

    private static boolean mayForbidMore(Contract assumed, Contract recorded) {
        Contract strictest = Contract.strictest();
        // A setting that is already at its strictest value cannot be assumed to be stricter.
        boolean replacesWeakValue = Stream.<Function<Contract, Object>>of(
                        Contract::acks,
                        Contract::isolation,
                        Contract::uncleanLeaderElection,
                        Contract::cleanupPolicy,
                        Contract::retention,
                        Contract::retentionLimits,
                        Contract::assignment,
                        Contract::followerReads,
                        Contract::eligibleLeaderReplicas)
                .anyMatch(setting -> !setting.apply(recorded).equals(setting.apply(strictest))
                        && !setting.apply(recorded).equals(setting.apply(assumed)));
        return replacesWeakValue
                || assumed.minInsyncReplicas() > recorded.minInsyncReplicas()
                || assumed.replicationFactor() > recorded.replicationFactor()
                || assumed.flushMessages() < recorded.flushMessages()
                || assumed.resetsToEarliest() != recorded.resetsToEarliest()
                || assumed.deliveryCountLimit() != recorded.deliveryCountLimit()
                || !assumed.lifetimes().equals(recorded.lifetimes());
    }
}
