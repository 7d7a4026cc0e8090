package io.sunder.harness.report;

import static io.sunder.histories.trace.TraceBuilder.CONTROLLER;
import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.report.DiagramLanes.Lane;
import io.sunder.harness.report.DiagramRow.Arrow;
import io.sunder.harness.report.DiagramRow.Fate;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistoryReader.ReadSummary;
import io.sunder.histories.trace.MetadataChange;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceGap;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceWriter;
import io.sunder.histories.trace.TracedBatch;
import io.sunder.histories.verdict.AnomalyKind.AnomalyClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SequenceDiagramTest {
    private static final List<String> PARTITIONS = List.of("orders-0");

    private final TraceBuilder trace = new TraceBuilder();

    private static ReportTrace reader(SequenceDiagram diagram) {
        HistoryIndex empty =
                HistoryIndex.of(Requirements.DEFAULT, _ -> new ReadSummary(0, Optional.empty(), List.of()));
        return new ReportTrace(diagram, new FollowerFetching(empty, PARTITIONS));
    }

    private SequenceDiagram diagram(int budget, DiagramFinding... findings) {
        SequenceDiagram diagram = new SequenceDiagram(List.of(findings), List.of(), PARTITIONS, budget);
        trace.read(reader(diagram)::accept);
        return diagram;
    }

    private static <T> Stream<T> rows(SequenceDiagram diagram, Class<T> type) {
        return diagram.rows().stream().filter(type::isInstance).map(type::cast);
    }

    private Stream<Arrow> arrows() {
        return rows(diagram(SequenceDiagram.BUDGET), Arrow.class);
    }

    private static String text(List<ArrowLabel> labels) {
        return labels.stream().map(ArrowLabel::text).collect(Collectors.joining("; "));
    }

    @Test
    void theFieldsOfAMessageAreBounded() {
        trace.fetched(
                trace.fetch(2, 1, 0, 0, 0),
                9,
                LongStream.range(0, 50).mapToObj(i -> batch(i, i, 0)).toArray(TracedBatch[]::new));
        trace.partition("other-0").produce(2, 1, 3);
        List<String> fields = rows(diagram(100), Arrow.class).map(Arrow::fields).toList();
        assertThat(fields.get(1))
                .containsSubsequence(
                        "\"high-watermark\":9", "\"base-offset\":2,", "44 not in this report", "\"base-offset\":47,")
                .doesNotContain("\"is\"");
        assertThat(fields.get(2)).contains("\"acks\":1", "\"partitions\":[\"1 not in this report\"]");
    }

    @Test
    void aFindingOpensOnThePartitionOfItsFaultyStep() {
        long step = trace.produce(1, 1, 2).sequence();
        var finding = new DiagramFinding("", AnomalyClass.VIOLATION, "input-0", "", 0, step, -1, List.of(step));
        assertThat(diagram(100, finding).json().get("findings").toString()).contains("partition=orders-0");
    }

    @Test
    void labelsGiveOffsetsEpochsAndHighWatermarks() {
        trace.produced(trace.produce(1, -1, 3), 27);
        trace.fetched(trace.fetch(2, 1, 27, 2, 0), 26, batch(27, 28, 0), batch(29, 29, 2));
        trace.diverged(trace.fetch(3, 1, 31, 2, 2), 26, 0, 29);
        trace.fetchFailed(trace.fetch(3, 2, 29, 1, -1), "FENCED_LEADER_EPOCH");
        trace.altered(trace.alter(1, 2, 3, 1), "NONE");
        trace.partition("other-7").fetch(2, 1, 0, 0, 0);
        assertThat(arrows().map(arrow -> text(arrow.labels())))
                .containsExactly(
                        "3 records; acks=all",
                        "offsets 27-29 acknowledged",
                        "offset 27, epoch 2, last fetched epoch 0",
                        "offsets 27-29 of epochs 0-2, HW 26",
                        "offset 31, epoch 2",
                        "diverging: epoch 0 ends at offset 29, HW 26",
                        "offset 29, epoch 1",
                        "FENCED_LEADER_EPOCH",
                        "ISR 1,3, epoch 2",
                        "ISR 1,3 accepted",
                        "1 partition not in this report");
    }

    @Test
    void aHeldMessageShowsItsEndAndALongWaitGetsItsOwnRow() {
        trace.deliver(trace.next(Handling.HELD).fetch(2, 1, 0, 0, 0), true);
        TraceMessage late = trace.at(10, 0).next(Handling.HELD).fetch(2, 1, 0, 0, 0);
        trace.deliver(trace.next(Handling.HELD).fetch(3, 1, 0, 0, 0), false);
        trace.next(Handling.HELD).fetch(3, 1, 0, 0, 0);
        trace.next(Handling.DROPPED).fetch(3, 1, 0, 0, 0);
        trace.at(5010, 0).deliver(late, true);
        assertThat(arrows().map(Arrow::fate))
                .containsExactly(Fate.DELAYED, Fate.DELAYED, Fate.DISCARDED, Fate.HELD, Fate.DROPPED, Fate.DELAYED);
        assertThat(arrows().toList().get(5))
                .returns(late.sequence(), Arrow::releases)
                .returns(5000.0, Arrow::heldMs);
    }

    @Test
    void aBrokerLearnsOfAnElectionFromTheFirstDeliveredResponseThatCommitsIt() {
        trace.partition(MetadataChange.LOG).fetched(trace.fetch(2, CONTROLLER, 0, 1, 1), 0, batch(0, 0, 1));
        TraceMessage toSecond = trace.fetched(trace.fetch(2, CONTROLLER, 1, 1, 1), 1);
        trace.partition("orders-0").state(3, 1, 1, 2, 3);
        trace.state(1, 2, 1, 3);
        TraceMessage request = trace.partition(MetadataChange.LOG).fetch(1, CONTROLLER, 0, 1, 1);
        TraceMessage dropped = trace.next(Handling.DROPPED).fetched(request, 2, batch(0, 1, 1));
        TraceMessage toFirst = trace.fetched(trace.fetch(1, CONTROLLER, 0, 1, 1), 2, batch(0, 1, 1));
        trace.fetched(trace.fetch(1, CONTROLLER, 2, 1, 1), 2);
        String both = ": leader 3, epoch 1, ISR 1,2,3; leader 1, epoch 2, ISR 1,3";
        assertThat(arrows().filter(arrow -> !arrow.learned().isEmpty())
                        .map(arrow -> arrow.sequence() + ": " + text(arrow.learned())))
                .containsExactly(
                        toSecond.sequence() + ": leader 3, epoch 1, ISR 1,2,3",
                        dropped.sequence() + both,
                        toFirst.sequence() + both);
        assertThat(diagram(100).json().get("lanes"))
                .isEqualTo(List.of(new Lane("broker", "2"), new Lane("controller", "101"), new Lane("broker", "1")));
    }

    @Test
    void aLongTraceKeepsTheProofTheElectionsAndTheMessagesAroundTheFaultyStep() {
        List<TraceMessage> fetches = new ArrayList<>();
        for (int i = 0; i < 20_000; i++) {
            fetches.add(trace.fetch(2, 1, i, 0, 0));
            if (i == 19_000) {
                trace.state(2, 1, 2, 3);
            }
        }
        TraceMessage step = fetches.get(15_000);
        var finding = new DiagramFinding(
                "", AnomalyClass.VIOLATION, "orders-0", "", step.timeNanos(), 15_000, -1, List.of(7000L, 15_000L));
        SequenceDiagram diagram = diagram(2000, finding);
        List<Long> kept = rows(diagram, Arrow.class).map(Arrow::sequence).toList();
        assertThat(kept).hasSizeBetween(990, 1000).containsSequence(6999L, 7000L, 7001L);
        assertThat(kept.stream().filter(sequence -> Math.abs(sequence - 15_000) <= 300))
                .hasSize(601);
        assertThat(rows(diagram, DiagramRow.Change.class)).hasSize(1);
        assertThat(rows(diagram, DiagramRow.Omitted.class)
                        .mapToLong(DiagramRow.Omitted::count)
                        .sum())
                .isEqualTo(20_000 - kept.size());
        assertThat(diagram.omission()).contains(" of 20,001 entries");
        assertThat(diagram(50_000, finding).omission()).isEmpty();
    }

    @Test
    void aLossHighlightsTheMessagesThatCarriedOrTruncatedItsOffset() {
        trace.produced(trace.produce(1, 1, 5), 0);
        TraceMessage acknowledged = trace.produced(trace.produce(1, 1, 3), 5);
        trace.fetched(trace.fetch(3, 1, 0, 0, 0), 0, batch(0, 4, 0));
        TraceMessage replicated = trace.fetched(trace.fetch(2, 1, 0, 0, 0), 0, batch(0, 7, 0));
        TraceMessage truncated = trace.diverged(trace.fetch(2, 3, 8, 1, 0), 0, 0, 5);
        trace.diverged(trace.fetch(1, 3, 6, 1, 0), 0, 0, 5);
        trace.partition("other-0").produced(trace.produce(1, 1, 3), 5);
        var loss = new DiagramFinding("", AnomalyClass.VIOLATION, "orders-0", "", 0, -1, 6, new ArrayList<>());
        assertThat(rows(diagram(0, loss), Arrow.class).map(Arrow::sequence))
                .containsExactly(acknowledged.sequence(), replicated.sequence(), truncated.sequence())
                .isEqualTo(loss.messages());
    }

    private static List<String> warnings(TraceFile file) {
        ReportTrace view = reader(new SequenceDiagram(List.of(), List.of(), PARTITIONS, 100));
        view.follow(file);
        return view.read().warnings();
    }

    @Test
    void saysWhyATraceIsAbsentOrIncomplete(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("trace.jsonl");
        try (TraceWriter writer = new TraceWriter(Files.newOutputStream(file), Optional.empty())) {
            writer.finish(TraceSummary.absent("the links run on Toxiproxy"));
        }
        assertThat(warnings(TraceFile.at(file)))
                .containsExactly("There is no protocol trace: the links run on Toxiproxy.");
        trace.fetch(2, 1, 0, 0, 0);
        assertThat(warnings(trace.write(file))).isEmpty();
        List<String> lines = Files.readAllLines(file);
        assertThat(warnings(TraceFile.at(Files.write(file, lines.subList(0, 2)))))
                .singleElement()
                .asString()
                .contains("incomplete", "ends at 0.001 s: the recording was interrupted");
        assertThat(warnings(TraceFile.at(Files.write(file, List.of(lines.get(0), lines.get(1), "{}")))))
                .singleElement()
                .asString()
                .contains("cannot be read to its end", "malformed");
        trace.gap(TraceGap.Kind.CONNECTION, 2, 1);
        assertThat(warnings(trace.write(file))).singleElement().asString().contains("1 gap");
    }
}
