package io.sunder.histories.check;

import static io.sunder.histories.history.EventType.INFO;
import static io.sunder.histories.history.EventType.INVOKE;
import static io.sunder.histories.history.EventType.OK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.sunder.histories.history.EventType;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.QuorumEvent;
import io.sunder.histories.history.event.QuorumEvent.CommittedVoterSet;
import io.sunder.histories.history.event.QuorumEvent.LeaderVoterSet;
import io.sunder.histories.history.event.QuorumEvent.MetadataRead;
import io.sunder.histories.history.event.QuorumEvent.MetadataRecovery;
import io.sunder.histories.history.event.QuorumEvent.MetadataWrite;
import io.sunder.histories.notation.HistoryText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class QuorumHealthTest {
    private static final List<Integer> NONE = List.of();
    private static final String RUNNING = """
            node: 3 started
            recovery: {"limit-ms":60000,"retry-timeout-ms":30000,"controller":"serving","nodes":[],"partitions":[]}
            """;

    @TempDir
    Path directory;

    @Test
    void aBrokerMayBeStaleButMustNotSkipAnAcknowledgedWrite() {
        String writes = create(0, INVOKE, OK) + create(1, INVOKE, OK);

        assertEquals("", judge(writes + read(1) + read(1, 0) + read(1, 0, 1) + read(1, 0)));
        assertEquals("lost-metadata broker-1", judge(writes + read(1, 1) + read(1, 1)));
    }

    @Test
    void concurrentWritesMayCommitInAnyOrder() {
        assertEquals("", judge(create(0, INVOKE) + create(1, INVOKE) + create(0, OK) + read(1, 1)));
    }

    @Test
    void aWriteOfUnknownOutcomeIsRequiredOnlyOnceABrokerHasIt() {
        assertEquals("", judge(create(0, INVOKE, INFO) + create(1, INVOKE, OK) + read(2, 0, 1) + read(1, 1)));
        assertEquals(
                "lost-metadata broker-1",
                judge(create(0, INVOKE, INFO) + read(2, 0) + create(1, INVOKE, OK) + read(1, 1)));
    }

    @Test
    void onlyAnAcknowledgedDeletionMustHaveRemovedItsKey() {
        MetadataWrite deletion = new MetadataWrite(INVOKE, 101, List.of(1), List.of(0));
        String invoked = create(0, INVOKE, OK) + line(deletion);
        String unknown = invoked + line(deletion.completed(INFO)) + create(2, INVOKE);
        String acknowledged = invoked + line(deletion.completed(OK)) + create(2, INVOKE);

        assertEquals("", judge(unknown + read(1, 0, 2) + read(1, 1, 2)));
        assertEquals("", judge(acknowledged + read(1, 0) + read(1, 1, 2)));
        assertEquals("lost-metadata broker-1", judge(acknowledged + read(1, 0, 1, 2)));
    }

    @Test
    void aLeaderMustUseTheLastVoterSetOfItsLog() {
        String two = line(new CommittedVoterSet(5, List.of(101, 102)));
        String three = line(new CommittedVoterSet(9, List.of(101, 102, 103)));
        String leader = line(new LeaderVoterSet(102, 4, List.of(102, 101)));

        assertEquals("", judge(two + leader + three));
        assertEquals("stale-voters controller-102", judge(two + three + leader));
    }

    @Test
    void aLeaderMustResignOnceItsRemovalIsCommitted() {
        String removed = line(new CommittedVoterSet(5, List.of(102, 103)));
        String added = line(new CommittedVoterSet(9, List.of(101, 102, 103)));
        String written = create(1, EventType.INVOKE, EventType.OK);

        assertEquals("removed-leader controller-101", judge(removed + written));
        assertEquals("", judge(removed + create(1, EventType.INVOKE, EventType.INFO)));
        assertEquals("", judge(create(1, EventType.INVOKE) + removed + create(1, EventType.OK)));
        assertEquals("", judge(removed + written + added));
    }

    @Test
    void aViolationOfItsOwnNodeExplainsWhyAFaultCouldNotBeHealed() throws IOException {
        String violation = line(new CommittedVoterSet(5, List.of(102, 103))) + create(1, INVOKE, OK);
        String fault =
                "nemesis: shuffle-voters f1 begin controller-%d\n%snemesis: shuffle-voters f1 end controller-%1$d ! stuck\n";

        assertFalse(reportsTheFailedHeal(fault.formatted(101, violation)));
        assertTrue(reportsTheFailedHeal(fault.formatted(102, violation)));
        assertTrue(reportsTheFailedHeal(fault.formatted(101, "") + violation));
    }

    private boolean reportsTheFailedHeal(String history) throws IOException {
        Path file = HistoryText.write(directory, history);
        Files.writeString(
                file, Files.readString(file).replace("\"error\":", "\"error-source\":\"cluster\",\"error\":"));
        return HistoryCheck.check(file).unknownMessages().stream().anyMatch(message -> message.endsWith("stuck"));
    }

    @Test
    void aRemovedLeaderIsDetectedWithoutWrites() {
        String removed = line(new CommittedVoterSet(5, List.of(102, 103)));
        String added = line(new CommittedVoterSet(9, List.of(101, 102, 103)));
        String leads = line(new LeaderVoterSet(101, 4, List.of(102, 103)));

        assertEquals("removed-leader controller-101", judge(removed + leads + added));
        assertEquals(
                "removed-leader controller-101", judge(removed + leads + create(1, EventType.INVOKE, EventType.OK)));
        assertEquals("", judge(removed + line(new LeaderVoterSet(102, 5, List.of(102, 103)))));
    }

    @Test
    void aNodeThatFallsBehindItsPeersHasStalledUnlessSomethingExplainsIt() {
        String behind = line(new MetadataRecovery(60_000, List.of(1, 2), List.of(3)));

        assertEquals("stalled-metadata broker-3", judge(RUNNING + behind));
        assertEquals("not-recovered", judge(RUNNING.replace("30000", "55000") + behind));
        assertEquals("not-recovered", judge("nemesis: cut f begin 3>101\n" + RUNNING + behind));
        assertEquals("not-recovered", judge(RUNNING + "node: 3 exited harness\n" + behind));
        assertEquals("node-exit node-3", judge(RUNNING + "node: 3 exited self\n" + behind));
        String combined = "node: 103 started\nnode: 3 exited self\nnode: 103 exited\n";
        assertEquals("node-exit node-3", judge(RUNNING + combined + behind.replace("[3]", "[3,103]")));
    }

    @Test
    void aRunIsNotValidUnlessAWriteIsReplicatedAfterTheLastHeal() {
        assertEquals("not-recovered", judge(RUNNING + line(new MetadataRecovery(0, NONE, List.of(1, 2, 3)))));
        assertEquals("", judge(RUNNING + line(new MetadataRecovery(200, List.of(1, 2, 3), NONE))));
    }

    private static String create(int key, EventType... types) {
        return Stream.of(types)
                .map(type -> line(new MetadataWrite(type, 101, List.of(key), NONE)))
                .collect(Collectors.joining());
    }

    private static String read(int broker, Integer... keys) {
        return line(new MetadataRead(broker, List.of(keys)));
    }

    private static String line(QuorumEvent event) {
        return "quorum: " + JsonMapper.shared().writeValueAsString(EventJson.write(event)) + "\n";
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
