package io.sunder.histories.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sunder.histories.explain.Explainer.NoSuchRecordException;
import io.sunder.histories.history.read.HistorySource;
import io.sunder.histories.notation.HistoryText;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What one client did in a span of time. */
class ClientTimelineTest {
    private static final long SECOND = 1_000_000_000;

    @TempDir
    private Path folder;

    private HistorySource history() throws IOException {
        return HistorySource.of(HistoryText.write(folder, """
                2: read a 0=10
                @9s
                nemesis: kill f1 begin 1
                2: poll
                @10.5s
                2: ok a 1=11 2=12 4=14, b 7=20
                3: read a 0=10
                2: poll
                2: ok
                2: poll
                2: ok
                2: throws TimeoutException
                @13s
                nemesis: kill f1 end 1
                2: read a 5=15
                """));
    }

    @Test
    void listsTheOperationsAndFaultsThatOverlapTheSpan() throws IOException {
        ClientTimeline timeline = new ClientTimeline(history(), "consumer 2", 10 * SECOND, 12 * SECOND);

        JsonNode json = JsonMapper.shared().readTree(timeline.toJson());
        assertThat(json.path("happened").findValuesAsString("text"))
                .containsExactly(
                        "fault f1 (kill 1) is requested",
                        "poll: read a offsets 1 to 2, read a offset 4 value 14, read b offset 7 value 20",
                        "2 polls without records",
                        "poll failed (TimeoutException)");
        assertThat(timeline.toText())
                .startsWith("consumer 2 from 10.000 s to 12.000 s: 4 operations, 0 records sent, 4 records read\n");
    }

    @Test
    void anUnknownClientIsRefusedWithTheNamesOfTheOthers() {
        assertThatThrownBy(() -> new ClientTimeline(history(), "2", 0, Long.MAX_VALUE))
                .isInstanceOf(NoSuchRecordException.class)
                .hasMessageEndingWith("consumer 2, consumer 3");
    }
}
