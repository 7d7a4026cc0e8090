package io.sunder.extension.simulation.runtime;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.io.files.CacheDirectory;
import io.sunder.harness.runtime.container.ContainerProcess;
import io.sunder.harness.runtime.container.ShellContainer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.io.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A worker in a container of its own. Its standard streams, its files and its debugger all use the engine's API. */
final class ContainerWorker implements WorkerHost.WorkerProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerWorker.class);

    private static final String PRIVATE_DIRECTORY = "/var/tmp/sunder-worker";

    /** These describe the user's machine, and would be wrong in the image. */
    private static final Pattern HOST_VARIABLES = Pattern.compile("PATH|JAVA_HOME|TMPDIR|LANG|L[CD]_.*");

    /** Connects its standard streams to a loopback port, as soon as the JVM listens there. */
    private static final String TUNNEL = """
            for _ in {1..600}; do exec 3<>"/dev/tcp/127.0.0.1/$0" && break; sleep 0.1; done
            cat <&0 >&3 &
            cat <&3
            kill $!""";

    private final ShellContainer container;
    private final FileMirror files;
    private final Pipe requests = Pipe.open();
    private final Pipe replies = Pipe.open();
    private final ServerSocket debuggers = new ServerSocket();
    private final ContainerProcess process;

    /** Starts the worker in a running container. */
    ContainerWorker(ShellContainer container, WorkerTask task, Path log) throws IOException {
        this.container = container;
        this.files = new FileMirror(container);
        execute("mkdir", "-p", PRIVATE_DIRECTORY, Path.of("").toAbsolutePath().toString());
        sendInputs(task);
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "cd \"$0\" && exec \"$@\"", PRIVATE_DIRECTORY));
        command.addAll(task.commandIn(PRIVATE_DIRECTORY));
        ContainerProcess.Streams streams = new ContainerProcess.Streams(
                Optional.of(Channels.newInputStream(requests.source())),
                Channels.newOutputStream(replies.sink()),
                Files.newOutputStream(log));
        this.process = ContainerProcess.start(container, command, environment(task), streams);
        task.debuggerPort().ifPresent(this::listenForDebuggers);
    }

    /** The user's variables may have secrets, so they are sent only if an application can read them. */
    private static Map<String, String> environment(WorkerTask task) {
        Map<String, String> variables =
                new HashMap<>(task.applicationDirectory().isPresent() ? System.getenv() : Map.of());
        variables.keySet().removeIf(HOST_VARIABLES.asMatchPredicate().or(WorkerTask.JVM_VARIABLES::contains));
        variables.put("XDG_CACHE_HOME", CacheDirectory.find().resolveSibling("").toString());
        return variables;
    }

    /** A published port would let anyone who can reach a remote engine run code there. */
    private void listenForDebuggers(int port) {
        container.require("command -v bash || { echo 'a debugger needs bash in the image'; false; }");
        ClusterException.wrapIo(
                "the debugger's port " + port + " cannot be opened",
                () -> debuggers.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
        Thread.ofPlatform().daemon().name("sunder-debugger").start(this::forwardDebuggers);
    }

    private void forwardDebuggers() {
        List<String> tunnel = List.of("bash", "-c", TUNNEL, Integer.toString(debuggers.getLocalPort()));
        try {
            while (!debuggers.isClosed()) {
                Socket debugger = debuggers.accept();
                debugger.setTcpNoDelay(true);
                ContainerProcess.Streams streams = new ContainerProcess.Streams(
                        Optional.of(debugger.getInputStream()),
                        debugger.getOutputStream(),
                        OutputStream.nullOutputStream());
                ContainerProcess.start(container, tunnel, Map.of(), streams);
            }
        } catch (IOException | ClusterException e) {
            LOG.debug("the worker accepts no more debuggers", e);
        }
    }

    @Override
    public OutputStream requests() {
        return Channels.newOutputStream(requests.sink());
    }

    @Override
    public InputStream replies() {
        return Channels.newInputStream(replies.source());
    }

    @Override
    public boolean isAlive() {
        return process.exitStatus().isEmpty();
    }

    @Override
    public void sendInputs(WorkerTask task) {
        files.update(task.inputs(), task.skipped());
        execute("mkdir", "-p", task.history().resolveSibling("").toString());
    }

    /** The history gets its name last, so that an incomplete copy cannot be checked. */
    @Override
    public void receiveResults(WorkerTask task) {
        Path directory = task.history().resolveSibling("");
        Path draft = Path.of(task.history() + ".unfinished");
        // Kafka's indexes are no evidence, and would travel as 10 MB of zeros each.
        container.require("cd " + ShellContainer.quoted(List.of(directory.toString()))
                + " && find . -path '*/nodes/*' -type f -name '0*.*index*' ! -name '*.txnindex*' -delete");
        execute(
                "/bin/sh",
                "-c",
                "[ ! -e \"$0\" ] || mv \"$0\" \"$1\"",
                task.history().toString(),
                draft.toString());
        container.files().fetch(directory.toString(), directory);
        execute("rm", "-rf", directory.toString());
        if (Files.exists(draft)) {
            ClusterException.wrapIo(
                    draft + " cannot be renamed",
                    () -> Files.move(draft, task.history(), StandardCopyOption.ATOMIC_MOVE));
        }
    }

    private void execute(String... command) {
        container.require(ShellContainer.quoted(List.of(command)));
    }

    @Override
    public void kill() {
        try {
            container.signal("KILL");
        } catch (ClusterException e) {
            LOG.debug("the worker's container is already gone", e);
        }
    }

    @Override
    public void stop() {
        try {
            container.stop();
        } catch (ClusterException e) {
            LOG.warn("the worker's container remains until this JVM exits", e);
        } finally {
            IOUtils.closeQuietly(debuggers, requests.sink(), requests.source(), replies.sink(), replies.source());
        }
    }
}
