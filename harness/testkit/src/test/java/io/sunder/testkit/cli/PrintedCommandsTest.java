package io.sunder.testkit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.campaign.runs.JobIdentity;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.campaign.runs.Results.Status;
import io.sunder.harness.campaign.runs.RunSummary;
import io.sunder.harness.campaign.shrink.ShrinkReport;
import io.sunder.harness.campaign.summary.CampaignPlan;
import io.sunder.harness.cli.Main;
import io.sunder.harness.cli.option.NextCommands;
import io.sunder.harness.report.NextCommand;
import io.sunder.harness.runtime.ImageSettings;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Verifies that the real command line can parse every command that Sunder prints, or that its documentation shows. */
class PrintedCommandsTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /** A command in a sentence, which may name an option or a command without its arguments. */
    private static final Pattern QUOTED = Pattern.compile("(['`])(?:\\./)?sunder ((?:(?!\\1).)+)\\1");

    /** A command that goes on to the end of the line, a comment, an explanation, or the next command of a shell. */
    private static final Pattern UNQUOTED = Pattern.compile(
            "(?:^|[\\s(])(?:\\./)?sunder ((?=[a-z])(?:'[^']*'|\"[^\"]*\"|\\$\\([^)]*\\)|(?!  | #| \\(| \\d?>| <| -->|[|;&)`]).)+)");

    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|\\$\\([^)]*\\)|\\\\.|\\S)+");

    /** A value that the user or a program fills in, such as {@code N} or {@code $SEED}. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("[A-Z][A-Z_/.=]*|.*(\\$|\\.\\.\\.|" + SourceTexts.VALUE + ").*");

    /** The values of this option must exist on the machine. */
    private static final String ENGINE = "--toxiproxy";

    private final CommandLine sunder = Main.commandLine();
    private final List<String> problems = new ArrayList<>();
    private int checked;

    @Test
    void helpMessagesAndTemplatesHaveValidCommands() throws IOException {
        for (Path file : files("glob:**/src/main/**.{java,yaml,html}")) {
            String text = Files.readString(file);
            if (!file.toString().endsWith(".java")) {
                checkText(
                        file,
                        text.replaceAll("\\{\\{[^}]*}}", SourceTexts.VALUE).replaceAll("</?\\w[^>]*>", " "));
            } else if (text.contains("sunder ") || text.contains("NextCommand")) {
                SourceTexts.of(file).forEach(built -> checkText(file, built));
            }
        }

        assertThat(problems).isEmpty();
        assertThat(checked).isGreaterThan(100);
    }

    @Test
    void theDocumentationHasValidCommands() throws IOException {
        for (Path file : files("glob:**.md")) {
            // These pages show commands of earlier versions, and those that need the example extension.
            if (!file.endsWith("CHANGELOG.md") && !file.endsWith("write-an-extension.md")) {
                checkText(file, Files.readString(file).replaceAll(" *\\\\\n *", " "));
            }
        }

        assertThat(problems).isEmpty();
        assertThat(checked).isGreaterThan(300);
    }

    @ParameterizedTest
    @ValueSource(strings = {"runs/a", "my runs/it's", "-runs", "@runs", "a;b $c"})
    void aBuiltCommandHasItsPathAsOneArgument(String name) {
        Path path = Path.of(name).toAbsolutePath();
        JobIdentity identity =
                new JobIdentity("kafka", "1", "simulation", "Auto", ImageSettings.none(), Map.of(), Map.of());
        CampaignPlan plan = new CampaignPlan(List.of(), "1", Map.of("a", identity));
        List<String> commands = new ArrayList<>();
        for (Status status : Status.values()) {
            RunSummary result = Results.of("a", 1, status, Map.of());
            commands.add(plan.command(result.movedTo(path.toString())).orElseThrow());
        }
        for (NextCommand next : List.of(NextCommand.EXPLAIN, NextCommand.DETAILS)) {
            commands.add("sunder " + next.arguments(NextCommands.word(path)));
        }
        commands.add(ShrinkReport.command(path, Map.of("runtime", "simulation")));
        commands.add(ShrinkReport.command(
                path, Map.of("runtime", "docker", "toxiproxy", "container", "kafka", "my/kafka:1")));

        assertThat(commands).allSatisfy(command -> {
            ParseResult parsed = last(Main.commandLine()
                    .parseArgs(words(command.substring("sunder ".length())).toArray(String[]::new)));
            assertThat(positionals(parsed))
                    .singleElement()
                    .matches(
                            value -> Path.of(value).toAbsolutePath().normalize().startsWith(path));
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "try again: sunder run a.yaml --seed 1 --adapt true",
                "see 'sunder list faults --every'",
                "use `sunder campaign quickstart`",
                "  ./sunder run quickstart --time-limit 5   # without a unit",
                "  sunder replay latest --times",
                "  sunder replay latest quickstart"
            })
    void anInvalidCommandIsFound(String text) {
        checkText(ROOT, text);

        assertThat(problems).hasSize(1);
    }

    /** A heading, like a quotation, may name a command without its arguments. */
    private void checkText(Path file, String text) {
        for (String line : text.lines().toList()) {
            QUOTED.matcher(line).results().forEach(found -> {
                Matcher command = UNQUOTED.matcher("sunder " + found.group(2));
                check(file, command.find() ? command.group(1) : found.group(2), true);
            });
            UNQUOTED.matcher(QUOTED.matcher(line).replaceAll(""))
                    .results()
                    .forEach(found -> check(file, found.group(1), line.matches("#+ sunder .*")));
        }
    }

    private void check(Path file, String arguments, boolean mayBeIncomplete) {
        List<String> words = words(arguments);
        if (!words.isEmpty() && !PLACEHOLDER.matcher(words.get(0)).matches()) {
            checked++;
            problem(words, mayBeIncomplete)
                    .ifPresent(problem ->
                            problems.add(ROOT.relativize(file) + ": sunder " + arguments + ": " + problem + "\n"));
        }
    }

    private Optional<String> problem(List<String> words, boolean mayBeIncomplete) {
        collectErrors(sunder);
        boolean asksForHelp = words.get(0).equals("help");
        ParseResult parsed = sunder.parseArgs(words.stream()
                .skip(asksForHelp ? 1 : 0)
                .filter(word -> !asksForHelp || !PLACEHOLDER.matcher(word).matches())
                .toArray(String[]::new));
        // A flag takes no value, so this one would be read as the name of a scenario.
        if (positionals(last(parsed)).stream().anyMatch(Set.of("true", "false")::contains)) {
            return Optional.of("a flag has a value");
        }
        return parsed.asCommandLineList().stream()
                .flatMap(command -> command.getParseResult().errors().stream())
                .filter(error -> !(error instanceof MissingParameterException && (mayBeIncomplete || asksForHelp)))
                .filter(error -> !(error instanceof ParameterException invalid && isOpenValue(invalid)))
                .map(Exception::getMessage)
                .findFirst();
    }

    private static boolean isOpenValue(ParameterException error) {
        return error.getValue() != null
                && (PLACEHOLDER.matcher(error.getValue()).matches()
                        || (error.getArgSpec() instanceof CommandLine.Model.OptionSpec option
                                && option.longestName().equals(ENGINE)));
    }

    private static void collectErrors(CommandLine command) {
        command.getCommandSpec().parser().collectErrors(true);
        command.getSubcommands().values().forEach(PrintedCommandsTest::collectErrors);
    }

    private static ParseResult last(ParseResult parsed) {
        return parsed.hasSubcommand() ? last(parsed.subcommand()) : parsed;
    }

    private static List<String> positionals(ParseResult parsed) {
        return parsed.matchedPositionalsSet().stream()
                .flatMap(one -> one.originalStringValues().stream())
                .toList();
    }

    /** Splits arguments as a shell does. */
    private static List<String> words(String arguments) {
        return WORD.matcher(arguments)
                .results()
                .map(word -> word.group().replaceAll("'([^']*)'|\"([^\"]*)\"|\\\\(.)", "$1$2$3"))
                .toList();
    }

    static List<Path> files(String glob) throws IOException {
        PathMatcher matcher = ROOT.getFileSystem().getPathMatcher(glob);
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean generated = Set.of("target", "store", ".git").contains(String.valueOf(directory.getFileName()));
                return generated && !directory.equals(ROOT) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (matcher.matches(file)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }
}
