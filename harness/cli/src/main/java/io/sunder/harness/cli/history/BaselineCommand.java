package io.sunder.harness.cli.history;

import io.sunder.harness.campaign.baseline.Baseline;
import io.sunder.harness.campaign.baseline.BaselineEntry;
import io.sunder.harness.campaign.baseline.BaselineFile;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cli.option.SharedOptions;
import io.sunder.harness.cli.option.StoreOption;
import io.sunder.harness.diagnosis.Fact;
import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.harness.error.UsageException;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.scenario.ScenarioFile;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.HistoryCheck.CheckedHistory;
import io.sunder.histories.history.HistoryHeader;
import io.sunder.histories.history.Provenance;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.verdict.AnomalyKind;
import io.sunder.histories.verdict.AnomalySelector;
import io.sunder.histories.verdict.Printable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sunder baseline}: shows the signatures of a run's violations, and adds them to a file of known findings. */
@Command(
        name = "baseline",
        description = {
            "Records a finding as known, so that it no longer fails a job.",
            "A finding is identified by its anomaly and by facts about its cause, not by the anomaly alone.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  sunder baseline show latest",
            "  sunder baseline add latest --ticket MYPROJECT-123"
        },
        subcommands = {BaselineCommand.AddCommand.class, BaselineCommand.ShowCommand.class})
public final class BaselineCommand implements Runnable {
    @Spec
    private CommandSpec command = CommandSpec.create();

    @Override
    public void run() {
        command.commandLine().usage(System.out);
    }

    /** A run whose history has been checked again. */
    private record ExaminedRun(String scenario, Optional<Provenance> tested, List<ViolationGroup> groups) {
        List<ViolationGroup> against(Baseline baseline) {
            return baseline.classify(groups, scenario, tested);
        }
    }

    /** The arguments that name a run. */
    static final class RunArgument {
        @Parameters(paramLabel = "RUN", description = "A run directory, its name in the store, or a history file.")
        private String name = "latest";

        @Mixin
        private StoreOption store = new StoreOption();

        @Mixin
        private SharedOptions.RequirementOptions requirements = new SharedOptions.RequirementOptions();

        private ExaminedRun examine() {
            HistorySource source = HistoryInputs.only(InputFiles.of(Path.of(name), store).stream()
                            .map(InputFiles.InputFile::input)
                            .toList())
                    .inFile();
            Path history = source.file().orElseThrow();
            CheckedHistory checked = HistoryCheck.examine(source.requiring(requirements.requirements()));
            String scenario = checked.history()
                    .header()
                    .map(HistoryHeader::run)
                    .orElse("")
                    .split("/", -1)[0];
            Optional<Path> directory = Optional.of(history.toAbsolutePath().resolveSibling(""))
                    .filter(run -> RunDirectory.of(run).history().endsWith(history.getFileName()));
            return new ExaminedRun(scenario, checked.verdict().provenance(), Signatures.of(checked, directory));
        }
    }

    @Command(
            name = "show",
            description = "Prints the signatures of a run's violations, and the known bugs that they match.")
    static final class ShowCommand implements Callable<Integer> {
        @Mixin
        private RunArgument run = new RunArgument();

        @Mixin
        private SharedOptions.BaselineOption baseline = new SharedOptions.BaselineOption();

        @Override
        public Integer call() {
            Baseline known = baseline.read();
            ExaminedRun examined = run.examine();
            for (ViolationGroup group : examined.against(known)) {
                String match = group.ticket()
                        .map(ticket -> "known, matches " + ticket)
                        .orElseGet(() -> known.resemblance(group.signature(), examined.scenario, examined.tested)
                                .map(hint -> "new, " + hint)
                                .orElse("new"));
                System.out.println(Printable.line(group.describe() + ": " + match));
                group.signature()
                        .facts()
                        .forEach(fact -> System.out.println("  " + fact.json() + ": " + fact.description()));
                group.signature().error().ifPresent(error -> System.out.println(Printable.line("  error: " + error)));
            }
            if (examined.groups.isEmpty()) {
                System.out.println("the run has no violation");
            }
            return ExitCode.VALID;
        }
    }

    @Command(
            name = "add",
            description = "Appends the new findings of a run to a baseline file, and creates it if necessary.")
    static final class AddCommand implements Callable<Integer> {
        @Mixin
        private RunArgument run = new RunArgument();

