package io.sunder.harness.cluster.incident;

import static io.sunder.harness.cluster.incident.LogFinding.Kind.FAILED_DISK;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.FAILED_THREAD;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.FATAL_EXIT;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.LOSS;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.POSSIBLE_LOSS;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.PROBABLE_LOSS;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.RECOVERY_CUT;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.UNCLEAN_ELECTION;
import static io.sunder.harness.cluster.incident.LogFinding.Kind.UNCLEAN_SHUTDOWN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.sunder.harness.cluster.incident.LogFinding.Kind;
import io.sunder.histories.history.read.HistorySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What brokers' logs alone show about crashes, disks and elections. Each line follows the previous one by a second. */
class LogFindingsTest {
    private static final String APPEND_FAILED = "Error while appending records to orders-0 in dir /data";
    private static final String NO_SPACE = "IOException: No space left on device";

    @TempDir
    private Path folder;

    private final Map<Integer, String> logs = new TreeMap<>();
    private Instant now = Instant.parse("2026-03-02T08:00:00Z");

    private void log(int broker, String entry) {
        now = now.plusSeconds(1);
        logs.merge(broker, "[" + now + "] " + entry + "\n", String::concat);
    }

    private void leads(int broker, int epoch, int logEnd, int highWatermark, String isr) {
        log(
                broker,
                "INFO [Broker id=%d] Leader orders-0 starts at leader epoch %d from offset %d with high watermark %d, ISR [%s]"
                        .formatted(broker, epoch, logEnd, highWatermark, isr));
    }

    private void follows(int broker, int epoch, int logEnd) {
        log(
                broker,
                "INFO [Broker id=%d] Follower orders-0 starts at leader epoch %d from offset %d with high watermark 0"
                        .formatted(broker, epoch, logEnd));
    }

    private void created() {
        leads(1, 0, 0, 0, "1,2,3");
        follows(2, 0, 0);
        follows(3, 0, 0);
    }

    private void cuts(int broker, int offset) {
        log(
                broker,
                "WARN [LogLoader partition=orders-0, dir=/data] Corruption found in segment 0, truncating to offset "
                        + offset);
    }

    private void loads(int broker, int logEnd) {
        log(
                broker,
                "INFO Completed load of Log(dir=/data/orders-0, topic=orders, partition=0, highWatermark=0, logEndOffset="
                        + logEnd + ") with 1 segments");
    }

    private void recovers(int broker, int logEnd) {
        log(broker, "INFO Recovering 1 logs from /data since no clean shutdown file was found");
        loads(broker, logEnd);
    }

    private void truncates(int broker, int offset) {
        log(broker, "INFO [UnifiedLog partition=orders-0, dir=/data] Truncating to offset " + offset);
    }

    private void updatesIsr(int broker) {
        log(
                broker,
                "INFO [Partition orders-0 broker=%d] ISR updated to 1,2,3 and version updated to 9".formatted(broker));
    }

    private BrokerLogs read() throws IOException {
        List<HistorySource> files = new ArrayList<>();
        for (var log : logs.entrySet()) {
            Path file = folder.resolve("broker-" + log.getKey() + ".log");
            files.add(HistorySource.of(Files.writeString(file, log.getValue())));
        }
        return BrokerLogs.read(files, Optional.empty(), ZoneOffset.UTC);
    }

    private List<Kind> kinds() throws IOException {
        return read().findings().stream().map(LogFinding::kind).toList();
    }

