package io.sunder.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFileTest {
    @TempDir
    private Path folder;

    private Path write(String name, String text, long modifiedMillis) throws IOException {
        Path file = Files.writeString(folder.resolve(name), text);
        return Files.setLastModifiedTime(file, FileTime.fromMillis(modifiedMillis));
    }

    private static List<Boolean> threePolls(WatchedFile watched) {
        return Stream.generate(watched::poll).limit(3).toList();
    }

    @Test
    void aSaveIsReportedOnceWhenItIsComplete() throws IOException {
        WatchedFile watched = new WatchedFile(write("s.yaml", "seed: 1", 1_000));
        assertThat(threePolls(watched)).containsOnly(false);

        write("s.yaml", "", 2_000);
        assertThat(watched.poll()).isFalse();
        write("s.yaml", "seed: 1", 2_000);

        assertThat(threePolls(watched)).containsExactly(false, true, false);
    }

    @Test
    void aRenameOverTheFileIsASaveEvenWithTheSameTimeAndSize() throws IOException {
        Path file = write("s.yaml", "seed: 1", 1_000);
        WatchedFile watched = new WatchedFile(file);

        Files.move(write("draft", "seed: 2", 1_000), file, StandardCopyOption.ATOMIC_MOVE);

        assertThat(threePolls(watched)).containsExactly(false, true, false);
    }

    @Test
    void aRemovedFileIsAwaited() throws IOException {
        Path file = write("s.yaml", "seed: 1", 1_000);
        WatchedFile watched = new WatchedFile(file);

        Files.delete(file);
        assertThat(threePolls(watched)).containsOnly(false);
        write("s.yaml", "seed: 2", 2_000);

        assertThat(threePolls(watched)).containsExactly(false, true, false);
    }
}
