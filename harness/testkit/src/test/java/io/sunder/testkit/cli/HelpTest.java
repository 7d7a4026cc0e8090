package io.sunder.testkit.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cli.Main;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Tests the help texts of all commands. */
class HelpTest {
    static Stream<CommandSpec> commands() {
        return withSubcommands(Main.commandLine());
    }

    private static Stream<CommandSpec> withSubcommands(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(HelpTest::withSubcommands));
    }

    /** The command list shows only the first line of a description, so that line must be a complete sentence. */
    @ParameterizedTest
    @MethodSource("commands")
    void isListedWithACompleteSentence(CommandSpec command) {
        UsageMessageSpec usage = command.usageMessage();
        String listed = (usage.header().length > 0 ? usage.header() : usage.description())[0];

        assertTrue(listed.matches("[A-Z].*\\."), listed);
    }

    @Test
    void theMainHelpListsCommandsInGroupsAndFitsATerminal() {
        String help = Main.commandLine().getUsageMessage();
        assertThat(help)
                .containsSubsequence(
                        "every night",
                        "  sunder run scenarios/",
                        "Reproduce a bug",
                        "Analyse a saved history",
                        "  sunder check ",
                        "  --debug",
                        "Run:",
                        "  run ",
                        "  shrink ",
                        "  broker ",
                        "Analyse:",
                        "  check ",
                        "Set up:",
                        "Extensions:",
                        "  hunt ");
        assertThat(help.lines()).allMatch(line -> line.length() <= 80);
        assertThat(Main.commandLine().getSubcommands().keySet())
                .allMatch(name -> help.contains("\n  " + name + " ") || help.contains("'sunder " + name));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void breaksNoWordAtEightyColumns(CommandSpec command) {
        UsageMessageSpec usage = command.usageMessage().autoWidth(false).width(80);
        String help = command.commandLine().getUsageMessage();
        Stream<String[]> texts = Stream.concat(
                Stream.of(usage.description(), usage.footer()),
                command.args().stream().filter(argument -> !argument.hidden()).map(ArgSpec::description));

        assertThat(help.lines()).allMatch(line -> line.length() <= 80);
        texts.flatMap(Arrays::stream)
                .forEach(text -> assertThat(help.replaceAll("\\s+", " "))
                        .contains(text.replace("%%", "%").strip().replaceAll("\\s+", " ")));
    }

    /** Options that select the same thing share their label, and must then share their name. */
    @ParameterizedTest
    @CsvSource({
        "PARTITION, --partition",
        "TARGET, --target",
        "RUNTIME, --runtime",
        "K/N, --shard",
        "KEY=VALUE, --property"
    })
    void theSameThingHasTheSameOptionEverywhere(String label, String option) {
        assertThat(commands()
                        .flatMap(command -> command.options().stream())
                        .filter(one -> one.paramLabel().equals(label)))
                .hasSizeGreaterThan(1)
                .allMatch(one -> one.longestName().equals(option));
    }

    @Test
    void theOptionsOfRunAreListedByItsForms() {
        assertThat(Main.commandLine().getSubcommands().get("run").getUsageMessage())
                .containsSubsequence(
                        "  --seed=",
                        "Only for a single run:",
                        "  --debugger=",
                        "  --watch",
                        "Only for a campaign:",
                        "  --jobs=",
                        "  --seeds=");
    }

    /** Picocli treats help texts as format strings, and prints a warning for a lone percent sign. */
    @ParameterizedTest
    @MethodSource("commands")
    void hasNoLonePercentSign(CommandSpec command) {
        UsageMessageSpec usage = command.usageMessage();
        List<String[]> texts = Stream.concat(
                        Stream.of(usage.header(), usage.description(), usage.footer()),
                        command.args().stream().map(ArgSpec::description))
                .toList();

        for (String text : texts.stream().flatMap(Arrays::stream).toList()) {
            assertDoesNotThrow(() -> String.format(Locale.ROOT, text), text);
        }
    }

    /** Rejects words that new users did not understand. */
    @ParameterizedTest
    @MethodSource("commands")
    void usesPlainWords(CommandSpec command) {
        String help = command.commandLine().getUsageMessage().replaceAll("\\s+", " ");

        for (String word : List.of("anew", "gravest", "in good order", "broken off", "yardstick", "any published")) {
            assertFalse(help.contains(word), word + " in " + help);
        }
    }
}
