package io.sunder.histories.spark;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Printable;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sunder check} for {@code spark-submit}. */
@Command(
        name = "spark-submit sunder-spark.jar",
        description = "Checks histories on Spark. The verdict is that of 'sunder check'.",
        exitCodeOnInvalidInput = CheckJob.BAD_INPUT,
        exitCodeOnExecutionException = CheckJob.BROKE_DOWN,
        footer =
                "%nExit code: 0 valid, 1 invalid, 2 unknown, 254 bad input, 255 the job failed. spark-submit also ends with 1 if it can't start the job: then there is no new verdict.json.")
public final class CheckJob implements Callable<Integer> {
    static final int BAD_INPUT = 254;
    static final int BROKE_DOWN = 255;

    private static final String VERDICT = "verdict.json";
    private static final List<Integer> WORST_FIRST = List.of(1, BAD_INPUT, 2, 0);

    @Parameters(
            paramLabel = "HISTORY",
            arity = "1..*",
            description = "A file; or a folder or a quoted pattern, whose files together are one history.")
    private List<String> histories = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description =
                    "Gets verdict.json; for several histories 1/verdict.json, 2/verdict.json and so on. All executors must reach it, for temporary files.")
    private String out = "";

    @Option(
            names = "--piece-bytes",
            paramLabel = "N",
            description = "How much of an uncompressed file one task parses (default: ${DEFAULT-VALUE}).")
    private long pieceBytes = 1L << 30;

    private CheckJob() {}

    public static void main(String[] args) {
        int code = BROKE_DOWN;
        try {
            code = new CommandLine(new CheckJob()).execute(args);
        } catch (OutOfMemoryError | LinkageError e) { // else Java ends with 1, which is a verdict
            System.err.println("sunder: the driver broke down: " + e);
        }
        if (code != 0) {
            System.exit(code);
        }
    }

    @Override
    public Integer call() throws IOException {
        if (pieceBytes < 1) {
            System.err.println("sunder: --piece-bytes must be at least 1, not " + pieceBytes);
            return BAD_INPUT;
        }
        // A cluster's default may be Kryo, which is not sure to carry records and exceptions. Little travels anyway.
        SparkConf conf = new SparkConf().set("spark.serializer", "org.apache.spark.serializer.JavaSerializer");
        try (JavaSparkContext spark = new JavaSparkContext(conf)) {
            SparkCheck check = new SparkCheck(spark, pieceBytes, Findings.DEFAULT_EXAMPLES);
            FileSystem files = new Path(out).getFileSystem(spark.hadoopConfiguration());
            List<Path> folders = new ArrayList<>();
            for (int number = 1; number <= histories.size(); number++) {
                Path folder = histories.size() == 1 ? new Path(out) : new Path(out, Integer.toString(number));
                // An old verdict must not pass for that of a job which failed.
                files.delete(new Path(folder, VERDICT), false);
                folders.add(files.makeQualified(folder));
            }
            List<Integer> codes = new ArrayList<>();
            for (int i = 0; i < histories.size(); i++) {
                codes.add(check(check, new Path(histories.get(i)), files, folders.get(i)));
            }
            return Collections.min(codes, Comparator.comparingInt(WORST_FIRST::indexOf));
        }
    }

    private static int check(SparkCheck check, Path history, FileSystem files, Path folder) throws IOException {
        try {
            Verdict verdict = check.check(history, folder);
            try (OutputStream json = files.create(new Path(folder, VERDICT))) {
                json.write((verdict.toPrettyJson() + "\n").getBytes(StandardCharsets.UTF_8));
            }
            System.out.println(VerdictText.render(verdict, false));
            return verdict.outcome().exitCode();
        } catch (HistoryException e) {
            System.err.println("sunder: " + Printable.lines(e.getMessage(), false));
            return BAD_INPUT;
        }
    }
}
