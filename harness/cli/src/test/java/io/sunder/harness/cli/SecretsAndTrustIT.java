package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.luben.zstd.ZstdInputStream;
import io.sunder.harness.cli.option.ExitCode;
import io.sunder.harness.cluster.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.io.FilenameUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the files of real runs: what they reveal, and who may replay them. */
@Tag("search")
class SecretsAndTrustIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String SMALL = """
            name: s
            target: target-broker
            brokers: 1
            topics: [{name: t, replication-factor: 1}]
            time-limit: 4s
            min-acknowledged: 1
            """;

    @TempDir
    private Path folder;

    private SunderProcess.Ended sunder(String... arguments) throws IOException, InterruptedException {
        return SunderProcess.run(folder, LIMIT, arguments);
    }

    @Test
    void noFileHasASecret() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), "# old.password: CANARY\n" + SMALL + """
                properties: {rsm.config.azure.account.key: CANARY, plugin.url: 'https://me:CANARY@host'}
                unchecked-settings: [rsm.config.azure.account.key, plugin.url]
                workload: {rate: 50, producer: {ssl.key.password: CANARY}}
                faults: [{at: 1s, for: 1s, run: touch on, witness: API_TOKEN=CANARY test -e on, heal: rm on}]
                """);
        SunderProcess.Ended ended = sunder("run", "s.yaml", "--trust", "--property", "ssl.keystore.password=CANARY");
        assertThat(ended.output()).contains("API_TOKEN=[hidden]").doesNotContain("CANARY");
        assertThat(filesWithCanary()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "KILL"})
    void noFileHasASecretAfterASignal(String signal) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), SMALL.replace("4s", "1h") + """
                properties: {ssl.keystore.password: CANARY}
                jvm: {options: [-Djavax.net.ssl.keyStorePassword=CANARY]}
                workload: {rate: 50}
                """);
        try (SunderProcess run = SunderProcess.start(folder, "run", "s.yaml", "--trust")) {
            Path history = folder.resolve("store/latest/history.jsonl.zst");
            assertThat(Deadline.after(LIMIT).await(() -> Files.exists(history), Duration.ofMillis(100), "waiting"))
                    .isTrue();
            run.signal(signal);
            run.await(LIMIT);
        }
        assertThat(folder.resolve("store/latest/nodes/broker-1/server.properties"))
                .content()
                .contains("ssl.keystore.password=[hidden]");
        assertThat(filesWithCanary()).isEmpty();
    }

    private List<Path> filesWithCanary() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve("store"))) {
            return files.filter(Files::isRegularFile)
                    .filter(SecretsAndTrustIT::hasCanary)
                    .toList();
        }
    }

    private static boolean hasCanary(Path file) {
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = switch (FilenameUtils.getExtension(file.toString())) {
                    case "zst" -> new ZstdInputStream(raw).setContinuous(true); // a killed run leaves half a frame
                    case "gz" -> new GZIPInputStream(raw);
                    default -> raw;
                }) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).contains("CANARY");
        } catch (IOException e) {
            throw new AssertionError(file + " cannot be read", e);
        }
    }

    @Test
    void aRunWithCommandsReplaysOnlyWithItsSealAndOneWithoutReplaysAnywhere() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), SMALL + """
                workload: {rate: 50}
                faults: [{at: 1s, for: 1s, run: touch on ran, witness: test -e on, heal: rm on}]
                """);
        sunder("run", "s.yaml", "--trust");
        Path run = folder.resolve("store/latest").toRealPath();
        Files.delete(folder.resolve("ran"));
        sunder("replay", run.toString());
        Files.delete(folder.resolve("ran"));

        Files.delete(run.resolve(".seal"));
        assertEquals(ExitCode.USAGE, sunder("replay", run.toString()).exitCode());
        assertThat(folder.resolve("ran")).doesNotExist();

        Files.writeString(run.resolve("schedule.yaml"), SMALL + "workload: {rate: 50}\nrun: {}\n");
        SunderProcess.Ended harmless = sunder("replay", run.toString());
        assertEquals(ExitCode.VALID, harmless.exitCode(), harmless.output());
    }
}
