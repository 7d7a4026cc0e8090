package io.sunder.extension.bugs;

import static io.sunder.histories.trace.TraceBuilder.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.trace.TraceBuilder;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.AnomalyKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Matches the evidence of real runs on Kafka. Each directory has a history, and the dumps of the violated partitions.
 */
class RealFindingsTest {
    private static final Path RUNS = Path.of("src/test/resources/runs");

    private static List<String> tickets(CheckedHistory checked, Optional<Path> run) {
        return Baseline.kafka()
                .classify(Signatures.of(checked, run), "any", checked.verdict().provenance())
                .stream()
                .map(group -> group.ticket().orElse("new"))
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "kafka-15591, KAFKA-15591",
        "kafka-12207, KAFKA-12207",
        "kafka-9199, new",
        "kafka-20734, KAFKA-20734",
        "kafka-reorder-without-retries, kafka-reorder-without-retries",
        "planted-forgotten-batches, new",
    })
    void aRunMatchesItsBugButNotWithoutItsDumps(String name, String ticket) {
        Path run = RUNS.resolve(name);
        CheckedHistory checked = HistoryCheck.examine(RunDirectory.of(run).history());

        assertThat(tickets(checked, Optional.of(run))).containsExactly(ticket);
        assertThat(tickets(checked, Optional.empty())).containsExactly("new");
    }

    @Test
    void aLossThatTheSettingsAllowHasASignatureOfItsOwn() {
        CheckedHistory checked = HistoryCheck.examine(Path.of("../../../histories/examples/unclean-election.jsonl"));

        assertThat(Signatures.of(checked, Optional.empty()))
                .isNotEmpty()
                .allMatch(group -> group.signature().isAllowedBySettings()
                        && group.signature().bugs().isEmpty());
    }

    /** Broker 1 leads in epochs 0 and 2, and commits the offsets 27 to 29, which broker 3 lacked in epoch 1. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            as recorded                       | 'epoch':2,'leo':30,'hw':27                 | 'epoch':2,'leo':30,'hw':27                   | kafka-missed-epoch
            broker 1 followed in between      | 'replica':2,'at':7861000000                | 'replica':1,'at':7861000000                  | new
            the offsets were committed before | 'epoch':2,'leo':30,'hw':27                 | 'epoch':2,'leo':30,'hw':30                   | new
            one offset was written afterwards | 'epoch':2,'leo':30,'hw':27                 | 'epoch':2,'leo':29,'hw':27                   | kafka-missed-epoch new
            the other leader had the offsets  | 'role':'leader','epoch':1,'leo':27         | 'role':'leader','epoch':1,'leo':30           | new
            the first role was not recorded   | 'role':'leader','epoch':0                  | 'epoch':0                                    | new
            """)
    void aLossMatchesTheMissedEpochOnlyWithEveryStepOfIt(
            String name, String recorded, String changed, String expected, @TempDir Path directory) throws IOException {
        String history = Files.readString(Path.of("../../../histories/examples/kafka-missed-epoch.jsonl"));
        assertThat(history).contains(recorded.replace('\'', '"'));
        String tested = "{'tested':{'broker':{'name':'kafka','version':'4.4.0'}},".replace('\'', '"');
        Path file = Files.writeString(
                directory.resolve("history.jsonl"),
                tested + history.substring(1).replace(recorded.replace('\'', '"'), changed.replace('\'', '"')));

        assertThat(tickets(HistoryCheck.examine(file), Optional.empty()))
                .as(name)
                .containsExactly(expected.split(" ", -1));
    }

    /**
     * No client sees offset 27. Only a read of broker 1 shows it committed, before or after the election of epoch 2.
     */
    @ParameterizedTest
    @CsvSource({"500, 17400, kafka-missed-epoch", "200, 5400, new"})
    void aTruncationThatOnlyAReplicaShowsMatchesTheMissedEpoch(
            int event, long millis, String expected, @TempDir Path directory) throws IOException {
        List<String> recorded = Files.readAllLines(Path.of("../../../histories/examples/kafka-missed-epoch.jsonl"));
        String read = """
                {'index':%d,'time':%d000000,'process':99,'type':'%s','f':'replica-read','value':{'replica':1,%s}}""";
        String keys = "'keys':['orders-0']";
        String log = "'orders-0':{'start':27,'hw':28,'records':[[27,%d]]}";
        String stillInEpoch0 = "{'index':300,'time':9000000000,'process':'observer','type':'info','f':'replica',"
                + "'value':{'orders-0':{'replica':1,'epoch':0,'leo':30,'hw':27,'as-of':299}}}";
        Stream<String> reads = Stream.of(
                stillInEpoch0,
                read.formatted(event, millis, "invoke", keys),
                read.formatted(event + 1, millis, "ok", log.formatted(868783)),
                read.formatted(1475, 33000, "invoke", keys),
                read.formatted(1476, 33000, "ok", log.formatted(868784)));
        Stream<String> unseen = recorded.stream()
                .skip(1)
                .map(line -> line.replace('"', '\''))
                .filter(line -> !line.matches(".*'index':(507|515),.*"))
                .map(line -> line.contains("868783")
                        ? line.replace("'process':8", "'process':98")
                                .replace("'ok'", "'info'")
                                .replace("[27,868783]", "868783")
                        : line);
        String events = Stream.concat(unseen, reads)
                .map(line -> line.replace('\'', '"'))
                .sorted(Comparator.comparing(line -> Long.valueOf(line.split("[:,]", -1)[1])))
                .collect(Collectors.joining("\n", "\n", "\n"));
        String tested = "{'tested':{'broker':{'name':'kafka','version':'4.4.0'}},".replace('\'', '"');
        Path file = Files.writeString(
                directory.resolve("history.jsonl"), tested + recorded.get(0).substring(1) + events);

        assertThat(Signatures.of(HistoryCheck.examine(file), Optional.empty()))
                .filteredOn(group -> group.signature().anomaly() == AnomalyKind.COMMITTED_TRUNCATION)
                .extracting(
                        group -> group.signature().bugs().stream().findFirst().orElse("new"))
                .containsExactly(expected);
    }

    /**
     * The history loses the offsets 27 to 29. Its role changes are removed, so that only the trace can show why. With
     * consecutive indexes and without its start time, it accepts a trace that was not recorded with it.
     */
    @ParameterizedTest
    @CsvSource({"27, 30, kafka-missed-epoch", "27, 29, kafka-missed-epoch new", "10, 15, new kafka-missed-epoch"})
    void aLossHasTheCauseThatTheTraceShowsForItsOffset(long from, long to, String expected, @TempDir Path directory)
            throws IOException {
        TraceBuilder trace = new TraceBuilder().at(0, 35);
        trace.state(1, 0, 1, 2, 3);
        trace.fetched(trace.fetch(2, 1, 0, 0, -1), 0, batch(0, from - 1, 0), batch(from, to - 1, 0));
        trace.fetched(trace.fetch(3, 1, 0, 0, -1), 0, batch(0, from - 1, 0));
        trace.fetch(3, 1, from, 0, 0);
        trace.fetched(trace.fetch(2, 1, to, 0, 0), from);
        trace.state(3, 1, 1, 2, 3);
        trace.diverged(trace.fetch(2, 3, to, 1, 0), from, 0, from);
        trace.fetch(2, 3, from, 1, 0);
        trace.state(1, 2, 1, 2, 3);
        trace.fetched(trace.fetch(3, 1, from, 2, 0), from, batch(from, from, 0));
        trace.fetched(trace.fetch(3, 1, from + 1, 2, 0), from + 1);
        trace.write(directory.resolve(TraceFile.NAME));
        AtomicInteger index = new AtomicInteger();
        String history = Pattern.compile("(?<=\"index\":)[0-9]+")
                .matcher(Files.readString(Path.of("../../../histories/examples/kafka-missed-epoch.jsonl")))
                .replaceAll(_ -> Integer.toString(index.getAndIncrement()));
        String tested = "{'tested':{'broker':{'name':'kafka','version':'4.4.0'}},".replace('\'', '"');
        Path file = Files.writeString(
                directory.resolve("history.jsonl"),
                tested + history.substring(1).replaceAll("\"(role\":\"leader|started\":\"[^\"]*)\",", ""));

        assertThat(tickets(HistoryCheck.examine(file), Optional.empty())).containsExactly(expected.split(" ", -1));
    }
}
