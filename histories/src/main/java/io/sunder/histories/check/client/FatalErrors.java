package io.sunder.histories.check.client;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.check.finding.Report;
import io.sunder.histories.check.finding.RunEvidence;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.event.ClientError;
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
        long falseResponsesFromEvent = falseResponsesFromEvent(history);
        Set<String> rejected = errors.values().stream()
                .filter(PermittedError.REJECTED_RECORD::matches)
                .map(ClientError::client)
                .collect(Collectors.toSet());

        Map<String, List<Map.Entry<Long, ClientError>>> byCause = new LinkedHashMap<>();
        errors.forEach((event, error) -> {
            boolean inRejectedBatch = rejected.contains(error.client()) && PermittedError.isUnspecific(error);
            boolean misled = event > falseResponsesFromEvent
                    && PermittedError.FALSE_RESPONSE.stream().anyMatch(error.exception()::contains);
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

    /** Returns the event from which a client may receive what no correct broker would send. */
    private static long falseResponsesFromEvent(HistoryIndex history) {
        return history.faults().all().stream()
                .filter(fault -> fault.effects().any(Effect.INJECTED_ERROR, Effect.CORRUPTION))
                .mapToLong(fault -> fault.beginIndex())
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
