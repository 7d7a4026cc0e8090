package io.sunder.broker.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.sunder.broker.defect.Behaviour;
import io.sunder.broker.replica.LeaderEpochs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderEpochFileTest {
    @TempDir(factory = MemoryBacked.class)
    Path path;

    private LeaderEpochFile file;

    @BeforeEach
    void inAnEmptyDirectory() {
        file = new LeaderEpochFile(path, Behaviour.correct());
    }

    @Test
    void usesKafkasFormatAndRecordsEveryChange() throws IOException {
        LeaderEpochs epochs = file.read();
        epochs.assign(2, 10);
        epochs.assign(4, 20);
        Path checkpoint = path.resolve("leader-epoch-checkpoint");
        assertEquals("0\n2\n2 10\n4 20\n", Files.readString(checkpoint));
        assertEquals(epochs.entries(), file.read().entries());
        epochs.truncateFromEnd(0);
        assertEquals("0\n0\n", Files.readString(checkpoint));
    }

    @Test
    void isRefusedIfMalformed() throws IOException {
        for (String text :
                List.of("", "1\n0\n", "0\n2\n1 1\n", "0\n1\n1\n", "0\n1\na b\n", "0\n2\n2 5\n1 9\n", "0\n1\n-1 5\n")) {
            Files.writeString(path.resolve("leader-epoch-checkpoint"), text);
            assertThrows(IOException.class, () -> file.read(), text);
        }
    }
}
