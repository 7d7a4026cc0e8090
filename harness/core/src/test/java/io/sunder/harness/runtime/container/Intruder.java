package io.sunder.harness.runtime.container;

import java.net.Socket;

/** Runs inside a node's container and opens a connection that bypasses the mesh. Depends only on the JDK. */
final class Intruder {
    private Intruder() {}

    public static void main(String[] arguments) throws Exception {
        try (Socket socket = new Socket(arguments[0], Integer.parseInt(arguments[1]))) {
            System.out.println("connected from " + socket.getLocalSocketAddress());
            // Block until the peer closes the idle connection or this process is killed.
            int end = socket.getInputStream().read();
            System.out.println("over: " + end);
        }
    }
}
