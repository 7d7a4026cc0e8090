package io.sunder.harness.diagnosis;

import com.github.luben.zstd.ZstdOutputStream;
import io.sunder.harness.cluster.evidence.ReplicaDump;
import io.sunder.harness.cluster.evidence.ReplicaDump.DumpedBatch;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.runner.RunResult;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Followers;
import io.sunder.histories.verdict.UnknownReason;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.Verdict.Outcome;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes the directory of a run in which one producer sends the values from 1 on to {@code orders-0}, all in flight at
 * once, and broker 1 is the leader.
 */
public final class SyntheticRun {
    /** The producer's first batch was rejected, and the second was accepted with sequence 1. */
    public static final String KAFKA_15591 = "2:0:1 1:1:0 2:1:1";

    /** A retry was rejected, although it was the producer's last batch. */
    public static final String LAST_BATCH_REJECTED = "1:0:0 2:0:1 2:1:0";

    /** {@link #KAFKA_15591}, and later a retry that was appended again. */
    public static final String KNOWN_AND_NEW = KAFKA_15591 + " 3:1:2 3:1:2";

    private final List<DumpedBatch> batches = new ArrayList<>();
    private final List<String> eventsInFlight = new ArrayList<>();
    private final List<String> rows = new ArrayList<>();
    private String version = "4.4.0";
    private String headerFields = "";
    private long omittedOffset = -1;
    private boolean emptyDump;

    /** Describes the final log by batches of one record, each as {@code value:producerEpoch:sequence[:leaderEpoch]}. */
    public SyntheticRun(String log) {
        for (String batch : log.split(" ", -1)) {
            int[] parts =
                    Stream.of(batch.split(":", -1)).mapToInt(Integer::parseInt).toArray();
            long offset = batches.size();
            batches.add(new DumpedBatch(
                    offset,
                    offset,
                    offset,
                    parts.length > 3 ? parts[3] : 0,
                    parts[1] < 0 ? -1 : 7,
                    parts[1],
                    parts[2],
                    0,
                    true,
                    "",
                    Map.of(offset, (long) parts[0])));
        }
    }

    /** Sets the version of Kafka. */
    public SyntheticRun version(String version) {
        this.version = version;
        return this;
    }

    public SyntheticRun withoutRetries() {
        headerFields = "'contract':{'idempotence':false,'retries':false},";
        return this;
    }

    /** Leaves the replica dump without batches, as after retention, so that only the trace has them. */
    SyntheticRun withEmptyDump() {
        emptyDump = true;
        return this;
    }

    public SyntheticRun omitFromDump(long offset) {
        omittedOffset = offset;
        return this;
    }

    /** Adds an event of the observer between the sends and their acknowledgements. */
    public SyntheticRun observe(String f, String value) {
        eventsInFlight.add("'process':'observer','type':'info','f':'" + f + "','value':" + value);
        return this;
    }

    /** Writes the history and the replica dump, and checks the history. */
    public CheckedHistory writeTo(Path directory) {
        return write(
                directory,
                history(),
                batches.stream()
                        .filter(batch -> !emptyDump && batch.first() != omittedOffset)
                        .toList());
    }

    /** Writes any history, and the batches of {@code orders-0}. */
    public static CheckedHistory write(Path directory, String text, List<DumpedBatch> log) {
        try {
            writeDump(directory, 1, log);
            Path history = RunDirectory.of(directory).history();
            try (OutputStream out = new ZstdOutputStream(Files.newOutputStream(history))) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
            return HistoryCheck.examine(history);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the batches that a broker has of {@code orders-0}. */
    static void writeDump(Path directory, int broker, List<DumpedBatch> log) throws IOException {
        writeDump(directory, broker, "orders-0", log);
    }

    public static void writeDump(Path directory, int broker, String partition, List<DumpedBatch> log)
            throws IOException {
        long end = log.isEmpty() ? 0 : log.getLast().last() + 1;
        writeDump(directory, broker, partition, new ReplicaDump(0, end, end, List.of(), log, List.of()));
    }

    public static void writeDump(Path directory, int broker, String partition, ReplicaDump log) throws IOException {
        Path dump = Files.createDirectories(directory.resolve("replicas/broker-" + broker))
                .resolve(partition + ".json.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(dump))) {
            out.write(JsonMapper.shared().writeValueAsBytes(log));
        }
    }

    /** Returns a copy of a verdict with other findings and unknown reasons. */
    public static Verdict changed(Verdict verdict, List<Findings> findings, List<UnknownReason> reasons) {
        return new Verdict(
                Outcome.of(findings, reasons),
                verdict.guarantees(),
                verdict.history(),
                verdict.events(),
                verdict.operations(),
                verdict.contract(),
                verdict.requirements(),
                verdict.topicContracts(),
                findings,
                findings,
                reasons,
                verdict.faults(),
                List.of(),
                verdict.availability(),
                List.of(),
                verdict.unavailableLimitMs(),
                verdict.warnings(),
                verdict.provenance(),
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Followers.NONE);
    }

    /** Writes the run, and returns its result. */
    public RunResult result(Path directory) {
        return RunResult.of(RunDirectory.of(directory), writeTo(directory));
    }

    /** Returns the header of a run of the scenario {@code synthetic}, with apostrophes for quotes. */
    public static String header(String version) {
        return "{'format':'sunder-history/1','run':'synthetic/1','expect':{'final-read':false},'tested':{"
                + "'broker':{'name':'kafka','version':'" + version
                + "'},'client':{'name':'kafka-clients','version':'4.4.0'}}}\n";
    }

    private String history() {
        rows.clear();
        Map<Long, Long> lastOffsets = new TreeMap<>();
        batches.forEach(batch -> lastOffsets.put(value(batch), batch.first()));
        add(
                "'process':'observer','type':'info','f':'controller','value':{'orders-0':{'leader':1,'epoch':0,'isr':[1,2,3]}}");
        lastOffsets
                .keySet()
                .forEach(value -> add("'process':" + value
                        + ",'type':'invoke','f':'send','producer':1,'value':[['send','orders-0'," + value + "]]"));
        eventsInFlight.forEach(this::add);
        lastOffsets.forEach((value, offset) -> add("'process':" + value
                + ",'type':'ok','f':'send','value':[['send','orders-0',[" + offset + "," + value + "]]]"));
        add("'process':100,'type':'invoke','f':'poll','value':[['poll']]");
        List<List<Long>> records = batches.stream()
                .map(batch -> List.of(batch.first(), value(batch)))
                .toList();
        add("'process':100,'type':'ok','f':'poll','value':[['poll',{'orders-0':" + records + "}]]");
        return ("{" + headerFields + header(version).substring(1) + String.join("", rows)).replace('\'', '"');
    }

    private void add(String fields) {
        rows.add("{'index':" + rows.size() + ",'time':" + rows.size() * 1_000_000L + "," + fields + "}\n");
    }

    private static long value(DumpedBatch batch) {
        return batch.values().values().iterator().next();
    }
}