    /** Returns the kind and the first offset of each loss. */
    private List<Tuple> losses() throws IOException {
        return read().findings().stream()
                .filter(finding -> Set.of(LOSS, PROBABLE_LOSS, POSSIBLE_LOSS).contains(finding.kind()))
                .map(finding -> tuple(finding.kind(), finding.offset().orElseThrow()))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCutOnEveryReplicaIsAProbableLossWithOrWithoutTheElections(boolean elections) throws IOException {
        if (elections) {
            created();
        }
        cuts(1, 8980);
        cuts(2, 9000);
        cuts(3, 8950);
        if (elections) {
            leads(2, 1, 9000, 9000, "2");
            follows(1, 1, 8980);
            follows(3, 1, 8950);
        }

        assertThat(losses()).containsExactly(tuple(PROBABLE_LOSS, 9000L));
        assertThat(kinds()).containsExactly(PROBABLE_LOSS, RECOVERY_CUT, RECOVERY_CUT, RECOVERY_CUT);
        assertThat(read().headline()).contains("9000", "probably lost");
    }

    @Test
    void aCutThatIsFetchedAgainIsNoLossEvenBelowTheHighWatermarkAndOnEachReplicaInTurn() throws IOException {
        created();
        leads(1, 1, 100, 100, "1,2,3");
        for (int broker = 1; broker <= 3; broker++) {
            int successor = broker % 3 + 1;
            leads(successor, broker + 1, broker * 100, broker * 100, "1,2,3");
            cuts(broker, broker * 100 - 50);
            follows(broker, broker + 1, broker * 100 - 50);
        }

        assertThat(kinds()).containsExactly(RECOVERY_CUT, RECOVERY_CUT, RECOVERY_CUT);
    }

    @Test
    void aCutOfTheLeaderIsAProbableLossOnceTheOthersFollowIt() throws IOException {
        created();
        cuts(1, 40);
        leads(1, 1, 40, 0, "1,2,3");
        assertThat(losses()).isEmpty();

        truncates(2, 40);
        assertThat(losses()).containsExactly(tuple(PROBABLE_LOSS, 40L));
    }

    @Test
    void theRoleThatABrokerReplaysAtStartupIsNoElection() throws IOException {
        leads(1, 0, 0, 0, "1");
        cuts(1, 40);
        leads(1, 0, 40, 0, "1");
        follows(1, 1, 40);
        leads(2, 1, 90, 90, "2");

        assertThat(kinds()).containsExactly(RECOVERY_CUT);
    }

    @Test
    void theOnlyMemberOfTheIsrHasLedEvenIfNothingWasWritten() throws IOException {
        cuts(1, 500);
        leads(1, 4, 500, 480, "1");
        follows(1, 5, 500);

        assertThat(losses()).containsExactly(tuple(PROBABLE_LOSS, 500L));
    }

    @Test
    void anEmptyReplicaThatLeadsAnOldPartitionNeedsNoEarlierLines() throws IOException {
        log(1, "INFO No logs found to be loaded in /data");
        leads(1, 7, 0, 0, "1");

        assertThat(losses()).containsExactly(tuple(PROBABLE_LOSS, 0L));
    }

    @Test
    void failuresWithoutTimestampsAreNamedBesideAFileWithThem() throws IOException {
        created();
        logs.put(9, "ERROR " + APPEND_FAILED);

        assertThat(read().notes()).first().asString().contains("broker-9.log", "without a timestamp");
    }

    @ParameterizedTest
    @ValueSource(ints = {8990, 9000, 9010})
    void withoutACutALossIsProbableOnlyIfTheFormerLeaderHasLessThanAFollower(int endOfLeader) throws IOException {
        created();
        recovers(1, endOfLeader);
        recovers(2, 9000);
        leads(2, 1, 9000, 0, "1,2,3");
        recovers(3, 8950);

        assertThat(losses()).containsExactly(tuple(endOfLeader < 9000 ? PROBABLE_LOSS : POSSIBLE_LOSS, 9000L));
    }

    @Test
    void crashesInTurnOfAnIdlePartitionAreNoLoss() throws IOException {
        for (int broker = 1; broker <= 3; broker++) {
            recovers(broker, 70);
            updatesIsr(broker % 3 + 1);
        }

        assertThat(kinds()).containsOnly(UNCLEAN_SHUTDOWN);
    }

    @Test
    void aCleanRestartOfAllReplicasIsNoFinding() throws IOException {
        created();
        for (int broker = 1; broker <= 3; broker++) {
            log(broker, "INFO [LogLoader partition=__cluster_metadata-0, dir=/data] Recovering unflushed segment 0.");
            log(broker, "INFO No logs found to be loaded in /spare");
            log(broker, "INFO Skipping recovery of 1 logs from /data since clean shutdown file was found");
            loads(broker, 70);
        }
        leads(2, 1, 70, 70, "2");

        assertThat(kinds()).isEmpty();
    }

    @Test
    void anEmptyDirectoryIsALossOnlyIfThePartitionExistedBefore() throws IOException {
        log(1, "INFO Attempting recovery for all logs in /data since no clean shutdown file was found");
        leads(1, 0, 0, 0, "1");
        assertThat(kinds()).isEmpty();

        log(1, "INFO No logs found to be loaded in /data");
        leads(1, 2, 0, 0, "1");
        assertThat(losses()).containsExactly(tuple(PROBABLE_LOSS, 0L));
    }

    @Test
    void aReplicaThatWasDeletedOnRequestIsNeitherShortenedNorAFailedDisk() throws IOException {
        leads(1, 1, 70, 70, "1");
        log(1, "INFO Log for partition orders-0 is renamed to /data/orders-0.1f-delete and is scheduled for deletion");
        log(1, "WARN Failed to write to checkpoint file /data/orders-0/leader-epoch-checkpoint. This is ok if");
        log(1, "INFO Recovering 8 logs from /data since no clean shutdown file was found");
        follows(1, 3, 0);

        assertThat(kinds()).containsExactly(UNCLEAN_SHUTDOWN);
    }

    @Test
    void theLogOfOneReplicaProvesNoLossAndTheMissingOnesAreNamed() throws IOException {
        leads(1, 0, 0, 0, "1,2,3");
        cuts(1, 40);

        assertThat(kinds()).containsExactly(RECOVERY_CUT);
        assertThat(read().headline()).contains("no leader from which it could fetch");
        assertThat(read().notes()).singleElement().asString().endsWith("brokers 2, 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ERROR Uncaught exception in thread 'handler-3': (a.B);java.lang.OutOfMemoryError: Java heap space | handler-3 | OutOfMemoryError
            ERROR Uncaught exception in scheduled task 'isr-expiration' (a.B);java.lang.AssertionError | isr-expiration | AssertionError
            ERROR [kafka-log-cleaner-thread-0]: Error due to (a.B);java.lang.IllegalStateException: x | cleaner-thread-0 | IllegalStateException
            ERROR [ReplicaFetcher replicaId=1, leaderId=2] Error due to (a.B);java.lang.NullPointerException | ReplicaFetcher | NullPointerException
            INFO Idle;Exception in thread "reaper" java.lang.NoClassDefFoundError: a/B | reaper | NoClassDefFoundError
            ERROR Processor got uncaught exception. (a.B);java.lang.OutOfMemoryError: Direct buffer memory | a thread | OutOfMemoryError
            """)
    void aFailedThreadIsNamedWithItsError(String entry, String thread, String error) throws IOException {
        log(1, entry.replace(';', '\n'));

        assertThat(read().findings()).extracting(LogFinding::kind).containsExactly(FAILED_THREAD);
        assertThat(read().headline()).contains(thread, error);
    }

    @Test
    void aHandledExceptionOrAnOptionOfTheJvmIsNoFailedThread() throws IOException {
        created();
        log(1, "INFO Options: -XX:+HeapDumpOnOutOfMemoryError");
        log(1, "WARN [ReplicaFetcher replicaId=1] Error in response\njava.io.IOException: disconnected");

        assertThat(read().findings()).isEmpty();
    }

    @Test
    void theExitOfTheJvmAfterAFailedThreadIsAFindingOfItsOwn() throws IOException {
        log(
                1,
                "ERROR Uncaught exception in thread 'a':\njava.lang.StackOverflowError\nTerminating due to java.lang.OutOfMemoryError: Metaspace");

        assertThat(read().findings()).extracting(LogFinding::kind).containsExactly(FATAL_EXIT, FAILED_THREAD);
    }

    @Test
    void aFullDiskIsNamedOnceWithItsReasonAndTheExit() throws IOException {
        log(1, "ERROR " + APPEND_FAILED + " (kafka.server.LogDirFailureChannel)\njava.io." + NO_SPACE);
        log(1, "WARN [ReplicaManager broker=1] Stopping serving replicas in dir /data (kafka.server.ReplicaManager)");
        log(1, "WARN Connection lost\njava.io.IOException: Connection to 2 was disconnected");
        log(1, "ERROR Shutdown broker because all log dirs in /data have failed (kafka.log.LogManager)");

        assertThat(read().findings())
                .extracting(LogFinding::kind, LogFinding::node, LogFinding::subject)
                .containsExactly(tuple(FAILED_DISK, 1, "/data"), tuple(FATAL_EXIT, 1, ""));
        assertThat(read().headline()).contains(NO_SPACE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "b-1  | 2026-03-02 16:00:00,000 ERROR [org.apa.kaf.Channel] (handler-6) MESSAGE_: CAUSE_",
                "2026-03-02 16:00:00 ERROR [handler-6] LogDirFailureChannel:61 - MESSAGE_\nCAUSE_\n\tat a.B.c(B.java)",
                "[pod/k-1/kafka] 2026-03-02 16:00:00,000 ERROR MESSAGE_ (a.B) [main]\n[pod/k-1/kafka] CAUSE_",
                "2026-03-02T16:00:00.1Z [2026-03-02 16:00:00,000] ERROR MESSAGE_ (a.B)\n2026-03-02T16:00:00.2Z CAUSE_",
                "Mar 02 16:00:00 h start.sh[7]: [2026-03-02 16:00:00,000] ERROR MESSAGE_\nMar 02 16:00:00 h start.sh[7]: CAUSE_",
                "[2026-03-02 16:00:00,000] ERROR MESSAGE_\na.KafkaStorageException: MESSAGE_\nCaused by: CAUSE_",
                "{'log':'[2026-03-02 16:00:00,000] ERROR MESSAGE_\\n'}\n{'log':'CAUSE_\\n','time':'2026-03-02T16:00:01Z'}",
                "{'MESSAGE':'[2026-03-02 16:00:00,000] ERROR MESSAGE_'}\n{'MESSAGE':'CAUSE_','__REALTIME_TIMESTAMP':'1772467200000000'}",
                "{'@timestamp':'2026-03-02T16:00:00Z','log.level':'ERROR','message':'MESSAGE_',"
                        + "'error.type':'java.io.IOException','error.message':'No space left on device'}",
                "{'timeMillis':1772467200000,'level':'ERROR','message':'MESSAGE_',"
                        + "'thrown':{'name':'java.io.IOException','message':'No space left on device'}}"
            })
    void theReasonOfAFailureIsReadInEachLayout(String layout) throws IOException {
        logs.put(
                1,
                layout.replace('\'', '"').replace("MESSAGE_", APPEND_FAILED).replace("CAUSE_", "java.io." + NO_SPACE));

        assertThat(read().findings()).singleElement().satisfies(finding -> {
            assertThat(tuple(finding.kind(), finding.subject())).isEqualTo(tuple(FAILED_DISK, "/data"));
            assertThat(finding.summary()).endsWith(NO_SPACE);
        });
    }

    @Test
    void anUncleanElectionNeedsNoTruncationAndOneFromTheElrIsNone() throws IOException {
        String change = "INFO [QuorumController id=9] UNCLEAN partition change for orders-0 with topic ID x: ";
        log(9, change + "isr: [] -> [3], leader: -1 -> 3, leaderEpoch: 1 -> 2, elr: [3] -> []");
        assertThat(kinds()).isEmpty();

        log(9, change + "isr: [1] -> [2], leader: 1 -> 2, leaderRecoveryState: RECOVERED -> RECOVERING");
        log(2, "INFO [Broker id=2] The topic partition orders-0 was marked as RECOVERING. Marking the topic partition");
        assertThat(read().findings())
                .extracting(LogFinding::kind, LogFinding::node, LogFinding::subject)
                .containsExactly(tuple(UNCLEAN_ELECTION, 2, "orders-0"));

        leads(2, 1, 286, 280, "2");
        assertThat(read().headline()).endsWith("286");
    }

    @Test
    void aHighWatermarkCountsIfItsBrokerLearnsOfTheElectionBeforeTheNewLeader() throws IOException {
        created();
        log(1, "INFO Follower orders-0 starts at leader epoch 1 from offset 123 with high watermark 123");
        leads(2, 1, 20, 19, "2");

        assertThat(losses()).containsExactly(tuple(LOSS, 20L));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INFO [UnifiedLog partition=orders-0, dir=/data] Truncating to offset 40",
                "[LogLoader partition=orders-0, dir=/data] Corruption found in segment 0, truncating to offset 40",
                "16:00:00.000 ERROR " + APPEND_FAILED,
                "{\"level\":\"ERROR\",\"message\":\"" + APPEND_FAILED + "\"}"
            })
    void linesWithoutTimestampsAreALogThatIsRefusedForThatReason(String line) throws IOException {
        logs.put(1, line);

        assertThatThrownBy(this::read).hasMessageContaining("has no timestamp");
        assertThat(BrokerLogFiles.isLog(HistorySource.of(folder.resolve("broker-1.log"))))
                .isTrue();
    }
}
