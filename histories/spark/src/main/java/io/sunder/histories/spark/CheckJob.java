package io.sunder.histories.spark;

import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.Requirements;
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
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code spark-submit} entry point that corresponds to {@code sunder check}. */
@Command(
        name = "spark-submit sunder-spark.jar",
        description = "Checks histories on Spark, with the same verdict as 'sunder check'.",
        exitCodeOnInvalidInput = CheckJob.BAD_INPUT,
        exitCodeOnExecutionException = CheckJob.JOB_FAILED,
        footer =
                "%nExit code: 0 valid, 1 invalid, 2 unknown, 254 bad input, 255 the job failed. spark-submit also exits with 1 if it cannot start the job; in that case no verdict.json is written.")
public final class CheckJob implements Callable<Integer> {
    static final int BAD_INPUT = 254;
    static final int JOB_FAILED = 255;

    private static final String VERDICT = "verdict.json";
    private static final List<Integer> WORST_FIRST = List.of(1, BAD_INPUT, 2, 0);

    @Parameters(
            paramLabel = "HISTORY",
            arity = "1..*",
            description = "A file, or a directory or quoted glob pattern whose files form one history.")
    private List<String> histories = new ArrayList<>();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description =
                    "Directory for verdict.json (1/verdict.json, 2/verdict.json and so on for several histories). It also holds temporary files, so all executors need access.")
    private String out = "";

    @Option(
            names = "--piece-bytes",
            paramLabel = "N",
            description = "Bytes of an uncompressed file that one task parses (default: ${DEFAULT-VALUE}).")
    private long pieceBytes = 1L << 30;

    @Option(names = "--require", paramLabel = "GUARANTEE", split = ",", description = "As for 'sunder check'.")
    private List<String> required = new ArrayList<>();

    @Option(names = "--contract", paramLabel = "SETTING=VALUE", split = ",", description = "As for 'sunder check'.")
    private Map<String, String> assumed = new TreeMap<>();

    @Option(names = "--" + Requirements.WAIVER, description = "As for 'sunder check'.")
    private boolean allowMissingEvidence;

    private CheckJob() {}

    public static void main(String[] args) {
        int code = JOB_FAILED;
        try {
            code = new CommandLine(new CheckJob()).execute(args);
        } catch (OutOfMemoryError | LinkageError e) { // otherwise the JVM exits with 1, which means invalid
            System.err.println("sunder: the driver failed: " + e);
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
        Requirements requirements;
        try {
            requirements = Requirements.parse(required, assumed).allowingMissingEvidence(allowMissingEvidence);
        } catch (IllegalArgumentException e) {
            System.err.println("sunder: " + e.getMessage());
            return BAD_INPUT;
        }
        // A cluster may default to Kryo, which may not support records and exceptions. Little data is serialized
        // anyway.
        SparkConf conf = new SparkConf().set("spark.serializer", "org.apache.spark.serializer.JavaSerializer");
        try (JavaSparkContext spark = new JavaSparkContext(conf)) {
            SparkCheck check = new SparkCheck(spark, pieceBytes, Findings.DEFAULT_EXAMPLES, requirements);
            FileSystem files = new Path(out).getFileSystem(spark.hadoopConfiguration());
            List<Path> directories = new ArrayList<>();
            for (int number = 1; number <= histories.size(); number++) {
                Path directory = histories.size() == 1 ? new Path(out) : new Path(out, Integer.toString(number));
                // Delete an old verdict, so that it is not mistaken for the result of a failed job.
                files.delete(new Path(directory, VERDICT), false);
                directories.add(files.makeQualified(directory));
            }
            List<Integer> codes = new ArrayList<>();
            for (int i = 0; i < histories.size(); i++) {
                codes.add(check(check, new Path(histories.get(i)), files, directories.get(i)));
            }
            return Collections.min(codes, Comparator.comparingInt(WORST_FIRST::indexOf));
        }
    }

    private static int check(SparkCheck check, Path history, FileSystem files, Path directory) throws IOException {
        try {
            Verdict verdict = check.check(history, directory);
            try (OutputStream json = files.create(new Path(directory, VERDICT))) {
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
