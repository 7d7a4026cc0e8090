package io.sunder.harness.cli;

import io.sunder.harness.report.Console;
import io.sunder.harness.run.Interruption;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.Turns;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistorySource;
import io.sunder.histories.history.IoReason;
import io.sunder.histories.verdict.Findings;
import io.sunder.histories.verdict.Verdict;
import io.sunder.histories.verdict.VerdictText;
import io.sunder.workloads.client.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code sunder check}: the verdict on saved histories, without any cluster. */
@Command(
        name = "check",
        mixinStandardHelpOptions = true,
        description = {
            "Checks saved histories and says what they prove: JSON Lines or Jepsen's EDN, plain, gzip or zstd.",
            "The verdict is the one that the run itself gave: everything it needs is in the file.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder check store/latest/history.jsonl.zst",
            "  sunder check --json *.jsonl | jq .verdict",
            "  ssh ci cat history.jsonl.zst | sunder check -",
            "  sunder check --follow store/latest/history.jsonl.zst",
            "",
            "Exit code: the worst of all files; 0 valid, 1 invalid, 2 unknown, 254 unreadable."
        })
final class CheckCommand implements Callable<Integer> {
    private static final String STANDARD_INPUT = "-";

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(
            paramLabel = "HISTORY",
            arity = "0..*",
            converter = Converters.HistoryFile.class,
            description = "History files, or runs, such as latest; - is standard input.")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--json", description = "Print one verdict.json object a line.")
    private boolean json;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Show N findings of each kind; 0 shows all (default: 3, with --json 10).")
    private Optional<Integer> limit = Optional.empty();

    @Option(
            names = "--in-turns",
            description =
                    "For a history that is too large for the memory: check some partitions at a time. The verdict is the same. A file is also checked this way after the memory has run out.")
    private boolean inTurns;

    @Option(
            names = "--scratch",
            paramLabel = "DIR",
            description = "Folder for the temporary file of a check in turns (default: the system's).")
    private Path scratch = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(
            names = "--follow",
            description = "Follow one growing file: the verdict so far on one line, the whole one at the end (Ctrl-C).")
    private boolean follow;

    @Option(names = "--until-complete", description = "With --follow: stop when the history has a complete final read.")
    private boolean untilComplete;

