package io.sunder.extension.simulation.runtime;

import io.sunder.harness.io.console.ClusterProgress;
import io.sunder.simulator.RewriteCache;
import io.sunder.simulator.SimulatorJdk;
import io.sunder.simulator.SimulatorJvm;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs workers as processes of this machine. */
record LocalWorkerHost(SimulatorJdk jdk) implements WorkerHost {
    private static final int EXIT_TIMEOUT_SECONDS = 10;

    @Override
    public String describe() {
        return "JDK " + jdk.version() + " in " + jdk.home();
    }

    @Override
    public int parallelism() {
        return WorkerTuning.parallelism();
    }

    @Override
    public Jvm prepare(RewriteCache cache, List<Path> classPath, ClusterProgress progress) throws IOException {
        return new Jvm(jdk.version(), SimulatorJvm.command(jdk, cache, classPath));
    }

    @Override
    public WorkerProcess start(WorkerTask task, Path log) throws IOException {
        Path directory = log.resolveSibling("");
        ProcessBuilder builder = new ProcessBuilder(task.commandIn(directory.toString()))
                .directory(directory.toFile())
                .redirectError(log.toFile());
        WorkerTask.JVM_VARIABLES.forEach(builder.environment()::remove);
        Process process = builder.start();
        return new LocalProcess(process, process.getOutputStream(), process.getInputStream());
    }

    record LocalProcess(Process process, OutputStream requests, InputStream replies) implements WorkerProcess {
        @Override
        public boolean isAlive() {
            return process.isAlive();
        }

        @Override
        public void kill() {
            process.destroyForcibly();
        }

        @Override
        public void stop() {
            try {
                process.destroyForcibly().waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
