package io.sunder.harness.runtime.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.NodeJar;
import io.sunder.harness.error.ClusterException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeCommandTest {
    @TempDir
    Path directory;

    private NodeCommand command() {
        return new NodeCommand(
                List.of(Path.of("/a.jar"), Path.of("/b.jar")),
                List.of("-Xmx256m", "-Xmx512m"),
                "some.Server",
                new NodeFiles(directory),
                directory.resolve("server.properties"),
                List.of("--standalone"));
    }

    @Test
    void optionsComeBeforeTheMainClassAndTheUsersLast() {
        List<String> arguments = command().arguments();
        assertEquals(NodeCommand.currentJava().toString(), arguments.get(0));
        assertTrue(arguments.indexOf("-Xmx256m") < arguments.indexOf("-Xmx512m"));
        assertTrue(arguments.indexOf("-Xmx512m") < arguments.indexOf("/a.jar:/b.jar"));
        assertEquals(
                List.of(
                        NodeJar.MAIN_CLASS,
                        "some.Server",
                        directory.resolve("server.properties").toString(),
                        directory.resolve("data").toString(),
                        "--standalone"),
                arguments.subList(arguments.size() - 5, arguments.size()));
    }

    @Test
    void aHomeWithoutJavaIsNamed() {
        var refused = assertThrows(ClusterException.class, () -> NodeCommand.javaOf(directory));
        assertTrue(refused.getMessage().contains(directory.resolve("bin/java").toString()), refused.getMessage());
    }

    @Test
    void aDirectoryThatIsGoneIsNamed() {
        NodeCommand gone = new NodeCommand(
                List.of(), List.of(), "some.Server", new NodeFiles(directory.resolve("gone")), directory, List.of());
        var refused = assertThrows(ClusterException.class, () -> gone.launch(List.of(), Map.of()));
        assertTrue(refused.getMessage().contains(directory.resolve("gone").toString()), refused.getMessage());
    }
}