    @Option(
            names = "--idle-timeout",
            paramLabel = "TIME",
            description = "With --follow: stop when the file has not grown for this time.")
    private Optional<Duration> idleTimeout = Optional.empty();

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            defaultValue = "1s",
            description =
                    "With --follow: minimum time between two checks (default: ${DEFAULT-VALUE}); longer when a check"
                            + " takes longer than a tenth of it.")
    private Duration interval = Duration.ofSeconds(1);

    @Option(
            names = "--warm-up",
            hidden = true,
            description = "Check, and end well whatever the verdict: what is loaded then, later starts share.")
    private boolean warmUp;

    @Override
    public Integer call() throws InterruptedException {
        requireSensible();
        if (follow) {
            return follow(files.get(0));
        }
        List<Integer> codes = new ArrayList<>();
        for (Path file : files) {
            codes.add(check(file));
        }
        if (files.size() > 1 && !json) {
            System.out.println(total(codes));
        }
        return warmUp ? ExitCode.VALID : codes.stream().reduce(ExitCode.VALID, ExitCode::worse);
    }

    private static String total(List<Integer> codes) {
        int valid = Collections.frequency(codes, ExitCode.VALID);
        int invalid = Collections.frequency(codes, ExitCode.INVALID);
        int unknown = Collections.frequency(codes, ExitCode.UNKNOWN);
        int errors = codes.size() - valid - invalid - unknown;
        return "Total: " + codes.size() + " histories, " + valid + " valid, " + invalid + " invalid, " + unknown
                + " unknown" + (errors == 0 ? "" : ", " + errors + " could not be checked");
    }

    private void requireSensible() {
        String wrong = "";
        if (files.isEmpty()) {
            wrong = "no history was named";
        } else if (Collections.frequency(files, Path.of(STANDARD_INPUT)) > 1) {
            wrong = "standard input can be read only once";
        } else if (follow && (files.size() > 1 || isStandardInput(files.get(0)))) {
            wrong = "--follow takes one file";
        } else if (follow && inTurns) {
            wrong = "--follow can't check in turns";
        } else if (limit.filter(asked -> asked < 0).isPresent()) {
            wrong = "--limit must not be negative";
        } else if (!follow && (untilComplete || idleTimeout.isPresent())) {
            wrong = "--until-complete and --idle-timeout belong to --follow";
        }
        if (!wrong.isEmpty()) {
            throw new ParameterException(command.commandLine(), wrong);
        }
    }

    private static boolean isStandardInput(Path file) {
        return file.toString().equals(STANDARD_INPUT);
    }

    /** One file's verdict or error; the other files are worth a verdict all the same. */
    private int check(Path file) throws InterruptedException {
        HistorySource source = isStandardInput(file) ? HistorySource.standardInput(System.in) : HistorySource.of(file);
        try {
            Verdict verdict = verdict(source);
            System.out.println(rendered(verdict));
            return ExitCode.of(verdict.outcome());
        } catch (HistoryException e) {
            return failed(source, e.getMessage(), ExitCode.USAGE);
        } catch (IOException e) {
            return failed(
                    source,
                    "can't write to " + scratch + ": " + IoReason.of(e) + "; name another folder with --scratch",
                    ExitCode.HARNESS);
        } catch (RuntimeException e) {
            return failed(source, source.where() + ": unexpected error: " + e, ExitCode.HARNESS);
        } catch (OutOfMemoryError e) {
            return failed(
                    source,
                    source.where() + ": out of memory; give more with SUNDER_JAVA_OPTIONS=-Xmx4g"
                            + (inTurns || Files.isRegularFile(file) ? "" : ", or try --in-turns"),
                    ExitCode.HARNESS);
        }
    }

    private Verdict verdict(HistorySource source) throws IOException, InterruptedException {
        Consumer<String> progress = line -> System.err.println("sunder: " + source.where() + ": " + line);
        if (!inTurns) {
            try {
                return HistoryCheck.check(source, mostExamples());
            } catch (OutOfMemoryError e) {
                if (source.file().filter(Files::isRegularFile).isEmpty()) {
                    throw e; // a pipe can't be read again
                }
                progress.accept("too large for the memory; starting again with --in-turns");
            }
        }
        return Turns.check(source, mostExamples(), scratch, Runtime.getRuntime().maxMemory() / 2, progress);
    }

    private int mostExamples() {
        return limit.map(asked -> asked == 0 ? Integer.MAX_VALUE : asked).orElse(Findings.DEFAULT_EXAMPLES);
    }

    private String rendered(Verdict verdict) {
        boolean colours = StandardOutput.colours();
        return json
                ? verdict.toJson()
                : limit.isPresent()
                        ? VerdictText.render(verdict, colours, mostExamples())
                        : VerdictText.render(verdict, colours);
    }

    /** A machine gets a line for each file, whatever happened to it. */
    private int failed(HistorySource source, String message, int code) {
        System.err.println("sunder: " + message);
        if (json) {
            System.out.println(JsonNodeFactory.instance
                    .objectNode()
                    .put("format", "sunder-verdict/1")
                    .put("verdict", "error")
                    .put("history", source.name())
                    .put("error", message));
        }
        return code;
    }

    private int follow(Path file) throws InterruptedException {
        Console console = StandardOutput.console();
        Interruption stop = new Interruption();
        try (OrderlyEnd end = new OrderlyEnd(stop)) {
            Verdict verdict = new Follow(
                            file,
                            () -> HistoryCheck.soFar(HistorySource.of(file), mostExamples()),
                            new Follow.Limits(interval, idleTimeout, untilComplete),
                            Clock.system()::nanoTime,
                            stop::await,
                            soFar -> soFar(console, soFar.verdict()))
                    .run()
                    .verdict();
            console.say(rendered(verdict));
            return end.exitWith(ExitCode.of(verdict.outcome()));
        } catch (HistoryException e) {
            return failed(HistorySource.of(file), e.getMessage(), ExitCode.USAGE);
        }
    }

    /** Rewritten in place for a person; a line a check where nobody watches. */
    private void soFar(Console console, Verdict verdict) {
        if (json) {
            console.say(verdict.toJson());
        } else if (StandardOutput.isTerminal()) {
            console.working(Follow.line(verdict));
        } else {
            console.say(Follow.line(verdict));
        }
    }
}
