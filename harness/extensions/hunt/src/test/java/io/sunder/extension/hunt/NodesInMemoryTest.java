package io.sunder.extension.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.RequiresLinux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RequiresLinux("directories in /dev/shm are named after the pid namespace")
class NodesInMemoryTest {
    /** Linux gives no process an id above 2^22. */
    private static final long EXITED_PID = 5_000_000;

    @TempDir
    private Path tmpfs;

    @TempDir
    private Path run;

    private NodesInMemory create() {
        return NodesInMemory.create(run.resolve("nodes"), tmpfs, 1).orElseThrow();
    }

    @Test
    void aKeptRunGetsItsFilesWithoutTheIndexes() throws IOException {
        Path log = run.resolve("nodes/broker-1/0.log");
        try (NodesInMemory nodes = create()) {
            Files.createDirectory(log.getParent());
            Files.writeString(log, "records");
            Files.createFile(log.resolveSibling("0.index"));
            assertThat(log).startsWith(tmpfs);

            nodes.moveToDisk();
        }

        assertThat(log).hasContent("records");
        assertThat(log.resolveSibling("0.index")).doesNotExist();
        assertThat(tmpfs).isEmptyDirectory();
    }

    @Test
    void aDeletedRunLeavesNothing() throws IOException {
        try (NodesInMemory nodes = create()) {
            Files.createFile(run.resolve("nodes/file"));
            Files.delete(run.resolve("nodes"));

            nodes.moveToDisk();
        }

        assertThat(run).isEmptyDirectory();
        assertThat(tmpfs).isEmptyDirectory();
    }

    @Test
    void aSmallOrMissingTmpfsIsNotUsed() {
        assertThat(NodesInMemory.create(run.resolve("nodes"), tmpfs, Long.MAX_VALUE))
                .isEmpty();
        assertThat(NodesInMemory.create(run.resolve("nodes"), tmpfs.resolve("missing"), 0))
                .isEmpty();
        assertThat(run).isEmptyDirectory();
    }

    @Test
    void onlyTheDirectoriesOfExitedProcessesAreReclaimed() throws IOException {
        String prefix = NodesInMemory.prefix();
        Files.createDirectories(tmpfs.resolve(prefix + EXITED_PID + "-1/broker-1"));
        Path live = Files.createDirectory(
                tmpfs.resolve(prefix + ProcessHandle.current().pid() + "-1"));
        Path ofOtherContainer = Files.createDirectory(tmpfs.resolve("sunder-1-" + EXITED_PID + "-1"));

        create().close();

        assertThat(tmpfs.toFile().listFiles()).containsExactlyInAnyOrder(live.toFile(), ofOtherContainer.toFile());
    }
}
