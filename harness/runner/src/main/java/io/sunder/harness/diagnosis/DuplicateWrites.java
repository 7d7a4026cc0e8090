package io.sunder.harness.diagnosis;

import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.check.index.Records;
import io.sunder.histories.history.TopicIncarnations;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.trace.TraceEntry;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the Produce requests that carried a duplicated record, and describes the outcome of each. */
final class DuplicateWrites {
    private static final int MAX_ATTEMPTS = 6;

    /** A Produce request with its batch for the partition. */
    private record Attempt(TraceMessage request, TracedBatch batch) {}

    private final HistoryIndex history;
    private final String partition;
    private final Records records;
    private final int row;

    /** The requests that were sent while the send was open, and their responses, by sequence number of the request. */
    private final Map<Long, Attempt> attempts = new LinkedHashMap<>();

    private final Map<Long, TraceMessage> responses = new HashMap<>();

    /** For the row of each copy, the batch that was at its offset when a client first saw it. */
    private final Map<Integer, TracedBatch> batches = new HashMap<>();

    private DuplicateWrites(HistoryIndex history, AnomalyExample example) {
        this.history = history;
        this.partition = example.partition();
        this.records = history.partition(partition).orElseThrow().records();
        this.row = records.rowsAt(example.offset().orElseThrow())
                .intStream()
                .filter(copy -> example.value().equals(Optional.of(history.value(records.value(copy)))))
                .map(records::original)
                .findFirst()
                .orElse(Records.NONE);
    }

    /**
     * Describes the first example, if duplicates lead the verdict. The list is empty if the trace lacks its requests.
     */
    static List<String> of(Verdict verdict, HistoryIndex history, TraceFile trace) {
        return verdict.leading().stream()
                .filter(found -> found.kind() == AnomalyKind.DUPLICATE)
                .flatMap(found -> found.examples().stream().limit(1))
                .filter(example -> example.offset().isPresent()
                        && history.partition(example.partition()).isPresent())
                .map(example -> new DuplicateWrites(history, example))
                .filter(writes -> writes.row != Records.NONE && writes.records.sent(writes.row))
                .flatMap(writes -> writes.describe(trace).stream())
                .toList();
    }

    private void accept(TraceEntry entry) {
        if (!(entry instanceof TraceMessage message) || message.eventsBefore() <= records.invoked(row)) {
            return;
        }
        boolean open = records.completed(row) == Records.NONE || message.eventsBefore() <= records.completed(row);
        for (MessageBody.Part part : partsOf(message)) {
            if (part instanceof ProduceApi.Records sent && open) {
                sent.batches().forEach(batch -> attempts.put(message.sequence(), new Attempt(message, batch)));
            } else if (part instanceof ProduceApi.Result result && attempts.containsKey(message.request())) {
                responses.put(message.request(), message);
                if (result.error().equals(MessageBody.NO_ERROR)) {
                    TracedBatch batch = attempts.get(message.request()).batch;
                    locate(message, batch, result.baseOffset(), result.baseOffset() + batch.records() - 1);
                }
            } else if (part instanceof FetchApi.Result fetched) {
                fetched.batches().forEach(batch -> locate(message, batch, batch.baseOffset(), batch.lastOffset()));
            }
        }
    }

    private List<? extends MessageBody.Part> partsOf(TraceMessage message) {
        return message.body().partitions().stream()
                .filter(part -> part.partition().equals(TopicIncarnations.kafkaName(partition)))
                .toList();
    }

    private void locate(TraceMessage message, TracedBatch batch, long firstOffset, long lastOffset) {
        records.occurrences(row)
                .intStream()
                .filter(copy -> firstOffset <= records.offset(copy) && records.offset(copy) <= lastOffset)
                .filter(copy -> message.eventsBefore() <= records.firstSeen(copy))
                .forEach(copy -> batches.put(copy, batch));
    }

    /** Consecutive attempts that ended alike share a line. */
    private List<String> describe(TraceFile trace) {
        trace.read(this::accept);
        List<String> lines = new ArrayList<>();
        String previous = "";
        String identity = "";
        for (Attempt attempt : attempts.values()) {
            if (batches.values().stream().anyMatch(written -> isSame(written, attempt.batch))) {
                String text = describe(attempt);
                boolean changed = !identity(attempt.batch).equals(identity);
                identity = identity(attempt.batch);
                if (changed || !text.equals(previous)) {
                    lines.add("at " + Extent.seconds(attempt.request.timeNanos())
                            + (lines.isEmpty()
                                    ? ", value " + history.value(records.value(row)) + " was sent"
                                    : ", resent")
                            + (changed ? " with " + identity + "," : "") + " to " + text);
                }
                previous = text;
            }
        }
        if (lines.size() > MAX_ATTEMPTS) {
            lines.subList(MAX_ATTEMPTS - 2, lines.size() - 1).clear();
            lines.add(MAX_ATTEMPTS - 2, "further retries followed");
        }
        if (!lines.isEmpty() && batches.size() > 1) {
            lines.add(conclusion());
        }
        return lines;
    }

    /** A broker may rewrite a batch, which changes its checksum but not its sequence number. */
    private static boolean isSame(TracedBatch one, TracedBatch other) {
        return one.producerId() < 0
                ? one.checksum() == other.checksum()
                : identity(one).equals(identity(other));
    }

    private static String identity(TracedBatch batch) {
        return batch.producerId() < 0
                ? "no producer id"
                : "producer id " + batch.producerId() + ", epoch " + batch.producerEpoch() + ", sequence "
                        + batch.baseSequence();
    }

    private String describe(Attempt attempt) {
        TraceMessage request = attempt.request;
        String epoch = history.cluster().partition(partition).phases().stream()
                .filter(phase -> phase.state().leader() == request.toNode())
                .filter(phase -> phase.earliestEvent() <= request.eventsBefore())
                .reduce((earlier, later) -> later)
                .map(phase -> " (leader of epoch " + phase.state().epoch() + ")")
                .orElse("");
        String outcome = Optional.ofNullable(responses.get(request.sequence()))
                .map(this::outcome)
                .orElse("no response followed");
        return "broker " + request.to() + epoch + ": " + outcome;
    }

    private String outcome(TraceMessage response) {
        ProduceApi.Result result = (ProduceApi.Result) partsOf(response).get(0);
        return (result.error().equals(MessageBody.NO_ERROR)
                        ? "written at offset " + result.baseOffset()
                        : result.error())
                + (response.isInjected(result.partition()) ? ", injected by a fault" : "")
                + switch (response.handling()) {
                    case DROPPED -> ", but the response was lost";
                    case HELD -> ", but the response was held back";
                    case FORWARDED, INTERCEPTED, INJECTED -> "";
                };
    }

    private String conclusion() {
        if (batches.values().stream().anyMatch(batch -> batch.producerId() < 0)) {
            return "idempotence was off, so the broker could not recognize the retry";
        }
        return batches.values().stream()
                                .map(DuplicateWrites::identity)
                                .distinct()
                                .count()
                        == 1
                ? "idempotence was on, and the copies have the same producer id, epoch and sequence, so the broker did"
                        + " not recognize the retry"
                : "idempotence was on, but the retry had another producer id, epoch or sequence, so the broker took it"
                        + " for a new batch";
    }
}
