package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs small Python applications of the shapes that people build, on one Kafka broker. The lines {@code # exit:} and
 * {@code # says:} of each scenario give its right result.
 */
@Tag("applications")
class ApplicationShapesIT {
    private static final Path SHAPES =
            Path.of("src/test/resources/applications").toAbsolutePath();

    static List<String> scenarios() throws IOException {
        try (Stream<Path> files = Files.list(SHAPES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void anApplicationGetsItsRightResult(String scenario, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException, InterruptedException {
        List<String> lines = Files.readAllLines(SHAPES.resolve(scenario));
        try (SunderProcess sunder = SunderProcess.start(
                folder,
                ExampleApplicationsIT.python(),
                "run",
                "--trust",
                "--verbose",
                SHAPES.resolve(scenario).toString())) {
            Ended ended = sunder.await(Duration.ofMinutes(6));

            assertThat(List.of(Integer.toString(ended.exitCode())))
                    .as(ended.output())
                    .isEqualTo(header("# exit: ", lines));
            assertThat(ended.output().replaceAll("\\s+", " ")).contains(header("# says: ", lines));
        }
    }

    private static List<String> header(String prefix, List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
