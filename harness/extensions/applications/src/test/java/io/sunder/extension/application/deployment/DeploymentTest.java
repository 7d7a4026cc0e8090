package io.sunder.extension.application.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.cluster.CommandOutput;
import io.sunder.harness.cluster.Deadline;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.harness.error.ClusterException;
import io.sunder.harness.runtime.process.ProcessIdentity;
import io.sunder.histories.history.event.ApplicationObservation.InstanceState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs shell commands as instances. */
class DeploymentTest {
    @TempDir
    Path directory;

    private final List<InstanceState> changes = new CopyOnWriteArrayList<>();
    private final List<Deployment> created = new ArrayList<>();

    @AfterEach
    void close() {
        created.forEach(Deployment::close);
    }

    private Deployment start(String command, int count) {
        return start(
                Deployments.command(command) + ", env: {URL: 'k://${SUNDER_BOOTSTRAP}'}, instances: " + count,
                number -> number);
    }

    private Deployment start(String keys, IntUnaryOperator port) {
        created.add(Deployments.start(
                Deployments.environment(keys, directory, port), (instance, change) -> changes.add(change.state())));
        return created.getLast();
    }

    private static void await(BooleanSupplier condition) {
        assertThat(Deadline.after(Duration.ofSeconds(30)).await(condition, Duration.ofMillis(10), "testing"))
                .isTrue();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for a line in a file of the working directory. */
    private String line(String name) {
        Path file = directory.resolve(name);
        await(() -> Files.exists(file) && read(file).endsWith("\n"));
        return read(file).strip();
    }

    private ProcessIdentity process(String pidFile) {
        return ProcessIdentity.of(Long.parseLong(line(pidFile))).orElseThrow();
    }

    private static boolean isSuspended(ProcessIdentity process) {
        return ps("state", process).startsWith("T");
    }

    private static String ps(String column, ProcessIdentity process) {
        List<String> command = List.of("ps", "-o", column + "=", "-p", Long.toString(process.pid()));
        return ClusterException.wrapIo("ps failed", () -> CommandOutput.of(command))
                .text();
    }

    /** Ctrl-C goes to the process group of the harness. */
    @Test
    void instancesAndCommandsLeadTheirOwnProcessGroups() throws InterruptedException {
        start("echo $$ > main; sleep 600", 1);
        assertThat(ps("pgid", process("main"))).isEqualTo(line("main"));

        var environment = Deployments.environment("command: x", directory, number -> 1);
        var command = new ShellCommand(
                "setup", "test $(ps -o pgid= -p $$) = $$", environment, Map.of(), Duration.ofSeconds(30));
        assertThat(command.run(List.of(), () -> false)).isInstanceOf(ShellCommand.Printed.class);
    }

    @Test
    void eachInstanceHasItsOwnAddressAndTheSharedDirectory() {
        start("echo $URL $KAFKA_BOOTSTRAP_SERVERS $SUNDER_DATA > $SUNDER_INSTANCE; sleep 600", 2);
        Path data = directory.resolve("data");

        assertThat(line("1")).isEqualTo("k://127.0.0.1:1 127.0.0.1:1 " + data);
        assertThat(line("2")).isEqualTo("k://127.0.0.1:2 127.0.0.1:2 " + data);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s & wait", "(env -i %s &); sleep 600", "env -i perl -e 'setpgrp; exec @ARGV' %s & wait"})
    void pauseAndKillReachTheChildrenOfAWrapper(String wrapper) {
        ApplicationInstance instance = start(wrapper.replace("%s", "sh -c 'echo $$ > child; exec sleep 600'"), 1)
                .get(1);
        ProcessIdentity child = process("child");

        instance.pause();
        assertThat(isSuspended(child)).isTrue();
        instance.resume();
        assertThat(isSuspended(child)).isFalse();
        instance.kill();

        assertThat(ps("state", child)).matches("(Z.*)?");
        assertThat(changes)
                .containsExactly(
                        InstanceState.STARTED, InstanceState.PAUSED, InstanceState.RESUMED, InstanceState.KILLED);
    }

    @Test
    void aStopLetsTheChildOfAWrapperShutDown() {
        String child = "trap 'sleep 0.5; echo closed; exit' TERM; echo > ready; while :; do sleep 0.1; done";
        ApplicationInstance instance = start("(" + child + "); true", 1).get(1);
        line("ready");

        instance.terminate();
        await(() -> !instance.isAlive());

        assertThat(instance.logTail()).endsWith("closed");
        assertThat(instance.state()).isEqualTo(ApplicationInstance.State.STOPPED);
    }

    @Test
    void closingKillsAPausedInstanceAndItsDaemon() {
        Deployment instances = start(
                "(perl -MPOSIX -e 'setsid; exec @ARGV' sh -c 'echo $$ > daemon; exec sleep 600' &); echo $$ > main; sleep 600",
                1);
        List<ProcessIdentity> processes = List.of(process("daemon"), process("main"));
        instances.get(1).pause();

        instances.close();

        await(() -> processes.stream().noneMatch(ProcessIdentity::isAlive));
    }

    @Test
    void aPausedInstanceDoesNotOutliveAKilledHarness() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        Process harness = new ProcessBuilder(
                        java, "-cp", System.getProperty("java.class.path"), PausingHarness.class.getName())
                .directory(directory.toFile())
                .start();
        try {
            line("paused");
            ProcessIdentity instance = process("main");
            ProcessIdentity daemon = process("daemon");

            harness.destroyForcibly();

            await(() -> !instance.isAlive() && !daemon.isAlive());
        } finally {
            harness.destroyForcibly();
        }
    }

    /** Pauses a program that has started a daemon and then cleared its environment, and with it the guard's mark. */
    static final class PausingHarness {
        private PausingHarness() {}

        public static void main(String[] args) throws IOException, InterruptedException {
            Path main = Path.of("main");
            String command =
                    "(perl -MPOSIX -e 'setsid; exec @ARGV' perl -e '$| = 1; print qq($$\\n); sleep 600' > daemon &);"
                            + " until [ -s daemon ]; do sleep 0.1; done; exec env -i /bin/sh -c 'echo $$ > main; exec sleep 600'";
            ProcessSession session = ProcessSession.start(command, Path.of("."), Map.of(), Path.of("log"));
            while (main.toFile().length() == 0) {
                Thread.sleep(10);
            }
            session.pause();
            Files.writeString(Path.of("paused"), "\n");
            Thread.sleep(600_000);
        }
    }

    @Test
    void anInstanceThatExitsIsRestartedOnlyUnderSupervision() {
        Deployment instances = start("echo failure; exit 3", 1);
        ApplicationInstance instance = instances.get(1);
        await(() -> changes.contains(InstanceState.EXITED));
        assertThat(instance.exitStatus()).hasValue(3);
        assertThat(instance.logTail()).endsWith("failure");

        instances.supervise();

        await(() -> changes.size() > 2);
        assertThat(changes.get(2)).isEqualTo(InstanceState.STARTED);
    }

    @Test
    void standardInputStaysOpen() {
        ApplicationInstance instance = start("perl -e 'alarm 1; <STDIN>'; echo $? > status; sleep 600", 1)
                .get(1);
        assertThat(line("status")).isEqualTo("142");
        assertThat(instance.isAlive()).isTrue();
    }

    @Test
    void aLogKeepsItsBeginningAndItsEnd() {
        start("echo first; yes | head -c 30000000; sleep 1; echo last; echo > done; sleep 600", 1);
        line("done");
        Path log = directory.resolve("instance-1.log");
        await(() -> log.toFile().length() <= BoundedLog.MAX_BYTES);
        assertThat(read(log)).startsWith("first").endsWith("last\n");
    }

    @Test
    void aFixedAddressLeadsEachInstanceToItsOwnLink() throws IOException {
        try (var first = new ServerSocket(0);
                var second = new ServerSocket(0)) {
            int fixed = Integer.parseInt(Deployments.environment("command: x", directory, n -> 1)
                    .ofCommand(0)
                    .get("SUNDER_PORT"));
            String connect = "until exec 3<>/dev/tcp/127.0.0.1/" + fixed
                    + "; do sleep 0.1; done; echo $SUNDER_INSTANCE >&3; sleep 600";
            start(
                            Deployments.command("bash -c '" + connect + "'") + ", instances: 2, bootstrap: 'localhost:"
                                    + fixed + "'",
                            number -> (number == 2 ? second : first).getLocalPort())
                    .listen();
            for (ServerSocket link : List.of(first, second)) {
                link.setSoTimeout(30_000);
                try (Socket accepted = link.accept()) {
                    assertThat(accepted.getInputStream().read()).isEqualTo(link.equals(first) ? '1' : '2');
                }
            }
        }
    }

    @Test
    void aServiceIsAskedToExitWhenTheRunEnds() {
        String keys = "command: sleep 600, services: {db: {"
                + Deployments.command(
                        "trap 'echo > stopped; exit' TERM; echo $SUNDER_PORT $SUNDER_DB_PORT > ports; sleep 600 & wait")
                + "}}";
        var environment = Deployments.environment(keys, directory, number -> 1);
        try (Deployment deployment = Deployments.start(environment, (instance, change) -> {})) {
            assertThat(deployment
                            .start(environment.application().services().get(0))
                            .exit())
                    .isEmpty();
            assertThat(line("ports")).matches("(\\d+) \\1");
        }
        assertThat(directory.resolve("stopped")).exists();
    }

    @Test
    void aConnectionThatPrecedesTheEndOfTheLaunchBelongsToItsInstance() throws Exception {
        var environment = Deployments.environment("command: x", directory, number -> 1);
        Path log = directory.resolve("log");
        try (var server = new ServerSocket(0)) {
            server.setSoTimeout(30_000);
            String command = "bash -c 'exec 3<>/dev/tcp/127.0.0.1/" + server.getLocalPort() + "; sleep 600'";
            CompletableFuture<Void> launched = new CompletableFuture<>();
            Supplier<RunningProgram> slowLauncher = () -> {
                RunningProgram program = environment.host().start("instance-1", command, directory, Map.of(), log);
                launched.join();
                return program;
            };
            var points = new CrashPointLog(environment);
            var instance = new ApplicationInstance(
                    1, Optional.empty(), log, environment, points, Optional.empty(), slowLauncher, (one, change) -> {});
            new Thread(instance::start).start();
            try (Socket accepted = server.accept()) {
                var owned = new FutureTask<>(() -> instance.hasConnectionFrom(accepted.getRemoteSocketAddress()));
                Thread relay = new Thread(owned);
                relay.start();
                await(() -> owned.isDone() || relay.getState() == Thread.State.BLOCKED);
                launched.complete(null);

                assertThat(owned.get()).isTrue();
            } finally {
                launched.complete(null);
                instance.close();
            }
        }
    }
}