        @Option(names = "--ticket", paramLabel = "ID", required = true, description = "The name of the bug in reports.")
        private String ticket = "";

        @Option(names = "--about", paramLabel = "TEXT", description = "A description of the bug.")
        private String about = "";

        @Option(
                names = "--anomaly",
                paramLabel = "ANOMALY",
                description = "Add only the findings with this anomaly, or of this guarantee; may be repeated.")
        private List<AnomalySelector> anomalies = new ArrayList<>();

        @Option(names = "--file", paramLabel = "FILE", description = "The baseline (default: ${DEFAULT-VALUE}).")
        private Path file = Path.of(BaselineFile.DEFAULT_NAME);

        @Option(
                names = "--force",
                description = "Also add a finding without any fact, although that hides other causes of its anomaly.")
        private boolean force;

        @Override
        public Integer call() {
            ExaminedRun examined = run.examine();
            List<ViolationGroup> selected =
                    examined.against(Files.exists(file) ? Baseline.read(file) : Baseline.NONE).stream()
                            .filter(group -> anomalies.isEmpty()
                                    || anomalies.stream()
                                            .anyMatch(chosen -> chosen.includes(
                                                    group.signature().anomaly())))
                            .toList();
            if (selected.isEmpty()) {
                throw new UsageException("the run has no " + (anomalies.isEmpty() ? "violation" : "such violation"));
            }
            Provenance tested = examined.tested.orElseThrow(() ->
                    new UsageException("the history does not say which versions were tested; run the scenario again"));
            selected.forEach(group -> group.ticket()
                    .ifPresent(known ->
                            System.out.println(Printable.line(group.describe() + " already matches " + known))));
            List<ViolationGroup> fresh = ofOneBug(selected);
            List<BaselineEntry> entries = BaselineEntry.of(ticket, about, fresh, examined.scenario, tested);
            entries.forEach(this::checkBreadth);
            if (entries.isEmpty()) {
                System.out.println("nothing was added to " + file);
            } else {
                append(entries);
            }
            return ExitCode.VALID;
        }

        /** Writes the entries, and prints every line that the file gains. */
        private void append(List<BaselineEntry> entries) {
            long oldLines = Files.exists(file)
                    ? ScenarioFile.text(file).stripTrailing().lines().count()
                    : 0;
            String text = BaselineFile.withEntries(file, entries);
            RunDirectory.write(file, text);
            System.out.println("added to " + file + ":");
            text.lines().skip(oldLines).forEach(System.out::println);
        }

        /**
         * Returns the new findings of one bug, so that two bugs do not share a ticket: of the recognized bug that the
         * ticket names, or else those that Sunder does not recognize, or else of the first recognized bug.
         */
        private List<ViolationGroup> ofOneBug(List<ViolationGroup> groups) {
            List<ViolationGroup> fresh =
                    groups.stream().filter(group -> !group.isKnown()).toList();
            boolean isRecognized =
                    groups.stream().anyMatch(group -> group.signature().bugs().contains(ticket));
            List<String> first = fresh.stream()
                    .map(group -> group.signature().bugs())
                    .min(Comparator.comparingInt(List::size))
                    .orElse(List.of());
            List<ViolationGroup> chosen = new ArrayList<>();
            for (ViolationGroup group : fresh) {
                List<String> bugs = group.signature().bugs();
                if (isRecognized ? bugs.contains(ticket) : bugs.equals(first)) {
                    chosen.add(group);
                } else {
                    System.out.println(Printable.line(group.describe() + " was left out, because it is another bug;"
                            + " to add it too, run this command again with its ticket"));
                }
            }
            return chosen;
        }

        private void checkBreadth(BaselineEntry entry) {
            String hidden = entry.anomalies().stream().map(AnomalyKind::json).collect(Collectors.joining(" and "));
            if (entry.facts().isEmpty()
                    && entry.error().isEmpty()
                    && entry.bug().isEmpty()
                    && !force) {
                throw new UsageException("the run has no evidence on the cause of " + hidden
                        + ", so the entry would hide other causes of that anomaly; add --force to accept that");
            }
            entry.scenario()
                    .filter(any -> entry.facts().stream().allMatch(Fact::isCircumstance))
                    .ifPresent(scenario -> System.err.println(Printable.line("sunder: warning: the mechanism of "
                            + hidden + " is unknown, so the entry is limited to the scenario " + scenario
                            + ". There it also hides other causes with the same circumstances")));
        }
    }
}
