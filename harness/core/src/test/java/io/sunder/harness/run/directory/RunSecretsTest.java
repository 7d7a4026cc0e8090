package io.sunder.harness.run.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.SecretFiles;
import io.sunder.harness.io.yaml.SecretSettings;
import io.sunder.harness.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunSecretsTest {
    private static final String SCENARIO = """
            name: s
            properties:
              ssl.key.password: 'CANARY"1'
              plugin.url: https://me:CANARY-2@host
              plugin.secret: orders
            workload:
              producer: {sasl.jaas.config: 'a.Module required username="me" password="CANARY-3";'}
            faults: [{at: 1s, for: 1s, run: 'login --token CANARY-4', witness: 'true', heal: 'true'}]
            """;

    @TempDir
    Path run;

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(run.resolve(name).getParent());
        return Files.writeString(run.resolve(name), text);
    }

    private void erase() {
        new RunSecrets(RunDirectory.of(run), ScenarioFile.parse("s.yaml", SCENARIO)).close();
    }

    @Test
    void erasesWhatOtherProgramsHaveWrittenButNoValueThatTheScenarioShows() throws IOException {
        Path log = write("clients/1.log", "CANARY\"1, CANARY-2, CANARY-3 and CANARY-4 for orders");

        erase();

        assertThat(log).hasContent("********, ********, ******** and ******** for orders");
    }

    @Test
    void findsTheSecretsOfATargetFileInItsConfiguration() throws IOException {
        Path settings = write("nodes/broker-1/common", "port=1\ns3.secret.key=CANARY 5&more\n");
        Path log = write("nodes/broker-1/server.log", "refused CANARY 5&more");

        erase();

        assertThat(settings).hasContent("port=1\ns3.secret.key=[hidden]\n");
        assertThat(log).hasContent("refused *************");
    }

    @Test
    void leavesASegmentReadable() throws IOException {
        Path segment = write("nodes/controller-1/data/__cluster_metadata-0/00000000000000000000.log", "");
        Files.write(segment, segment("first", "a CANARY-2", "CANARY-3"));

        erase();

        assertThat(segment).hasBinaryContent(segment("first", "a ********", "********"));
    }

    private static byte[] segment(String... values) {
        ByteBuffer bytes = ByteBuffer.allocate(1000);
        for (String value : values) {
            SimpleRecord record = new SimpleRecord(1, value.getBytes(StandardCharsets.UTF_8));
            bytes.put(MemoryRecords.withRecords(Compression.NONE, record).buffer());
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    @Test
    void followsOnlyTheLinkToTheNodes(@TempDir Path memory, @TempDir Path user) throws IOException {
        Files.createSymbolicLink(run.resolve("nodes"), memory);
        Path log = Files.writeString(memory.resolve("server.log"), "CANARY-2");
        Path own = Files.writeString(user.resolve("own"), "password=CANARY-2");
        Files.createSymbolicLink(run.resolve("data"), user);
        Files.createSymbolicLink(memory.resolve("link"), own);

        erase();

        assertThat(log).hasContent("********");
        assertThat(own).hasContent("password=CANARY-2");
    }

    @Test
    void aVariableIsSecretIfItsNameIsAndTheScenarioMentionsIt() {
        Map<String, String> environment = Map.of("DB_PASSWORD", "a", "CI_TOKEN", "b", "HOME", "c", "PWD", "d");

        assertThat(SecretSettings.referencedBy("$HOME/app $PWD ${env:DB_PASSWORD}", environment))
                .isEqualTo(List.of("a"));
    }

    @Test
    void aNodeReadsItsSecretsFromOutsideTheRunDirectory() {
        NodeFiles files = new NodeFiles(run.resolve("nodes/broker-1"));
        Path read;
        try (SecretFiles secrets = new SecretFiles()) {
            assertThat(secrets.write(files, Map.of("server.properties", "node.id=1\n"), Map.of()))
                    .isEqualTo(files.properties());

            read = secrets.write(files, Map.of("server.properties", "node.id=1\nssl.key.password=a b\n"), Map.of());

            assertThat(read).hasContent("node.id=1\nssl.key.password=a b\n");
            assertThat(read.startsWith(run)).isFalse();
            assertThat(files.properties()).hasContent("node.id=1\nssl.key.password=[hidden]\n");
        }
        assertThat(read).doesNotExist();
    }
}
