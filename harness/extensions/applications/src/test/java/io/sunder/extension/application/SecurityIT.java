package io.sunder.extension.application;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdInputStream;
import io.sunder.harness.cli.SavedVerdict;
import io.sunder.harness.cli.SunderProcess;
import io.sunder.harness.cli.SunderProcess.Ended;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Kafka with TLS and SASL. */
@Tag("features")
class SecurityIT {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls: all, sasl: scram-sha-512 | not-checked
            tls: clients, sasl: plain     | held
            sasl: scram-sha-256           | held
            """)
    void replicationIsCheckedUnlessItIsEncrypted(String security, String replication) throws Exception {
        String output = run(ExitCode.VALID, """
                security: {%s}
                workload: {rate: 100}
                time-limit: 60s
                after-last-heal: 5s
                faults: [{when: {acked: 50}, kill: leader(orders-0), restart-after: 1s}]
                """.formatted(security), "run", "s.yaml", "--verbose");

        SavedVerdict verdict = SavedVerdict.latest(folder.resolve("store"));
        assertThat(verdict.status("durability")).as(output).isEqualTo("held");
        assertThat(verdict.status("replication")).as(output).isEqualTo(replication);
    }

    @Test
    void anApplicationGetsItsCredentialsAndNoFileOfTheRunHasThem() throws Exception {
        run(
                ExitCode.VALID,
                """
                security: {tls: all, sasl: scram-sha-512}
                brokers: 1
                time-limit: 8s
                workload:
                  name: application
                  command: 'printf %%s "$SUNDER_SASL_PASSWORD" > password; exec "$JAVA" -XX:TieredStopAtLevel=1 %s none'
                  env: {JAVA: '%s', CLASSPATH: '%s'}
                  reads: in
                  writes: out
                  guarantee: at-least-once
                  id: $.n
                faults: [{at: 1s, cut: {from: instance(1), to: 1}, for: 1s}]
                """.formatted(CopyApplication.class.getName(), JAVA, System.getProperty("java.class.path")),
                "run",
                "s.yaml",
                "--trust",
                "--keep-data");

        String password = Files.readString(folder.resolve("password"));
        assertThat(password).hasSize(32);
        try (Stream<Path> files = Files.walk(folder.resolve("store"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = text(file);
                assertThat(text.contains(password) || text.contains("PRIVATE KEY"))
                        .as(file.toString())
                        .isFalse();
            }
        }
    }

    @Test
    void theBrokersRejectAWrongPassword() throws Exception {
        String output = run(
                ExitCode.UNKNOWN,
                "security: {tls: clients, sasl: plain}\nbrokers: 1\ntopics: [{name: in, replication-factor: 1}]\n",
                "up",
                "s.yaml",
                "--",
                "sh",
                "-c",
                "grep -q SASL_SSL \"$SUNDER_CLIENT_CONFIG\" && ! SUNDER_SASL_JAAS_CONFIG=${SUNDER_SASL_JAAS_CONFIG%%\\\";}'x\";'"
                        + " timeout 60 \"$0\" -cp \"$1\" " + CopyApplication.class.getName() + " none",
                JAVA,
                System.getProperty("java.class.path"));

        assertThat(output).contains("SaslAuthenticationException");
        assertThat(SavedVerdict.latest(folder.resolve("store")).unknownKinds()).containsExactly("clients-not-checked");
    }

    private String run(int exitCode, String scenario, String... arguments) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("s.yaml"), "name: s\n" + scenario);
        Ended ended = SunderProcess.run(folder, Duration.ofMinutes(5), arguments);
        assertThat(ended.exitCode()).as(ended.output()).isEqualTo(exitCode);
        return ended.output();
    }

    private static String text(Path file) throws IOException {
        try (InputStream raw = Files.newInputStream(file);
                InputStream in = file.toString().endsWith(".zst") ? new ZstdInputStream(raw) : raw) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }
}
