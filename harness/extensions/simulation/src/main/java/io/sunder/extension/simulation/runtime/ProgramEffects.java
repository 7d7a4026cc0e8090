package io.sunder.extension.simulation.runtime;

import io.sunder.harness.cluster.ProgramEffect;
import io.sunder.harness.cluster.RunningProgram;
import io.sunder.simulator.application.JavaCommand;
import io.sunder.simulator.disk.DiskFault.Operation;
import io.sunder.simulator.hooks.MountedFiles;
import io.sunder.simulator.hooks.MountedFiles.OpenFile;
import io.sunder.simulator.kernel.SimulatedProcess;
import io.sunder.simulator.kernel.SimulatedThread;
import io.sunder.simulator.kernel.Simulation;
import io.sunder.simulator.kernel.SocketObserver;
import io.sunder.simulator.net.SimulatedNetwork;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.MappedByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports the writes of a simulated program to sockets and to {@code SUNDER_DATA}, and refuses connections to the
 * outside.
 */
final class ProgramEffects implements SocketObserver, MountedFiles {
    private static final Pattern JDK = Pattern.compile(
            "(java|jdk|sun|io\\.sunder\\.(simulator|extension\\.(simulation|application\\.[a-z]+)))\\..*");
    private static final Pattern CLIENTS = Pattern.compile("org\\.apache\\.kafka\\.(clients|common)\\..*");

    private static final int MAX_FRAMES = 8;

    private final SimulatedProcess process;
    private final JavaCommand java;
    private final Map<String, String> variables;
    private final RunningProgram.EffectObserver observer;
    private final ThreadScheduler scheduler;

    /** The effect on a file that each thread has begun. */
    private final Map<Long, ProgramEffect> begun = new HashMap<>();

    ProgramEffects(
            SimulatedProcess process,
            JavaCommand java,
            Map<String, String> variables,
            RunningProgram.EffectObserver observer,
            ThreadScheduler scheduler) {
        this.process = process;
        this.java = java;
        this.variables = variables;
        this.observer = observer;
        this.scheduler = scheduler;
    }

    /** An address is inside if something has listened on it, or if it has the port of one of the programs. */
    @Override
    public void connecting(InetSocketAddress remote) {
        boolean ofProgram = !remote.isUnresolved()
                && remote.getAddress().isLoopbackAddress()
                && variables.entrySet().stream()
                        .anyMatch(variable -> variable.getKey().matches("SUNDER_.*PORT")
                                && variable.getValue().equals(Integer.toString(remote.getPort())));
        if (!ofProgram && !SimulatedNetwork.of(process.simulation()).hasListened(remote)) {
            throw process.simulation()
                    .unsupported(
                            "connections to the outside, such as " + remote.getHostString() + ":" + remote.getPort());
        }
    }

    @Override
    public void write(InetSocketAddress remote, byte[] data, Runnable write) {
        ProgramEffect effect = observer.ofWrite(process.spec().name(), remote, data);
        reach(effect, false, Arrays.hashCode(data));
        write.run();
        reach(effect, true, 0);
    }

    @Override
    public void opening(String path, boolean mayCreate) {
        if (mayCreate) {
            changing(Change.CREATION, path);
        }
    }

    @Override
    public @Nullable OpenFile opened(String path, Descriptor descriptor) {
        changed();
        return isData(path) ? new DataFile("a write to " + name(path)) : null;
    }

    @Override
    public void changing(Change change, String path) {
        if (isData(path)
                && switch (change) {
                    case CREATION -> !new File(path).exists();
                    case DELETION -> new File(path).exists();
                    case REPLACEMENT -> true;
                }) {
            begin("the " + change.name().toLowerCase(Locale.ROOT) + " of " + name(path), 0);
        }
    }

    private void begin(String text, int checksum) {
        if (!SimulatedThread.current().isolation().isActive()) {
            ProgramEffect effect = ProgramEffect.local(text);
            reach(effect, false, checksum);
            begun.put(SimulatedThread.current().id(), effect);
        }
    }

    @Override
    public void changed() {
        SimulatedThread thread = SimulatedThread.current();
        ProgramEffect effect = thread.isolation().isActive() ? null : begun.remove(thread.id());
        if (effect != null) {
            reach(effect, true, 0);
        }
    }

    private boolean isData(String path) {
        return path.startsWith(variables.get("SUNDER_DATA") + "/");
    }

    /** Files whose names differ only in their numbers are of one kind. */
    private static String name(String path) {
        return path.replaceFirst(".*/", "").replaceAll("\\d+", "N");
    }

    /** A thread cannot stand still in a class initializer, and logging is not part of every replay. */
    private void reach(ProgramEffect effect, boolean after, int checksum) {
        SimulatedThread thread = SimulatedThread.current();
        if (!thread.isolation().isActive()
                && observer.reached(process.spec().name(), effect, after, checksum, () -> callSite(thread))) {
            while (process.isAlive()) {
                process.pause();
                thread.delay(0);
            }
        }
    }

    /**
     * Kafka's clients send from threads of their own, while the thread that caused it waits in one of their methods.
     */
    private List<String> callSite(SimulatedThread current) {
        List<StackTraceElement> callers = Stream.concat(Stream.of(current), process.threads().stream())
                .flatMap(thread -> Stream.of(thread.stackTrace())
                        .takeWhile(frame -> !frame.getClassName().equals(Simulation.class.getName()))
                        .dropWhile(frame -> !thread.equals(current) && !is(CLIENTS, frame)))
                .filter(frame -> !is(JDK, frame) && !is(CLIENTS, frame))
                .toList();
        List<StackTraceElement> own = callers.stream()
                .filter(frame -> java.owns(frame.getClassName()))
                .distinct()
                .toList();
        return (own.isEmpty() ? callers.stream().limit(1) : own.stream().limit(MAX_FRAMES))
                .map(frame -> frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")")
                .toList();
    }

    private static boolean is(Pattern classes, StackTraceElement frame) {
        return classes.matcher(frame.getClassName()).matches();
    }

    /** A crash loses no write, so a sync is not an effect. Writes to mapped memory are not seen. */
    private final class DataFile implements OpenFile {
        private final String effect;

        DataFile(String effect) {
            this.effect = effect;
        }

        @Override
        public void write(long position, long length) {
            scheduler.beforeFileAccess(Operation.WRITE);
            begin(effect, Long.hashCode(length));
        }

        @Override
        public void resize(long length) {
            write(AT_POSITION, length);
        }

        @Override
        public void map(long position, long length) {}

        @Override
        public void sync() {
            scheduler.beforeFileAccess(Operation.FSYNC);
        }

        @Override
        public void sync(MappedByteBuffer mapping) {}
    }
}
