package io.sunder.harness.cluster;

import io.sunder.harness.error.ClusterException;
import io.sunder.harness.proxy.KernelSockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/**
 * Lists the TCP connections of processes. On Linux it joins the kernel's socket tables with each process's open files.
 * Elsewhere, such as on macOS, it runs {@code lsof}.
 */
public final class ConnectionTable {
    private static final Path PROC = Path.of("/proc");
    private static final Pattern SOCKET = Pattern.compile("socket:\\[([0-9]+)]");
    private static final String ARROW = "->";

    /** The fields of a line in {@code /proc/net/tcp}: {@code sl local remote state ...}. */
    private static final int LOCAL = 1;

    private static final int REMOTE = 2;
    private static final int STATE = 3;
    private static final int INODE = 9;
    private static final String ESTABLISHED = "01";

    /** The inode of a socket that no process holds. */
    private static final Long ORPHANED = 0L;

    private ConnectionTable() {}

    /** An established connection, as seen from one endpoint. */
    public record TcpConnection(InetSocketAddress local, InetSocketAddress remote) {}

    /**
     * Returns the established connections by process id. A connection between two of the processes appears under both.
     *
     * @throws ClusterException if connections cannot be listed on this system
     */
    public static Map<Long, List<TcpConnection>> of(Set<Long> pids) {
        try {
            if (hasKernelTable()) {
                return fromKernel(pids);
            }
            if (CommandOutput.hasProgram("lsof")) {
                return fromLsof(pids);
            }
        } catch (IOException e) {
            throw new ClusterException(
                    "cannot inspect the connections of a process: " + e
                            + "; did it exit, or does it run as another user?",
                    e);
        }
        throw new ClusterException("cannot list connections: this system has neither /proc/net/tcp nor the"
                + " program lsof; install lsof so that the use of the links can be verified");
    }

    private static boolean hasKernelTable() {
        return Files.isReadable(PROC.resolve("net/tcp")) && Files.isDirectory(PROC.resolve("self/fd"));
    }

    private static Map<Long, List<TcpConnection>> fromKernel(Set<Long> pids) throws IOException {
        // Read the open files before the table, so that a connection opened in between merely lacks an owner.
        Map<Long, List<Long>> sockets = new HashMap<>();
        for (long pid : pids) {
            sockets.put(pid, socketsOf(pid));
        }
        Map<Long, TcpConnection> table = kernelTable();
        Map<Long, List<TcpConnection>> found = new HashMap<>();
        sockets.forEach((pid, inodes) -> found.put(
                pid, inodes.stream().filter(table::containsKey).map(table::get).toList()));
        return found;
    }

    /**
     * Returns established connections that include all those of any process to this one. {@code lsof} does not see the
     * processes of other users, so it is asked for this process's end of each connection.
     */
    public static List<TcpConnection> toThisProcess() {
        if (!hasKernelTable()) {
            return of(Set.of(ProcessHandle.current().pid())).values().stream()
                    .flatMap(List::stream)
                    .map(own -> new TcpConnection(/* local= */ own.remote(), /* remote= */ own.local()))
                    .toList();
        }
        Map<Long, TcpConnection> table =
                ClusterException.wrapIo("cannot list the connections", ConnectionTable::kernelTable);
        table.remove(ORPHANED);
        return List.copyOf(table.values());
    }

    private static Map<Long, TcpConnection> kernelTable() throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(PROC.resolve("net/tcp")));
        if (Files.isReadable(PROC.resolve("net/tcp6"))) {
            lines.addAll(Files.readAllLines(PROC.resolve("net/tcp6")));
        }
        return parseKernel(lines, ByteOrder.nativeOrder());
    }

    private static List<Long> socketsOf(long pid) throws IOException {
        List<Long> inodes = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(PROC.resolve(Long.toString(pid)).resolve("fd"))) {
            for (Path file : files) {
                try {
                    Matcher socket = SOCKET.matcher(Files.readSymbolicLink(file).toString());
                    if (socket.matches()) {
                        inodes.add(Long.parseLong(socket.group(1)));
                    }
                } catch (NoSuchFileException e) {
                    // Closed since the directory was listed.
                }
            }
        } catch (NoSuchFileException e) {
            return List.of(); // child processes may exit at any time
        }
        return inodes;
    }

    /**
     * Parses {@code /proc/net/tcp} and {@code tcp6}.
     *
     * @return the established connections by socket inode; all other lines are skipped
     */
    public static Map<Long, TcpConnection> parseKernel(List<String> lines, ByteOrder order) {
        Map<Long, TcpConnection> found = new LinkedHashMap<>();
        for (String line : lines) {
            String[] fields = line.strip().split(" +", -1);
            if (fields.length > INODE && fields[STATE].equals(ESTABLISHED)) {
                found.put(
                        Long.parseLong(fields[INODE]),
                        new TcpConnection(
                                KernelSockets.address(fields[LOCAL], order),
                                KernelSockets.address(fields[REMOTE], order)));
            }
        }
        return found;
    }

    /**
     * The status of lsof is the same after a failure as without matches, so it must find a socket that is known to
     * exist.
     */
    private static Map<Long, List<TcpConnection>> fromLsof(Set<Long> pids) throws IOException {
        long self = ProcessHandle.current().pid();
        String list = Stream.concat(Stream.of(self), pids.stream())
                .distinct()
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        List<String> lsof = List.of("lsof", "-nP", "-iTCP", "-sTCP:ESTABLISHED,LISTEN", "-a", "-p", list, "-Fpn");
        try (ServerSocket known = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Map<Long, List<TcpConnection>> found =
                    parseLsof(CommandOutput.withoutErrors(lsof).text());
            if (!found.containsKey(self)) {
                throw new ClusterException(
                        "lsof does not work: it does not list the open port " + known.getLocalPort());
            }
            found.keySet().retainAll(pids);
            return found;
        }
    }

    /** Parses lsof's output: {@code pPID} starts a process, and {@code nLOCAL->REMOTE} is one of its connections. */
    static Map<Long, List<TcpConnection>> parseLsof(String output) {
        Map<Long, List<TcpConnection>> found = new LinkedHashMap<>();
        List<TcpConnection> current = new ArrayList<>();
        for (String line : output.lines().toList()) {
            int arrow = line.indexOf(ARROW);
            if (line.startsWith("p")) {
                current = new ArrayList<>();
                found.put(Long.parseLong(line.substring(1)), current);
            } else if (line.startsWith("n") && arrow >= 0) {
                current.add(new TcpConnection(
                        address(line.substring(1, arrow)), address(line.substring(arrow + ARROW.length()))));
            }
        }
        return found;
    }

    /** Parses {@code host:port}. The host is always a literal address, because lsof runs with -n. */
    private static InetSocketAddress address(String text) {
        return new InetSocketAddress(Utils.getHost(text), Utils.getPort(text));
    }
}
