package io.sunder.testkit.cli;

import io.sunder.harness.cli.Main;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** What every command says of itself. */
class HelpTest {
    static Stream<CommandSpec> commands() {
        return withThoseBelow(Main.commandLine());
    }

    private static Stream<CommandSpec> withThoseBelow(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(HelpTest::withThoseBelow));
    }

    /** The list of commands shows the first line alone; cut in the middle of a sentence it says nothing. */
    @ParameterizedTest
    @MethodSource("commands")
    void isListedWithAWholeSentence(CommandSpec command) {
        UsageMessageSpec usage = command.usageMessage();
        String listed = (usage.header().length > 0 ? usage.header() : usage.description())[0];

        assertTrue(listed.matches("[A-Z].*\\."), listed);
    }

    @Test
    void aCampaignOffersNoSingleSeed() {
        Map<String, CommandLine> commands = Main.commandLine().getSubcommands();

        assertTrue(commands.get("run").getUsageMessage().contains("--seed=N"));
        assertFalse(commands.get("campaign").getUsageMessage().contains("--seed="));
    }

    /** Picocli takes all texts for format strings: a lone percent sign puts a warning above the help. */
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

    /** Words that a newcomer did not understand. */
    @ParameterizedTest
    @MethodSource("commands")
    void usesPlainWords(CommandSpec command) {
        String help = command.commandLine().getUsageMessage().replaceAll("\\s+", " ");

        for (String word : List.of("anew", "gravest", "in good order", "broken off", "yardstick", "any published")) {
            assertFalse(help.contains(word), word + " in " + help);
        }
    }
}
