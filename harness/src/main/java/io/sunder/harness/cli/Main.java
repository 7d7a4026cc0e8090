package io.sunder.harness.cli;

import io.sunder.harness.link.LinkException;
import io.sunder.harness.run.RunException;
import io.sunder.harness.target.CacheDirectory;
import io.sunder.harness.target.ClusterException;
import io.sunder.harness.yaml.ScenarioException;
import io.sunder.histories.history.HistoryException;
import io.sunder.histories.history.HistoryRecorder.HistoryWriteException;
import java.util.Objects;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code sunder} command. */
@Command(
        name = "sunder",
        mixinStandardHelpOptions = true,
        versionProvider = Main.JarVersion.class,
        description = {"Tests whether Apache Kafka keeps its guarantees when networks, nodes and disks fail.", ""},
        subcommands = {
            RunCommand.class,
            ScenarioCommand.class,
            CampaignCommand.class,
            HuntCommand.class,
            UpCommand.class,
            FaultCommand.class,
            ClientCommand.class,
            MergeCommand.class,
            ReplayCommand.class,
            ShrinkCommand.class,
            CheckCommand.class,
            OpenCommand.class,
            ReportCommand.class,
            ServeCommand.class,
            ExplainCommand.class,
            DumpCommand.class,
            SliceCommand.class,
            ImportCommand.class,
            ExportCommand.class,
            ListCommand.class,
            DoctorCommand.class,
            ImagesCommand.class,
            FetchCommand.class,
            CompletionCommand.class,
            CommandLine.HelpCommand.class
        },
        footer = {
            "",
            "First steps:",
            "  sunder run                     the quickstart: a real Kafka cluster under real faults",
            "  sunder run my-scenario.yaml    a scenario of your own (start from one of 'sunder list scenarios')",
            "  sunder replay latest           repeat the latest run; 'sunder shrink latest' makes it small",
            "  sunder check history.jsonl     check a saved history again, without any cluster",
            "  sunder broker                  a small Kafka-compatible broker, for your own tests",
            "",
            "Exit codes: 0 valid, 1 invalid (the target broke its contract), 2 unknown,",
            "            254 bad arguments or input, 255 harness error."
        })
public final class Main implements Runnable {
    @Option(names = "--debug", scope = ScopeType.INHERIT, description = "Print stack traces with errors.")
    private boolean debug;

    private Main() {}

    /** A picocli command that another jar contributes through {@link ServiceLoader}, such as {@code selftest}. */
    public interface Subcommand {}

    /** The version that the build wrote into the jar. */
    static final class JarVersion implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {"sunder " + Objects.requireNonNullElse(version, "(not packaged)")};
        }
    }

    /** Runs the command line and exits with its code. */
    public static void main(String[] arguments) {
        if (ScriptGuard.isNeeded()) {
            ScriptGuard.watch();
        }
        StandardOutput output = StandardOutput.install();
        int code = ExitCode.HARNESS;
        try {
            CacheDirectory.takeNativeLibraries();
            code = execute(arguments);
        } catch (OutOfMemoryError e) {
            System.err.println("sunder: out of memory; give more with SUNDER_JAVA_OPTIONS=-Xmx4g");
        } catch (LinkageError e) {
            System.err.println("sunder: its own files are damaged (" + e + "); remove harness/target and try again");
        } catch (RuntimeException | Error e) {
            // The JVM would exit with 1, which means that the target broke its contract.
            System.err.println("sunder: unexpected error: " + e);
        }
        System.exit(output.end(code));
    }

    static int execute(String... arguments) {
        return commandLine().execute(arguments);
    }

    /** The command with all others below it. */
    public static CommandLine commandLine() {
        Main main = new Main();
        CommandLine command = new CommandLine(main);
        ServiceLoader.load(Subcommand.class).forEach(command::addSubcommand);
        command.setExecutionExceptionHandler((error, line, parsed) -> main.report(error));
        command.setParameterExceptionHandler(Main::usage);
        Converters.register(command);
        command.setUsageHelpAutoWidth(true);
        command.setCaseInsensitiveEnumValuesAllowed(true);
        return command;
    }

    @Override
    public void run() {
        CommandLine.usage(this, System.out);
    }

    private int report(Exception error) {
        if (debug) {
            error.printStackTrace(System.err);
        }
        if (error instanceof ScenarioException || error instanceof HistoryException) {
            System.err.println("sunder: " + error.getMessage());
            return ExitCode.USAGE;
        }
        boolean ours = error instanceof RunException
                || error instanceof ClusterException
                || error instanceof LinkException
                || error instanceof HistoryWriteException;
        System.err.println("sunder: " + (ours ? error.getMessage() : "unexpected error: " + error));
        if (!ours && !debug) {
            System.err.println("        (with --debug it says where)");
        }
        return ExitCode.HARNESS;
    }

    private static int usage(ParameterException error, String[] arguments) {
        CommandLine line = error.getCommandLine();
        System.err.println("sunder: " + error.getMessage());
        if (!UnmatchedArgumentException.printSuggestions(error, System.err)) {
            System.err.println("        try: " + line.getCommandSpec().qualifiedName() + " --help");
        }
        return ExitCode.USAGE;
    }
}
