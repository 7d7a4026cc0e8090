package io.sunder.harness.io.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.io.console.ClusterProgress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetches a jar that only a repository in a directory has. */
class MavenSettingsTest {
    private static final String JAR = "org/apache/kafka/kafka-storage/3.99.0/kafka-storage-3.99.0-test.jar";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeRepositoryAndSettings() throws IOException {
        String url = "<url>" + directory.resolve("remote").toUri() + "</url>";
        write("remote/" + JAR, "jar");
        write("empty.xml", "<settings/>");
        write(
                "maven/conf/settings.xml",
                "<settings><mirrors><mirror><id>m</id><mirrorOf>*</mirrorOf>" + url + "</mirror></mirrors></settings>");
        write(
                "profile.xml",
                "<settings><profiles><profile><id>company</id><repositories><repository><id>central</id>" + url
                        + "</repository></repositories></profile></profiles></settings>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-B -s @/maven/conf/settings.xml -ntp",
                "--show-version --settings=@/maven/conf/settings.xml",
                "-s@/empty.xml -gs @/maven/conf/settings.xml",
                "--settings @/profile.xml -P!other,company"
            })
    void theArgumentsSelectTheRepository(String arguments) {
        assertThat(fetch(arguments, "")).containsExactly(directory.resolve("local/" + JAR));
    }

    @Test
    void theSettingsOfTheMavenOnThePathApply() throws IOException {
        Files.createSymbolicLink(directory.resolve("mvn"), write("maven/bin/mvn", ""));

        assertThat(fetch("-s @/empty.xml -Dmaven.repo.local=@/other", directory.toString()))
                .containsExactly(directory.resolve("other/" + JAR));
    }

    @Test
    void offlineModeAndMissingSettingsAreReported() {
        assertThatThrownBy(() -> fetch("-o -s @/maven/conf/settings.xml", "")).hasMessageContaining("offline");
        assertThatThrownBy(() -> fetch("-s @/none.xml", "")).hasMessageContainingAll("MAVEN_ARGS", "none.xml");
    }

    private List<Path> fetch(String arguments, String path) {
        Map<String, String> environment = Map.of(
                "MAVEN_ARGS",
                arguments.replace("@", directory.toString()),
                "MAVEN_OPTS",
                "-server -Dmaven.repo.local=" + directory.resolve("local"),
                "PATH",
                path);
        return new MavenClassPath("3.99.0", ClusterProgress.silent(), MavenSettings.of(environment))
                .resolveRemoteStore();
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return Files.writeString(directory.resolve(name), text);
    }
}
