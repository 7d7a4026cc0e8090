package io.sunder.harness.link;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an engine's sockets with Linux's {@code ss} (iproute2), for engines that have no counters for open connections.
 * If {@code ss} is missing or lacks permission, it yields no data and thus no witness.
 *
 * @param command the command that lists the sockets
 * @param filter a substring that selects the engine's lines; empty for all lines
 */
public record EngineSockets(List<String> command, String filter) {
    private static final int TIMEOUT_SECONDS = 5;

    /** For an engine whose sockets cannot be inspected. */
    public static final EngineSockets UNAVAILABLE = new EngineSockets(List.of(), "");

    public EngineSockets {
        command = List.copyOf(command);
    }

    /** Returns an instance for a local process of this user. */
    public static EngineSockets ofProcess(long pid) {
        return new EngineSockets(List.of("ss", "-tinpHO"), "pid=" + pid + ",");
    }

    /**
     * Returns an instance for an engine with its own network namespace, as in a container. Requires root.
     *
     * @param pid the host pid of a process in the namespace
     */
    public static EngineSockets ofNamespace(long pid) {
        return new EngineSockets(List.of("nsenter", "--net=/proc/" + pid + "/ns/net", "ss", "-tinHO"), "");
    }

    /** Reads the sockets; empty if that is not possible on this machine. */
    Optional<SocketTable> read() {
        if (command.isEmpty()) {
            return Optional.empty();
        }
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException notInstalled) {
            return Optional.empty();
        }
        try {
            List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(filter))
                    .toList();
            boolean read = process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && process.exitValue() == 0;
            return read ? Optional.of(SocketTable.parse(lines)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            process.destroy();
        }
    }

    /**
     * A snapshot of an engine's TCP sockets, with the operating system's byte counters.
     *
     * @param sockets all sockets except listening ones
     */
    record SocketTable(List<Socket> sockets) {
        /** Matches the state, Recv-Q, Send-Q, local and remote address, and the details of {@code ss -i}. */
        private static final Pattern LINE = Pattern.compile("[A-Z0-9-]+ +\\d+ +(\\d+) +(\\S+:\\d+) +(\\S+:\\d+) (.*)");

        private static final Pattern RECEIVED = Pattern.compile("\\bbytes_received:(\\d+)");
        private static final Pattern ACKNOWLEDGED = Pattern.compile("\\bbytes_acked:(\\d+)");

        /**
         * The counters of one socket.
         *
         * @param local {@code address:port}
         * @param remote {@code address:port}
         * @param received bytes received since the socket was opened
         * @param acknowledged bytes acknowledged by the peer; one higher on the connecting side
         * @param unsent bytes written by the engine and not yet acknowledged
         */
        record Socket(String local, String remote, long received, long acknowledged, long unsent) {}

        /** The bytes of a link in one direction that the engine has received and forwarded. */
        record Bytes(long entered, long forwarded) {
            long held() {
                return Math.max(0, entered - forwarded);
            }
        }

        /** Parses the output of {@code ss -tinHO}, skipping lines that do not describe a socket. */
        static SocketTable parse(List<String> lines) {
            List<Socket> sockets = new ArrayList<>();
            for (String line : lines) {
                Matcher matcher = LINE.matcher(line);
                if (matcher.matches()) {
                    String details = matcher.group(4);
                    sockets.add(new Socket(
                            unmapIpv4(matcher.group(2)),
                            unmapIpv4(matcher.group(3)),
                            number(RECEIVED, details),
                            number(ACKNOWLEDGED, details),
                            Long.parseLong(matcher.group(1))));
                }
            }
            return new SocketTable(List.copyOf(sockets));
        }

        /** Converts an IPv4-mapped address ({@code [::ffff:127.0.0.1]:80}) to IPv4. */
        private static String unmapIpv4(String address) {
            return address.replaceFirst("^\\[::ffff:([0-9.]+)]", "$1");
        }

        private static long number(Pattern pattern, String text) {
            Matcher matcher = pattern.matcher(text);
            return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
        }

        /**
         * Returns the traffic of a link's open connections since they were opened.
         *
         * <p>Only the engine can pair accepted sockets with outgoing ones. The result is zero unless their numbers are
         * equal, because a connection with one closed side would report all its past traffic as held.
         */
        Bytes of(LinkEndpoint link, Direction direction) {
            List<Socket> accepted = accepted(link);
            List<Socket> opened = opened(link);
            if (accepted.size() != opened.size()) {
                return new Bytes(0, 0);
            }
            long toUpstream = forwarded(opened)
                    - opened.stream().filter(s -> s.acknowledged() > 0).count();
            return direction == Direction.REQUEST
                    ? new Bytes(received(accepted), toUpstream)
                    : new Bytes(received(opened), forwarded(accepted));
        }

        private List<Socket> accepted(LinkEndpoint link) {
            String listen = LinkMesh.format(link.listen());
            return sockets.stream().filter(s -> s.local().equals(listen)).toList();
        }

        private List<Socket> opened(LinkEndpoint link) {
            String listen = LinkMesh.format(link.listen());
            String upstream = LinkMesh.format(link.upstream());
            return sockets.stream()
                    .filter(s -> s.remote().equals(upstream) && !s.local().equals(listen))
                    .toList();
        }

        private static long received(List<Socket> sockets) {
            return sockets.stream().mapToLong(Socket::received).sum();
        }

        private static long forwarded(List<Socket> sockets) {
            return sockets.stream()
                    .mapToLong(socket -> socket.acknowledged() + socket.unsent())
                    .sum();
        }

        /** Returns the bytes that were received since an earlier snapshot and have not been forwarded. */
        long heldSince(SocketTable earlier, LinkEndpoint link, Direction direction) {
            return direction == Direction.BOTH
                    ? heldSince(earlier, link, Direction.REQUEST) + heldSince(earlier, link, Direction.RESPONSE)
                    : Math.min(of(link, direction).held(), enteredSince(earlier, link, direction));
        }

        /** Returns the bytes received since an earlier snapshot, on connections that are still open. */
        long enteredSince(SocketTable earlier, LinkEndpoint link, Direction direction) {
            List<Socket> receiving = direction == Direction.REQUEST ? accepted(link) : opened(link);
            return receiving.stream()
                    .mapToLong(now -> Math.max(0, now.received() - earlier.receivedBy(now)))
                    .sum();
        }

        private long receivedBy(Socket socket) {
            return sockets.stream()
                    .filter(s -> s.local().equals(socket.local()) && s.remote().equals(socket.remote()))
                    .mapToLong(Socket::received)
                    .sum();
        }
    }
}
