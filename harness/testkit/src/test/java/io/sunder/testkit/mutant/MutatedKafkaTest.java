package io.sunder.testkit.mutant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.harness.broker.ApacheKafka;
import io.sunder.harness.broker.Target;
import io.sunder.harness.campaign.runs.DefectCatalogue;
import io.sunder.harness.diagnosis.KnownBug;
import io.sunder.harness.diagnosis.Recognizers;
import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.io.yaml.YamlValue;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MutatedKafkaTest {
    /** The program that the tests mutate. */
    public static final class Log implements LongFunction<String> {
        private final StringBuilder calls = new StringBuilder();
        private long truncatedTo = -1;

        @Override
        public String apply(long offset) {
            if (offset < highWatermark()) {
                truncatedTo = offset;
            }
            flush(offset, 3);
            return truncatedTo + " " + calls + " " + TimeUnit.SECONDS;
        }

        private void flush(long offset, int replicas) {
            calls.append(offset).append('x').append(replicas);
        }

        long highWatermark() {
            return 10;
        }

        long endOffset() {
            return 20;
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: MutatedKafkaTest$Log.flush, skip: true                      |  5 | 5  SECONDS
            at: MutatedKafkaTest$Log.truncatedTo, use: 1, of: 2, skip: true |  5 | -1 5x3 SECONDS
            at: MutatedKafkaTest$Log.highWatermark, returns: 4              |  5 | -1 5x3 SECONDS
            at: TimeUnit.SECONDS, returns: DAYS                             |  5 | 5 5x3 DAYS
            at: MutatedKafkaTest$Log.highWatermark, calls: endOffset        | 15 | 15 15x3 SECONDS
            at: TimeUnit.SECONDS, calls: HOURS                              |  5 | 5 5x3 HOURS
            at: MutatedKafkaTest$Log.flush, argument: 2, passes: 1          |  5 | 5 5x1 SECONDS
            at: MutatedKafkaTest$Log.highWatermark, jump: true              |  5 | -1 5x3 SECONDS
            at: MutatedKafkaTest$Log.highWatermark, jump: false             | 15 | 15 15x3 SECONDS
            """)
    void aChangeAppliesOnlyWhileItsMutantIsOn(String change, long offset, String expected) throws Exception {
        Class<?> mutated = mutate(change);

        assertThat(run(mutated, "other", offset)).isEqualTo(new Log().apply(offset));
        assertThat(run(mutated, "m", offset)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            at: Log.fsync, skip: true                          | has 0 uses of Log.fsync, not 1
            at: MutatedKafkaTest$Log.truncatedTo, skip: true   | has 2 uses of
            at: MutatedKafkaTest$Log.highWatermark, skip: true | does not fit the result type long
            at: MutatedKafkaTest$Log.flush, jump: true         | no conditional jump follows
            at: MutatedKafkaTest$Log.flush                     | exactly one of
            """)
    void refusesAMutantThatDoesNotFitExactly(String change, String message) {
        assertThatThrownBy(() -> mutate(change)).hasMessageContaining(message);
    }

    @Test
    void aNodeRefusesAnUnknownMutant() {
        assertThatThrownBy(() -> switchOn("typo")).hasMessageContaining("a mutant that this build lacks");
    }

    @Test
    void everyMutantFitsTheReleaseAndPassesTheVerifier() throws Exception {
        ApacheKafka.Home build = (ApacheKafka.Home) Target.parse(
                DefectCatalogue.targetWith(List.of(Mutant.TUNING.get(0).name())));
        List<URL> jars = new ArrayList<>();
        for (Path jar : ApacheKafka.jarsIn(build.directory().resolve("libs"))) {
            jars.add(jar.toUri().toURL());
        }

        assertThat(build.expectedVersion()).contains(MutatedKafka.VERSION);
        try (URLClassLoader kafka =
                new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (Mutant mutant : Mutant.all()) {
                // Listing the methods links the class, which verifies it.
                assertThat(kafka.loadClass(mutant.site().type()).getDeclaredMethods())
                        .anyMatch(method -> method.getName()
                                .equals("mutant$" + mutant.name().replace('-', '_')));
            }
        }
    }

    @Test
    void aDamagedBuildIsWrittenAgain(@TempDir Path parent) throws IOException {
        List<Path> jars =
                new ApacheKafka.Release(MutatedKafka.VERSION).jars(CacheDirectory.find(), ClusterProgress.silent());
        Path server =
                MutatedKafka.build(jars, List.of(), parent).resolve("libs/kafka_2.13-" + MutatedKafka.VERSION + ".jar");
        Files.write(server, new byte[0]);

        assertThat(new ApacheKafka.Home(MutatedKafka.build(jars, List.of(), parent)).mayPlantDefects())
                .isTrue();
    }

    /** {@link MutantsIT} then shows that the damage of such a mutant does not pass as the bug. */
    @Test
    void everyRecognizedBugHasAMutantOfItsMethod() {
        assertThat(Mutant.all().stream().flatMap(mutant -> mutant.beside().stream()))
                .hasSameElementsAs(
                        Recognizers.bugs().stream().map(KnownBug::ticket).toList());
    }

    @Test
    void everyMutantHasAScenario() {
        assertThat(Mutant.all())
                .allSatisfy(mutant -> assertThat(ScenarioFile.parse(mutant.name(), mutant.scenarioText())
                                .name())
                        .isEqualTo(mutant.name()));
    }

    private static Class<?> mutate(String change) throws IOException {
        Mutant mutant = new Mutant(
                "",
                YamlValue.parse(
                        "test",
                        "{name: m, breaks: [progress], in: " + Log.class.getName() + ".apply, " + change + "}"));
        try (InputStream in = Log.class.getResourceAsStream("/" + mutant.site().classFile())) {
            byte[] classFile = MutatedKafka.mutate(in.readAllBytes(), List.of(mutant));
            return new ClassLoader(Log.class.getClassLoader()) {
                Class<?> define() {
                    return defineClass(Log.class.getName(), classFile, 0, classFile.length);
                }
            }.define();
        }
    }

    private static Object run(Class<?> log, String mutant, long offset) throws ReflectiveOperationException {
        switchOn(mutant);
        return ((LongFunction<?>) log.getConstructor().newInstance()).apply(offset);
    }

    private static void switchOn(String mutant) {
        Properties properties = new Properties();
        properties.put("sunder.defect", mutant);
        MutantSwitch.configure(properties, "m,other");
        assertThat(properties).isEmpty();
    }
}
