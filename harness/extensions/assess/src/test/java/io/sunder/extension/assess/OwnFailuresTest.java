package io.sunder.extension.assess;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.cli.Main;
import io.sunder.harness.error.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A failure that the user has written is never left out silently. */
class OwnFailuresTest {
    @TempDir
    private Path folder;

    private AssessCommand assessOneBroker(String... failures) throws IOException {
        Path broker = Files.writeString(folder.resolve("server.properties"), "default.replication.factor=1\n");
        List<String> arguments = new ArrayList<>(List.of(
                "assess",
                broker.toString(),
                "--brokers=1",
                "--runtime=process",
                "--quiet",
                "--folder=" + folder.resolve("out")));
        for (String failure : failures) {
            arguments.add("--failure=" + Files.writeString(Files.createTempFile(folder, "failure", ".yaml"), failure));
        }
        return Main.commandLine()
                .parseArgs(arguments.toArray(String[]::new))
                .subcommand()
                .commandSpec()
                .commandLine()
                .getCommand();
    }

    @Test
    void aFailureThatDoesNotApplyIsRefused() throws IOException {
        AssessCommand command = assessOneBroker("{name: mine, faults: [{at: 5s, kill: follower(orders-0)}]}");

        assertThatThrownBy(command::call)
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("mine does not apply");
    }

    @Test
    void twoFailuresWithOneNameAreRefused() throws IOException {
        AssessCommand command = assessOneBroker(
                "{name: mine, faults: [{at: 5s, kill: leader(orders-0)}]}",
                "{name: mine, faults: [{at: 5s, stop: leader(orders-0)}]}");

        assertThatThrownBy(command::call).isInstanceOf(UsageException.class).hasMessageContaining("the name mine");
    }
}
