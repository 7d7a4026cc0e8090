package io.sunder.harness.cli;

import io.sunder.harness.cli.history.BaselineCommand;
import io.sunder.harness.cli.history.CheckCommand;
import io.sunder.harness.cli.history.ExplainCommand;
import io.sunder.harness.cli.history.ExportCommand;
import io.sunder.harness.cli.history.ImportCommand;
import io.sunder.harness.cli.history.ReportCommand;
import io.sunder.harness.cli.option.Converters;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.GracefulShutdown;
import io.sunder.harness.cli.option.HelpLayout;
import io.sunder.harness.cli.option.ScriptGuard;
import io.sunder.harness.cli.option.SimilarCommands;
import io.sunder.harness.cli.option.StandardOutput;
import io.sunder.harness.cli.setup.CompletionCommand;
import io.sunder.harness.cli.setup.DoctorCommand;
import io.sunder.harness.cli.setup.FetchCommand;
import io.sunder.harness.cli.setup.ImagesCommand;
import io.sunder.harness.cli.setup.InitCommand;
import io.sunder.harness.cli.setup.ListCommand;
import io.sunder.harness.cli.setup.SchemasCommand;
import io.sunder.harness.error.RunException;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.extension.BundledExtensions;
import io.sunder.harness.extension.BundledExtensions.Term;
import io.sunder.harness.extension.Extensions;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.run.plan.RunProvenance;
import io.sunder.histories.history.Suggestion;
import io.sunder.histories.history.SunderException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code sunder} command. All subcommands inherit its help options. */
@Command(
        name = "sunder",
        scope = ScopeType.INHERIT,
        mixinStandardHelpOptions = true,
        versionProvider = Main.JarVersion.class,
        description = {"Tests whether Kafka keeps its guarantees when networks, nodes and disks fail.", ""},
        subcommands = CommandLine.HelpCommand.class)
public final class Main implements Runnable {
    private static final String MAIN_JOBS = """
            Test your settings every night in CI:
              sunder init scenarios/my.yaml        write a scenario
              sunder run scenarios/ --seeds 1..10  run all of yours, ten times each
            Reproduce a bug under a network partition:
              sunder run network-partition         run one of 'sunder list scenarios'
              sunder report open latest            see what happened
              sunder shrink latest                 reduce a failed run to what it needs
            Analyse a saved history:
              sunder check history.jsonl           print its verdict
              sunder explain history.jsonl         explain its first violation

            """;

    private static final String FOOTER = """

            'sunder help COMMAND' shows the options and subcommands of a command.
            In a checkout, 'sunder selftest' and 'sunder bench' test and measure Sunder.

            Exit codes: 0 passed, 1 failed, 2 unknown, 254 invalid input, 255 harness error.""";

    private static final List<Class<?>> ANALYSIS = List.of(
            CheckCommand.class, ExplainCommand.class, ReportCommand.class, ImportCommand.class, ExportCommand.class);

    private static final List<CommandGroup> GROUPS = List.of(
            new CommandGroup(
                    "Run",
                    List.of(
                            RunCommand.class,
                            ReplayCommand.class,
                            ShrinkCommand.class,
                            UpCommand.class,
                            FaultCommand.class,
                            BrokerCommand.class)),
            new CommandGroup("Analyse", ANALYSIS),
            new CommandGroup("Manage results", List.of(BaselineCommand.class, MergeCommand.class)),
            new CommandGroup(
                    "Set up", List.of(InitCommand.class, DoctorCommand.class, ListCommand.class, SetupCommand.class)));

    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Print stack traces with errors.")
    private boolean debug;

    @Spec
    private CommandSpec command = CommandSpec.create();

    private Main() {}

    private record CommandGroup(String title, List<Class<?>> commands) {}

    /** Stands for the built-in broker in help and completion. The launcher script starts the broker itself. */
    @Command(
            name = "broker",
            description = {
                "Starts the built-in broker, which has no groups or transactions.",
                "'sunder broker --help' lists its options."
            })
    static final class BrokerCommand implements Runnable {
        @Unmatched
        List<String> arguments = new ArrayList<>();

        @Override
        public void run() {
            throw new RunException(
                    "the broker is started by the launcher script; run 'sunder broker' with no option before 'broker'");
        }
    }

