package io.sunder.histories.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.MetadataDifference;
import io.sunder.histories.history.event.MetadataDifference.Aspect;
import io.sunder.histories.history.event.QuorumEvent.MetadataComparison;
import io.sunder.histories.notation.HistoryText;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The checks of the brokers' log directories and of their copies of the metadata. */
class BrokerStateTest {
    private static final String OFFLINE = "node: 2 log-dir-offline\n";
    private static final String FAILURE = "nemesis: fail-log-dir f begin 2 effects log-dir-failure=2\n";
    private static final String HEAL = "nemesis: fail-log-dir f end 2\n";
    private static final String RECOVERED = """
            recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[]}
            """;

    @TempDir
    Path directory;

    @Test
    void onlyAnEarlierFaultOfItsDiskLetsABrokerTakeADirectoryOffline() {
        assertEquals("", judge(FAILURE + OFFLINE + HEAL));
        assertEquals("", judge("nemesis: disk-error f begin 2 effects exit=2\n" + OFFLINE));
        assertEquals("offline-log-dir broker-2", judge(OFFLINE + FAILURE + HEAL));
        assertEquals("offline-log-dir broker-2", judge(FAILURE.replace('2', '3') + OFFLINE));
        assertEquals(
                "offline-log-dir broker-2",
                judge("nemesis: move-replicas f begin 2 effects log-dir-move=2\n" + OFFLINE));
    }

    @Test
    void aDirectoryStaysOfflineUntilTheBrokerRestartsAfterTheRepair() {
        String restart = "node: 2 started\n";

        assertEquals("", judge(FAILURE + restart + HEAL + OFFLINE));
        assertEquals("offline-log-dir broker-2", judge(FAILURE + HEAL + restart + OFFLINE));
    }

    @Test
    void aDifferenceIsAViolationOnlyIfItOutlastsEveryRetry() {
        assertEquals("metadata-divergence broker-2", judge(RECOVERED + difference(Aspect.METADATA, 40_000)));
        assertEquals("misplaced-replica broker-2", judge(RECOVERED + difference(Aspect.LOG_DIRS, 40_000)));
        assertEquals("stalled-move broker-2", judge(RECOVERED + difference(Aspect.MOVE, 40_000)));
        assertEquals("not-recovered", judge(RECOVERED + difference(Aspect.METADATA, 39_000)));
        assertEquals("not-recovered", judge(RECOVERED + difference(Aspect.MOVE, 200)));
    }

    @Test
    void aFailedFaultRaisesDoubtOnlyIfItCanHoldBackABroker() {
        String end = RECOVERED + difference(Aspect.METADATA, 60_000);

        assertEquals("not-recovered", judge("nemesis: cut f begin 2>101\n" + end));
        assertEquals(
                "metadata-divergence broker-2",
                judge("nemesis: recreate-topic f begin orders effects topic-deletion=orders-0\n" + end));
    }

    @Test
    void aBrokerThatReceivesNoMetadataIsReportedOnce() {
        String behind = """
                node: 2 started
                quorum: {"kind":"recovery","waited-ms":60000,"current":[1],"behind":[2]}
                """;

        assertEquals("stalled-metadata broker-2", judge(RECOVERED + behind + difference(Aspect.METADATA, 60_000)));
    }

    private static String difference(Aspect aspect, long idleMs) {
        var comparison = new MetadataComparison(
                List.of(1), List.of(new MetadataDifference(2, aspect, "orders-0", "a", "b", idleMs)));
        return "quorum: " + JsonMapper.shared().writeValueAsString(EventJson.write(comparison)) + "\n";
    }

    private String judge(String history) {
        HealthResult health = HealthResult.of(HistoryText.write(directory, history));
        return Stream.concat(
                        health.findings().stream()
                                .map(found -> found.kind().json() + " "
                                        + found.example().partition()),
                        health.unknown().stream().map(reason -> reason.kind().json()))
                .collect(Collectors.joining(", "));
    }
}
