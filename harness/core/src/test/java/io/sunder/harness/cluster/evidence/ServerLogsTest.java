package io.sunder.harness.cluster.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.sunder.harness.broker.LogPatterns;
import io.sunder.harness.broker.Node;
import io.sunder.harness.cluster.NodeFiles;
import io.sunder.harness.cluster.evidence.ServerLogs.LogLine;
import io.sunder.harness.cluster.evidence.ServerLogs.LogPositions;
import io.sunder.histories.history.PartitionName;
import io.sunder.histories.history.event.EventJson;
import io.sunder.histories.history.event.LoggedChange;
import io.sunder.histories.history.event.ObserverEvent.PartitionReports;
import io.sunder.histories.history.event.ObserverEvent.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class ServerLogsTest {
    /** Log lines of Kafka 3.9.0. */
    private static final String LOG = """
            [2026-12-25T05:00:01.519Z] INFO [Broker id=3] Leader orders-0 with topic id Some(UmYYyZ8LTDGq1h365xrIuQ) starts at leader epoch 2 from offset 109 with partition epoch 3, high watermark 105, ISR [2,3], adding replicas [] and removing replicas [] . (logger)
            [2026-12-25T05:00:01.524Z] INFO [Broker id=3] Follower orders-0 starts at leader epoch 3 from offset 109 with partition epoch 5 and high watermark 109. Current leader is 2. (logger)
            [2026-12-25T05:00:01.600Z] INFO [UnifiedLog partition=orders-1, dir=/data] Truncating to 0 has no effect as the largest offset in the log is -1 (UnifiedLog)
            [2026-12-25T05:00:02.001Z] ERROR [ReplicaManager broker=3] Error processing append operation on partition orders-0 (ReplicaManager)
            \tat kafka.server.ReplicaManager.append
            [2026-12-25T05:00:02.002Z] ERROR [ReplicaManager broker=3] Error processing append operation on partition orders-1 (ReplicaManager)
            [2026-12-25T05:00:02.899Z] INFO [UnifiedLog partition=orders-0, dir=/data] Truncating to offset 106 (UnifiedLog)
            """;

    private static final Node NODE = new Node(3, Node.Role.BROKER);

    @TempDir
    private Path run;

    private final List<String> rows = new ArrayList<>();

    @Test
    void electionsAndTruncationsBecomeEventsOnceTheirLinesAreComplete() throws IOException {
        ServerLogs logs = logs("2026-12-25T05:00:00Z", false);
        print(LOG.substring(0, LOG.indexOf("6 (UnifiedLog)")));
        logs.poll(Duration.ofSeconds(3));
        print(LOG);
        logs.poll(Duration.ofSeconds(4));
        assertEquals(
                List.of(
                        "orders-0 {replica=3, at=1519000000, role=leader, epoch=2, leo=109, hw=105}",
                        "orders-0 {replica=3, at=1524000000, role=follower, epoch=3, leo=109, hw=109}",
                        "orders-0 {replica=3, at=2899000000, truncated-to=106}"),
                rows);
        assertEquals(
                List.of(1519L, 1524L, 2001L, 2899L),
                ServerLogs.kept(run).stream().map(LogLine::ms).toList());
    }

    @Test
    void onlyAShorterFutureLogTruncates() throws IOException {
        String line =
                "[2026-12-25T05:00:01.000Z] INFO Attempting to recover abandoned future log for orders-0 at Log(dir=/"
                        + "d".repeat(400)
                        + ", logEndOffset=%d) and removing Log(dir=/a, logEndOffset=9) (LogManager)\n";
        print(line.replace("%d", "9") + line.replace("%d", "4"));
        logs("2026-12-25T05:00:00Z", false).poll(Duration.ofSeconds(3));
        assertEquals(List.of("orders-0 {replica=3, at=1000000000, truncated-to=4, leo=9}"), rows);
    }

    @Test
    void aFutureLogBesideTheCurrentLogTruncatesNothing() throws IOException {
        String line = "[2026-12-25T05:00:01.000Z] INFO Attempting to recover abandoned future log for orders-0 at"
                + " Log(dir=/a/orders-0.13e7-future, logEndOffset=4) and removing Log(dir=/%s/orders-0, logEndOffset=9)\n";
        print(line.replace("%s", "a") + line.replace("%s", "b"));
        logs("2026-12-25T05:00:00Z", false).poll(Duration.ofSeconds(3));
        assertEquals(List.of("orders-0 {replica=3, at=1000000000, truncated-to=4, leo=9}"), rows);
    }

    @Test
    void reportsTheEndOfAMoveAndASegmentThatRecoveryDeleted() throws IOException {
        print(
                "[2026-12-25T05:00:01.000Z] INFO Attempting to replace current log Log(dir=/" + "d".repeat(400)
                        + ", logEndOffset=65) with Log(dir=/a, logEndOffset=65) for orders-5 (LogManager)\n"
                        + "[2026-12-25T05:00:02.000Z] WARN [LogLoader partition=orders-0, dir=/a] Found invalid offset during"
                        + " recovery. Deleting the corrupt segment and creating an empty one with starting offset 7 (LogLoader)\n");
        logs("2026-12-25T05:00:00Z", false).poll(Duration.ofSeconds(3));
        assertEquals(
                List.of(
                        "orders-5 {replica=3, at=1000000000, moved=true, leo=65}",
                        "orders-0 {replica=3, at=2000000000, truncated-to=7, recovery=true}"),
                rows);
    }

    @Test
    void reportsTheCreationOfAFutureLogAsTheStartOfAMove() throws IOException {
        String line =
                "[2026-12-25T05:00:01.000Z] INFO Created log for partition orders-1 in /a/%s with properties {}\n";
        print(line.replace("%s", "orders-1") + line.replace("%s", "orders-1.ba25-future"));
        logs("2026-12-25T05:00:00Z", false).poll(Duration.ofSeconds(3));
        assertEquals(List.of("orders-1 {replica=3, at=1000000000, move-begun=true}"), rows);
    }

    @Test
    void reportsTheResignationOfTheOldAndTheNewGroupCoordinator() throws IOException {
        print("""
                [2026-12-25T05:00:01.000Z] INFO [GroupMetadataManager brokerId=3] Finished unloading __consumer_offsets-0 for coordinator epoch OptionalInt[2]. Removed 6 cached offsets
                [2026-12-25T05:00:02.000Z] INFO [GroupCoordinator id=3] Started unloading metadata for __consumer_offsets-1 with epoch OptionalInt[4].
                [2026-12-25T05:00:02.000Z] INFO [GroupCoordinator id=3] Finished unloading metadata for __consumer_offsets-1 with epoch OptionalInt[4].
                """);
        logs("2026-12-25T05:00:00Z", false).poll(Duration.ofSeconds(3));
        assertEquals(
                List.of(
                        "__consumer_offsets-0 {replica=3, at=1000000000, resigned-in=2}",
                        "__consumer_offsets-1 {replica=3, at=2000000000, resigned-in=4}"),
                rows);
    }

    @Test
    void aLeaderAppliesStatesFromResponsesAndFromMetadata() throws IOException {
        String update = "[2026-12-25T05:00:02.000Z] INFO [Broker id=3] Skipped the become-leader state change for %s"
                + " with topic id Some(x), partition registration PartitionRegistration(" + "x".repeat(400)
                + ", leaderEpoch=0, partitionEpoch=%d) and isNew=false since it is already the leader with leader"
                + " epoch 0. Current high watermark 63, ISR [3,2], adding replicas [] and removing replicas [].\n";
        print("[2026-12-25T05:00:01.000Z] INFO [Partition orders-0 broker=3] ISR updated to 3,2  and version updated"
                + " to 14 (Partition)\n" + update.formatted("orders-0", 15));
        logs("2026-12-25T05:00:00Z", false).poll(Duration.ofSeconds(3));
        assertEquals(
                List.of(
                        "orders-0 {replica=3, at=1000000000, applied=14, from-response=true}",
                        "orders-0 {replica=3, at=2000000000, applied=15, hw=63}"),
                rows);
    }

    @Test
    void timestampsOfASkewedNodeAreReplaced() throws IOException {
        print(LOG);
        logs("2026-12-25T04:00:00Z", true).poll(Duration.ofSeconds(3));
        assertEquals(
                List.of(3000L),
                ServerLogs.kept(run).stream().map(LogLine::ms).distinct().toList());
    }

    private ServerLogs logs(String start, boolean skewed) {
        return new ServerLogs(
                run,
                new LogPositions(run, List.of(NODE)),
                LogPatterns.KAFKA,
                Instant.parse(start),
                skewed,
                (key, row) -> rows.add(key + " " + fields(key, row)));
    }

    private void print(String text) throws IOException {
        Files.createDirectories(NodeFiles.of(run, NODE).directory());
        Files.writeString(NodeFiles.of(run, NODE).log(), text);
    }

    private static Object fields(PartitionName name, LoggedChange change) {
        return JsonMapper.shared()
                .convertValue(EventJson.write(new PartitionReports(Source.REPLICA, Map.of(name, change))), Map.class)
                .get(name.text());
    }
}
