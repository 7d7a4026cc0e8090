package io.sunder.harness.signature;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.notation.HistoryText;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShrunkSegmentsTest {
    private static final String STALL = """
            1: send a-0 10 @ 0
            nemesis: config f begin a effects segment-resize=a
            nemesis: config f end a
            recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","partitions":[\
            {"partition":"a-0","recovered":false,"leader":1,"idle-ms":60000,"replicas":[\
            {"node":1,"in-sync":true,"leo":9,"idle-ms":60000},{"node":2,"in-sync":true,"leo":9,"idle-ms":60000},\
            {"node":3,"in-sync":false,"leo":4,"idle-ms":60000}]}]}
            """;

    @TempDir
    Path directory;

    private List<String> bugs(String history) {
        var checked = HistoryCheck.examine(HistoryText.write(directory, history), found -> true);
        List<ViolationGroup> groups = Signatures.of(checked, Optional.empty());
        assertThat(groups).hasSize(1);
        return groups.get(0).signature().bugs();
    }

    @Test
    void onlyAFollowerThatLacksRecordsOfAResizedTopicIsExplained() {
        assertThat(bugs(STALL)).containsExactly("KAFKA-17375");
        assertThat(bugs(STALL.replace("resize=a", "resize=b"))).isEmpty();
        assertThat(bugs(STALL.replace("\"leo\":4", "\"leo\":9"))).isEmpty();
    }

    @Test
    void aFollowerThatStalledEarlierOrLaterIsNotExplained() {
        assertThat(bugs("1: send a-0 11 @ 4\n" + STALL.replace("1: send a-0 10 @ 0\n", "")))
                .isNotEmpty();
        assertThat(bugs(STALL.replace("recovery:", "1: send a-0 11 @ 4\nrecovery:")))
                .isEmpty();
        assertThat(bugs("controller: a-0 1 epoch=0 isr=1,2\n" + STALL)).isEmpty();
        assertThat(bugs(STALL.replace("recovery:", "1: send a-0 11 @ 3\nrecovery:")))
                .isEmpty();
        assertThat(bugs(STALL.replace("recovery:", "node: 3 started\nrecovery:")))
                .isEmpty();
    }
}
