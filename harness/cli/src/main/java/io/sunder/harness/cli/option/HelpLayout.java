package io.sunder.harness.cli.option;

import io.sunder.harness.io.console.WordWrap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out help texts. Picocli's own layout breaks lines inside words such as {@code history.jsonl}. */
public final class HelpLayout {
    private static final int NAME_WIDTH = 26;

    private HelpLayout() {}

    /** Applies the layout to a command and all its subcommands. */
    public static void install(CommandLine root) {
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(root.getHelpSectionMap());
        sections.put(
                UsageMessageSpec.SECTION_KEY_DESCRIPTION,
                help -> paragraphs(help, usage(help).description()));
        sections.put(UsageMessageSpec.SECTION_KEY_PARAMETER_LIST, HelpLayout::parameters);
        sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
        sections.put(
                UsageMessageSpec.SECTION_KEY_FOOTER,
                help -> paragraphs(help, usage(help).footer()));
        root.setHelpSectionMap(sections);
    }

    private static UsageMessageSpec usage(Help help) {
        return help.commandSpec().usageMessage();
    }

    /** Joins the lines of each sentence, and wraps them. An indented line, such as an example, stays on its own. */
    private static String paragraphs(Help help, String[] source) {
        List<String> joined = new ArrayList<>();
        for (String line : source) {
            int last = joined.size() - 1;
            if (last >= 0 && joined.get(last).matches("\\S.*[^.:]") && !line.isBlank()) {
                joined.set(last, joined.get(last) + " " + line.strip());
            } else {
                joined.add(line);
            }
        }
        return joined.stream()
                .map(line -> wrap(help, line, line.startsWith(" ") ? 6 : 0))
                .collect(Collectors.joining());
    }

    private static String parameters(Help help) {
        return help.commandSpec().positionalParameters().stream()
                .filter(parameter -> !parameter.hidden())
                .map(parameter -> row(help, "      " + parameter.paramLabel(), parameter))
                .collect(Collectors.joining());
    }

    private static String options(Help help) {
        List<OptionSpec> general = new ArrayList<>(help.commandSpec().options());
        StringBuilder groups = new StringBuilder();
        for (OptionGroup group : OptionGroup.of(help.commandSpec())) {
            List<OptionSpec> own = group.optionsIn(help.commandSpec());
            general.removeAll(own);
            groups.append("\nOnly for " + group.form() + ":\n").append(rows(help, own));
        }
        return rows(help, general) + groups;
    }

    private static String rows(Help help, List<OptionSpec> options) {
        return options.stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .map(option -> row(help, name(option), option))
                .collect(Collectors.joining());
    }

    private static String name(OptionSpec option) {
        return (option.names().length > 1 ? "  " + option.shortestName() + ", " : "      ")
                + option.longestName()
                + (option.arity().max() > 0 ? "=" + option.paramLabel() : "");
    }

    private static String row(Help help, String name, ArgSpec argument) {
        String description = String.join(" ", argument.description());
        return name.length() + 2 > NAME_WIDTH
                ? name + "\n" + wrap(help, " ".repeat(NAME_WIDTH) + description, NAME_WIDTH)
                : wrap(help, name + " ".repeat(NAME_WIDTH - name.length()) + description, NAME_WIDTH);
    }

    /** Help texts are format strings for picocli, so a percent sign is doubled in them. */
    private static String wrap(Help help, String text, int indent) {
        return WordWrap.lines(text.replace("%%", "%"), usage(help).width(), indent).stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }
}
