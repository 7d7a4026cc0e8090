package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** The options that describe a log, on the files of the guide. */
@ResourceLock(Resources.SYSTEM_OUT)
class OtherLogsTest {
    @TempDir
    private Path folder;

    private String guide = "";

    @BeforeEach
    void writeTheFilesOfTheGuide() throws IOException {
        String page = Files.readString(Path.of("../../docs/check-a-history.md"));
        guide = page.substring(page.indexOf("## From any other log"));
        Files.writeString(folder.resolve("sent.csv"), find("```csv\\n(.*?)```", guide));
        Files.writeString(folder.resolve("consumer.log"), find("```text\\n(.*?)```", guide));
    }

    @Test
    void theExampleFindsItsLossInEveryCommand() {
        String options = find("```sh\\n\\./sunder check (.*?)```", guide)
                .replace("sent.csv", "~sent.csv")
                .replace("consumer.log", "~consumer.log");
        String result = find("`(INVALID.*?)`", guide);

        Invocation checked = sunder("check " + options);
        checked.expect(ExitCode.INVALID, result, "value 4", "1 line(s) with the outcome 'timeout'");
        assertThat(sunder("explain " + find("sunder explain ([^\\n]*)", checked.output()))
                        .output())
                .contains("value 4");
        sunder("import -o ~h.jsonl " + options).expect(ExitCode.VALID);
        sunder("check ~h.jsonl").expect(ExitCode.INVALID, result);
    }

    @Test
    void anUnknownFileShowsOptionsThatWork() throws IOException {
        Invocation refused = sunder("check ~sent.csv");
        refused.expect(ExitCode.USAGE, "the columns id, status, t_ms, partition, offset");
        Files.writeString(folder.resolve("read.txt"), "1\n3\n4\n");

        sunder("check --read-back ~read.txt "
                        + find("as in (--acknowledged\\s+\\S+\\s+--fields\\s+[^;]+)", refused.output()))
                .expect(ExitCode.VALID, "none of 3");
    }

    @Test
    void anOptionDescribesTheFileBeforeIt() {
        sunder("check --fields value=id --acknowledged ~sent.csv").expect(ExitCode.USAGE, "the file before it");
        sunder("check --acknowledged ~sent.csv --fields value=id --fields offset")
                .expect(ExitCode.USAGE, "once");
        sunder("check --acknowledged ~sent.csv --pattern (?<value>").expect(ExitCode.USAGE, "regular expression");
    }

    private Invocation sunder(String line) {
        List<String> words = Pattern.compile("'([^']*)'|\\S+")
                .matcher(line)
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .filter(word -> !word.equals("\\"))
                .toList();
        return Invocation.of(folder, words);
    }

    private static String find(String regex, String text) {
        Matcher found = Pattern.compile(regex, Pattern.DOTALL).matcher(text);
        assertThat(found.find()).as(text).isTrue();
        return found.group(1);
    }
}
