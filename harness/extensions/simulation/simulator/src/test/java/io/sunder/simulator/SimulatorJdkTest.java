package io.sunder.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimulatorJdkTest {
    @TempDir
    private Path directory;

    private Path install(String name, String version) throws IOException {
        Path home = directory.resolve(name);
        Files.createDirectories(home.resolve("bin"));
        Files.createFile(
                home.resolve("bin/java"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"25\"\nJAVA_VERSION=\"" + version + "\"\n");
        return home.toRealPath();
    }

    private Optional<Path> find(Map<String, String> environment, Path running) {
        return SimulatorJdk.find(environment, running, List.of(directory.resolve("absent"), directory.resolve("jvm")))
                .map(SimulatorJdk::home);
    }

    @Test
    void prefersTheRunningJdkThenTheEnvironmentThenTheInstalledOnes() throws IOException {
        Path old = install("jvm/z", "17.0.25");
        Path installed = install("jvm/a", "25");
        Path named = install("named", "25.0.1");
        Path running = install("running", "25-ea");

        assertThat(find(Map.of("JAVA_HOME", named.toString()), running)).contains(running);
        assertThat(find(Map.of("JAVA_HOME", named.toString()), old)).contains(named);
        assertThat(find(Map.of("JAVA_HOME", old.toString()), old)).contains(installed);
    }

    @Test
    void acceptsOnlyACompleteJdkOfTheSupportedRelease() throws IOException {
        install("jvm/newer", "26");
        install("jvm/prefix", "250.1");
        Files.delete(install("jvm/incomplete", "25").resolve("bin/java"));

        assertThat(find(Map.of(), directory)).isEmpty();
    }

    @Test
    void aChosenJdkIsNeverReplacedByAnother() throws IOException {
        Path running = install("jvm/running", "25");
        Path chosen = install("chosen", "25.0.2");

        assertThat(find(Map.of(SimulatorJdk.HOME_VARIABLE, chosen.toString()), running))
                .contains(chosen);
        assertThat(find(Map.of(SimulatorJdk.HOME_VARIABLE, install("old", "21").toString()), running))
                .isEmpty();
    }
}
