package io.sunder.harness.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ToxiproxyProcessTest {
    private static final Path SLEEP = Path.of("/bin/sleep");
    private static final Duration SOON = Duration.ofSeconds(10);

    private Process process;

    @AfterEach
    void end() {
        if (process != null) {
            process.destroyForcibly();
        }
    }

    @Test
    void thePortIsReservedWhileTheProgramStarts(@TempDir Path folder) throws Exception {
        Path port = Files.createFile(folder.resolve("slow.port"));
        Path program = Files.writeString(folder.resolve("slow"), "#!/bin/sh\necho $4 >\"$0.port\"; exec sleep 300\n");
        assertTrue(program.toFile().setExecutable(true));
        Thread starting = new Thread(new FutureTask<>(() -> ToxiproxyProcess.start(program)));
        starting.start();
        try (Socket other = new Socket()) {
            String line = await().atMost(SOON).until(() -> Files.readString(port), text -> text.endsWith("\n"));
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(line.strip()));
            assertThrows(BindException.class, () -> other.bind(address));
        } finally {
            starting.interrupt();
            starting.join(SOON.toMillis());
        }
    }

    @Test
    void theProcessIsTheProgramItself() throws Exception {
        process = ToxiproxyProcess.startGuarded(SLEEP, List.of("300"), Map.of());
        await().atMost(SOON).until(() -> command().endsWith("sleep"));
        assertTrue(process.isAlive());
    }

    @Test
    void theProgramIsKilledWhenThePipeCloses() throws Exception {
        process = ToxiproxyProcess.startGuarded(SLEEP, List.of("300"), Map.of());
        await().atMost(SOON).until(() -> command().endsWith("sleep"));
        process.getOutputStream().close();
        assertTrue(process.waitFor(SOON.toSeconds(), TimeUnit.SECONDS));
    }

    @Test
    void theWatcherExitsWithTheProgram() throws Exception {
        process = ToxiproxyProcess.startGuarded(SLEEP, List.of("300"), Map.of());
        await().atMost(SOON).until(() -> command().endsWith("sleep"));
        List<ProcessHandle> watching = process.descendants().toList();
        assertTrue(!watching.isEmpty());
        process.destroy();
        assertTrue(process.waitFor(SOON.toSeconds(), TimeUnit.SECONDS));
        await().atMost(SOON).until(() -> watching.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void aMissingProgramExitsWithTheCodeOfTheShell() throws Exception {
        process = ToxiproxyProcess.startGuarded(Path.of("/nowhere/toxiproxy-server"), List.of(), Map.of());
        assertTrue(process.waitFor(SOON.toSeconds(), TimeUnit.SECONDS));
        assertThat(process.exitValue()).isIn(126, 127); // 126 in bash 3.2, the /bin/sh of macOS
    }

    private String command() {
        return Optional.of(process.info()).flatMap(ProcessHandle.Info::command).orElse("");
    }
}
