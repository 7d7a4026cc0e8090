package io.sunder.harness.cli.option;

import io.sunder.histories.history.Suggestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Suggests commands for a word that is not accepted. Picocli's own suggestions do not search subcommands. */
public final class SimilarCommands {
    /** Words for what a command does, which its name does not resemble. */
    private static final Map<String, String> SYNONYMS = Map.of("campaign", "run");

    private SimilarCommands() {}

    /**
     * Returns the qualified names of the commands, at any depth, whose name is nearest to a word; empty if none is
     * near. An option yields only a command of exactly its name.
     */
    public static List<String> to(String typed, CommandSpec root) {
        List<CommandSpec> commands = descendants(root).toList();
        Optional<String> nearest = typed.startsWith("-")
                ? Optional.of(typed.replaceFirst("^-+", ""))
                : Suggestion.nearest(
                        SYNONYMS.getOrDefault(typed, typed),
                        commands.stream().map(CommandSpec::name).toList());
        return commands.stream()
                .filter(command -> nearest.filter(command.name()::equals).isPresent())
                .map(CommandSpec::qualifiedName)
                .toList();
    }

    private static Stream<CommandSpec> descendants(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .flatMap(command -> Stream.concat(Stream.of(command), descendants(command)));
    }
}
