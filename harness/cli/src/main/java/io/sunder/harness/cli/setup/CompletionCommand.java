package io.sunder.harness.cli.setup;

import io.sunder.harness.broker.BuiltInBroker;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.campaign.runs.DefectCatalogue.PlantedDefect;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.run.plan.Runtimes;
import io.sunder.harness.scenario.AnomalyNames;
import io.sunder.harness.scenario.ScenarioLibrary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
 * {@code sunder setup completion}: generates a tab completion script from the picocli model. The candidate values of an
 * argument are derived from its label, so a new command that takes a {@code RUN} or a {@code SCENARIO} needs no change
 * here.
 */
@Command(
        name = "completion",
        description = "Prints a tab completion script for bash, zsh or fish.",
        footer = {
            "",
            "Add one line to the startup file of your shell:",
            "  bash:  eval \"$(sunder setup completion bash)\"",
            "  zsh:   source <(sunder setup completion zsh)",
            "  fish:  sunder setup completion fish | source"
        })
public final class CompletionCommand implements Runnable {
    private static final Set<String> FILE_LABELS = Set.of("SCENARIO", "RUN", "HISTORY", "RUN|HISTORY");

    /** A line of picocli's script that stops bash from completing file names when no candidate matches. */
    private static final String NO_FILES = "type compopt &>/dev/null && compopt +o default";

    enum Shell {
        BASH,
        ZSH,
        FISH;

        @Override
        public String toString() {
            return YamlValue.keyword(this);
        }
    }

    @Spec
    private CommandSpec command = CommandSpec.create();

    @Parameters(paramLabel = "SHELL", description = "One of ${COMPLETION-CANDIDATES}.")
    private Shell shell = Shell.BASH;

    @Override
    public void run() {
        System.out.print(script(shell, command.root()));
    }

    static String script(Shell shell, CommandSpec root) {
        CommandSpec model = withValues(root);

        return switch (shell) {
            case BASH, ZSH ->
                AutoComplete.bash(root.name(), new CommandLine(model)).replace(NO_FILES, "");
            case FISH -> fish(model, List.of());
        };
    }

    /** Returns a copy with candidate values. On the original, every help text would load the defect list. */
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
        original.subcommands()
                .forEach((name, subcommand) -> copy.addSubcommand(name, withValues(subcommand.getCommandSpec())));
        return copy;
    }

    private static Optional<Iterable<String>> values(ArgSpec argument) {
        if (argument.completionCandidates() != null) {
            return Optional.of(argument.completionCandidates());
        }
        List<String> candidates = switch (argument.paramLabel()) {
            case "SCENARIO" -> ScenarioLibrary.names();
            case "RUN", "HISTORY", "RUN|HISTORY" -> argument.isPositional() ? List.of("latest") : List.of();
            case "DEFECT" ->
                DefectCatalogue.ofBuiltInBroker().defects().stream()
                        .map(PlantedDefect::id)
                        .toList();
            case "ANOMALY", "ANOMALY[:I]" -> AnomalyNames.all();
            case "TARGET" -> List.of("kafka", BuiltInBroker.NAME);
            case "RUNTIME" -> Runtimes.names();
            case "SUBJECT" ->
                Arrays.stream(ListCommand.Subject.values())
                        .map(YamlValue::keyword)
                        .toList();
            default -> List.of();
        };
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates);
    }

    /** Generates the script for fish, which picocli does not support. {@code path} lists the enclosing subcommands. */
    private static String fish(CommandSpec spec, List<String> path) {
        // Matches the words typed so far, without options. A command with subcommands matches only until one is typed.
        String pattern = "^\\S+" + (path.isEmpty() ? "" : " " + String.join(" ", path))
                + (spec.subcommands().isEmpty()
                        ? "( |$)"
                        : "(?! (" + String.join("|", spec.subcommands().keySet()) + ")( |$))( |$)");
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
                    .append(fishDescription(option.description()));
        }
        spec.positionalParameters().stream()
                .filter(parameter -> parameter.completionCandidates() != null)
                .forEach(parameter -> script.append(start + fishValues(parameter) + "\n"));
        spec.subcommands().forEach((name, subcommand) -> {
            List<String> longer = new ArrayList<>(path);
            longer.add(name);
            script.append(start + (spec.positionalParameters().isEmpty() ? " -f" : "") + " -a " + name
                    + fishDescription(subcommand.getCommandSpec().usageMessage().description()));
            script.append(fish(subcommand.getCommandSpec(), longer));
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

    private static String fishDescription(String[] description) {
        return " -d "
                + quoted(ListCommand.firstSentence(String.join(" ", description).replace("%n", " "))) + "\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }
}
