package io.sunder.simulator.testing;

import io.sunder.simulator.RewriteCache;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.simulator.SimulatorJvm;
import io.sunder.simulator.shim.ProcessLog;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/** The simulator's JVM, as the tests see it. {@link RemoteTests} is its main class. */
public final class RemoteJvm implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 120;

    private @Nullable Process process;

    RemoteJvm() {}

    /** Returns the simulator's JDK, or aborts the calling test if there is none. */
    public static SimulatorJdk jdk() {
        return SimulatorJdk.find().orElseGet(() -> Assumptions.abort(SimulatorJdk.advice()));
    }

    /** Returns the cache that all tests share. */
    public static RewriteCache cache() throws IOException {
        return new RewriteCache(Path.of("target", "rewritten").toAbsolutePath(), step -> {});
    }

    /** Runs a test method, and throws an {@link AssertionError} with the remote stack trace if it fails. */
    synchronized void run(List<String> request) throws IOException {
        if (process == null || !process.isAlive()) {
            process = start();
        }
        Process jvm = process;
        CompletableFuture<Void> timeout = CompletableFuture.runAsync(
                jvm::destroyForcibly, CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        try {
            jvm.outputWriter(StandardCharsets.UTF_8)
                    .append(String.join("\t", request) + "\n")
                    .flush();
            String failure = readReply(jvm.inputReader(StandardCharsets.UTF_8));
            if (!failure.isEmpty()) {
                throw new AssertionError(failure);
            }
        } finally {
            timeout.cancel(false);
        }
    }

    private static String readReply(BufferedReader replies) throws IOException {
        StringBuilder output = new StringBuilder();
        for (String line = replies.readLine(); line != null; line = replies.readLine()) {
            if (line.endsWith(RemoteTests.PASSED)) {
                return "";
            } else if (line.endsWith(RemoteTests.FAILED)) {
                return "in the simulator: " + output;
            }
            output.append(line).append('\n');
        }
        return "the simulator's JVM has exited, or was killed after " + TIMEOUT_SECONDS + " s:\n" + output;
    }

    /** Only the tests are rewritten. Their libraries, such as AssertJ, do not wait or read the clock. */
    private static Process start() throws IOException {
        SimulatorJdk jdk = jdk();
        RewriteCache cache = cache();
        List<Path> classPath = new ArrayList<>(cache.rewritten(
                List.of(RewriteCache.location(RemoteTests.class)), List.of(ProcessLog.class), jar -> true));
        Pattern.compile(File.pathSeparator)
                .splitAsStream(System.getProperty("java.class.path"))
                .forEach(entry -> classPath.add(Path.of(entry)));
        List<String> command = new ArrayList<>(SimulatorJvm.command(jdk, cache, classPath));
        command.addAll(List.of("-ea", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.add(RemoteTests.class.getName());
        return new ProcessBuilder(command).redirectErrorStream(true).start();
    }

    @Override
    public synchronized void close() {
        if (process != null) {
            process.destroyForcibly();
        }
    }
}
