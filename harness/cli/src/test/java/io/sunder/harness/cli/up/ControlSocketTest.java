package io.sunder.harness.cli.up;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.cli.up.ControlCommands.Reply;
import io.sunder.harness.cli.up.ControlCommands.Status;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(20)
class ControlSocketTest {
    @TempDir
    private Path run;

    private SocketChannel connect() throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(Files.readSymbolicLink(run.resolve("control.sock"))));
    }

    @Test
    void aSilentCallerAndOneThatNeverReadsBlockNoOther() throws IOException {
        ControlSocket socket = new ControlSocket(
                run, command -> new Reply(Status.DONE, command.equals("heal") ? "healed" : "x".repeat(4 << 20)));
        try (socket;
                SocketChannel silent = connect();
                SocketChannel notReading = connect()) {
            silent.write(ByteBuffer.wrap(new byte[] {'s'}));
            notReading.shutdownOutput();
            assertEquals(new Reply(Status.DONE, "healed"), ControlSocket.send(run, "heal"));
        }
    }
}
