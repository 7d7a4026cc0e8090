package io.sunder.harness.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.campaign.runs.ResultFile;
import io.sunder.harness.campaign.runs.Results;
import io.sunder.harness.cli.option.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code sunder merge} on the shards of a hunt. */
class MergedHuntTest {
    @TempDir
    Path folder;

    private int sunder(String line) {
        return Invocation.of(folder, line).exitCode();
    }

    @Test
    void aHuntIsCompleteOnlyIfAllItsShardsHaveEnded() throws IOException {
        for (int number = 1; number <= 2; number++) {
            sunder("hunt --runtime process --budget 0s --folder ~" + number + " --shard " + number + "/2");
            // Neither shard has enough episodes by itself.
            for (int episode = number; episode <= 10; episode += 2) {
                new ResultFile(folder.resolve(Integer.toString(number))).add(Results.valid("hunt", episode));
            }
        }
        assertEquals(ExitCode.UNKNOWN, sunder("merge ~1 --folder ~all"));
        assertEquals(ExitCode.VALID, sunder("merge ~1 ~2 --folder ~all"));

        // Simulates a shard that was killed.
        Path shard = folder.resolve("2/shard.json");
        Files.writeString(shard, Files.readString(shard).replace("\"ended\":0", "\"ended\":null"));
        assertEquals(ExitCode.UNKNOWN, sunder("merge ~1 ~2 --folder ~all"));
    }
}
