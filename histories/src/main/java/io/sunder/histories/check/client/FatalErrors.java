package io.sunder.histories.check.client;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.timeline.Faults.RecordedFault;
import io.sunder.histories.history.event.ClientError;
import io.sunder.histories.history.event.ClientError.Usage;
import io.sunder.histories.history.event.FaultEffects.Effect;
import io.sunder.histories.history.read.ClientNames;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares the fatal errors of the workload's Java clients with the {@link PermittedError}s. The workload replaces a
 * client that has failed, but an application would stop.
 */
public final class FatalErrors {
    private FatalErrors() {}

    /** Reports the first occurrence of each {@linkplain ClientError#cause cause}. */
    public static void check(RunEvidence run, Report report) {
        HistoryIndex history = run.history();
        Map<Long, ClientError> errors = history.cluster().clientErrors();
        Set<String> rejected = errors.values().stream()
                .filter(PermittedError.REJECTED_RECORD::matches)
                .map(ClientError::client)
                .collect(Collectors.toSet());

        Map<String, List<Map.Entry<Long, ClientError>>> byCause = new LinkedHashMap<>();
        errors.forEach((event, error) -> {
            boolean inRejectedBatch = rejected.contains(error.client()) && PermittedError.isUnspecific(error);
            boolean misled = PermittedError.FALSE_RESPONSE.stream().anyMatch(error.exception()::contains)
                    && mayHaveBeenMisled(history, error, event);
            if (!misled && !inRejectedBatch && PermittedError.ALL.stream().noneMatch(row -> row.matches(error))) {
                byCause.computeIfAbsent(error.cause(), cause -> new ArrayList<>())
                        .add(Map.entry(event, error));
            }
        });

        byCause.values().forEach(occurrences -> {
            long event = occurrences.get(0).getKey();
            ClientError error = occurrences.get(0).getValue();
            String client = ClientNames.ofClientId(error.client());
            long clients = occurrences.stream()
                    .map(one -> one.getValue().client())
                    .distinct()
                    .count();
            String text = client + " failed with " + error.cause()
                    + (clients == 1 ? "" : " (" + clients + " clients in all)") + ": "
                    + error.text();
            report.add(Anomaly.violation(AnomalyKind.FATAL_ERROR, client, text, event)
                    .aloneAt(history.times().time(event)));
        });
    }

    /**
     * Returns whether a client may have received what no correct broker would send. An injected error can affect a
     * client until it is replaced. Corrupted records stay in the log, so any later poll may fetch them.
     */
    private static boolean mayHaveBeenMisled(HistoryIndex history, ClientError error, long event) {
        long createdEvent = error.created().orElse(history.clients().firstEvent(error.client(), event));
        return history.faults().all().stream()
                .filter(fault -> fault.tookEffect() && fault.beginIndex() < event)
                .anyMatch(fault -> (createdEvent <= fault.endEventOrNever() && injectsErrorsInto(fault, error))
                        || (fault.effects().any(Effect.CORRUPTION)
                                && error.call().equals("poll")));
    }

    /** A broker relays the errors of another broker only as a client of the transaction or the share coordinator. */
    private static boolean injectsErrorsInto(RecordedFault fault, ClientError error) {
        boolean relayed =
                error.usage().contains(Usage.TRANSACTIONS) || error.usage().contains(Usage.SHARE_GROUP);
        return (relayed && fault.effects().misleadsNode())
                || fault.effects().clientEnds(Effect.INJECTED_ERROR).contains(ClientNames.endOf(error.client()));
    }
}
