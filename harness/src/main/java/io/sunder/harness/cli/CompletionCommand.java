package io.sunder.harness.cli;

import io.sunder.harness.campaign.DefectCatalogue;
import io.sunder.harness.campaign.DefectCatalogue.PlantedDefect;
import io.sunder.harness.run.RunSettings.RuntimeKind;
import io.sunder.harness.scenario.ScenarioLibrary;
import io.sunder.harness.target.OwnBroker;
import io.sunder.harness.yaml.YamlValue;
import io.sunder.histories.verdict.AnomalyKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * {@code sunder completion}: a script for the Tab key, made from the model of the command line. The values of an argument follow
 * from its label, so a new command that takes a {@code RUN} or a {@code SCENARIO} needs nothing here.
 */
@Command(
        name = "completion",
        mixinStandardHelpOptions = true,
        description = "Prints a tab completion script for bash, zsh or fish.",
        footer = {
            "",
            "Add one line to the startup file of your shell:",
            "  bash:  source <(sunder completion bash)",
            "  zsh:   source <(sunder completion zsh)",
            "  fish:  sunder completion fish | source"
        })
final class CompletionCommand implements Callable<Integer> {
    private static final Set<String> FILE_LABELS = Set.of("SCENARIO", "RUN", "HISTORY", "RUN|HISTORY");

    /** With this line of picocli's, bash would offer no files where no name fits. */
    private static final String NO_FILES = "type compopt &>/dev/null && compopt +o default";

    enum Shell {
        BASH,
        ZSH,
        FISH;

        @Override
        public String toString() {
            return YamlValue.word(this);
        }
    }

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "SHELL", description = "One of ${COMPLETION-CANDIDATES}.")
    private Shell shell = Shell.BASH;

    @Override
    public Integer call() {
        System.out.print(script(shell, command.root()));
        return ExitCode.VALID;
    }

    static String script(Shell shell, CommandSpec root) {
        CommandSpec model = withValues(root);
        // The launcher starts the broker itself, so the model doesn't have it.
        CommandSpec broker = CommandSpec.create();
        broker.usageMessage().description("Starts the target broker alone.");
        model.addSubcommand("broker", broker);
        return switch (shell) {
            case BASH, ZSH ->
                AutoComplete.bash(root.name(), new CommandLine(model)).replace(NO_FILES, "");
            case FISH -> fish(model, List.of());
        };
    }

    /** A copy whose arguments know their values. On the commands themselves, every help text would have to look for defects. */
    private static CommandSpec withValues(CommandSpec original) {
        CommandSpec copy = CommandSpec.create().name(original.name());
        copy.usageMessage().description(original.usageMessage().description());
        for (OptionSpec option : original.options()) {
            if (!option.hidden()) {
                OptionSpec.Builder builder = OptionSpec.builder(option.names())
                        .type(option.arity().max() == 0 ? boolean.class : String.class)
                        .paramLabel(option.longestName().replace("-", ""))
                        .description(option.description());
                values(option).ifPresent(builder::completionCandidates);
                copy.addOption(builder.build());
            }
        }
        original.positionalParameters().stream().limit(1).forEach(parameter -> {
            PositionalParamSpec.Builder builder = PositionalParamSpec.builder()
                    .index(parameter.isMultiValue() ? "0..*" : "0")
                    .paramLabel(parameter.paramLabel());
            values(parameter).ifPresent(builder::completionCandidates);
            copy.addPositional(builder.build());
        });
        original.subcommands().forEach((name, below) -> copy.addSubcommand(name, withValues(below.getCommandSpec())));
        return copy;
    }

    private static Optional<Iterable<String>> values(ArgSpec argument) {
        if (argument.completionCandidates() != null) {
            return Optional.of(argument.completionCandidates());
        }
        List<String> words = switch (argument.paramLabel()) {
            case "SCENARIO" -> ScenarioLibrary.names();
            case "RUN", "HISTORY", "RUN|HISTORY" -> argument.isPositional() ? List.of("latest") : List.of();
            case "DEFECT" ->
                DefectCatalogue.ofTargetBroker().defects().stream()
                        .map(PlantedDefect::id)
                        .toList();
            case "ANOMALY", "ANOMALY[:I]" ->
                Arrays.stream(AnomalyKind.values()).map(AnomalyKind::json).toList();
            case "TARGET" -> List.of("kafka", OwnBroker.NAME);
            case "WHERE" ->
                Arrays.stream(RuntimeKind.values()).map(YamlValue::word).toList();
            case "SUBJECT" ->
                Arrays.stream(ListCommand.Subject.values()).map(YamlValue::word).toList();
            default -> List.of();
        };
        return words.isEmpty() ? Optional.empty() : Optional.of(words);
    }

    /** Picocli writes no script for fish. {@code path} holds the subcommands that lead to this one. */
    private static String fish(CommandSpec spec, List<String> path) {
        // The words so far, without options; a command with subcommands is meant only while none of them is typed.
        String pattern = "^\\S+" + (path.isEmpty() ? "" : " " + String.join(" ", path))
                + (spec.subcommands().isEmpty() ? "( |$)" : "$");
        String start = "complete -c sunder -n "
                + quoted("commandline -opc | string match -v -- \"-*\" | string join \" \" | string match -qr "
                        + quoted(pattern));
        StringBuilder script = new StringBuilder();
        for (OptionSpec option : spec.options()) {
            script.append(start);
            for (String name : option.names()) {
                script.append(name.startsWith("--") ? " -l " + name.substring(2) : " -s " + name.substring(1));
            }
            script.append(option.arity().max() == 0 ? "" : " -r")
                    .append(fishValues(option))
                    .append(fishAbout(option.description()));
        }
        spec.positionalParameters().stream()
                .filter(parameter -> parameter.completionCandidates() != null)
                .forEach(parameter -> script.append(start + fishValues(parameter) + "\n"));
        spec.subcommands().forEach((name, below) -> {
            List<String> longer = new ArrayList<>(path);
            longer.add(name);
            script.append(start + " -f -a " + name
                    + fishAbout(below.getCommandSpec().usageMessage().description()));
            script.append(fish(below.getCommandSpec(), longer));
        });
        return script.toString();
    }

    private static String fishValues(ArgSpec argument) {
        if (argument.completionCandidates() == null) {
            return "";
        }
        return (FILE_LABELS.contains(argument.paramLabel()) ? "" : " -f") + " -a "
                + quoted(String.join(" ", argument.completionCandidates()));
    }

    private static String fishAbout(String[] description) {
        return " -d "
                + quoted(ListCommand.firstSentence(String.join(" ", description).replace("%n", " "))) + "\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
