package io.sunder.harness.cli.setup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sunder.harness.cli.Main;
import io.sunder.harness.cli.setup.CompletionCommand.Shell;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the completion scripts in real shells. */
@Tag("ci")
class CompletionTest {
    /** The text before the bar is typed, and Tab must add the text after it. */
    private static final List<String> LINES = List.of(
            "sunder shr|ink",
            "sunder bro|ker",
            "sunder setup im|ages",
            "sunder run quick|start",
            "sunder run --time|-limit",
            "sunder run --seed 7 quick|start",
            "sunder run defect-kip-101 --defect KIP-1|01",
            "sunder run --nemesis ki|ll",
            "sunder run quickstart isr-|flapping",
            "sunder check lat|est",
            "sunder check my-h|istory.jsonl",
            "sunder run --compare my-h|istory.jsonl",
            "sunder explain slice --anom|aly",
            "sunder list def|ects",
            "sunder setup completion f|ish");

    /** An interactive bash completes lines even from a pipe. setsid detaches it from the developer's terminal. */
    private static final String BASH = """
            { echo 'source ./script; sunder() { echo sunder "$@" >>completed; }'; printf '%s\\t\\n' "$@"; } | $(command -v setsid) bash --norc -i
            """;

    private static final String ZSH = """
            zmodload zsh/zpty
            zpty shell zsh -f -i
            zpty -w shell 'autoload -U compinit; compinit -u; source ./script; sunder() { echo sunder "$@" >>completed; echo OV""ER; }; echo OV""ER'
            zpty -r shell seen '*OVER*'
            for line in "$@"; do
                zpty -w shell "$line"$'\\t'
                zpty -r shell seen '*OVER*'
            done
            zpty -d shell
            """;

    private static final String FISH = """
            source ./script
            for line in $argv
                echo (string replace -r ' \\S*$' '' -- $line) (complete -C $line | string split -f 1 \\t)[1] >>completed
            end
            """;

    @ParameterizedTest
    @EnumSource
    void tabCompletesCommandsOptionsNamesAndFiles(Shell shell, @TempDir Path folder) throws Exception {
        assumeTrue(shell == Shell.BASH || isOnPath(shell), shell + " is not on the PATH");
        Files.writeString(
                folder.resolve("script"),
                CompletionCommand.script(shell, Main.commandLine().getCommandSpec()));
        Files.writeString(folder.resolve("my-history.jsonl"), "");
        Files.writeString(
                folder.resolve("typist"),
                switch (shell) {
                    case BASH -> BASH;
                    case ZSH -> ZSH;
                    case FISH -> FISH;
                });
        List<String> command = new ArrayList<>(List.of(shell.toString(), "typist"));
        LINES.forEach(line -> command.add(line.substring(0, line.indexOf('|'))));
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("HOME", folder.toString());
        builder.environment().put("TERM", "xterm");

        Process process = builder.start();
        try {
            assertTrue(process.waitFor(60, TimeUnit.SECONDS), shell + " did not end");
        } finally {
            process.destroyForcibly();
        }

        assertEquals(
                LINES.stream().map(line -> line.replace("|", "")).toList(),
                Files.readAllLines(folder.resolve("completed")),
                Files.readString(output));
    }

    private static boolean isOnPath(Shell shell) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(place -> Files.isExecutable(Path.of(place, shell.toString())));
    }
}
