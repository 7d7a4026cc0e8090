package io.sunder.harness.extension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.error.ScenarioException;
import io.sunder.harness.run.Validation;
import io.sunder.harness.run.plan.RuntimeChoice;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExtensionsTest {
    @TempDir
    private Path directory;

    /** An extension that is named after its class. */
    public abstract static class Named implements Extension {
        @Override
        public String name() {
            return getClass().getSimpleName().toLowerCase(Locale.ROOT);
        }
    }

    public static final class Apple extends Named {}

    public static final class Pear extends Named {}

    public static final class Hunt extends Named {}

    public static final class Simulation extends Named {}

    public static final class OtherApple implements Extension {
        @Override
        public String name() {
            return "apple";
        }
    }

    private List<Extension> load(String... classes) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.write(
                services.resolve(Extension.class.getName()),
                Stream.of(classes)
                        .map(name -> getClass().getName() + "$" + name)
                        .toList());
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            return Extensions.load(loader);
        }
    }

    @Test
    void theBundledOnesComeFirstWhateverTheClassPath() throws IOException {
        assertThat(load("Pear", "Hunt", "Apple", "Simulation"))
                .extracting(Extension::name)
                .containsExactly("simulation", "hunt", "apple", "pear");
    }

    @Test
    void twoExtensionsCannotShareAName() {
        assertThatThrownBy(() -> load("Apple", "OtherApple"))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("'apple'");
    }

    @Test
    void anExtensionThatCannotBeLoadedIsNotSkipped() {
        assertThatThrownBy(() -> load("Apple", "Missing"))
                .isInstanceOf(ClusterException.class)
                .hasMessageContaining("Missing");
    }

    /** The tests of this module run without any extension. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults: [{at: 1s, wipe: 1, restart-after: 1s}]         | fault 'wipe'              | kafka-faults
            faults: [{at: 1s, slow-disk: {node: 1}, for: 1s}]      | fault 'slow-disk'         | simulation
            nemesis: {kinds: [kill, disk]}                         | nemesis 'disk'            | kafka-faults
            workload: {name: application, command: x, reads: in}   | workload 'application'    | applications
            workload: {metadata-rate: 5}                           | setting 'metadata-rate'   | kafka-faults
            properties: {remote.log.storage.system.enable: true}   | storage.system.enable'    | kafka-faults
            """)
    void aScenarioThatNeedsAnExtensionIsRefusedWithItsName(String line, String needed, String extension) {
        String text = "name: s\n" + line;
        assertThatThrownBy(() -> Validation.require(
                        RuntimeChoice.NONE.settings(ScenarioFile.parse("s", text), directory, Duration.ofMinutes(1))))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(needed + " needs the extension " + extension);
    }
}
