package io.sunder.harness.proxy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Linux's tables of the TCP sockets in this network namespace. Not thread-safe. */
public final class KernelSockets implements HangingAttempts {
    private static final Path COUNTERS = Path.of("/proc/net/netstat");
    private static final List<Path> TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
    private static final String SYN_SENT = "02";

    private String overflows = "";

    KernelSockets() {}

    static boolean exist() {
        return Files.isReadable(COUNTERS);
    }

    /** Reads the tables, which takes milliseconds, only if the kernel has dropped a SYN since the last call. */
    @Override
    public List<Attempt> read() throws IOException {
        String before = overflows;
        overflows = overflows();
        List<Attempt> attempts = new ArrayList<>();
        for (Path table : TABLES) {
            if (!overflows.equals(before) && Files.exists(table)) {
                for (String line : Files.readAllLines(table)) {
                    // The fields are: sl local remote state ...
                    String[] fields = line.strip().split(" +", 5);
                    if (fields[3].equals(SYN_SENT)) {
                        attempts.add(new Attempt(
                                address(fields[1], ByteOrder.nativeOrder()),
                                address(fields[2], ByteOrder.nativeOrder())));
                    }
                }
            }
        }
        return attempts;
    }

    /** Returns the counter of full backlogs, from a line of names that is followed by a line of values. */
    private static String overflows() throws IOException {
        List<String> lines = Files.readAllLines(COUNTERS);
        for (int i = 0; i + 1 < lines.size(); i++) {
            int column = List.of(lines.get(i).split(" ", -1)).indexOf("ListenOverflows");
            if (column >= 0) {
                return lines.get(i + 1).split(" ", -1)[column];
            }
        }
        throw new IOException(COUNTERS + " has no counter ListenOverflows");
    }

    /** Parses an address of a table: hexadecimal 32-bit words in the machine's byte order, a colon and the port. */
    public static InetSocketAddress address(String text, ByteOrder order) {
        int colon = text.indexOf(':');
        ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(order);
        for (int word = 0; word < colon; word += 8) {
            bytes.putInt(HexFormat.fromHexDigits(text, word, word + 8));
        }
        try {
            return new InetSocketAddress(
                    InetAddress.getByAddress(bytes.array()), Integer.parseInt(text.substring(colon + 1), 16));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("'" + text + "' is not the address of a socket", e);
        }
    }
}
