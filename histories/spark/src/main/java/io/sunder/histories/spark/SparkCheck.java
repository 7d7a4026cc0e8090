package io.sunder.histories.spark;

import io.sunder.histories.check.Turns;
import io.sunder.histories.check.Turns.TakenTurn;
import io.sunder.histories.check.Turns.Turn;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryPacker.PackedPiece;
import io.sunder.histories.verdict.Verdict;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import org.apache.spark.api.java.function.Function;
import org.apache.spark.broadcast.Broadcast;
import org.apache.spark.util.SerializableConfiguration;
import tools.jackson.databind.json.JsonMapper;

/**
 * A check in two stages: a task for each {@link FilePiece} packs it, then a task for each of the {@link Turns} checks some keys. They
 * meet in a shared folder and not in a shuffle, which would store a copy of the history's outline for each turn.
 */
final class SparkCheck {
    /** What travels between driver and tasks is plain data, but not {@link Serializable}. */
    private static final JsonMapper JSON = new JsonMapper();

    private final JavaSparkContext spark;
    private final Broadcast<SerializableConfiguration> settings;
    private final long pieceBytes;
    private final int mostExamples;

    /** A task's result, or what is wrong with the history: that is no failure, which Spark would try again. */
    private record TaskAnswer(String json, List<HistoryException> malformed) implements Serializable {}

    SparkCheck(JavaSparkContext spark, long pieceBytes, int mostExamples) {
        this.spark = spark;
        this.settings = spark.broadcast(new SerializableConfiguration(spark.hadoopConfiguration()));
        this.pieceBytes = pieceBytes;
        this.mostExamples = mostExamples;
    }

    /**
     * Checks one history.
     *
     * @param shared a folder that driver and executors can write, with its scheme; nothing stays in it
     * @throws HistoryException if the history is missing or malformed
     */
    Verdict check(Path history, Path shared) throws IOException {
        Broadcast<SerializableConfiguration> hadoop = settings; // tasks can't take this object with them
        int examples = mostExamples;
        Path scratch = new Path(shared, "_packed-" + UUID.randomUUID());
        List<FilePiece> pieces = FilePiece.of(history, spark.hadoopConfiguration(), pieceBytes);
        try {
            List<PackedPiece> packed = stage(
                    "parsing " + history,
                    pieces,
                    PackedPiece.class,
                    piece -> piece.pack(hadoop.value().value(), scratch));
            Broadcast<String> ordered = spark.broadcast(JSON.writeValueAsString(FilePiece.inOrder(pieces, packed)));
            Turns turns = turns(ordered, hadoop, examples);
            return turns.verdict(
                    history.getName(),
                    turns.plan(turnBytes(), spark.defaultParallelism()),
                    round -> stage(
                            String.format(
                                    Locale.ROOT,
                                    "checking, at most about %,d MB of records in a task",
                                    round.get(0).bytes() / 1_000_000),
                            round.stream().map(JSON::writeValueAsString).toList(),
                            TakenTurn.class,
                            turn -> turns(ordered, hadoop, examples).take(JSON.readValue(turn, Turn.class))));
        } finally {
            scratch.getFileSystem(spark.hadoopConfiguration()).delete(scratch, true);
        }
    }

    private static Turns turns(Broadcast<String> pieces, Broadcast<SerializableConfiguration> hadoop, int examples) {
        return new Turns(
                List.of(JSON.readValue(pieces.value(), PackedPiece[].class)),
                packed -> new Path(packed).getFileSystem(hadoop.value().value()).open(new Path(packed)),
                examples);
    }

    /** Half of a task's share of the heap. */
    private long turnBytes() {
        SparkConf conf = spark.getConf();
        long heap = spark.isLocal()
                ? Runtime.getRuntime().maxMemory()
                : (long) spark.sc().executorMemory() << 20;
        int cores = spark.isLocal() ? spark.defaultParallelism() : conf.getInt("spark.executor.cores", 1);
        return heap / cores / 2;
    }

    /** One task for each input; the results come in the same order. */
    private <I, R> List<R> stage(String what, List<I> inputs, Class<R> type, Function<I, R> task) {
        spark.setJobDescription(what);
        System.err.println("sunder: " + inputs.size() + " task(s): " + what);
        List<TaskAnswer> answers = spark.parallelize(new ArrayList<>(inputs), inputs.size())
                .map(input -> {
                    try {
                        return new TaskAnswer(JSON.writeValueAsString(task.call(input)), new ArrayList<>());
                    } catch (HistoryException e) {
                        return new TaskAnswer("", new ArrayList<>(List.of(e)));
                    }
                })
                .collect();
        for (TaskAnswer answer : answers) {
            if (!answer.malformed.isEmpty()) {
                throw answer.malformed.get(0);
            }
        }
        return answers.stream().map(answer -> JSON.readValue(answer.json, type)).toList();
    }
}
