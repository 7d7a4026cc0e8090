package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.luben.zstd.ZstdInputStream;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void onlyTheNodesSettingsContainSecrets() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), "# old.password: CANARY\n" + SMALL + """
                properties: {rsm.config.azure.account.key: CANARY, plugin.url: 'https://me:CANARY@host'}
                workload: {rate: 50, producer: {basic.auth.user.info: 'me:CANARY'}}
                faults: [{at: 1s, for: 1s, run: touch on, witness: API_TOKEN=CANARY test -e on, heal: rm on}]
                """);
        SunderProcess.Ended ended = sunder("run", "s.yaml", "--trust", "--property", "SASL_PASSWORD=CANARY");
        assertThat(ended.output()).contains("API_TOKEN=[hidden]").doesNotContain("CANARY");
        try (Stream<Path> files = Files.walk(folder.resolve("store"))) {
            assertThat(files.filter(Files::isRegularFile).filter(SecretsAndTrustIT::hasCanary))
                    .isNotEmpty()
                    .allMatch(file -> file.endsWith("server.properties"));
        }
    }

    private static boolean hasCanary(Path file) {
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = file.toString().endsWith(".zst") ? new ZstdInputStream(raw) : raw) {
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
