package io.sunder.testkit.product;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the scripts of {@code docs/ci} in a checkout whose launcher prints its Maven and its arguments. */
class CiScriptsTest {
    /** Asked for an artifact, it delivers an archive with a Maven 3.10. */
    private static final String OLD_MAVEN = """
            [ "$2" != --version ] || { echo 'Apache Maven 3.9.15 (abc)'; exit; }
            echo fetching
            name=apache-maven-$(echo "$*" | sed 's/.*apache-maven:\\([0-9.]*\\):tar.gz:bin.*/\\1/')
            mkdir -p "$name/bin"
            echo 'echo Apache Maven 3.10.0' >"$name/bin/mvn"
            chmod +x "$name/bin/mvn"
            tar -czf maven.tar.gz "$name"
            rm -r "$name"
            """;

    @TempDir
    Path home;

    @BeforeEach
    void createCheckout() throws IOException {
        Files.createDirectories(home.resolve("docs/ci"));
        Files.createDirectories(home.resolve("bin"));
        Files.createFile(home.resolve("pom.xml"));
        for (String script : new String[] {"docs/ci/nightly", "docs/ci/maven"}) {
            Files.copy(Path.of("../..", script), home.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        script("sunder", "mvn -B --version; echo \"sunder $*\"");
        script("bin/mvn", "echo 'Apache Maven 3.11.0'");
    }

    @Test
    void anOldMavenFetchesItsSuccessorOnce() throws Exception {
        assertThat(nightly("", "hunt")).contains("Maven 3.11.0", "exit 0");

        script("bin/mvn", OLD_MAVEN);
        assertThat(nightly("", "hunt")).contains("fetching", "Maven 3.10.0", "exit 0");
        assertThat(nightly("", "hunt")).contains("Maven 3.10.0").doesNotContain("fetching");
    }

    @Test
    void aFailedDownloadIsNoVerdict() throws Exception {
        script("bin/mvn", OLD_MAVEN.replace("echo fetching", "exit 1"));

        assertThat(nightly("", "hunt")).contains("exit 255").doesNotContain("sunder hunt");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            SUNDER_SUITE=standard                          | run  | 0   | run --suite standard --trust --seeds (\\d+)\\.\\.\\1\\s
            SUNDER_SUITE=standard SUNDER_FROM='a b'        | run  | 0   | run --suite standard --from a --from b --trust
            SUNDER_SUITE=standard SUNDER_SCENARIOS=docs    | run  | 0   | run docs/ --suite standard
            SUNDER_SUITE=standard SUNDER_SCENARIOS=missing | run  | 254 | has no 'missing'
            SUNDER_SUITE= SUNDER_FROM=a                    | run  | 254 | has no 'scenarios'
            SUNDER_FROM=a                                  | hunt | 254 | a hunt takes neither
            """)
    void theVariablesChooseTheWork(String variables, String command, int code, String output) throws Exception {
        assertThat(nightly(variables, command)).containsPattern(output).endsWith("exit " + code + "\n");
    }

    private void script(String name, String text) throws IOException {
        assertThat(Files.writeString(home.resolve(name), "#!/bin/sh\n" + text)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
    }

    private String nightly(String variables, String command) throws IOException, InterruptedException {
        String line = "env -i \"PATH=$PWD/bin:$PATH\" \"HOME=$PWD\" %s docs/ci/nightly %s; echo exit $?";
        Process shell = new ProcessBuilder("sh", "-c", line.formatted(variables, command))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        shell.waitFor();
        return output;
    }
}
