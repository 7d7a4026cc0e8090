package io.sunder.harness.link;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A snapshot of an engine's open TCP sockets, with the operating system's byte counters. Sockets that the engine has
 * closed are omitted.
 */
record SocketTable(List<Socket> sockets) {
    /** Matches the state, Recv-Q, Send-Q, local and remote address, and the details of {@code ss -i}. */
    private static final Pattern LINE =
            Pattern.compile("(ESTAB|CLOSE-WAIT) +(\\d+) +(\\d+) +(\\S+:\\d+) +(\\S+:\\d+) (.*)");

    private static final Pattern RECEIVED = Pattern.compile("\\bbytes_received:(\\d+)");
    private static final Pattern ACKNOWLEDGED = Pattern.compile("\\bbytes_acked:(\\d+)");

    /**
     * The counters of one socket.
     *
     * @param local {@code address:port}
     * @param remote {@code address:port}
     * @param read bytes read by the engine
     * @param written bytes written by the engine; one higher on the connecting side, where the SYN counts
     */
    record Socket(String local, String remote, long read, long written) {
        List<String> ends() {
            return List.of(local, remote);
        }
    }

    /**
     * The traffic in one direction of a link between two snapshots.
     *
     * @param passed bytes that the engine received and forwarded in that time
     * @param held bytes that the engine has received and not forwarded
     */
    record Traffic(long passed, long held) {
        static final Traffic NONE = new Traffic(0, 0);

        Traffic plus(Traffic other) {
            return new Traffic(passed + other.passed, held + other.held);
        }
    }

    /** Parses the output of {@code ss}, skipping lines that do not describe an open socket. */
    static SocketTable parse(List<String> lines) {
        List<Socket> sockets = new ArrayList<>();
        for (String line : lines) {
            Matcher matcher = LINE.matcher(line);
            if (matcher.matches()) {
                String details = matcher.group(6);
                // The peer's FIN counts as a received byte, and as an unread one until the engine has seen it.
                long fin = matcher.group(1).equals("CLOSE-WAIT") ? 1 : 0;
                long unread = Long.parseLong(matcher.group(2));
                sockets.add(new Socket(
                        unmapIpv4(matcher.group(4)),
                        unmapIpv4(matcher.group(5)),
                        Math.max(0, number(RECEIVED, details) - Math.max(fin, unread)),
                        number(ACKNOWLEDGED, details) + Long.parseLong(matcher.group(3))));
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

    /** Returns a lower bound of a link's traffic since an earlier snapshot. */
    Traffic since(SocketTable earlier, LinkEndpoint link, Direction direction) {
        if (direction == Direction.BOTH) {
            return since(earlier, link, Direction.REQUEST).plus(since(earlier, link, Direction.RESPONSE));
        }
        ToLongFunction<Socket> forwarded =
                socket -> Math.max(0, socket.written() - (direction == Direction.REQUEST ? 1 : 0));
        List<Socket> sources = sources(link, direction);
        List<Socket> sinks = sinks(link, direction);
        long entered = total(sources, Socket::read) - earlier.total(sources, Socket::read);
        long passed = Math.min(entered, total(sinks, forwarded) - earlier.total(sinks, forwarded));
        long heldBefore = hasAllConnectionsOf(earlier, link)
                ? earlier.total(sources, Socket::read) - total(earlier.sinks(link, direction), forwarded)
                : 0;
        return new Traffic(Math.max(0, passed), Math.max(0, Math.max(entered - passed, heldBefore)));
    }

    /**
     * Returns whether all of a link's connections in an earlier snapshot had both their sockets, and still have. Only
     * the engine can pair accepted sockets with outgoing ones, and a connection with one closed side would report all its
     * past traffic as held.
     */
    private boolean hasAllConnectionsOf(SocketTable earlier, LinkEndpoint link) {
        return earlier.accepted(link).size() == earlier.opened(link).size()
                && ends(accepted(link)).containsAll(ends(earlier.accepted(link)))
                && ends(opened(link)).containsAll(ends(earlier.opened(link)));
    }

    private List<Socket> sources(LinkEndpoint link, Direction direction) {
        return direction == Direction.REQUEST ? accepted(link) : opened(link);
    }

    private List<Socket> sinks(LinkEndpoint link, Direction direction) {
        return direction == Direction.REQUEST ? opened(link) : accepted(link);
    }

    /** Sums a counter, as of this snapshot, over the given sockets. */
    private long total(List<Socket> selected, ToLongFunction<Socket> counter) {
        Set<List<String>> ends = ends(selected);
        return sockets.stream()
                .filter(socket -> ends.contains(socket.ends()))
                .mapToLong(counter)
                .sum();
    }

    private static Set<List<String>> ends(List<Socket> sockets) {
        return sockets.stream().map(Socket::ends).collect(Collectors.toSet());
    }

    private List<Socket> accepted(LinkEndpoint link) {
        String listen = LinkMesh.format(link.listen());
        return sockets.stream().filter(socket -> socket.local().equals(listen)).toList();
    }

    private List<Socket> opened(LinkEndpoint link) {
        String listen = LinkMesh.format(link.listen());
        String upstream = LinkMesh.format(link.upstream());
        return sockets.stream()
                .filter(socket ->
                        socket.remote().equals(upstream) && !socket.local().equals(listen))
                .toList();
    }
}
