package io.sunder.harness.report;

import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.MessageBody;
import io.sunder.histories.trace.ProduceApi;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import io.sunder.histories.verdict.Extent;
import io.sunder.histories.verdict.FaultyStep;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Findings.AnomalyExample;
import io.sunder.histories.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A finding at which the sequence diagram can open. A broken invariant names the messages that prove it. For any other
 * anomaly, the diagram highlights the messages that acknowledged, carried or truncated its first offset.
 *
 * @param step the sequence number of the faulty step; -1 for another anomaly
 * @param offset the first offset of another anomaly; -1 if it has none, and for a broken invariant
 * @param messages the sequence numbers to highlight
 */
record DiagramFinding(
        String kind,
        AnomalyClass grade,
        String partition,
        String text,
        long timeNanos,
        long step,
        long offset,
        List<Long> messages) {
    private static final int MAX_FINDINGS = 40;
    private static final int MAX_MESSAGES = 30;

    /** Returns violations before other findings, and broken invariants, by time, before other anomalies. */
    static List<DiagramFinding> all(Verdict verdict) {
        return verdict.findings().stream()
                .flatMap(found -> of(verdict, found))
                .sorted(Comparator.comparing(DiagramFinding::grade)
                        .reversed()
                        .thenComparingLong(finding -> finding.step < 0 ? Long.MAX_VALUE : finding.step))
                .limit(MAX_FINDINGS)
                .toList();
    }

    private static Stream<DiagramFinding> of(Verdict verdict, Findings found) {
        if (found.examples().stream().allMatch(example -> example.step().isEmpty())) {
            return found.extents().stream().map(extent -> of(verdict, found, extent));
        }
        return found.examples().stream()
                .flatMap(example -> example.step().map(step -> of(found, example, step)).stream());
    }

    private static DiagramFinding of(Findings found, AnomalyExample example, FaultyStep step) {
        return new DiagramFinding(
                found.kind().json(),
                found.anomalyClass(),
                example.partition(),
                example.explanation(),
                step.timeNanos(),
                step.sequence(),
                -1,
                step.messages());
    }

    private static DiagramFinding of(Verdict verdict, Findings found, Extent extent) {
        return new DiagramFinding(
                found.kind().json(),
                found.anomalyClass(),
                extent.partition(),
                verdict.describe(found, extent),
                extent.happenedNanos(found.kind()),
                -1,
                extent.offsets().isEmpty() ? -1 : extent.offsets().get(0).first(),
                new ArrayList<>());
    }

    /** Returns the finding for diagram.js, which opens it on the given partition. */
    Map<String, Object> json(String shownPartition) {
        return Map.ofEntries(
                Map.entry("kind", kind),
                Map.entry("grade", grade.json()),
                Map.entry("partition", shownPartition),
                Map.entry("text", text),
                Map.entry("at", PartitionLanes.ms(timeNanos)),
                Map.entry("step", step),
                Map.entry("offset", offset),
                Map.entry("messages", messages));
    }

    /** Adds the message to {@link #messages} if it concerns {@link #offset}, and returns whether it did. */
    boolean collect(PairedMessage paired) {
        if (offset < 0 || messages.size() >= MAX_MESSAGES) {
            return false;
        }
        for (MessageBody.Part part : paired.message().body().partitions()) {
            if (part.partition().equals(partition) && concernsOffset(part, paired)) {
                return messages.add(paired.message().sequence());
            }
        }
        return false;
    }

    private boolean concernsOffset(MessageBody.Part part, PairedMessage paired) {
        if (part instanceof ProduceApi.Result result) {
            return result.error().equals(MessageBody.NO_ERROR)
                    && result.baseOffset() <= offset
                    && offset < result.baseOffset() + ArrowLabel.produced(paired, partition);
        }
        if (!(part instanceof FetchApi.Result result)) {
            return false;
        }
        if (result.divergingEndOffset() < 0) {
            return result.batches().stream()
                    .anyMatch(batch -> batch.baseOffset() <= offset && offset <= batch.lastOffset());
        }
        return result.divergingEndOffset() <= offset
                && paired.requestBody(FetchApi.Request.class).stream()
                        .flatMap(request -> request.positions().find(partition).stream())
                        .anyMatch(from -> from.fetchOffset() > offset);
    }
}
