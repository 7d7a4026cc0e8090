package io.sunder.harness.proxy;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;

/**
 * The end of a tunnel inside a container: {@code TunnelMain PORT [HOST:PORT...]}. A container cannot connect to a
 * harness on another machine, so the harness opens all connections, to {@code PORT}. On each it sends the token of
 * {@link EngineMain#TOKEN}, a {@link Request} and a number. After a response of one byte, the connection carries
 * another one.
 */
public final class TunnelMain {
    private static final int HEADER_TIMEOUT_MS = 30_000;
    private static final int RETRY_INTERVAL_MS = 50;

    /** How the carried connection is obtained. */
    public enum Request {
        /** Accepts it on the address of the arguments with that index. */
        ACCEPT,
        /** Connects to that port of 127.0.0.1. */
        CONNECT,
        /** Connects to that port as soon as a program listens on it. */
        AWAIT
    }

    private TunnelMain() {}

    /** Serves until the process is terminated. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<ServerSocket> listeners = new ArrayList<>();
        for (String address : List.of(arguments).subList(1, arguments.length)) {
            int colon = address.lastIndexOf(':');
            listeners.add(new ServerSocket(
                    Integer.parseInt(address.substring(colon + 1)),
                    0,
                    InetAddress.getByName(address.substring(0, colon))));
        }
        String token = Objects.requireNonNull(System.getenv(EngineMain.TOKEN));
        var unused = serve(new ServerSocket(Integer.parseInt(arguments[0])), token, listeners);
        new CountDownLatch(1).await();
    }

    /** Starts serving the requests that arrive at an entrance. */
    public static TcpRelay serve(ServerSocket entrance, String token, List<ServerSocket> listeners) {
        return new TcpRelay(entrance, harness -> {
            harness.setSoTimeout(HEADER_TIMEOUT_MS);
            DataInputStream header = new DataInputStream(harness.getInputStream());
            if (!MessageDigest.isEqual(
                    token.getBytes(StandardCharsets.UTF_8), header.readUTF().getBytes(StandardCharsets.UTF_8))) {
                throw new IOException("the token is wrong");
            }
            Socket carried = switch (Request.valueOf(header.readUTF())) {
                case ACCEPT -> listeners.get(header.readInt()).accept();
                case CONNECT -> new Socket(InetAddress.getLoopbackAddress(), header.readInt());
                case AWAIT -> await(header.readInt(), harness);
            };
            try {
                harness.setSoTimeout(0);
                harness.getOutputStream().write(0);
                return carried;
            } catch (IOException e) {
                carried.close();
                throw e;
            }
        });
    }

    private static Socket await(int port, Socket harness) throws IOException {
        harness.setSoTimeout(RETRY_INTERVAL_MS);
        while (isWaiting(harness)) {
            try {
                return new Socket(InetAddress.getLoopbackAddress(), port);
            } catch (ConnectException refused) {
                // The program does not listen yet.
            }
        }
        throw new EOFException("the harness no longer waits");
    }

    private static boolean isWaiting(Socket harness) throws IOException {
        try {
            return harness.getInputStream().read() >= 0;
        } catch (SocketTimeoutException silent) {
            return true;
        }
    }
}
