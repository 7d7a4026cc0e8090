package io.sunder.harness.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartProgressTest {
    @Test
    void onlyANewKindOfMessageIsProgress(@TempDir Path directory) throws IOException {
        NodeFiles node = new NodeFiles(directory);
        StartProgress progress = new StartProgress(List.of(node));
        assertThat(progress.hasAdvanced()).isFalse();

        Files.writeString(node.log(), "[10:00:01.5] Node -2 disconnected after 7ms, id x-Yz3_a\n");
        assertThat(progress.hasAdvanced()).isTrue();

        Files.writeString(
                node.log(),
                "[10:00:02.25] Node 101 disconnected after 12ms, id 9bQ\n[10:00:03.0] Load",
                StandardOpenOption.APPEND);
        assertThat(progress.hasAdvanced()).isFalse();

        Files.writeString(node.log(), "ing logs\n", StandardOpenOption.APPEND);
        assertThat(progress.hasAdvanced()).isTrue();
    }
}
