package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.report.HtmlTemplates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Types the commands of the tutorial. Each line that it quotes must be printed, apart from its numbers. */
@Isolated("beside another cluster on two processors, shrinking takes several times as long")
class TutorialIT {
    private static final Pattern BLOCK = Pattern.compile("^```(\\w*)\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);
    private static final Pattern NUMBER = Pattern.compile("\\d+([.,]\\d+)*");

    @TempDir
    private Path folder;

    @Test
    @Tag("search")
    void onProcesses() throws Exception {
        follow("process");
    }

    @Test
    @Tag("docker")
    void inContainers() throws Exception {
        follow("docker");
    }

    private void follow(String runtime) throws IOException, InterruptedException {
        String java = SunderProcess.command(List.of()).stream()
                .map(HtmlTemplates::shellQuote)
                .collect(Collectors.joining(" "));
        Path launcher =
                Files.writeString(folder.resolve("sunder"), "#!/bin/sh\nBROWSER=true exec " + java + " \"$@\"\n");
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
        String tutorial = Files.readString(Path.of("../../docs/quickstart.md"));
        String output = "";
        int quotes = 0;
        for (MatchResult block : BLOCK.matcher(tutorial).results().toList()) {
            if (block.group(1).equals("sh")) {
                output = execute(block.group(2).replace("--runtime docker", "--runtime " + runtime));
            } else if (block.group(1).isEmpty()) { // a block of "text" is a picture
                quotes++;
                for (String quoted : block.group(2)
                        .lines()
                        .filter(line -> !line.equals("..."))
                        .toList()) {
                    assertThat(withoutNumbers(output))
                            .as(output)
                            .contains(withoutNumbers(quoted.replaceFirst(" \\.\\.\\.$", "")));
                }
            }
        }
        assertThat(quotes).isGreaterThanOrEqualTo(4);
    }

    private String execute(String commands) throws IOException, InterruptedException {
        Path log = folder.resolve("output.txt");
        Process shell = new ProcessBuilder("/bin/sh", "-c", commands)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(shell.waitFor(15, TimeUnit.MINUTES)).as(commands).isTrue();
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
        }
        String output = Files.readString(log);
        System.out.println(commands + output);
        assertThat(shell.exitValue()).as(commands + output).isIn(ExitCode.VALID, ExitCode.INVALID);
        return output;
    }

    private static String withoutNumbers(String text) {
        return NUMBER.matcher(text).replaceAll("0").replaceAll("\\s+", " ");
    }
}
