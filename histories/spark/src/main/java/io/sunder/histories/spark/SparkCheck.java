package io.sunder.histories.spark;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.sunder.histories.check.MultiPassCheck;
import io.sunder.histories.check.MultiPassCheck.Pass;
import io.sunder.histories.check.MultiPassCheck.PassResult;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.Requirements;
import io.sunder.histories.history.read.HistoryPacker.PackedPiece;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks a history in two Spark stages: one task packs each {@link FilePiece}, then one task per pass of
 * {@link MultiPassCheck} checks a subset of the partitions. The stages exchange data through a shared directory,
 * because a shuffle would store a copy of the history's outline for each pass.
 */
final class SparkCheck {
    /** Serializes the data exchanged between driver and tasks, which is not {@link Serializable}. */
    private static final JsonMapper JSON = JsonMapper.builder()
            // Some results omit an empty list.
            .withConfigOverride(
                    List.class, lists -> lists.setNullHandling(JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY)))
            .build();

    private final JavaSparkContext spark;
    private final Broadcast<SerializableConfiguration> settings;
    private final long pieceBytes;
    private final int maxExamples;
    private final Requirements requirements;

    /**
     * A task's result, or the error in the history. The error is returned, because Spark would retry a task that
     * throws.
     */
    private record TaskResult(String json, List<HistoryException> malformed) implements Serializable {}

    SparkCheck(JavaSparkContext spark, long pieceBytes, int maxExamples, Requirements requirements) {
        this.spark = spark;
        this.settings = spark.broadcast(new SerializableConfiguration(spark.hadoopConfiguration()));
        this.pieceBytes = pieceBytes;
        this.maxExamples = maxExamples;
        this.requirements = requirements;
    }

    /**
     * Checks one history.
     *
     * @param shared a fully qualified directory that the driver and executors can write; temporary files are removed
     * @throws HistoryException if the history is missing or malformed
     */
    Verdict check(Path history, Path shared) throws IOException {
        Broadcast<SerializableConfiguration> hadoop = settings; // local copies, because this object is not serializable
        int examples = maxExamples;
        List<String> written = requirements.written();
        Map<String, String> assumed = requirements.assumed();
        boolean waived = requirements.allowsMissingEvidence();
        Path scratch = new Path(shared, "_packed-" + UUID.randomUUID());
        List<FilePiece> pieces = FilePiece.of(history, spark.hadoopConfiguration(), pieceBytes);
        Optional<java.nio.file.Path> trace = localTrace(history);
        try {
            List<PackedPiece> packed = stage(
                    "parsing " + history,
                    pieces,
                    PackedPiece.class,
                    piece -> piece.pack(hadoop.value().value(), scratch));
            Broadcast<String> ordered = spark.broadcast(JSON.writeValueAsString(FilePiece.inOrder(pieces, packed)));
            MultiPassCheck passes = passes(ordered, hadoop, examples, requirements);
            return passes.verdict(
                    history.getName(),
                    trace.map(TraceFile::at).orElseGet(TraceFile::none),
                    passes.plan(passBytes(), spark.defaultParallelism()),
                    round -> stage(
                            String.format(
                                    Locale.ROOT,
                                    "checking, at most about %,d MB of records in a task",
                                    round.get(0).bytes() / 1_000_000),
                            round.stream().map(JSON::writeValueAsString).toList(),
                            PassResult.class,
                            pass -> passes(
                                            ordered,
                                            hadoop,
                                            examples,
                                            Requirements.parse(written, assumed).allowingMissingEvidence(waived))
                                    .run(JSON.readValue(pass, Pass.class), TraceFile.none())));
        } finally {
            scratch.getFileSystem(spark.hadoopConfiguration()).delete(scratch, true);
            trace.ifPresent(copy -> copy.toFile().delete());
        }
    }

    /**
     * Copies the trace next to a history to the driver, which checks the invariants and the writes of external clients.
     */
    private Optional<java.nio.file.Path> localTrace(Path history) throws IOException {
        FileSystem files = history.getFileSystem(spark.hadoopConfiguration());
        for (String name : TraceFile.names(history.getName())) {
            Path trace = new Path(history.getParent(), name);
            if (files.exists(trace)) {
                java.nio.file.Path copy = Files.createTempFile("sunder-", name);
                try (InputStream in = files.open(trace)) {
                    Files.copy(in, copy, StandardCopyOption.REPLACE_EXISTING);
                }
                return Optional.of(copy);
            }
        }
        return Optional.empty();
    }

    private static MultiPassCheck passes(
            Broadcast<String> pieces,
            Broadcast<SerializableConfiguration> hadoop,
            int examples,
            Requirements requirements) {
        return new MultiPassCheck(
                List.of(JSON.readValue(pieces.value(), PackedPiece[].class)),
                packed -> new Path(packed).getFileSystem(hadoop.value().value()).open(new Path(packed)),
                examples,
                requirements);
    }

    /** Returns the memory budget of a pass: half of a task's share of the heap. */
    private long passBytes() {
        SparkConf conf = spark.getConf();
        long heap = spark.isLocal()
                ? Runtime.getRuntime().maxMemory()
                : (long) spark.sc().executorMemory() << 20;
        int cores = spark.isLocal() ? spark.defaultParallelism() : conf.getInt("spark.executor.cores", 1);
        return heap / cores / 2;
    }

    /** Runs one task per input, and returns the results in the same order. */
    private <I, R> List<R> stage(String description, List<I> inputs, Class<R> type, Function<I, R> task) {
        spark.setJobDescription(description);
        System.err.println("sunder: " + inputs.size() + " task(s): " + description);
        List<TaskResult> results = spark.parallelize(new ArrayList<>(inputs), inputs.size())
                .map(input -> {
                    try {
                        return new TaskResult(JSON.writeValueAsString(task.call(input)), new ArrayList<>());
                    } catch (HistoryException e) {
                        return new TaskResult("", new ArrayList<>(List.of(e)));
                    }
                })
                .collect();
        for (TaskResult result : results) {
            if (!result.malformed.isEmpty()) {
                throw result.malformed.get(0);
            }
        }
        return results.stream().map(result -> JSON.readValue(result.json, type)).toList();
    }
}
