package io.sunder.harness.search.summary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.sunder.harness.io.files.AtomicFile;
import io.sunder.harness.run.directory.RunDirectory;
import io.sunder.harness.search.trial.Results;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreServerTest {
    private static final Instant NIGHT = Instant.parse("2026-12-04T22:00:00Z");
    private static final String FIRST = "a/20261204T220000.000Z";

    @TempDir
    private Path folder;

    private Path store;
    private StoreServer server;

    @BeforeEach
    void serve() throws IOException {
        store = folder.resolve("store");
        Files.writeString(
                RunDirectory.create(store, "a", NIGHT).verdict(), "{\"verdict\":\"unknown\",\"unknown\":[\"<b>few\"]}");
        Files.writeString(
                RunDirectory.create(store, "a", NIGHT.plus(Duration.ofDays(1))).verdict(), "{\"verdict\":\"valid\"}");
        server = new StoreServer(store, 0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String send(String request, String host) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String get(String path) throws IOException {
        return send("GET " + server.address().getPath() + path.substring(1), "localhost:1");
    }

    @Test
    void theTrendIsInheritedAndCountedOnce() throws IOException {
        Path monday = Files.createDirectory(store.resolve("monday"));
        Path tuesday = Files.createDirectory(store.resolve("tuesday"));
        CampaignTrend.read(monday).with(List.of(Results.valid("q", 1)), NIGHT).write(monday);
        for (int call = 1; call <= 2; call++) {
            CampaignTrend.read(tuesday)
                    .after(CampaignTrend.read(monday))
                    .with(List.of(Results.valid("q", 2), Results.invalid("q", 3)), NIGHT.plus(Duration.ofDays(call)))
                    .write(tuesday);
        }
        assertEquals(2, CampaignTrend.read(tuesday).all().size());
        assertThat(get("/")).contains("files/monday/summary.html", "&lt;b&gt;few");
        assertThat(get("/").replaceAll("(<[^>]*>|\\s)+", " "))
                .contains("Scenario 2026-12-05 2026-12-04 a 1 ok 1 of 1 unknown q 1 of 2 failed 1 ok");
    }

    @Test
    void aRunIsListedWithItsHeadlineVersionAndDuration() throws IOException {
        Files.writeString(store.resolve(FIRST + "/timing.json"), "{\"duration-ms\":124600}");
        Files.writeString(store.resolve(FIRST + "/verdict.json"), """
                {"verdict":"invalid","headline":"a cause; afterwards, a loss",
                 "tested":{"broker":{"name":"kafka","version":"3.9.0"},"runtime":"simulation"}}
                """);
        assertThat(get("/").replaceAll("(<[^>]*>|\\s)+", " "))
                .contains("invalid a a cause; afterwards, a loss kafka 3.9.0 simulated 2026-12-04 22:00 2 min 5 s");
    }

    @Test
    void unreadableFilesAreReportedAndTheRestIsShown() throws IOException {
        Files.createDirectories(store.resolve("x/20261399T000000.000Z"));
        Files.createFile(store.resolve("x/nights.json"));
        assertThat(get("/")).contains("nights.json is damaged", FIRST);
    }

    @Test
    void anotherUserNeedsTheToken() throws IOException {
        String wrong = "/" + "0".repeat(server.address().getPath().length() - 2) + "/";
        for (String path : List.of("/", "/live", "/files/" + FIRST + "/verdict.json", wrong)) {
            assertThat(send("GET " + path, "localhost")).as(path).startsWith("HTTP/1.1 403");
        }
    }

    @Test
    void privateFilesAndNodeSettingsAreNotServed() throws IOException {
        assumeFalse(PublicFiles.of(store).privateByDefault());
        Path node = Files.createDirectories(store.resolve(FIRST + "/nodes/broker-1"));
        Files.writeString(node.resolve("broker.yaml"), "secret");
        Files.writeString(node.resolve("server.log"), "log");
        AtomicFile.writePrivately(store.resolve(FIRST + "/verdict.json"), "{\"unknown\":[\"secret\"]}");
        assertThat(get("/files/" + FIRST + "/nodes/broker-1/broker.yaml")).startsWith("HTTP/1.1 404");
        assertThat(get("/files/" + FIRST + "/nodes/broker-1/server.log")).startsWith("HTTP/1.1 200");
        assertThat(get("/files/" + FIRST + "/verdict.json")).startsWith("HTTP/1.1 404");
        assertThat(get("/")).contains(FIRST).doesNotContain("secret");
    }

    @Test
    void theOverviewReadsNothingOutsideTheStore() throws IOException {
        Path outside = Files.writeString(
                folder.resolve("outside"), ProcessHandle.current().pid() + "\nsecret");
        Files.createSymbolicLink(store.resolve(FIRST + "/live.txt"), outside);
        assertThat(get("/live")).startsWith("HTTP/1.1 200").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "[1]",
                "{\"earlier\":[null],\"own\":[],\"verdict\":{},\"faults\":[[]],\"anomalies\":[7]}",
                "{\"earlier\":[],\"own\":[{\"at\":\"+1000000000-12-31T00:00:00Z\",\"scenario\":\"a\",\"ok\":1,"
                        + "\"failed\":0,\"unknown\":0}]}"
            })
    void aDamagedFileAffectsOnlyItsEntry(String content) throws IOException {
        Files.writeString(Files.createDirectory(store.resolve("x")).resolve("nights.json"), content);
        Files.writeString(store.resolve(FIRST + "/verdict.json"), content);
        Files.writeString(store.resolve(FIRST + "/timing.json"), content);
        assertThat(get("/")).startsWith("HTTP/1.1 200").contains(FIRST, "1 ok");
    }

    @Test
    void aFifoOrASilentClientBlocksNothing() throws IOException, InterruptedException {
        Path run = Files.createDirectories(store.resolve("b/20261206T220000.000Z"));
        ProcessBuilder mkfifo =
                new ProcessBuilder("mkfifo", "verdict.json", "schedule.yaml", "live.txt", "../nights.json");
        assertEquals(0, mkfifo.directory(run.toFile()).start().waitFor());
        try (Socket silent =
                new Socket(InetAddress.getLoopbackAddress(), server.address().getPort())) {
            silent.getOutputStream().write('G');
            assertThat(get("/")).contains(FIRST, "b/20261206T220000.000Z");
            assertThat(get("/live")).startsWith("HTTP/1.1 200");
            assertThat(get("/files/b/20261206T220000.000Z/verdict.json")).startsWith("HTTP/1.1 404");
        }
    }

    @Test
    void twoRunsAreCompared() throws IOException {
        assertThat(get("/compare?run=" + FIRST + "&run=a%2F20261205T220000.000Z"))
                .contains("<td>verdict</td><td>unknown</td><td>valid</td>");
        assertThat(get("/compare?run=" + FIRST + "&run=..")).startsWith("HTTP/1.1 400");
    }

    @Test
    void aRunWhoseProcessIsGoneIsNotLive() throws IOException {
        Files.writeString(store.resolve(FIRST + "/live.txt"), Integer.MAX_VALUE + "\n0:12 left");
        assertThat(get("/live")).contains("Nothing is running");
    }

    @Test
    void refusesForeignHostsWritesSecretsAndFilesOutsideTheStore() throws IOException {
        Files.createSymbolicLink(
                store.resolve("link.json"), Files.writeString(folder.resolve("outside.json"), "secret"));
        Files.createSymbolicLink(
                store.resolve("inner.json"), Files.writeString(store.resolve("server.properties"), "secret"));
        assertThat(get("/files/" + FIRST + "/verdict.json"))
                .startsWith("HTTP/1.1 200")
                .contains("sandbox");
        for (String path : List.of(
                "../outside.json",
                "%2e%2e/outside.json",
                folder + "/outside.json",
                "link.json",
                "inner.json",
                "server.properties",
                "a",
                "%00.json")) {
            assertThat(get("/files/" + path)).as(path).startsWith("HTTP/1.1 404");
        }
        assertThat(send("GET /", "localhost.example.org")).startsWith("HTTP/1.1 403");
        assertThat(send("DELETE /files/" + FIRST + "/verdict.json", "localhost"))
                .startsWith("HTTP/1.1 405");
    }
}
