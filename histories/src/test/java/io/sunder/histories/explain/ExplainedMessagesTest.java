package io.sunder.histories.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.Histories;
import io.sunder.histories.explain.Explainer.Query;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainedMessagesTest {
    private static final Query FIRST = new Query.OfAnomaly(Optional.empty(), Optional.empty());

    @TempDir
    Path directory;

    private Path history;
    private TraceFile trace;
    private TraceMessage held;
    private TraceMessage replicated;

    /** The trace of the lost record at offset 1, among the messages of another partition and of idle consumers. */
    @BeforeEach
    void write() throws IOException {
        history = Files.copy(Path.of("examples/lost-write.jsonl"), directory.resolve("lost.jsonl"));
        TraceBuilder builder = new TraceBuilder();
        builder.state(1, 0, 1, 2);
        for (int i = 0; i < 100; i++) {
            builder.fetched(builder.fetch(TraceBuilder.CLIENT, 1, 0, 0, -1), 0);
        }
        TraceMessage send = builder.produce(1, -1, 2);
        held = builder.next(TraceMessage.Handling.HELD).fetch(2, 1, 0, 0, -1);
        builder.partition("other-0").fetch(3, 2, 77, 0, 0);
        builder.partition("orders-0").at(1000, 0).deliver(held, true);
        replicated = builder.fetched(held, 0, TraceBuilder.batch(0, 1, 0));
        builder.fetched(builder.fetch(2, 1, 2, 0, 0), 2);
        builder.produced(send, 0);
        trace = builder.write(directory.resolve("lost.trace.jsonl"));
    }

    private static List<String> rows(MessageList list) {
        return list.rows().stream()
                .map(row -> row.role() + " " + row.from() + ">" + row.to() + " " + row.text())
                .toList();
    }

    @Test
    void explainsTheFirstViolationWithTheMessagesOfItsRecord() {
        Explanation explanation = Explainer.explain(history, FIRST);

        assertThat(explanation.findings().get(0).kind()).isEqualTo(AnomalyKind.LOST_WRITE);
        assertThat(rows(explanation.messages().orElseThrow()))
                .containsExactly(
                        "CONTEXT > orders-0: leader 1, ISR [1, 2], leader epoch 0, partition epoch 0 (metadata offset 0)",
                        "CONTEXT client-0>1 Produce request: acks all; 2 records",
                        "CONTEXT 2>1 Fetch request: offset 0, leader epoch 0 [held, delivered at 1.000 s]",
                        "EVIDENCE 1>2 Fetch response: offsets 0-1 of epoch 0, high watermark 0",
                        "CONTEXT 2>1 Fetch request: offset 2, leader epoch 0, last fetched epoch 0",
                        "EVIDENCE 1>2 Fetch response: no records, high watermark 2",
                        "EVIDENCE 1>client-0 Produce response: offset 0");
        assertThat(explanation.toText(true)).contains("orders-0 offset 1: value 317", "... 200 more");
        assertThat(explanation.toJson()).contains("\"role\":\"evidence\"");
    }

    @Test
    void showsAStepWithItsNeighboursAndDistantEvidence() {
        var focus = new MessageSelector.Focus(
                Optional.of("orders-0"), OptionalLong.of(replicated.sequence()), List.of(2L), List.of(), List.of(), 1);

        assertThat(MessageSelector.select(trace, focus).rows())
                .extracting(row -> row.role() + " " + row.sequence())
                .containsExactly(
                        "CONTEXT 0", "EVIDENCE 2", "CONTEXT " + held.sequence(), "STEP " + replicated.sequence());
    }

    @Test
    void showsAllPartitionsAroundARequestedMessage() {
        Explanation explanation = Explainer.explain(
                history, Requirements.DEFAULT, new Query.OfMessage(held.sequence(), Optional.empty()), 4);

        assertThat(explanation.toText(true)).contains("other-0 offset 77");
        assertThatThrownBy(() -> Explainer.explain(history, new Query.OfMessage(9999, Optional.empty())))
                .hasMessageContaining("there is no message 9999");
    }

    @Test
    void saysWhatToSelectIfThePartitionHasNoViolation() {
        assertThatThrownBy(() -> Explainer.explain(history, new Query.OfAnomaly(Optional.empty(), Optional.of("a-1"))))
                .hasMessageContaining("lost.jsonl in partition a-1 has no violation");
    }

    @Test
    void explainsTheFirstViolationOfEveryExample() throws IOException {
        try (var examples = Files.newDirectoryStream(Path.of("examples"), "*.jsonl")) {
            for (Path example : examples) {
                if (Histories.check(example)
                        .leading()
                        .filter(found -> found.anomalyClass() == AnomalyClass.VIOLATION)
                        .isPresent()) {
                    assertThat(Explainer.explain(example, FIRST).findings())
                            .as("%s", example)
                            .isNotEmpty();
                }
            }
        }
    }
}
