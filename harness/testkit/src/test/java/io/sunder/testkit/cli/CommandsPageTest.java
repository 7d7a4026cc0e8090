package io.sunder.testkit.cli;

import static io.sunder.testkit.cli.ReferencePagesTest.assertSection;
import static io.sunder.testkit.cli.ReferencePagesTest.row;
import static io.sunder.testkit.cli.ReferencePagesTest.table;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.Main;
import io.sunder.harness.cli.option.OptionGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the page of commands from their help, as {@link ReferencePagesTest} does for the other pages. */
class CommandsPageTest {
    private static final String PAGE = "reference/commands.md";

    /** The test kit's commands are not released. */
    private static final Set<String> OMITTED_COMMANDS = Set.of("help", "selftest", "bench");

    /** Sunder passes these only to its own processes. */
    private static final String INTERNAL_VARIABLES = "SUNDER_(NODE_.*|GUARD|LINKS_TOKEN)";

    /** The command under which each row of an option has appeared first. */
    private final Map<String, String> described = new HashMap<>();

    @Test
    void commandsAreUpToDate() throws IOException {
        StringBuilder text = new StringBuilder();
        describeSubcommands(Main.commandLine(), text);
        assertSection(PAGE, "commands", text.toString());
    }

    @Test
    void thePageHasExactlyTheVariablesOfTheCode() throws IOException {
        Set<String> used = variables("\\$\\{(SUNDER_\\w+)", Path.of("../../sunder"));
        for (Path file : PrintedCommandsTest.files("glob:**/{harness,workloads}/**main/java/**.java")) {
            used.addAll(variables("\"(SUNDER_\\w*[A-Z])\"", file));
        }
        used.removeIf(name -> name.matches(INTERNAL_VARIABLES));

        assertThat(variables("`(SUNDER_\\w+)`", Path.of("../../docs", PAGE))).isEqualTo(used);
    }

    private static Set<String> variables(String regex, Path file) throws IOException {
        return new TreeSet<>(Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map(found -> found.group(1))
                .toList());
    }

    private void describeSubcommands(CommandLine parent, StringBuilder text) {
        parent.getSubcommands().forEach((name, command) -> {
            if (!OMITTED_COMMANDS.contains(name)
                    && !command.getCommandSpec().usageMessage().hidden()) {
                describe(command.getCommandSpec(), text);
                describeSubcommands(command, text);
            }
        });
    }

    private void describe(CommandSpec command, StringBuilder text) {
        String name = command.qualifiedName();
        text.append(
                "### %s\n\n%s\n\n".formatted(name, prose(command.usageMessage().description()[0])));
        Map<ArgSpec, String> forms = new HashMap<>();
        for (OptionGroup group : OptionGroup.of(command)) {
            group.optionsIn(command).forEach(option -> forms.put(option, "Only for " + group.form()));
        }
        arguments(command)
                .collect(groupingBy(argument -> forms.getOrDefault(argument, "Argument"), TreeMap::new, toList()))
                .forEach((head, arguments) -> text.append(table(head + " | Meaning", rows(name, arguments)) + "\n"));
    }

    /** Describes an option once, and links to that description from the other commands that have it. */
    private Stream<String> rows(String command, List<ArgSpec> arguments) {
        List<String> rows = new ArrayList<>();
        Map<String, List<String>> shared = new LinkedHashMap<>();
        for (ArgSpec argument : arguments) {
            String row = row("`" + syntax(argument) + "`", prose(String.join(" ", argument.description())));
            String first = described.putIfAbsent(row, command);
            if (first != null && argument instanceof OptionSpec option) {
                shared.computeIfAbsent(first, _ -> new ArrayList<>()).add("`" + option.longestName() + "`");
            } else {
                rows.add(row);
            }
        }
        shared.forEach((first, names) -> rows.add(
                row(String.join(", ", names), "As for [`%s`](#%s).".formatted(first, first.replace(' ', '-')))));
        return rows.stream();
    }

    private static Stream<ArgSpec> arguments(CommandSpec command) {
        Stream<OptionSpec> options = command.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp() && !option.inherited())
                .sorted(Comparator.comparing(OptionSpec::longestName));
        return Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden());
    }

    private static String syntax(ArgSpec argument) {
        return argument instanceof OptionSpec option
                ? String.join(", ", option.names()) + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
                : argument.paramLabel();
    }

    /** Undoes picocli's escapes, and escapes what Markdown would take for markup. */
    private static String prose(String help) {
        return help.replace("%%", "%")
                .replaceAll("\\s+", " ")
                .replace("<", "&lt;")
                .replaceAll("[*$\\[]", "\\\\$0");
    }
}