    @Command(
            name = "setup",
            description = "Downloads Kafka, builds images, or sets up shells and editors.",
            subcommands = {FetchCommand.class, ImagesCommand.class, CompletionCommand.class, SchemasCommand.class})
    static final class SetupCommand implements Runnable {
        @Spec
        private CommandSpec command = CommandSpec.create();

        @Override
        public void run() {
            command.commandLine().usage(System.out);
        }
    }

    /** Reads the version from the jar's manifest. */
    static final class JarVersion implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"sunder " + RunProvenance.sunderVersion()};
        }
    }

    /** Runs the command line and exits with its code. */
    public static void main(String[] arguments) {
        GracefulShutdown.handleSignals();
        if (ScriptGuard.isNeeded()) {
            ScriptGuard.watch();
        }
        StandardOutput output = StandardOutput.install();
        int code = ExitCode.HARNESS;
        try {
            CacheDirectory.redirectNativeLibraries();
            code = execute(arguments);
        } catch (SunderException e) {
            System.err.println("sunder: " + e.getMessage());
        } catch (OutOfMemoryError e) {
            System.err.println("sunder: out of memory; increase the heap with SUNDER_JAVA_OPTIONS=-Xmx4g");
        } catch (LinkageError e) {
            System.err.println("sunder: " + describe(e));
        } catch (RuntimeException | Error e) {
            // The JVM would exit with 1, which is the exit code for a violation.
            System.err.println("sunder: unexpected error: " + e);
        }
        GracefulShutdown.request(output.end(code));
    }

    /** The registries are static fields, so their refusal of an extension arrives as the cause of an error. */
    private static String describe(LinkageError error) {
        if (error.getCause() instanceof SunderException refusal) {
            return String.valueOf(refusal.getMessage());
        }
        return System.getenv().getOrDefault("SUNDER_CLASSPATH", "").isEmpty()
                ? "the installation is damaged (" + error + "); remove target/builds and try again"
                : "a class cannot be loaded (" + error + "); build the jars in SUNDER_CLASSPATH for this version";
    }

    static int execute(String... arguments) {
        String[] words = withHelpOption(arguments);
        return commandLine(neededFor(words)).execute(words);
    }

    /** Returns the subcommands that the arguments need. Building all of them takes longer than a short command. */
    private static List<?> neededFor(String... words) {
        if (words.length == 0
                || (words.length == 1
                        && Set.of("--help", "-h", "help", "--version").contains(words[0]))) {
            return List.of();
        }
        // The completion script, a subcommand of setup, describes all commands.
        List<Class<?>> named = ownCommands()
                .filter(type -> type != SetupCommand.class && name(type).equals(words[0]))
                .toList();
        return named.isEmpty() ? allCommands() : named;
    }

    private static Stream<Class<?>> ownCommands() {
        return GROUPS.stream().flatMap(group -> group.commands().stream());
    }

    private static List<Subcommand> extensionCommands() {
        return Extensions.services(Subcommand.class, Main.class.getClassLoader());
    }

    private static List<?> allCommands() {
        return Stream.concat(ownCommands(), extensionCommands().stream()).toList();
    }

    /** Turns {@code help COMMAND...} into {@code COMMAND... --help}. Picocli's help knows no nested commands. */
    private static String[] withHelpOption(String... arguments) {
        List<String> words = new ArrayList<>(List.of(arguments));
        words.removeIf("--debug"::equals);
        if (words.size() < 2 || !words.get(0).equals("help") || words.get(1).startsWith("-")) {
            return arguments;
        }
        return Stream.concat(words.stream().skip(1), Stream.of("--help")).toArray(String[]::new);
    }

    /** Returns the root command with all its subcommands. */
    public static CommandLine commandLine() {
        return commandLine(allCommands());
    }

    private static CommandLine commandLine(List<?> subcommands) {
        Main main = new Main();
        CommandLine command = new CommandLine(main);
        subcommands.forEach(command::addSubcommand);
        command.setExecutionExceptionHandler((error, line, parsed) -> main.report(error, line));
        command.setParameterExceptionHandler((error, arguments) -> usage(error));
        command.setExecutionStrategy(parsed -> {
            rejectMissingCommand(parsed);
            rejectIgnoredArguments(parsed);
            IntSupplier execution = () -> new CommandLine.RunLast().execute(parsed);
            boolean showsReading = parsed.hasSubcommand()
                    && ANALYSIS.contains(
                            parsed.subcommand().commandSpec().userObject().getClass())
                    && !parsed.subcommand().hasMatchedOption("--quiet");
            return showsReading ? ReadingStatus.during(execution) : execution.getAsInt();
        });
        Converters.register(command);
        command.setUsageHelpAutoWidth(true);
        command.setCaseInsensitiveEnumValuesAllowed(true);
        HelpLayout.install(command);
        // Set last and on the root only, so that subcommands do not inherit the main jobs, the grouped list or the
        // footer.
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(usage.sectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> groupedCommands());
        IHelpSectionRenderer description =
                Objects.requireNonNull(sections.get(UsageMessageSpec.SECTION_KEY_DESCRIPTION));
        sections.put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, help -> description.render(help) + MAIN_JOBS);
        usage.sectionMap(sections).commandListHeading("").footer(FOOTER.split("\n", -1));
        return command;
    }

    /** With {@code --help}, picocli ignores an unknown command and shows the general help. */
    private static void rejectMissingCommand(ParseResult root) {
        List<String> unknown = root.unmatched();
        if (!unknown.isEmpty()
                && BundledExtensions.whyMissing(Term.COMMAND, unknown.get(0)).isPresent()) {
            throw new UnmatchedArgumentException(root.commandSpec().commandLine(), unknown);
        }
    }

    /** Only the last command runs, so arguments of a command before its subcommand would be silently ignored. */
    private static void rejectIgnoredArguments(ParseResult root) {
        for (ParseResult parent = root.subcommand();
                parent != null && parent.hasSubcommand();
                parent = parent.subcommand()) {
            if (parent.matchedArgs().stream().anyMatch(argument -> !argument.inherited())) {
                String name = parent.subcommand().commandSpec().name();
                throw new ParameterException(
                        parent.commandSpec().commandLine(),
                        "'" + name + "' is a subcommand and must directly follow '"
                                + parent.commandSpec().name() + "'; for a file of that name, write ./" + name);
            }
        }
    }

    private static String name(Class<?> command) {
        return command.getAnnotation(Command.class).name();
    }

    private static String groupedCommands() {
        CommandGroup extensions = new CommandGroup(
                "Extensions",
                extensionCommands().stream()
                        .<Class<?>>map(Object::getClass)
                        .sorted(Comparator.comparing(Main::name))
                        .toList());
        return Stream.concat(GROUPS.stream(), Stream.of(extensions))
                .filter(group -> !group.commands().isEmpty())
                .map(group -> "\n" + group.title() + ":\n"
                        + group.commands().stream().map(Main::summary).collect(Collectors.joining()))
                .collect(Collectors.joining());
    }

    private static String summary(Class<?> command) {
        String[] description = command.getAnnotation(Command.class).description();
        return String.format("  %-12s %s%n", name(command), description.length == 0 ? "" : description[0]);
    }

    @Override
    public void run() {
        command.commandLine().usage(System.out);
    }

    private int report(Exception error, CommandLine line) {
        if (debug) {
            error.printStackTrace(System.err);
        }
        if (error instanceof UsageException) {
            return usage(new ParameterException(line, error.getMessage()));
        }
        if (error instanceof SunderException known) {
            System.err.println("sunder: " + error.getMessage());
            return ExitCode.of(known);
        }
        System.err.println("sunder: unexpected error: " + error);
        if (!debug) {
            System.err.println("        (--debug prints the stack trace)");
        }
        return ExitCode.HARNESS;
    }

    private static int usage(ParameterException error) {
        CommandLine line = error.getCommandLine();
        Optional<String> missing = error instanceof UnmatchedArgumentException unknown && line.getParent() == null
                ? BundledExtensions.whyMissing(
                        Term.COMMAND, unknown.getUnmatched().get(0))
                : Optional.empty();
        System.err.println("sunder: " + missing.orElse(error.getMessage()));
        if (missing.isPresent()) {
            return ExitCode.USAGE;
        }
        List<String> similar = error instanceof UnmatchedArgumentException unmatched
                ? SimilarCommands.to(
                        unmatched.getUnmatched().get(0), commandLine().getCommandSpec())
                : List.of();
        if (!similar.isEmpty()) {
            System.err.println("  did you mean " + Suggestion.quoted(similar, "or") + "?");
        } else if (line.getParent() == null || !UnmatchedArgumentException.printSuggestions(error, System.err)) {
            System.err.println("  try: " + line.getCommandSpec().qualifiedName() + " --help");
        }
        return ExitCode.USAGE;
    }
}
