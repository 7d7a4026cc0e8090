package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.Main;
import io.sunder.simulator.SimulatorJdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParseResult;

/** Tests the text of the templates in {@code docs/ci}, and of the image in which they run. */
class CiTemplatesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            harness/distribution/Dockerfile | ARG BASE=eclipse-temurin:%d-jdk
            docs/ci/gitlab-ci.yml      | SUNDER_JOB_IMAGE: maven:3-eclipse-temurin-%d
            docs/ci/gitlab-shards.yml  | SUNDER_JOB_IMAGE: maven:3-eclipse-temurin-%d
            docs/ci/gitlab-hunt.yml    | SUNDER_JOB_IMAGE: maven:3-eclipse-temurin-%d
            docs/ci/github-hunt.yml    | java-version: %d
            docs/ci/github-matrix.yml  | java-version: %d
            docs/ci/github-actions.yml | java-version: %d
            """)
    void theJdkOfTheSimulatorIsInstalled(String file, String line) throws IOException {
        assertThat(text(file).replace(" | ", " ")).contains(line.replace("%d", Integer.toString(SimulatorJdk.FEATURE)));
    }

    @ParameterizedTest
    @CsvSource({
        "github-matrix.yml, github-matrix.yml",
        "gitlab-shards.yml, gitlab-shards.yml",
        "kubernetes-job.yml, kubernetes-merge.yml"
    })
    void eachShardRunsTheStandardSuiteAndIsMerged(String shards, String merge) throws IOException {
        ParseResult run = parse("run", text("docs/ci/" + shards));
        ParseResult merging = parse("merge", text("docs/ci/" + merge));

        assertThat(run.matchedOption("--suite").originalStringValues()).containsExactly("standard");
        assertThat(run.hasMatchedOption("--target")).isFalse();
        assertThat(run.hasMatchedOption("--shard")).isTrue();
        assertThat(merging.hasMatchedOption("--baseline")).isFalse();
        assertThat(merging.matchedPositional(0).originalStringValues())
                .containsExactly(run.matchedOption("--folder")
                        .originalStringValues()
                        .get(0)
                        .replace("/1", "/*"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "github-actions.yml",
                "gitlab-ci.yml",
                "github-matrix.yml",
                "gitlab-shards.yml",
                "kubernetes-job.yml",
                "kubernetes-job-s3.yml"
            })
    void aTemplateBeginsWithTheStandardSuiteAndAcceptsNoFinding(String file) throws IOException {
        assertThat(text("docs/ci/" + file))
                .containsPattern("(?i)suite:? standard")
                .doesNotContain("hunt")
                .doesNotContainIgnoringCase("baseline");
    }

    /** Parses the first such command of a template, with the value 1 for each variable. */
    private static ParseResult parse(String command, String template) {
        Matcher work = Pattern.compile("WORK(?: value)?: (.*?) (?:resources|jobs|\\.sunder-sharded):")
                .matcher(template);
        String script = work.find() ? template.replace("$WORK", work.group(1)) : template;
        script = script.replaceAll("\\$\\{+[^}]*}+", "1");
        Matcher line = Pattern.compile(
                        "sunder\"? (" + command + "(?: [^-\\s]\\S*)?(?: --\\S+(?: [^-\\s\\]][^\\s\\]]*)?)+)")
                .matcher(script);
        assertThat(line.find()).as("the command %s", command).isTrue();
        List<String> words = List.of(
                line.group(1).replace("\"", "").replaceAll("\\$\\w+", "1").split(" ", -1));
        return Main.commandLine().parseArgs(words.toArray(String[]::new)).subcommand();
    }

    /** Returns a file as one line, without comments. */
    private static String text(String file) throws IOException {
        return Files.readString(Path.of("../..", file)).replaceAll("#.*", "").replaceAll("\\s+", " ");
    }
}
