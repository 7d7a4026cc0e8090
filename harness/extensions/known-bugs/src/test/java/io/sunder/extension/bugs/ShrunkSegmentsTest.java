package io.sunder.extension.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.sunder.harness.diagnosis.Signatures;
import io.sunder.harness.diagnosis.ViolationGroup;
import io.sunder.histories.check.HistoryCheck;
import io.sunder.histories.check.index.HistoryIndex;
import io.sunder.histories.notation.HistoryText;
import io.sunder.histories.trace.FetchApi;
import io.sunder.histories.trace.TraceFile;
import io.sunder.histories.trace.TraceMessage;
import io.sunder.histories.trace.TraceMessage.Handling;
import io.sunder.histories.trace.TraceSummary;
import io.sunder.histories.trace.TraceWriter;
import io.sunder.histories.trace.TracedBatch;
import java.io.IOException;
import java.nio.file.Files;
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
            recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[\
            {"partition":"a-0","recovered":false,"leader":1,"idle-ms":60000,"replicas":[\
            {"node":1,"in-sync":true,"leo":9,"idle-ms":60000},{"node":2,"in-sync":true,"leo":9,"idle-ms":60000},\
            {"node":3,"in-sync":false,"leo":4,"idle-ms":60000}]}]}
            """;

    @TempDir
    Path directory;

    private List<String> bugs(String history) throws IOException {
        return bugs(history, 4, 3);
    }

    /** The last Fetch responses for follower 3 have one offset, and each follows a number of events. */
    private List<String> bugs(String history, long offset, long... eventsBefore) throws IOException {
        Path file = HistoryText.write(directory, history);
        var batch = new TracedBatch(offset, offset, 0, 0, 1, 7, 0, 0, TracedBatch.Kind.DATA);
        var result = new FetchApi.Result("a-0", "NONE", 9, 9, 0, -1, -1, -1, -1, -1, 1, List.of(batch), List.of());
        var response = new FetchApi.Response("NONE", 0, List.of(result));
        Path trace = file.resolveSibling(
                TraceFile.names(file.getFileName().toString()).get(0));
        try (TraceWriter out = new TraceWriter(Files.newOutputStream(trace), Optional.empty())) {
            for (int i = 0; i < eventsBefore.length; i++) {
                out.write(new TraceMessage(
                        i + 1, 1, eventsBefore[i], "1", "3", 7, "", 17, 0, 0, Handling.FORWARDED, 0, response));
            }
            out.finish(new TraceSummary(TraceSummary.Status.COMPLETE, "", eventsBefore.length, 0, 0, 0, 0, 1));
        }
        List<ViolationGroup> groups =
                Signatures.of(HistoryCheck.examine(file, HistoryIndex.of(file), found -> true), Optional.empty());
        assertThat(groups).hasSize(1);
        return groups.get(0).signature().bugs();
    }

    @Test
    void onlyAFollowerThatLacksRecordsOfAResizedTopicIsExplained() throws IOException {
        assertThat(bugs(STALL)).containsExactly("KAFKA-17375");
        assertThat(bugs(STALL.replace("resize=a", "resize=b"))).isEmpty();
        assertThat(bugs(STALL.replace("\"leo\":4", "\"leo\":9"))).isEmpty();
    }

    @Test
    void aFollowerThatStalledEarlierOrLaterIsNotExplained() throws IOException {
        assertThat(bugs("1: send a-0 11 @ 4\n" + STALL.replace("1: send a-0 10 @ 0\n", "")))
                .isNotEmpty();
        assertThat(bugs(STALL.replace("recovery:", "1: send a-0 11 @ 4\nrecovery:")))
                .isEmpty();
        assertThat(bugs("controller: a-0 1 epoch=0 isr=1,2\n" + STALL, 4, 4)).isEmpty();
        assertThat(bugs(STALL, 4, 1)).isEmpty();
        assertThat(bugs(STALL, 3, 3)).isEmpty();
        assertThat(bugs(STALL.replace("recovery:", "1: send a-0 11 @ 3\nrecovery:")))
                .isEmpty();
        assertThat(bugs(STALL.replace("recovery:", "node: 3 started\nrecovery:")))
                .isEmpty();
    }

    @Test
    void aFollowerThatKeepsFetchingIsNotExplained() throws IOException {
        assertThat(bugs(STALL, 4, 3, 4)).containsExactly("KAFKA-17375");
        assertThat(bugs(STALL, 4, 3, 4, 4)).isEmpty();
    }
}
