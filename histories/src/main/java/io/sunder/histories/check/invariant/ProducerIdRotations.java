package io.sunder.histories.check.invariant;

import io.sunder.histories.check.finding.Anomaly;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TransactionApi;
import io.sunder.histories.trace.TransactionApi.Action;
import io.sunder.histories.trace.TransactionApi.Step;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Checks that coordinators accept the producer id that a transaction's end has assigned because its epochs were
 * exhausted (KIP-890). A deposed coordinator may not know that id. So a rejection counts only if its sender assigned
 * the id, or wrote a marker of that transaction and thus had the record that contains the id.
 */
final class ProducerIdRotations {
    private static final String UNKNOWN_ID = "INVALID_PRODUCER_ID_MAPPING";

    /** A response to EndTxn that replaces a producer id. */
    private record Rotation(long oldId, long newId, TraceMessage response) {}

    private final RunFacts run;
    private final UnaryOperator<String> logPartition;

    /** The rotation of each transactional id whose producer has received nothing later. */
    private final Map<String, Rotation> rotations = new HashMap<>();

    /** The brokers that have written the last marker of each producer id. */
    private final Map<Long, Set<Integer>> markerWriters = new HashMap<>();

    private final List<Anomaly> violations = new ArrayList<>();

    /** {@code logPartition} returns the partition of the transaction log that has a transactional id. */
    ProducerIdRotations(RunFacts run, UnaryOperator<String> logPartition) {
        this.run = run;
        this.logPartition = logPartition;
    }

    /** Only a marker has an epoch beyond the last one that a producer gets. */
    void onRequest(TraceMessage request, TransactionApi.Request body) {
        for (Step step : body.transactions()) {
            if (step.transactionalId().isEmpty() && step.producerEpoch() == Short.MAX_VALUE) {
                markerWriters
                        .computeIfAbsent(step.producerId(), _ -> new HashSet<>())
                        .add(request.fromNode());
            }
        }
    }

    void onExchange(
            TraceMessage request, TraceMessage response, TransactionApi.Request asked, TransactionApi.Response result) {
        for (Step step : asked.transactions()) {
            String id = step.transactionalId();
            if (result.error().equals(MessageBody.NO_ERROR) && result.producerId() >= 0) {
                if (step.action() != Action.INIT && step.producerId() != result.producerId()) {
                    rotations.put(id, new Rotation(step.producerId(), result.producerId(), response));
                } else {
                    rotations.remove(id);
                }
            } else if (rotations.containsKey(id) && rejects(result, id)) {
                onRejection(rotations.get(id), step, request, response);
            }
        }
    }

    /** A response to a producer names no transactional id. */
    private static boolean rejects(TransactionApi.Response result, String id) {
        return result.error().equals(UNKNOWN_ID)
                || result.partitions().stream()
                        .filter(part -> part.transactionalId().isEmpty()
                                || part.transactionalId().equals(id))
                        .anyMatch(part -> part.error().equals(UNKNOWN_ID));
    }

    private void onRejection(Rotation rotation, Step step, TraceMessage request, TraceMessage response) {
        int coordinator = response.fromNode();
        boolean informed = coordinator == rotation.response.fromNode()
                || markerWriters.getOrDefault(rotation.oldId, Set.of()).contains(coordinator);
        if (step.producerId() != rotation.newId
                || !informed
                || run.mayHaveLostTransactionalIds(response.eventsBefore())) {
            return;
        }
        rotations.remove(step.transactionalId());
        violations.add(FaultySteps.at(
                response,
                AnomalyKind.FORGOTTEN_PRODUCER_ID,
                logPartition.apply(step.transactionalId()),
                "broker " + coordinator + " rejected producer id " + rotation.newId + " of " + step.transactionalId()
                        + ", which broker " + rotation.response.fromNode() + " had assigned when producer id "
                        + rotation.oldId + " exhausted its epochs",
                request.sequence(),
                rotation.response.sequence()));
    }

    /** Returns the first violation, if there is one. */
    Optional<Anomaly> violation() {
        return violations.stream().findFirst();
    }
}
